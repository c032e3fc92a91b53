"""Axes with the levels of a setting, and the room that their labels need. All sizes are in pixels.

The server does not know the font of a page, so the widths of texts are estimates for a size of 12 pixels.
"""

from collections.abc import Sequence
from textwrap import wrap
from typing import Any

__all__ = [
    "LINE_HEIGHT",
    "MAX_NAMED_LEVELS",
    "PADDING",
    "count_lines",
    "draw_level_axis",
    "lay_out_columns",
    "measure_columns",
    "measure_lines",
    "measure_words",
]

LINE_HEIGHT = 14
PADDING = 6
MAX_NAMED_LEVELS = 40
"""Largest number of levels of which an axis names every one."""

_MAX_UPRIGHT_LABELS = 12  # more labels are slanted even on a wide screen, unless they are short
_LETTER_WIDTH = 7
_UNUSUAL_WIDTHS = dict.fromkeys(" .,:-()ilrtf", 4) | dict.fromkeys("%mwMW", 10)
_MIN_COLUMN_WIDTH = 20
_MAX_WORD_WIDTH = 96  # a longer word is broken
_SLANTED_WIDTH = 110


def draw_level_axis(title: str, names: list[str]) -> dict[str, Any]:
    """Return the settings of an axis that do not depend on the width of its chart."""
    interval = 0 if len(names) <= MAX_NAMED_LEVELS else "auto"
    return {
        "type": "category",
        "data": names,
        "name": title,
        "nameLocation": "middle",
        "splitLine": {"show": False},
        "axisTick": {"show": False},
        "axisLabel": {"interval": interval, "lineHeight": LINE_HEIGHT, "overflow": "break"},
    }


def measure_columns(names: Sequence[str], texts: Sequence[str]) -> tuple[int, int]:
    """Return the least width of a horizontal axis, and the width that it should have on a wide screen.

    Each column must have room for all `texts`. Its name needs less room if it is slanted, but is then harder to read.
    """
    if len(names) > MAX_NAMED_LEVELS:
        return 0, 0
    slanted = len(names) * max(_MIN_COLUMN_WIDTH, measure_lines(texts) + PADDING // 2)
    upright = max(slanted, _measure_upright(names))
    if len(names) > _MAX_UPRIGHT_LABELS:
        return slanted, slanted
    would_be_cut = measure_lines(names) > _SLANTED_WIDTH
    return upright if would_be_cut else slanted, upright


def lay_out_columns(names: Sequence[str], width: int) -> dict[str, Any]:
    """Return the settings of a horizontal axis, so that its labels touch neither each other nor its title."""
    if _measure_upright(names) > width:
        height = min(measure_lines(names), _SLANTED_WIDTH) * 3 // 4 + PADDING
        label = {"rotate": 45, "width": _SLANTED_WIDTH, "overflow": "truncate"}
    else:
        label_width = width // len(names) - PADDING
        height = LINE_HEIGHT * count_lines(names, label_width)
        label = {"rotate": 0, "width": label_width, "overflow": "break"}
    return {"axisLabel": label, "nameGap": height + 16}


def measure_lines(texts: Sequence[str]) -> int:
    """Return the width of the longest line in some texts.

    >>> measure_lines(["0.94", "100 %"])
    35
    """
    lines = [line for text in texts for line in text.splitlines()]
    return max(map(_measure_line, lines), default=0)


def measure_words(texts: Sequence[str]) -> int:
    """Return the width that some labels need if they can have several lines."""
    words = [word for text in texts for word in text.split()]
    return min(measure_lines(words), _MAX_WORD_WIDTH)


def count_lines(texts: Sequence[str], width: int) -> int:
    """Return the greatest number of lines that some labels have at a width."""
    letters = max(width // _LETTER_WIDTH, 1)
    long_texts = [text for text in texts if _measure_line(text) > width]
    return max((len(wrap(text, letters, break_on_hyphens=False)) for text in long_texts), default=1)


def _measure_line(line: str) -> int:
    return sum(_UNUSUAL_WIDTHS.get(letter, _LETTER_WIDTH) for letter in line)


def _measure_upright(names: Sequence[str]) -> int:
    return len(names) * (measure_words(names) + PADDING)
