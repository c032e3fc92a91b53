"""The parts of a task in the form that compiled loops can read."""

from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

__all__ = ["Servers", "Spread", "Truth"]

Values = NDArray[np.float64]
Numbers = NDArray[np.int64]
Flags = NDArray[np.bool_]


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
