"""Inputs of old folders: whether accord reads their tables as the version did that computed their runs.

Earlier versions misread some tables without a note, so nothing in a folder shows this. One run for each input is
therefore repeated, and compared with its record.
"""

import math
from collections.abc import Iterator, Mapping
from contextlib import suppress
from logging import getLogger
from numbers import Real
from pathlib import Path
from typing import Any

from ...agents.language.speaker import find_language_model_parts
from ...core.errors import InputError
from ...core.side_effects import SideEffectError, guard_repeat
from ...models.seeds import read_seed_of_row
from ..designs.plan import Plan
from ..folders.layout import Layout
from ..folders.shards import read_frame

__all__ = ["are_read_differently"]

_MAX_REPEATED_RUNS = 20  # largest number of runs that are repeated
_TOLERANCE = 1e-6  # other versions of numpy can round differently


def are_read_differently(folder: Path, layout: Layout, plan: Plan) -> bool:
    """Return whether a finished run with a file or a data frame of the user now has other results."""
    # `layout` describes the recorded runs, and `plan` the present sweep.
    if not plan.inputs.factors:  # no factor chooses a file or an object of the user
        return False
    recorded_columns = layout.columns["runs"]
    # a column whose meaning has changed can differ for other reasons, so it is not compared
    shared_columns = {
        name: column for name, column in plan.model.outcomes.items() if name in recorded_columns
    }
    comparable_names = [
        name for name, column in shared_columns.items() if recorded_columns[name].meaning == column.meaning
    ]

    for row, levels in _select_first_runs(folder, layout, plan):
        with suppress(InputError):  # the sweep reports such errors itself
            scenario = plan.model.Scenario(**plan.constants, **levels)
            if find_language_model_parts(scenario):  # new answers cost money, and would differ anyway
                continue
            seed = read_seed_of_row(row)
            try:
                # the guard raises SideEffectError before the user's code does something such as writing a file
                with guard_repeat(plan.model, scenario):
                    repeated = plan.model(scenario, rng=seed, record=()).run().outcome()
            except SideEffectError as error:
                getLogger(__name__).warning(
                    "%s has runs from before a correction of how tables are read, which accord cannot repeat because "
                    "they %s; docs/upgrading.md says whether the correction concerns your tables",
                    folder,
                    error.find_action(str(error)),
                )
                continue
            if any(_are_different_numbers(row[name], repeated[name]) for name in comparable_names):
                return True
    return False


def _select_first_runs(
    folder: Path, layout: Layout, plan: Plan
) -> Iterator[tuple[Mapping[Any, Any], dict[str, Any]]]:
    """Yield the row of the first successful run with each input, and the plan's levels for this run.

    A folder records only the labels of levels. A run is left out if the plan has no level with one of its labels.
    """
    with suppress(InputError):  # the session reports damaged shards later, and repeats their runs
        runs = read_frame(folder, "runs", layout)
        factors = [factor for factor in plan.design.levels if factor in layout.design.levels]
        levels_by_label = {}
        for factor in factors:
            plan_labels = map(str, plan.layout.design.levels[factor])
            levels_by_label[factor] = dict(zip(plan_labels, plan.design.levels[factor], strict=True))

        input_factors = [factor for factor in plan.inputs.factors if factor in factors]
        successful = runs[runs["status"] == "ok"]
        first_runs = successful.drop_duplicates(input_factors) if input_factors else successful.head(1)
        for row in first_runs.head(_MAX_REPEATED_RUNS).to_dict("records"):
            point = layout.design.point(row["run"] // layout.replicates)
            labels = {factor: str(point[factor]) for factor in factors}
            if all(label in levels_by_label[factor] for factor, label in labels.items()):
                yield row, {factor: levels_by_label[factor][label] for factor, label in labels.items()}


def _are_different_numbers(recorded: Any, repeated: Any) -> bool:
    """Return whether two values are different numbers."""
    if not (isinstance(recorded, Real) and isinstance(repeated, Real)):
        return False
    if math.isnan(recorded) or math.isnan(repeated):
        return math.isnan(recorded) != math.isnan(repeated)
    return not math.isclose(recorded, repeated, rel_tol=_TOLERANCE, abs_tol=_TOLERANCE)
