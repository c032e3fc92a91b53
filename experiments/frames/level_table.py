"""The table of a result's levels, from which all outputs take the user's words."""

from typing import NamedTuple

from ..folders.layout import Layout
from ..folders.manifest_keys import Manifest

__all__ = ["LevelRow", "LevelTable"]


class LevelRow(NamedTuple):
    """The texts of one level."""

    stored: str
    """The standard text in the manifest, such as "quorum"."""
    cell: str
    """The standard text in the frames. It differs from `stored` if the result hides absolute paths."""
    label: str
    """The name, or else the typed text, such as "quorum(size=2)"."""
    name: str | None


class LevelTable:
    """The levels that the user has typed or named, by factor and in the user's order.

    Objects without names and factors with only unnamed numbers have no rows. Outputs show their cells.
    """

    def __init__(self, manifest: Manifest, layout: Layout) -> None:
        self._rows: dict[str, list[LevelRow]] = {}
        self._differences: dict[str, dict[str, str]] = {}
        for factor, words in manifest.get("wording", {}).items():
            names = {stored: str(name) for stored, name in words.get("names", ())}
            labels = dict(words.get("typed", ())) | names
            self._rows[factor] = [
                LevelRow(stored, layout.shown(stored), str(label), names.get(stored))
                for stored, label in labels.items()
            ]
            self._differences[factor] = {
                layout.shown(stored): str(text) for stored, text in words.get("differences", ())
            }

    def get_rows(self, factor: str) -> list[LevelRow]:
        """Return the rows of a factor."""
        return self._rows.get(factor, [])

    def get_names(self, factor: str) -> dict[str, str]:
        """Return the names of a factor's levels, by their cells."""
        return {row.cell: row.name for row in self.get_rows(factor) if row.name is not None}

    def get_differences(self, factor: str) -> dict[str, str]:
        """Return the entries in which a factor's settings objects differ, such as "tax=2", by their cells."""
        return self._differences.get(factor, {})

    def get_labels(self, factor: str) -> dict[str, str]:
        """Return the names or else the typed texts of a factor's levels, by their cells."""
        return {row.cell: row.label for row in self.get_rows(factor)}
