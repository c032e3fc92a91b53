"""The present values of the honest agents of a `Society`, which conducts such as `plausible` need for every lie.

The user's code may change any agent between two lies, and reading all agents for each lie would take quadratic time. In
a step with many such lies, the classes of the agents therefore get a `__setattr__` that notes the changed agents.
It is removed when the step ends, so classes are stored, compared and sent to workers as the user wrote them.

Properties, mutable values and writes to `__dict__` change a value without an assignment. In these cases, each lie
reads all agents.
"""

from collections.abc import Callable, Iterable, Iterator, Sized
from contextlib import contextmanager
from enum import Enum
from inspect import getattr_static
from threading import Lock
from types import NoneType
from typing import Any

import numpy as np

from ...core.cautions import Caution, issue_caution
from ...core.notebook_errors import shorten_traceback
from ..deals.quotes import Values
from .conduct_attribute import STORED_NAME

__all__ = ["Assignments", "HonestValues"]

_MIN_AGENTS = 200  # fewer agents are read faster than they are watched
_UNWATCHED_LIES = 4  # in each step, because it takes about as long to begin and end the watch
# Each watch changes the classes twice, and Python stops optimising a class after about 1,000 changes.
# After a step with fewer lies than this number, the watch therefore begins only when it is reached.
_MANY_LIES = 24
_CHECKED_LIES = 20  # in each run, to find code that writes to `__dict__` before it affects a lie
_IMMUTABLE = (int, float, str, tuple, Enum, NoneType, np.number, np.bool_)
_CLASSES = Lock()  # the browser runs models in several threads


class Assignments:
    """Tells its watchers about assignments to the attributes of agents, until the end of the step."""

    def __init__(self) -> None:
        self.step: object | None = None  # identifies the step that is under way
        self._classes: set[type] = set()
        self._watchers: set[HonestValues] = set()

    def __reduce__(self) -> tuple[Any, ...]:
        """Return a recipe for a copy that watches nothing, because a model can be copied during its step."""
        return Assignments, ()

    @contextmanager
    def allow_watching_assignments(self) -> Iterator[None]:
        """Allow watching inside the block, and restore the classes after it."""
        self.step = object()
        try:
            yield
            for watcher in self._watchers:
                watcher.check_step()
        except BaseException as error:  # the block is the user's step
            shorten_traceback(error)
            raise
        finally:
            self.step = None
            self._watchers.clear()
            with _CLASSES:
                while self._classes:
                    del self._classes.pop().__setattr__

    def add_watcher(self, watcher: HonestValues, classes: set[type]) -> bool:
        """Watch an attribute and the conduct in some classes. Return False if their assignments may miss a change."""
        with _CLASSES:
            new = classes - self._classes
            for method in ("__setattr__", "__getattribute__"):
                if any(getattr(kind, method) is not getattr(object, method) for kind in new):
                    return False
            for name in (watcher.name, STORED_NAME):
                if any(hasattr(getattr_static(kind, name, None), "__set__") for kind in classes):
                    return False

            for kind in new:
                kind.__setattr__ = self._build_setter(kind)  # type: ignore[method-assign, assignment]
                self._classes.add(kind)
        self._watchers.add(watcher)
        return True

    def drop_watchers(self) -> None:
        """Forget the watchers, whose agents are no longer the present ones."""
        self._watchers.clear()

    def _build_setter(self, kind: Any) -> Callable[[Any, str, Any], None]:
        watchers = self._watchers

        def set_attribute(agent: Any, name: str, value: Any) -> None:
            super(kind, agent).__setattr__(name, value)
            for watcher in tuple(watchers):
                if name in (watcher.name, STORED_NAME):
                    watcher.changed.add(id(agent))

        return set_attribute


