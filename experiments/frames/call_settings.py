"""The settings of `spread` and `bargain` that the runs of a society have recorded in a hidden column."""

import json
from collections import defaultdict
from collections.abc import Iterable
from typing import Any, NamedTuple

lazy from ..result import Result

__all__ = ["CallSetting", "read_call_settings"]


class CallSetting(NamedTuple):
    """One argument of `spread` or `bargain`, in the runs in which it could matter."""

    values: list[Any]
    """Its distinct values. If they are more than `MAX_VALUES`, the list can be incomplete."""
    is_default: bool
    """Whether some call has omitted it."""


def read_call_settings(*results: Result) -> dict[str, CallSetting]:
    """Return the settings of some results, by names such as "spread.head_start"; none for other models."""
    texts = {text for result in results for text in result._list_call_logs()}
    entries_by_name: defaultdict[str, list[dict[str, Any]]] = defaultdict(list)
    for text in texts:
        for name, entry in json.loads(text).items():
            entries_by_name[name].append(entry)

    return {name: _merge_entries(entries) for name, entries in entries_by_name.items()}


def _merge_entries(entries: list[dict[str, Any]]) -> CallSetting:
    """Return one setting for the entries that several runs have recorded."""
    values = [value for entry in entries for value in entry["values"]]
    is_default = any(entry["is_default"] for entry in entries)
    return CallSetting(_list_distinct_values(values), is_default)


def _list_distinct_values(values: Iterable[Any]) -> list[Any]:
    """Return some values in ascending order, with None first. JSON has turned each price range into a list."""
    distinct = {tuple(value) if isinstance(value, list) else value for value in values}
    return sorted(distinct, key=lambda value: (type(value).__name__, value))
