"""What a run must know about a model's data, but Mesa does not keep: when they were collected, and what they were then.

A DataCollector copies the values of its reporters, except for the tuples of agents. It does not copy those of tables,
and a DataRecorder copies nothing. A list that the model changes later would then show its last state at every step.

A model can collect data in its constructor, or change a list later in the same step. accord therefore wraps the methods
that receive data. The wrappers act only inside `CollectionLog.watch`, and write only to this log.
"""

from collections.abc import Callable, Collection, Iterable, Sequence
from contextlib import AbstractContextManager
from contextvars import ContextVar
from copy import copy
from dataclasses import dataclass, field
from functools import cache, wraps
from itertools import chain
from operator import is_
from typing import Any

import mesa
lazy from mesa.experimental import data_collection

from ..mesa_bridge.clock import is_in_step
from ..mesa_bridge.versions import agent_records, has_replaced_step, wrap_storing_of_recorders
from ..records import Detail
from .dict_columns import is_dict_of_numbers
from .values import SCALARS, make_storable

__all__ = ["CollectionLog", "SourceNotes"]

_WATCH: ContextVar[tuple[CollectionLog, Collection[str]] | None] = ContextVar("watch", default=None)


@dataclass
class SourceNotes:
    """The notes on one DataCollector or DataRecorder.

    Attributes
    ----------
    times
        The time of each value of the model reporters. Mesa's times no longer fit if a model deletes some values.
    has_events
        Whether data were collected outside the method `step`. The times do not show this if they are whole.
    copies
        Data with values that can change, by time, and then by the type of agents (None for all) or by the dataset.
    rows
        The copies of the rows of a recorder's tables, by dataset.
    cells
        Each value of a table that can change, with its copy, by table, column and row.
    """

    store: Any
    times: list[float] = field(default_factory=list)
    latest_values: Sequence[Any] = ()
    has_events: bool = False
    copies: dict[float, dict[Any, Any]] = field(default_factory=dict)
    rows: dict[str, list[dict[str, Any]]] = field(default_factory=dict)
    cells: dict[tuple[Any, Any, int], tuple[Any, Any]] = field(default_factory=dict)

    def note_values(self, time: float) -> None:
        """Note that each model reporter has just received a value."""
        self.times.append(time)
        self.latest_values = self._read_latest_values()

    def align_times(self, now: float) -> None:
        """Keep one time for each value, even if the model has added or deleted values without `collect`."""
        count = len(next(iter(getattr(self.store, "model_vars", {}).values()), ()))
        surplus = len(self.times) - count
        if not surplus:
            return
        latest_values = self._read_latest_values()
        if surplus < 0:
            self.times += [now] * -surplus
        elif all(map(is_, latest_values, self.latest_values, strict=False)):  # the oldest values have gone
            del self.times[:surplus]
        else:
            del self.times[count:]
        self.latest_values = latest_values

    def _read_latest_values(self) -> list[Any]:
        return [values[-1] for values in self.store.model_vars.values() if values]

    def copy_agent_tuples(self, time: float, *, keeps_all: bool) -> None:
        """Copy the tuples in the latest rows of the agents. Only the first and the latest copies may be needed."""
        rows_by_time, typed_rows_by_time = agent_records(self.store)
        rows_by_type = {None: rows_by_time.get(time, ()), **typed_rows_by_time.get(time, {})}
        if not keeps_all and len(self.copies) > 1 and time not in self.copies:
            self.copies.popitem()
        copies = {}
        for agent_type, rows in rows_by_type.items():
            if _have_tuples(rows):
                copies[agent_type] = [(*row[:2], *map(_copy_tuple, row[2:])) for row in rows]
        self.copies[time] = copies

    def copy_table_row(self, table: Any) -> None:
        """Copy the values in the last row of a table that can change."""
        for column, values in self.store.tables[table].items():
            if type(values[-1]) not in SCALARS:
                self.cells[table, column, len(values) - 1] = values[-1], make_storable(values[-1])

    def copy_new_rows(self, name: str, rows: Sequence[dict[str, Any]]) -> Sequence[dict[str, Any]]:
        """Copy the rows that were added to a recorder's table, and return the copies of all its rows."""
        copies = self.rows.setdefault(name, [])
        if len(rows) < len(copies):  # the model has deleted rows
            copies.clear()
        copies += [{key: make_storable(value) for key, value in row.items()} for row in rows[len(copies) :]]
        return copies

    def copy_dataset(self, name: str, time: float, data: Any) -> None:
        """Copy the data of a recorder's dataset, a dict or a list of dicts, if any of its values can change."""
        if isinstance(self.store.registry.datasets[name], data_collection.TableDataSet):
            self.copy_new_rows(name, data)
            return
        rows = [data] if isinstance(data, dict) else data
        self.copies.get(time, {}).pop(name, None)  # the later snapshot of a time counts
        if not isinstance(rows, list) or not {*map(type, rows)} <= {dict}:
            return
        if not {*map(type, chain.from_iterable(map(dict.values, rows)))} <= SCALARS:
            copies = [{key: _copy_value(value) for key, value in row.items()} for row in rows]
            self.copies.setdefault(time, {})[name] = copies


