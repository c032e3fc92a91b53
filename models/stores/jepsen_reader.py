"""Jepsen: read the history of a real system, as Jepsen [1]_ and similar tests record it.

A history is a list of events in the order in which they happened, as JSON or as EDN. The file can also have one event
in each line. The lines of Jepsen's log are a history as well. Each operation has two events: it is invoked, and later
it completes. The keys of an event are described in docs/exploration.md.

References
----------
.. [1] K. Kingsbury, "Jepsen: a framework for distributed systems verification",
       https://github.com/jepsen-io/jepsen.
"""

import re
from collections.abc import Hashable, Iterable, Mapping, Sequence
from itertools import pairwise
from logging import getLogger
from math import inf
from pathlib import Path
from typing import Any, Final, NamedTuple

from ...core.errors import InputError, quote_value, shorten_text
from .. import files
from .edn import read_edn
from .histories import Access, Operation

__all__ = ["operations", "read_history"]

_LOG = getLogger(__name__)
_LIMITS: Final = {"": (256 * 2**20, "a part of the history")}
_TYPES = ("invoke", "ok", "fail", "info")
_OPERATIONS = (*Access, "txn")
_NEEDED = ("process", "type", "f")
_NEMESIS = "nemesis"
_LOGGED = re.compile(r"(?:.* )?(\S+)\s+:(invoke|ok|fail|info)\s+:(\S+)(.*)")
"""A line of Jepsen's log or of its file history.txt: the process, the type, f and the value."""


def read_history(path: Path | str, *, keyed: bool = False) -> list[Operation]:
    """Read a file with a history. See `operations` for the parameters and errors.

    A history without operations is an error, because its check would check nothing.
    """
    file = files.checked_path(str(path), _LIMITS, suffix="")
    events = _events(file, files.text(file))
    try:
        found = operations(events, keyed=keyed)
    except InputError as error:
        raise InputError(f"{file}: {error}") from None
    except RecursionError:
        raise InputError(f"{file}: a value is nested too deeply", "use fewer levels of brackets") from None
    if not found:
        raise InputError(
            f"{file}: there is nothing to check, because no operation took effect in the {len(events)} events",
            "record the reads and writes of the clients",
        )
    times = [event["time"] for event in events if isinstance(event.get("time"), int | float)]
    if "index" not in events[0] and any(later < earlier for earlier, later in pairwise(times)):
        _LOG.warning(
            "%s: the events are not in the order of their times; their order in the file counts", file
        )
    return found


def _events(file: Path, text: str) -> list[Any]:
    """Return the events in a text: one list, or one event after the other."""
    try:
        if re.search(r'"type"\s*:', text):
            values = files.json_values(file, text)
        elif ":type" in text:
            values = read_edn(text)
        else:
            values = [_parse_log_line(line) for line in text.splitlines() if line.strip()]
            if not values:
                raise ValueError("it has no events")
    except InputError:
        raise
    except ValueError as error:
        raise InputError(
            f"{file} is not a history: {shorten_text(error)}",
            f"write a list of events with the keys {', '.join(_NEEDED)} and value, as JSON or as EDN",
        ) from None
    return values[0] if len(values) == 1 and isinstance(values[0], list) else values


def _parse_log_line(line: str) -> dict[str, Any]:
    """Return the event in a line of a log. The value of a failure is an error, and not needed."""
    event = _LOGGED.fullmatch(line)
    if event is None:
        raise ValueError(f"{quote_value(line)} is not an event")
    values = read_edn(event[4]) if event[2] in ("invoke", "ok") else []
    return {"process": event[1], "type": event[2], "f": event[3], "value": next(iter(values), None)}


def operations(events: Sequence[Any], *, keyed: bool = False) -> list[Operation]:
    """Return the operations of a history. The numbers of the events, from 1, are the times.

    With `keyed`, each value is a list of a key and a value, as ``jepsen.independent`` writes it.

    Raises
    ------
    InputError
        If an event is invalid. The message has its number.

    Examples
    --------
    >>> found = operations([
    ...     {"process": 0, "type": "invoke", "f": "write", "value": 3},
    ...     {"process": 0, "type": "ok", "f": "write", "value": 3},
    ... ])
    >>> print(found[0])
    client 0 write register = 3 in [1, 2]
    """
    processes = [_process(number, event) for number, event in enumerate(events, 1)]
    clients = _clients(processes)
    open_: dict[int | str, _Step] = {}
    found: list[Operation] = []
    last_index = -inf
    for number, (process, event) in enumerate(zip(processes, events, strict=True), 1):
        if isinstance(index := event.get("index"), int):
            if index <= last_index:
                raise InputError(
                    f"event {number}: index={index} must be greater than {last_index}",
                    "sort the events by their index",
                )
            last_index = index
        if process == _NEMESIS:
            continue
        if event["f"] not in _OPERATIONS:
            raise InputError(
                f"event {number}: f={quote_value(event['f'])} is unknown",
                f"use one of {', '.join(_OPERATIONS)}, or the "
                f"process {_NEMESIS} for events that are not operations",
            )
        kind, first = event["type"], open_.pop(process, None)
        if kind == "invoke":
            if first is not None:
                raise InputError(
                    f"event {number}: process {process} invokes an operation before its last one, event "
                    f"{first.number}, has completed",
                    "add the missing event, with type info if nothing is known",
                )
            open_[process] = _step(number, event, keyed)
            continue
        if first is None:
            raise InputError(
                f"event {number}: process {process} completes an operation that it did not invoke"
            )
        if event["f"] != first.f:
            raise InputError(
                f"event {number}: f={quote_value(event['f'])}, "
                f"but event {first.number} invoked {quote_value(first.f)}",
                "use the same f",
            )
        if kind != "fail":
            last = _step(number, event, keyed) if kind == "ok" else None
            found.append(_operation(process, clients[process], first, last))
    found += [_operation(process, clients[process], first, None) for process, first in open_.items()]
    return sorted(found, key=lambda operation: operation.invoked)


