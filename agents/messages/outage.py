"""Outage: a party stops, and may restart with all its data, with only its persisted data, or without data.

This is the common part of all conducts that crash parties. Each conduct decides when a party crashes.
"""

from collections.abc import Hashable, Sequence
from enum import Enum
from typing import Any, ClassVar, Literal, NamedTuple

from pydantic import Field, NonNegativeFloat, model_validator

from ...core.errors import InputError
from ...core.parameters import Parameters
from .base import Faults
from .faulty_machine import FaultyState, Puppet, Role, begins_fault, is_outside_protocol
from .machine import Decide, Effect, Flip, Machine, Message, Persist, Restart, Send, State, Step, Stop, Timer

__all__ = ["Falling", "Life", "Outage", "Phase", "is_down_without_disk"]


class Outage(Parameters):
    """A party's crash, its restart and its loss of data. Conducts that crash parties derive from this class."""

    at: NonNegativeFloat = Field(1.0, description="rounds until the crash")
    recover: float | None = Field(
        None,
        gt=0,
        title="Downtime after a crash (rounds)",
        description="rounds from the crash to the restart; by default the party never restarts",
    )
    loses: Literal["nothing", "memory", "disk"] = Field(
        "nothing",
        title="Data lost in a crash",
        description="data lost in the crash: nothing, memory (all except persisted data) or disk (all data)",
    )

    @model_validator(mode="after")
    def _comes_back(self) -> Outage:
        if self.loses != "nothing" and self.recover is None:
            raise InputError(
                f"loses={self.loses}: a party that never restarts cannot lose data", "give recover=..."
            )
        return self

    @property
    def faults(self) -> Faults:
        """The kind of fault: a crash if the party never restarts; otherwise an omission, or worse if data is lost."""
        if self.recover is None:
            return Faults.CRASH
        return {"nothing": Faults.OMISSION, "memory": Faults.RECOVERY, "disk": Faults.LOSS}[self.loses]


class Phase(Enum):
    """Whether a party is up, down, or about to crash."""

    UP = "up"
    DOOMED = "doomed"  # it will crash while it sends its next messages
    DOWN = "down"


class Life(NamedTuple):
    """The memory of a machine that can crash.

    Parameters
    ----------
    phase
        Whether the party is up, down, or about to crash.
    number
        Number of restarts after a loss of data.
    kept
        The data that the party persisted last.
    missed
        Timers that expired while the party was down.
    held
        The effects of the step in which the party crashes, as long as some of its coin flips have no result.
    reigns
        The terms or views for which `hunting` has attacked the party.
    """

    phase: Phase = Phase.UP
    number: int = 0
    kept: Any = None
    missed: tuple[Hashable, ...] = ()
    held: tuple[Effect, ...] = ()
    reigns: tuple[int, ...] = ()


class _Again(NamedTuple):
    """The name of a timer that was set after a restart with a loss of data.

    Timers from before the restart are ignored.
    """

    life: int
    name: Hashable

    @property
    def begins_fault(self) -> bool:
        """Whether the timer begins the fault of a conduct that this one wraps."""
        return begins_fault(self.name)

    @property
    def is_outside_protocol(self) -> bool:
        """Whether the timer belongs to the queue, or to a conduct that this one wraps."""
        return is_outside_protocol(self.name)

    def __str__(self) -> str:
        return str(self.name)


