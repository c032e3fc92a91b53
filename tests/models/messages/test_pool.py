"""Pools: the events that a free scheduler may choose."""

from collections import Counter
from dataclasses import dataclass
from typing import Any

import numpy as np
import pytest
from accord.agents.messages.machine import Machine, Message, Seat, Send, Step, Timer
from accord.models import Generals
from accord.models.messages.pool import drawn
from accord.models.messages.simulation import TIMER, Choice
from accord.models.messages.trace import Schedule
from scipy.stats import chisquare


@dataclass(frozen=True, slots=True)
class Word(Message):
    """A message without content."""


class Relay(Machine):
    """Passes a message along a line. Party 0 sends it, and sets a timer for the time when the last must have it."""

    def __init__(self, node: int, n: int) -> None:
        self.seat = Seat(node, n, 0)

    def start(self) -> Step:
        n = self.seat.n
        noise = tuple(Send((other,), Word()) for other in self.seat.others)
        if self.seat.node:
            return (), ()
        return (), (*noise, Timer("all heard", n - 1))

    def receive(self, state: Any, sender: int, message: Message) -> Step:
        node, n = self.seat.node, self.seat.n
        return (*state, sender), (Send((node + 1,), message),) if sender == node - 1 and node + 1 < n else ()

    def timeout(self, state: Any, name: Any) -> Step:
        return "woken", ()


@pytest.mark.parametrize("scheduler", ["random", "blind(victims=[1])", "blind(victims=[2, 3])", "omniscient"])
@pytest.mark.parametrize("seed", range(20))
def test_several_hops_are_in_time_too(watch: Any, scheduler: str, seed: int) -> None:
    # every hop takes at most a round, so that n - 1 rounds suffice for a line, however messages are chosen
    went = watch(scheduler, "uniform(high=1)", machines=[Relay(node, 5) for node in range(5)], seed=seed).went
    assert went[-1][1][3] == TIMER
    assert went[-1][0] == 4.0


def test_messages_of_a_party_to_itself_keep_their_order(watch: Any) -> None:
    class Musing(Relay):
        def start(self) -> Step:
            return (), (Send((self.seat.node,) * 3, Word()),)

    went = watch("random", "constant", machines=[Musing(0, 1)]).went
    assert [event[1] for _, event in went] == sorted(event[1] for _, event in went)


def test_a_timer_set_late_still_goes_off_in_time(watch: Any) -> None:
    class Late(Relay):
        def start(self) -> Step:
            return (), (Send(self.seat.others, Word()),)

        def receive(self, state: Any, sender: int, message: Message) -> Step:
            return (*state, sender), (Timer("soon", 0.25),) if not state else ()

    for seed in range(20):
        went = watch(
            "random", "uniform(high=8)", machines=[Late(node, 3) for node in range(3)], seed=seed
        ).went
        # once the first timer is set, time is real
        assert all(time == event[0] for time, event in went if event[3] == TIMER)


def test_drawn_is_uniform_and_leaves_the_others() -> None:
    rng = np.random.default_rng(3)
    events: list[Any] = [(0.0, order, 0, 0, None) for order in range(5)]
    counts: Counter[int] = Counter()
    for _ in range(1000):
        left = events.copy()
        chosen = drawn(left, rng)
        assert sorted([chosen, *left]) == events
        counts[chosen[1]] += 1
    assert chisquare(list(counts.values())).pvalue > 1e-3


def list_events(conduct: str, scheduler: str, channel: str, protocol: str) -> list[Choice]:
    settings = {"network": "complete(n=7)", "traitors": 2, "protocol": protocol, "max_steps": 60}
    model = Generals(
        **settings, conduct=conduct, scheduler=scheduler, channel=channel, rng=3, traced=True
    ).run()
    assert Schedule.of(model).replay(model).script.skipped == 0
    return [choice for choice in model.simulation.trace if isinstance(choice, Choice)]


@pytest.mark.filterwarnings("ignore::UserWarning")
@pytest.mark.parametrize("scheduler", ["random", "omniscient"])
@pytest.mark.parametrize(
    ("protocol", "channel"), [("ben-or", "uniform"), ("ben-or", "exponential"), ("phase-king", "exponential")]
)
def test_a_crash_changes_no_earlier_event(scheduler: str, protocol: str, channel: str) -> None:
    honest = list_events("honest", scheduler, channel, protocol)
    events = list_events("crash(at=2.3, recover=0.4)", scheduler, channel, protocol)
    crash = next(place for place, event in enumerate(events) if str(event.what) == "crash")
    assert events[:crash] == honest[:crash]
    assert [event.time for event in events] == sorted(event.time for event in events)
    if protocol == "ben-or":  # without timers, nothing can postpone the crash
        assert honest[crash - 1].time <= events[crash].time == 2.3 < honest[crash].time
    if channel == "uniform":
        assert [event.time for event in events if str(event.what) == "recover"] == [2.7, 2.7]


@pytest.mark.filterwarnings("ignore::UserWarning")
def test_a_fault_stays_pending_after_the_restart_of_a_joined_conduct() -> None:
    restart = "crash(at=0, recover=1, loses=memory)"
    events = list_events(f"stale(at=5000) + {restart}", "random", "exponential", "bracha")
    expected = list_events(f"honest + {restart}", "random", "exponential", "bracha")
    assert events == expected


@pytest.mark.filterwarnings("ignore::UserWarning")
def test_a_fault_stays_pending_in_the_copies_of_a_traitor() -> None:
    events = list_events("crash(at=5000) + equivocating", "random", "exponential", "bracha")
    assert events == list_events("equivocating", "random", "exponential", "bracha")


@pytest.mark.filterwarnings("ignore::UserWarning")
def test_a_run_does_not_wait_for_a_late_fault_of_the_copies_of_a_traitor() -> None:
    conduct = "crash(at=5000) + colluding"
    model = Generals(network="complete(n=5)", traitors=1, placement="first", conduct=conduct, rng=1).run()
    assert (model.outcome()["ended"], model.verdict.termination) == ("blocked", "held")
