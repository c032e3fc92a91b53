"""The check that the default price range of a trade does not decide who gains.

accord asks for a range instead of deriving one, because a derived range would reveal the rival's limit, and would move
with a swept value.
"""

from collections.abc import Callable, Collection
from functools import lru_cache
from typing import NamedTuple

import numpy as np

from ...agents.bargaining.tactics import Tactic
from ...agents.bargaining.tactics.chatterjee_samuelson import ChatterjeeSamuelson
from ...agents.bargaining.tactics.equilibrium import Equilibrium
from ...agents.bargaining.tactics.fair import Fair
from ...agents.bargaining.tactics.micro import Micro
from ...agents.bargaining.tactics.time_dependent import TimeDependent
from ...agents.bargaining.tactics.tit_for_tat import TitForTat
from ...agents.bargaining.tactics.zeuthen import Zeuthen
from ...core.errors import InputError
from .domains.trade import Trade

__all__ = ["can_default_range_decide", "check_default_range"]

_GREATEST_SHARE = 0.65  # of the gain
_USUAL_STEPS = 100
_USUAL_ROUNDS = 100
_ROUNDING = 1e-9


class _Game(NamedTuple):
    """A trade in which both parties can gain."""

    low: float
    high: float
    cost: float
    value: float
    tick: float


_Forecast = Callable[[_Game], float | None]
"""Returns the price on which two equal tactics agree; None without a deal."""


def check_default_range(trade: Trade, tactics: Collection[Tactic]) -> None:
    """Raise InputError if equal tactics would miss the deal in the default range, or split worse than 65 to 35.

    `tactics` is empty if the procedure sets the price. With a limit for each party, the lowest cost and the highest
    value count.
    """
    if not (fault := _describe_fault(trade, _choose_forecasts(tactics))):
        return
    cost, value = trade.zone
    low, high = trade.stated_ends
    margin = min(value - cost, cost) if cost >= 0 else value - cost
    raise InputError(
        f"domain={trade}: with the default prices from {low:g} to {high:g}, {fault}",
        f"give low and high, such as domain.low={cost - margin:.12g} and domain.high={value + margin:.12g}, which "
        "leave equal margins below the cost and above the value",
        setting="domain",
    )


def can_default_range_decide(trade: Trade) -> bool:
    """Return whether `check_default_range` refuses a trade with some tactics."""
    forecasts = (_split_evenly, _meet_in_middle, _bid_sealed, _concede_smoothly, _concede_in_rounds)
    return bool(_describe_fault(trade, forecasts))


def _choose_forecasts(tactics: Collection[Tactic]) -> tuple[_Forecast, ...]:
    """Return the forecasts for some tactics. The default tactic stands for those of which nothing is known."""
    if all(isinstance(tactic, Equilibrium | Fair | Zeuthen) for tactic in tactics):
        return (_split_evenly,)
    if all(isinstance(tactic, Micro | TitForTat) for tactic in tactics):
        return (_meet_in_middle,)
    if all(isinstance(tactic, ChatterjeeSamuelson) for tactic in tactics):
        return (_bid_sealed,)
    return (_concede_in_rounds, _concede_smoothly)


def _describe_fault(trade: Trade, forecasts: Collection[_Forecast]) -> str:
    """Return how the default range decides the result; empty if it does not, or if the user has chosen the range."""
    cost, value = trade.zone
    if not cost < value or _is_range_chosen(trade):  # a random limit is NaN
        return ""
    if trade.has_derived_range:
        return "no price permits a deal"

    # a coarser grid is the user's choice, and has a caution of its own
    low, high = trade.ends
    game = _Game(low, high, cost, value, tick=(high - low) / max(trade.steps, _USUAL_STEPS))
    for forecast in forecasts:
        price = forecast(game)
        if price is None:
            return "equal tactics would reach no deal"
        seller_share = min(max((price - cost) / (value - cost), 0), 1)
        share, side = max((seller_share, "seller"), (1 - seller_share, "buyer"))
        if share > _GREATEST_SHARE + _ROUNDING:
            return f"equal tactics would give the {side} {100 * share:.0f} % of the gain"
    return ""


def _is_range_chosen(trade: Trade) -> bool:
    """Return whether the user gave both ends, or the one that lies further from the limits and thus favours a side."""
    has_low, has_high = (end is not None for end in trade.given_ends)
    if has_low == has_high:
        return has_low
    cost, value = trade.zone
    low, high = trade.ends
    is_high_further = abs(high - value) >= abs(cost - low)
    return has_high if is_high_further else has_low


def _split_evenly(game: _Game) -> float:
    """Return the price nearest to the middle of the limits, which is all that informed parties need."""
    middle = min(max((game.cost + game.value) / 2, game.low), game.high)
    return game.low + round((middle - game.low) / game.tick) * game.tick


def _meet_in_middle(game: _Game) -> float:
    """Return the middle of the range, where parties meet if they concede equal amounts."""
    return (game.low + game.high) / 2


def _bid_sealed(game: _Game) -> float | None:
    """Play the linear equilibrium for limits that are uniform on the range."""
    width = game.high - game.low
    bid = _round_down(
        min(game.low + 2 / 3 * (game.value - game.low) + width / 12, game.value, game.high), game
    )
    ask = _round_up(max(game.low + 2 / 3 * (game.cost - game.low) + width / 4, game.cost, game.low), game)
    return (bid + ask) / 2 if bid >= ask else None


def _concede_smoothly(game: _Game) -> float:
    """Let both parties concede the same share of the way from their end of the range to their limit."""
    buyer_way, seller_way = game.value - game.low, game.high - game.cost
    return game.low + (game.high - game.low) * buyer_way / (buyer_way + seller_way)


@lru_cache(maxsize=1_000)
def _concede_in_rounds(game: _Game) -> float | None:
    """Play the default tactic. In a wide range, one of its late concessions can give away most of the gain."""
    conceded = TimeDependent().conceded(np.linspace(0, 1, _USUAL_ROUNDS + 1)).tolist()
    bids = [
        _round_down(min(game.low + share * (game.value - game.low), game.high), game) for share in conceded
    ]
    asks = [_round_up(max(game.high - share * (game.high - game.cost), game.low), game) for share in conceded]
    for turn in range(0, _USUAL_ROUNDS, 2):  # a party accepts what it would offer itself in the next round
        if bids[turn] >= asks[turn + 1]:
            return bids[turn]
        if asks[turn + 1] <= bids[turn + 2]:
            return asks[turn + 1]
    return None


def _round_down(price: float, game: _Game) -> float:
    return game.low + ((price - game.low) / game.tick + _ROUNDING) // 1 * game.tick


def _round_up(price: float, game: _Game) -> float:
    return game.low - ((game.low - price) / game.tick + _ROUNDING) // 1 * game.tick
