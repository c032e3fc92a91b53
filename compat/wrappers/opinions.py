"""Old names of the engine for opinions, and of the search for a price by averaging."""

from collections.abc import Callable
from operator import attrgetter
from typing import Any

import numpy as np

from ...agents.conducts import View
from ...core.array_types import Values
from ...core.errors import InputError
from ...models.networks.convergence import spectral_rate
from ...models.opinions.batch import Batch
from ...models.opinions.engine import Opinions
from ...models.opinions.judge import Account, judge
from ...models.verdict import Judgement, Status

_SLOWEST = 1e-5  # smallest spectral gap with which averaging ends in reasonable time
_FIELDS = (
    "steps end tolerance first_range last_range opinions traitors moved lied outside conserves shifted mean_error "
    "expected_steps"
)
_VIEW = "step own opening listener low high honest_low honest_high turn luck"

hull = property(attrgetter("_hull_low", "_hull_high"))
disagreement_vector = property(lambda model: model.opinions - model._batch.opinions.mean[0])


def _move(self: Opinions) -> Values:
    runs = np.arange(len(self.mean))
    return self.measure_moves(np.full_like(runs, self.measures.shape[1] - 1), runs)


move = property(_move)


def judgements(self: Batch, run: int) -> list[Judgement]:
    """Return the judgements on agreement, validity, average and termination of a run."""
    return judge(self.build_account_for_judge(run))


def violations(self: Batch, run: int) -> int:
    """Return how many properties a run violates."""
    return sum(judgement.status is Status.VIOLATED for judgement in judgements(self, run))


def account(initialise: Callable[..., None], self: Account, *args: Any, **kwargs: Any) -> None:
    """Create an account from fields in which `shifted` is only the step, and `mean_error` is the distance."""
    fields = dict(zip(_FIELDS.split()[: len(args)], args, strict=True), **kwargs)
    distance = vars(self)["mean_error"] = fields.pop("mean_error")
    if fields["shifted"] is not None:
        fields["shifted"] = fields["shifted"], distance
    initialise(self, **fields)


def view(initialise: Callable[..., None], self: View, *args: Any, **kwargs: Any) -> None:
    """Create the view of a conduct from fields that lack `honest_mean`. This mean is then NaN."""
    fields = dict(zip(_VIEW.split()[: len(args)], args, strict=True), **kwargs)
    initialise(self, **{"honest_mean": np.full(np.shape(fields.get("own", ())), np.nan), **fields})


def spectral_gap(weights: Values, scheme: str, network: str) -> float:
    """Return one minus the second greatest absolute value of an eigenvalue of symmetric weights."""
    if (gap := 1 - spectral_rate(weights)) < _SLOWEST:
        raise InputError(
            f"{scheme}: averaging on {network} oscillates or takes millions of rounds; use weights='metropolis', or a "
            "network with more links"
        )
    return gap
