"""The settings that are the same in some runs: those that the user has set, and the main defaults."""

import re
from collections.abc import Collection, Sequence
from typing import Any

import pandas as pd

from ...agents.conducts import conducts
from ...core.parameters import Parameters, is_of_accord
from ...experiments.frames.outcomes import find_model_of_runs
from ...experiments.result import Result
from ...models.declarations import TRAITOR_COUNTS
from ...models.records import has_traitors
from ...models.society.run import SocietyRun
from ..runs.moves import are_all_conducts_changed
from ..runs.points import rebuild_points
from .text_forms import write_text_form

__all__ = ["read_fixed_values"]

_MINOR_DEFAULTS = ("channel", "head_start", "relative_tolerance", "shouts", "weights")
_FURTHER_DEFAULTS = ("valuation", "initial", "clients", "commands")  # reports do not list them as assumptions


def read_fixed_values(result: Result, runs: pd.DataFrame, shown: Collection[str]) -> dict[str, list[Any]]:
    """Return the values that each unvaried field has at the points where it matters.

    If the scenarios do not have the field, the list has the one level of its factor. A conduct is left out if the
    model has changed it in all runs.
    """
    values = _read_fixed_settings(result, runs, shown)
    if not are_all_conducts_changed(runs):
        return values
    return {name: found for name, found in values.items() if name.partition(".")[0] != "conduct"}


def _read_fixed_settings(result: Result, runs: pd.DataFrame, shown: Collection[str]) -> dict[str, list[Any]]:
    fixed = [factor for factor in result.factors if runs[factor].nunique(dropna=False) == 1]
    values = {factor: runs[factor].head(1).tolist() for factor in fixed if factor not in shown}
    model = find_model_of_runs(runs)
    if model is None or runs.empty:
        return values | _read_stored_conduct(result, runs)

    declared = model.reported_assumptions
    points = rebuild_points(model, runs)
    unknown = {field for fields in points.unknown.values() for field in fields}
    set_fields = [factor.partition(".")[0] for factor in result.factors]
    main_defaults = [field for field in declared.list_choices() if field not in _MINOR_DEFAULTS]
    for field in dict.fromkeys([*set_fields, "traitors", "conduct", *main_defaults, *_FURTHER_DEFAULTS]):
        is_varied = field in shown or (field in result.factors and field not in fixed)
        if is_varied or field in unknown or field not in model.Scenario.model_fields or not points.scenarios:
            continue
        affected = points.list_affected_scenarios(declared, field)
        found = [getattr(scenario, field) for scenario in affected]
        if field in set_fields:
            is_stated = bool(found) or field not in TRAITOR_COUNTS
        else:
            is_stated = _is_notable(found, declared.neutral_values.get(field))
            is_stated = is_stated and declared.is_worth_stating(field, affected)
        has_only_own_parts = any(
            isinstance(value, Parameters) and not is_of_accord(type(value)) for value in found
        )
        if not is_stated:
            values.pop(field, None)
        elif found and not has_only_own_parts:
            # the clause of a part also has its parameters, such as "channel.p"
            values = {name: kept for name, kept in values.items() if not name.startswith(f"{field}.")}
            values[field] = found
    if issubclass(model, SocietyRun) and str(values.get("conduct", [""])[0]) == "honest":
        del values["conduct"]  # the society's own code says what traitors do
    return values


def _read_stored_conduct(result: Result, runs: pd.DataFrame) -> dict[str, list[Any]]:
    """Return the default conduct that a folder has stored for readers who lack the model's class."""
    lines = result.manifest.get("choices", {}).get("full", ())
    stored = re.search(r"Traitors: `([^`]+)` \(default\)\.", str(lines))
    is_needed = has_traitors(runs) and not any(factor.startswith("conduct") for factor in result.factors)
    return {"conduct": [write_text_form(stored[1], list(conducts))]} if stored and is_needed else {}


def _is_notable(defaults: Sequence[Any], neutral_value: object) -> bool:
    if not defaults or str(defaults[0]) in ("0", "0.0", "none", str(neutral_value)):
        return False
    return isinstance(defaults[0], Parameters) or type(defaults[0]) in (int, float)
