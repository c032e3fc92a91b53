"""The order of traders in compiled loops. It uses the same random numbers as `ContinuousDoubleAuction.trade`.

In each function, `order` has the trader of each shout in a block, `active` has the traders who still have units, and
`turns` is the stream of random numbers for their order.
"""

from typing import Any

import numpy as np

from ...agents.market.stream import following, integer

__all__ = ["draw_block", "list_active_traders", "reassign_turns"]


def draw_block(
    order: Any, luck: Any, size: int, active: Any, active_count: int, turns: Any, coins: Any
) -> None:
    """Draw the traders of the first `size` shouts, and one random number from the stream `coins` for each price."""
    for at in range(size):
        order[at] = active[integer(turns, active_count)]
    for at in range(size):
        luck[at] = following(coins)


def list_active_traders(active: Any, limits: Any, buys: Any) -> tuple[int, bool]:
    """Put the traders who have units first in `active`. Return their number, and whether both sides are among them."""
    # numpy's functions would take as long as all other parts of a loop together
    active_count = buyers = 0
    for trader in range(len(buys)):
        if not np.isnan(limits[trader]):
            active[active_count] = trader
            active_count += 1
            buyers += buys[trader]
    return active_count, 0 < buyers < active_count


def reassign_turns(
    order: Any, start: int, end: int, finished: int, active: Any, active_count: int, turns: Any
) -> None:
    """Give the turns of a trader that has finished to other traders, from index `start` to `end`."""
    for at in range(start, end):
        if order[at] == finished:
            order[at] = active[integer(turns, active_count)]
