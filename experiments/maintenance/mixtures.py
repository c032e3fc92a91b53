"""Mixtures: a folder gets no new runs if a correction concerns its old ones.

One correction changed only how the values of Mesa models are stored, and two changed the random numbers also
of runs that were right. Such folders get new runs, with a warning.
"""

from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from logging import getLogger
from pathlib import Path
from typing import Any

import numpy as np
import pyarrow as pa
import pyarrow.compute as pc

from ...core.errors import InputError
from ...core.parameters import Parameters, get_public_name
from ...models.mesa_model import MesaModel
from ...models.mesa_model.constructor import inspect_constructor
from ...models.mesa_model.society_run import SocietyRun
from ..designs.plan import Plan
from ..folders.file_names import shard_numbers
from ..folders.layout import Layout
from ..folders.manifest import read_manifest_and_layout
from ..folders.refusal import CannotContinueError
from ..folders.shards import read_run_numbers_and_statuses, read_shards
from .affected_runs import has_ignored_entries
from .corrections import (
    ANY,
    CORRECTIONS,
    DEFAULT_SCENARIO,
    FILES,
    MESA,
    NESTED,
    OWN_CODE,
    SOCIETY,
    Correction,
    has_lost_control_seats,
)
from .inner_settings import has_wrong_inner_settings
from .inputs import are_read_differently
from .old_seeds import warn_of_old_seeds
from .shared_state import shared_state

__all__ = ["check_same_corrections", "collections_in", "may_show_symptom", "scenarios_of"]

_MOST = 1000  # largest number of points that are all checked
_COLLECTION = r"^\w*[\[({]|\n"  # the text of a collection or of a pandas object
_COLLECTION_IN_TABLE = r'[\[ ]"\w*[\[({]|\\n'  # the same inside JSON
_LOG = getLogger(__name__)


def check_same_corrections(
    folder: Path, plan: Plan, retry: Collection[str] = (), overwrite: bool = False
) -> None:
    """Raise InputError if new runs would not fit those in a folder, because they include a correction.

    Finished runs with a status in `retry` will be repeated. For a Mesa model, the logger "accord" only warns. A
    complete folder needs no new runs. It is refused only with `overwrite`, so that its wrong runs are replaced.
    """
    manifest, layout = read_manifest_and_layout(folder)
    is_mesa = issubclass(plan.model, MesaModel)
    missing = _missing(manifest, plan)
    is_unseated = has_lost_control_seats(manifest)
    try:
        statuses = read_run_numbers_and_statuses(folder, layout)[1] if missing or is_unseated else []
    except InputError as error:
        reason, _, remedy = str(error).partition("; ")
        raise CannotContinueError(reason, remedy, folder) from error

    kept_runs = sum(status not in retry for status in statuses)
    is_complete = kept_runs >= plan.layout.wanted.sum()
    # only repeated runs show whether the recorded objects differ from the given ones by a harmless cache
    if not kept_runs or (is_complete and not overwrite and not plan.history.filled_copies):
        return

    if is_unseated:
        raise _refusal(folder, CORRECTIONS["control-seats"])
    if has_ignored_entries(manifest):
        raise _refusal(folder, CORRECTIONS["nested-entries"])
    lacking = CORRECTIONS.keys() - manifest.get("corrections", ())
    if "inner-settings" in lacking and has_wrong_inner_settings(folder, layout, plan, overwrite=overwrite):
        raise _refusal(folder, CORRECTIONS["inner-settings"])
    needed = shared_state(folder, layout, plan, lacking)
    if needed:
        raise _refusal(folder, CORRECTIONS[min(needed)])
    warn_of_old_seeds(folder, layout, plan)

    missing = [correction for correction in missing if correction.model != OWN_CODE]
    if is_mesa and all(correction.model == MESA for correction in missing):
        if missing and (columns := collections_in(folder, layout)):
            _LOG.warning(
                "%s has runs from before a correction of accord, which stored %s as text; only in new runs, %s; to "
                "compute all runs again, repeat the sweep with another folder",
                *(folder, ", ".join(columns), "; ".join(correction.meaning for correction in missing)),
            )
        return

    scenarios = list(scenarios_of(plan))
    for correction in missing:
        if correction.model == MESA:
            continue
        if correction.model == ANY:
            is_affected = are_read_differently(folder, layout, plan)
        else:
            is_concerned = any(map(correction.concerns, scenarios))
            is_affected = is_concerned and may_show_symptom(folder, layout, correction, plan)
        if is_affected:
            raise _refusal(folder, correction)

    if "model_source" not in manifest["identity"]["code"]:  # all later commits record this key
        _LOG.warning(
            "%s has runs of the first commit of accord 0.1.0, whose errors accord cannot all detect; docs/upgrading.md "
            "lists them, and accord replay says whether a run has other results today",
            folder,
        )


