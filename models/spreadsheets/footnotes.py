"""Rows below a table that explain it, such as its source."""

import re
from typing import Final

from ...core.cautions import Caution, CautionKind
from .header import Rows, format_row

__all__ = ["LAST_ROWS", "footnotes"]

LAST_ROWS: Final = 30
"""Number of rows at the end that give the evidence."""

_MARKED: Final = re.compile(
    r"(?i)(?:data )?(?:sources?|(?:foot)?notes?|quellen?|anmerkung(?:en)?|fuente|fonte|bron) ?:|[*†‡©¹²³]+ ?\w+ \w"
)
_SENTENCE: Final = re.compile(r"[\w ]{1,30}: |[*†‡©¹²³]|\(?\w\) |(?:[^\s(]+ ){3}|[^\s(]+ [^(]*[=\d]")


def footnotes(rows: Rows) -> tuple[int, tuple[str, ...]]:
    """Return the number of rows at the end that are footnotes or empty, and a note. `rows` includes empty rows.

    A footnote begins like "Source:", or is a sentence alone in its row below an empty row. No row above looks like it.

    >>> footnotes([["name", "age"], ["Ann", "31"], [], ["Asked in spring 2020", ""]])
    (2, ('footnote left out: Asked in spring 2020',))
    """
    filled = [[entry for entry in row if entry] for row in rows]
    for start in range(2, len(rows)):
        above, below = [row for row in filled[:start] if row], [row for row in filled[start:] if row]
        has_data_below = any(row[1:] and not _MARKED.match(" ".join(row)) for row in below)
        if len(above) < 2 or not filled[start] or has_data_below:
            continue
        form = _MARKED if filled[start - 1] or _MARKED.match(" ".join(below[0])) else _SENTENCE
        if form.match(" ".join(below[0])) and not any(form.match(row[0]) for row in above[1:]):
            end = max(place for place in range(start) if filled[place]) + 1
            note = Caution(f"footnote left out: {format_row(below[0])}", CautionKind.OMITTED_DATA)
            return len(rows) - end, (note,)
    last = max((place for place, row in enumerate(filled) if row), default=0)
    is_apart = last > 2 and not filled[last - 1] and len(filled[last]) < len(filled[last - 2])
    return 0, (
        f"a row that could be a footnote counts as data: {format_row(filled[last])}",
    ) if is_apart else ()
