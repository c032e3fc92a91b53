"""Ben-Or's consensus among parties that crash."""

from collections.abc import Callable
from typing import Any

import numpy as np
import pytest
from accord.agents.messages.machine import Decide, Flip, Message, Seat, Send
from accord.agents.messages.protocols.ben_or import BenOr, _Proposal, _Report
from accord.analysis.theory.ben_or import best_rounds, random_rounds, worst_rounds
from accord.models import Generals
from scipy.stats import binom

pytestmark = pytest.mark.quick

ALL = (0, 1, 2, 3, 4)


def party(**thresholds: int) -> tuple[Any, Any]:
    """Return party 0 of n = 5, f = 2, its input 1."""
    machine = BenOr(**thresholds).machine(Seat(0, 5, 2, 1))
    state, effects = machine.start()
    assert effects == (Send(ALL, _Report(1, 1)),)
    return machine, state


def told(machine: Any, state: Any, kind: type[Message], values: Any, r: int = 1) -> tuple[Any, Any]:
    """Return state and effects after parties 0, 1, 2 ... have said these values."""
    effects: Any = ()
    for sender, value in enumerate(values):
        assert effects == ()
        state, effects = machine.receive(state, sender, kind(r, value))  # type: ignore[call-arg]
    return state, effects


# A table of plays: three messages are waited for; three reports propose, one proposal is adopted, three decide


@pytest.mark.parametrize(
    ("reports", "proposal"), [([1, 1, 1], 1), ([0, 0, 0], 0), ([1, 1, 0], None), ([0, 1, 0], None)]
)
def test_reports_make_a_proposal(reports: list[int], proposal: int | None) -> None:
    _, effects = told(*party(), _Report, reports)
    assert effects == (Send(ALL, _Proposal(1, proposal)),)


@pytest.mark.parametrize(
    ("proposals", "then"),
    [
        ([1, 1, 1], (Decide(1, 1), Send(ALL, _Report(2, 1)), Send(ALL, _Proposal(2, 1)))),
        ([0, 0, 0], (Decide(0, 1), Send(ALL, _Report(2, 0)), Send(ALL, _Proposal(2, 0)))),
        ([0, 0, None], (Send(ALL, _Report(2, 0)),)),
        ([None, None, 1], (Send(ALL, _Report(2, 1)),)),
        ([None, None, None], (Flip(1),)),
    ],
)
def test_proposals_make_a_decision_a_value_or_a_coin(proposals: list[int | None], then: Any) -> None:
    machine, state = party()
    state, _ = told(machine, state, _Report, [1, 1, 0])
    state, effects = told(machine, state, _Proposal, proposals)
    assert effects == then


@pytest.mark.parametrize("side", [0, 1])
def test_the_coin_is_the_next_value(side: int) -> None:
    machine, state = party()
    state, _ = told(machine, state, _Report, [1, 1, 0])
    state, _ = told(machine, state, _Proposal, [None, None, None])
    assert machine.flip(state, 1, side)[1] == (Send(ALL, _Report(2, side)),)


def test_early_messages_are_kept_and_late_ones_ignored() -> None:
    machine, state = party()
    state, effects = told(machine, state, _Proposal, [None, None, 0, None])
    state, effects = told(machine, state, _Report, [0, 0, 1, 1, 1], r=2)
    assert effects == ()
    state, effects = told(machine, state, _Report, [1, 1, 0])
    # proposals were there already, one of them is adopted; reports of round 2 as well
    assert effects == (
        Send(ALL, _Proposal(1, None)),
        Send(ALL, _Report(2, 0)),
        Send(ALL, _Proposal(2, 1)),
    )
    for late in (_Report(1, 1), _Proposal(1, 1), _Report(2, 1)):
        assert machine.receive(state, 3, late) == (state, ())


