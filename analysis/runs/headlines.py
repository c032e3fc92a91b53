"""Headlines: the outcomes that the model of a sweep declares as the first ones to show.

Plots, summaries, reports, notebooks and the browser all take them from here.

For example, a market declares its efficiency first. A headline is a stored column, or a *quantity* that is computed
from several columns. If the runs lack it, the next headline takes its place.

The *lead* is the headline that answers the question of a particular sweep, such as the revenue of an auction. Readers
see it first, but it keeps its place among the columns of a DataFrame.

In a sweep with traitors, `traitor_effects` has further results that readers see in place of a headline or before it.
"""

from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

import pandas as pd

from ...experiments.frames.declarations import find_result_rules
from ...experiments.frames.gain_changes import find_change, list_changes
from ...experiments.frames.outcomes import is_cut
from ...experiments.frames.populations import has_turnover
from ...experiments.frames.quantities import UNRESERVED
from ...experiments.result import Result
from ...experiments.user_code.loading import find_known_model
from ...models.agreement import AgreementModel
from ...models.records import has_traitors
from ...models.shares import SHARE
from ...models.society.class_gains import list_class_gains, list_leading_class_gains
from .frames import select_finished_runs
from .outcomes import list_numeric_outcomes, list_properties
from .quantities import quantities
from .reporter_names import is_user_column
from .traitor_effects import (
    add_honest_means,
    advise_on_missing_change,
    drop_misleading_gains,
    list_effect_columns,
    replace_gains_by_changes,
)

__all__ = [
    "Headlines",
    "advise_on_dropped_gain",
    "find_declared_lead",
    "find_frame_headlines",
    "find_headlines",
    "find_model_headlines",
    "find_stable_headlines",
    "find_varying_reporter",
    "list_summary_columns",
]


class Headlines(NamedTuple):
    """The headline outcomes of a sweep.

    Parameters
    ----------
    names
        The columns, properties or quantities, the most important one first.
    note
        Sentences about outcomes that the runs lack; usually empty.
    """

    names: tuple[str, ...]
    note: str = ""


def find_headlines(result: Result, against: Mapping[str, Any] | None = None) -> Headlines:
    """Return the headline outcomes of a sweep, beginning with the lead. `against` is the baseline of a comparison.

    >>> from accord import sweep
    >>> find_headlines(sweep("market", {"periods": 1})).names
    ('efficiency', 'honest_gain', 'price')
    """
    return _show_traitor_effects(result, find_model_headlines(result), against)


def find_model_headlines(result: Result) -> Headlines:
    """Return the model's own headlines, beginning with the lead. They have neither changes nor honest means."""
    names, note = _find_unsorted_headlines(result)
    lead = _find_lead(result, names)
    return Headlines(tuple(sorted(names, key=lambda name: name != lead)), note)


def _show_traitor_effects(
    result: Result, headlines: Headlines, against: Mapping[str, Any] | None
) -> Headlines:
    runs = result.runs
    with_changes = replace_gains_by_changes(_drop_near_duplicates(headlines.names, runs), runs, against)
    names = drop_misleading_gains(with_changes, runs, against)
    advice = advise_on_dropped_gain(with_changes, runs, against)
    return Headlines(tuple(add_honest_means(names, runs)), f"{headlines.note} {advice}".strip())


def _drop_near_duplicates(names: tuple[str, ...], runs: pd.DataFrame) -> tuple[str, ...]:
    originals = find_result_rules(runs).near_duplicates
    return tuple(name for name in names if originals.get(name) != names[0])


def advise_on_dropped_gain(
    names: list[str], runs: pd.DataFrame, against: Mapping[str, Any] | None = None
) -> str:
    """Return how to get the effect on honest parties if a summary drops their gain from some results; usually empty."""
    if drop_misleading_gains(names, runs, against) == names:
        return ""
    if "traitors" not in runs.columns and SHARE not in runs.columns:  # the traitors are named instead
        return ""
    advice = advise_on_missing_change(runs, "honest_change")
    return f"To see the effect on honest parties, {advice}." if advice else ""


def _find_lead(result: Result, names: tuple[str, ...]) -> str | None:
    is_mesa_model = "model_seed" in result.runs.columns
    if is_mesa_model and not result.manifest["plan"].get("headlines"):
        return find_varying_reporter(result.runs, result.factors, names)

    model_class = find_known_model(result.model)
    return None if model_class is None else find_declared_lead(model_class, select_finished_runs(result.runs))


def find_declared_lead(model_class: type[AgreementModel], runs: pd.DataFrame) -> str | None:
    """Return the lead that a model chooses for its finished runs; None for its first headline."""
    return None if runs.empty or _has_replaced_headlines(model_class) else model_class.choose_lead(runs)


def find_varying_reporter(runs: pd.DataFrame, factors: Iterable[str], names: Iterable[str]) -> str | None:
    """Skip the reporters that end at the same value in all compared settings, as the number of infected can.

    A reporter that only counts the steps is skipped if the limit has cut some runs, because it then shows this limit.
    """
    compares_settings = any(runs[factor].nunique(dropna=False) > 1 for factor in factors)
    if not compares_settings:
        return None
    reporters = [name for name in names if name in runs.columns and name != "steps"]
    return next(
        (name for name in reporters if runs[name].nunique() > 1 and not _is_cut_clock(runs, name)), None
    )


def _is_cut_clock(runs: pd.DataFrame, name: str) -> bool:
    finished = select_finished_runs(runs)
    if "steps" not in finished.columns or finished[name].dtype.kind not in "iuf":
        return False
    return (finished[name] - finished["steps"]).nunique() == 1 and bool(is_cut(finished).any())