class _Step(NamedTuple):
    """The invocation or the successful completion of an operation."""

    number: int
    f: Any
    access: Access
    key: Any
    value: Any


def _process(number: int, event: Any) -> int | str:
    """Return the process of an event, as a whole number or as a name, and check the keys that all events need."""
    if not isinstance(event, Mapping):
        raise InputError(
            f"event {number} is not an object", "write {'process': 0, 'type': 'invoke', 'f': 'read'}"
        )
    for name in _NEEDED:
        if name not in event:
            raise InputError(f"event {number}: the key '{name}' is missing", "add it")
    if event["type"] not in _TYPES:
        raise InputError(
            f"event {number}: type={quote_value(event['type'])} is unknown", f"use one of {', '.join(_TYPES)}"
        )
    process = event["process"]
    if isinstance(process, str) and (name := process.strip().removeprefix(":")):
        return int(float(name)) if re.fullmatch(r"\d{1,15}(\.0*)?", name) else name
    if isinstance(process, int | float) and not isinstance(process, bool) and process % 1 == 0:
        return int(process)
    raise InputError(
        f"event {number}: process={quote_value(process)} is not a client", "write its name or its number"
    )


def _clients(processes: Iterable[int | str]) -> dict[int | str, int]:
    """Return the number of each client. Clients with names get the numbers that follow those of all others."""
    distinct = dict.fromkeys(processes)
    spare = 1 + max((process for process in distinct if isinstance(process, int)), default=-1)
    named = (process for process in distinct if isinstance(process, str))
    return {process: process for process in distinct if isinstance(process, int)} | {
        process: number for number, process in enumerate(named, spare)
    }


def _step(number: int, event: Mapping[str, Any], keyed: bool) -> _Step:
    """Return an invocation, or the completion of an operation that took effect."""
    f, key, value = event["f"], event.get("key"), event.get("value")
    access = f
    if f == "txn":
        match value:
            case [["r" | "read" | "w" | "write" as kind, key, value]]:
                access = Access.READ if kind.startswith("r") else Access.WRITE
            case _:
                raise InputError(
                    f"event {number}: value={quote_value(value)} is not one read or write; accord check reads only "
                    "transactions such as [['r', 'x', 1]]"
                )
    # a read gets its value when it completes, and all others when they are invoked
    if "value" not in event and (access == Access.READ) == (event["type"] == "ok"):
        raise InputError(
            f"event {number}: the key 'value' is missing", "add it, with null if there is no value"
        )
    if keyed:
        key, value = _pair(number, value, "the key and the value")
    return _Step(number, f, Access(access), _hashable(number, key), _hashable(number, value))


def _operation(process: int | str, client: int, first: _Step, last: _Step | None) -> Operation:
    """Return an operation. `last` is None if nobody knows whether it took effect."""
    access, value = first.access, first.value
    if last is not None:
        for name in ("access", "key", "value"):
            asked, got = getattr(first, name), getattr(last, name)
            # a read gets its value at the end, but some tests also write this value into its invocation
            valid, other = (got, asked) if access is Access.READ and name == "value" else (asked, got)
            if other is not None and other != valid:
                raise InputError(
                    f"event {last.number}: {name}={quote_value(got)}, "
                    f"but event {first.number} has {name}={quote_value(asked)} "
                    "for the same operation",
                    "correct one of them, or use --keyed if each value is a list of a key and a value",
                )
        value = last.value if access is Access.READ else value
    expected: Any = None
    if access is Access.CAS:
        expected, value = _pair(first.number, value, "the expected and the new value")
    is_read, returned = access is Access.READ, None if last is None else last.number
    result = None
    if is_read:
        result = value
    elif access is Access.CAS and last is not None:
        result = True
    return Operation(
        client,
        access,
        "register" if first.key is None else first.key,
        value=None if is_read else value,
        result=result,
        invoked=first.number,
        returned=returned,
        expected=expected,
        name=process if isinstance(process, str) else "",
    )


def _pair(number: int, value: Any, meaning: str) -> tuple[Any, Any]:
    if not isinstance(value, list | tuple) or len(value) != 2:
        raise InputError(
            f"event {number}: value={quote_value(value)} must be a list of two entries: {meaning}"
        )
    return value[0], value[1]


def _hashable(number: int, value: Any) -> Hashable:
    if isinstance(value, list):
        return tuple(_hashable(number, item) for item in value)
    if isinstance(value, Mapping):
        return tuple(sorted(((key, _hashable(number, item)) for key, item in value.items()), key=repr))
    if value != value:  # a read of NaN would never equal a write of NaN
        raise InputError(f"event {number}: NaN is not a valid value", "write null")
    return value  # type: ignore[no-any-return]
