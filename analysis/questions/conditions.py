"""Conditions: the responses that are true or false in a run, such as "final_mean > 0.5"."""

import re
from collections.abc import Iterator, Mapping

import numpy as np
import pandas as pd
from pandas.api.types import is_bool_dtype

from ...core.errors import InputError, quote_value
from ...core.frame_types import AnySeries, BoolSeries
from ...experiments.frames.outcomes import find_quantity, is_ok, is_stopped, is_unfinished, marks
from ...experiments.frames.trade_names import add_needed_trade_names
from ...models.spreadsheets.conditions import evaluate_condition
from ..runs.quantities import quantities
from ..statistics.endings import Outcome, read_outcome

__all__ = [
    "evaluate_in_runs",
    "is_condition",
    "is_plain_name",
    "list_names",
    "list_names_at_steps",
    "mark_confirmed_runs",
    "mark_refuted_runs",
    "replace_names",
    "success_of",
    "successes",
]

# In a condition, a name with a dot, a dash or a blank needs backquotes.
_NAME_AT_STEP = re.compile(
    r"""
    '[^']*' | "[^"]*"           # a text in quotes, which is matched only to skip it
    | `(?P<quoted>[^`]*)`       # any name in backquotes
    | (?P<bare>\w+@[\w.-]*)     # a name with @
    """,
    re.VERBOSE,
)
_NAME = re.compile(
    r"""
    '[^']*' | "[^"]*"           # a text in quotes, which is matched only to skip it
    | `(?P<quoted>[^`]*)`       # any name in backquotes
    | (?P<bare>[\w@]+)          # any word
    """,
    re.VERBOSE,
)
_NUMBER = re.compile(
    r"""
    (?<![\w.@])                 # not inside a name or another number
    \d+\.?\d*                   # digits, perhaps with decimals
    (?:e[-+]?\d+)?              # perhaps an exponent
    """,
    re.VERBOSE,
)
_NEVER = 1e18  # a duration that is longer than any run


def is_condition(response: str) -> bool:
    """Return whether a response has the form of a comparison.

    >>> is_condition("agreement == 'held'"), is_condition("range@4")
    (True, False)
    """
    return any(sign in response for sign in ("<", ">", "==", "!="))


def list_names_at_steps(condition: str) -> list[str]:
    """Return the names with @ in a condition.

    >>> list_names_at_steps("range@4 < `range@0` / 2 and error != 'a@1'")
    ['range@4', 'range@0']
    """
    names = (match["quoted"] or match["bare"] or "" for match in _NAME_AT_STEP.finditer(condition))
    return list(dict.fromkeys(name for name in names if "@" in name))


def list_names(condition: str) -> list[str]:
    """Return the words of a condition that can be names of columns."""
    return [quoted or bare for quoted, bare in _NAME.findall(condition) if quoted or bare]


def replace_names(condition: str, new_names: Mapping[str, str]) -> str:
    """Return a condition in which some columns have other names.

    >>> replace_names("error < `error` + final_error and mood != 'error'", {"error": "miss"})
    "miss < `miss` + final_error and mood != 'error'"
    """

    def replace_name(match: re.Match[str]) -> str:
        name = match["quoted"] or match["bare"]
        return match[0].replace(name, new_names[name]) if name in new_names else match[0]

    return _NAME.sub(replace_name, condition)


def successes(runs: pd.DataFrame, response: str) -> AnySeries:
    """Return whether each run had the response: true, false, or missing if the run did not decide it.

    See `success_of` for the arguments.

    >>> runs = pd.DataFrame({"agreement": ["held", "violated"], "agreement_step": [3, 2], "steps": [3, 9]})
    >>> successes(runs, "agreement").tolist(), successes(runs, "steps < 5").tolist()
    ([True, False], [True, False])
    """
    return success_of(runs, response).values.astype("boolean")


def success_of(runs: pd.DataFrame, response: str, *, noun: str = "response") -> Outcome:
    """Return whether each run had the response, and the reasons why some runs did not decide it.

    A condition reads the texts of verdicts as they are. It is inconclusive if its truth depends on what would have
    happened after the run was cut.

    Parameters
    ----------
    runs
        A frame of runs.
    response
        A property, such as "agreement", which must have held; a quantity that is true or false, such as "solved"; a
        column of truth values; or a condition on columns, such as "steps < 100", in the syntax of
        `accord.models.spreadsheets.conditions`. Values at a step, as in "disagreement@4 < 0.1", need the frame of
        `with_steps`.
    noun
        What error messages call the response.

    Raises
    ------
    InputError
        If the response names no column, or is neither true nor false.
    """
    # if all runs of a Mesa model have failed, the frame lacks its reporters
    if not is_ok(runs).any() and "model_seed" in runs.columns:
        return Outcome(pd.Series(np.nan, index=runs.index), is_share=True, bounds=(0, 1))
    runs = add_needed_trade_names(runs, list_names(response))
    if is_plain_name(runs, response, noun=noun):
        return read_outcome(runs, response)
    is_true = evaluate_in_runs(runs, response, noun=noun)

    # A run is inconclusive if a later end of a duration changes the truth, or if it was stopped before a named step.
    is_inconclusive = pd.Series(False, index=runs.index)
    for extended_runs in _extend_unfinished_durations(runs, response):
        truth_changes = evaluate_in_runs(extended_runs, response) != is_true
        is_inconclusive |= marks(truth_changes)  # `marks` turns missing values into False
    if list_names_at_steps(response):
        is_inconclusive |= is_true.isna() & is_stopped(runs)

    ok = is_ok(runs)
    is_conclusive = ok & ~is_inconclusive
    values = is_true.astype(float).where(is_conclusive)
    gaps = {"inconclusive": ok & is_inconclusive, "missing": is_conclusive & is_true.isna()}
    return Outcome(values, is_share=True, gaps=gaps, bounds=(0, 1))


