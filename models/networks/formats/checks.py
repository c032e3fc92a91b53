"""Check that the links from guessed columns explain their table. The checks know nothing about the way of guessing."""

from itertools import combinations
from typing import Final

import numpy as np

from ....core.errors import InputError
from ...spreadsheets.decimals import is_error
from ..network import Network
from .columns import Columns, texts
from .edges import Edges
from .matrix_names import as_in_r, spelling

__all__ = ["doubled_names", "explain_unfit_ends", "without_errors"]

_ROWS: Final = 2000  # number of rows that give the evidence
_COLUMNS: Final = 12  # number of other columns that give the evidence
_NAMES: Final = 10_000  # largest number of names that are compared


def explain_unfit_ends(columns: Columns, source: int, target: int) -> str | None:
    """Return why two columns cannot have the ends of the links; None if they can."""
    rows = columns.table.iloc[:: -(-len(columns.table) // _ROWS)]
    heads, tails = texts(rows[source]), texts(rows[target])
    others = [texts(rows[at]) for at in map(int, rows.columns[:_COLUMNS]) if at not in (source, target)]
    nodes, pairs, loops = {*heads, *tails}, {*zip(heads, tails, strict=True)}, heads[heads == tails]
    if len(loops) == len(rows) > 2:
        return "each row links a node to itself"
    if 2 * len(pairs) <= len(rows) and {*heads}.isdisjoint(tails):
        for one, other in combinations(others, 2):
            # dates and a few ratings share their values by chance
            can_be_names = len(pairs) == 1 or len(rows) > 30 or one.str[:1].str.isalpha().all()
            is_apart = can_be_names and (one != other).all() and not one.str.contains(r"\d[-/:.]\d").any()
            if is_apart and len({*one} & {*other}) >= len(nodes):
                rivals = columns.called([int(str(one.name)), int(str(other.name))])
                return f"the rows repeat these ends, and ({rivals}) could be the source and the target"
    # the columns of a matrix or of a questionnaire look alike; a list of all pairs has each pair equally often
    are_alike = len(others) > 2 and np.mean([column.isin(tails).mean() > 0.5 for column in others]) > 0.8
    is_chance = 10 * len(loops) >= len(rows) and not loops.is_unique and len(nodes) <= 2 * columns.width
    is_chance = is_chance and (heads + " " + tails).value_counts().nunique() > 1
    is_entry = heads.is_unique and (tails == "0").any() and 2 * tails.nunique() <= len(rows)
    if are_alike and (is_chance or is_entry) and tails.str.isdecimal().all():
        return f"all {columns.width} columns have similar numbers, as in a matrix that is not square"
    return None


def without_errors(network: Network) -> Network:
    """Return the network of a table, or raise an InputError if a node has the error of a formula as its name."""
    told = [note for note in network.notes if "of a formula" in note]
    for name in network.labels or ():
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
