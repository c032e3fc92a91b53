"""The titles of results: the columns of runs and steps, and the quantities that accord derives from them."""

from collections.abc import Sequence

import pandas as pd

from ...core.columns import Column
from ...experiments.frames.column_owners import is_column_of_accord, is_issue_column
from ...experiments.frames.gain_changes import list_changes
from ...experiments.frames.honest_means import is_honest_mean
from ...experiments.frames.outcomes import (
    find_deal_counts,
    find_quantity,
    is_property,
    issues,
    separate_violation_steps,
)
from ...experiments.frames.quantities import UNRESERVED
from ...experiments.frames.trade_names import ROLE_GAINS, find_trade_side
from ...models.agreement import USAGE
from ...models.deals.party_gains import CHANGES
from ...models.mesa_model.deal_records import TOTALS
from ...models.society.class_gains import list_class_gains
from ...models.verdict import AGREEMENT_VIOLATION_STEP, Property
from ..labels import heading
from ..runs.quantities import quantities
from .factors import find_declaring_model
from .title import Title, lower_first_word, read_title, write_own_name

__all__ = [
    "SHARE_OF_RUNS",
    "find_final_event",
    "has_only_its_name",
    "is_built_in_quantity",
    "name_column",
    "name_mean",
    "name_property",
    "name_result",
    "name_share_of_runs",
    "name_step_result",
    "name_time",
]

SHARE_OF_RUNS = "share of runs"
"""The unit of the mean of a result that is true or false in each run."""

_UNNAMED_UNITS = ("", "1", "value", "utility", "opinion")


def name_result(runs: pd.DataFrame, name: str) -> Title:
    """Return the title of a result that has one value for each run.

    >>> from accord import sweep
    >>> runs = sweep("servers", commands=1).runs
    >>> str(name_result(runs, "latency_median")), str(name_result(runs, "agreement"))
    ('Median latency (rounds)', 'Agreement held (share of runs)')
    """
    model = find_declaring_model(runs)
    if side := find_trade_side(runs, name):
        title = Title(f"Gain per {side}" if name in ROLE_GAINS.values() else f"Gain of the {side}")
    elif model is not None and name in model.outcomes:
        title = name_column(name, model.result_rules.adapt_column(runs, name, model.outcomes[name]))
    else:
        known = (
            _name_verdict(runs, name) or _name_derived_result(runs, name) or _name_added_column(runs, name)
        )
        title = known or write_own_name(name)
    is_true_or_false = name in runs and runs[name].dtype.kind == "b"
    return name_share_of_runs(title) if is_true_or_false else title


def name_mean(title: Title) -> str:
    """Return the words for the mean of a result within a sentence.

    >>> held = Title("Validity held", SHARE_OF_RUNS, kind_of_runs="in which validity held")
    >>> name_mean(held), name_mean(Title("Median latency", "rounds"))
    ('share of runs in which validity held', 'median latency')
    """
    if title.unit != SHARE_OF_RUNS:
        return title.phrase
    kind_of_runs = title.kind_of_runs or f"with “{title.words}”"
    return f"{SHARE_OF_RUNS} {kind_of_runs}"


def has_only_its_name(runs: pd.DataFrame, name: str) -> bool:
    """Return whether nobody has chosen words for a result, so that its title need not be a noun."""
    model = find_declaring_model(runs)
    if model is not None and name in model.outcomes and model.outcomes[name].title:
        return False
    return name_result(runs, name).words == write_own_name(name).words


def name_share_of_runs(title: Title) -> Title:
    """Return the title of the mean of a result that is true or false."""
    return title if title.words.startswith("Share") else title._replace(unit=SHARE_OF_RUNS)


def name_step_result(runs: pd.DataFrame, name: str) -> Title:
    """Return the title of a result that is recorded over time. As a final value, it can have another one."""
    model = find_declaring_model(runs)
    if model is not None and name in model.step_outcomes:
        return name_column(name, model.step_outcomes[name])
    return name_result(runs, name)


def name_time(runs: pd.DataFrame) -> Title:
    """Return the title of an axis with the steps, such as "Round"."""
    model = find_declaring_model(runs)
    return Title("Step" if model is None else model.step_noun.capitalize())


def is_built_in_quantity(runs: pd.DataFrame | Sequence[str], name: str) -> bool:
    """Return whether a result is one of accord's `quantities`, given the runs or only the names of their columns."""
    if name not in quantities or name not in runs:
        return name in quantities
    if not all(needed in runs for needed in quantities[name].needs):
        return False
    # Users' reporters may take only a few built-in names. `find_quantity` tells them apart by their values.
    if name in UNRESERVED and isinstance(runs, pd.DataFrame):
        return find_quantity(runs, name) is not None
    return True


