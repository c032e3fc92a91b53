"""Plain frames: the tables of a sweep in the form that `Result.to_pandas` documents."""

from collections.abc import Mapping
from typing import TypedDict

import pandas as pd

from ..core.columns import choose_unused_column_names
from ..core.errors import InputError, UnknownNameError
from ..core.frame_types import AnySeries
from ..experiments.folders.file_names import FRAMES
from ..experiments.frames.trade_names import add_trade_names
from ..experiments.result import Result
from ..models.catalogue import models
from ..models.records import Detail, has_traitors
from .runs.final_parties import has_trajectories, select_final_parties
from .runs.flags import is_flag
from .runs.frames import select_last_steps
from .runs.headlines import find_stable_headlines
from .runs.level_names import name_levels
from .runs.nodes import build_nodes_frame, has_nodes_table
from .runs.traitor_effects import list_effect_columns
from .statistics.carried_steps import carry_steps
from .vocabulary.factor_labels import factor_labels

__all__ = ["build_frame", "build_summary_frame", "describe_plain_factor", "label_factor"]


class PlainFactor(TypedDict):
    """The form of a factor in plain frames. It is a dict because pandas saves the `attrs` of a summary as JSON."""

    name: str
    labels: dict[str, str]
    """The category for each cell of a summary, in the order of the categories; empty for numbers."""


def build_frame(result: Result, table: str, *, carry: bool) -> pd.DataFrame:
    """Return a table of a sweep with its factors, in plain types. A selection has the columns of its sweep."""
    table = "parties" if table == "agents" else table
    whole = result._find_whole()
    headlines = _list_headline_columns(whole)
    frame = _join_factors(result, whole, table, headlines, carry=carry)
    result._report_failures_once()
    if table == "runs":
        all_runs = frame if whole is result else _join_factors(whole, whole, table, headlines, carry=carry)
        # a trade has the column `price` even if no deal was honoured
        further = {*add_trade_names(whole.runs).columns} - {*whole.runs.columns}
        declared = set(whole.manifest["plan"].get("headlines", ()))
        if not has_traitors(whole.runs):
            declared.discard("traitor_gain")  # otherwise, `dropna()` would drop every run
        kept = {*_drop_empty_columns(all_runs).columns, *further, *declared, *headlines}
        return frame.reindex(columns=[name for name in all_runs.columns if name in kept])
    if _means_computed_nodes(result, table):  # `traitor_distance` stays even if no run has traitors
        return frame
    if whole is result:
        return _drop_empty_columns(frame)
    return frame.drop(columns=_find_columns_empty_in_sweep(whole, table, frame))


def _means_computed_nodes(result: Result, table: str) -> bool:
    """Return whether a name means accord's table of nodes. A recorded table of a DataCollector takes precedence."""
    if table != "nodes" or not has_nodes_table(result):
        return False
    return "tables" not in result.manifest["plan"]["record"] or table not in result.tables


def _list_headline_columns(result: Result) -> list[str]:
    """Return the columns with the numbers of the headline results."""
    return [
        f"{name}_held" if f"{name}_held" in result.runs else name
        for name in find_stable_headlines(result).names
    ]


def _drop_empty_columns(frame: pd.DataFrame) -> pd.DataFrame:
    return frame.dropna(axis=1, how="all") if len(frame) else frame


def _find_columns_empty_in_sweep(whole: Result, table: str, selected: pd.DataFrame) -> list[str]:
    """Return the columns of a selection's table that have no values in the other runs either."""
    empty = [name for name in selected.columns if selected[name].isna().all()]
    if not empty or table not in FRAMES:
        return []

    # the table with all its columns may not fit in memory
    rows = whole._read_frame(table, columns={"run", "step", *empty})
    if rows.empty:
        return []
    if table == "parties" and not has_trajectories(whole):
        rows = select_last_steps(rows)
    return [name for name in empty if name in rows and rows[name].isna().all()]


def _join_factors(
    result: Result, whole: Result, table: str, headlines: list[str], *, carry: bool
) -> pd.DataFrame:
    """Return a table with its factors and all its columns. The `headlines` of the `whole` sweep come first."""
    runs = result.runs
    factors = pd.DataFrame(
        {name: label_factor(result, name, runs[name]) for name in result.factors}, index=runs.index
    )
    renamed = _find_plain_names(result)
    factors = _rename_columns(factors, renamed)
    first = headlines
    is_nodes = _means_computed_nodes(result, table)
    last = list_effect_columns(runs) if table in ("runs", "steps") else []

    if table == "runs":
        runs = add_trade_names(runs)
        copies = ["witnesses"] if result._has_witnesses_alias else []
        rows = _rename_witnesses(runs.drop(columns=[*result.factors, *copies], errors="ignore"))
        rows = _rename_columns(rows, renamed)
    else:
        rows = carry_steps(result, carry=carry) if table == "steps" else _read_table(result, table)
        places = pd.Index(runs["run"]).get_indexer(pd.Index(rows["run"]))
        factors = factors.assign(replicate=runs["replicate"]).iloc[places].set_axis(rows.index)
        first = [] if is_nodes else ["run", "step", *first]

    names = dict.fromkeys(name for name in (*first, *rows.columns) if name in rows.columns)
    order = sorted(names, key=lambda name: name in last and name not in first)
    is_of_collector = table == "nodes" and not is_nodes
    flags = {name for name in order if not is_of_collector and is_flag(whole, table, name)}
    rows = pd.DataFrame(
        {name: _simplify_type(rows[name], keeps_truth=name in flags) for name in order}, copy=False
    )
    if table == "deals" and "outcome" in rows and not pd.api.types.is_numeric_dtype(rows["outcome"]):
        rows = rows.rename(columns={"outcome": "outcome_text"})  # in markets, the outcome is a price
    rows = _rename_columns(rows, choose_unused_column_names([*rows.columns], [*factors.columns], "_recorded"))
    return pd.concat([factors, rows], axis=1)


