"""Up to version 0.15.0, accord kept its copies of collected values inside the user's DataCollector."""

from typing import Any

from ..mesa_bridge.versions import agent_records
lazy from ..mesa_model.collection_log import SourceNotes

__all__ = ["_Records", "move_snapshots"]


class _Records(list[Any]):
    """The rows of the agents at one time, with their copy."""

    snapshot: list[Any] | None = None


def move_snapshots(notes: SourceNotes, collections_in_constructor: int) -> None:
    """Move what accord has kept in a collector to the notes on it."""
    attributes = vars(notes.store)
    notes.cells = attributes.pop("_snapshots_of_accord", {})
    notes.has_events = attributes.pop("_outside_steps_of_accord", 0) > collections_in_constructor

    rows_by_time, typed_rows_by_time = agent_records(notes.store)
    for time in {*rows_by_time, *typed_rows_by_time}:
        for agent_type, rows in {None: rows_by_time.get(time), **typed_rows_by_time.get(time, {})}.items():
            if isinstance(rows, _Records) and rows.snapshot:
                notes.copies.setdefault(time, {})[agent_type] = rows.snapshot
