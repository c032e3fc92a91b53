"""Jepsen histories: the commands of a run in the format of Jepsen's tests.

Checkers such as Elle can read this format [1]_. Each command is a transaction with one read or one write. Times are in
nanoseconds, and a round counts as one millisecond. A command without an answer ends with `:info`, because it may have
taken effect. A read ends with `:fail` if the client could not trust any value.

- Every key starts with the value 0. Checkers do not know this, so the history begins with a write of 0 to each key.
- A Jepsen process has one operation at a time. If an open-loop client sends a command before the answer to an earlier
  one, the command therefore belongs to another process. The client's first process has the client's node id.

References
----------
.. [1] K. Kingsbury, P. Alvaro, "Elle: inferring isolation anomalies from experimental observations", Proceedings of the
       VLDB Endowment 14 (2020) 268-280, doi:10.14778/3430915.3430918.
"""

from math import inf, isnan
from typing import Any

lazy import pandas as pd

from ...core.errors import InputError

__all__ = ["jepsen_history"]

_ROUND = 1_000_000  # nanoseconds


def jepsen_history(operations: pd.DataFrame) -> str:
    """Return the commands of a run as a Jepsen history, with one line for each request and each answer.

    Parameters
    ----------
    operations
        The commands of one run, from `model.operations` or `result.operations`.

    Raises
    ------
    InputError
        If the commands belong to several runs.

    Examples
    --------
    >>> from accord.models import Servers
    >>> model = Servers(network="complete(n=3)", protocol="raft", clients=1, commands=1, warmup=50, rng=1).run()
    >>> print(jepsen_history(model.operations))
    {:index 0, :type :invoke, :process 4, :time 0, :f :txn, :value [[:w 0 0]]}
    {:index 1, :type :ok, :process 4, :time 0, :f :txn, :value [[:w 0 0]]}
    {:index 2, :type :invoke, :process 3, :time 50000000, :f :txn, :value [[:w 0 1]]}
    {:index 3, :type :ok, :process 3, :time 54000000, :f :txn, :value [[:w 0 1]]}
    """
    if "run" in operations and operations["run"].nunique() > 1:
        raise InputError(
            f"operations has the commands of {operations['run'].nunique()} runs, and a history has those of one run",
            f"use operations[operations['run'] == {operations['run'].iloc[0]}]",
        )
    end = operations[["requested", "answered"]].max().max()
    processes = _Processes(operations["client"].max() + 1)
    # event number, whether it is a request, time, process, type and content; an answer can cause the next request
    entries: list[tuple[float, bool, float, int, str, str]] = []
    for row in operations.sort_values("request_event", kind="stable").to_dict("records"):
        asked = _content(row, None)
        if isnan(row["requested"]):  # the time of this write is unknown
            process = processes.new()
            entries.append((-1, True, 0, process, "invoke", asked))
        else:
            until = inf if isnan(row["answered"]) else row["answer_event"]
            process = processes.free(row["client"], row["request_event"], until)
            entries.append((row["request_event"], True, row["requested"], process, "invoke", asked))
        if isnan(row["answered"]):
            entries.append((inf, False, end, process, "info", asked))
        else:
            kind = "fail" if row["access"] == "read" and isnan(row["result"]) else "ok"
            answer = _content(row, row["result"])
            entries.append((row["answer_event"], False, row["answered"], process, kind, answer))
    first = processes.new()
    initial = [
        (0, first, kind, f"[:w {key} 0]")
        for key in sorted(set(operations["key"]))
        for kind in ("invoke", "ok")
    ]
    lines, now = list[str](), 0.0
    for time, process, kind, content in [*initial, *(entry[2:] for entry in sorted(entries))]:
        now = max(now, time)  # if clients wait for answers, a command can be sent later than it was due
        lines.append(
            f"{{:index {len(lines)}, :type :{kind}, :process {process}, :time {round(now * _ROUND)}, :f :txn, "
            f":value [{content}]}}"
        )
    return "\n".join(lines)


class _Processes:
    """The processes of a history. `spare` is the first number that is not the node id of a client."""

    def __init__(self, spare: int) -> None:
        self._spare = spare
        # for each client: its processes, and the ends of their commands
        self._of: dict[int, dict[int, float]] = {}

    def new(self) -> int:
        """Return the number of a new process."""
        self._spare += 1
        return self._spare - 1

    def free(self, client: int, begin: float, end: float) -> int:
        """Return a process of a client that has no command at event `begin`, and occupy it until event `end`."""
        own = self._of.setdefault(client, {client: -inf})
        process = next((process for process, busy in own.items() if busy <= begin), None)
        if process is None:
            process = self.new()
        own[process] = end
        return process


def _content(row: dict[Any, Any], result: float | None) -> str:
    """Return a write, or a read with its result."""
    if row["access"] == "write":
        return f"[:w {row['key']} {row['value']:.17g}]"
    return f"[:r {row['key']} {'nil' if result is None or isnan(result) else f'{result:.17g}'}]"
