"""The data that a Mesa model has collected, as columns of the frames `steps`, `parties` and `tables`.

The first two belong to the same *moments*: the start of the run, the end of each step, and each other time at
which the model has collected data. The column `step` numbers the moments. If the model collects data only in its steps,
this is the number of the step. If a model collects data twice at the same time, the later values count, as in Mesa.
"""

import json
from bisect import bisect_left
from collections import deque
from collections.abc import Collection, Iterator, Mapping, Sequence
from itertools import chain
from operator import itemgetter
from typing import Any

import mesa
import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...core.errors import InputError
from ..mesa_bridge.versions import MODELS_HAVE_TIME, agent_records, collection_times
from ..records import choose_unused_column_names
from .snapshots import agents_then, column_then
from .values import make_storable, values_to_column

__all__ = ["Collected"]

Columns = dict[str, NDArray[Any]]

_REPORTED = "_reported"
_KEYS = ("step", "party")
_CHANGEABLE = (list, set, dict, deque, np.ndarray)
_SAME = 1e-9
"""Times that differ by less are equal. Mesa adds up intervals, and ten times 0.1 is then 0.9999999999999999."""


class Collected:
    """The data that a Mesa model has collected so far. `simulator` runs the model, or is None.

    `taken` has the names of other columns. The column of a reporter with such a name ends in `_reported`.
    """

    def __init__(self, model: mesa.Model, simulator: Any, taken: Collection[str]) -> None:
        self._model = model
        self._simulator = simulator
        self._taken = taken
        self._ends: list[float] = []  # the times of the start and of the end of each step
        # Mesa 3.3 does not store the times at which a model collects data, so accord notes them after each event
        self._seen: Any = None  # the latest DataCollector
        self._noted: list[float] = []  # the time of each value of the model reporters
        self._agents: dict[float, Any] = {}  # the records of `agent_reporters`, by time
        self._kinds: dict[float, Any] = {}  # those of `agenttype_reporters`
        self.end_step()

    def end_step(self) -> None:
        """Note that the model has made a step, or that it was created."""
        time: float = len(self._ends)
        if MODELS_HAVE_TIME:
            time = self._model.time
        elif self._simulator is not None:
            time = self._simulator.time
        self.note(time)
        self._ends.append(time)

    def note(self, time: float) -> None:
        """Note that the model may have collected data at the given time."""
        collector = self._collector
        # the data of a DataCollector that the model has replaced does not count
        if collector is not self._seen:
            self._seen, self._noted, self._agents, self._kinds = collector, [], {}, {}
        count = len(next(iter(_values(collector).values()), ()))
        if count < len(self._noted):  # the model has deleted its data
            self._noted.clear()
        self._noted += [time] * (count - len(self._noted))
        if MODELS_HAVE_TIME:
            return
        for noted, records in zip((self._agents, self._kinds), agent_records(collector), strict=True):
            latest = next(reversed(records.values()), None)
            if latest is not next(reversed(noted.values()), None):
                noted[time] = latest

    def last(self) -> dict[str, Any]:
        """Return the last value of each model reporter."""
        names = self._names
        return {
            names[name]: make_storable(values[-1]) if values else None
            for name, values in _values(self._collector).items()
        }

    def means(self, without: Collection[int] = ()) -> dict[str, float]:
        """Return the mean of each agent reporter with numbers, over the agents at the last moment with data.

        The agents whose `unique_id` is in `without` do not count.
        """
        last = max((time for _, records in self._agent_data() for time in records), default=0.0)
        means = {}
        for name, values in self._agents_at({0: last}).items():
            column = values_to_column([*values.values()])
            if column.dtype.kind not in "biuf":
                continue
            if without:
                column = column[np.array([agent not in without for _, agent in values], dtype=bool)]
            with np.errstate(all="ignore"):
                means[name] = float(pd.Series(column).mean())
        return means

    def means_by_moment(self, names: Collection[str], without: Collection[int]) -> Columns:
        """Return the means of some agent reporters at each moment, without the agents with the given `unique_id`.

        A mean is NaN at a moment without data. Values that are not numbers count as missing.
        """
        times, moment_of_time = self._moments()
        columns = self._names
        totals = {name: np.zeros(len(times)) for name in names}
        counts = {name: np.zeros(len(times)) for name in names}
        for reporters, records in self._agent_data():
            rows_by_moment = {moment_of_time[time]: rows for time, rows in records.items()}
            rows = [*chain.from_iterable(rows_by_moment.values())]
            sizes = np.array([*map(len, rows_by_moment.values())], dtype=np.intp)
            moments = np.repeat(np.array([*rows_by_moment], dtype=np.intp), sizes)
            is_counted = np.ones(len(rows), dtype=bool)
            if without:
                is_counted = ~np.isin([*map(itemgetter(1), rows)], [*without])

            for place, reporter in enumerate(reporters, 2):
                if columns[reporter] in names:
                    values = _convert_to_numbers([*map(itemgetter(place), rows)])
                    is_known = is_counted & ~np.isnan(values)
                    name = columns[reporter]
                    with np.errstate(all="ignore"):
                        totals[name] += np.bincount(moments[is_known], values[is_known], len(times))
                    counts[name] += np.bincount(moments[is_known], minlength=len(times))
        with np.errstate(all="ignore"):
            return {name: totals[name] / counts[name] for name in names}

    def list_reporter_columns(self) -> list[str]:
        """Return the columns of all reporters, of the model and of its agents."""
        return [*self._names.values()]

    def by_step(self) -> Columns:
        """Return the model reporters with one value for each step: the latest one that was collected in it."""
        size = len(self._ends)
        return {"step": np.arange(size), **self._reported([*map(self._step_at, self._times)], size)}

    def agents_by_step(self, steps: Collection[int]) -> "dict[str, pd.Series[Any]]":
        """Return the latest values of each agent reporter in some steps, with the index (`step`, `party`).

        Collections are left out, because the model may have changed them since.
        """
        times = sorted(time for _, records in self._agent_data() for time in records)
        latest = {self._step_at(time): time for time in times}
        reports = self._agents_at({step: latest[step] for step in steps if step in latest})
        return {
            name: pd.Series(
                values_to_column([*values.values()]), pd.MultiIndex.from_tuples(values, names=_KEYS)
            )
            for name, values in reports.items()
            if not any(issubclass(kind, _CHANGEABLE) for kind in {*map(type, values.values())})
        }

    def steps(self) -> Columns:
        """Return the columns of the frame `steps`, with one row for each moment."""
        times, numbers = self._moments()
        return {
            "step": np.arange(len(times)),
            **self._timed(times),
            **self._reported([numbers[time] for time in self._times], len(times)),
        }

    def parties(self, *, every: bool) -> Columns:
        """Return the columns of the frame `parties`, at the first and the last moment with data, or at every moment."""
        times, numbers = self._moments()
        parts = [
            (reporters, {numbers[time]: agents_then(rows) for time, rows in records.items()})
            for reporters, records in self._agent_data()
        ]
        if not parts:
            return {}
        moments = sorted({moment for _, records in parts for moment in records})
        columns: dict[str, list[Any]] = {name: [] for reporters, _ in parts for name in reporters}
        steps: list[int] = []
        agents: list[Any] = []
        for moment in moments if every else sorted({*moments[:1], *moments[-1:]}):
            collected = [(reporters, records[moment]) for reporters, records in parts if moment in records]
            present = dict.fromkeys(record[1] for _, records in collected for record in records)
            steps += [moment] * len(present)
            agents += present
            for name, column in columns.items():
                at = {
                    record[1]: record[2 + reporters.index(name)]
                    for reporters, records in collected
                    if name in reporters
                    for record in records
                }
                column += map(at.get, present)
        names = self._names
        return {
            "step": np.array(steps, dtype=np.int64),
            **self._timed([times[step] for step in steps]),
            "party": np.array(agents, dtype=None if agents else np.int64),
            **{names[name]: values_to_column(column) for name, column in columns.items()},
        }

    def tables(self) -> Columns:
        """Return the columns of the frame `tables`, with one row for each table.

        Tables differ in their columns, so each one is stored as a text. JSON keeps the types of the values.
        """
        collector = self._collector
        tables = getattr(collector, "tables", {})
        texts = [
            json.dumps({text: column_then(collector, table, name) for name, text in _texts(columns).items()})
            for table, columns in tables.items()
        ]
        return {
            "table": np.array([*_texts(tables).values()], dtype=object),
            "columns": np.array(texts, dtype=object),
        }

    @property
    def _collector(self) -> Any:
        """The DataCollector of the model: its attribute `datacollector`, or else the only one; None without one."""
        named = getattr(self._model, "datacollector", None)
        if named is not None:
            return named
        own = {
            name: value for name, value in vars(self._model).items() if isinstance(value, mesa.DataCollector)
        }
        if len({*map(id, own.values())}) > 1:
            raise InputError(
                f"{type(self._model).__name__} has several DataCollectors: {', '.join(own)}; assign the one that "
                "accord reads to self.datacollector"
            )
        return next(iter(own.values()), None)

    @property
    def _names(self) -> dict[Any, str]:
        """The column of each reporter."""
        texts = _texts(
            [*_values(self._collector), *(name for names, _ in self._agent_data() for name in names)]
        )
        columns = choose_unused_column_names(texts.values(), self._taken, _REPORTED)
        return {name: columns[text] for name, text in texts.items()}

    @property
    def _times(self) -> Sequence[float]:
        """The time of each value of the model reporters."""
        times = collection_times(self._collector)
        return times if len(times) == len(self._noted) else self._noted

    def _moments(self) -> tuple[list[float], dict[float, int]]:
        """Return the time of each moment, and the number of the moment that each time belongs to."""
        collected = (time for _, records in self._agent_data() for time in records)
        times: list[float] = []
        numbers = {}
        for time in sorted({*self._ends, *self._times, *collected}):
            if times and time - times[-1] < _SAME:
                times[-1] = time
            else:
                times.append(time)
            numbers[time] = len(times) - 1
        return times, numbers

    def _agent_data(self) -> Iterator[tuple[list[str], Mapping[float, Any]]]:
        """Yield groups of agent reporters, and the records that they collected at each time."""
        collector = self._collector
        agents, kinds = agent_records(collector) if MODELS_HAVE_TIME else (self._agents, self._kinds)
        if getattr(collector, "agent_reporters", None):
            yield [*collector.agent_reporters], agents
        for kind, reporters in getattr(collector, "agenttype_reporters", {}).items():
            yield [*reporters], {time: by_kind[kind] for time, by_kind in kinds.items() if kind in by_kind}

    def _step_at(self, time: float) -> int:
        """Return the step to which a time belongs."""
        return min(bisect_left(self._ends, time - _SAME), len(self._ends) - 1)

    def _agents_at(self, times: Mapping[int, float]) -> dict[str, dict[tuple[int, Any], Any]]:
        """Return the values of each agent reporter at some times, by the key of the time and by `unique_id`."""
        names = self._names
        reports: dict[str, dict[tuple[int, Any], Any]] = {}
        for reporters, records in self._agent_data():
            rows = [((key, row[1]), row) for key, time in times.items() for row in records.get(time, ())]
            for place, name in enumerate(reporters, 2):
                reports.setdefault(names[name], {}).update({at: row[place] for at, row in rows})
        return reports

    def _timed(self, times: Sequence[float]) -> Columns:
        """Return the column `time`. It is missing if neither the model nor a simulator has a time."""
        if not MODELS_HAVE_TIME and self._simulator is None:
            return {}
        taken = {*self._taken, *self._names.values()}
        name = (
            choose_unused_column_names(["mesa_time"], taken, "_")["mesa_time"] if "time" in taken else "time"
        )
        return {name: np.array(times, dtype=np.float64)}

    def _reported(self, places: Sequence[int], size: int) -> Columns:
        """Return a column for each model reporter, with its values at the given places. Later values replace others."""
        columns = {}
        names = self._names
        for name, values in _values(self._collector).items():
            if values:
                at = dict(zip(places, values, strict=False))
                columns[names[name]] = values_to_column([at.get(place) for place in range(size)])
        return columns


def _convert_to_numbers(values: Sequence[Any]) -> NDArray[np.float64]:
    """Return reported values as floats, with NaN for those that are not numbers."""
    column = values_to_column(values)
    if column.dtype.kind not in "biuf":
        column = np.array([value if isinstance(value, int | float) else np.nan for value in column])
    return column.astype(np.float64)


def _values(collector: Any) -> Mapping[str, list[Any]]:
    """Return the collected values of each model reporter."""
    values: Mapping[str, list[Any]] = getattr(collector, "model_vars", {})
    return values


def _texts(names: Collection[Any]) -> dict[Any, str]:
    """Return a different text for each name. Names can be other objects, such as the number 1 next to the text "1"."""
    texts = {name: str(name) for name in names}
    used = {name for name in names if isinstance(name, str)}
    for name in [key for key in texts if not isinstance(key, str)]:
        texts[name] = choose_unused_column_names([str(name)], used, _REPORTED)[str(name)]
        used.add(texts[name])
    return texts
