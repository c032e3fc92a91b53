"""Proper names in the texts that are no levels of a factor, for which the vocabulary therefore has no words.

A measure can have a column with the text "pbft", but a paper writes "PBFT".
"""

import re
from collections.abc import Sequence

from ...labels import heading
from ...vocabulary.title import begins_with_proper_name

__all__ = ["name_classes", "spell_classes", "spell_levels"]

# elsewhere, as in a user's factor `scale`, these are ordinary words
_HEADINGS_OF_ACRONYMS = {
    "extra": ("Algorithm",),
    "micro": ("Tactic", "Rivals", "Opponent"),
    "zip": ("Trader", "Sellers"),
}
_NAME_OF_LEVEL = re.compile(r"(?:^|(?<=, ))[a-z][a-z-]*(?=$|\(|, )")
_CLASS = re.compile(r"<class '([^']*\.)?([^.']+)'>")


def name_classes(text: str) -> str:
    """Return a text with plain names in place of Python's notation for classes.

    >>> name_classes("kind = <class 'shops.Discounter'>")
    'kind = Discounter'
    """
    return _CLASS.sub(r"\2", text)


def _spell_level(level: str, title: str = "") -> str:
    """Return a level, or a list of levels, with its proper names. `title` is the heading of its column.

    >>> [_spell_level(level) for level in ("pbft", "raft, paxos", "w-msr(f=2)", "ring(n=5)", "zip")]
    ['PBFT', 'Raft, Paxos', 'W-MSR(f=2)', 'ring(n=5)', 'zip']
    """
    return _NAME_OF_LEVEL.sub(lambda name: _find_proper_name(name[0], title), name_classes(level))


def spell_levels(levels: Sequence[str], title: str) -> list[str]:
    """Return the cells of a column with their proper names, unless different levels would then look alike."""
    spelled = [_spell_level(level, title) for level in levels]
    return spelled if len(set(spelled)) == len(set(levels)) else spell_classes(levels)


def spell_classes(levels: Sequence[str]) -> list[str]:
    """Return the cells of a column with plain names for classes. Classes with the same name keep their modules."""
    are_distinct = len(set(map(name_classes, levels))) == len(set(levels))
    return [_CLASS.sub(r"\2" if are_distinct else r"\1\2", level) for level in levels]


def _find_proper_name(name: str, title: str) -> str:
    if name in _HEADINGS_OF_ACRONYMS and title not in _HEADINGS_OF_ACRONYMS[name]:
        return name
    proper = heading(name)
    return proper if begins_with_proper_name(proper) else name
