"""Shrinking: every event of the result is needed, and the results are as short as published ones."""

from dataclasses import dataclass
from typing import Any, ClassVar

import numpy as np
import pytest
from accord.agents.messages.machine import Decide, Machine, Message, Seat, Send, Step, Value
from accord.agents.messages.protocols import Problem, Protocol, Timing
from accord.core.errors import InputError
from accord.models import Averaging, Generals
from accord.models.messages.schedulers import Event, Scheduler
from accord.models.messages.shrinking import minimised, shrink
from accord.models.messages.simulation import START, TIMER, Choice, Coin, Simulation
from accord.models.messages.trace import Schedule
from hypothesis import given, settings
from hypothesis import strategies as st

WEAK = {  # thresholds (2, 2, 2)
    "network": "complete(n=4)",
    "protocol": "bracha(echo=2, amplify=2, deliver=2)",
    "traitors": 1,
    "f": 1,
    "conduct": "equivocating",
    "placement": "first",
    "channel": "uniform",
}


def violating(property_name: str = "agreement", **scenario: Any) -> Any:
    runs = (Generals(**scenario, rng=seed).run() for seed in range(200))
    return next(model for model in runs if property_name in model.verdict.violated)


def assert_every_choice_is_needed(model: Any, schedule: Schedule, violated: str) -> None:
    assert violated in schedule.replay(model).verdict.violated
    for at in range(len(schedule.choices)):
        fewer = (*schedule.choices[:at], *schedule.choices[at + 1 :])
        again = Schedule(fewer, schedule.prompt, schedule.until).replay(model)
        assert violated not in again.verdict.violated, schedule.choices[at]


@pytest.mark.heavy
def test_splitting_weak_thresholds_takes_eleven_events() -> None:
    # recomputed: 11 is the shortest by breadth-first search, random runs and delta debugging found 15; counted
    # are starts and messages between parties. Which one is found depends on the run, 15 is never exceeded.
    sizes = []
    for seed in range(25):
        model = Generals(**WEAK, rng=seed).run()
        if model.verdict.violated:
            schedule = shrink(model)
            sizes.append(len(schedule))
            assert_every_choice_is_needed(model, schedule, "agreement")
    assert len(sizes) >= 5
    assert set(sizes) <= {11, 13, 15}
    assert min(sizes) == 11


def test_parties_that_do_not_matter_are_left_out() -> None:
    scenario = {**WEAK, "network": "complete(n=7)", "protocol": "bracha(echo=2, amplify=2, deliver=2)"}
    schedule = shrink(violating(**scenario))
    assert len(schedule) in (11, 13)
    assert len({each.node for each in schedule.choices}) <= 4


@pytest.mark.heavy
def test_a_synchronous_schedule_stays_one() -> None:
    # below its bound a protocol in rounds is split; what is owed to honest parties is still all there
    model = violating(
        network="complete(n=3)",
        protocol="berman-garay-perry",
        initial="bits",
        traitors=1,
        f=1,
        conduct="equivocating",
        placement="last",
        allow_below_bound=True,
    )
    schedule = shrink(model)
    again = schedule.replay(model)
    assert_every_choice_is_needed(model, schedule, "agreement")
    assert 0 < len(schedule) <= len(Schedule.of(model))
    last = max(each.time for each in again.script.happened if each.sender == TIMER)
    owed = [again.script.sent[place][1] for place in again.script.guaranteed()]
    assert all(event[3] != START for event in owed)
    assert all(event[0] + 1.0 > last for event in owed if event[3] >= 0)


def test_lies_that_do_not_matter_fall_away_with_their_coins() -> None:
    model = violating(
        network="complete(n=4)",
        protocol="bracha(echo=2, amplify=2, deliver=2)",
        traitors=1,
        f=1,
        conduct="random",
        placement="first",
        channel="uniform",
    )
    schedule = shrink(model)
    assert_every_choice_is_needed(model, schedule, model.verdict.violated[0])
    coins = [each for each in Schedule.of(model).choices if isinstance(each, Coin)]
    assert sum(isinstance(each, Coin) for each in schedule.choices) <= len(coins)


def test_a_run_that_never_terminates_shrinks_to_no_choices() -> None:
    model = Generals(network="complete(n=4)", protocol="bracha(deliver=4)", traitors=1, rng=1).run()
    schedule = shrink(model)
    assert (schedule.choices, schedule.until) == ((), "termination")
    assert schedule.replay(model).verdict.violated == ("termination",)


def test_a_shrunk_run_cannot_be_shrunk_further() -> None:
    model = violating(**WEAK)
    schedule = shrink(model)
    again = shrink(schedule.replay(model))
    assert [each[:3] for each in again.choices] == [each[:3] for each in schedule.choices]


def test_adaptive_traitors_and_the_worst_place_are_met_again() -> None:
    model = violating(**{**WEAK, "placement": "worst(draws=3)"})
    assert "agreement" in shrink(model).replay(model).verdict.violated


@dataclass(frozen=True, slots=True)
class _Note(Message):
    pass


@dataclass(frozen=True)
class _Hasty(Machine):
    """Decides on the first message that it receives: 0 if it is its own, and 1 otherwise."""

    seat: Seat

    def start(self) -> Step:
        return False, (Send(self.seat.everyone, _Note()),)

    def receive(self, state: bool, sender: int, message: Message) -> Step:
        return True, () if state else (Decide(int(sender != self.seat.node)),)


class Hasty(Protocol):
    problem: ClassVar[Problem] = Problem.CONSENSUS
    timing: ClassVar[Timing] = Timing.ASYNCHRONOUS

    def least(self, f: int) -> int:
        return 1

    def machine(self, seat: Seat) -> Machine:
        return _Hasty(seat)

    def alphabet(self, seat: Seat, values: tuple[Value, ...]) -> tuple[Message, ...]:
        return (_Note(),)