def mark_refuted_runs(runs: pd.DataFrame, response: str) -> BoolSeries:
    """Mark the runs in which a condition is false, whatever its missing values may be.

    >>> runs = pd.DataFrame({"synced": [False, True], "time": np.nan})
    >>> mark_refuted_runs(runs, "synced and time <= 3").tolist()
    [True, False]
    """
    if is_plain_name(runs, response):
        return pd.Series(False, index=runs.index)
    return marks(~evaluate_in_runs(runs, response, keeps_gaps=True))


def mark_confirmed_runs(runs: pd.DataFrame, response: str) -> BoolSeries:
    """Mark the runs in which a response is true, whatever its missing values may be.

    >>> runs = pd.DataFrame({"synced": [False, True], "time": np.nan})
    >>> mark_confirmed_runs(runs, "synced or not time > 3").tolist()
    [False, True]
    """
    if is_plain_name(runs, response):
        return marks(read_outcome(runs, response).values.eq(1))
    return marks(evaluate_in_runs(runs, response, keeps_gaps=True))


def is_plain_name(runs: pd.DataFrame, response: str, *, noun: str = "response") -> bool:
    """Return whether a response is the name of a result that is true or false. Otherwise, it is read as a condition.

    Such a result is a column, or a quantity that is derived from columns. Raise InputError for any other column.
    """
    if response not in runs.columns:
        quantity = quantities.get(response)
        return quantity is not None and quantity.is_share and set(quantity.needs) <= set(runs.columns)
    if (derived := find_quantity(runs, response)) and derived.is_share:
        return True
    values = runs[response]
    has_no_type = values.dtype == object and len(values) > 0 and values.isna().all()  # only None so far
    is_property = f"{response}_step" in runs.columns  # each property has such a second column
    if not (is_property or is_bool_dtype(values) or has_no_type):
        raise InputError(
            f"the {noun} {quote_value(response)} is not true or false",
            f"write a comparison, such as '{response} > ...'",
        )
    return True


def _extend_unfinished_durations(runs: pd.DataFrame, condition: str) -> Iterator[pd.DataFrame]:
    """Yield copies of the runs in which an unfinished duration of a condition ends later.

    A comparison with a number changes its truth only at this number, so a few later ends stand for all.
    """
    numbers = [float(text) for text in _NUMBER.findall(condition)]
    later_ends = (*numbers, *(number + 1 for number in numbers), _NEVER)
    words = set(re.findall(r"\w+", condition))
    for name in words.intersection(runs.columns):
        unfinished = is_unfinished(runs, name)  # None if the column is no duration
        if unfinished is not None and unfinished.any():
            duration_so_far = runs[name].astype("Float64")
            for end in later_ends:
                is_extended = unfinished & marks(duration_so_far < end)
                yield runs.assign(**{name: duration_so_far.mask(is_extended, end)})


def evaluate_in_runs(
    runs: pd.DataFrame, response: str, *, keeps_gaps: bool = False, noun: str = "response"
) -> AnySeries:
    """Return whether a condition is true in each run."""
    # `evaluate_condition` takes the values of each name, and the indices at which to read them. All rows are read.
    columns = {str(name): runs[name].reset_index(drop=True) for name in runs.columns}
    rows = dict.fromkeys(columns, np.arange(len(runs)))
    # A name with @ gets backquotes, and everything else stays as it is.
    condition = _NAME_AT_STEP.sub(lambda match: f"`{match['bare']}`" if match["bare"] else match[0], response)
    try:
        is_true = evaluate_condition(condition, columns, rows, keeps_gaps=keeps_gaps)
    except Exception as error:  # the type depends on the mistake
        property_names = [str(name) for name in runs.columns if f"{name}_step" in runs.columns]
        properties = f"a property ({', '.join(property_names)}) or " if property_names else ""
        raise InputError(
            f"the {noun} {quote_value(response)} cannot be evaluated ({' '.join(str(error).split())})",
            f"use {properties}a condition on columns of the results, such as 'steps < 100'",
        ) from None
    if not isinstance(is_true, pd.Series) or not is_bool_dtype(is_true):
        raise InputError(
            f"the {noun} {quote_value(response)} must be true or false for each run",
            "write a comparison, such as 'steps < 100'",
        )
    return is_true.astype("boolean").set_axis(runs.index)
