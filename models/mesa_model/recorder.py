"""The data of a DataRecorder. Each of its datasets is a source of its own.

A recorder stores the state of a time only when the next time begins, and a program is meant to call `finalise` after
the run. accord reads the present state in the same way, but does not add it to the recorder.
"""

from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from itertools import chain
from typing import Any

import numpy as np
lazy from mesa.experimental import data_collection

from .collection_log import SourceNotes
from .collector import Source
from .dict_columns import spell_key
from .source_data import AgentGroup, SourceData
from .values import make_storable

__all__ = ["read_recorder"]

type _Rows = Sequence[Mapping[str, Any]]


def read_recorder(source: Source, notes: SourceNotes) -> Iterator[SourceData]:
    """Yield the data of each dataset of a recorder."""
    for name in source.store.configs:
        place = source._replace(name=str(spell_key(name)))
        dataset = source.store.registry.datasets.get(name)
        present = _read_present_data(dataset)
        if isinstance(dataset, data_collection.TableDataSet):  # each snapshot repeats all earlier rows
            rows = notes.copy_new_rows(name, present or [])
            yield SourceData(place, table_readers={name: partial(_build_table, dataset.fields, rows)})
            continue

        rows_by_time = _read_rows(source.store, name, present, notes)
        first_rows = [rows[0] for rows in rows_by_time.values() if rows]
        fields = [*dict.fromkeys(chain.from_iterable(first_rows))]
        if isinstance(dataset, data_collection.AgentDataSet):
            yield SourceData(place, agent_groups=[_build_agent_group(rows_by_time, fields, "unique_id")])
        elif isinstance(dataset, data_collection.NumpyAgentDataSet):
            yield SourceData(place, agent_groups=[_build_agent_group(rows_by_time, fields, "agent_id")])
        elif isinstance(dataset, data_collection.ModelDataSet) or isinstance(present, dict):
            values = {field: [rows[-1].get(field) for rows in rows_by_time.values()] for field in fields}
            yield SourceData(place, [*rows_by_time], values)
        else:  # a dataset of the user's own class
            rows = [{**row, "time": time} for time, rows in rows_by_time.items() for row in rows]
            yield SourceData(place, table_readers={name: partial(_build_table, [*fields, "time"], rows)})


def _read_present_data(dataset: Any) -> Any:
    """Return the present data of a dataset; None if the model has closed or removed it."""
    try:
        return None if dataset is None else dataset.data
    except RuntimeError:
        return None


def _read_rows(recorder: Any, name: str, present: Any, notes: SourceNotes) -> dict[float, _Rows]:
    """Return the rows of a dataset at each time. A dataset of the model has one row for each of its snapshots."""
    now = recorder.model.time
    stored = _read_stored_rows(recorder, name)
    # the file of a recorder can also have the later times of another run
    rows_by_time: dict[float, _Rows] = {
        time: notes.copies.get(time, {}).get(name, stored[time]) for time in sorted(stored) if time <= now
    }

    config = recorder.configs[name]
    if not config.enabled or now < config.start_time:
        return rows_by_time
    if isinstance(present, dict):
        rows_by_time[now] = [present]
    elif isinstance(present, list):
        rows_by_time[now] = present
    elif isinstance(present, np.ndarray) and stored:
        agent_ids = recorder.registry.datasets[name].agent_ids.tolist()
        fields = [*next(iter(stored.values()))[0]]
        rows_by_time[now] = [
            dict(zip(fields, (agent_id, *values), strict=True))
            for agent_id, values in zip(agent_ids, present.tolist(), strict=True)
        ]
    return rows_by_time


def _read_stored_rows(recorder: Any, name: str) -> Mapping[float, _Rows]:
    if isinstance(recorder, data_collection.DataRecorder):  # its DataFrame would take longer than most runs
        snapshots = dict(recorder.storage[name].blocks)
        if all(isinstance(data, dict | list) for data in snapshots.values()):
            return {time: [data] if isinstance(data, dict) else data for time, data in snapshots.items()}

    rows_by_time: dict[float, list[Mapping[str, Any]]] = {}
    for row in recorder.get_table_dataframe(name).to_dict("records"):
        rows_by_time.setdefault(float(row.pop("time")), []).append(row)
    return rows_by_time


def _build_agent_group(
    rows_by_time: Mapping[float, _Rows], fields: Sequence[str], id_field: str
) -> AgentGroup:
    reporters = [field for field in fields if field != id_field]
    return AgentGroup(reporters, _AgentRows(rows_by_time, [id_field, *reporters]))


class _AgentRows(Mapping[float, Sequence[Sequence[Any]]]):
    """The rows of a dataset in the form of a DataCollector. They are converted on demand, as few are usually read."""

    def __init__(self, rows_by_time: Mapping[float, _Rows], fields: Sequence[str]) -> None:
        self._rows_by_time = rows_by_time
        self._fields = fields

    def __getitem__(self, time: float) -> list[tuple[Any, ...]]:
        return [(time, *map(row.get, self._fields)) for row in self._rows_by_time[time]]

    def __iter__(self) -> Iterator[float]:
        return iter(self._rows_by_time)

    def __len__(self) -> int:
        return len(self._rows_by_time)


def _build_table(fields: Sequence[str], rows: _Rows) -> dict[str, list[Any]]:
    return {field: [make_storable(row.get(field)) for row in rows] for field in fields}
