"""Read a run file as if its author had typed each default that has changed since."""

from typing import Any

from ...core.former_defaults import find_former_settings
from ...models.scenario import Scenario
from ..designs.factors import describe_level
from ..stored_code.stored_files import StoredFiles
from .network_files import FormerReadings
from .part_texts import PartTexts

__all__ = ["migrate_run_settings"]


def migrate_run_settings(
    scenario_class: type[Scenario],
    revision: int,
    labels: dict[str, Any],
    contents: dict[str, Any],
    files: StoredFiles,
) -> None:
    """Change the `labels` of a run's parameters in memory, and their `contents`, which are lists with one level."""
    for name, value in find_former_settings(scenario_class, revision, labels).items():
        labels[name] = value
        contents[name] = [describe_level(scenario_class, name, value)]

    for name in labels.keys() & contents.keys():
        texts = PartTexts(scenario_class, name, (), revision, {}, FormerReadings(revision, files))
        labels[name] = texts.state_defaults(labels[name], contents[name])
        contents[name] = texts.complete_content(contents[name])
