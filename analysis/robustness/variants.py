"""Variants: the settings of a sweep after one alternative has been applied to them. Nothing here runs a model."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

import numpy as np

from ...agents.conducts._several import Several
from ...core.cautions import Caution, CautionKind
from ...core.errors import InputError, UnknownNameError
from ...core.parameters import Parameters, allow_incomplete_parts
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

__all__ = ["Variant", "build_variants", "can_test_assumptions", "list_unvaried_assumptions"]

_MAX_PROBED_SETTINGS = 30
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
        names = list_unvaried_assumptions(original, []) or ["max_steps"]
        raise InputError(f"{reason}; give your own, as in result.robustness({names[0]}=[...])")
    return variants


def list_unvaried_assumptions(original: Original, variants: Sequence[Variant]) -> list[str]:
    """Return the assumptions that neither the sweep nor a variant changes; without declared ones, all parameters."""
    declared = original.model.reported_assumptions
    fields = original.model.Scenario.model_fields
    if declared.choices:
        choices = [*declared.list_choices(), "conduct"]
    else:
        choices = [name for name in fields if name not in _TECHNICAL_PARAMETERS]
    candidates = [*(Alternative(name) for name in choices if name in fields), *declared.alternatives]
    tested = {variant.parameter for variant in variants}

    names = []
    for candidate in candidates:
        name = candidate.parameter
        is_varied = name in tested or _is_among(name, original.swept)
        if not is_varied and any(
            _is_applicable(original, candidate, setting) for setting in original.settings
        ):
            names.append(name)
    return list(dict.fromkeys(names))


def _is_among(parameter: str, factors: Iterable[str]) -> bool:
    """Return whether a parameter such as `rule`, or a part of it such as `rule.f`, is one of some factors."""
    return any(parameter in (factor, factor.partition(".")[0]) for factor in factors)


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
                levels[position] = _change_levels(original, settings[position], parameter, value)
            except InputError as error:
                refusals[position] = str(error)
        if not any(_has_effect(original, parameter, changed) for changed in levels.values()):
            continue

        texts = {_format_value(value) for value in values.values()}
        is_uniform = len(texts) == 1 and len(values) == len(settings)
        text = alternative.rule if alternative.rule and not is_uniform else texts.pop()
        replaced = settings[min(levels)].labels.get(parameter, "")
        yield Variant(f"{parameter}={text}", parameter, levels, refusals, replaced)


def _has_effect(original: Original, parameter: str, levels: Mapping[str, Any]) -> bool:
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

    values = {}
    for position, setting in enumerate(settings):
        if _defines_control(original, setting, parameter) or not _is_applicable(
            original, alternative, setting
        ):
            continue
        if setting.is_typed(parameter) and not alternative.replaces_typed:
            return {}
        value = (
            alternative.compute(setting.scenario, setting.runs) if alternative.compute else alternative.value
        )
        if str(getattr(setting.scenario, parameter, None)) != str(value):
            values[position] = value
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
    return Variant(f"{parameter}={level.name or _format_value(level.value)}", parameter, levels)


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
            levels[position] = _change_levels(
                original, setting, parameter, value, keeps_details=keeps_details
            )
        except UnknownNameError as error:
            errors.append(error)
    if not levels or (errors and "." not in parameter):
        raise errors[0]
    return levels


def _count_distinct(points: Iterable[Mapping[str, Any]]) -> int:
    return len({tuple(map(level_to_key, levels.values())) for levels in points})


def _change_levels(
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
