"""Plain frames: the tables of a sweep in the form that `Result.to_pandas` documents."""

import os
from typing import Any

import numpy as np
import pandas as pd

from ..core.errors import InputError, UnknownNameError
from ..experiments.frames.outcomes import is_ok, is_stopped
from ..experiments.result import Result
from ..models.records import free_names
from .runs.headlines import headlines
from .runs.level_names import name_levels
from .statistics.endings import at_steps
from .sweep_plots.factor_labels import factor_labels

__all__ = ["build_frame"]

_RENAMED = {
    "dispatch": {"events": "grid_events"},
    "legislature": {"proposer": "proposer_node"},
    "optimisation": {"loss": "loss_function"},
    "treaty": {"deal": "deal_number"},
}
"""New names for the columns whose name has another type in other models, by model."""
_BYTES_PER_CELL = 24  # a number, and two copies of it while the frame is built
_USUAL_MEMORY = 16 * 2**30  # bytes, for systems that do not report their memory


def build_frame(result: Result, table: str, *, carry: bool) -> pd.DataFrame:
    """Return a table of a sweep with its factors, in plain types."""
    runs = result.runs
    factors = pd.DataFrame({name: _label_factor(result, name) for name in result.factors}, index=runs.index)
    renamed = _RENAMED.get(result.model, {})
    factors = factors.rename(columns=renamed)
    first = [f"{name}_held" if f"{name}_held" in runs else name for name in headlines(result).names]

    if table == "runs":
        rows = _rename_witnesses(runs.drop(columns=[*result.factors])).rename(columns=renamed)
    else:
        rows = _carry_steps(result, carry=carry) if table == "steps" else _read_table(result, table)
        places = pd.Index(runs["run"]).get_indexer(pd.Index(rows["run"]))
        factors = factors.assign(replicate=runs["replicate"]).iloc[places].set_axis(rows.index)
        first = ["run", "step", *first]

    order = dict.fromkeys(name for name in (*first, *rows.columns) if name in rows.columns)
    rows = pd.DataFrame({name: _simplify_type(rows[name]) for name in order}, copy=False)
    if table == "deals" and "outcome" in rows and not pd.api.types.is_numeric_dtype(rows["outcome"]):
        rows = rows.rename(columns={"outcome": "outcome_text"})  # in markets, the outcome is a price
    rows = rows.rename(columns=free_names([*rows.columns], [*factors.columns], "_recorded"))
    frame = pd.concat([factors, rows], axis=1)
    return frame.dropna(axis=1, how="all") if len(frame) else frame


def _label_factor(result: Result, factor: str) -> "pd.Series[Any]":
    """Return the column of a factor: numbers, or categories in the user's words and order."""
    column = result.runs[factor]
    typed = result._find_words(factor, "typed")
    if result._find_words(factor):
        texts, order = name_levels(result, factor, column), [*typed.values()]
    elif pd.api.types.is_numeric_dtype(column):
        return column if column.dtype == bool else _simplify_type(column)
    else:
        labels = factor_labels(result, factor) | typed
        texts = column.map(lambda cell: labels.get(cell, cell))
        # only the typed order has the control in its place, but it lacks the levels that were objects
        order = [*(typed if len(typed) == len(labels) else labels).values()]

    categories = [*dict.fromkeys([*order, *texts.dropna().unique()])]
    return texts.astype(pd.CategoricalDtype(categories, ordered=True)).cat.remove_unused_categories()


def _simplify_type(column: "pd.Series[Any]") -> "pd.Series[Any]":
    """Return a column without the nullable types of pandas, and with 1 and 0 for true and false."""
    if column.name == "carried" or column.dtype.kind not in "bif":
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
    """Return a recorded table of the model, or a table of a Mesa model's DataCollector."""
    known = [name for name in result.columns if name != "tables"]
    if table in (*known, "agents", "answers"):
        rows: pd.DataFrame = getattr(result, "parties" if table == "agents" else table)
        return rows

    is_recorded = "tables" in result.manifest["plan"]["record"]
    own = result.tables if is_recorded else {}
    if table in [*own]:
        return own[table]
    error = UnknownNameError("table", table, [*known, "agents", *own])
    if "tables" in result.columns and not is_recorded:
        raise InputError(
            f"{error}; for a table of the DataCollector, repeat the sweep with record=('tables',)"
        )
    raise error


def _carry_steps(result: Result, *, carry: bool) -> pd.DataFrame:
    """Return the steps with the column `carried`, and with the rows in which a run keeps an earlier state."""
    recorded, runs = result.steps_with([]), result.runs
    every = np.sort(recorded["step"].unique())
    count = len(recorded)
    if carry:
        ended = runs["run"][is_ok(runs) & ~is_stopped(runs)]
        count += len(ended) * len(every) - int(recorded["run"].isin(ended).sum())
    _require_memory(count, len(result.columns["steps"]) + len(result.factors), carry=carry)

    steps = result.steps.rename(columns={"carried": "carried_recorded"})
    if not carry or steps.empty:
        return steps.assign(carried=False)

    # the rule of the plots, applied to the numbers of the rows, says which row stands for each run and step
    sources = at_steps(recorded.assign(row=np.arange(len(recorded))), runs, "row", every).to_numpy()

    # after the limit of a setting, only its fastest runs would have rows, so its curve ends there
    last = runs["run"].map(recorded.groupby("run")["step"].max())
    settings = runs["run"] // result.replicates
    has_limit = is_stopped(runs).groupby(settings).transform("any")
    ends = last.groupby(settings).transform("max").where(has_limit, np.inf).to_numpy()

    is_known = ~np.isnan(sources) & (every <= ends[:, np.newaxis])
    rows: pd.DataFrame = steps.iloc[sources[is_known].astype(np.intp)].reset_index(drop=True)
    times = every[is_known.nonzero()[1]]
    return rows.assign(step=times, carried=rows["step"] != times)


def _require_memory(rows: int, columns: int, *, carry: bool) -> None:
    """Raise InputError if a frame of steps would not fit in the memory of this computer."""
    memory = (
        os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE") if hasattr(os, "sysconf") else _USUAL_MEMORY
    )
    needed = rows * columns * _BYTES_PER_CELL
    if needed > memory:
        option = ", or leave out the rows of ended runs with carry=False" if carry else ""
        raise InputError(
            f"the steps would have {rows:,} rows and need about {needed / 1e9:.0f} GB, which do not fit in memory; "
            f"choose fewer runs with result.select(...){option}"
        )
