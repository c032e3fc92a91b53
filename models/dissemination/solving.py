"""Solving: the state of rest of plain averaging that the default limit of rounds would cut.

A server remembers the latest opinion of each neighbour. Witnesses, crashed servers and constant lies therefore act like
nodes that never move.
"""

import numpy as np
from scipy.sparse import csr_array

from ...agents.mechanisms.averaging import Averaging
from ...core.array_types import Flags, Indices, Values
from ...core.parameters import has_own_code
from ..networks.state_of_rest import solve_state_of_rest
from .history import History
from .lies import Insight, Quotes
from .rest import has_fixed_prices
from .task import NEVER, Task, is_perfect

__all__ = ["solve_unsettled_ledgers"]


def solve_unsettled_ledgers(task: Task, history: History) -> None:
    """End a history that has no ending with the state of rest, if the task allows to solve for it."""
    if history.ending is not None or not _is_linear(task):
        return
    is_mover = ~task.is_witness & (task.last_rounds >= history.clock)
    is_mover[task.liars] = False
    if (task.last_rounds[is_mover] < NEVER).any():  # a later crash will freeze an opinion on its way
        return

    lying_links, lies = _collect_lies(task, history)
    ledgers = history.ledgers.copy()
    for deal in range(len(task.prices)):
        limits = _solve_deal(task, ledgers[:, deal], is_mover, lying_links, lies[:, deal])
        if limits is None:
            return
        ledgers[is_mover, deal] = limits[is_mover]
    history.end_with_solution(task, ledgers)


def _is_linear(task: Task) -> bool:
    """Return whether every round applies the same weights to the opinions and to the same lies."""
    if type(task.mechanism) is not Averaging or not is_perfect(task.channel):
        return False
    if task.statements is not None:
        return True
    conducts = [coalition.conduct for coalition in task.coalitions]
    return not any(map(has_own_code, conducts)) and all(map(has_fixed_prices, conducts))


def _collect_lies(task: Task, history: History) -> tuple[Indices, Values]:
    """Return the links over which liars have spoken, and their prices, (links, deals); NaN means silence."""
    insight = Insight(task, history.clock, history.audit)
    links = [np.zeros(0, dtype=np.intp)]
    lies = [np.zeros((0, len(task.prices)))]
    for coalition in task.lying_coalitions:
        quotes = Quotes(task, coalition.nodes, coalition, None)
        if not quotes.evidence.is_lacking:
            quotes.revise_prices(insight)
            outgoing = task.find_outgoing_links(coalition.nodes)
            has_spoken = task.last_rounds[task.network.indices[outgoing]] > 0
            links.append(outgoing[has_spoken])
            lies.append(quotes.told[has_spoken])
    return np.concatenate(links), np.concatenate(lies)


def _solve_deal(
    task: Task, entries: Values, is_mover: Flags, lying_links: Indices, lies: Values
) -> Values | None:
    """Return the limit of each mover's entry for one deal, (n,). Each lie becomes a further node."""
    network = task.network
    has_spoken = task.last_rounds >= task.first_honest_round
    values = np.concatenate([np.where(has_spoken, entries, np.nan), lies])
    speakers = network.indices.astype(np.intp)
    speakers[lying_links] = network.n + np.arange(len(lies))

    is_heard = is_mover[network.rows] & np.isfinite(values[speakers])
    listeners = network.rows[is_heard]
    weights = 1 / (1 + np.bincount(listeners)[listeners])
    links = csr_array((weights, (listeners, speakers[is_heard])), shape=(len(values), len(values)))

    limits = solve_state_of_rest(links, np.where(np.isfinite(values), values, 0.0))
    return None if limits is None else limits[: network.n]
