"""The sweep whose assumptions are tested: its settings, and the plans that repeat them."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import combinations
from typing import Any

import pandas as pd

from ...core.dotted_parameters import get_default_or_none
from ...core.errors import InputError
from ...core.parameters import Parameters
from ...experiments.designs.design import Design
from ...experiments.designs.factors import build_levels
from ...experiments.designs.level_forms import level_to_label
from ...experiments.designs.parts import Needed
from ...experiments.folders.restored_levels import keep_known_parameters, read_former_settings
from ...experiments.frames.gain_changes import list_changes, list_free_factors
from ...experiments.maintenance.stored_networks import StoredNetworks
from ...experiments.plans.plan import Plan
from ...experiments.result import Result
from ...experiments.sharing.stored_design import restore_model_and_design
from ...experiments.storage.manifest import get_stored_files
from ...experiments.storage.packet import RunStatus
from ...experiments.user_code.file_paths import renamed
from ...models.agreement import USAGE, AgreementModel
from ...models.mesa_model import add_open_parameters
from ...models.scenario import Scenario
from ..labels import number
from ..runs.frames import require_rows_and_columns
from ..statistics.by_factor import has_sampled_design

__all__ = ["Original", "Setting"]

_SPEAKERS_REFUSAL = (
    "robustness would ask a language model or a person again; add the assumption to your sweep as a factor, and "
    "give it a budget"
)


@dataclass(frozen=True)
class Setting:
    """A point of the design, with its stored runs. `labels` has the user's words for the level of each factor."""

    point: int
    levels: Mapping[str, Any]
    labels: Mapping[str, str]
    scenario: Scenario
    runs: pd.DataFrame
    control_point: int | None

    @property
    def is_control(self) -> bool:
        """Whether the setting is the control of others."""
        return self.control_point == self.point

    def is_typed(self, parameter: str) -> bool:
        """Return whether the user chose a parameter, as a factor or inside a level such as "quorum(size=2)"."""
        if any(parameter in (factor, factor.partition(".")[0]) for factor in self.levels):
            return True
        part, _, name = parameter.partition(".")
        level = self.levels.get(part)
        if not isinstance(level, Parameters):
            return False
        return name in level.model_fields_set or self.is_in_label(parameter)

    def is_in_label(self, parameter: str) -> bool:
        """Return whether the label of a part names a parameter. A stored level omits one that equals its default."""
        label = self.labels.get(parameter.partition(".")[0], "")
        name = parameter.rpartition(".")[2]
        return bool(re.search(rf"\b{name}\s*=", label))


