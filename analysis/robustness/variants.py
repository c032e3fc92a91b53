"""Variants: the settings of a sweep after one alternative has been applied to them. Nothing here runs a model."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

import numpy as np
import pandas as pd

from ...agents.conducts._several import Several
from ...core.cautions import Caution, CautionKind
from ...core.dotted_parameters import get_default_or_none
from ...core.errors import InputError, UnknownNameError
from ...core.parameters import Parameters, allow_incomplete_parts
from ...core.settings_objects import find_entry, flatten_entries, is_settings_object
from ...core.text_form import text_to_value
from ...experiments.designs.attack_levels import expand_attacks
from ...experiments.designs.design import grid
from ...experiments.designs.factors import check_names
from ...experiments.designs.given_factors import prepare_factors
from ...experiments.designs.labelled_levels import Level, list_levels
from ...experiments.designs.levels import level_to_key, level_to_label
from ...experiments.result import Result
from ...experiments.user_code.loading import find_known_model
from ...models.declarations import Alternative
from ...models.mesa_model import add_open_parameters
from ...models.parties.scenario import PartyScenario
from .original import Original, Setting

__all__ = ["Variant", "build_variants", "can_test_assumptions", "change_levels", "has_effect"]

_MAX_PROBED_SETTINGS = 30
_MISSING = object()
_TECHNICAL_PARAMETERS = ("max_steps", "model_seed", "traitor_share")


@dataclass(frozen=True)
class Variant:
    """One row of the table before its runs. Settings are identified by their positions in `Original.settings`."""

    label: str
    parameter: str
    levels: Mapping[int, Mapping[str, Any]]
    """All levels of each setting that changes."""
    refusals: Mapping[int, str] = field(default_factory=dict)
    """The error at each setting that should change, but with which the model refuses the alternative."""
    replaced: str = ""
    """The typed lie that one of the model's alternatives replaces."""


def can_test_assumptions(result: Result) -> bool:
    """Return whether `result.robustness()` accepts a sweep, and one of the model's alternatives applies to it.

    This runs no model and imports no code of the user. Of a large sweep, it examines only some settings.
    """
    model = find_known_model(result.model)
    if model is None or not model.reported_assumptions.alternatives:
        return False
    if not result.counts.get("ok"):
        return False
    if result._plan is None:
        needs_import = result.manifest.get("parts") or result.manifest.get("classes")
        if needs_import or any(caution.kind == CautionKind.OUTDATED_RUNS for caution in result.cautions):
            return False

    try:
        original = Original(result)
        points = np.random.default_rng(0).permutation(original.points)[:_MAX_PROBED_SETTINGS]
        settings = [original.read_setting(point) for point in points.tolist()]
        return any(_build_declared_variants(original, settings))
    except InputError:
        return False


def build_variants(original: Original, own: Mapping[str, Any]) -> list[Variant]:
    """Return a variant for each of the user's values, or else for each of the model's alternatives that applies."""
    if own:
        prepared = prepare_factors(original.model, own)
        factors = grid(expand_attacks(original.model.Scenario, prepared)).levels
        check_names(add_open_parameters(original.model, factors), factors)
        return [
            _build_own_variant(original, parameter, level)
            for parameter, levels in factors.items()
            for level in list_levels(levels)
        ]

    variants = list(_build_declared_variants(original, original.settings))
    if not variants:
        reason = "this model declares no alternatives"
        if original.model.reported_assumptions.alternatives:
            reason = "none of the model's alternatives applies to this sweep"
        example = f"result.robustness({_suggest_parameter(original)}=[...])"
        raise InputError(f"{reason}; give your own, as in {example} in Python")
    return variants


def _suggest_parameter(original: Original) -> str:
    """Return a parameter that the sweep does not vary, for the example in a message."""
    for name in (*original.model.reported_assumptions.choices, *original.model.Scenario.model_fields):
        if name not in _TECHNICAL_PARAMETERS and not _is_among(name, original.swept):
            return name
    return "max_steps"