def _has_replaced_headlines(model_class: type[AgreementModel]) -> bool:
    """Return whether a subclass declares other headlines than those for which its `choose_lead` was written."""
    owner = next(base for base in model_class.__mro__ if "choose_lead" in vars(base))
    return model_class.headlines != getattr(owner, "headlines", model_class.headlines)


def find_frame_headlines(result: Result, against: Mapping[str, Any] | None = None) -> Headlines:
    """Return the outcomes of `find_headlines` in the order of a frame's columns."""
    return _show_traitor_effects(result, _find_unsorted_headlines(result), against)


def find_stable_headlines(result: Result) -> Headlines:
    """Return the outcomes with which a DataFrame begins. They are the same for any number of traitors and of classes.

    Nothing replaces the gains, and no honest mean is inserted.
    """
    return _find_unsorted_headlines(result, appends_class_gains=True)


def list_summary_columns(result: Result) -> list[str]:
    """Return the results in the DataFrame of a default summary. The effects of traitors come last."""
    runs = result.runs
    names = find_stable_headlines(result).names
    if not has_traitors(runs):
        return list(names)

    shown_to_readers = set(find_frame_headlines(result).names)
    changes_of_gains = {find_change(runs, name) for name in names}
    wanted = shown_to_readers | changes_of_gains
    effects = [name for name in list_effect_columns(runs) if name in wanted and runs[name].count()]
    return list(dict.fromkeys([*names, *effects]))


def _find_unsorted_headlines(result: Result, *, appends_class_gains: bool = False) -> Headlines:
    """Return the headline outcomes in the order in which the model declares them.

    Without a declaration, these are the model's columns with numbers. An outcome is left out if no run has a value,
    such as the gain of traitors in a sweep without any.

    In a society with several classes, the gains of the classes replace `honest_gain`. With `appends_class_gains`,
    they come last instead.
    """
    declared = _list_declared_names(result)
    lacking = [name for name in declared if not _is_available(result, name)]
    available = [name for name in declared if name not in lacking]
    usable = [name for name in available if not _is_taken_by_reporter(result, name)]

    names = usable or _choose_default_names(result)
    class_gains = [] if usable else list_leading_class_gains(result.runs)
    if class_gains and appends_class_gains:
        names = [*names, *class_gains]
    elif class_gains:
        place = names.index("honest_gain") if "honest_gain" in names else 0
        others = [name for name in names if name != "honest_gain"]
        names = [*others[:place], *class_gains, *others[place:]]

    empty_columns = _find_empty_columns(result, names)
    names_with_values = [name for name in names if name not in empty_columns]
    if names_with_values:  # if all columns are empty, they all stay
        names = names_with_values
    listed = ", ".join(f"`{name}`" for name in lacking)
    note = f"These runs lack the result {listed}, so the next one is shown." if lacking else ""
    return Headlines(tuple(names), note)


def _list_declared_names(result: Result) -> list[str]:
    """Return the headlines that the model declares. If its class is not loaded, return those that the sweep stored."""
    model_class = find_known_model(result.model)
    if model_class is None:
        return list(result.manifest["plan"].get("headlines", ()))
    return list(model_class.headlines_of(result.runs))


def _find_empty_columns(result: Result, names: Iterable[str]) -> set[str]:
    """Return the names that are stored columns without any values.

    A computed quantity never counts as empty, because a share of inconclusive runs can still be shown as a range.
    """
    runs = result.runs
    stored = result.columns["runs"].keys() & runs.columns
    return {name for name in names if name in stored and runs[name].count() == 0}


def _is_available(result: Result, name: str) -> bool:
    """Return whether an outcome is stored, or can be computed from the stored columns."""
    stored = result.columns["runs"]
    if name in stored:
        return True
    return name in quantities and all(column in stored for column in quantities[name].needs)


def _choose_default_names(result: Result) -> list[str]:
    """Return the outcomes with numbers, then the properties (such as agreement), and then the number of steps."""
    stored = result.columns["runs"]
    effects = set(list_effect_columns(result.runs))
    numeric = [name for name in list_numeric_outcomes(result) if name not in effects]
    is_society = "model_seed" in stored and "traitor_nodes" in stored  # a Mesa model with traitors
    if is_society:
        numeric = _order_society_results(result, numeric)
    numeric.remove("steps")  # it belongs after the properties

    names = [*numeric, *list_properties(result)]
    # constant steps say nothing, as in a model that always runs to its step limit
    has_constant_steps = result.runs["steps"].nunique() <= 1
    if numeric and has_constant_steps:
        return names
    return [*names, "steps"]


def _is_taken_by_reporter(result: Result, name: str) -> bool:
    """Return whether a value that the user's code reports has replaced the quantity of the same name.

    For example, if agents report their own `final_error`, this name no longer means the model's headline.
    """
    if name not in UNRESERVED:  # the few quantities whose names a reporter may take
        return False
    stored = result.columns["runs"]
    if not quantities[name].fits_columns(stored):
        return False  # these runs have no such quantity, so the headline means the model's own column
    if name in stored:
        return is_user_column(stored, name)
    # the values that agents report are in the frame of parties, even if the runs have no column with their mean
    return is_user_column(result.columns.get("parties", {}), name)


def _order_society_results(result: Result, names: list[str]) -> list[str]:
    """Put the gains first, or drop them if they and their changes are all zero. Drop `nodes` and `edges`.

    If agents join or leave, the gains come last, because they also show how long the agents have stayed.
    """
    gains = ["honest_gain", "traitor_gain"]
    excluded = {*gains, *list_class_gains(result.runs), "nodes", "edges"}
    others = [name for name in names if name not in excluded]
    has_gains = result.runs.filter([*gains, *list_changes(result.runs)]).fillna(0).to_numpy().any()
    if not has_gains:
        return others
    return [*others, *gains] if has_turnover(result) else [*gains, *others]