class Original:
    """The settings of a result or a selection. Raises InputError if they cannot be repeated in pairs."""

    def __init__(self, result: Result) -> None:
        _check_sweep_can_be_repeated(result)
        self.result = result
        self.model, self._objects = _load_model_and_levels(result)
        self._design = result._layout.design
        self._point_of_run = result.runs["run"].to_numpy() // result.replicates
        self.points: list[int] = pd.unique(self._point_of_run).tolist()
        self.swept = self._list_varied_factors(self.points)
        StoredNetworks(result.folder, result.manifest, result._layout, self._build_scenario_at).require_same()

    @cached_property
    def settings(self) -> list[Setting]:
        """The settings in the order of the design, but with the controls first."""
        return sorted(map(self.read_setting, self.points), key=lambda setting: not setting.is_control)

    @cached_property
    def swept_among_treated(self) -> list[str]:
        """The factors that still vary if the controls are left out."""
        if not self._design.control:
            return self.swept
        controls = self._design.find_control_points(self.points).tolist()
        return self._list_varied_factors(sorted({*self.points} - {*controls}))

    def _list_varied_factors(self, points: Sequence[int]) -> list[str]:
        places = self.result.design.find_level_indices(points)
        return [factor for factor in places if len({*places[factor]}) > 1]

    def _read_levels(self, point: int) -> dict[str, Any]:
        """Return the levels of a point as objects, with the former defaults that it needs."""
        places = self._design.find_level_indices(point)
        levels = {factor: objects[places[factor]] for factor, objects in self._objects.items()}
        for name, value in read_former_settings(self.result.manifest, point).items():
            # other points can lack the parameter of a part, so it must not become a factor of a plan
            part = name.partition(".")[0]
            given = {part: levels[part]} if part in levels else {}
            levels |= self.model.Scenario.merge_dotted_parameters(given | {name: value})
        return levels

    @cached_property
    def _path_names(self) -> dict[str, str]:
        """The name that labels have in place of each absolute path."""
        return get_stored_files(self.result.folder, self.result.manifest).name_all_paths(self.result.design)

    def read_setting(self, point: int) -> Setting:
        """Return the setting at a point of the design."""
        labels = {}
        for factor, level in self.result.design.point(point).items():
            cell = str(level_to_label(self.result._layout.shown(level)))
            plain = f"{level:.12g}" if isinstance(level, float) else number(cell)
            labels[factor] = self.result._levels.get_labels(factor).get(cell, plain)

        levels = self._read_levels(point)
        return Setting(
            point=point,
            levels=levels,
            labels={factor: renamed(label, self._path_names) for factor, label in labels.items()},
            scenario=self.build_scenario(levels),
            runs=self.result.runs[self._point_of_run == point],
            control_point=int(self._design.find_control_points([point])[0]) if self._design.control else None,
        )

    def list_comparisons(self) -> list[tuple[int, int]]:
        """Return the positions of each two settings that differ in one factor, or of which the first is the control."""
        points = [setting.point for setting in self.settings]
        places = self.result.design.find_level_indices(points)
        comparisons: set[tuple[int, int]] = set()
        for factor in self.swept:
            groups: dict[tuple[int, ...], list[int]] = {}
            for position in range(len(points)):
                shared = tuple(places[other][position] for other in self.swept if other != factor)
                groups.setdefault(shared, []).append(position)
            for group in groups.values():
                comparisons.update(combinations(group, 2))

        for position, setting in enumerate(self.settings):
            if setting.control_point in points and not setting.is_control:
                comparisons.add((points.index(setting.control_point), position))
        return sorted(comparisons)

    def build_scenario(self, levels: Mapping[str, Any]) -> Scenario:
        """Return the scenario for some levels, or raise InputError."""
        return add_open_parameters(self.model, levels).Scenario(**levels)

    def _build_scenario_at(self, point: int) -> Scenario:
        return self.build_scenario(self._read_levels(point))

    def build_plan(self, points: Sequence[Mapping[str, Any]], replicates: Sequence[int]) -> Plan:
        """Return a plan with the sweep's random numbers, and with a number of replicates for each point."""
        # only some points can have a former default
        fields = self.model.Scenario.model_fields
        factors = dict.fromkeys(factor for point in points for factor in point)
        defaults = {factor: get_default_or_none(fields[factor]) for factor in factors if factor in fields}
        levels = {factor: tuple({**defaults, **point}[factor] for point in points) for factor in factors}
        layout = self.result._layout
        plan = Plan.of(self.model, Design(levels, side_by_side=True), max(replicates), layout.seed, record=())
        if plan.points.speakers:
            raise InputError(_SPEAKERS_REFUSAL)
        return replace(
            plan, part=Needed(tuple(replicates)), listed_seeds=layout.listed_seeds[: plan.replicates]
        )

    def plan_with_baselines(
        self, column: str, levels_by_position: Mapping[int, Mapping[str, Any]], counts: Sequence[int]
    ) -> Plan:
        """Return a plan that begins with new levels for some settings, and ends with the baselines of `column`.

        A change of gains needs the runs without traitors. But a variant repeats only the settings that it affects, and
        a selection can lack these runs. `counts` has the number of replicates at each position of `settings`.
        """
        points = list(levels_by_position.values())
        replicates = [counts[position] for position in levels_by_position]
        if column not in list_changes(self.result.runs):
            return self.build_plan(points, replicates)

        baseline_of_run = self.result._find_baseline_runs()
        for position, levels in levels_by_position.items():
            runs = [run for run in self.settings[position].runs["run"] if run in baseline_of_run]
            if not runs:
                continue
            stored = self._read_levels(baseline_of_run[runs[0]] // self.result.replicates)
            free_factors = list_free_factors(stored, self.result._layout.model)
            baseline = {**levels, **{factor: stored[factor] for factor in free_factors}}
            if baseline not in points:
                points.append(baseline)
                replicates.append(0)
            place = points.index(baseline)
            replicates[place] = max(replicates[place], counts[position])
        return self.build_plan(points, replicates)


def _check_sweep_can_be_repeated(result: Result) -> None:
    require_rows_and_columns(result.runs, (), "robustness")
    if has_sampled_design(result):
        raise InputError(
            "robustness compares settings that differ in one factor, which a sample lacks",
            "sweep a grid of a few levels, or use accord.sensitivity",
        )
    if USAGE.keys() <= result.columns["runs"].keys():
        raise InputError(_SPEAKERS_REFUSAL)
    if result.runs["status"].isin([RunStatus.TIMEOUT, RunStatus.CRASHED]).any():
        raise InputError(
            "robustness has no time limit, so it does not repeat runs that timed out or crashed",
            "select the other settings first",
        )


def _load_model_and_levels(result: Result) -> tuple[type[AgreementModel], dict[str, tuple[Any, ...]]]:
    """Return the model, and the levels as objects. Stored copies replace input files that have changed."""
    result._load_model()
    folder = result.folder
    if result._plan is None:
        model, design = restore_model_and_design(folder, result.manifest, result._layout)
        known = replace(design, levels=keep_known_parameters(model, design.levels))
        model = add_open_parameters(model, known.levels)
        return model, build_levels(model, known)

    files = get_stored_files(folder, result.manifest)
    levels = {
        factor: tuple(map(files.replace_changed_files_by_copies, given))
        for factor, given in result._plan.design.levels.items()
    }
    return result._plan.model, levels
