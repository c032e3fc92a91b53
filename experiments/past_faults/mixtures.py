"""Mixtures: a folder gets no new runs if a correction concerns its old ones.

One correction changed only how the values of Mesa models are stored, and two changed the random numbers also
of runs that were right. Such folders get new runs, with a warning.
"""

# A correction is a change of accord that has altered the results of some runs. A folder's manifest names the
# corrections that its runs include. The attribute `model` of a correction is the name of one model, or a constant for a
# group of models, such as `MESA` or `OWN_CODE`.

from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from logging import getLogger
from pathlib import Path
from typing import Any

import pyarrow as pa
import pyarrow.compute as pc

from ...core.errors import InputError
from ...core.parameters import Parameters, get_public_name
from ...models.mesa_model import MesaModel
from ...models.mesa_model.constructor import inspect_constructor
from ...models.society.run import SocietyRun
from ..designs.plan import Plan
from ..folders.file_names import shard_numbers
from ..folders.layout import Layout
from ..folders.manifest import read_manifest_and_layout
from ..folders.manifest_keys import Manifest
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
from .sized_conditions import has_mislabelled_runs

__all__ = ["check_same_corrections", "collections_in", "may_show_symptom", "scenarios_of"]

_MAX_CHECKED_POINTS = 1000  # of a design with more points, only some are checked
# A text that was a collection begins with a bracket, perhaps after a name, as in "[1, 2]" or "array([1, 2])".
# A text that was a pandas object has a line break.
_COLLECTION_PATTERN = r"^\w*[\[({]|\n"
# the same for the quoted entries of a JSON list, where a line break is written as \n
_COLLECTION_IN_JSON_PATTERN = r'[\[ ]"\w*[\[({]|\\n'
_LOG = getLogger(__name__)


def check_same_corrections(
    folder: Path, plan: Plan, retry: Collection[str] = (), overwrite: bool = False
) -> None:
    """Raise InputError if new runs would not fit those in a folder, because they include a correction.

    Finished runs with a status in `retry` will be repeated. For a Mesa model, the logger "accord" only warns. A
    complete folder needs no new runs. It is refused only with `overwrite`, so that its wrong runs are replaced.
    """
    manifest, layout = read_manifest_and_layout(folder)
    missing = _list_missing_corrections(manifest, plan)
    controls_lack_traitors = has_lost_control_seats(manifest)
    if has_mislabelled_runs(folder, manifest, layout):  # also if complete: the call would replace its wording
        raise _build_refusal(folder, CORRECTIONS["sized-conditions"])
    if not missing and not controls_lack_traitors:
        return
    try:
        _, statuses = read_run_numbers_and_statuses(folder, layout)
    except InputError as error:
        reason, _, remedy = str(error).partition("; ")  # accord's messages have the form "problem; advice"
        raise CannotContinueError(reason, remedy, folder) from error

    kept_run_count = sum(status not in retry for status in statuses)
    if kept_run_count == 0:
        return
    is_complete = kept_run_count >= plan.layout.wanted.sum()
    # Old versions recorded some levels as copies with filled caches, or as matrices without their diagonal. Such a
    # folder is checked even if it is complete, because only the user's levels show whether this was harmless.
    if is_complete and not overwrite and not plan.history.earlier_forms:
        return

    if controls_lack_traitors:
        raise _build_refusal(folder, CORRECTIONS["control-seats"])
    _check_corrections_of_user_code(folder, manifest, layout, plan, overwrite=overwrite)
    warn_of_old_seeds(folder, layout, plan)

    remaining = [correction for correction in missing if correction.model != OWN_CODE]
    if issubclass(plan.model, MesaModel) and all(correction.model == MESA for correction in remaining):
        if remaining:
            _warn_of_collections_as_text(folder, layout, remaining)
        return
    _check_corrections_of_model(folder, layout, plan, remaining)

    if "model_source" not in manifest["identity"]["code"]:  # all later commits record this key
        _LOG.warning(
            "%s has runs of the first commit of accord 0.1.0, whose errors accord cannot all detect; docs/upgrading.md "
            "lists them, and accord replay says whether a run has other results today",
            folder,
        )


def _check_corrections_of_user_code(
    folder: Path, manifest: Manifest, layout: Layout, plan: Plan, *, overwrite: bool
) -> None:
    """Raise InputError if a correction in the handling of the user's code concerns a folder. Each has its own test."""
    if has_ignored_entries(manifest):
        raise _build_refusal(folder, CORRECTIONS["nested-entries"])
    lacking = CORRECTIONS.keys() - manifest.get("corrections", ())
    if "inner-settings" in lacking and has_wrong_inner_settings(folder, layout, plan, overwrite=overwrite):
        raise _build_refusal(folder, CORRECTIONS["inner-settings"])
    # `shared_state` repeats a few runs, and names the corrections that concern them, such as that of shared levels
    needed = shared_state(folder, layout, plan, lacking)
    if needed:
        raise _build_refusal(folder, CORRECTIONS[min(needed)])


