"""Assumptions: the choices that a sweep did not vary, although they can decide its results."""

from collections.abc import Hashable, Iterator, Sequence
from typing import Any

import pandas as pd

from ...agents.mechanisms.quorum import Quorum
from ...agents.mechanisms.signed_median import SignedMedian
from ...core.parameters import get_public_name
from ...experiments.user_code.stored_files import without_folders
from ...models.agreement import AgreementModel
from ...models.dissemination.cautions import can_delay_or_lose
from ...models.messages.scenario import MessageScenario
from ...models.networks.topologies.given import Given
from ...models.placements.highest_degree import HighestDegree
from ...models.price_ledger.scenario import PriceLedgerScenario
from ...models.scenario import Scenario
from ..labels import plural
from ..runs.frames import group_numbers
from ..runs.setting_columns import recorded_model, settings
from ..runs.stored_scenarios import UNKNOWN, read_field, read_valid_scenario
from .dependent_defaults import describe_dependent_defaults
from .plain_text import code

__all__ = ["describe_assumptions"]

_CHOICES = {
    "price-ledger": ("mechanism", "network", "witnesses", "placement", "head_start", "lies_use_channel"),
    "negotiation": ("procedure", "tactic", "domain", "deadline", "break_off", "placement"),
    "market": ("institution", "trader", "shouts", "escrow"),
    "averaging": ("rule", "network", "placement"),
    "generals": ("protocol", "network", "f", "channel"),
    "servers": ("protocol", "network", "channel", "warmup", "service"),
}
"""For each core model, the parameters that move its headline results most if they are switched one at a time."""

_ONLY_WITH_TRAITORS = ("placement", "head_start", "lies_use_channel", "escrow")
_BEHAVIOURS = ("conduct", "mechanism", "rule", "protocol", "tactic", "rivals", "trader", "sellers")
_MAX_POINTS = 1_000
_MAX_VALUE_LENGTH = 50


def describe_assumptions(runs: pd.DataFrame) -> list[str]:
    """Return a sentence on the unvaried choices of a core model, and one on the parameters that follow a factor."""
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
    unvaried = [name for name in _CHOICES.get(get_public_name(model), ()) if name not in left_out]
    choices = ", ".join(_describe_choices(unvaried, [*scenarios.values()]))
    sentences = [f"Assumptions: {choices}."] if choices else []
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


def _describe_choices(names: Sequence[str], scenarios: Sequence[Scenario]) -> Iterator[str]:
    """Yield each parameter that has the same value in all scenarios, and that matters in some of them."""
    for name in names:
        if any(_can_affect_runs(name, scenario) for scenario in scenarios):
            texts = {_describe_choice(name, scenario) for scenario in scenarios}
            if len(texts) == 1:
                yield texts.pop()


def _can_affect_runs(name: str, scenario: Scenario) -> bool:
    """Return whether a scenario has the traitors, lies or channel to which a parameter applies."""
    if name not in type(scenario).model_fields:  # a user's model can have the name of a core model
        return False
    if name in _ONLY_WITH_TRAITORS and not scenario.traitors_by_kind():
        return False
    if isinstance(scenario, PriceLedgerScenario) and name == "head_start":
        return scenario.conduct.lies
    if isinstance(scenario, PriceLedgerScenario) and name == "lies_use_channel":
        return scenario.conduct.lies and can_delay_or_lose(scenario.channel)
    return True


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
    return f"liars speak first ({setting})" if name == "head_start" and value else setting
