"""The settings that are the same in some runs: those that the user has typed, the assumptions, and a few defaults."""

from collections.abc import Collection, Sequence
from contextlib import suppress
from typing import Any, NamedTuple

import pandas as pd

from ...core.assumptions import Assumption, AssumptionKind
from ...core.errors import InputError
from ...core.fields import list_entry_names
from ...core.parameters import Parameters
from ...core.text_form import text_to_value
from ...experiments.designs.factors import build_part
from ...experiments.result import Result
from ...models.bargaining.roles import RoleAttribute
from ...models.declarations import TRAITOR_COUNTS
from ...models.records import has_traitors
from ...models.shares import SHARE
from ...models.society.run import SocietyRun
from ..runs.frames import number_groups
from ..runs.moves import are_all_conducts_changed
from ..runs.points import Points, rebuild_points
from ..runs.setting_columns import find_model_class, get_field_name
from .factors import find_declaring_model
from .own_parameters import OwnParameters, read_own_parameters, select_own_parameters
from .plain_values import read_calls

__all__ = [
    "FixedSetting",
    "build_stored_value",
    "read_fixed_settings",
    "read_level_setting",
    "read_typed_level",
]

_FURTHER_DEFAULTS = ("traitors", "valuation", "initial", "clients", "commands", "roles")  # no assumptions
_OF_FIELDS = (AssumptionKind.CHOICE, AssumptionKind.CONDUCT)


class Scope(NamedTuple):
    """The levels of a varied factor at which a setting applies, as the runs have them."""

    factor: str
    levels: list[Any]


class FixedSetting(NamedTuple):
    """A field of the scenarios, or a factor such as "conduct.at" whose field varies."""

    name: str
    values: list[Any]
    """Its values at the points where it matters. They differ if a sweep varies a parameter of a part.

    A part that cannot be built again is a text.
    """
    typed: Any = ""
    """The level as the user has typed it."""
    is_typed: bool = False
    dotted: tuple[str, ...] = ()
    """The parameters of its parts that are fixed factors."""
    assumption: Assumption | None = None
    scope: Scope | None = None
    """The levels at which it applies, unless it does so at all."""
    own_parameters: OwnParameters = frozendict()
    """The parameters of the user's parts, including their defaults."""

    @property
    def is_needed(self) -> bool:
        """Whether a caption must state the setting, however long it becomes."""
        if any(isinstance(value, RoleAttribute) for value in self.values):  # a file can set them unasked
            return True
        return self.is_typed or (self.assumption is not None and not self.assumption.is_neutral)


def read_fixed_settings(
    result: Result, runs: pd.DataFrame, shown: Collection[str], assumptions: Sequence[Assumption]
) -> dict[str, FixedSetting]:
    """Return the settings that some runs share, except those that are `shown` anyway.

    The settings of traitors are left out if there are none, and a default conduct if the model has changed it
    in all runs.
    """
    fixed = [factor for factor in result.factors if runs[factor].nunique(dropna=False) == 1]
    varied = {*shown, *(factor for factor in result.factors if factor not in fixed)}
    assumed = {
        assumption.setting: assumption
        for assumption in assumptions
        if assumption.kind in _OF_FIELDS and assumption.setting
        # a paper needs a neutral value only to understand a result
        if not assumption.is_neutral or assumption.explanation.clause
    }
    model = find_model_class(runs)
    points = None if model is None or runs.empty else rebuild_points(model, runs)

    settings = {}
    for name in dict.fromkeys([*map(get_field_name, result.factors), *assumed, *_FURTHER_DEFAULTS]):
        if name in varied:
            continue
        dotted = [factor.removeprefix(f"{name}.") for factor in fixed if factor.startswith(f"{name}.")]
        setting = FixedSetting(
            name,
            _read_scenario_values(runs, points, name),
            typed=read_typed_level(result, name, runs[name].iloc[0]) if name in fixed else "",
            is_typed=name in map(get_field_name, result.factors),
            dotted=tuple(parameter for parameter in dotted if f"{name}.{parameter}" not in shown),
            assumption=assumed.get(name),
            scope=_find_scope(runs, points, name),
            own_parameters=_read_fixed_own_parameters(result, runs, name, assumed.get(name)),
        )
        setting = _complete_values(runs, setting, is_factor=name in fixed)
        if setting.values and (setting.is_typed or setting.assumption or _is_notable(setting.values)):
            settings[name] = setting

    for factor in fixed:
        owner = settings.get(get_field_name(factor))
        if "." in factor and factor not in shown and not (owner and _has_parameter(owner, factor)):
            level = read_typed_level(result, factor, runs[factor].iloc[0])
            settings[factor] = FixedSetting(factor, [level], level, is_typed=True)
    return {name: setting for name, setting in settings.items() if not _is_idle(runs, points, setting)}


def read_level_setting(result: Result, runs: pd.DataFrame, factor: str) -> FixedSetting:
    """Return the level that a factor has in all these runs."""
    model = find_model_class(runs)
    points = None if model is None else rebuild_points(model, runs)
    typed = read_typed_level(result, factor, runs[factor].iloc[0])
    values = _read_scenario_values(runs, points, factor)
    own_parameters = read_own_parameters(result, factor, runs[factor].iloc[0])
    setting = FixedSetting(factor, values, typed, is_typed=True, own_parameters=own_parameters)
    return _complete_values(runs, setting, is_factor=True)