def _is_among(parameter: str, factors: Iterable[str]) -> bool:
    """Return whether a parameter such as `rule`, or a part of it such as `rule.f`, is one of some factors."""
    return any(factor == parameter or factor.startswith(f"{parameter}.") for factor in factors)


def _is_applicable(original: Original, alternative: Alternative[Any], setting: Setting) -> bool:
    if not original.model.reported_assumptions.can_affect_runs(alternative.parameter, setting.scenario, ()):
        return False
    return alternative.applies is None or alternative.applies(setting.scenario, setting.runs)


def _build_declared_variants(original: Original, settings: Sequence[Setting]) -> Iterator[Variant]:
    for alternative in original.model.reported_assumptions.alternatives:
        parameter = alternative.parameter
        values = _choose_values(original, alternative, settings)
        levels = {}
        refusals = {}
        for position, value in values.items():
            try:
                levels[position] = change_levels(original, settings[position], parameter, value)
            except InputError as error:
                refusals[position] = str(error)
        if not any(has_effect(original, parameter, changed) for changed in levels.values()):
            continue

        texts = {_format_value(value) for value in values.values()}
        is_uniform = len(texts) == 1 and (len(values) == len(settings) or alternative.raise_within)
        text = alternative.rule if alternative.rule and not is_uniform else texts.pop()
        replaced = settings[min(levels)].labels.get(parameter, "")
        yield Variant(f"{parameter}={text}", parameter, levels, refusals, replaced)


def has_effect(original: Original, parameter: str, levels: Mapping[str, Any]) -> bool:
    """Return False if the model knows that a parameter is idle, as is a lie that no traitor gets to tell."""
    sentences = original.build_scenario(levels).idle_settings()
    return not any(isinstance(sentence, Caution) and sentence.subject == parameter for sentence in sentences)


def _defines_control(original: Original, setting: Setting, parameter: str) -> bool:
    return setting.is_control and _is_among(parameter, original.result.design.control)


def _choose_values(
    original: Original, alternative: Alternative[Any], settings: Sequence[Setting]
) -> dict[int, object]:
    """Return the new value at each setting that an alternative changes; none if the user's own choice must stay."""
    parameter = alternative.parameter
    if _is_among(parameter, original.swept_among_treated):
        return {}

    applicable = {}
    for position, setting in enumerate(settings):
        if _defines_control(original, setting, parameter) or not _is_applicable(
            original, alternative, setting
        ):
            continue
        if setting.is_typed(parameter) and not alternative.replaces_typed:
            return {}
        applicable[position] = setting
    if alternative.raise_within:
        return _raise_thresholds(original, applicable, alternative.raise_within)

    values = {}
    for position, setting in applicable.items():
        value = (
            alternative.compute(setting.scenario, setting.runs) if alternative.compute else alternative.value
        )
        if str(getattr(setting.scenario, parameter, None)) != str(value):
            values[position] = value
    return values


def _raise_thresholds(
    original: Original, settings: Mapping[int, Setting], find_bound: Callable[[Any, pd.DataFrame], int]
) -> dict[int, object]:
    """Return the highest threshold of the sweep, or else the bound, for each setting whose own threshold is lower."""
    read_threshold = original.model.reported_assumptions.read_threshold
    thresholds = {position: read_threshold(setting.scenario) or 0 for position, setting in settings.items()}
    highest = max(thresholds.values(), default=0)

    values: dict[int, object] = {}
    for position, setting in settings.items():
        raised = min(highest, find_bound(setting.scenario, setting.runs))
        if raised > thresholds[position]:
            values[position] = raised
    return values


