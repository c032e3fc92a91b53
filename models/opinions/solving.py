"""Solving: the state of rest of a linear run that the default step limit would cut.

Each false quote becomes a further node that never moves, and its listener hears this node instead of the traitor.
"""

import numpy as np
from scipy.sparse import csr_array

from ...agents.conducts import Conduct, QuotePattern
from ...agents.conducts.crash import Crash
from ...agents.conducts.honest import Honest
from ...core.array_types import Flags, Values
from ...core.parameters import has_own_code
from ..networks.state_of_rest import solve_state_of_rest
from .engine import Opinions
from .equal_weights import EqualWeights

__all__ = ["solve_opinions_at_rest"]

_Links = tuple[csr_array, Values]  # the weights, and the values of the further nodes


def solve_opinions_at_rest(engine: Opinions, column: int, opinions: Values, step: int) -> Values | None:
    """Return the limits of a run's opinions after a step of the rule `linear` on fixed links; None if unknown."""
    setting = engine.get_setting(column)
    if len(setting.traitors) and not _has_final_quotes(engine.conduct, step):
        return None

    is_lie = (engine.runs == column) & ~engine.mark_true_quotes()
    if isinstance(setting.matrix, EqualWeights):
        if setting.matrix.rate >= 1:
            return None
        links, further = _link_complete_network(engine, is_lie, opinions)
    else:
        links, further = _link_listeners_to_lies(engine, is_lie, setting.matrix)

    limits = solve_state_of_rest(links, np.concatenate([opinions, further]))
    return None if limits is None else limits[: len(opinions)]


def _has_final_quotes(conduct: Conduct, step: int) -> bool:
    """Return whether all traitors are built in, and will keep their present lies, their silence or their honesty."""
    if has_own_code(conduct):
        return False
    return all(_is_quote_final(single, step) for single in conduct.singles if single.quotes)


def _is_quote_final(single: Conduct, step: int) -> bool:
    if single._find_quote_pattern() is QuotePattern.FIXED or isinstance(single, Honest):
        return True
    return isinstance(single, Crash) and single.is_down(step)


def _link_listeners_to_lies(engine: Opinions, is_lie: Flags, matrix: csr_array) -> _Links:
    """Move the weight of each lying link to a further node. That of a silent link falls to the listener itself."""
    n = matrix.shape[0]
    entries = matrix.tocoo()
    listeners, speakers = entries.row.astype(np.intp), entries.col.astype(np.intp)
    quotes = engine.quotes[is_lie]

    lying_links = engine.listeners[is_lie] * n + engine.speakers[is_lie]
    _, places, lies = np.intersect1d(listeners * n + speakers, lying_links, return_indices=True)
    speakers[places] = np.where(np.isnan(quotes[lies]), listeners[places], n + lies)

    size = n + len(quotes)
    return csr_array((entries.data, (listeners, speakers)), shape=(size, size)), np.nan_to_num(quotes)


def _link_complete_network(engine: Opinions, is_lie: Flags, opinions: Values) -> _Links:
    """Let all parties hear one further node with the mean of the true speakers, which gives the same state of rest.

    This needs far fewer links than the network has.
    """
    n = len(opinions)
    truthful = np.setdiff1d(np.arange(n), engine.speakers[is_lie])
    is_heard = is_lie & ~np.isnan(engine.quotes)
    quotes = engine.quotes[is_heard]

    # the node n has the mean, and the quotes follow it
    listeners = np.concatenate([np.arange(n), np.full(len(truthful), n), engine.listeners[is_heard]])
    speakers = np.concatenate([np.full(n, n), truthful, n + 1 + np.arange(len(quotes))])
    weights = np.concatenate([np.full(n, len(truthful)), np.ones(len(truthful) + len(quotes))]) / (2 * n)

    size = n + 1 + len(quotes)
    links = csr_array((weights, (listeners, speakers)), shape=(size, size))
    return links, np.concatenate([[opinions[truthful].mean()], quotes])
