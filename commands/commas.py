"""Commas in settings: they separate levels, but users also write them in sentences and in paths."""

import re
from itertools import combinations

import typer
from accord.core.errors import InputError, quote_value
from accord.core.permissions import is_existing_permitted_file
from accord.core.text_form import outermost, split_outside_brackets
from accord.experiments.designs.levels import format_text_argument

__all__ = ["check_commas"]

# These patterns apply to the result of `outermost`, in which underscores replace everything in brackets or quotes.
# A blank between words shows a sentence, because the text form of an entry has blanks only in brackets and around +.
_SEVERAL_WORDS = re.compile(r"[^\s+]\s+[^\s+]")
# the text form of entries of a catalogue, such as "ring_____" or "uniform + loss"
_ENTRY_TEXT = re.compile(
    r"[a-z0-9][\w.:-]*"  # a name, which includes the underscores that replace its brackets
    r"(?:\s*\+\s*[\w.:-]+"  # then any number of further names after a plus sign,
    r"|\s+_+)*"  # or of replaced brackets after a blank
)
_CLASS_ADDRESS = re.compile(r"([^\s+][^+]*\.py):\w+")  # such as "mine.py:Liar"; the group is the path
_MAX_LEVELS_FOR_PATHS = 20  # largest number of levels whose combinations are compared with files


def check_commas(factor: str, text: str) -> None:
    """Warn if the commas of a setting seem to belong to one text. The warning says how to write this text.

    Raises
    ------
    InputError
        If a comma divides the path of a file.
    """
    pieces = split_outside_brackets(text, ",")
    # pieces in quotes, lists and mappings are clearly meant as levels
    unquoted = [piece.strip() for piece in pieces if piece.strip()[0] not in "'\"[{"]
    if not unquoted or "," not in outermost(text) or not _has_letters(text):
        return

    if len(pieces) <= _MAX_LEVELS_FOR_PATHS:
        _refuse_divided_path(factor, pieces)

    levels = [_hide_class_paths(level) for level in unquoted if not is_existing_permitted_file(level)]
    if _seems_one_text(factor, text, levels):
        reading = f"{len(pieces)} levels" if len(pieces) > 1 else "one level without its last comma"
        typer.echo(
            f"warning  {factor} has {reading}, because a comma separates levels; for several strings, put each one in "
            f"quotes; for one text, write {format_text_argument(factor, text.strip())}",
            err=True,
        )


def _refuse_divided_path(factor: str, pieces: list[str]) -> None:
    """Raise InputError if some consecutive pieces are together the path of a file, and are not all files themselves."""
    for first, last in combinations(range(len(pieces)), 2):
        consecutive = pieces[first : last + 1]
        path = ",".join(consecutive).strip()
        if not is_existing_permitted_file(path):
            continue
        if not all(is_existing_permitted_file(piece.strip()) for piece in consecutive):
            raise InputError(
                f"{factor}: a comma separates levels, but {quote_value(path)} is one file",
                f"write {format_text_argument(factor, path)}",
            )


def _hide_class_paths(level: str) -> str:
    """Return the `outermost` text of a level, in which the word "class" replaces an address such as x/mine.py:Liar.

    The slashes and blanks in the address would otherwise make the level look like a piece of a path or a sentence.
    """

    def hide_path(match: re.Match[str]) -> str:
        # `outermost` keeps the length of a text, so the positions of the match are also those in the level
        path = level[match.start(1) : match.end(1)]
        is_sentence = " " in path and not is_existing_permitted_file(path)
        return match[0] if is_sentence else "class"

    return _CLASS_ADDRESS.sub(hide_path, outermost(level))


def _seems_one_text(factor: str, text: str, levels: list[str]) -> bool:
    """Return whether levels without quotes look like the pieces of a sentence or of a path."""
    free_texts = [level for level in levels if _is_free_text(level)]
    if any(_SEVERAL_WORDS.search(level) or "/" in level or "\\" in level for level in free_texts):
        return True

    # A comma with a blank is suspicious after free text. A `role` or `weight` is itself a text, so any word counts.
    suspects = levels if factor.endswith((".role", ".weight")) else free_texts
    return ", " in outermost(text) and bool(suspects)


def _is_free_text(level: str) -> bool:
    """Return whether a level has letters, but is neither an entry of a catalogue nor a constant of Python."""
    return _has_letters(level) and not _ENTRY_TEXT.fullmatch(level) and level not in ("True", "False", "None")


def _has_letters(text: str) -> bool:
    return any(map(str.isalpha, text))