def find_final_event(runs: pd.DataFrame) -> Property | None:
    """Return the termination that ends all complete runs, if the model has a word for it, such as "Convergence"."""
    model = find_declaring_model(runs)
    if model is None or not is_property(runs, "termination") or runs["termination"].isin(["violated"]).any():
        return None
    titled = {known.name: known for known in model.properties if known.title}
    return titled.get("termination")


def _name_time_unit(runs: pd.DataFrame) -> str:
    return f"{name_time(runs).phrase}s"


def name_column(name: str, column: Column) -> Title:
    """Return the declared title, or else the column's name with its unit."""
    if column.title:
        return read_title(column.title)._replace(kind_of_runs=column.kind_of_runs)
    is_unit_named = not {column.unit, column.unit.removesuffix("s")}.isdisjoint(name.split("_"))
    is_count = "number of" in column.meaning or is_unit_named
    if is_count or column.unit in (*_UNNAMED_UNITS, name):
        return write_own_name(name)
    return write_own_name(name)._replace(unit="monetary units" if column.unit == "money" else column.unit)


def name_property(runs: pd.DataFrame, name: str) -> Title:
    """Return the title of a property itself, such as "Agreement"."""
    model = find_declaring_model(runs)
    declared = {} if model is None else {known.name: known.title for known in model.properties}
    return Title(declared.get(name) or heading(name))


def _name_verdict(runs: pd.DataFrame, name: str) -> Title | None:
    """Return the title of a property, or of the step of its verdict; None for other results."""
    if name == AGREEMENT_VIOLATION_STEP and is_property(runs, "agreement"):
        return Title("Time to the violation of agreement", _name_time_unit(runs))
    judged = name if is_property(runs, name) else name.removesuffix("_held").removesuffix("_step")
    if not is_property(runs, judged):
        return None
    model = find_declaring_model(runs)
    properties = () if model is None else model.properties
    timed = {known.name for known in properties if known.times_success}
    title = name_property(runs, judged)
    if name == f"{judged}_step":
        is_time_to_success = judged == "termination" or judged in timed
        dated_verdicts = separate_violation_steps(runs).dropna(subset=name)[judged]
        if is_time_to_success and not dated_verdicts.isin(["violated"]).any():
            return Title(f"Time to {title.phrase}", _name_time_unit(runs))
        return Title(f"Time to the verdict on {title.phrase}", _name_time_unit(runs))
    return Title(f"{title.words} held", SHARE_OF_RUNS, kind_of_runs=f"in which {title.phrase} held")


def _name_derived_result(runs: pd.DataFrame, name: str) -> Title | None:
    """Return the title of a result that accord adds to the declared ones; None for other results."""
    if is_built_in_quantity(runs, name):
        quantity = quantities[name]
        plain_title = Title(quantity.title, SHARE_OF_RUNS if quantity.is_share else "")
        title = read_title(quantity.mean_title) if quantity.mean_title else plain_title
        return title._replace(kind_of_runs=quantity.kind_of_runs)

    if name in list_changes(runs):
        side, _, group = name.partition("_change_")
        if not group:
            return read_title(CHANGES[name].title)
        adjective = "honest" if side == "honest" else "traitorous"
        return Title(f"Change in gain per {adjective} {group.replace('_', ' ')}")
    if name in list_class_gains(runs):
        return Title(f"Gain per honest {name.removeprefix('honest_gain_').replace('_', ' ')}")
    if is_honest_mean(runs, name):
        reporter = write_own_name(name.removeprefix("honest_"))
        return reporter._replace(words=f"{reporter.words} (honest agents)")

    stored = issues(runs.columns).get(name, name)
    if is_issue_column(runs, stored):
        return Title(f"Agreed {write_own_name(stored.removeprefix('issue_')).phrase}")
    if name in ROLE_GAINS and is_column_of_accord(runs, name):
        return Title(f"Gain per {name.removesuffix('_gain')}")
    return None


def _name_added_column(runs: pd.DataFrame, name: str) -> Title | None:
    """Return the title of a column that accord records although no model declares it; None for other columns."""
    if name == "steps":
        goal = find_final_event(runs)
        words = "Duration of a run" if goal is None else f"Time to {lower_first_word(goal.title)}"
        return Title(words, _name_time_unit(runs))
    if name == "seconds":
        return Title("Computing time per run", "seconds")

    total = name.removesuffix("_of_deals")  # a total gets this ending if a reporter has its name
    if total in TOTALS and find_deal_counts(runs.columns):
        return None if f"{name}_of_deals" in runs else Title(TOTALS[total])

    if not is_column_of_accord(runs, name):
        return None
    if name in USAGE:
        return read_title(USAGE[name].title)
    return Title("Number of traitors" if name == "traitors" else heading(name))
