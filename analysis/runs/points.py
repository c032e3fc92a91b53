"""The points of a sweep as scenarios, which hold all parameters of the model, and not only those that the user set."""

import re
from collections.abc import Hashable, Mapping
from typing import Any, NamedTuple

import pandas as pd

from ...models.agreement import AgreementModel
from ...models.declarations import Assumptions
from ...models.scenario import Scenario
from .frames import number_groups
from .setting_columns import Row, list_rows, list_settings
from .stored_scenarios import read_partial_scenario

__all__ = ["Points", "rebuild_points", "rebuild_run_scenario"]

_MAX_POINTS = 1_000
_FUNCTION = re.compile(r"\bfunction\(\w+\)")  # it can be inside a wrapper, such as `shuffled`


class Points(NamedTuple):
    """The combinations of levels that a sweep ran. The fields are indexed by the number of the point."""

    levels: pd.DataFrame
    """A column for each varied factor, in which the levels are numbered 0, 1, 2 and so on."""
    scenarios: Mapping[Hashable, Scenario]
    """All parameters of the model. Invalid points are missing, and a large sweep has only a sample."""
    unknown: Mapping[Hashable, list[str]]
    """The parameters that name a user's class that is not loaded. The scenario has defaults in their place.

    A point that cannot be rebuilt at all has an entry here too.
    """

    def list_affected_scenarios(self, declared: Assumptions[Any], name: str) -> list[Scenario]:
        """Return the scenarios in which a parameter can have an effect."""
        return [
            scenario
            for point, scenario in self.scenarios.items()
            if declared.can_affect_runs(name, scenario, self.unknown[point])
        ]


def rebuild_points(
    model: type[AgreementModel], runs: pd.DataFrame, *, replaces_functions: bool = False
) -> Points:
    """Return the points of a sweep. Each is rebuilt from its first run.

    The results do not store a function that draws networks. With `replaces_functions`, a random network of the same
    size stands in for it, so that the other parameters are known.
    """
    factors = list_settings(model, runs.columns)
    is_repeat = number_groups(runs, factors).duplicated().to_numpy()
    first_runs = runs[~is_repeat].reset_index(drop=True)

    level_numbers = {factor: number_groups(first_runs, [factor]).to_numpy() for factor in factors}
    varied_numbers = {factor: numbers for factor, numbers in level_numbers.items() if numbers.any()}
    varied_levels = pd.DataFrame(varied_numbers, index=first_runs.index)

    if len(first_runs) > _MAX_POINTS:
        first_runs = first_runs.sample(_MAX_POINTS, random_state=0)
    scenarios = {}
    unknown: dict[Hashable, list[str]] = {}
    for point, run in zip(first_runs.index, list_rows(first_runs), strict=True):
        scenario, unknown[point] = rebuild_run_scenario(model, run)
        if scenario is None and replaces_functions and _has_network_function(run):
            scenario, others = rebuild_run_scenario(model, _replace_network_function(run))
            unknown[point] = [*others, "network"]
        if scenario is not None:
            scenarios[point] = scenario
    return Points(varied_levels, scenarios, unknown)


def _has_network_function(run: Row) -> bool:
    """Return whether a function has drawn the network of a run, and this network has a size."""
    return bool(_FUNCTION.search(str(run.get("network")))) and pd.notna(run.get("nodes"))


def _replace_network_function(run: Row) -> Row:
    """Return the run with a random network of its size, whose degrees can differ, and which can lack links."""
    stand_in = f"barabasi-albert(n={int(run['nodes'])})"
    others = {name: cell for name, cell in run.items() if not name.startswith("network.")}
    return {**others, "network": _FUNCTION.sub(stand_in, run["network"])}


def rebuild_run_scenario(model: type[AgreementModel], run: Row) -> tuple[Scenario | None, list[str]]:
    """Return the scenario of a run, and the parameters that are unknown without a user's class."""
    # the results folder has copies of the files that a scenario reads
    names = [*list_settings(model, run), "results_folder"]
    scenario, unknown = read_partial_scenario(model, {name: run[name] for name in names if name in run})
    if scenario is None:
        return None, unknown
    return model.reported_assumptions.correct_stand_in(scenario, unknown, run)
