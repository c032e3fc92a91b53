"""The directions in a drawing of yEd, which marks every graph as directed. Only its arrowheads count.

A line with no arrowhead or with two is a two-way link. With ``directed=true``, each line leads from its stored source
to its target.
"""

from collections.abc import Mapping

from ..phrases import count

__all__ = ["Arrowheads", "find_heads_in_gml"]


class Arrowheads:
    """Gives lines the directions that are drawn, and counts the changes."""

    def __init__(self) -> None:
        self._two_way = 0
        self._reversed = 0

    def orient_line(self, source: str, target: str, heads: tuple[bool, bool]) -> tuple[str, str, bool]:
        """Return the ends of a line, and whether it is one-way. `heads` says which of its ends have an arrowhead."""
        at_source, at_target = heads
        if at_source == at_target:
            self._two_way += 1
            return source, target, False
        if at_source:
            self._reversed += 1
            return target, source, True
        return source, target, True

    @property
    def notes(self) -> list[str]:
        """One note with the changes; empty if there are none."""
        changes = []
        if self._two_way:
            changes.append(f"{count(self._two_way, 'line')} read as two-way")
        if self._reversed:
            changes.append(f"{count(self._reversed, 'line')} reversed")
        if not changes:
            return []
        details = f"{' and '.join(changes)}; directed=true ignores arrowheads"
        return [f"directions from the arrowheads of yEd ({details})"]


def find_heads_in_gml(graphics: Mapping[str, str]) -> tuple[bool, bool]:
    """Return whether the source and the target of an edge have an arrowhead. The keys are in lower case."""
    arrow = graphics.get("arrow")
    at_source = graphics.get("sourcearrow", "none") != "none" or arrow in ("first", "both")
    at_target = graphics.get("targetarrow", "none") != "none" or arrow in ("last", "both")
    return at_source, at_target