class Falling(Puppet):
    """A machine that crashes when `struck` is called.

    If `reach` is 0, the party crashes at once. Otherwise it crashes while it sends its next messages, and the share
    `reach` of these messages is still sent.
    """

    truthful: ClassVar[bool] = True

    def __init__(self, role: Role, outage: Outage, reach: float = 0.0) -> None:
        super().__init__(role)
        self.outage, self.reach = outage, reach

    def first(self, kept: Any) -> Step:
        """Start without a crash."""
        return Life(kept=kept), ()

    def is_stopped(self, state: FaultyState) -> bool:
        """Return whether the party is down forever."""
        return state.memory.phase is Phase.DOWN and self.outage.recover is None

    def struck(self, life: Life) -> Step:
        """Crash now or while the next messages are sent.

        If a crash has already begun, do nothing.
        """
        if life.phase is not Phase.UP:
            return life, ()
        return (life._replace(phase=Phase.DOOMED), ()) if self.reach > 0 else self._crash_party(life)

    def rewrite(self, memory: Life, effects: Sequence[Effect]) -> Step:
        """Return the honest effects while the party is up.

        While it is down, it sends, persists and decides nothing.
        """
        if memory.phase is Phase.DOWN:  # the result of a coin flip in the last step may still arrive
            return self._truncate_effects(memory, effects, 0)

        # a wrapped conduct may flip a coin for each recipient, so only the results show what the step sends
        if memory.phase is Phase.DOOMED and (memory.held or any(map(_is_flip_of_conduct, effects))):
            held = _replace_first_flip(memory.held, effects)
            if any(isinstance(effect, Flip) for effect in held):
                return memory._replace(held=held), [effect for effect in effects if isinstance(effect, Flip)]
            memory, effects = memory._replace(held=()), held

        sent = sum(len(self._list_other_recipients(effect)) for effect in effects)
        if memory.phase is Phase.DOOMED and sent:
            life, left = self._truncate_effects(memory, effects, round(self.reach * sent))
            life, later = self._crash_party(life)
            return life, (*left, *later)

        life = memory
        for effect in effects:
            if isinstance(effect, Persist):
                life = life._replace(kept=effect.kept)

        # timers get the number of this life, so that those from before a loss of data can be ignored
        if life.number:
            effects = tuple(
                Timer(_Again(life.number, effect.name), effect.after) if isinstance(effect, Timer) else effect
                for effect in effects
            )
        return life, effects

    def receive(self, state: FaultyState, sender: int, message: Message) -> Step:
        """Ignore messages while the party is down."""
        return (state, ()) if state.memory.phase is Phase.DOWN else super().receive(state, sender, message)

    def timeout(self, state: FaultyState, name: Any) -> Step:
        """Restart the party, or pass an expired timer to the wrapped machine or the conduct.

        Timers from before the last loss of data are ignored.
        """
        inner, life = state
        if name == self.own("recover"):
            return self._restart_party(state)
        if self._owns(name):
            return super().timeout(state, name)
        if life.phase is Phase.DOWN:
            return FaultyState(inner, life._replace(missed=(*life.missed, name))), ()

        if not life.number:
            return super().timeout(state, name)
        own = isinstance(name, _Again) and name.life == life.number
        return super().timeout(state, name.name) if own else (state, ())

    def _crash_party(self, life: Life) -> Step:
        rise = self.outage.recover
        later = () if rise is None else (Timer(self.own("recover"), rise),)
        return life._replace(phase=Phase.DOWN), (Stop(self.outage.loses), *later)

    def _restart_party(self, state: FaultyState) -> Step:
        inner, life = state
        back = life._replace(phase=Phase.UP, missed=())
        if self.outage.loses == "nothing":
            state, effects = self._rewrite_step(back, (Restart(),), self.honest.resume(inner))
            # each timer as its own event, because the result of a coin flip may come between two of them
            return state, (*effects, *(Timer(name, 0) for name in life.missed))

        back = back._replace(number=life.number + 1)
        if self.outage.loses == "memory":
            return self._rewrite_step(back, (Restart(),), self.honest.recover(life.kept))
        return self._rewrite_step(back._replace(kept=None), (Restart(),), self.honest.recover_without_disk())

    def _list_other_recipients(self, effect: Effect) -> tuple[int, ...]:
        return tuple(node for node in effect.to if node != self.seat.node) if isinstance(effect, Send) else ()

    def _truncate_effects(
        self, life: Life, effects: Sequence[Effect], reached: int
    ) -> tuple[Life, Sequence[Effect]]:
        """Return the effects, with messages to only the first `reached` recipients.

        After the last of these messages, nothing is sent, persisted or decided.
        """
        left: list[Effect] = []
        for effect in effects:
            if isinstance(effect, Send):
                to = self._list_other_recipients(effect)[:reached]
                reached -= len(to)
                if to:
                    left.append(Send(to, effect.message))
            elif not isinstance(effect, Decide | Persist):
                left.append(effect)
            elif reached:
                left.append(effect)
                if isinstance(effect, Persist):
                    life = life._replace(kept=effect.kept)
        return life, left


def _is_flip_of_conduct(effect: Effect) -> bool:
    return isinstance(effect, Flip) and is_outside_protocol(effect.key)


def _replace_first_flip(held: Sequence[Effect], results: Sequence[Effect]) -> tuple[Effect, ...]:
    """Return the held effects with the results in place of the first coin flip, which is always answered next."""
    place = next((index for index, effect in enumerate(held) if isinstance(effect, Flip)), 0)
    return (*held[:place], *results, *held[place + 1 :])


def is_down_without_disk(machine: Machine, state: State) -> bool:
    """Return whether a party has lost its disk and has not restarted yet. Its state then still shows the lost data."""
    if not isinstance(machine, Puppet) or not isinstance(state, FaultyState):
        return False
    if isinstance(machine, Falling) and machine.outage.loses == "disk" and state.memory.phase is Phase.DOWN:
        return True
    return is_down_without_disk(machine.honest, state.inner)
