"""Assumptions: the choices that a sweep did not vary, although they can decide its results."""

from collections.abc import Hashable, Iterator, Mapping, Sequence
from typing import Any

import pandas as pd

from ...agents.mechanisms.quorum import Quorum
from ...agents.mechanisms.signed_median import SignedMedian
from ...core.parameters import get_public_name
from ...experiments.user_code.stored_files import without_folders
from ...models.agreement import AgreementModel
from ...models.messages.guarantees import may_lie
from ...models.messages.scenario import MessageScenario
from ...models.networks.topologies.given import Given
from ...models.placements.highest_degree import HighestDegree
from ...models.placements.random import Random
from ...models.placements.worst import Worst
from ...models.scenario import Scenario
from ..labels import plural
from ..runs.frames import group_numbers
from ..runs.setting_columns import recorded_model, settings
from ..runs.stored_scenarios import UNKNOWN, read_field, read_valid_scenario
from .dependent_defaults import describe_dependent_defaults
from .plain_text import code
from .relevant_choices import can_affect_runs

__all__ = ["describe_assumptions"]

_CHOICES = {
    "price-ledger": ("mechanism", "network", "witnesses", "placement", "head_start", "lies_use_channel"),
    "negotiation": ("procedure", "tactic", "rivals", "domain", "deadline", "break_off"),
    "market": ("institution", "trader", "periods", "shouts", "escrow"),
    "averaging": ("rule", "network"),
    "generals": ("protocol", "network", "initial", "f", "channel"),
    "servers": ("protocol", "network", "channel", "warmup", "service"),
}
"""For each core model, the parameters that move its headline results most if they are switched one at a time."""

_CHOICES_OF_ALL_MODELS = ("placement", "server_placement", "relay")
_BEHAVIOURS = ("conduct", "mechanism", "rule", "protocol", "tactic", "rivals", "trader", "sellers")
_MAX_POINTS = 1_000
_MAX_VALUE_LENGTH = 50


def describe_assumptions(runs: pd.DataFrame) -> list[str]:
    """Return a sentence on the main unvaried choices, and one on the parameters that follow a factor."""
    model = recorded_model(runs)
    if model is None or runs.empty:
        return []
    factors = settings(model, runs.columns)
    points = runs[~group_numbers(runs, factors).duplicated().to_numpy()].reset_index(drop=True)
    levels = pd.DataFrame({factor: group_numbers(points, [factor]) for factor in factors}, index=points.index)
    levels = levels.loc[:, levels.nunique() > 1]
    if len(points) > _MAX_POINTS:
        points = points.sample(_MAX_POINTS, random_state=0)

    scenarios = {}
    unknown: dict[Hashable, list[str]] = {}
    for point, row in points.filter([*factors, "results_folder"]).to_dict("index").items():
        scenario, unknown[point] = _read_known_settings(model, row)
        if scenario is not None:
            scenarios[point] = scenario

    left_out = {factor.partition(".")[0] for factor in levels.columns}
    left_out.update(*unknown.values())
    names = dict.fromkeys([*_CHOICES.get(get_public_name(model), ()), *_CHOICES_OF_ALL_MODELS])
    unvaried = [name for name in names if name not in left_out]
    choices = [*_describe_choices(unvaried, scenarios, unknown)]
    if "placement" in left_out:  # the name of this level promises more than it does
        searching = {
            point: scenario
            for point, scenario in scenarios.items()
            if isinstance(vars(scenario).get("placement"), Worst)
        }
        choices += _describe_choices(["placement"], searching, unknown)
    sentences = [f"Assumptions: {', '.join(choices)}."] if choices else []
    return [*sentences, *describe_dependent_defaults(scenarios, levels, unknown)]


def _read_known_settings(
    model: type[AgreementModel], row: dict[Any, Any]
) -> tuple[Scenario | None, list[str]]:
    """Return the scenario of a row, and the fields that have their defaults because they need a user's class."""
    scenario = read_valid_scenario(model, row)
    if scenario is not None:
        return scenario, []

    fields = model.Scenario.model_fields
    behaviours = [name for name in _BEHAVIOURS if name in row]
    unknown = [name for name in behaviours if read_field(fields[name], name, row) is UNKNOWN]
    known = {name: level for name, level in row.items() if name.partition(".")[0] not in unknown}
    return read_valid_scenario(model, known), unknown


def _describe_choices(
    names: Sequence[str], scenarios: Mapping[Hashable, Scenario], unknown: Mapping[Hashable, list[str]]
) -> Iterator[str]:
    """Yield each parameter that matters in some scenarios, and has the same value in all of these."""
    for name in names:
        affected = [
            scenario
            for point, scenario in scenarios.items()
            if can_affect_runs(name, scenario, unknown[point])
        ]
        texts = {_describe_choice(name, scenario) for scenario in affected}
        if len(texts) == 1:
            yield _describe_relay(affected) if name == "relay" else texts.pop()


def _describe_relay(scenarios: Sequence[Scenario]) -> str:
    """Return the words on a relay, with the routes that it needs if traitors could change messages unnoticed."""
    relay = "a `relay` where links are missing"
    if any(isinstance(scenario, MessageScenario) and may_lie(scenario) for scenario in scenarios):
        return f"{relay} (Byzantine protocols without signatures need 2f + 1 disjoint routes, even against crashes)"
    return relay


def _describe_choice(name: str, scenario: Scenario) -> str:
    """Return a parameter with its value, and with its meaning where the name does not show it."""
    value = getattr(scenario, name)
    if name == "witnesses" and value is None:
        return "just over a third of the servers are `witnesses`"
    if isinstance(value, Given):
        nodes, links = plural(value.linked.n, "node"), plural(value.linked.m, "link")
        return f"a given `{name}` with {nodes} and {links}"
    if name == "f" and value is None and isinstance(scenario, MessageScenario):
        value = scenario.tolerated(scenario.count_parties())
    if type(value) is Quorum:
        value = f"quorum(size={value.size})"
    if type(value) is SignedMedian and value.size is None:
        setting = code(f"{name}=signed-median(trim={value.trim})")
        return f"{setting} with the votes of more than two thirds of the witnesses"
    if isinstance(value, HighestDegree):
        value = f"highest-degree(ties={value.ties})"

    text = without_folders(str(list(value) if isinstance(value, tuple) else value))
    if len(text) > _MAX_VALUE_LENGTH:
        text = f"{text[:_MAX_VALUE_LENGTH]}..."
    setting = code(f"{name}={text}")
    if isinstance(value, Worst) and type(value.of) is Random:
        draws = plural(value.draws, "random draw")
        return f"{setting} (the worst of {draws}, which can miss the hubs; also try `highest-degree`)"
    return f"liars speak first ({setting})" if name == "head_start" and value else setting
