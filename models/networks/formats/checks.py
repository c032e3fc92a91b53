"""Check that the names of the nodes in a table are neither errors nor two spellings of one name."""

from typing import Final

import numpy as np

from ....core.errors import InputError
from ...spreadsheets.decimals import is_error
from ..network import Network
from .edges import Edges
from .matrix_names import as_in_r, spelling

__all__ = ["doubled_names", "without_errors"]

_NAMES: Final = 10_000  # largest number of names that are compared


def without_errors(network: Network) -> Network:
    """Return the network of a table, or raise an InputError if a node has the error of a formula as its name."""
    told = [note for note in network.notes if "of a formula" in note]
    suspects = [name for name in network.labels or () if "#" in name]
    for name in suspects:
        if is_error(name) or (told and name == "#N/A"):
            raise InputError(
                f"{network.name}: {name} is not a node name; {told[0] if told else 'correct it'}"
            )
    return network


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
