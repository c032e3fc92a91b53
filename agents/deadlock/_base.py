"""The base class of recoveries, and the definitions that they share."""

from abc import ABC, abstractmethod
from typing import ClassVar, NamedTuple

import numpy as np
from numpy.typing import NDArray

from ...core.parameters import Parameters, is_of_accord

__all__ = ["Recovery", "Response"]


class Response(NamedTuple):
    """What the processes do in one round of a deadlock.

    `backs_off` has one entry for each process. The process `alone`, if there is one, carries out a common plan although
    the other process does not.
    """

    backs_off: NDArray[np.bool_]
    alone: int | None = None


class Recovery(Parameters, ABC):
    """A rule that decides which processes back off.

    Attributes
    ----------
    is_random : bool
        True if the rule uses random numbers.
    settles : bool, or None
        True if a deadlock that the rule does not end in one round never ends, so that the run can stop there. By
        default, this is assumed only of a built-in rule without random numbers.
    needs_agreement : bool
        True if two processes must carry out a common plan.
    """

    is_random: ClassVar[bool] = False
    settles: ClassVar[bool | None] = None
    needs_agreement: ClassVar[bool] = False

    @property
    def _repeats_response(self) -> bool:
        """Whether the rule is known to respond in the same way in each round."""
        if self.settles is not None:
            return self.settles
        return not self.is_random and is_of_accord(type(self).respond)

    @abstractmethod
    def respond(self, ages: NDArray[np.int64], rng: np.random.Generator) -> Response:
        """Return what the processes do in one round.

        Parameters
        ----------
        ages : (n,) array
            The order in which the processes started: 0 for the oldest, n - 1 for the youngest. Process i waits for the
            resource of process i + 1, and the last process waits for that of process 0.
        rng
            The generator of random numbers.
        """
