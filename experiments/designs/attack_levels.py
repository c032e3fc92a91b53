"""Attack levels: replace ``conduct="byzantine"`` and ``placement="weak-spots"`` by ordinary levels."""

from collections.abc import Collection, Mapping
from typing import Any

from ...core.errors import InputError
from ...core.standard_attacks import SHORTHANDS, is_byzantine, is_shorthand
from ...models.scenario import Scenario
from .factors import build_part
from .levels import expand_levels
from .named_levels import NamedLevels

__all__ = [
    "check_condition_names_real_conducts",
    "expand_attacks",
    "has_byzantine_level",
    "has_shorthand",
    "list_added_levels",
]


def has_byzantine_level(factors: Mapping[str, Any]) -> bool:
    """Return whether the word "byzantine" is among the levels of `conduct`."""
    levels = expand_levels(factors.get("conduct"), "conduct", distinct=False)
    return any(map(is_byzantine, levels))


def expand_attacks(
    scenario_class: type[Scenario], factors: Mapping[str, Any], without: Collection[str] = ()
) -> Mapping[str, Any]:
    """Return the factors with the standard levels in the place of each shorthand, except for those in `without`.

    A shorthand stays if its level has a name, or if the model has no such levels. The scenario then refuses it.

    >>> from accord.models import PriceLedger
    >>> expand_attacks(PriceLedger.Scenario, {"conduct": ["forging", "byzantine", "crash"]})
    {'conduct': ['forging', 'silent', 'equivocating', 'crash']}
    """
    for factor in SHORTHANDS:
        if not has_shorthand(scenario_class, factors, factor):
            continue
        added = [name for name in list_added_levels(scenario_class, factors, factor) if name not in without]
        levels: list[Any] = []
        for level in expand_levels(factors[factor], factor):
            levels += added if is_shorthand(factor, level) else [level]
        factors = {**factors, factor: levels}
    return factors


def list_added_levels(scenario_class: type[Scenario], factors: Mapping[str, Any], factor: str) -> list[str]:
    """Return the levels that a shorthand adds to a factor: the standard ones that are not listed anyway."""
    if not has_shorthand(scenario_class, factors, factor):
        return []
    field = scenario_class.model_fields[factor]
    given = expand_levels(factors[factor], factor)
    listed = [build_part(field, level) for level in given if not is_shorthand(factor, level)]
    return [
        name for name in scenario_class._get_standard_levels(factor) if build_part(field, name) not in listed
    ]


def has_shorthand(scenario_class: type[Scenario], factors: Mapping[str, Any], factor: str) -> bool:
    """Return whether a factor has a shorthand that can be expanded."""
    given = factors.get(factor)
    if not scenario_class._get_standard_levels(factor) or isinstance(given, NamedLevels):
        return False
    return any(is_shorthand(factor, level) for level in expand_levels(given, factor, distinct=False))


def check_condition_names_real_conducts(scenario_class: type[Scenario], condition: object) -> None:
    """Raise InputError if a condition compares a conduct or placement with its shorthand, which no point has."""
    text = str(condition).replace('"', "'")
    for factor, word in SHORTHANDS.items():
        levels = list(scenario_class._get_standard_levels(factor))
        if levels and f"'{word}'" in text:
            raise InputError(
                f"a condition cannot test for {word}, because several {factor}s take its place",
                f"write {factor} in {levels}",
            )
