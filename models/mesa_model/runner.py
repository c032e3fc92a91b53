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

from ...core.errors import InputError
from ..mesa_bridge.clock import check_next_step_is_due, has_own_step, refuse_own_time
from ..mesa_bridge.versions import (
    find_next_event_time,
    find_next_step_time,
    has_events_at_next_step,
    has_replaced_step,
    is_running,
    observe_time,
)

__all__ = ["Runner"]


class Runner:
    """The run of one Mesa model.

    Parameters
    ----------
    model
        The user's model, after its constructor.
    reporters
        Functions of the model, which the runner calls at the start, at the end, and after each step.
    stop_conditions
        Functions of the model, which the runner calls after each step. Any of them can end the run. If the model has
        only events, these take the place of its steps, also for the reporters.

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
        self._due_time: float | None = None  # the time to which the runner has asked Mesa to advance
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

    def make_step(self, *, is_last: bool) -> None:
        """Advance the model by one unit of time, or until the run ends."""
        model = self._model
        end = model.time + 1
        is_observed = self.collector is not None or bool(self._stop_conditions)
        follows_events = is_observed and not has_own_step(model)
        if has_replaced_step(model):  # Mesa's time would never call the replacement
            self._call_replaced_step(end)
        else:
            self._run_events_until(end, observes=follows_events)

        if is_observed:
            self._check_stop_conditions()
            if not follows_events or is_last or not self.is_running:
                self._collect_reports()

    def _call_replaced_step(self, end: float) -> None:
        self._due_time = None
        self._model.step()
        if self._model.time != end:
            raise InputError(
                f"{type(self._model).__name__} assigns self.step, so Mesa's time does not advance by one in a step",
                "define the method step in the class, and call your function from there",
            )

    def _run_events_until(self, end: float, *, observes: bool) -> None:
        model = self._model
        while True:
            event_time = find_next_event_time(model)
            must_observe = observes and event_time <= end and not self._is_empty_step(event_time)
            self._due_time = min(event_time, end)
            model.run_until(self._due_time)
            if must_observe:
                self._check_stop_conditions()
                self._collect_reports()
            if self._due_time == end or not self.is_running:
                return

    def _is_empty_step(self, event_time: float) -> bool:
        """Return whether the next time has only a step of a model that does not define it."""
        return event_time == find_next_step_time(self._model) and not has_events_at_next_step(self._model)

    def _check_stop_conditions(self) -> None:
        if not self._has_met_condition:
            self._has_met_condition = any(condition(self._model) for condition in self._stop_conditions)

    def _collect_reports(self) -> None:
        if self.collector is not None:
            self.collector.collect(self._model)

    def _check_time(self, signal: object) -> None:
        if self._due_time is not None and self._model.time != self._due_time:
            refuse_own_time(self._model)