def read_typed_level(result: Result, factor: str, cell: Any) -> Any:
    """Return the level in a cell of the runs. The text of a part also has the typed parameters that are defaults."""
    if pd.isna(cell):
        return None
    plan = result.manifest["plan"]
    labels = plan["factors"].get(factor, ())
    forms = plan.get("typed", {}).get(factor, ())
    for place, label in enumerate(labels):
        if not isinstance(label, str):
            if str(label) == str(cell):
                return label
        elif cell in (label, result._layout.shown(label)):
            form = forms[place] if len(forms) == len(labels) else None
            return form if isinstance(form, str) else label
    return cell.item() if hasattr(cell, "item") else cell


def build_stored_value(runs: pd.DataFrame, field: str, text: str) -> Any:
    """Return the built-in part that a text describes, or else the text. This reads no file and runs no user's code."""
    model = find_declaring_model(runs)
    info = None if model is None else model.Scenario.model_fields.get(field)
    if info is None or not list_entry_names(info) or ".py:" in text or "path=" in text:
        return text
    with suppress(InputError):  # a later version can have other parameters
        return build_part(info, text)
    return text


def _read_fixed_own_parameters(
    result: Result, runs: pd.DataFrame, field: str, assumption: Assumption | None
) -> OwnParameters:
    """Return the parameters of the user's parts in a field. It can be typed, or be the default of a user's model."""
    if field in result.factors:
        return read_own_parameters(result, field, runs[field].iloc[0])
    return select_own_parameters(result, field, read_calls(assumption.resolved)) if assumption else {}


def _read_scenario_values(runs: pd.DataFrame, points: Points | None, field: str) -> list[Any]:
    """Return the values of a field where it matters, or else at all points; empty if they are unknown."""
    model = find_model_class(runs)
    if model is None or points is None or field not in model.Scenario.model_fields:
        return []
    if any(field in unknown for unknown in points.unknown.values()):
        return []
    scenarios = points.list_affected_scenarios(model.reported_assumptions, field) or points.scenarios.values()
    return [getattr(scenario, field) for scenario in scenarios]


def _find_scope(runs: pd.DataFrame, points: Points | None, field: str) -> Scope | None:
    """Return the levels of the first factor that leaves a field without effect at its other levels.

    The factors of the traitors do not count, because no reader expects an effect of traitors that do not act.
    """
    model = find_model_class(runs)
    if model is None or points is None or field in TRAITOR_COUNTS or field not in model.Scenario.model_fields:
        return None
    affected = [
        point
        for point, scenario in points.scenarios.items()
        if model.reported_assumptions.can_affect_runs(field, scenario, points.unknown[point])
    ]
    rebuilt = points.levels.loc[points.levels.index.isin(list(points.scenarios))]
    for factor in rebuilt.columns:
        numbers = rebuilt.loc[rebuilt.index.isin(affected), factor].unique()
        is_of_traitors = get_field_name(factor) in (*TRAITOR_COUNTS, *TRAITOR_COUNTS.values(), SHARE)
        if 0 < len(numbers) < rebuilt[factor].nunique() and not is_of_traitors:
            return Scope(factor, runs[factor][number_groups(runs, [factor]).isin(numbers)].unique().tolist())
    return None


def _complete_values(runs: pd.DataFrame, setting: FixedSetting, *, is_factor: bool) -> FixedSetting:
    """Use the typed level or the assumption, unless the scenarios have parts, which also know their defaults."""
    assumption = setting.assumption
    if setting.values and all(isinstance(value, Parameters) for value in setting.values):
        return setting
    if is_factor:
        typed = setting.typed
        is_resolved = assumption is not None and assumption.resolved and isinstance(typed, str)
        text = assumption.resolved if assumption and is_resolved else typed
        value = build_stored_value(runs, setting.name, text) if isinstance(text, str) else text
        return setting._replace(values=[value if isinstance(value, Parameters) else typed])
    if assumption is None or len(assumption.values) != 1:
        return setting
    value = build_stored_value(runs, setting.name, assumption.resolved or assumption.values[0])
    if not isinstance(value, Parameters):
        with suppress(InputError):
            value = text_to_value(assumption.values[0])
    return setting._replace(values=[value])


def _has_parameter(setting: FixedSetting, factor: str) -> bool:
    """Return whether the words for the parts of a setting cover a factor such as "channel.p"."""
    parameter = factor.partition(".")[2]
    kinds = {tuple(map(type, value.joined)) for value in setting.values if isinstance(value, Parameters)}
    if len(kinds) != 1:
        return False
    value = setting.values[0]
    is_declared = any(parameter in type(part).model_fields for part in value.joined)
    return is_declared or parameter in (value.model_extra or ()) or setting.name == "mix"


def _is_idle(runs: pd.DataFrame, points: Points | None, setting: FixedSetting) -> bool:
    """Return whether a setting describes traitors that do not exist, or a default conduct that did not act."""
    field = get_field_name(setting.name)
    model = find_declaring_model(runs)
    if field not in TRAITOR_COUNTS or model is None:
        return False
    if field == "conduct" and are_all_conducts_changed(runs) and not setting.is_typed:
        return True
    is_society = issubclass(model, SocietyRun)
    if is_society and setting.name == "conduct" and str(setting.values[0]) == "honest":
        return True  # the society's own code says what traitors do
    if points is None or not points.scenarios:
        return TRAITOR_COUNTS[field] == "traitors" and not has_traitors(runs)
    return not points.list_affected_scenarios(model.reported_assumptions, field)


def _is_notable(defaults: Sequence[Any]) -> bool:
    """Return whether a default is a part or a positive number, and the same at all points."""
    first = defaults[0]
    has_words = isinstance(first, Parameters) or (type(first) in (int, float) and first != 0)
    return has_words and all(default == first for default in defaults)
