"""A bargain made in Python.

**Domain.** The given `Bargain`, unchanged, or an array of utilities, (outcomes, parties). With an array, outcomes are
numbered from 0, and the utility of no deal is 0.
**Names.** Custom, user-defined domain.

Examples
--------
>>> Given([[1, 0], [0.7, 0.7], [0, 1]]).build()
<Bargain given: 3 outcomes, 2 parties>
"""

from typing import Annotated, Any

import numpy as np
from pydantic import BeforeValidator, Field

from ....agents.bargaining.outcomes import Integer, Space
from ....agents.bargaining.profile import Profile
from ....core.errors import InputError, quote_value
from ..bargain import NUMBERED, Bargain
from . import Domain

__all__ = ["Given"]


def _bargain(given: Any) -> Bargain:
    """Return the input as a `Bargain`, or raise an error that lists the valid inputs."""
    if isinstance(given, Bargain):
        return given
    if isinstance(given, str) and "#" in given:  # a label from the results of a sweep
        raise InputError(
            f"the bargain {given} was made in Python and cannot be restored from its label",
            "pass the `Bargain` itself",
        )
    try:
        table = np.asarray(given, dtype=np.float64)
    except TypeError, ValueError, OverflowError:
        table = np.empty(0)
    if table.ndim != 2 or not table.size:
        raise InputError(
            f"{quote_value(given)} is not a bargain",
            "give a name such as 'pie(steps=10)', the path of a file, a "
            "Bargain, or an array of utilities (outcomes, parties)",
        )
    space = Space([Integer(name=NUMBERED, low=0, high=len(table) - 1)])
    return Bargain(space, [Profile(utilities) for utilities in table.T], "given")


class Given(Domain):
    """A bargain or an array of utilities made in Python."""

    bargain: Annotated[Bargain, BeforeValidator(_bargain)] = Field(
        title="Bargaining problem", description="a `Bargain`, or an array of utilities (outcomes, parties)"
    )

    @property
    def party_names(self) -> tuple[str, ...]:
        """Names of the parties in the bargain; empty if a party has no name."""
        return self.bargain.names

    def build(self, rng: np.random.Generator | None = None) -> Bargain:
        return self.bargain

    def canonical(self) -> dict[str, Any]:
        """Return the digest of the bargain instead of its arrays."""
        return {"name": "given", "sha256": self.bargain.digest}

    def __str__(self) -> str:
        """Return a label that identifies the bargain. The bargain cannot be restored from the label."""
        return f"given({self.bargain.name}#{self.bargain.digest[:8]})"

    def __hash__(self) -> int:
        """Return a hash of the digest, because arrays have no hash."""
        return hash(self.bargain.digest)