def test_when_parties_hear_themselves_is_kept_where_it_matters() -> None:
    # nobody disagrees as long as everybody hears itself at once
    model = Generals(network="complete(n=3)", protocol=Hasty(), initial="bits", rng=1)
    choices = [Choice(node, START, None) for node in range(3)]
    choices += [Choice(2, 0, _Note()), Choice(0, 0, _Note()), Choice(1, 0, _Note()), Choice(1, 1, _Note())]
    hurried = Schedule(tuple(choices)).replay(model)
    assert "agreement" in hurried.verdict.violated
    schedule = shrink(hurried, "agreement")
    assert not schedule.prompt
    assert_every_choice_is_needed(model, schedule, "agreement")
    assert len(schedule.choices) == 4  # two starts, a party that hears itself, one that hears the other


class _TimersFirst(list[Event]):
    push = list.append

    def pop(self) -> Event:  # type: ignore[override]
        if not self:
            raise IndexError
        self.sort(key=lambda event: (event[3] != START, event[3] != TIMER, event[0]))
        self.now = max(getattr(self, "now", 0.0), self[0][0])
        return (self.now, *super().pop(0)[1:])


class Hurried(Scheduler):
    """Lets timers expire before messages that are due earlier."""

    def queue(self, simulation: Simulation, rng: np.random.Generator) -> Any:
        return _TimersFirst()


def test_a_scheduler_that_breaks_its_promise_is_reported() -> None:
    model = Generals(
        network="complete(n=5)", protocol="phase-king", initial="bits(p=1)", f=1, scheduler=Hurried(), rng=1
    ).run()
    assert "validity" in model.verdict.violated  # everybody has put in 1, and nobody waits to hear so
    with pytest.raises(InputError, match=r"cannot be repeated from its choices.*scheduler \(hurried\)"):
        shrink(model)


def test_a_model_that_has_not_run_is_refused() -> None:
    with pytest.raises(InputError, match="None is not a model; pass a model that has run"):
        shrink(None)  # type: ignore[arg-type]
    with pytest.raises(InputError, match=r"the run has not ended.*call the model's run\(\) first"):
        shrink(Generals(network="complete(n=4)", rng=1))


def test_the_shortest_so_far_is_watched_after_each_attempt() -> None:
    model = violating(**WEAK)
    seen: list[Schedule] = []
    schedule = shrink(model, watch=seen.append)
    sizes = [len(each.choices) for each in seen]
    assert sizes == sorted(sizes, reverse=True)
    assert len(set(sizes)) > 3
    assert seen[-1] == schedule
    for each in seen[:: len(seen) // 5]:
        assert "agreement" in each.replay(model).verdict.violated


def test_a_search_can_be_stopped() -> None:
    def stop(schedule: Schedule) -> None:
        raise TimeoutError

    with pytest.raises(TimeoutError):
        shrink(violating(**WEAK), watch=stop)


def test_dependent_choices_are_removed_together() -> None:
    # phase-king below its bound: what traitors hear matters to nobody, and is a third of all messages
    model = violating(
        network="complete(n=8)",
        protocol="phase-king",
        initial="bits",
        traitors=3,
        placement="first(after=1)",
        conduct="forging",
        allow_below_bound=True,
    )
    seen: list[int] = []

    def stop_after_40(schedule: Schedule) -> None:
        seen.append(len(schedule))
        if len(seen) > 40:
            raise TimeoutError

    with pytest.raises(TimeoutError):
        shrink(model, watch=stop_after_40)
    heard = sum(
        isinstance(each, Choice) and each.node in model.traitors and each.sender >= 0
        for each in Schedule.of(model).choices
    )
    assert heard > 50
    assert seen[40] <= seen[0] - heard // 2


def test_a_run_that_violates_nothing_is_told() -> None:
    model = Generals(network="complete(n=4)", rng=1).run()
    with pytest.raises(InputError, match="does not violate any property, so there is nothing to shrink"):
        shrink(model)
    with pytest.raises(InputError, match="the run does not violate validity"):
        shrink(model, "validity")
    with pytest.raises(InputError, match="unknown property 'agreemnt'; did you mean 'agreement'"):
        shrink(model, "agreemnt")
    with pytest.raises(InputError, match="averaging has no schedule"):
        shrink(Averaging(network="petersen", max_steps=2, rng=1).run())


# The algorithm


@settings(deadline=None, max_examples=50)
@given(st.sets(st.integers(0, 40), max_size=6), st.integers(1, 40))
def test_a_minimal_part_is_what_is_needed(needed: set[int], length: int) -> None:
    items = [*range(length), *needed]
    attempts = 0

    def attempt(some: list[int]) -> list[int] | None:
        nonlocal attempts
        attempts += 1
        return some if needed <= set(some) else None

    kept = minimised(items, attempt)
    assert sorted(kept) == sorted(needed)
    assert attempts <= 4 * (len(needed) + 1) * (length + 6)


def test_removals_are_tried_again_after_other_removals() -> None:
    def attempt(some: list[int]) -> list[int] | None:
        return some if 5 in some and (0 in some or 9 not in some) else None

    assert minimised([0, 5, 9], attempt) == [5]


def test_unused_choices_are_dropped_at_once() -> None:
    attempts = []

    def attempt(some: list[int]) -> list[int] | None:
        attempts.append(some)
        return [each for each in some if each < 3] if 1 in some else None

    assert minimised(range(1000), attempt) == [1]
    assert len(attempts) < 10
