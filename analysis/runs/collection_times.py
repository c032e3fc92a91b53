"""The values of a Mesa model by the time of their collection.

If a model collects data in events, the column `step` of its frames counts the collections too. Row 5 of one run can
then be at time 1.25, and row 5 of another at time 4. Such runs must be compared by time, and each value holds until the
next collection of its run.
"""

from itertools import chain

import pandas as pd

from ...core.errors import InputError
from ...core.frame_types import FloatSeries
from ...experiments.result import Result
from .reporter_names import find_clock_column, list_model_reporters

__all__ = ["find_event_clock", "has_time_in_steps", "index_by_time", "list_collections"]

_DECIMALS = 9  # Mesa adds up intervals, and ten times 0.1 is then 0.9999999999999999


def list_collections(result: Result, steps: pd.DataFrame, name: str) -> pd.DataFrame:
    """Return the run and the step of each collection of a reporter, whose values are in `steps`.

    The means of agents have rows only for their collections, whereas a model reporter has a row for each step. If it
    has no value there but another reporter has one, it has returned None, and the step counts as a collection. This
    holds only within one source of data, such as a DataCollector, because each source has its own times.
    """
    if not steps[name].hasnans:
        return steps[["run", "step"]]
    reporters = list_model_reporters(result)
    sources = result._list_sources()
    if name not in reporters:
        return (steps.dropna(subset=name) if sources else steps)[["run", "step"]]
    if sources:
        same_source = {name, *chain.from_iterable(source for source in sources if name in source)}
        reporters = [reporter for reporter in reporters if reporter in same_source]
    reports = result.steps_with(reporters)
    return reports.loc[reports[reporters].notna().any(axis=1), ["run", "step"]]


def find_event_clock(result: Result) -> str | None:
    """Return the column with Mesa's time if a run has collected data between its steps, and otherwise None."""
    clock = find_clock_column(result)
    if clock is None:
        return None
    if result._has_collected_in_events():
        return clock

    # older folders do not record this, so only their times can show it
    times = _read_times(result, clock)
    if clock in result.columns.get("steps", ()):  # an event can end a run before its last step is complete
        times = times[times["run"].duplicated(keep="last")]
    has_fractions = (times["time"] % 1 > 0).any()
    # After a warm-up in the constructor, the time is ahead of the steps. Without events, this lead is constant.
    lead = times["time"] - times["step"]
    has_changing_lead = (lead.groupby(times["run"]).nunique() > 1).any()
    return clock if has_fractions or has_changing_lead else None


def has_time_in_steps(result: Result, clock: str) -> bool:
    """Return whether a column of times only repeats the numbers of the steps."""
    if clock == "step":
        return True
    times = _read_times(result, clock).dropna()
    return bool((times["time"] == times["step"]).all())


def index_by_time(result: Result, steps: pd.DataFrame, name: str, clock: str) -> pd.DataFrame:
    """Return the collections of a column of `steps`, with their times in place of the steps.

    The columns are `run`, `step`, `value` and `collected_at`, which equals `step`. Each run has one more row, which
    carries its last collection to its end.
    """
    times = _read_times(result, clock).dropna()
    if (times.groupby("run")["time"].diff() < 0).any():
        raise InputError(
            f"{clock} decreases during a run, so it cannot be the horizontal axis", 'use x="step" instead'
        )

    values = steps[["run", "step"]].assign(value=steps[name].astype(float))
    if name in list_model_reporters(result) or name not in result.columns.get("steps", ()):
        values = values.merge(list_collections(result, steps, name))
    else:  # the honest means of a society have a row for each step
        values = values.dropna()
    values = values.merge(times)
    collections = values.assign(step=values["time"], collected_at=values["time"]).drop(columns="time")

    end_times = times.groupby("run")["time"].max()
    if clock == find_clock_column(result):  # a frame can end with the last collection
        step_counts = result.runs.set_index("run")["steps"].astype(float)
        for bound in (step_counts, result._find_end_times()):
            if bound is not None:
                end_times = end_times.clip(lower=bound.reindex(end_times.index))
    return _add_end_rows(result, collections, name, end_times)


def _add_end_rows(
    result: Result, collections: pd.DataFrame, name: str, end_times: FloatSeries
) -> pd.DataFrame:
    """Return the collections with rows that carry the last value of each run to its end."""
    runs = result.runs.set_index("run")
    last_rows = collections.drop_duplicates("run", keep="last")
    rows = [collections]
    if name in runs and name not in result.columns.get("steps", ()):
        # Agents that have died out leave no rows and no final mean, so their last mean must not hold any longer.
        is_extinct = last_rows["run"].map(runs[name]).isna()
        last_rows = last_rows.assign(value=last_rows["value"].mask(is_extinct))
        rows.append(last_rows[is_extinct].assign(step=last_rows["step"][is_extinct] + 10.0**-_DECIMALS))
    end_rows = last_rows.assign(step=last_rows["run"].map(end_times))
    rows.append(end_rows[end_rows["step"] > end_rows["collected_at"]])
    return pd.concat(rows).sort_values(["run", "step"], kind="stable", ignore_index=True)


def _read_times(result: Result, clock: str) -> pd.DataFrame:
    """Return the `time` of each run and step that was recorded, from the frame of steps or else from the parties."""
    has_steps = clock in result.columns.get("steps", ())
    frame = result.steps_with([clock]) if has_steps else result.parties.drop_duplicates(["run", "step"])
    return frame[["run", "step"]].assign(time=frame[clock].astype(float).round(_DECIMALS))
