"""The texts in the cells of heat maps, and in the lists of their runs. They show which runs did not end normally."""

import math
from collections.abc import Callable, Mapping
from functools import partial

import pandas as pd

from ...experiments.frames.bounds import has_declared_share
from ...experiments.frames.outcomes import find_quantity, is_property
from ..labels import number, share
from ..questions.tally import describe_tally, list_tally_sentences
from ..runs.quantities import quantities
from ..statistics.endings import read_outcome
from ..vocabulary.results import SHARE_OF_RUNS, is_built_in_quantity, name_property, name_result

__all__ = [
    "AT_LEAST",
    "NO_VALUE",
    "cell_label",
    "choose_format",
    "describe_tally_of_cells",
    "format_estimate",
    "is_fraction",
    "is_share",
    "list_tally_lines",
    "name_result_of_run",
    "run_texts",
]

AT_LEAST = "≥ "
"""The sign before a lower bound."""
NO_VALUE = "#d4d4d4"
"""The colour of a cell in which no run has a result."""

_MAX_DECIMALS = 4
_REASONS = {
    "failed": "failed",
    "untested": "not tested",
    "inconclusive": "inconclusive",
    "unfinished": "not ended",
    "missing": "none",
}


def cell_label(value: str, valued: int, counts: Mapping[str, int]) -> str:
    r"""Return the text in a cell. `value` is the share or mean of `valued` runs, and `counts` their tally.

    >>> counts = {"ok": 10, "untested": 7}
    >>> cell_label("100 %", 3, counts), cell_label("", 0, counts), cell_label("9", 2, {"ok": 2, "unfinished": 1})
    ('100 %\nn = 3 of 10', 'not tested', '≥ 9')
    """
    if not valued:
        reasons = sorted((gap for gap in _REASONS if counts.get(gap)), key=lambda gap: -counts[gap])
        return "\n".join(_REASONS[gap] for gap in reasons[:2]) or _REASONS["missing"]
    total = int(counts.get("ok", 0) + counts.get("failed", 0))
    if counts.get("unfinished"):
        value = AT_LEAST + value
    if valued < total:
        value += f"\nn = {valued:,} of {total:,}"
    return value


def choose_format(interval: tuple[float, float] | None, *, is_a_share: bool) -> Callable[[float], str]:
    """Return the format of a mean and of the ends of its interval. It omits digits that are due to chance."""
    if is_a_share:
        return partial(share, short=True)
    low, high = interval or (0.0, 0.0)
    if high > low:
        return partial(
            format_estimate, margin_of_error=(high - low) / 2, could_be_share=low >= 0 and high <= 1
        )
    return partial(number, short=True)


def format_estimate(value: float, margin_of_error: float, *, could_be_share: bool = False) -> str:
    """Return a value rounded to the first digit of its margin of error, or to the second if the first is 1 or 2.

    A value of 1 or more keeps its first digit, however wide its interval is. A value that could be a share does not
    become 0 or 1, because this would hide a rare failure.

    >>> format_estimate(-11.01, 5.4), format_estimate(0.8432, 0.07), format_estimate(47_312.5, 1_600)
    ('-11', '0.84', '47,300')
    >>> format_estimate(0.9983, 0.12, could_be_share=True), format_estimate(0.004, 0.05), format_estimate(-0.2, 7)
    ('0.998', '0.00', '0')
    """
    decimals = -math.floor(math.log10(margin_of_error / 3))
    if abs(value) >= 1:
        decimals = max(decimals, -math.floor(math.log10(abs(value))))
    could_hide_failure = could_be_share and 0 < round(value, _MAX_DECIMALS) < 1
    while could_hide_failure and round(value, decimals) in (0, 1):
        decimals += 1
    rounded = round(value, decimals)
    if abs(decimals) > _MAX_DECIMALS:  # a very precise or very large value
        return number(rounded)
    return f"{rounded:z,.{max(decimals, 0)}f}"


def describe_tally_of_cells(counts: Mapping[str, int]) -> str:
    """Return how many runs did not end normally. Unlike a question, a map has upper ends, which the text explains."""
    return describe_tally({**counts, "value_upper": 0})


def list_tally_lines(counts: Mapping[str, int]) -> list[str]:
    """Return the same sentences for a tooltip, without the advice."""
    return list_tally_sentences({**counts, "value_upper": 0})


def is_fraction(runs: pd.DataFrame, name: str) -> bool:
    """Return whether a result is a share of something within each run, such as the true entries of its ledgers."""
    return has_declared_share(runs, name) if name in runs.columns else quantities[name].is_fraction


def is_share(runs: pd.DataFrame, name: str) -> bool:
    """Return whether a result is true or false in each run. A number that happens to be 0 or 1 is not."""
    if name not in runs.columns:
        return quantities[name].is_share
    if quantity := find_quantity(runs, name):
        return quantity.is_share
    return runs[name].dtype.kind not in "iuf"


def name_result_of_run(runs: pd.DataFrame, name: str) -> str:
    """Return the title of a result in a single run. A share of runs is then an answer, such as "yes" or "held"."""
    if is_built_in_quantity(runs, name) and quantities[name].is_share:
        return quantities[name].title
    judged = name.removesuffix("_held")
    if is_property(runs, judged):
        return name_property(runs, judged).words
    title = name_result(runs, name)
    return title.words if title.unit == SHARE_OF_RUNS else str(title)


def run_texts(runs: pd.DataFrame, name: str, index: "pd.Index[int]") -> list[str]:
    """Return a result as a text for each run in `index`. It is empty if the run failed.

    >>> runs = pd.DataFrame({"termination": ["held", "inconclusive"], "vacuous": ["termination", ""], "steps": [0, 9]})
    >>> run_texts(runs, "termination", runs.index), run_texts(runs, "steps", runs.index)
    (['not tested', 'inconclusive'], ['0', '≥ 9'])
    """
    outcome = read_outcome(runs, name)
    words = ("violated", "held") if name in runs.columns and runs[name].dtype.kind != "b" else ("no", "yes")
    texts = []
    for place, value in outcome.values.loc[index].items():
        gap = next((gap for gap, marks in outcome.gaps.items() if marks.at[place]), "")
        if pd.isna(value):
            texts.append(_REASONS.get(gap, ""))
        elif name == "agreement" and runs.at[place, name] == "inconclusive":
            texts.append("no deal")
        elif is_share(runs, name):
            texts.append(words[int(value)])
        else:
            texts.append(AT_LEAST * (gap == "unfinished") + number(value))
    return texts