def test_a_party_left_far_behind_catches_up() -> None:
    machine, state = party()
    for r in range(1, 400):
        for sender in (1, 2, 3):
            if r > 1 or sender < 3:
                state, _ = machine.receive(state, sender, _Report(r, r % 2))
            state, _ = machine.receive(state, sender, _Proposal(r, 1 if sender == 1 else None))
    state, effects = machine.receive(state, 3, _Report(1, 1))
    assert state.stage == 2 * 400  # it waits for the reports of round 400
    assert len(effects) == 2 * 399
    assert state.early == ()


def test_each_party_counts_once_a_stage() -> None:
    machine, state = party()
    state, _ = machine.receive(state, 1, _Report(1, 1))
    for value in (1, 0, 1):
        assert machine.receive(state, 1, _Report(1, value)) == (state, ())


def test_the_order_of_what_comes_early_does_not_matter() -> None:
    machine, state = party()
    early = [(1, _Report(3, 0)), (2, _Proposal(2, None)), (1, _Report(2, 1)), (3, _Report(3, 1))]
    forth = back = state
    for (one, message), (other, last) in zip(early, reversed(early), strict=True):
        forth, _ = machine.receive(forth, one, message)
        back, _ = machine.receive(back, other, last)
    assert forth == back
    assert hash(forth) == hash(back)


def test_once_decided_it_is_quiet() -> None:
    machine, state = party()
    state, _ = told(machine, state, _Report, [1, 1, 1])
    state, _ = told(machine, state, _Proposal, [1, 1, 1])
    for r in range(4):
        for message in (_Report(r, 0), _Proposal(r, 0), _Proposal(r, None)):
            assert machine.receive(state, 4, message) == (state, ())
    assert machine.flip(state, 1, 0) == (state, ())


@pytest.mark.parametrize("r", [0, -1, None, "1", 1.5, float("nan"), (1,)])
def test_it_survives_any_round(r: Any) -> None:
    machine, state = party()
    assert machine.receive(state, 1, _Report(r, 1)) == (state, ())
    assert machine.receive(state, 1, _Proposal(r, 1)) == (state, ())


@pytest.mark.parametrize("value", [2, -1, "1", float("nan"), (), b"", 10**400])
def test_it_survives_any_value(value: Any) -> None:
    machine, state = party()
    assert machine.receive(state, 1, _Report(1, value)) == (state, ())
    assert machine.receive(state, 1, _Proposal(1, value)) == (state, ())
    assert machine.receive(state, 1, _Report(1, None)) == (state, ())  # type: ignore[arg-type]
    assert machine.receive(state, 1, Message()) == (state, ())
    kept, effects = machine.receive(state, 1, _Report(10**400, 1))
    assert len(kept.early) == 1
    assert effects == ()


# Known answers


@pytest.mark.slow
@pytest.mark.parametrize(("n", "f"), [(2, 0), (3, 1), (4, 1), (5, 2), (11, 5), (21, 10)])
@pytest.mark.parametrize("value", [0, 1])
@pytest.mark.parametrize("channel", ["constant", "uniform(high=9)"])
def test_one_value_of_all_is_decided_in_round_one(n: int, f: int, value: int, channel: str) -> None:
    model = Generals(
        network=f"complete(n={n})",
        protocol="ben-or",
        initial=f"bits(p={value})",
        f=f,
        channel=channel,
        rng=1,
    ).run()
    outcome = model.outcome()
    assert outcome["rounds"] == 1
    assert outcome["value"] == value
    assert outcome["messages"] == 4 * n * (n - 1)  # two rounds: the one after the decision as well
    if channel == "constant":
        assert outcome["last_decision"] == 2


@pytest.mark.parametrize(("n", "f"), [(3, 1), (5, 2), (8, 3)])
def test_messages(n: int, f: int) -> None:
    for seed in range(5):
        model = Generals(
            network=f"complete(n={n})", protocol="ben-or", f=f, channel="uniform(high=9)", rng=seed
        ).run()
        decided = [made[0].round for made in model.simulation.decisions]
        assert model.outcome()["messages"] == sum(2 * (r + 1) * (n - 1) for r in decided)
        assert max(decided) - min(decided) <= 1


