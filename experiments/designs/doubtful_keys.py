"""Doubtful keys: a dotted factor can add a key to the user's dict, so a misspelt one would go unnoticed."""

from collections.abc import Mapping, Sequence
from typing import Any

from ...core.cautions import Caution, CautionKind
from ...core.dotted_parameters import get_default_or_none, holds_user_settings
from ...core.settings_objects import describe_doubtful_key
from ...models.scenario import Scenario

__all__ = ["describe_doubtful_keys"]


def describe_doubtful_keys(
    scenario_class: type[Scenario], levels: Mapping[str, Sequence[Any]]
) -> list[Caution]:
    """Return a caution for each factor that adds a key which resembles an existing one."""
    cautions = []
    for factor in levels:
        name, _, path = factor.partition(".")
        if not path:
            continue
        for settings in levels.get(name) or [get_default_or_none(scenario_class.model_fields[name])]:
            if not holds_user_settings(scenario_class, name, settings):
                continue
            if sentence := describe_doubtful_key(name, settings, path):
                cautions.append(Caution(sentence, CautionKind.DECISIVE_SETTING, subject=factor))
                break
    return cautions
