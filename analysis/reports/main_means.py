"""The first sentences of a report: the means of the main result where the traitors are most numerous.

Each sentence lists the levels of the figure's coloured factor. Without traitors among the factors, the sentences
compare the two ends of the horizontal axis. They state only numbers of settings that were run, and no ranking or cause.
"""

from collections.abc import Mapping, Sequence
from typing import Any

import pandas as pd

from ...experiments.frames.bounds import has_declared_share
from ...experiments.frames.summary_names import ENDS, summary_names
from ...experiments.result import Result
from ...models.shares import SHARE
from ..labels import join_names, share
from ..runs.frames import number_groups
from ..statistics.endings import read_outcome
from ..statistics.of_result import summarise_result
from ..statistics.pairs import list_varied_factors
from ..statistics.worst_attacks import find_worst_end, find_worst_rows, list_attack_factors
from ..sweep_plots.roles import Choice, assign_roles
from ..vocabulary.level_phrases import write_level_phrase, write_setting_phrase
from ..vocabulary.results import SHARE_OF_RUNS, has_only_its_name, name_mean, name_result
from .latex.entries import choose_formats
from .summary_labels import find_factor_columns

__all__ = ["state_main_means"]

_MAX_SENTENCES = 3
_MAX_LISTED_LEVELS = 8
_TRAITOR_FACTORS = ("traitors", SHARE)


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
    roles = assign_roles(result, Choice(), factors, has_one_panel=False)
    counted = next((factor for factor in factors if factor in _TRAITOR_FACTORS), "")
    candidates = [
        factor for factor in (roles.by, roles.x, *factors) if factor in factors and factor != counted
    ]
    listed = candidates[0] if candidates else counted

    if counted and counted != listed:
        levels = levels[levels[counted] == levels[counted].max()]
    elif roles.x in factors and (roles.x != listed or levels[listed].dtype.kind in "iuf"):
        levels = _select_ends(levels, roles.x)
    if listed and levels[listed].nunique(dropna=False) > _MAX_LISTED_LEVELS:
        levels = _select_ends(levels, listed)

    others = [factor for factor in factors if factor != listed]
    scope = ""
    attacks = list_attack_factors(runs, others)
    end = find_worst_end(runs, name)
    if attacks and end and number_groups(levels, others).nunique() > _MAX_SENTENCES:
        others = [factor for factor in others if factor not in attacks]
        groups = number_groups(levels, [factor for factor in factors if factor not in attacks])
        levels = levels.loc[find_worst_rows(numbers.loc[levels.index], "mean", groups, end)]
        scope = "under the worst attack"

    has_too_many = number_groups(levels, others).nunique() > _MAX_SENTENCES
    if has_too_many:  # two sentences compare the ends of one factor, at the first level of the others
        compared = next(factor for factor in (roles.x, *others) if factor in others and factor != counted)
        levels = levels[number_groups(levels, [factor for factor in others if factor != compared]) == 0]
        levels = _select_ends(levels, compared, most=2)

    sentences: list[str] = []
    for _, rows in levels.groupby(number_groups(levels, others)):
        setting = rows[others].head(1).to_dict("records")[0] if others else {}
        values = _list_values(result, name, rows, numbers, listed)
        subject = "it" if sentences else _name_subject(runs, name)
        opening = f"{write_setting_phrase(result, setting)} {scope}".strip()
        sentence = ", ".join(filter(None, [opening, f"{subject} is {join_names(values)}."]))
        sentences.append(sentence[0].upper() + sentence[1:])
    return " ".join([*sentences, *["The table has the other settings."] * has_too_many])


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


def _select_ends(levels: pd.DataFrame, factor: str, most: int = _MAX_SENTENCES) -> pd.DataFrame:
    """Keep the first and the last level. Levels that are not numbers all stay if there are at `most` so many."""
    distinct = levels[factor].drop_duplicates()
    if distinct.dtype.kind in "iuf":
        levels = levels.sort_values(factor, kind="stable")
        distinct = distinct.sort_values()
    elif len(distinct) <= most:
        return levels
    return levels[levels[factor].isin(distinct.iloc[[0, -1]])]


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
            return share(
                rounded if margin > 0.005 and rounded not in (0, 1) else value, short=not margin < 0.005
            )
        digits = format(value, row["format"]).replace("-", "−", value < 0)
        return f"{digits} {unit.removesuffix('s') if digits == '1' else unit}".rstrip()

    if pd.isna(row["mean"]):
        return "unknown" if row.get("mean_unfinished") or row.get("mean_untested") else "undefined"
    if row.get("mean_unfinished"):
        return f"at least {write_number(row['mean'])}"
    lower, upper = write_number(row["mean"]), write_number(row.get("mean_upper", row["mean"]))
    return lower if lower == upper else f"between {lower} and {upper}"
