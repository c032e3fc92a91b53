"""The caption and the note of a table. They speak to the reader of a paper, who has neither accord nor its report."""

from math import inf

import pandas as pd

from ....core.errors import InputError, quote_value
from ....experiments.frames.interval_choice import PADDED

__all__ = [
    "PADDING_METHOD",
    "check_caption_and_label",
    "explain_missing_intervals",
]

PADDING_METHOD = (
    f"{PADDED} A padded interval is the t interval after adding the values 0 and 1 (−1 and 1 for differences), each "
    "weighted by the squared fraction of observations that were whole numbers."
)
"""The comment above a table with padded intervals."""

_MARKUP_CHARACTERS = set("\\{}%#~\n")


def check_caption_and_label(caption: object, label: object) -> None:
    """Raise InputError unless both are texts or None, and LaTeX can read the label."""
    if not isinstance(caption, str | None):
        raise InputError(f"caption={quote_value(caption)} must be a text, such as caption='Prices'")
    if not isinstance(label, str | None) or set(label or "") & _MARKUP_CHARACTERS:
        raise InputError(
            f"label={quote_value(label)} must be a text without markup, such as label='tab:prices'"
        )


def explain_missing_intervals(summary: pd.DataFrame, *, brief: bool = False) -> list[str]:
    """Return a sentence on why some means have no interval, unless all have one or are lower bounds.

    >>> explain_missing_intervals(pd.DataFrame({"runs": [5], "price": [2.0], "price_low": [None]}))
    ['A mean has no interval if all its runs gave the same value.']
    """
    has_single_value = False
    has_equal_values = False
    has_infinite_mean = False
    for name in summary.columns:
        if f"{name}_low" not in summary.columns:
            continue
        rows = summary[summary[name].notna() & summary[f"{name}_low"].isna()]
        is_infinite = rows[name].isin([inf, -inf])
        has_infinite_mean |= bool(is_infinite.any())
        rows = rows[~is_infinite]
        if "against" not in summary.attrs and f"{name}_unfinished" in rows.columns:
            rows = rows[~(rows[f"{name}_unfinished"] > 0)]
        if "runs" in rows.columns:
            counts = rows["runs"] - rows.filter([f"{name}_missing", f"{name}_untested"]).sum(axis=1)
            has_single_value |= bool((counts <= 1).any())
            has_equal_values |= bool((counts > 1).any())
        elif len(rows):  # without the numbers of runs, either reason can apply
            has_single_value = has_equal_values = True

    if brief and has_equal_values and not has_single_value:
        entries = "Finite entries" if has_infinite_mean else "Entries"
        shares = "; such shares come from identical runs" if _has_mixed_shares(summary) else ""
        return [f"{entries} without brackets did not vary{shares}."]
    reasons = []
    if has_equal_values:
        reasons.append("all its runs gave the same value")
    if has_single_value:
        reasons.append("only one run has a value")
    if has_infinite_mean:
        reasons.append("it is infinite")
    return [f"A mean has no interval if {', or if '.join(reasons)}."] if reasons else []


def _has_mixed_shares(summary: pd.DataFrame) -> bool:
    """Return whether a share of 0 or 1 has an interval in some rows, but none in others."""
    for name in summary.columns:
        if f"{name}_low" not in summary.columns:
            continue
        extremes = summary[summary[name].isin([0, 1])]
        ends_at_mean = extremes.filter([f"{name}_low", f"{name}_high"]).eq(extremes[name], axis=0).to_numpy()
        if ends_at_mean.any() and extremes[f"{name}_low"].hasnans:
            return True
    return False
