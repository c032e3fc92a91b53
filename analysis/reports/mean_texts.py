"""The means of a result as the answer of a report writes them: the cells of its table, with shares in percent."""

import re
from collections.abc import Mapping, Sequence
from typing import Any

import pandas as pd

from ...experiments.frames.bounds import has_declared_share
from ...experiments.frames.summary_names import ENDS, summary_names
from ...experiments.result import Result
from ..labels import share
from ..statistics.ending_notes import explain_untested_runs
from ..statistics.endings import read_outcome
from ..statistics.of_result import summarise_result
from ..statistics.pairs import list_varied_factors
from ..vocabulary.results import SHARE_OF_RUNS, has_only_its_name, name_mean, name_result
from .latex.entries import choose_formats
from .summary_labels import find_factor_columns

__all__ = ["add_unit", "explain_unfinished_means", "is_percentage", "name_subject", "read_means"]

_NOT_FINAL = "not final"


def read_means(result: Result, name: str, factors: Sequence[str]) -> tuple[pd.DataFrame, pd.DataFrame]:
    """Return the levels of each setting, and its numbers in columns such as `mean`, `mean_low`, `runs` and `text`."""
    summary = summarise_result(result, [name])
    columns = find_factor_columns(result, [name])
    levels = pd.DataFrame({factor: summary[columns[factor]] for factor in factors}, index=summary.index)
    names = summary_names(list_varied_factors(result) or ["model"], [name])
    column = names.results[name]
    numbers = {f"mean{end}": summary.get(column + end, 0) for end in ("", *ENDS)}
    has_bounds = "covered" in summary and "covered" not in (name, *list_varied_factors(result))
    means = pd.DataFrame(numbers).assign(
        mean_upper=summary.get(f"{column}_upper", summary[column]).fillna(summary[column]),
        covered=~(summary["covered"] < 1) | summary[column].isna() if has_bounds else True,
        runs=summary["runs"],
        failed=summary["failed"],
    )

    is_share = is_percentage(result.runs, name)
    has_intervals = means["mean_low"].notna().any()
    formats = choose_formats(means, "mean")
    if is_share and not has_intervals:
        formats = [".2f"] * len(means)
    rows = zip(means.to_dict("records"), formats, strict=True)
    texts = [_write_mean(row, specification, is_share=is_share) for row, specification in rows]
    means = means.assign(text=texts, format=formats)
    if name.startswith("final_") and names.cut in summary:
        means.loc[means["mean"].notna() & (summary[names.cut] > 0), "text"] += f" ({_NOT_FINAL})"
    if reason := explain_untested_runs(result.runs, name):
        is_untested = (means["runs"] > 0) & (means["mean_untested"] == means["runs"])
        means.loc[is_untested, "text"] = f"undefined ({reason})"
    return levels, means


def explain_unfinished_means(sentences: Sequence[str]) -> list[str]:
    """Return a further sentence if an answer quotes a final value although the step limit has cut some of its runs."""
    if not any(f"({_NOT_FINAL})" in sentence for sentence in sentences):
        return []
    return [f"A value that is {_NOT_FINAL} is inconclusive, because the step limit has cut runs."]


def is_percentage(runs: pd.DataFrame, name: str) -> bool:
    """Return whether the mean of a result is a share."""
    is_share_of_runs = name_result(runs, name).unit == SHARE_OF_RUNS
    return is_share_of_runs or has_declared_share(runs, name) or read_outcome(runs, name).is_share


def name_subject(runs: pd.DataFrame, name: str) -> str:
    """Return the mean of a result as the subject of a sentence, such as "the share of true prices"."""
    title = name_result(runs, name)
    is_bare_name = has_only_its_name(runs, name) and title.unit != SHARE_OF_RUNS
    return f"the mean of “{title.words}”" if is_bare_name else f"the {name_mean(title)}"


def add_unit(text: str, unit: str) -> str:
    """Return the text of a mean with its unit, if it ends with a number.

    >>> [add_unit(text, "steps") for text in ("1", "at least 20", "unknown", "40 %")]
    ['1 step', 'at least 20 steps', 'unknown', '40 %']
    """
    if not (unit and text[-1].isdigit()):
        return text
    return f"{text} {unit.removesuffix('s') if text == '1' else unit}"


def _write_mean(row: Mapping[Any, Any], specification: str, *, is_share: bool) -> str:
    """Return a mean, or what is known about it."""
    if pd.isna(row["mean"]):
        return "unknown" if row["mean_unfinished"] or row["mean_untested"] or not row["runs"] else "undefined"
    write = _write_percentage if is_share else format
    lower, upper = (re.sub("^-", "−", write(row[end], specification)) for end in ("mean", "mean_upper"))
    if row["mean_unfinished"]:
        return f"at least {lower}"
    return lower if lower == upper else f"between {lower} and {upper}"


def _write_percentage(value: float, specification: str) -> str:
    """Return a share with the digits of its cell. Only exactly 0 and 1 become "0 %" and "100 %".

    >>> [_write_percentage(value, ".2f") for value in (0.0, 0.003, 0.0714, 0.9996)], _write_percentage(0.95, ".3f")
    (['0 %', '0.3 %', '7 %', '99.96 %'], '95.0 %')
    """
    rounded = float(format(value, specification).replace(",", ""))
    if rounded in (0, 1) or specification.endswith("e"):
        return share(round(value, 9), short=True)
    decimals = int(specification.rpartition(".")[2].removesuffix("f"))
    return f"{100 * rounded:,.{max(decimals - 2, 0)}f} %"