@pytest.mark.heavy
@pytest.mark.parametrize(("n", "f", "runs"), [(5, 2, 1000), (11, 5, 150)])
def test_rounds_under_random_schedules(
    n: int, f: int, runs: int, in_layers: Callable[..., Any], at_random: Callable[..., dict[str, Any]]
) -> None:
    # recomputed: means 3.30 for (5, 2) and 9.8 for (11, 5), inputs drawn by coins; exactly 3.319 and 9.848. The mean
    # of the machines' runs lies within 4 standard errors of it, but for 1 choice of seeds in 16 000
    rounds = []
    for seed in range(runs):
        inputs = np.random.default_rng([seed, 1]).integers(2, size=n).tolist()
        play = in_layers(BenOr(), inputs, f, **at_random(n, seed))
        assert not play.is_broken
        rounds.append(max(decision.round for decision in play.decisions.values()))
    expected = binom.pmf(np.arange(n + 1), n, 0.5) @ random_rounds(n, f)
    assert np.mean(rounds) == pytest.approx(expected, abs=4 * np.std(rounds) / np.sqrt(runs))
    assert best_rounds(n).min() <= np.mean(rounds) <= worst_rounds(n, f).max()


@pytest.mark.parametrize("conduct", ["silent", "equivocating"])
@pytest.mark.parametrize("channel", ["constant", "uniform(high=9)"])
@pytest.mark.slow
def test_f_silent_parties_hold_nobody_up_and_liars_are_not_covered(conduct: str, channel: str) -> None:
    for seed in range(20):
        model = Generals(
            network="complete(n=5)",
            protocol="ben-or",
            traitors=2,
            conduct=conduct,
            channel=channel,
            rng=seed,
        ).run()
        assert model.outcome()["covered"] == (conduct == "silent")
        if conduct == "silent":
            assert not model.verdict.violated
            assert model.verdict.termination == "held"
            assert model.outcome()["ended"] == "decided"


# Mutants: (n, f) = (3, 1) with one threshold off by one


@pytest.mark.slow
@pytest.mark.parametrize("mutant", [{"propose": 1}, {"adopt": 2}, {"decide": 1}])
def test_weakened_thresholds_split(
    mutant: dict[str, int], in_layers: Callable[..., Any], at_random: Callable[..., dict[str, Any]]
) -> None:
    def splits(protocol: BenOr) -> int:
        return sum(
            in_layers(protocol, [0, 1, 1], 1, **at_random(3, seed), stages=60).is_broken
            for seed in range(400)
        )

    assert splits(BenOr(**mutant))
    assert not splits(BenOr())


@pytest.mark.parametrize("mutant", ["propose=3", "decide=3"])
def test_thresholds_that_two_of_three_cannot_reach_never_end(mutant: str) -> None:
    model = Generals(
        network="complete(n=3)",
        protocol=f"ben-or({mutant})",
        initial="bits(p=1)",
        traitors=1,
        conduct="silent",
        max_events=2000,
        rng=1,
    ).run()
    assert model.outcome()["decided"] == 0
    assert model.outcome()["ended"] in ("event-limit", "step-limit")


@pytest.mark.parametrize("mutant", ["propose=2", "adopt=2"])
@pytest.mark.slow
def test_monitors_catch_mutants(mutant: str) -> None:
    assert any(
        Generals(
            network="complete(n=5)", protocol=f"ben-or({mutant})", f=2, channel="uniform(high=5)", rng=seed
        )
        .run()
        .verdict.violated
        for seed in range(400)
    )


def test_alphabet_is_every_kind_about_every_value() -> None:
    alphabet = BenOr().alphabet(Seat(0, 3, 1), (0, 1))
    assert {(type(message), message.value) for message in alphabet} == {  # type: ignore[attr-defined]
        *((_Report, value) for value in (0, 1)),
        *((_Proposal, value) for value in (0, 1, None)),
    }
