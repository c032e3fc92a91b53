"""Call: a client's command with its request and its answer, from which histories and frames are made."""

from collections.abc import Sequence
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from ...agents.stores.command import Command
from ..messages.simulation import Invocation, Response
from .histories import Access, Operation

__all__ = ["Call", "build_operation_columns"]

_START_OF_RUN = Invocation(time=0, event=0)


class Call(NamedTuple):
    """A command, its invocation, and its response if it was answered.

    The write of a faulty client has neither, because it may have happened at any time, or never.
    """

    command: Command
    invocation: Invocation | None = None
    response: Response | None = None

    @property
    def access(self) -> Access:
        """Whether the command reads or writes."""
        return Access.READ if self.command.value is None else Access.WRITE

    @property
    def read_value(self) -> Any:
        """The result of an answered read; None for all other calls."""
        return self.response.result if self.response and self.access is Access.READ else None

    def to_operation(self, client_name: str) -> Operation:
        """Return the call in the form that the checks of consistency need."""
        command, invocation, response = self
        invocation = invocation or _START_OF_RUN
        answer_time, answer_event, _ = response or (None, None, None)

        return Operation(
            client=command.client,
            access=self.access,
            key=command.key,
            value=command.value,
            result=self.read_value,
            invoked=invocation.event,
            returned=answer_event,
            times=(invocation.time, answer_time),
            name=client_name,
        )


def build_operation_columns(calls: Sequence[Call], request_times: Sequence[float]) -> dict[str, NDArray[Any]]:
    """Return the columns of the frame `operations`, with one row for each call."""
    commands = [call.command for call in calls]
    clients = [command.client for command in commands]
    numbers = [command.number for command in commands]
    keys = [command.key for command in commands]
    values = [command.value for command in commands]
    accesses = [call.access for call in calls]
    request_events = [call.invocation.event if call.invocation else np.nan for call in calls]

    answer_times = [call.response.time if call.response else np.nan for call in calls]
    answer_events = [call.response.event if call.response else np.nan for call in calls]
    results = [call.read_value for call in calls]

    return {
        "client": np.array(clients, dtype=np.int64),
        "number": np.array(numbers, dtype=np.int64),
        "access": np.array(accesses, dtype=object),
        "key": np.array(keys, dtype=np.int64),
        "value": np.array(values, dtype=float),
        "requested": np.array(request_times, dtype=float),
        "answered": np.array(answer_times, dtype=float),
        "result": np.array(results, dtype=float),
        "request_event": np.array(request_events, dtype=float),
        "answer_event": np.array(answer_events, dtype=float),
    }
