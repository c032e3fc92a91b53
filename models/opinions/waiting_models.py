"""The base classes of `averaging` and its relatives, whose runs wait at rest if the user's code may act later."""

from abc import abstractmethod
from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import contextmanager
from functools import cached_property
from typing import Any, ClassVar, Protocol, cast

from ...core.cautions import Caution, CautionKind
from ..scenario import Scenario
from .final_wait import FinalWait
from .finality import has_own_steps
from .own_results import OwnResultsModel

__all__ = ["SingleWaitModel", "WaitingModel"]


class _WaitingScenario(Protocol):
    patience: int
    waits_at_rest: bool


class WaitingModel[ScenarioT: Scenario = Scenario](OwnResultsModel[ScenarioT]):
    """A model whose runs wait for the user's parts, and for the `step` or `advance` of a user's subclass."""

    settles: ClassVar[bool | None] = None
    """True if the `step` or `advance` of your subclass never moves a party after a quiet step."""

    @classmethod
    def _waits_for_own_steps(cls) -> bool:
        return not cls.settles and has_own_steps(cls)

    @classmethod
    def select_cautions(cls, cautions: Iterable[Caution]) -> list[Caution]:
        """Omit the caution about needless patience if the runs wait for the steps of this class."""
        if not cls._waits_for_own_steps():
            return list(cautions)
        idle_patience = CautionKind.IDLE_SETTING, "patience"
        return [caution for caution in cautions if (caution.kind, caution.subject) != idle_patience]

    @property
    def _patience(self) -> int:
        """The number of quiet steps that end the run."""
        scenario = cast("_WaitingScenario", self.scenario)
        return scenario.patience if scenario.waits_at_rest or self._waits_for_own_steps() else 1

    @abstractmethod
    def _list_waits(self) -> Sequence[FinalWait[Any]]:
        """Return the waits of the run, which begin and end together; empty if it never waits."""

    def _end_at_rest(self) -> None:
        """End a run whose waits are over. Only assign attributes, so that their former values can be restored."""
        self.running = False

    def _list_wait_starts(self) -> Collection[int]:
        return {wait.start for wait in self._list_waits() if wait.start}

    @contextmanager
    def _pretend_end_at_rest(self) -> Iterator[None]:
        waits = self._list_waits()
        for wait in waits:
            wait.end()
        before = dict(vars(self))
        self._end_at_rest()
        replaced = {name: value for name, value in before.items() if vars(self)[name] is not value}
        try:
            yield
        finally:
            vars(self).update(replaced)
            for wait in waits:
                wait.resume()

    def _note_end_of_step(self) -> None:
        if not self.running and self._waits_for_own_steps():
            self._end_stopped_wait()
        super()._note_end_of_step()

    def _end_stopped_wait(self) -> None:
        """If the user's step has stopped the run during a wait, judge the run as if this were its step limit."""
        if self._has_ended_itself:
            return
        have_ended = [wait.try_to_end(self.clock, is_at_limit=True) for wait in self._list_waits()]
        if any(have_ended):
            self._end_at_rest()
            self._verdict = None

    @property
    @abstractmethod
    def _has_ended_itself(self) -> bool:
        """Whether accord's code has ended the run."""


class SingleWaitModel[ScenarioT: Scenario, State](WaitingModel[ScenarioT]):
    """A model that keeps its wait itself. `State` is what its results need of the step at which the wait began."""

    @cached_property
    def _wait(self) -> FinalWait[State]:
        return FinalWait(self._patience)

    def _list_waits(self) -> Sequence[FinalWait[Any]]:
        return [self._wait]

    @property
    def counted_steps(self) -> int:
        """The steps so far, without the final wait."""
        return self.clock if self._wait.counted is None else self._wait.start