def _build_own_variant(original: Original, parameter: str, level: Level) -> Variant:
    settings = original.settings
    try:
        levels = _change_all_settings(original, parameter, level.value, keeps_details=True)
    except InputError:
        if _is_among(parameter, original.swept):
            raise
        # a typed `network.n` does not suit every new network
        levels = _change_all_settings(original, parameter, level.value, keeps_details=False)

    # levels such as "quorum(size=2)" and "quorum(size=3)" sweep a parameter that is not a factor
    merges_settings = _count_distinct(levels.values()) < _count_distinct(
        settings[position].levels for position in levels
    )
    if parameter in original.swept_among_treated or merges_settings:
        raise InputError(
            f"the sweep already varies {parameter}; add the value to its levels, or select one level first"
        )
    for position, changed in levels.items():
        for factor in changed:
            if _is_overruled(original, settings[position], parameter, level.value, by=factor):
                raise InputError(
                    f"the sweep's factor {factor} would overrule this entry of your alternative for {parameter}; "
                    f'name only the entry to change, as in **{{"{parameter}.NAME": ...}}, or sweep without {factor}'
                )
    return Variant(f"{parameter}={level.name or _format_value(level.value)}", parameter, levels)


def _is_overruled(original: Original, setting: Setting, parameter: str, value: object, *, by: str) -> bool:
    """Return whether a factor such as `bank.rate` would replace an entry of the new value of `bank`."""
    if not by.startswith(f"{parameter}."):
        return False
    entry = _read_entry(value, by.removeprefix(f"{parameter}."))
    if entry is _MISSING or entry == level_to_label(setting.levels[by]):
        return False
    if by not in original.swept:
        return True

    # a whole object needs some value for a swept entry, and asks for no change if it keeps the former one
    name, _, path = by.partition(".")
    default = get_default_or_none(type(setting.scenario).model_fields[name])
    return entry != _read_entry(setting.levels.get(name, default), path)


def _read_entry(value: object, path: str) -> object:
    """Return the label of an entry in a settings object, or of a parameter that a part was given; else `_MISSING`."""
    if isinstance(value, Parameters):
        value = value.collect_given_parameters()
    elif isinstance(value, str):
        value = text_to_value(value)
    if not is_settings_object(value):
        return _MISSING
    entry = find_entry(value, path)
    return _MISSING if entry is None and path not in flatten_entries(value) else level_to_label(entry)


def _change_all_settings(
    original: Original, parameter: str, value: object, *, keeps_details: bool
) -> dict[int, dict[str, Any]]:
    """Return the new levels by setting. As in a sweep, `rule.f` applies only to the rules that have this parameter."""
    levels = {}
    errors = []
    for position, setting in enumerate(original.settings):
        if _defines_control(original, setting, parameter) and parameter in original.swept:
            continue
        try:
            levels[position] = change_levels(original, setting, parameter, value, keeps_details=keeps_details)
        except UnknownNameError as error:
            errors.append(error)
    if not levels or (errors and "." not in parameter):
        raise errors[0]
    return levels


def _count_distinct(points: Iterable[Mapping[str, Any]]) -> int:
    return len({tuple(map(level_to_key, levels.values())) for levels in points})


def change_levels(
    original: Original, setting: Setting, parameter: str, value: object, *, keeps_details: bool = False
) -> dict[str, Any]:
    """Return the levels of a setting with another value of one parameter. Raise InputError if the model refuses them.

    With `keeps_details`, a factor such as `network.n` also applies to a new `network`, as it would in the sweep.
    """
    levels = dict(setting.levels)
    if not keeps_details:
        levels = {factor: level for factor, level in levels.items() if not factor.startswith(f"{parameter}.")}
    if isinstance(levels.get(parameter), Several) and isinstance(setting.scenario, PartyScenario):
        levels = setting.scenario.seats() | levels  # the former conduct chose the traitors

    part, _, name = parameter.partition(".")
    if parameter not in levels and isinstance(levels.get(part), Parameters):
        with allow_incomplete_parts():
            levels[part] = levels[part].but(**{name: value})
    else:
        levels[parameter] = value
    original.build_scenario(levels)
    return levels


def _format_value(value: object) -> str:
    """Return a value as a user would type it in Python."""
    if isinstance(value, type):
        return value.__name__
    if isinstance(value, float):
        return f"{value:.12g}"
    label = level_to_label(value)
    return f'"{label}"' if isinstance(value, str | Parameters) else str(label)
