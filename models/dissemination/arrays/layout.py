"""The parts of a task in the form that numpy and compiled loops can read."""

from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from ....agents.mechanisms.trimmed_averaging import TrimmedAveraging
from ..audit import Audit
from ..task import NEVER, Task

__all__ = [
    "MAX_DEGREE_FOR_INSERTION",
    "MAX_LIE",
    "Hearing",
    "Links",
    "Servers",
    "Spread",
    "Truth",
    "build_truth",
    "get_trim",
    "list_links",
    "order_by_first_hearing",
]

Values = NDArray[np.float64]
Numbers = NDArray[np.int64]
Places = NDArray[np.uint32]
Flags = NDArray[np.bool_]

MAX_LIE = 1e150
"""The greatest price for compiled loops. Sums of larger ones could overflow."""
MAX_DEGREE_FOR_INSERTION = 2_000
"""The greatest number of opinions that a compiled loop sorts by insertion alone."""


class Servers(NamedTuple):
    """The network, and the part that each server plays in it.

    Server k hears the `speakers` at the positions from ``starts[k]`` to ``starts[k + 1]``, which number the links.
    """

    starts: NDArray[np.uint32]  # unsigned, so that the loops need not check for negative indices
    speakers: NDArray[np.uint32]
    claims: NDArray[np.int32]  # for each link, the number of its liar's claim; -1 if the speaker is no liar
    audiences: Numbers  # the number of each server's listeners
    is_witness: Flags
    last_rounds: Numbers  # the last round in which each server follows the mechanism; 0 for liars
    first_round: int  # of the honest servers
    max_rounds: int


class Truth(NamedTuple):
    """The standard by which ledgers are audited. `Audit` explains the names."""

    learners: NDArray[np.uint32]
    prices: Values
    limits: Values
    scales: Values
    has_honest_witness: bool


class Spread(NamedTuple):
    """The results of servers that record a price once. The loops fill these arrays."""

    entries: Values  # (deals, n)
    recorded_at: Numbers  # (deals, n), the round of each entry
    misled_at: Numbers  # (n,), the first round in which each server passed on a false price
    messages: Numbers  # by round


class Links(NamedTuple):
    """One copy of each link for each deal, sorted by deal, speaker and listener.

    Both ends of a link are entries. Among n servers, the entry of a node has the number ``deal * n + node``.
    """

    speakers: Numbers
    listeners: Numbers


class Hearing(NamedTuple):
    """The terms of all means. Listener k adds the prices on the links ``sources[starts[k] : starts[k + 1]]``."""

    starts: Numbers
    sources: Numbers


def build_truth(task: Task, audit: Audit) -> Truth:
    """Return the standard of an audit in the form for compiled loops."""
    learners = np.flatnonzero(task.is_learner).astype(np.uint32)
    return Truth(learners, audit.prices, audit.limits, audit.scales, audit.has_honest_witness)


def list_links(task: Task) -> Links:
    """Return the links of all deals."""
    network = task.network
    order = np.argsort(network.indices, kind="stable")
    offsets = network.n * np.arange(len(task.prices))[:, None]
    return Links((offsets + network.indices[order]).ravel(), (offsets + network.rows[order]).ravel())


def order_by_first_hearing(listeners: NDArray[np.integer], first_heard: Numbers, size: int) -> Hearing:
    """Return the links of each of `size` listeners in the order of its memory, which decides how its sums are rounded.

    Both arrays have an item for each link. Links that are `NEVER` heard are left out, and ties keep their order.
    """
    links = (first_heard < NEVER).nonzero()[0]
    rounds = first_heard[links]
    hearers = listeners[links].astype(np.int64)
    keys = hearers * (rounds.max(initial=0) + 1) + rounds
    starts = np.bincount(hearers + 1, minlength=size + 1).cumsum()
    return Hearing(starts, links[keys.argsort(kind="stable")])


def get_trim(task: Task) -> int:
    """Return the number of opinions that a server ignores on each side; -1 for plain averaging, which sorts nothing."""
    return min(task.mechanism.f, task.network.n) if isinstance(task.mechanism, TrimmedAveraging) else -1
