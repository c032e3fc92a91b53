"""Attack levels: replace ``conduct="byzantine"`` by a model's standard attacks, before a design is built."""

from collections.abc import Mapping
from typing import Any

from ...core.errors import InputError
from ...core.standard_attacks import BYZANTINE, is_byzantine
from ...models.scenario import Scenario
from .factors import build_part
from .levels import expand_levels
from .named_levels import NamedLevels

__all__ = ["check_condition_names_real_conducts", "expand_attacks", "has_byzantine_level"]


def has_byzantine_level(factors: Mapping[str, Any]) -> bool:
    """Return whether the word "byzantine" is among the levels of `conduct`."""
    levels = expand_levels(factors.get("conduct"), "conduct", distinct=False)
    return any(map(is_byzantine, levels))


def expand_attacks(scenario_class: type[Scenario], factors: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the factors with the standard attacks in the place of "byzantine", except those that are listed anyway.

    The word stays if its level has a name, or if the model has no standard attacks. The scenario then refuses it.

    >>> from accord.models import PriceLedger
    >>> expand_attacks(PriceLedger.Scenario, {"conduct": ["forging", "byzantine", "crash"]})
    {'conduct': ['forging', 'silent', 'equivocating', 'crash']}
    """
    attacks = scenario_class.standard_attacks
    if not attacks or not has_byzantine_level(factors) or isinstance(factors["conduct"], NamedLevels):
        return factors

    field = scenario_class.model_fields["conduct"]
    given = expand_levels(factors["conduct"], "conduct")
    listed = [build_part(field, level) for level in given if not is_byzantine(level)]
    unlisted = [attack for attack in attacks if build_part(field, attack) not in listed]

    levels: list[Any] = []
    for level in given:
        levels += unlisted if is_byzantine(level) else [level]
    return {**factors, "conduct": levels}


def check_condition_names_real_conducts(scenario_class: type[Scenario], condition: object) -> None:
    """Raise InputError if a condition compares with "byzantine", which no point has after the expansion."""
    if f"'{BYZANTINE}'" in str(condition).replace('"', "'"):
        raise InputError(
            f"a condition cannot test for {BYZANTINE}, because the standard attacks take its place; write "
            f"conduct in {list(scenario_class.standard_attacks)}"
        )
