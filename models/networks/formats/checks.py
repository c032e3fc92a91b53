"""Check that the names of the nodes in a table are no errors, no counts, and not two spellings of one name."""

from typing import Final

import numpy as np

from ....core.errors import InputError
from ....core.notes import NoteKind, add_notes_to_error, find_note
from ...spreadsheets.decimals import is_error
from ..network import Network
from .edges import Edges
from .matrix_names import as_in_r, spelling

__all__ = ["doubled_names", "explain_counts_as_edge", "without_errors"]

_NAMES: Final = 10_000  # largest number of names that are compared
_MIN_COUNTED_EDGES: Final = 6  # a shorter list can begin with its counts by chance


def without_errors(network: Network) -> Network:
    """Return the network of a table, or raise an InputError if a node has the error of a formula as its name."""
    note = find_note(network.notes, NoteKind.FORMULA_ERROR)
    suspects = [name for name in network.labels or () if "#" in name]
    for name in suspects:
        if is_error(name) or (note and name == "#N/A"):
            error = InputError(f"{name} is not a node name", owners=[network.name])
            raise add_notes_to_error(error, [note]) if note else error.add_fix("correct it")
    return network


def explain_counts_as_edge(edges: Edges) -> str | None:
    """Return a reason for doubt if the first edge has the numbers of the nodes and of the other edges; else None."""
    other_edges = len(edges.sources) - 1
    if other_edges < _MIN_COUNTED_EDGES:
        return None
    names = edges.labels or range(edges.n)
    first, second = (str(names[ends[0]]) for ends in (edges.sources, edges.targets))
    if second != str(other_edges) or first != str(len(np.union1d(edges.sources[1:], edges.targets[1:]))):
        return None
    return f"the first line seems to count {first} nodes and {second} edges"


def doubled_names(edges: Edges) -> str | None:
    """Return a reason for doubt if persons have one spelling as a source, and another as a target; otherwise None."""
    if edges.labels is None or edges.n > _NAMES:
        return None
    heads, tails = (
        {edges.labels[node] for node in np.flatnonzero(np.bincount(ends)).tolist()}
        for ends in (edges.sources, edges.targets)
    )
    # a and A can be nodes of two modes
    spelled = {key: name for name in sorted(heads - tails) if len(key := spelling(name)) > 1}
    twice = [(spelled[key], name) for name in sorted(tails - heads) if (key := spelling(name)) in spelled]
    is_usual = len(twice) > 1 and 2 * len(twice) >= min(len(spelled), len(tails - heads))
    shown = [pair for pair in twice if is_usual or as_in_r(min(pair)) == max(pair)]
    reason = "{!r:.40} and {!r:.40} seem to be one person; write them alike"
    return reason.format(*shown[0]) if shown else None