def _rename_columns(frame: pd.DataFrame, names: Mapping[str, str]) -> pd.DataFrame:
    """Return a frame with new names. Most frames need none, and pandas would take long to find that out."""
    has_new_names = any(old != new and old in frame for old, new in names.items())
    return frame.rename(columns=names) if has_new_names else frame


def describe_plain_factor(result: Result, factor: str, column: str) -> PlainFactor:
    """Return how the column of a factor in a summary becomes that of `build_frame`."""
    levels = result.runs[factor].drop_duplicates()
    plain = label_factor(result, factor, levels)

    labels = {}
    if isinstance(plain.dtype, pd.CategoricalDtype):
        plain = plain.dropna().sort_values()
        cells = name_levels(result, factor, levels).loc[plain.index]
        labels = dict(zip(cells, plain, strict=True))
    return PlainFactor(name=_find_plain_names(result).get(column, column), labels=labels)


def build_summary_frame(summary: pd.DataFrame, factors: Mapping[str, PlainFactor]) -> pd.DataFrame:
    """Return a summary as a plain frame, whose factors have the same form as in `build_frame`."""
    frame = pd.DataFrame(summary, copy=True)
    if indexed := [name for name in factors if name in frame.index.names and name not in frame]:
        frame = frame.reset_index(indexed)

    for name, factor in factors.items():
        if name not in frame:
            continue
        if factor["labels"]:
            texts = pd.Series([factor["labels"].get(cell, cell) for cell in frame[name]], index=frame.index)
            frame[name] = _convert_to_categories(texts, [*factor["labels"].values()])
        else:
            frame[name] = _simplify_type(frame[name], keeps_truth=True)
    return frame.rename(columns={name: factor["name"] for name, factor in factors.items()})


def label_factor(result: Result, factor: str, column: AnySeries) -> AnySeries:
    """Return the column of a factor: numbers, or categories in the user's words and order."""
    typed = result._levels.get_labels(factor)
    if result._levels.get_names(factor):
        texts, order = name_levels(result, factor, column), [*typed.values()]
    elif pd.api.types.is_numeric_dtype(column):
        return _simplify_type(column, keeps_truth=True)
    else:
        labels = factor_labels(result, factor) | typed
        texts = column.map(lambda cell: labels.get(cell, cell))
        # only the typed order has the control in its place, but it lacks the levels that were objects
        order = [*(typed if len(typed) == len(labels) else labels).values()]

    return _convert_to_categories(texts, order)


def _convert_to_categories(texts: AnySeries, order: list[str]) -> AnySeries:
    """Return texts as ordered categories. Texts that the order lacks come last."""
    categories = [*dict.fromkeys([*order, *texts.dropna().unique()])]
    return texts.astype(pd.CategoricalDtype(categories, ordered=True)).cat.remove_unused_categories()


def _simplify_type(column: AnySeries, *, keeps_truth: bool) -> AnySeries:
    """Return a column without the nullable types of pandas, and with 1 and 0 for true and false.

    With `keeps_truth`, booleans stay booleans. They are nullable only if values are missing.
    """
    if keeps_truth and column.dtype.kind == "b":
        return column if column.hasnans else column.astype(bool)
    if column.dtype.kind not in "bif" or column.dtype in ("float64", "int64"):
        return column
    return column.astype("float64") if column.hasnans or column.dtype.kind == "f" else column.astype("int64")


def _rename_witnesses(runs: pd.DataFrame) -> pd.DataFrame:
    """Return the runs with the name `affected` for the verdict's list of parties, which precedes `vacuous`."""
    names = [*runs.columns]
    if "vacuous" not in names or names[names.index("vacuous") - 1] != "witnesses":
        return runs
    if "affected" in names:  # a result of the user keeps the name that it has in summaries
        return runs.rename(columns={"witnesses": "affected_parties"})
    return runs.rename(columns={"witnesses": "affected"})


def _read_table(result: Result, table: str) -> pd.DataFrame:
    """Return a recorded table of the model, the table of nodes, or a table of a Mesa model's DataCollector."""
    if _means_computed_nodes(result, table):
        return build_nodes_frame(result)
    if table == "parties" and not has_trajectories(result):
        return select_final_parties(result)

    known = [name for name in result.columns if name != Detail.TABLES]
    if table in (*known, "answers"):
        rows: pd.DataFrame = getattr(result, table)
        return rows

    is_recorded = "tables" in result.manifest["plan"]["record"]
    own = result.tables if is_recorded else {}
    if table in [*own]:
        return own[table]

    computed = ["nodes"] if has_nodes_table(result) else []
    error: InputError = UnknownNameError("table", table, [*known, "agents", *computed, *own])
    if table == "nodes":
        error = InputError(
            "the table 'nodes' needs a model with the column traitor_nodes, such as a core model or a Society",
            "use the table 'agents' for the recorded values",
        )
    if "tables" in result.columns and not is_recorded:
        raise InputError(
            str(error), "for a table of the DataCollector, repeat the sweep with record=('tables',)"
        )
    raise error


def _find_plain_names(result: Result) -> Mapping[str, str]:
    """Return the new names of a built-in model's columns whose name has another type in other models."""
    model = models.get(result.model)
    return {} if model is None else model.result_rules.plain_names