class HonestValues:
    """The attribute `name` of the agents without a conduct. `changed` has the ids of agents that must be read again.

    If the values are not plain numbers, `encode` returns the number for each one, or NaN for silence.
    """

    _had_few_lies = False  # in the previous step

    def __init__(
        self,
        name: str,
        agents: Iterable[Any],
        assignments: Assignments,
        encode: Callable[[Any], float] | None = None,
    ) -> None:
        self._encode = encode
        self.name = name
        self.changed: set[int] = set()
        self._agents = agents
        self._assignments = assignments
        # agents without a node have no fixed number, and could come and go unnoticed
        self._may_watch = isinstance(agents, Sized) and len(agents) >= _MIN_AGENTS
        self._checks_left = _CHECKED_LIES
        self._step: object | None = None
        self._lies = 0  # in this step
        self._values: Values = np.empty(0)
        self._ends: list[int] = []  # the places of the lowest and the highest value, if they are known
        # while the agents are watched: for each id, the agent and its place in the values, which a liar lacks
        self._places: dict[int, tuple[Any, int | None]] = {}

    def read_values(self) -> Values:
        """Return the present values, in the order of the nodes."""
        if self._step is not self._assignments.step:
            self._step = self._assignments.step
            self._had_few_lies = 0 < self._lies < _MANY_LIES
            self._lies = 0
            self._places = {}
        self._lies += 1

        if not self._read_changes():
            self._values = self._read_all()
            self._ends = []
            unwatched_lies = _MANY_LIES if self._had_few_lies else _UNWATCHED_LIES
            if self._may_watch and self._step is not None and self._lies > unwatched_lies:
                self._begin_watch()
        elif self._checks_left:
            self._checks_left -= 1
            self._confirm_values()
        return self._values

    def read_stated(self) -> Values:
        """Return the present values, without those that encode silence."""
        values = self.read_values()
        return values if self._encode is None else values[~np.isnan(values)]

    def read_range(self) -> Values:
        """Return the lowest and the highest present value; empty if no agent is honest."""
        values = self.read_values()
        if len(values) and not self._ends:
            self._ends = [int(values.argmin()), int(values.argmax())]
            if self._encode is not None and np.isnan(values[self._ends[0]]) and not np.isnan(values).all():
                self._ends = [int(np.nanargmin(values)), int(np.nanargmax(values))]
        return values[self._ends]

    def check_step(self) -> None:
        """Warn if a value has changed without an assignment, because lies may then have used the earlier one."""
        if self._read_changes() and not self._confirm_values():
            issue_caution(
                Caution(
                    f"{self.name} changed without an assignment",
                    consequence="the lies of one step may have used earlier values",
                    fix=f"write agent.{self.name} = ... instead of changing __dict__",
                    plain="the lies of one step may have been based on outdated honest values",
                )
            )

    def _read_all(self) -> Values:
        honest = (agent for agent in self._agents if agent._conduct_of_accord is None)
        if self._encode is not None:
            return np.array([self._encode(getattr(agent, self.name, None)) for agent in honest], dtype=float)
        return np.array([getattr(agent, self.name) for agent in honest], dtype=float)

    def _begin_watch(self) -> None:
        honest = [agent for agent in self._agents if agent._conduct_of_accord is None]
        are_plain = all(isinstance(vars(agent).get(self.name, ...), _IMMUTABLE) for agent in honest)
        self._may_watch = are_plain and self._assignments.add_watcher(self, {*map(type, self._agents)})
        if self._may_watch:
            self._places = {
                id(agent): (agent, None) for agent in self._agents if agent._conduct_of_accord is not None
            }
            self._places |= {id(agent): (agent, place) for place, agent in enumerate(honest)}
            self.changed.clear()

    def _read_changes(self) -> bool:
        """Read the agents that have changed. Return False if all agents must be read."""
        while self.changed and self._places:
            agent, place = self._places.get(self.changed.pop(), (None, None))
            if agent is None or (place is None and agent._conduct_of_accord is not None):
                continue
            value = getattr(agent, self.name)
            if place is not None and agent._conduct_of_accord is None and isinstance(value, _IMMUTABLE):
                self._set_value(place, self._convert_value(value))
            else:
                self._places = {}
                self._lies = 0
        return bool(self._places)

    def _convert_value(self, value: Any) -> float:
        return np.float64(value) if self._encode is None else self._encode(value)

    def _set_value(self, place: int, value: float) -> None:
        if self._ends:
            lowest, highest = self._ends
            if place in self._ends or not self._values[lowest] <= value <= self._values[highest]:
                self._ends = []
        self._values[place] = value

    def _confirm_values(self) -> bool:
        """Return whether the values are those of the agents. If not, correct them and never watch again."""
        present = self._read_all()
        if np.array_equal(present, self._values, equal_nan=True):
            return True
        self._values = present
        self._ends = []
        self._places = {}
        self._may_watch = False
        return False
