"""Read a run file as if its author had typed each default that has changed since."""

from typing import Any

from ...core.former_defaults import find_former_settings
from ...models.scenario import Scenario
from ..designs.factors import build_part
from ..designs.level_forms import level_to_json
from .part_texts import PartTexts, find_factor_catalogue

__all__ = ["migrate_run_settings"]


def migrate_run_settings(
    scenario_class: type[Scenario], revision: int, labels: dict[str, Any], contents: dict[str, Any]
) -> None:
    """Change the `labels` of a run's parameters in memory, and their `contents`, which are lists with one level."""
    for name, value in find_former_settings(scenario_class, revision, labels).items():
        field = scenario_class.model_fields.get(name)
        labels[name] = value
        if field is not None:
            contents[name] = [level_to_json(build_part(field, value))]

    for name in labels.keys() & contents.keys():
        texts = PartTexts(revision, {}, contents[name])
        labels[name] = texts.state_defaults(labels[name], find_factor_catalogue(scenario_class, name))
        contents[name] = texts.complete_content(contents[name])
