"""Old names of the model of economic dispatch."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...core.errors import InputError
from ...models.dispatch.convergence import feedback_limit
from ...models.dispatch.economic_dispatch import Units, Values
from ...models.dispatch.judge import Account
from ...models.dispatch.scenario import _CALM, _ROUNDING, DispatchScenario
from ...models.verdict import Judgement, Status

_FIELDS = "units", "best", "prices", "powers", "kept", "honest", "tolerance", "running", "at_rest"


@dataclass(frozen=True, init=False)
class Delivery(Account):
    """The facts that the judge needs, and whether the run continues. `running` comes before `at_rest`."""

    running: bool = False

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        facts = dict(zip(_FIELDS[: len(args)], args, strict=True), **kwargs)
        vars(self)["running"] = facts.pop("running")
        super().__init__(**facts)

    def broken(self, witnesses: NDArray[np.bool_], told: str) -> Judgement:
        """Return the judgement that a property does not hold now. It is no violation while the run continues."""
        if self.running:
            return Judgement(Status.INCONCLUSIVE, reason=f"so far {told}")
        return super().broken(witnesses, told)


delivery = property(lambda model: Delivery(**vars(model._account()), running=model.running))


def gentle(_: Callable[..., float], self: DispatchScenario, units: Units, weights: Values) -> float:
    """Return the given feedback, or by default a value with which prices converge for this weight matrix."""
    if self.feedback is not None:
        return self.feedback
    if (limit := feedback_limit(units, weights)) < _ROUNDING:
        raise InputError(f"weights={self.weights}: averaging oscillates forever; use weights='metropolis'")
    return _CALM * limit
