"""Choose the variants of a sweep. A model's alternatives leave alone what the user has typed or swept."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any

import numpy as np
import pandas as pd

from ...core.cautions import CautionKind
from ...core.errors import InputError
from ...experiments.frames.call_settings import read_call_settings
from ...experiments.result import Result
from ...experiments.user_code.loading import find_known_model
from ...models.declarations import Alternative
from ...models.society.run import SocietyRun
from .call_variants import build_call_variants, list_call_alternatives
from .changes import Variant, change_levels, defines_control, format_value, has_effect, is_among
from .original import Original, Setting
from .own_variants import build_own_variants

__all__ = ["Variant", "build_variants", "can_test_assumptions"]

_MAX_PROBED_SETTINGS = 30
_TECHNICAL_PARAMETERS = ("max_steps", "model_seed", "traitor_share")


def can_test_assumptions(result: Result) -> bool:
    """Return whether `result.robustness()` accepts a sweep, and one of the model's alternatives applies to it.

    This runs no model and imports no code of the user. Of a large sweep, it examines only some settings.
    """
    model = find_known_model(result.model)
    if model is None or not result.counts.get("ok"):
        return False
    has_call_alternatives = issubclass(model, SocietyRun) and bool(list_call_alternatives(result))
    if not (model.reported_assumptions.alternatives or has_call_alternatives):
        return False
    if result._plan is None:
        needs_import = result.manifest.get("parts") or result.manifest.get("classes")
        if needs_import or any(caution.kind == CautionKind.OUTDATED_RUNS for caution in result.cautions):
            return False

    try:
        original = Original(result)
        points = np.random.default_rng(0).permutation(original.points)[:_MAX_PROBED_SETTINGS]
        settings = [original.read_setting(point) for point in points.tolist()]
        return has_call_alternatives or any(_build_declared_variants(original, settings))
    except InputError:
        return False


def build_variants(original: Original, own: Mapping[str, Any]) -> list[Variant]:
    """Return a variant for each of the user's values, or else for each of the model's alternatives that applies."""
    if own:
        return build_own_variants(original, own)

    variants = list(_build_declared_variants(original, original.settings))
    variants += build_call_variants(original.result, original.settings)
    if not variants:
        reason = "this model declares no alternatives"
        if original.model.reported_assumptions.alternatives or read_call_settings(original.result):
            reason = "none of the model's alternatives applies to this sweep"
        example = f"result.robustness({_suggest_parameter(original)}=[...])"
        raise InputError(f"{reason}", f"give your own, as in {example} in Python")
    return variants


def _suggest_parameter(original: Original) -> str:
    """Return a parameter that the sweep does not vary, for the example in a message."""
    for name in (*original.model.reported_assumptions.choices, *original.model.Scenario.model_fields):
        if name not in _TECHNICAL_PARAMETERS and not is_among(name, original.swept):
            return name
    return "max_steps"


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

        texts = {format_value(value) for value in values.values()}
        is_uniform = len(texts) == 1 and (len(values) == len(settings) or alternative.raise_within)
        shows_rule = alternative.wraps or (alternative.rule and not is_uniform)
        text = alternative.rule if shows_rule else texts.pop()
        replaced = settings[min(levels)].labels.get(parameter, "") if alternative.is_other_lie else ""
        yield Variant(f"{parameter}={text}", parameter, levels, refusals, replaced, is_declared=True)


def _select_settings(
    original: Original, alternative: Alternative[Any], settings: Sequence[Setting]
) -> dict[int, Setting]:
    """Return the settings to which an alternative applies, by position; none if the user's own choice must stay."""
    parameter = alternative.parameter
    if is_among(parameter, original.swept_among_treated) and not alternative.wraps:
        return {}

    applicable = {}
    for position, setting in enumerate(settings):
        must_stay = defines_control(original, setting, parameter) and not alternative.wraps
        if must_stay or not _is_applicable(original, alternative, setting):
            continue
        if setting.is_typed(parameter) and not (alternative.replaces_typed or alternative.wraps):
            return {}
        applicable[position] = setting
    return applicable


def _choose_values(
    original: Original, alternative: Alternative[Any], settings: Sequence[Setting]
) -> dict[int, object]:
    """Return the new value at each setting that an alternative changes."""
    applicable = _select_settings(original, alternative, settings)
    if alternative.raise_within:
        return _raise_thresholds(original, applicable, alternative.raise_within)

    values = {}
    for position, setting in applicable.items():
        value = (
            alternative.compute(setting.scenario, setting.runs) if alternative.compute else alternative.value
        )
        if str(getattr(setting.scenario, alternative.parameter, None)) != str(value):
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
