"""The texts in the cells of heat maps, and in the lists of their runs. They show which runs did not end normally."""

import math
from collections.abc import Callable, Mapping, Sequence
from functools import partial

import numpy as np
import pandas as pd

from ...core.frame_types import AnyIndex
from ...experiments.frames.bounds import has_declared_share
from ...experiments.frames.outcomes import find_quantity, is_property
from ..labels import number, plural, share
from ..questions.tally import describe_tally, list_tally_sentences
from ..runs.quantities import quantities
from ..statistics.cells import count_decimals, count_row_decimals
from ..statistics.endings import read_outcome
from ..vocabulary.results import SHARE_OF_RUNS, is_built_in_quantity, name_property, name_result

__all__ = [
    "AT_LEAST",
    "NO_VALUE",
    "Estimate",
    "build_table_row",
    "cell_label",
    "choose_format",
    "describe_tally_of_cells",
    "is_fraction",
    "is_share",
    "list_absence_lines",
    "list_tally_lines",
    "name_result_of_run",
    "run_texts",
]

AT_LEAST = "≥ "
"""The sign before a lower bound."""
NO_VALUE = "#d4d4d4"
"""The colour of a cell in which no run has a result."""

Estimate = tuple[float, tuple[float, float] | None]
"""A share or a mean, with the ends of its interval if it has one."""

_MAX_DECIMALS = 4
_MIN_PLAIN_NUMBER = 10**-_MAX_DECIMALS  # smaller numbers get an exponent
_MAX_PLAIN_NUMBER = 1e12  # and so do greater ones
_REASONS = {
    "failed": "failed",
    "untested": "not tested",
    "inconclusive": "inconclusive",
    "unfinished": "not ended",
    "missing": "none",
}


def cell_label(value: str, valued: int, counts: Mapping[str, int]) -> str:
    r"""Return the text in a cell. `value` is the share or mean of `valued` runs, and `counts` their tally.

    The count "absent" has the runs that an unfinished sweep still lacks.

    >>> counts = {"ok": 10, "untested": 7}
    >>> cell_label("100 %", 3, counts), cell_label("", 0, counts), cell_label("9", 2, {"ok": 2, "unfinished": 1})
    ('100 %\nn = 3 of 10', 'not tested', '≥ 9')
    """
    if not valued:
        reasons = sorted((gap for gap in _REASONS if counts.get(gap)), key=lambda gap: -counts[gap])
        text = "\n".join(_REASONS[gap] for gap in reasons[:2]) or _REASONS["missing"]
        return f"{text}\nso far" if counts.get("absent") else text
    total = sum(counts.get(status, 0) for status in ("ok", "failed", "absent"))
    if counts.get("unfinished"):
        value = AT_LEAST + value
    if valued < total:
        value += f"\nn = {valued:,} of {total:,}"
    return value


def build_table_row(label: str, interval: str, notes: Sequence[str]) -> dict[str, str]:
    """Return what the table of a chart says about a cell or a point, by the headings of its columns."""
    return {"Value": label.replace("\n", ", "), "95 % interval": interval or "none", "Runs": "; ".join(notes)}


def choose_format(estimates: Sequence[Estimate], *, are_shares: bool) -> Callable[[float], str]:
    """Return one format for all numbers of a chart, so that a greater number never looks smaller.

    Means get the decimals of a column in a summary, which the narrowest interval determines.

    >>> format_mean = choose_format([(0.944, (0.6, 1.0)), (0.931, (0.8, 1.0))], are_shares=False)
    >>> format_mean(0.944), format_mean(0.931)
    ('0.94', '0.93')
    """
    if are_shares:
        return partial(share, short=True)
    means = np.array([mean for mean, _ in estimates], dtype=float)
    ends = np.array([interval or (np.nan, np.nan) for _, interval in estimates], dtype=float).reshape(-1, 2)
    margins = (ends[:, 1] - ends[:, 0]) / 2
    if not (margins > 0).any() and (means == means.round()).all():
        return partial(number, short=True)

    common, row_decimals = count_row_decimals(means, margins)
    could_be_shares = not (np.fmax(means, ends[:, 1]) > 1).any()
    while could_be_shares and any(_hides_failure(mean, common) for mean in means):
        common += 1
    return partial(_format_mean, decimals=common, most_decimals=max(common, *row_decimals))


def _hides_failure(mean: float, decimals: int) -> bool:
    """Return whether rounding turns a share into 1, although a few runs have failed."""
    return round(mean, decimals) == 1 and round(mean, _MAX_DECIMALS) < 1


def _format_mean(value: float, decimals: int, most_decimals: int) -> str:
    """Return a value with some decimals. A small one gets up to `most_decimals`, to show two digits."""
    if math.isnan(value) or abs(value) >= _MAX_PLAIN_NUMBER:
        return number(value, short=True)
    if round(value, most_decimals):
        decimals = max(decimals, min(count_decimals(abs(value), digits=2), most_decimals))
    rounded = round(value, decimals)
    if decimals > _MAX_DECIMALS and abs(rounded) < _MIN_PLAIN_NUMBER:
        return number(rounded, short=True)
    return f"{rounded:z,.{decimals}f}"


def describe_tally_of_cells(counts: Mapping[str, int]) -> str:
    """Return how many runs did not end normally. Unlike a question, a map has upper ends, which the text explains."""
    return describe_tally({**counts, "value_upper": 0})


def list_tally_lines(counts: Mapping[str, int]) -> list[str]:
    """Return the same sentences for a tooltip, without the advice."""
    return list_tally_sentences({**counts, "value_upper": 0})


def list_absence_lines(counts: Mapping[str, int]) -> list[str]:
    """Return a line about the runs that a cell of an unfinished sweep still lacks, if there are any."""
    return [f"{plural(counts['absent'], 'run')} not yet computed"] if counts.get("absent") else []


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


def run_texts(runs: pd.DataFrame, name: str, index: AnyIndex) -> list[str]:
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