class CollectionLog:
    """The notes on all sources of data of one run."""

    def __init__(self) -> None:
        self._notes: dict[int, SourceNotes] = {}  # by the `id` of the collector or recorder
        self.has_new_sources = False

    def __getstate__(self) -> dict[str, Any]:
        return {**vars(self), "_notes": self.list_notes()}

    def __setstate__(self, state: dict[str, Any]) -> None:
        vars(self).update(state, _notes={id(notes.store): notes for notes in state["_notes"]})

    def watch(self, record: Collection[str]) -> AbstractContextManager[object]:
        """Note the data that are collected in a block. Values are copied if they belong to the details in `record`."""
        _wrap_mesa()
        return _WATCH.set((self, record))

    def get_notes(self, store: object) -> SourceNotes:
        """Return the notes on a collector or a recorder."""
        notes = self._notes.get(id(store))
        if notes is None:
            notes = self._notes[id(store)] = SourceNotes(store)
            self.has_new_sources = True
        return notes

    def list_notes(self) -> list[SourceNotes]:
        """Return the notes on all sources."""
        return [*self._notes.values()]

    def keep_only(self, stores: Iterable[object]) -> None:
        """Forget all other sources, such as a collector that the model has replaced, or that of an inner model."""
        self._notes = {id(store): self.get_notes(store) for store in stores}
        self.has_new_sources = False

    def align_times(self, now: float) -> None:
        """Give the present time to all values that have none."""
        for notes in self._notes.values():
            notes.align_times(now)


@cache
def _wrap_mesa() -> None:
    collect = mesa.DataCollector.collect
    add_table_row = mesa.DataCollector.add_table_row

    @wraps(collect)
    def collect_and_note(self: Any, model: mesa.Model) -> None:
        collect(self, model)
        if watch := _WATCH.get():
            log, record = watch
            _note_collection(log.get_notes(self), model, record)

    @wraps(add_table_row)
    def add_and_note(self: Any, table_name: Any, *values: Any, **named: Any) -> None:
        add_table_row(self, table_name, *values, **named)
        if watch := _WATCH.get():
            log, record = watch
            if Detail.TABLES in record:
                log.get_notes(self).copy_table_row(table_name)

    for name, wrapper in {"collect": collect_and_note, "add_table_row": add_and_note}.items():
        setattr(mesa.DataCollector, name, wrapper)
    wrap_storing_of_recorders(_wrap_storing)


def _wrap_storing(store: Callable[..., None]) -> Callable[..., None]:
    @wraps(store)
    def store_and_note(self: Any, dataset_name: str, time: float, data: Any) -> None:
        store(self, dataset_name, time, data)
        if watch := _WATCH.get():
            log, _ = watch
            log.get_notes(self).copy_dataset(dataset_name, time, data)

    return store_and_note


def _note_collection(notes: SourceNotes, model: mesa.Model, record: Collection[str]) -> None:
    time = model.time
    if notes.store.model_vars:
        notes.note_values(time)
    if not notes.has_events and isinstance(model, mesa.Model):
        notes.has_events = not is_in_step(model) and not has_replaced_step(model)

    keeps_all = Detail.TRAJECTORIES in record
    has_agents = notes.store.agent_reporters or notes.store.agenttype_reporters
    if has_agents and (keeps_all or Detail.PARTIES in record):
        notes.copy_agent_tuples(time, keeps_all=keeps_all)
        if hasattr(model, "_note_present_traitors"):  # it is a society
            model._note_present_traitors()


def _have_tuples(rows: Iterable[Sequence[Any]]) -> bool:
    kinds = {*map(type, chain.from_iterable(rows))}
    return any(issubclass(kind, tuple) for kind in kinds)


def _copy_tuple(value: Any) -> Any:
    return make_storable(value) if isinstance(value, tuple) else value


def _copy_value(value: Any) -> Any:
    """Return a value in its stored form, or as a dict if it can have a column for each key."""
    return copy(value) if is_dict_of_numbers(value) else make_storable(value)
