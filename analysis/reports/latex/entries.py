"""The entries of a paper's table of means, such as "0.46 (0.31 to 0.62; no deal in 4)".

All entries of a result have the same decimals, and each count of runs says what it counts.
"""

import math
from collections.abc import Mapping, Sequence
from typing import Any

import numpy as np
import pandas as pd

from ....experiments.frames.summary_names import ENDS
from ...labels import plural, span
from ...statistics.cells import Cell, RunCount, count_decimals

__all__ = ["NO_VALUE", "UNPROVEN", "build_entries", "choose_formats", "count_endings", "lacks_value"]

NO_VALUE = "–"
UNPROVEN = "†"

_NUMERICAL_ERROR = 1e-6  # what rounding or a tolerance can leave of a mean that is really 0
_MIN_PLAIN_NUMBER = 1e-4  # smaller numbers get an exponent
_MAX_PLAIN_NUMBER = 1e9
_WORDS_FOR_GAPS = {"untested": "not tested", "inconclusive": "inconclusive", "unfinished": "unfinished"}
_WORDS_FOR_ENDINGS = {
    "failed": "error",
    "cut": "stopped",
    "cut_runs": "stopped",
    "no_agreement": "no agreement",
}


def build_entries(
    rows: pd.DataFrame,
    column: str,
    *,
    missing_event: str = "",
    endings: Sequence[list[RunCount]] = (),
    intervals: bool = True,
) -> list[Cell]:
    """Return the entries for a result. `missing_event` is what the runs without it lack; if empty, nobody counts them.

    `endings` has further details for each row.

    >>> rows = pd.DataFrame({"x": [1234.5, None], "x_low": [990, None], "x_high": [1479, None], "x_missing": [3, 9]})
    >>> list(map(str, build_entries(rows, "x", missing_event="a deal")))
    ['1,234 (990 to 1,479; no deal in 3)', '– (no deal in 9)']
    """
    words_for_gaps = dict(_WORDS_FOR_GAPS)
    if missing_event:
        words_for_gaps["missing"] = f"no {missing_event.removeprefix('a ').removeprefix('an ')}"

    entries = []
    formats = choose_formats(rows, column)
    needed = rows.loc[:, rows.columns.isin([column, *(column + end for end in ENDS), "covered"])]
    for position, row in enumerate(needed.to_dict("records")):
        # a difference of unfinished durations can err in both directions, so it is not a bound
        is_bound = row.get(f"{column}_unfinished", 0) > 0 and "against" not in rows.attrs
        entry = _build_entry(row, column, formats[position], is_bound=is_bound)
        if not intervals:
            entry = entry._replace(interval=None)
        if row.get("covered", 1) < 1 and column != "covered":
            entry = entry._replace(value=entry.value + UNPROVEN, is_unproven=True)
        gaps = {words: row.get(f"{column}_{gap}", 0) for gap, words in words_for_gaps.items()}
        counts = [_count_runs(words, count) for words, count in gaps.items() if count > 0]
        counts += endings[position] if endings else []
        entries.append(entry._replace(counts=tuple(counts)))
    return entries


def lacks_value(entry: Cell) -> bool:
    """Return whether an entry has a dash in place of a number."""
    return entry.value in (NO_VALUE, NO_VALUE + UNPROVEN)


def _count_runs(reason: str, count: float) -> RunCount:
    return RunCount(reason, int(count), f"{reason} in {int(count):,}")


