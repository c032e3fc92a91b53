"""The room that texts need in a table, in points. The estimates are for Computer Modern at 9 pt, and are rounded up."""

import re
from functools import lru_cache
from typing import NamedTuple

from ...styles.latex_text import BREAK

__all__ = ["EM", "Box", "allow_breaks", "measure_numbers", "measure_text", "wrap_text"]

EM = 9.25
"""The unit in which LaTeX gets widths, so that they grow with the document's font."""


_CHARACTERS_BY_WIDTH = {
    0.0: BREAK,
    2.6: "il.,:;!'`[]|",
    3.1: " -fj",
    3.7: "()rstI",
    4.2: "cez",
    4.65: '0123456789ago$*/?"_{}\\~^–†',
    5.2: "bdhknpquvxyJS",
    6.8: "wBCEFLPTZ",
    7.3: "ADGHKNOQRUVXY&+<=>@−≥≤",
    7.8: "m#%",
}
_WIDTHS = {character: width for width, characters in _CHARACTERS_BY_WIDTH.items() for character in characters}
_WIDEST = 9.8
_CODE_WIDTH = 4.75
_MAX_UNBROKEN_LENGTH = 16


class Box(NamedTuple):
    """The size of a wrapped text."""

    width: float
    line_count: int


@lru_cache(maxsize=4096)
def _measure_words(text: str) -> tuple[tuple[float, float], ...]:
    """Return the width of each word, and that of the space after it."""
    words = []
    word_width = 0.0
    # a cell does not break within "n = 10", so hyphens, which are as wide, stand in for these blanks
    for position, passage in enumerate(re.split("``?([^`]+)``?", text.replace(" = ", "-=-"))):
        is_code = position % 2 == 1
        for character in passage:
            width = _CODE_WIDTH if is_code and character.isascii() else _WIDTHS.get(character, _WIDEST)
            if character in (" ", BREAK):
                words.append((word_width, width))
                word_width = 0.0
            else:
                word_width += width
    return (*words, (word_width, 0.0))


def measure_text(text: str) -> float:
    """Return the width of a text on one line.

    >>> round(measure_text("ill")), round(measure_text("`ill`"))
    (8, 14)
    """
    return wrap_text(text, float("inf")).width


@lru_cache(maxsize=4096)
def measure_numbers(numbers: str) -> float:
    """Return the width of numbers, whose minus signs and powers of ten are wider than the plain characters."""
    return measure_text(re.sub("e([+-])0?", r".10\1", numbers).replace("-", "−"))


def wrap_text(text: str, limit: float) -> Box:
    """Return the size of a text whose lines end before the `limit`. A longer word makes the box wider.

    >>> wrap_text("Quorum of two", 50).line_count
    2
    """
    lines: list[float] = []
    gap = 0.0
    for word, space in _measure_words(text):
        if lines and lines[-1] + gap + word <= limit:
            lines[-1] += gap + word
        else:
            lines.append(word)
        gap = space
    return Box(max(lines), len(lines))


@lru_cache(maxsize=4096)
def allow_breaks(text: str, longest: int = _MAX_UNBROKEN_LENGTH) -> str:
    """Let each word with more than `longest` characters break at its punctuation, or anywhere if it has none.

    >>> allow_breaks("watts-strogatz(n=30) or ring(n=5)").split(BREAK)
    ['watts-', 'strogatz', '(n=30) or ring(n=5)']
    """

    def break_word(word: re.Match[str]) -> str:
        marked = re.sub(r"(?<=\w)(?=\()|(?<=[-_/=,.])(?=[A-Za-z])", BREAK, word[0])
        return re.sub(f"[^{BREAK}]{{{longest}}}(?=[^{BREAK}]{{4}})", rf"\g<0>{BREAK}", marked)

    return re.sub(rf"[^\s`]{{{longest + 1},}}", break_word, text)
