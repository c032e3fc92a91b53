"""Single runs: the result that figures and measures need, from a result or from a model."""

from typing import Any

from ...experiments.executors.idle_conducts import allow_idle_conducts
from ...experiments.result import Result
from ...experiments.sweeps import sweep
from ...models.agreement import AgreementModel
from ...models.seeds import ListedSeed
from .comparing import read_results, require_same_numbers

__all__ = ["convert_to_result"]


def convert_to_result(given: Any) -> Result | None:
    """Turn a model into a result with one run, by repeating its run to the end.

    A result is returned unchanged. Any other object, such as a frame, gives None. Raises OtherRunError if the model
    has ended, and its repetition ends differently.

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
    # pydantic's `model_fields_set` has the fields that the user gave, and `model_fields` keeps them in order
    explicit_fields = [field for field in type(scenario).model_fields if field in scenario.model_fields_set]
    settings = {field: [getattr(scenario, field)] for field in explicit_fields}  # factors with one level

    # a sweep treats `seed=[3]` differently from `seed=3`, so the seed must keep the form in which it was given
    sweep_seed = [seed.number] if isinstance(seed, ListedSeed) else seed.number

    # A sweep always starts at replicate 0. To repeat replicate 2, it runs 0, 1 and 2, and only the last run is kept.
    with allow_idle_conducts():
        result = sweep(
            type(given),
            settings,
            replicates=seed.replicate + 1,
            seed=sweep_seed,
            record=("steps", "parties"),
            progress=False,
        )
    if not given.running:
        repeated = result._read_outcomes(seed.replicate)
        results = read_results(given)
        require_same_numbers({name: repeated[name] for name in results if name in repeated}, results)
    return result.only([seed.replicate])
