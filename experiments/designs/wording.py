"""Wording: the texts in which the user gave the levels of a sweep, and the names that they gave to them.

The frame of runs has one standard text for each level, such as "quorum" for "quorum(size=2)". The manifest pairs these
texts with the user's words. The words are only shown: they are never parsed, and do not identify the sweep.
"""

from typing import Any

from ...core.errors import InputError, quote_value
from .design import Design
from .labelled_levels import LabelledLevels, Level, list_levels
from .levels import PLAIN, level_to_label, level_to_manifest, levels_to_labels

__all__ = ["build_wording"]


def build_wording(design: Design) -> dict[str, Any]:
    """Return for each factor its `typed` texts and its `names`, as pairs of a standard text and the user's words."""
    wording = {}
    for factor, values in design.levels.items():
        has_names = isinstance(values, LabelledLevels) and any(level.name for level in values.levels)
        if has_names or not set(map(type, values)) <= PLAIN:
            wording[factor] = _pair_cells_with_words(factor, values)
    return wording


def _pair_cells_with_words(factor: str, values: tuple[Any, ...]) -> dict[str, list[list[str]]]:
    """Return the wording of one factor, in the user's order. Raise InputError if a level has two names."""
    cells = [str(level_to_label(stored)) for stored in levels_to_labels(values, level_to_manifest)]
    levels = list_levels(values)
    # "ring" no longer describes one level if another factor has made ring(n=5) and ring(n=7) of it
    refined = {level.rank for level in levels if level.added}

    typed: dict[str, str] = {}
    named_levels: dict[str, Level] = {}
    for level, cell in sorted(zip(levels, cells, strict=True), key=lambda pair: pair[0].rank):
        if level.name is not None:
            chosen = _choose_name(factor, named_levels.get(cell, level), level)
            if named_levels.get(cell, chosen).name != chosen.name:  # the cell takes the place of its new name
                del named_levels[cell], typed[cell]
            named_levels[cell] = chosen
            typed[cell] = f"{chosen.name} ({chosen.added})" if chosen.added else str(chosen.name)
        elif level.typed is not None and level.rank not in refined:
            typed.setdefault(cell, level.typed)
    return {"typed": [*map(list, typed.items())], "names": [[cell, typed[cell]] for cell in named_levels]}


def _choose_name(factor: str, first: Level, second: Level) -> Level:
    """Return the one of two equal levels to which other factors have added less."""
    if first.name != second.name and not (first.added or second.added):
        raise InputError(
            f"{factor}: {quote_value(first.name)} and {quote_value(second.name)} name the same level; "
            "give it one name"
        )
    return min(first, second, key=lambda level: len(level.added))
