"""Change one parameter in the settings of a sweep, which gives a variant. Nothing here runs a model."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any

from ...agents.conducts._several import Several
from ...core.cautions import Caution
from ...core.parameters import Parameters, allow_incomplete_parts
from ...experiments.designs.level_forms import level_to_label
from ...models.parties.scenario import PartyScenario
from .original import Original, Setting

__all__ = ["Variant", "change_levels", "defines_control", "format_value", "has_effect", "is_among"]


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
    is_declared: bool = False
    """Whether the alternative comes from the model, and not from the user."""
    call_defaults: Mapping[str, Any] = field(default_factory=dict)
    """The defaults of a society's calls that the variant replaces, in place of a parameter."""


def change_levels(
    original: Original, setting: Setting, parameter: str, value: object, *, keeps_details: bool = False
) -> dict[str, Any]:
    """Return the levels of a setting with another value of one parameter. Raise InputError if the model refuses them.

    With `keeps_details`, a factor such as `network.n` also applies to a new `network`, as it would in the sweep.
    """
    levels = {**setting.levels, **setting.scenario._collect_held_defaults([parameter])}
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


def has_effect(original: Original, parameter: str, levels: Mapping[str, Any]) -> bool:
    """Return False if the model knows that a parameter is idle, as is a lie that no traitor gets to tell."""
    sentences = original.build_scenario(levels).idle_settings()
    cautions = original.model.select_cautions(
        sentence for sentence in sentences if isinstance(sentence, Caution)
    )
    return not any(caution.subject == parameter for caution in cautions)


def defines_control(original: Original, setting: Setting, parameter: str) -> bool:
    """Return whether a setting is a control because of its value of a parameter."""
    return setting.is_control and is_among(parameter, original.result.design.control)


def is_among(parameter: str, factors: Iterable[str]) -> bool:
    """Return whether a parameter such as `rule`, or a part of it such as `rule.f`, is one of some factors."""
    return any(factor == parameter or factor.startswith(f"{parameter}.") for factor in factors)


def format_value(value: object) -> str:
    """Return a value as a user would type it in Python."""
    if isinstance(value, type):
        return value.__name__
    if isinstance(value, float):
        return f"{value:.12g}"
    label = level_to_label(value)
    return f'"{label}"' if isinstance(value, str | Parameters) else str(label)
