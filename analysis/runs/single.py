"""Single runs: the result that figures and measures need, from a result or from a model."""

from typing import Any

from ...experiments.result import Result
from ...experiments.sweeps import sweep
from ...models.agreement import AgreementModel
from ...models.seeds import ListedSeed

__all__ = ["convert_to_result"]


def convert_to_result(given: Any) -> Result | None:
    """Turn a model into a result with one run, by repeating its run to the end.

    A result is returned unchanged. Any other object, such as a frame, gives None.

    >>> from accord.models import Averaging
    >>> convert_to_result(Averaging(network="petersen", rng=3)).runs["seed"].tolist()
    [3]
    """
    if isinstance(given, Result):
        return given
    if not isinstance(given, AgreementModel):
        return None
    scenario = given.scenario
    seed = given.seed
    explicit_fields = [field for field in type(scenario).model_fields if field in scenario.model_fields_set]
    settings = {field: [getattr(scenario, field)] for field in explicit_fields}  # factors with one level

    # a sweep counts its replicates from 0, so it must run up to the model's own
    result = sweep(
        type(given),
        settings,
        replicates=seed.replicate + 1,
        seed=[seed.number] if isinstance(seed, ListedSeed) else seed.number,
        record=("steps", "parties"),
        progress=False,
    )
    return result.only([seed.replicate])
