"""The first sentences of a report: the means of the main result at the settings that `main_settings` selects.

They state only numbers of settings that were run, and no ranking or cause.
"""

import re
from collections.abc import Mapping, Sequence
from typing import Any

import pandas as pd

from ...experiments.frames.bounds import has_declared_share
from ...experiments.frames.summary_names import ENDS, summary_names
from ...experiments.result import Result
from ..labels import join_names, share
from ..runs.frames import number_groups
from ..statistics.endings import read_outcome
from ..statistics.of_result import summarise_result
from ..statistics.pairs import list_varied_factors
from ..vocabulary.level_phrases import write_level_phrase, write_setting_phrase
from ..vocabulary.results import SHARE_OF_RUNS, has_only_its_name, name_mean, name_result
from .latex.entries import choose_formats
from .main_settings import select_main_settings
from .summary_labels import find_factor_columns

__all__ = ["state_main_means"]


def state_main_means(result: Result, name: str) -> str:
    """Return up to three sentences with the means of a result.

    >>> from accord import sweep
    >>> result = sweep("price-ledger", mechanism=["merkle", "averaging"], traitors=[0, 3], seed=1)
    >>> state_main_means(result, "true_share")
    'With 3 traitors, the share of true prices is 100 % with Merkle proofs and 14 % with averaging.'
    """
    runs = result.runs
    factors = [factor for factor in list_varied_factors(result) if runs[factor].nunique(dropna=False) > 1]
    levels, numbers = _read_means(result, name, factors)
    selection = select_main_settings(result, name, levels, numbers)

    sentences: list[str] = []
    others = [factor for factor in selection.levels.columns if factor != selection.listed]
    for _, rows in selection.levels.groupby(number_groups(selection.levels, others)):
        setting = {factor: rows[factor].tolist()[0] for factor in others}
        opening = f"{write_setting_phrase(result, setting)} {selection.scope}".strip()
        subject = "it" if sentences else _name_subject(runs, name)
        values = _list_values(result, name, rows, numbers, selection.listed)
        sentence = ", ".join(filter(None, [opening, f"{subject} is {join_names(values)}."]))
        sentences.append(sentence[0].upper() + sentence[1:])
    if selection.is_partial:
        sentences.append("The table has the other settings.")
    return " ".join(sentences)


def _read_means(result: Result, name: str, factors: Sequence[str]) -> tuple[pd.DataFrame, pd.DataFrame]:
    """Return the levels of each setting, and its numbers in columns such as `mean` and `mean_low`."""
    summary = summarise_result(result, [name])
    columns = find_factor_columns(result, [name])
    levels = pd.DataFrame({factor: summary[columns[factor]] for factor in factors}, index=summary.index)
    column = summary_names(list_varied_factors(result) or ["model"], [name]).results[name]
    numbers = {f"mean{end}": summary[column + end] for end in ("", *ENDS) if column + end in summary}
    means = pd.DataFrame(numbers).assign(covered=summary.get("covered", 1) if name != "covered" else 1)
    return levels, means.assign(format=choose_formats(means, "mean"))


def _name_subject(runs: pd.DataFrame, name: str) -> str:
    title = name_result(runs, name)
    is_bare_name = has_only_its_name(runs, name) and title.unit != SHARE_OF_RUNS
    return f"the mean of “{title.words}”" if is_bare_name else f"the {name_mean(title)}"


def _list_values(
    result: Result, name: str, rows: pd.DataFrame, numbers: pd.DataFrame, listed: str
) -> list[str]:
    """Return words such as "40 % with a quorum" for each row."""
    runs = result.runs
    title = name_result(runs, name)
    is_share = (
        title.unit == SHARE_OF_RUNS or has_declared_share(runs, name) or read_outcome(runs, name).is_share
    )
    levels = rows[listed].tolist() if listed else [None]
    values: list[str] = []
    for level, row in zip(levels, numbers.loc[rows.index].to_dict("records"), strict=True):
        is_unit_known = any(title.unit in earlier for earlier in values)
        words = _write_mean(row, is_share=is_share, unit="" if is_unit_known else title.unit)
        if listed:
            words += f" {write_level_phrase(result, listed, level)}"
        values.append(f"{words} (outside the proven bounds)" if row["covered"] < 1 else words)
    return values


def _write_mean(row: Mapping[Any, Any], *, is_share: bool, unit: str) -> str:
    """Return a mean with no more digits than its interval supports, or what is known about it."""
    margin = (row["mean_high"] - row["mean_low"]) / 2

    def write_number(value: float) -> str:
        if is_share:
            rounded = round(value, 2)
            is_coarse = margin > 0.005 and rounded not in (0, 1)
            return share(rounded if is_coarse else value, short=not margin < 0.005)
        digits = re.sub("^-", "−", format(value, row["format"]))
        return f"{digits} {unit.removesuffix('s') if digits == '1' else unit}".rstrip()

    if pd.isna(row["mean"]):
        return "unknown" if row.get("mean_unfinished") or row.get("mean_untested") else "undefined"
    if row.get("mean_unfinished"):
        return f"at least {write_number(row['mean'])}"
    lower, upper = write_number(row["mean"]), write_number(row.get("mean_upper", row["mean"]))
    return lower if lower == upper else f"between {lower} and {upper}"