def count_endings(rows: pd.DataFrame, columns: Sequence[str], *, counts_runs: bool) -> list[list[RunCount]]:
    """Return how many runs of each row did not end normally, unless the entry of one of the `columns` counts them.

    >>> rows = pd.DataFrame({"runs": 10, "failed": [0, 2], "cut": [10, 4], "x_unfinished": [10, 0]})
    >>> [[count.text for count in counts] for counts in count_endings(rows, ["x"], counts_runs=False)]
    [[], ['error in 2', 'stopped in 4']]
    """
    endings = []
    gap_columns = [f"{column}_{gap}" for column in columns for gap in _WORDS_FOR_GAPS]
    for row in rows.loc[:, "runs":].filter(["runs", *_WORDS_FOR_ENDINGS, *gap_columns]).to_dict("records"):
        counted = set(map(row.get, gap_columns))
        total = row["runs"] + row.get("failed", 0)
        details = [RunCount("total", total, plural(total, "run"))] if counts_runs else []
        for name, words in _WORDS_FOR_ENDINGS.items():
            is_repeated = words == "stopped" and row.get(name) in counted
            if row.get(name) and name not in columns and not is_repeated:
                details.append(_count_runs(words, row[name]))
        endings.append(details)
    return endings


def _build_entry(row: Mapping[Any, Any], column: str, specification: str, *, is_bound: bool) -> Cell:
    """Return the mean or its range, with any interval."""
    numbers = [row.get(column + end) for end in ("", "_upper", "_low", "_high")]
    value, upper, low, high = (
        format(number, specification) if pd.notna(number) else "" for number in numbers
    )
    if not value:
        return Cell(NO_VALUE)
    is_range = upper not in ("", value)
    value = span(value, upper or value).replace("inf", "∞")
    if is_bound:
        return Cell(f"≥ {value}", is_range=is_range, is_lower_bound=True)
    return Cell(value, (low, high) if low and high else None, is_range=is_range)


def choose_formats(rows: pd.DataFrame, column: str) -> list[str]:
    """Return the format of each row. Small means get their own only if the result spans orders of magnitude."""
    sizes = rows[column].astype(float).abs().to_numpy()
    margins = ((rows[f"{column}_high"] - rows[f"{column}_low"]) / 2).astype(float).fillna(0).to_numpy()
    greatest = float(sizes[np.isfinite(sizes)].max(initial=0))
    noise = _NUMERICAL_ERROR * min(greatest, 1)
    if greatest and not _MIN_PLAIN_NUMBER <= max(greatest, float(margins.max())) < _MAX_PLAIN_NUMBER:
        return [".1e"] * len(rows)

    decimals = _choose_decimals(sizes[np.isfinite(sizes)], margins[margins > noise])
    is_precise = np.maximum(margins, noise) < sizes
    spans_magnitudes = (is_precise & (sizes < min(greatest / 100, 10**-decimals))).any()
    formats = []
    for size in sizes.tolist():
        if spans_magnitudes and noise < size < 10 ** (1 - decimals):
            formats.append(".1e" if size < _MIN_PLAIN_NUMBER else f"z.{count_decimals(size, digits=2)}f")
        else:
            formats.append(f"z,.{decimals}f")
    return formats


def _choose_decimals(sizes: np.ndarray[Any, Any], margins: np.ndarray[Any, Any]) -> int:
    """Return the decimals for three digits of the greatest mean, but for one or two digits of a typical margin.

    >>> means_and_margins = np.array([[[1.97], [0.06]], [[0.06], [0.5]], [[38], [14]]])
    >>> [_choose_decimals(*pair) for pair in means_and_margins]
    [2, 2, 0]
    """
    greatest = float(sizes.max(initial=0))
    if not len(margins):
        most = count_decimals(greatest or 1, digits=3)
        is_exact = (np.allclose(sizes, sizes.round(decimals), rtol=1e-9, atol=0) for decimals in range(most))
        return next((decimals for decimals, holds in enumerate(is_exact) if holds), most)

    margin = float(np.median(margins))
    if not math.isfinite(margin):
        return count_decimals(greatest or 1, digits=2)
    scale = max(greatest, margin)
    usual = count_decimals(min(scale, 0.99), digits=2) if scale <= 1 else count_decimals(scale, digits=3)
    supported = min(max(usual, count_decimals(margin, digits=1)), count_decimals(margin, digits=2))
    return min(supported, usual + 1)
