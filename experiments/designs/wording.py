"""Wording: the texts in which the user gave the levels of a sweep, and the names that they gave to them.

The frame of runs has one standard text for each level, such as "quorum" for "quorum(size=2)". The manifest pairs these
texts with the user's words. The words are only shown, and do not identify the sweep. `typed_levels.py` has the forms
from which levels are restored.
"""

from itertools import chain
from typing import Any

from ...core.errors import InputError, quote_value
from ...core.settings_objects import flatten_entries, is_settings_object
from .design import Design
from .labelled_levels import LabelledLevels, Level, list_levels
from .level_forms import PLAIN, levels_to_cells, levels_to_labels

__all__ = ["build_wording"]


def build_wording(design: Design) -> dict[str, Any]:
    """Return for each factor its `typed` texts and its `names`, as pairs of a standard text and the user's words.

    If the levels are settings objects, `differences` pairs their standard texts with the entries that differ.
    """
    wording = {}
    for factor, values in design.levels.items():
        has_names = isinstance(values, LabelledLevels) and any(level.name for level in values.levels)
        if has_names or not set(map(type, values)) <= PLAIN:
            wording[factor] = _pair_cells_with_words(factor, values)
    return wording


def _pair_cells_with_words(factor: str, values: tuple[Any, ...]) -> dict[str, list[list[str]]]:
    """Return the wording of one factor, in the user's order. Raise InputError if a level has two names."""
    cells = [*map(str, levels_to_cells(values))]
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

    differences = _describe_differences(dict(zip(cells, values, strict=True)))
    for cell in differences:  # `to_pandas` keeps the whole text
        typed.setdefault(cell, cell)
    wording = {"typed": [*map(list, typed.items())], "names": [[cell, typed[cell]] for cell in named_levels]}
    if differences:
        wording["differences"] = [*map(list, differences.items())]
    return wording


def _describe_differences(levels: dict[str, Any]) -> dict[str, str]:
    """Return a text such as "tax=2" for the cell of each settings object; none if these texts would be ambiguous."""
    entries = {cell: flatten_entries(level) for cell, level in levels.items() if is_settings_object(level)}
    if len(entries) < 2:
        return {}

    phrases: dict[str, list[str]] = {cell: [] for cell in entries}
    if len({type(levels[cell]) for cell in entries}) > 1:
        phrases = {cell: [type(levels[cell]).__name__] for cell in entries}
    for path in dict.fromkeys(chain.from_iterable(entries.values())):
        values = {cell: own[path] for cell, own in entries.items() if path in own}
        labels = levels_to_labels([*values.values()])
        if len(values) < len(entries) or len(set(map(str, labels))) > 1:
            for cell, label in zip(values, labels, strict=True):
                phrases[cell].append(f"{path}={label}")

    texts = {cell: ", ".join(own) or "(not set)" for cell, own in phrases.items()}
    return texts if len(set(texts.values())) == len(texts) else {}


def _choose_name(factor: str, first: Level, second: Level) -> Level:
    """Return the one of two equal levels to which other factors have added less."""
    if first.name != second.name and not (first.added or second.added):
        raise InputError(
            f"{factor}: {quote_value(first.name)} and {quote_value(second.name)} name the same level",
            "give it one name",
        )
    return min(first, second, key=lambda level: len(level.added))
