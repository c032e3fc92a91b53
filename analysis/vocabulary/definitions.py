"""What each result of a table or a figure measures. The words come from the descriptions of the columns."""

import re

import pandas as pd

from ...experiments.frames.gain_changes import list_changes
from ...experiments.frames.honest_means import find_honest_mean, list_honest_means
from ...experiments.frames.outcomes import issues
from ...experiments.frames.trade_names import ROLE_GAINS, TRADE_NAMES, find_trade_side
from ...experiments.result import Result
from ...models.records import has_traitors
from ...models.society.class_gains import list_class_gains
from ..runs.quantities import quantities
from .results import find_final_event, has_only_its_name, is_built_in_quantity, name_result, name_step_result

__all__ = ["define_in_words", "explain_heading"]

# The descriptions exist only as prose. `test_paper_wording.py` fails if one is reworded so that these patterns miss it.
_YES_OR_NO = re.compile(r"^(whether|held, violated or inconclusive:) (the run is )?")
_REFERENCE = re.compile(r", as in the frame of steps| \(see `\w+`\)|^(benchmark of \S+|Smith's alpha): ")
_PART_OF_COLUMN = re.compile(r"`(\w+)` of (the class .*)")  # such as `honest_change_buyer`
_LEARNERS = "the honest servers that are not witnesses"
_FILLERS = "a alpha all from have in its number of period that the this to with"
# this description relies on another column, which the table need not show
_SUCCEEDED = (
    "whether agreement, validity, integrity and termination held, and, beyond the protocol's bounds, at least one "
    "party decided"
)

_GAIN = "Gains are computed from true values, not from claims."
_CHANGE = "A change is a party's gain minus its gain in the same run without traitors."
_ENTRIES = "Shares refer to all prices that honest non-witness servers should record."
_MARKET_TOTALS = (
    "Number of units traded",
    "Total surplus",
    "Tax revenue",
    "Buyers' surplus",
    "Sellers' surplus",
    "Revenue",
    "Sellers' revenue after tax",
)
_SOLVED = "agreement, validity, integrity and termination hold"
# the built-in titles that do not define their results
_SENTENCES_BY_TITLE = {
    "Allocative efficiency": "Efficiency is the realised share of the greatest possible surplus.",
    "Correct ledger and answers": "“Correct” means that no safety property was violated.",
    "Distance from the initial honest mean": "The distance is the root mean square over the final honest opinions.",
    "Efficiency of deals": "Efficiency is the sum of the utilities, as a share of the greatest possible sum.",
    "Nash product": "The Nash product multiplies the parties' gains.",
    "Problem solved": f"The problem is solved if {_SOLVED}.",
    "Profit dispersion": "Profit dispersion is the root mean square deviation of gains from equilibrium.",
    "Share of commands served": "No command counts as served in a run that violates safety.",
    "Share of successful runs": f"A run succeeds if {_SOLVED} and, outside the proven bounds, somebody decides.",
    "Smith's α": "Smith's α is the root mean square deviation of prices from equilibrium.",
    "Social welfare": "Welfare is the sum of the parties' discounted utilities.",
    **dict.fromkeys(_MARKET_TOTALS, "Totals cover all periods."),
    **dict.fromkeys(("Share of true prices", "Share of false prices", "Share of missing prices"), _ENTRIES),
    **dict.fromkeys(
        ("Normalised gain of the first party", "Normalised gain of the other parties"),
        "A normalised gain is divided by the party's greatest possible gain, and is 0 without a deal.",
    ),
}


def explain_heading(result: Result, name: str) -> str:
    """Return a sentence for the note of a table; empty if the title of the result defines it.

    >>> from accord import sweep
    >>> market = sweep("market", periods=1)
    >>> explain_heading(market, "efficiency"), explain_heading(market, "price")
    ('Efficiency is the realised share of the greatest possible surplus.', '')
    """
    title = name_result(result.runs, name)
    if name in list_changes(result.runs):
        return _CHANGE
    if not _find_meaning(result, name):  # the user's own result
        return ""
    if title.words in ("Gain per honest party", "Gain per traitor", "Total gain"):
        is_booked_by_user = "model_seed" in result.runs  # in a society, only the user's code changes `gain`
        return _GAIN if has_traitors(result.runs) and not is_booked_by_user else ""
    if title.words in _MARKET_TOTALS and "periods" in result.runs and result.runs["periods"].max() == 1:
        return ""
    if not has_only_its_name(result.runs, name):
        return _SENTENCES_BY_TITLE.get(title.words, "")
    _, _, clause = define_in_words(result, name).partition(": ")
    return f"“{title.words}”: {clause}" if clause else ""


