"""The step limit of an old run of `averaging` that the default limit cut, and that would be solved today.

This limit depended on the course of the run, so no former default can state it.
"""

from pathlib import Path

from ...models.agreement import AgreementModel
from ..folders.manifest_keys import Manifest
from ..storage.revisions import get_revision
from ..storage.shards import read_recorded_values_of_run
lazy from ...models.opinions.scenario import AveragingScenario

__all__ = ["read_former_limit"]

_LAST_REVISION_WITHOUT_SOLVING = 7


def read_former_limit(folder: Path, manifest: Manifest, model: type[AgreementModel], run: int) -> int | None:
    """Return the step at which such a run was cut; None for any other run."""
    if get_revision(manifest) > _LAST_REVISION_WITHOUT_SOLVING or "solved_for_rest" not in model.outcomes:
        return None
    if not issubclass(model.Scenario, AveragingScenario):
        return None
    record = read_recorded_values_of_run(folder, run)
    return int(record["steps"]) if record.get("termination") == "inconclusive" else None
