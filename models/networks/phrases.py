"""Phrases that several notes and errors about networks share."""

from ...core.notes import Note, NoteKind

__all__ = ["MATRIX_WEIGHTS", "ONE_WAY_LINKS", "arcs_as_edges", "count", "reason_against"]

MATRIX_WEIGHTS = Note("weights from the matrix", NoteKind.WEIGHTS)
"""The note on a weighted matrix. It also shows that the numbers of the nodes may not be ids."""

ONE_WAY_LINKS = "needs neighbours that hear each other"
"""The reason why a rule for pairs is refused on arcs."""


def count(number: int, noun: str) -> str:
    """Return a number with its noun, such as "1 edge" or "2 edges"."""
    return f"{number} {noun}" if number == 1 else f"{number} {noun}s"


def arcs_as_edges(number: int) -> str:
    """Return the note about arcs that became edges."""
    return f"{count(number, 'directed edge')} treated as undirected"


def reason_against(weight: float) -> str:
    """Return the reason why a negative weight is rejected; empty for other weights."""
    if not weight < 0:
        return ""
    return (
        " (a weight is the strength of a link; for negative influence, use a trust matrix as `weights`; in a table, "
        "where='weight > 0' keeps only the positive links)"
    )
