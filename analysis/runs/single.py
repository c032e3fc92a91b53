"""Single runs: the result that figures and measures need, from a result or from a model."""

from collections.abc import Mapping
from typing import Any

from ...core.user_line import warn_at_user_line
from ...experiments.replays.replaying import VersionWarning, list_differing_columns
from ...experiments.result import Result
from ...experiments.sweeps import sweep
from ...experiments.user_code.built_parts import find_builders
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
    # pydantic's `model_fields_set` has the fields that the user gave, and `model_fields` keeps them in order
    explicit_fields = [field for field in type(scenario).model_fields if field in scenario.model_fields_set]
    settings = {field: [getattr(scenario, field)] for field in explicit_fields}  # factors with one level

    # a sweep treats `seed=[3]` differently from `seed=3`, so the seed must keep the form in which it was given
    sweep_seed = [seed.number] if isinstance(seed, ListedSeed) else seed.number

    # A sweep always starts at replicate 0. To repeat replicate 2, it runs 0, 1 and 2, and only the last run is kept.
    result = sweep(
        type(given),
        settings,
        replicates=seed.replicate + 1,
        seed=sweep_seed,
        record=("steps", "parties"),
        progress=False,
    )
    if not given.running and any(find_builders(scenario)):
        _warn_of_other_ending(given, result._read_outcomes(seed.replicate))
    return result.only([seed.replicate])


def _warn_of_other_ending(model: AgreementModel, repeated: Mapping[str, Any]) -> None:
    """Warn if the repetition of a model differs, as it can because the user's parts were built again."""
    columns = list_differing_columns(model, repeated)
    if columns:
        warn_at_user_line(
            f"accord has repeated the run of this model, and {columns[0]} differs; restore the code, variables and "
            "files that your parts read, or create the model again",
            VersionWarning,
        )
