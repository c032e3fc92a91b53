"""Rows at the end of a table that summarise the other rows, such as totals and means.

A name alone is no proof, because a company can be called Total, and a person Max. A row is left out only if its numbers
are the sums or the means of the rows above it. A doubtful row stays, and a note names it.
"""

import math
import re
from collections.abc import Sequence
from typing import Final

from ...core.cautions import Caution, CautionKind
from .decimals import is_amount, with_points
from .header import Rows, format_row

__all__ = ["MOST_TOTALS", "could_be_total", "totals"]

MOST_TOTALS: Final = 8
"""Largest number of such rows."""

_SUMS: Final = re.compile(
    r"(?:grand |sub-?)?(?:totals?|totale|totaal|sums?|summe|somme|suma|soma|gesamt\w*|insgesamt|razem|итого|合计|合計"
    r"|means?|average|avg|mittel(?:wert)?|durchschnitt|moyenne|media|promedio|gemiddelde|平均|[σ∑ø⌀])"
    r"(?:\W.{0,40})?"
)
_OTHERS: Final = re.compile(
    r"(?:median|min(?:imum)?|max(?:imum)?|n|count|sd|st(?:d|\.? ?dev)|var(?:iance)?)\W*"
)


def could_be_total(row: Sequence[str]) -> bool:
    """Return whether a row has numbers, and the name of a summary or an empty first entry."""
    return any(map(is_amount, row)) and (not row[0] or _is_named(row, _SUMS) or _is_named(row, _OTHERS))


def totals(rows: Rows, *, sums_alone: bool = True) -> tuple[int, str]:
    """Return the number of rows at the end that summarise the others, and a note, which can be empty.

    With `sums_alone`, a last row with any name gets the note if all its numbers are sums.

    >>> totals([["Greens", "40"], ["Reds", "60"], ["Total", "100"]])
    (1, 'total at the end left out: Total, 100')
    >>> totals([["Shell", "40"], ["BP", "60"], ["Total", "55"]])[0]
    0
    """
    most = 0
    while most < min(MOST_TOTALS, len(rows) - 1) and could_be_total(rows[-1 - most]):
        most += 1
    if len(rows) < 3 and not most:
        return 0, ""

    columns = _numbers(rows)
    for count in range(most, 0, -1):
        end = len(rows) - count
        is_unnamed = end > 1 and all(row[0] for row in rows[:end])
        for place, row in enumerate(rows[end:], end):
            fits = [_fits(column[:end], column[place]) for column in columns if column[place]]
            is_named_sum = _is_named(row, _SUMS) and any(fits)
            is_unnamed_sum = is_unnamed and not row[0] and fits and all(fits)
            if is_named_sum or is_unnamed_sum:
                what = "total" if count == 1 else f"{count} totals"
                note = f"{what} at the end left out: {format_row(rows[end])}"
                return count, Caution(note, CautionKind.OMITTED_DATA)

    with_numbers = [row for row in rows[-MOST_TOTALS:] if any(map(is_amount, row))]
    doubtful = [row for row in with_numbers if _is_named(row, _SUMS)]
    fits = [_fits(column[:-1], column[-1], means=False) for column in columns if column[-1]]
    if sums_alone and len(rows) > 3 and fits and all(fits) and (len(fits) > 1 or not is_amount(rows[-1][0])):
        doubtful.append(rows[-1])
    if not doubtful:
        return 0, ""
    return 0, f"a row that could be a total counts as data; delete it if it is one: {format_row(doubtful[0])}"


def _is_named(row: Sequence[str], names: re.Pattern[str]) -> bool:
    label = next((entry for entry in filter(None, row) if not is_amount(entry)), "")
    return names.fullmatch(label.lower()) is not None


def _numbers(rows: Rows) -> list[list[str]]:
    """Return the columns in which one of the last rows has a number. Entries that are no numbers are empty."""
    places: set[int] = set()
    for row in rows[-MOST_TOTALS:]:
        places.update(place for place, entry in enumerate(row) if is_amount(entry))

    columns = []
    for place in sorted(places):
        entries = with_points(row[place] if place < len(row) else "" for row in rows)
        columns.append([entry if _is_finite(entry) else "" for entry in entries])
    return columns


def _is_finite(text: str) -> bool:
    try:
        return math.isfinite(float(text))
    except ValueError:
        return False


def _fits(column: Sequence[str], last: str, *, means: bool = True) -> bool:
    """Return whether a number is the sum or the mean of a column, apart from the rounding of all these numbers."""
    values = [float(entry) for entry in column if entry]
    if not values or not (means or any(values)):
        return False

    total = sum(values)
    number = float(last)
    slack = 1e-9 * abs(total)
    if "." in last:
        slack += (math.sqrt(len(values)) + 1) * _rounding(last)
    if abs(total - number) <= slack:
        return True
    return means and abs(total / len(values) - number) <= _rounding(last) + 1e-9


def _rounding(number: str) -> float:
    """Return half a unit of the last digit."""
    return 0.5 * 0.1 ** len(number.partition(".")[2]) if "e" not in number.lower() else 0.0