def define_in_words(result: Result, name: str, *, is_over_time: bool = False) -> str:
    """Return the definition of a result, without code; empty if its title says as much.

    >>> from accord import sweep
    >>> define_in_words(sweep("generals"), "last_decision")
    'Time to the last decision: time of the last decision by an honest party.'
    """
    column = result.columns.get("steps" if is_over_time else "runs", {}).get(name)
    if is_over_time:
        title = name_step_result(result.runs, name)
        meaning = "" if column is None or column.meaning == name else column.meaning
    else:
        title = name_result(result.runs, name)
        meaning = _find_meaning(result, name)
        if not meaning and column is not None and "model_seed" in result.runs:
            meaning = "last value that the model reported in each run"

    clause = _shorten_meaning(meaning).replace("`", "").replace("_", " ")
    if _list_stems(clause) - _list_stems(f"{title.words} {_FILLERS}"):
        return f"{title.words}: {clause}."
    has_final_value = (
        bool(meaning) and name in result.columns["runs"] and name_result(result.runs, name) == title
    )
    return define_in_words(result, name) if is_over_time and has_final_value else ""


def _list_stems(text: str) -> set[str]:
    """Return the beginnings of the words, so that "opinion" and "opinions" count as one."""
    return {word[:5].removesuffix("s") for word in re.findall(r"\w\w+", text.lower())}


def _shorten_meaning(meaning: str) -> str:
    """Return the first clause of a column's description, as it applies to a mean over runs."""
    clause, *special_cases = re.split(r"; |\. (?=[A-Z])", _REFERENCE.sub("", meaning))
    clause = clause.replace(_LEARNERS, "honest non-witness servers")
    clause = _YES_OR_NO.sub(lambda start: f"share of runs {'that are' if start[2] else 'in which'} ", clause)
    for case in special_cases:
        if case.startswith("0 "):  # unlike a missing value, it enters the mean unnoticed
            clause += f" ({case})"
    return clause


def _find_meaning(result: Result, name: str) -> str:
    columns = result.columns["runs"]
    if is_built_in_quantity(result.runs, name) and quantities[name].meaning:
        return _SUCCEEDED if name == "succeeded" else quantities[name].meaning

    if name == "steps" and (event := find_final_event(result.runs)):
        return f"number of steps until {event.meaning}"
    if name in ROLE_GAINS.values() and (side := find_trade_side(result.runs, name)):
        return f"mean gain of the {side}s, including those without a deal"

    if name not in columns and name in TRADE_NAMES:
        name = _choose_trade_column(result.runs, name)
    name = issues(columns).get(name, name)
    column = columns.get(name)
    if column is None or column.meaning == name:
        return _describe_derived_column(result.runs, name)

    part = _PART_OF_COLUMN.match(column.meaning)
    if part and part[1] in columns:
        whole, _, _ = columns[part[1]].meaning.partition("; ")
        return f"{whole}, for {part[2]}"
    return column.meaning


def _choose_trade_column(runs: pd.DataFrame, name: str) -> str:
    """Return the stored column for a name such as `buyer_gain`."""
    by_role = ROLE_GAINS.get(name, "")
    return by_role if by_role in runs.columns and runs[by_role].notna().any() else TRADE_NAMES[name]


def _describe_derived_column(runs: pd.DataFrame, name: str) -> str:
    """Describe a column that accord derives from a user's issues, reporters or classes, and that it cannot declare."""
    if name in issues(runs.columns).values():
        return "agreed value of this issue, as a mean over the unbroken deals"
    if name in list_honest_means(runs):
        return f"final mean of `{name.removeprefix('honest_')}` over the honest agents"
    if find_honest_mean(runs, name):
        return "final mean over all agents, including any traitors"
    if name in list_class_gains(runs):
        return f"mean gain of the honest agents of the class {name.removeprefix('honest_gain_')}"
    return ""
