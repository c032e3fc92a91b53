"""The sentences of summaries and reports on the choices that a sweep did not vary.

A sweep over networks, for example, gets the sentence "Assumptions: `rule=linear`, `placement=random`."
"""

from collections.abc import Sequence
from contextlib import suppress

import pandas as pd

from ...agents.opinions.resilient import ResilientRule
from ...core.assumptions import SETTING, Assumption, AssumptionKind
from ...core.errors import InputError
from ...models.agreement import AgreementModel
from ..runs.assumptions import list_choices
from ..runs.dependent_defaults import FAULT_THRESHOLDS, DependentDefault, fingerprint_fault_thresholds
from ..runs.object_texts import merge_object_texts
from ..runs.points import rebuild_run_scenario
from ..runs.setting_columns import get_field_name, list_rows
from ..runs.stored_fields import read_field_values
from .dependent_defaults import describe_dependent_defaults
from .escaping import format_code

__all__ = ["describe_assumptions", "does_f_follow_traitors", "write_assumptions"]

_MAX_VALUE_LENGTH = 50
_LISTED_KINDS = (AssumptionKind.CHOICE, AssumptionKind.THRESHOLD, AssumptionKind.ROLE)
_ALL_UNKNOWN = "Assumptions: unknown, because a setting cannot be rebuilt from the results."
_SOME_UNKNOWN = "The assumptions are unknown where a setting cannot be rebuilt from the results."


def describe_assumptions(runs: pd.DataFrame, *, brief: bool = False) -> list[str]:
    """Return the sentences of `write_assumptions` for some runs."""
    return write_assumptions(list_choices(runs), brief=brief)


def write_assumptions(assumptions: Sequence[Assumption], *, brief: bool) -> list[str]:
    """Return a sentence on the main unvaried choices, and one on the parameters whose defaults change with a factor.

    The `brief` form has no neutral values and no theory.
    """
    stored_kind = AssumptionKind.STORED_BRIEF if brief else AssumptionKind.STORED_FULL
    choices = []
    defaults = []
    stored = []
    for assumption in assumptions:
        if assumption.kind in _LISTED_KINDS and not (brief and assumption.is_neutral):
            choices.append(_write_choice(assumption, brief))
        elif assumption.kind is AssumptionKind.DEPENDENCY:
            defaults.append(DependentDefault.of(assumption))
        elif assumption.kind is stored_kind:
            stored.append(assumption.explanation.summary)

    listed = ", ".join(filter(None, choices))
    sentences = [f"Assumptions: {listed}."] if listed else []
    if any(assumption.kind is AssumptionKind.UNKNOWN for assumption in assumptions):
        sentences.append(_SOME_UNKNOWN if listed else _ALL_UNKNOWN)
    return [*sentences, *describe_dependent_defaults(defaults), *filter(None, stored)]


def _write_choice(choice: Assumption, brief: bool) -> str:
    """Return a text such as "`rule=linear`", or "`quorum(size=2)`" for one of the compared defences."""
    value = "".join(choice.values)
    if choice.kind is AssumptionKind.THRESHOLD:
        return format_code(value)
    if len(value) > _MAX_VALUE_LENGTH:
        value = f"{value[:_MAX_VALUE_LENGTH]}..."
    text = choice.explanation.summary.replace(SETTING, format_code(f"{choice.setting}={value}"))
    return f"{text} ({choice.background})" if choice.background and not brief else text


def does_f_follow_traitors(model: type[AgreementModel], runs: pd.DataFrame) -> bool:
    """Return whether the number of traitors decides `f` or `rule.f` in the runs of one setting.

    If the setting cannot be rebuilt, every threshold that the user has not fixed counts as following the traitors.
    """
    if not any(get_field_name(name) in model.Scenario.model_fields for name in FAULT_THRESHOLDS):
        return False
    first_runs = runs.drop_duplicates("traitors")
    rebuilt = [rebuild_run_scenario(model, run)[0] for run in list_rows(first_runs)]
    scenarios = [scenario for scenario in rebuilt if scenario is not None]
    if not scenarios:
        return _has_unset_threshold(model, first_runs)

    with suppress(InputError):  # the sweep may have only one number of traitors
        scenarios.append(scenarios[0].but(traitors=0))
    thresholds = {
        fingerprint_fault_thresholds(model.reported_assumptions, scenario) for scenario in scenarios
    }
    return len(thresholds) > 1


def _has_unset_threshold(model: type[AgreementModel], runs: pd.DataFrame) -> bool:
    """Return whether the model or its rule has a parameter `f` for which the cells of the runs give no number."""
    if "f" in model.Scenario.model_fields:
        return "f" not in runs.columns or bool(pd.to_numeric(runs["f"], errors="coerce").isna().any())
    rules = read_field_values(merge_object_texts(runs, ["rule"]), "rule")
    return any(isinstance(rule, ResilientRule) and rule.f is None for rule in rules)
