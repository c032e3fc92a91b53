"""The data of one source, in the same form for a DataCollector and for a dataset of a DataRecorder."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial
from typing import Any, NamedTuple

from ..mesa_bridge.versions import agent_records, collection_times
from .collection_log import SourceNotes
from .collector import Source
from .values import make_storable

__all__ = ["FIRST_VALUE_POSITION", "ID_POSITION", "AgentGroup", "SourceData", "read_collector"]

# A row of an agent has the time, the agent's `unique_id`, and the value of each reporter.
ID_POSITION = 1
FIRST_VALUE_POSITION = 2

type Table = Mapping[Any, list[Any]]


class AgentGroup(NamedTuple):
    """The reporters for all agents or for one type, and the rows of these agents at each time."""

    reporters: Sequence[Any]
    rows_by_time: Mapping[float, Sequence[Sequence[Any]]]
    agent_type: type | None = None


@dataclass
class SourceData:
    """The data of one source. `times` has the time of each value of the model reporters."""

    source: Source
    times: Sequence[float] = ()
    model_values: Mapping[Any, Sequence[Any]] = field(default_factory=dict)
    agent_groups: Sequence[AgentGroup] = ()
    table_readers: Mapping[Any, Callable[[], Table]] = field(default_factory=dict)

    def list_agent_times(self) -> list[float]:
        """Return the times at which the agents were collected, in their order."""
        return sorted({time for group in self.agent_groups for time in group.rows_by_time})


def read_collector(source: Source, notes: SourceNotes) -> SourceData:
    """Return the data of a DataCollector, with the values that they had when they were collected."""
    collector = source.store
    model_values = collector.model_vars
    mesa_times = collection_times(collector)
    has_mesa_times = len(mesa_times) == len(next(iter(model_values.values()), ()))
    tables = getattr(collector, "tables", {})
    return SourceData(
        source,
        mesa_times if has_mesa_times else notes.times,
        model_values,
        [*_read_agent_groups(collector, notes)],
        {table: partial(_read_table, table, notes) for table in tables},
    )


def _read_agent_groups(collector: Any, notes: SourceNotes) -> Iterator[AgentGroup]:
    """Yield the group of the reporters for all agents, and then that for each type."""
    rows_by_time, typed_rows_by_time = agent_records(collector)
    if getattr(collector, "agent_reporters", None):
        yield AgentGroup([*collector.agent_reporters], _prefer_copies(rows_by_time, None, notes))
    for agent_type, reporters in getattr(collector, "agenttype_reporters", {}).items():
        rows_of_type = {
            time: rows[agent_type] for time, rows in typed_rows_by_time.items() if agent_type in rows
        }
        yield AgentGroup([*reporters], _prefer_copies(rows_of_type, agent_type, notes), agent_type)


def _prefer_copies(
    rows_by_time: Mapping[float, Any], agent_type: type | None, notes: SourceNotes
) -> dict[float, Any]:
    return {time: notes.copies.get(time, {}).get(agent_type, rows) for time, rows in rows_by_time.items()}


def _read_table(table: Any, notes: SourceNotes) -> Table:
    """Return the columns of a table in their stored form, with the values that were added."""
    columns: dict[Any, list[Any]] = {}
    for column, values in notes.store.tables[table].items():
        columns[column] = []
        for row, value in enumerate(values):
            added, copy = notes.cells.get((table, column, row), (None, None))
            # a model can edit its tables
            columns[column].append(copy if added is value else make_storable(value))
    return columns