def _warn_of_collections_as_text(folder: Path, layout: Layout, corrections: list[Correction[Any]]) -> None:
    if columns := collections_in(folder, layout):
        _LOG.warning(
            "%s has runs from before a correction of accord, which stored %s as text; only in new runs, %s; to "
            "compute all runs again, repeat the sweep with another folder",
            folder,
            ", ".join(columns),
            "; ".join(correction.meaning for correction in corrections),
        )


def _check_corrections_of_model(
    folder: Path, layout: Layout, plan: Plan, corrections: list[Correction[Any]]
) -> None:
    """Raise InputError if one of the corrections concerns a scenario of the sweep, and may affect its stored runs."""
    scenarios = list(scenarios_of(plan))
    for correction in corrections:
        if correction.model == MESA:  # it changed only how values are stored
            continue
        if correction.model == ANY:  # it changed how the inputs of all models are read
            is_affected = are_read_differently(folder, layout, plan)
        else:
            is_concerned = any(map(correction.concerns, scenarios))
            is_affected = is_concerned and may_show_symptom(folder, layout, correction, plan)
        if is_affected:
            raise _build_refusal(folder, correction)


def may_show_symptom(
    folder: Path, layout: Layout, correction: Correction[Any], plan: Plan | None = None
) -> bool:
    """Return False only if the stored runs prove that a correction does not affect them."""
    # a symptom is a function that looks for traces of the fault, in the whole folder or in the frame of runs
    if correction.folder_symptom is not None:
        return correction.folder_symptom(folder, layout, plan)
    if correction.symptom is None:
        return True

    try:
        shards = read_shards(folder, shard_numbers(folder), layout)
        return any(correction.symptom(tables["runs"].to_pandas()) for tables in shards)
    except (InputError, KeyError):  # a shard is damaged, or an early version lacks a column
        return True


def _build_refusal(folder: Path, correction: Correction[Any]) -> CannotContinueError:
    return CannotContinueError(
        f"{folder} has runs from before a correction of accord, and new runs would not fit them: {correction.meaning}",
        "to compute all runs again, repeat the sweep with another folder",
        folder,
    )


def _list_missing_corrections(manifest: Manifest, plan: Plan) -> list[Correction[Any]]:
    """Return the corrections of a plan's model and frames that the runs in a folder lack."""
    # collect the names and the groups under which a correction can list this model
    if issubclass(plan.model, MesaModel):
        models = [OWN_CODE, MESA]
    else:
        models = [OWN_CODE, get_public_name(plan.model), ANY, FILES]
    if issubclass(plan.model, SocietyRun):
        models.append(SOCIETY)
    model_class: type = getattr(plan.model, "mesa_class", plan.model)
    # accord adds this method to each class that it observes, so here it observes both a class and one of its bases
    is_observed_twice = sum("stop_from_outside" in vars(base) for base in model_class.__mro__) > 1
    if is_observed_twice:
        models.append(NESTED)
    parameters = {*plan.constants, *plan.design.levels}
    if MESA in models and inspect_constructor(model_class).depends_on_default_scenario(parameters):
        models.append(DEFAULT_SCENARIO)

    included = manifest.get("corrections", ())
    lacking = [correction for name, correction in CORRECTIONS.items() if name not in included]
    of_model = [correction for correction in lacking if correction.covers_any(models)]
    # a correction of one frame matters only if the sweep records it; "" stands for any frame
    return [correction for correction in of_model if correction.frame in ("", *plan.record)]


def collections_in(folder: Path, layout: Layout) -> list[str]:
    """Return the reporters whose texts look like collections, and "tables" if a table has such texts."""
    names = set()
    with suppress(InputError):  # the session reports damaged shards later, and repeats their runs
        for tables in read_shards(folder, shard_numbers(folder), layout):
            for frame, table in tables.items():
                if frame == "tables":  # the tables of a Mesa model, which are stored as JSON
                    if _has_match(table["columns"], _COLLECTION_IN_JSON_PATTERN):
                        names.add(frame)
                    continue
                # the undeclared columns are the reporters of Mesa's data collector
                reporters = {*table.column_names} - layout.columns[frame].keys()
                names |= {name for name in reporters if _has_match(table[name], _COLLECTION_PATTERN)}
    return sorted(names)


def _has_match(column: pa.ChunkedArray, pattern: str) -> bool:
    return pa.types.is_string(column.type) and bool(pc.any(pc.match_substring_regex(column, pattern)).as_py())


def scenarios_of(plan: Plan) -> Iterator[Any]:
    """Yield the scenarios of the design, or of one point for each level if there are too many."""
    points: Sequence[int] = range(len(plan.design))
    if len(points) > _MAX_CHECKED_POINTS:
        categorical_factors = [
            factor
            for factor, levels in plan.design.levels.items()
            if isinstance(levels[0], Parameters | str | None)
        ]
        points = plan.design.find_first_points(categorical_factors)
    for point in points:
        yield plan.model.Scenario(**plan.constants, **plan.design.point(point))
