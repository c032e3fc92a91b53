"""What each result of a table or a figure measures. The words come from the descriptions of the columns."""

import re

import pandas as pd

from ...experiments.frames.columns import VERDICT_PREFIX
from ...experiments.frames.declarations import find_declared_column, find_model_or_base, find_result_rules
from ...experiments.frames.gain_changes import list_changes
from ...experiments.frames.honest_means import find_honest_mean, is_honest_mean
from ...experiments.frames.outcomes import is_property, issues
from ...experiments.frames.trade_names import ROLE_GAINS, TRADE_NAMES, find_trade_side
from ...experiments.result import Result
from ...models.records import has_traitors
from ...models.society.class_gains import list_class_gains
from ..runs.quantities import quantities
from .results import find_final_event, has_only_its_name, is_built_in_quantity, name_result, name_step_result
from .title import Title

__all__ = ["define_in_words", "define_subject", "explain_heading"]

_FILLERS = "a alpha all from have in its number of period that the this to with"
_START_WITHOUT_ARTICLE = re.compile(r"(the|an?|how|if|what|\d+|\w+'s),? ", re.IGNORECASE)
_GAIN = "Gains are computed from true values, not from claims."
_CHANGE = "A change is a party's gain minus its gain in the same run without traitors."


def explain_heading(result: Result, name: str) -> str:
    """Return a sentence for the note of a table; empty if the title of the result defines it.

    >>> from accord import sweep
    >>> market = sweep("market", periods=1)
    >>> explain_heading(market, "efficiency"), explain_heading(market, "price")
    ('Efficiency is the realised share of the greatest possible surplus.', '')
    """
    runs = result.runs
    if name in list_changes(runs):
        return _CHANGE
    if not _find_definition(result, name):  # the user's own result
        return ""

    rules = find_result_rules(runs)
    column = find_declared_column(runs, name)
    if column is not None and column.title and name in rules.true_gains:
        is_booked_by_user = "model_seed" in runs  # in a society, only the user's code changes `gain`
        return _GAIN if has_traitors(runs) and not is_booked_by_user else ""
    if column is not None and column.note:
        return rules.adapt_column(runs, name, column).note
    if column is None and is_built_in_quantity(runs, name) and quantities[name].note:
        return quantities[name].note

    clause = _find_clause(result, name) if has_only_its_name(runs, name) else ""
    return f"“{name_result(runs, name).words}”: {clause}." if clause else ""


def define_in_words(result: Result, name: str, *, is_over_time: bool = False) -> str:
    """Return the definition of a result, without code; empty if its title says as much.

    >>> from accord import sweep
    >>> define_in_words(sweep("generals"), "last_decision")
    'Time to the last decision: time of the last decision by an honest party.'
    """
    clause = _find_step_clause(result, name) if is_over_time else _find_clause(result, name)
    title = name_step_result(result.runs, name) if is_over_time else name_result(result.runs, name)
    return f"{title.words}: {clause}." if clause else ""


def define_subject(result: Result, name: str, *, is_over_time: bool = False) -> str:
    """Return the definition of the only result of a figure, whose caption has just given its title.

    >>> from accord import sweep
    >>> define_subject(sweep("generals"), "last_decision")
    'The figure shows the time of the last decision by an honest party.'
    """
    clause = _find_step_clause(result, name) if is_over_time else _find_clause(result, name)
    if not clause:
        return ""
    article = "" if _START_WITHOUT_ARTICLE.match(clause) else "the "
    return f"The figure shows {article}{clause}."


def _find_step_clause(result: Result, name: str) -> str:
    stored = result.columns.get("steps", {}).get(name)
    if stored is None or stored.meaning == name:
        return ""
    model = find_model_or_base(result.runs)
    declared = stored if model is None else model.step_outcomes.get(name, stored)
    title = name_step_result(result.runs, name)
    if clause := _write_clause(declared.definition or _shorten_meaning(stored.meaning), title):
        return clause
    has_final_value = name in result.columns["runs"] and name_result(result.runs, name) == title
    return _find_clause(result, name) if has_final_value else ""


def _find_clause(result: Result, name: str) -> str:
    """Return the words that define a result of the runs; empty if its title says as much."""
    definition = _find_definition(result, name)
    if not definition and name in result.columns.get("runs", {}) and "model_seed" in result.runs:
        definition = "last value that the model reported in each run"
    return _write_clause(definition, name_result(result.runs, name))


def _write_clause(definition: str, title: Title) -> str:
    """Return a definition without the marks of code; empty if it adds no word to the title."""
    clause = definition.replace("`", "").replace("_", " ")
    return clause if _list_stems(clause) - _list_stems(f"{title.words} {_FILLERS}") else ""


def _list_stems(text: str) -> set[str]:
    """Return the beginnings of the words, so that "opinion" and "opinions" count as one."""
    return {word[:5].removesuffix("s") for word in re.findall(r"\w\w+", text.lower())}


def _shorten_meaning(meaning: str) -> str:
    """Return the default `definition` of a `Column`: the first clause of its meaning, as it applies to a mean."""
    clause, *special_cases = re.split(r"; |\. (?=[A-Z])", meaning)
    if clause.startswith("whether "):
        clause = f"share of runs in which {clause.removeprefix('whether ')}"
    for case in special_cases:
        if case.startswith("0 "):  # unlike a missing value, it enters the mean unnoticed
            clause += f" ({case})"
    return clause


def _find_definition(result: Result, name: str) -> str:
    runs = result.runs
    columns = result.columns["runs"]
    if is_built_in_quantity(runs, name) and quantities[name].meaning:
        return quantities[name].definition or _shorten_meaning(quantities[name].meaning)

    if name == "steps" and (event := find_final_event(runs)):
        return _shorten_meaning(f"number of steps until {event.meaning}")
    if name in ROLE_GAINS.values() and (side := find_trade_side(runs, name)):
        return f"mean gain of the {side}s, including those without a deal"

    if name not in columns and name in TRADE_NAMES:
        name = _choose_trade_column(runs, name)
    name = issues(columns).get(name, name)
    stored = columns.get(name)
    if stored is None or stored.meaning == name:
        return _describe_derived_column(runs, name)
    if is_property(runs, name):
        return _shorten_meaning(f"whether {stored.meaning.removeprefix(VERDICT_PREFIX)}")
    declared = find_declared_column(runs, name) or stored
    return declared.definition or _shorten_meaning(stored.meaning)


def _choose_trade_column(runs: pd.DataFrame, name: str) -> str:
    """Return the stored column for a name such as `buyer_gain`."""
    by_role = ROLE_GAINS.get(name, "")
    return by_role if by_role in runs.columns and runs[by_role].notna().any() else TRADE_NAMES[name]


def _describe_derived_column(runs: pd.DataFrame, name: str) -> str:
    """Describe a column that accord derives from a user's issues, reporters or classes, and that it cannot declare."""
    if name in issues(runs.columns).values():
        return "agreed value of this issue, as a mean over the unbroken deals"
    if is_honest_mean(runs, name):
        return f"final mean of `{name.removeprefix('honest_')}` over the honest agents"
    if find_honest_mean(runs, name):
        return "final mean over all agents, including any traitors"
    if name in list_class_gains(runs):
        return f"mean gain of the honest agents of the class {name.removeprefix('honest_gain_')}"
    return ""
