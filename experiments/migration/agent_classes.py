"""Find the points of a folder whose mechanism or protocol is a class of agents, without importing the user's code.

A label such as "mine.py:Sceptic" does not show the kind of class, so no row of `FORMER_DEFAULTS` can treat these points
differently. The stored content does show it, because classes of agents have the parameter `only`.
"""

from typing import Any

from ...models.agreement import AgreementModel
from ..designs.level_forms import walk_content_parts
from ..folders.layout import read_design
from ..folders.manifest_keys import Manifest

__all__ = ["find_former_relays", "find_points_with_agent_classes"]


def find_points_with_agent_classes(manifest: Manifest, factor: str) -> list[int]:
    """Return the points at which the level of a factor is a class of agents."""
    contents = manifest["identity"]["factors"].get(factor, ())
    is_class = [any("only" in part for part in walk_content_parts(content)) for content in contents]
    if not any(is_class):
        return []

    design = read_design(manifest["plan"])
    places = design.find_level_indices(list(range(len(design))))[factor]
    return [point for point, place in enumerate(places) if is_class[place]]


def find_former_relays(manifest: Manifest, model: type[AgreementModel]) -> dict[str, dict[int, Any]]:
    """Return `relay=False` for the classes of agents in a sweep with other protocols, which now asks for `relay`."""
    field = model.Scenario.model_fields.get("relay")
    if field is None or field.default is not None or "relay" in manifest["plan"]["factors"]:
        return {}
    points = find_points_with_agent_classes(manifest, "protocol")
    is_mixed = 0 < len(points) < len(read_design(manifest["plan"]))
    return {"relay": dict.fromkeys(points, False)} if is_mixed else {}