def may_show_symptom(
    folder: Path, layout: Layout, correction: Correction[Any], plan: Plan | None = None
) -> bool:
    """Return False only if the stored runs prove that a correction does not affect them."""
    if correction.folder_symptom is not None:
        return correction.folder_symptom(folder, layout, plan)
    if correction.symptom is None:
        return True

    try:
        shards = read_shards(folder, shard_numbers(folder), layout)
        return any(correction.symptom(tables["runs"].to_pandas()) for tables in shards)
    except (InputError, KeyError):  # a shard is damaged, or an early version lacks a column
        return True


def _refusal(folder: Path, correction: Correction[Any]) -> CannotContinueError:
    return CannotContinueError(
        f"{folder} has runs from before a correction of accord, and new runs would not fit them: {correction.meaning}",
        "to compute all runs again, repeat the sweep with another folder",
        folder,
    )


def _missing(manifest: Mapping[str, Any], plan: Plan) -> list[Correction[Any]]:
    """Return the corrections of a plan's model and frames that the runs in a folder lack."""
    if issubclass(plan.model, MesaModel):
        models = [OWN_CODE, MESA]
    else:
        models = [OWN_CODE, get_public_name(plan.model), ANY, FILES]
    if issubclass(plan.model, SocietyRun):
        models.append(SOCIETY)
    kind: type = getattr(plan.model, "mesa_class", plan.model)
    if sum("stop_from_outside" in vars(base) for base in kind.__mro__) > 1:
        models.append(NESTED)
    parameters = {*plan.constants, *plan.design.levels}
    if MESA in models and inspect_constructor(kind).depends_on_default_scenario(parameters):
        models.append(DEFAULT_SCENARIO)

    included = manifest.get("corrections", ())
    lacking = [correction for name, correction in CORRECTIONS.items() if name not in included]
    of_model = [correction for correction in lacking if correction.covers_any(models)]
    return [correction for correction in of_model if correction.frame in ("", *plan.record)]


def collections_in(folder: Path, layout: Layout) -> list[str]:
    """Return the reporters whose texts look like collections, and "tables" if a table has such texts."""
    names = set()
    with suppress(InputError):  # the session reports damaged shards later, and repeats their runs
        for tables in read_shards(folder, shard_numbers(folder), layout):
            for frame, table in tables.items():
                if frame == "tables":
                    if _has(table["columns"], _COLLECTION_IN_TABLE):
                        names.add(frame)
                    continue
                reporters = {*table.column_names} - layout.columns[frame].keys()
                names |= {name for name in reporters if _has(table[name], _COLLECTION)}
    return sorted(names)


def _has(column: pa.ChunkedArray, pattern: str) -> bool:
    return pa.types.is_string(column.type) and bool(pc.any(pc.match_substring_regex(column, pattern)).as_py())


def scenarios_of(plan: Plan) -> Iterator[Any]:
    """Yield the scenarios of the design, or of one point for each level if there are too many."""
    points = np.arange(len(plan.design))
    if len(points) > _MOST:
        places = plan.design.find_level_indices(points)
        varied = [
            factor
            for factor, levels in plan.design.levels.items()
            if isinstance(levels[0], Parameters | str | None)
        ]
        firsts = [np.unique(places[factor], return_index=True)[1] for factor in varied]
        points = np.unique(np.concatenate([[0], *firsts]))
    for point in points.tolist():
        yield plan.model.Scenario(**plan.constants, **plan.design.point(point))
