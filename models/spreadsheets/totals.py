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

# Words for a sum (first line) or a mean (second line) in several languages. A short remark may follow (third line).
_SUM_OR_MEAN: Final = re.compile(
    r"(?:grand |sub-?)?(?:totals?|totale|totaal|sums?|summe|somme|suma|soma|gesamt\w*|insgesamt|razem|итого|合计|合計"
    r"|means?|average|avg|mittel(?:wert)?|durchschnitt|moyenne|media|promedio|gemiddelde|平均|[σ∑ø⌀])"
    r"(?:\W.{0,40})?"
)
_OTHER_SUMMARY: Final = re.compile(
    r"(?:median|min(?:imum)?|max(?:imum)?|n|count|sd|st(?:d|\.? ?dev)|var(?:iance)?)\W*"
)


def could_be_total(row: Sequence[str]) -> bool:
    """Return whether a row has numbers, and the name of a summary or an empty first entry."""
    if not any(map(is_amount, row)):
        return False
    return not row[0] or _has_label(row, _SUM_OR_MEAN) or _has_label(row, _OTHER_SUMMARY)


def totals(rows: Rows, *, sums_alone: bool = True) -> tuple[int, str]:
    """Return the number of rows at the end that summarise the others, and a note, which can be empty.

    With `sums_alone`, a last row with any name gets the note if all its numbers are sums.

    >>> totals([["Greens", "40"], ["Reds", "60"], ["Total", "100"]])
    (1, 'total at the end left out: Total, 100')
    >>> totals([["Shell", "40"], ["BP", "60"], ["Total", "55"]])[0]
    0
    """
    # The candidates are the rows at the end that look like summaries. At least one row must remain as data.
    max_candidates = min(MOST_TOTALS, len(rows) - 1)
    n_candidates = 0
    while n_candidates < max_candidates and could_be_total(rows[-1 - n_candidates]):
        n_candidates += 1
    if len(rows) < 3 and not n_candidates:
        return 0, ""

    columns = _list_numeric_columns(rows)
    # Try the largest number of summary rows first. One sum or mean among them is enough to leave them all out.
    for count in range(n_candidates, 0, -1):
        n_data_rows = len(rows) - count
        if _has_summary_below(rows, columns, n_data_rows):
            subject = "total" if count == 1 else f"{count} totals"
            note = f"{subject} at the end left out: {format_row(rows[n_data_rows])}"
            return count, Caution(note, CautionKind.OMITTED_DATA)

    # No row is left out. A note names one that has the name of a total, or whose numbers are all sums.
    with_numbers = [row for row in rows[-MOST_TOTALS:] if any(map(is_amount, row))]
    doubtful = [row for row in with_numbers if _has_label(row, _SUM_OR_MEAN)]
    if sums_alone and _ends_with_sums(rows, columns):
        doubtful.append(rows[-1])
    if not doubtful:
        return 0, ""
    return 0, f"a row that could be a total counts as data; delete it if it is one: {format_row(doubtful[0])}"


def _has_summary_below(rows: Rows, columns: list[list[str]], n_data_rows: int) -> bool:
    """Return whether a row below the data rows has their sums or means. `columns` are the numeric columns.

    A row with a label such as "Total" needs one matching number. In a row with an empty first entry, all numbers must
    match, and all data rows must have names.
    """
    data_have_names = n_data_rows > 1 and all(row[0] for row in rows[:n_data_rows])
    for index, row in enumerate(rows[n_data_rows:], n_data_rows):
        matches = [
            _is_sum_or_mean(column[:n_data_rows], column[index]) for column in columns if column[index]
        ]
        is_named_sum = _has_label(row, _SUM_OR_MEAN) and any(matches)
        is_unnamed_sum = data_have_names and not row[0] and matches and all(matches)
        if is_named_sum or is_unnamed_sum:
            return True
    return False


def _ends_with_sums(rows: Rows, columns: list[list[str]]) -> bool:
    """Return whether all numbers of the last row are the sums of their columns, with at least three rows above it."""
    matches = [_is_sum_or_mean(column[:-1], column[-1], means=False) for column in columns if column[-1]]
    has_only_sums = bool(matches) and all(matches)
    if len(rows) <= 3 or not has_only_sums:
        return False
    # A single sum counts only if the row does not begin with a number.
    return len(matches) > 1 or not is_amount(rows[-1][0])


def _has_label(row: Sequence[str], names: re.Pattern[str]) -> bool:
    """Return whether the first entry of a row that is neither empty nor a number matches a pattern."""
    label = next((entry for entry in filter(None, row) if not is_amount(entry)), "")
    return names.fullmatch(label.lower()) is not None


def _list_numeric_columns(rows: Rows) -> list[list[str]]:
    """Return the columns in which one of the last rows has a number. Entries that are no numbers are empty."""
    indices: set[int] = set()
    for row in rows[-MOST_TOTALS:]:
        indices.update(index for index, entry in enumerate(row) if is_amount(entry))

    columns = []
    for index in sorted(indices):
        # `with_points` rewrites the numbers so that `float` can read them, such as 1,5 as 1.5.
        entries = with_points(row[index] if index < len(row) else "" for row in rows)
        columns.append([entry if _is_finite(entry) else "" for entry in entries])
    return columns


def _is_finite(text: str) -> bool:
    try:
        return math.isfinite(float(text))
    except ValueError:
        return False


def _is_sum_or_mean(column: Sequence[str], summary: str, *, means: bool = True) -> bool:
    """Return whether a number is the sum or the mean of a column, apart from the rounding of all these numbers."""
    values = [float(entry) for entry in column if entry]
    if not values:
        return False
    if not means and not any(values):  # a zero below zeros is no evidence for a sum
        return False

    total = sum(values)
    number = float(summary)
    slack = 1e-9 * abs(total)
    if "." in summary:
        # The sum was rounded once. Independent rounding errors of n entries add up to about sqrt(n) times one error.
        slack += (math.sqrt(len(values)) + 1) * _compute_rounding_error(summary)
    if abs(total - number) <= slack:
        return True
    return means and abs(total / len(values) - number) <= _compute_rounding_error(summary) + 1e-9


def _compute_rounding_error(number: str) -> float:
    """Return half a unit of the last digit, such as 0.005 for "1.25"; 0 for a number with an exponent."""
    if "e" in number.lower():
        return 0.0
    _, _, decimals = number.partition(".")
    return 0.5 * 0.1 ** len(decimals)
