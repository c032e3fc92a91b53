"""Search the entries of a catalogue by their own names, and by those that the literature uses.

An entry lists the names that the literature uses in the docstring of its file, in the section **Names.** The functions
that search these names read the docstrings without importing the files, so they are fast even for all catalogues. They
take `Catalogue.modules`, the module of each entry by name.
"""

import ast
import re
import unicodedata
from collections.abc import Iterator, Mapping
from functools import cache
from importlib.util import find_spec
from pathlib import Path

__all__ = ["also_known_as", "listed_words", "named_like", "summary"]

# The group is the text after the heading, up to the next bold heading, an empty line, or the end of the docstring.
_NAMES_SECTION = re.compile(r"\*\*Names\.\*\*(.*?)(?=\*\*|\n\s*\n|\Z)", re.DOTALL)
_WORD = re.compile(r"[a-z0-9]+")
# The stem of a word lacks this ending. At least four characters must remain, so the stem of "nothing" is "noth".
_ENDING = re.compile(r"(?<=\w{4})(?:ions?|ors?|ers?|ed|ing|es?|s)$")
_FILLER = re.compile("a|an|and|as|at|by|for|from|in|is|it|no|not|noth|of|on|one|or|so|that|the|to|with")
"""Stems of common words. A text that contains only these words matches no entry."""


def summary(modules: Mapping[str, str], name: str) -> str:
    """Return the first paragraph of the docstring of an entry's file, on one line.

    >>> from accord.agents.opinions.rules import rules
    >>> summary(rules.modules, "median")[:8]
    'Move to '
    """
    return " ".join(_read_docstring(modules[name]).partition("\n\n")[0].split())


def named_like(modules: Mapping[str, str], text: str) -> Iterator[str]:
    """Yield the entries whose name in the catalogue equals the text.

    Capital letters, hyphens, underscores and the endings of words may differ.

    >>> from accord.agents.opinions.rules import rules
    >>> list(named_like(rules.modules, "W_MSR")), list(named_like(rules.modules, "medians"))
    (['w-msr'], ['median'])
    """
    stems = _split_into_stems(text)
    if not stems:
        return iter(())
    return (name for name in modules if _split_into_stems(name) == stems)


def also_known_as(modules: Mapping[str, str], text: str) -> Iterator[str]:
    """Yield the entries that list the text among the names that the literature uses.

    The list must contain the words of the text in the same order, without other words between them. The endings of the
    words may differ.

    >>> from accord.agents.opinions.rules import rules
    >>> list(also_known_as(rules.modules, "degroot"))
    ['linear']
    """
    stems = _split_into_stems(text)
    if all(map(_FILLER.fullmatch, stems)):
        return
    # the spaces at both ends let only whole words match
    phrase = f" {' '.join(stems)} "
    for name in modules:
        listed_stems = _split_into_stems(_read_names_section(modules[name]))
        if phrase in f" {' '.join(listed_stems)} ":
            yield name


def listed_words(modules: Mapping[str, str]) -> set[str]:
    """Return the words of all names that the entries list, to suggest corrections of a misspelt name.

    Short and common words are left out.

    >>> from accord.agents.opinions.rules import rules
    >>> "degroot" in listed_words(rules.modules)
    True
    """
    sections = [_read_names_section(module) for module in modules.values()]
    words = {word for section in sections for word in _split_into_words(section)}
    long_words = {word for word in words if len(word) > 3}
    return {word for word in long_words if not _FILLER.fullmatch(_ENDING.sub("", word))}


def _split_into_stems(text: str) -> list[str]:
    """Return the words of a text without their endings, so that "mediator" and "mediated" are equal."""
    return [_ENDING.sub("", word) for word in _split_into_words(text)]


def _split_into_words(text: str) -> list[str]:
    """Return the words of a text in lower case and without accents."""
    decomposed = unicodedata.normalize("NFKD", text)
    plain = "".join(letter for letter in decomposed if not unicodedata.combining(letter))
    return _WORD.findall(plain.casefold())


def _read_names_section(module: str) -> str:
    """Return the text of the section **Names.** in a module's docstring; empty if there is no such section."""
    match = _NAMES_SECTION.search(_read_docstring(module))
    return match[1] if match else ""


@cache
def _read_docstring(module: str) -> str:
    """Return a module's docstring without importing the module."""
    spec = find_spec(module)
    if spec is None or spec.origin is None:
        return ""
    return ast.get_docstring(ast.parse(Path(spec.origin).read_text(encoding="utf-8"))) or ""
