"""Assumptions: the choices that a sweep did not vary, although they can decide its results.

Each model declares these choices in `reported_assumptions`.

A sweep over networks can thus get the sentence "Assumptions: `rule=linear`, `placement=random`." A *point* is one
combination of the sweep's levels, and its *scenario* holds all parameters of the model there. Scenarios are rebuilt
from the table of runs. A parameter is *unknown* if this needs a user's class that is not loaded.
"""

from collections.abc import Hashable, Iterator, Mapping, Sequence
from typing import Any

import pandas as pd

from ...experiments.user_code.stored_files import without_folders
from ...models.agreement import AgreementModel
from ...models.declarations import Assumptions
from ...models.networks.topologies.given import Given
from ...models.placements.highest_degree import HighestDegree
from ...models.placements.random import Random
from ...models.placements.worst import Worst
from ...models.scenario import Scenario
from ..labels import plural
from ..runs.frames import group_numbers
from ..runs.setting_columns import list_settings, recorded_model
from ..runs.stored_scenarios import UNKNOWN, read_field, read_valid_scenario
from .dependent_defaults import describe_dependent_defaults
from .plain_text import code

__all__ = ["describe_assumptions"]

_BEHAVIOURS = ("conduct", "mechanism", "rule", "protocol", "tactic", "rivals", "trader", "sellers")
"""The parameters whose value can be a user's class."""

_MAX_POINTS = 1_000
_MAX_VALUE_LENGTH = 50


def describe_assumptions(runs: pd.DataFrame) -> list[str]:
    """Return a sentence on the main unvaried choices, and one on the parameters whose defaults change with a factor."""
    model = recorded_model(runs)
    if model is None or runs.empty:
        return []

    # keep one run of each point, and number the levels of the varied factors
    factors = list_settings(model, runs.columns)
    points = runs[~group_numbers(runs, factors).duplicated().to_numpy()].reset_index(drop=True)
    levels = pd.DataFrame({factor: group_numbers(points, [factor]) for factor in factors}, index=points.index)
    levels = levels.loc[:, levels.nunique() > 1]
    if len(points) > _MAX_POINTS:
        points = points.sample(_MAX_POINTS, random_state=0)

    # `unknown` has the fields of each point that cannot be read without a user's class
    scenarios = {}
    unknown: dict[Hashable, list[str]] = {}
    for point, row in points.filter([*factors, "results_folder"]).to_dict("index").items():
        scenario, unknown[point] = _read_known_settings(model, row)
        if scenario is not None:
            scenarios[point] = scenario

    declared = model.reported_assumptions
    choices = _list_assumed_choices(model, list(levels.columns), scenarios, unknown)
    sentences = [f"Assumptions: {', '.join(choices)}."] if choices else []
    return [*sentences, *describe_dependent_defaults(scenarios, levels, unknown, declared)]


def _list_assumed_choices(
    model: type[AgreementModel],
    varied: Sequence[str],
    scenarios: Mapping[Hashable, Scenario],
    unknown: Mapping[Hashable, list[str]],
) -> list[str]:
    """Return a text for each choice that the model declares, unless it is varied or unknown."""
    left_out = {factor.partition(".")[0] for factor in varied}
    left_out.update(*unknown.values())
    declared = model.reported_assumptions
    names = [name for name in declared.list_choices() if name in model.Scenario.model_fields]
    unvaried = [name for name in names if name not in left_out]
    choices = [*_describe_choices(declared, unvaried, scenarios, unknown)]

    # the placement `worst` tries only some positions of the traitors; readers must know this even if it is varied
    if "placement" in left_out:
        worst_case_scenarios = {
            point: scenario
            for point, scenario in scenarios.items()
            if isinstance(vars(scenario).get("placement"), Worst)
        }
        choices += _describe_choices(declared, ["placement"], worst_case_scenarios, unknown)
    return choices


def _read_known_settings(
    model: type[AgreementModel], row: dict[Any, Any]
) -> tuple[Scenario | None, list[str]]:
    """Return the scenario of a row, and its unknown parameters. The scenario has defaults in their place."""
    scenario = read_valid_scenario(model, row)
    if scenario is not None:
        return scenario, []

    fields = model.Scenario.model_fields
    behaviours = [name for name in _BEHAVIOURS if name in row]
    unknown = [name for name in behaviours if read_field(fields[name], name, row) is UNKNOWN]
    known = {name: level for name, level in row.items() if name.partition(".")[0] not in unknown}
    return read_valid_scenario(model, known), unknown


def _describe_choices(
    declared: Assumptions[Any],
    names: Sequence[str],
    scenarios: Mapping[Hashable, Scenario],
    unknown: Mapping[Hashable, list[str]],
) -> Iterator[str]:
    """Yield each parameter that matters in some scenarios, and has the same value in all of these."""
    for name in names:
        affected = [
            scenario
            for point, scenario in scenarios.items()
            if declared.can_affect_runs(name, scenario, unknown[point])
        ]
        texts = {_format_setting(name, declared.read_value(name, scenario)) for scenario in affected}
        if len(texts) == 1:
            yield declared.explain_choice(name, texts.pop(), affected)


def _format_setting(name: str, value: object) -> str:
    """Return a parameter with its value. Some networks and placements get details that their names do not show."""
    if isinstance(value, Given):
        nodes, links = plural(value.linked.n, "node"), plural(value.linked.m, "link")
        return f"a given `{name}` with {nodes} and {links}"
    if isinstance(value, HighestDegree):
        value = f"highest-degree(ties={value.ties})"

    text = without_folders(str(list(value) if isinstance(value, tuple) else value))
    if len(text) > _MAX_VALUE_LENGTH:
        text = f"{text[:_MAX_VALUE_LENGTH]}..."
    setting = code(f"{name}={text}")
    if isinstance(value, Worst) and type(value.of) is Random:
        draws = plural(value.draws, "random draw")
        return f"{setting} (the worst of {draws}, which can miss the hubs; also try `highest-degree`)"
    return setting
