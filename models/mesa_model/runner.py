"""The runner: advance a user's Mesa model by Mesa's time, and observe it from outside.

A *step* of a run is one unit of Mesa's time. It contains the model's method `step`, and any events. The runner goes
from the time of one event to the next. A run therefore ends at the time of the event that stops it, and the other
events of this time still happen.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import partial
from typing import Any

import mesa

from ..mesa_bridge.clock import check_next_step_is_due, refuse_own_time
from ..mesa_bridge.versions import find_next_event_time, has_replaced_step, is_running, observe_time

__all__ = ["Runner"]


class Runner:
    """The run of one Mesa model.

    Parameters
    ----------
    model
        The user's model, after its constructor.
    reporters
        Functions of the model, which the runner calls at the start and after each step.
    stop_conditions
        Functions of the model, which the runner calls after the events of each time. Any of them can end the run.

    Attributes
    ----------
    collector : mesa.DataCollector or None
        The values of the `reporters`; None without any.
    """

    def __init__(
        self,
        model: mesa.Model,
        reporters: Mapping[str, Callable[[Any], Any]] = frozendict(),
        stop_conditions: Sequence[Callable[[Any], bool]] = (),
    ) -> None:
        self._model = model
        self._stop_conditions = stop_conditions
        self._has_met_condition = False
        self._due_time = 0.0  # the time to which Mesa is asked to advance
        self.collector: mesa.DataCollector | None = None
        if reporters:
            # Mesa passes the model to a `partial`, but not to every other callable.
            self.collector = mesa.DataCollector({name: partial(report) for name, report in reporters.items()})
            self.collector.collect(model)

    @property
    def is_running(self) -> bool:
        """Whether neither the model nor a stop condition has ended the run."""
        return not self._has_met_condition and is_running(self._model)

    @contextmanager
    def guard_time(self) -> Iterator[None]:
        """Raise InputError if the model sets its time during the steps in this block."""
        check_next_step_is_due(self._model)
        with observe_time(self._model, self._check_time):
            yield

    def make_step(self) -> None:
        """Advance the model by one unit of time, or until the run ends."""
        model = self._model
        end = model.time + 1
        if has_replaced_step(model):  # Mesa's time would never call the replacement
            self._due_time = end
            model.step()
            self._check_stop_conditions()
        else:
            self._run_events_until(end)

        if self.collector is not None:
            self.collector.collect(model)

    def _run_events_until(self, end: float) -> None:
        while True:
            self._due_time = min(find_next_event_time(self._model), end)
            self._model.run_until(self._due_time)
            self._check_stop_conditions()
            if self._due_time == end or not self.is_running:
                return

    def _check_stop_conditions(self) -> None:
        if self._stop_conditions:
            self._has_met_condition = any(condition(self._model) for condition in self._stop_conditions)

    def _check_time(self, signal: object) -> None:
        if self._model.time != self._due_time:
            refuse_own_time(self._model)
