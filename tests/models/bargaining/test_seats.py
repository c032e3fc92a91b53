"""The seat of a negotiator: the hooks of tactics, `respond` without `bid`, and moves from outside."""

import random
from copy import deepcopy
from typing import Any, ClassVar

import numpy as np
import pytest
from accord.agents import InputError, Tactic
from accord.agents.bargaining import Act, Answer, SessionResult, View
from accord.agents.bargaining.tactics.time_dependent import TimeDependent
from accord.models import Negotiation
from mesa import DataCollector

pytestmark = pytest.mark.quick

PIE = {"domain": "pie(steps=10)", "deadline": 12}
RING = {**PIE, "network": "ring(n=5)"}
ALL = ("steps", "trajectories", "deals", "offers")
SETTINGS: list[dict[str, Any]] = [
    PIE,
    {**PIE, "break_off": 0.2},
    {**PIE, "max_steps": 3},
    {**RING, "traitors": 3, "conduct": "random"},
    {"domain": "random(parties=3)", "network": "complete(n=3)", "deadline": 12},
    {**RING, "traitors": 2, "conduct": "breach"},
    {**RING, "traitors": 2, "conduct": "silent"},
    {**RING, "capacity": 1, "deadline": 2},
    {**RING, "capacity": 1, "rival_offers": "told"},
    {**RING, "capacity": 1, "rival_offers": "signed", "traitors": 2, "conduct": "inventing"},
]


def decide(view: View, offer: int | None) -> Act:
    if offer is not None and view.profile.utilities[offer] > 0.9 - view.time * view.luck:
        return Answer.ACCEPT
    return int(view.luck * view.space.size)


class Responder(Tactic):
    def respond(self, view: View, offer: int | None) -> Act:
        return decide(view, offer)


class Noisy(Tactic):
    def bid(self, view: View) -> int:
        return int(random.choice(view.profile.acceptable[:3]))  # noqa: S311


def listening() -> tuple[Tactic, list[tuple[View, SessionResult]]]:
    log: list[tuple[View, SessionResult]] = []

    class Listener(TimeDependent):
        _begun: tuple[View, ...] = ()

        def begin_session(self, view: View) -> None:
            assert not view.mine
            self._begun += (view,)

        def end_session(self, result: SessionResult) -> None:
            (view,) = self._begun
            log.append((view, result))

    return Listener(), log


def test_a_tactic_learns_its_partner_and_its_gain() -> None:
    tactic, log = listening()
    Negotiation(domain="pie(steps=10)", tactic=tactic.but(beta=1), rivals="time-dependent(beta=1)").run()
    assert [(view.partners, result) for view, result in log] == [((1,), ((1,), "agreed", 5, 50, 0.5))]


@pytest.mark.parametrize(
    "settings",
    [
        *(each for each in SETTINGS if "max_steps" not in each),
        *({**PIE, "procedure": each} for each in ("sealed-offers", "monotonic-concession")),
    ],
    ids=str,
)
@pytest.mark.slow
def test_every_party_hears_once_of_the_final_result(settings: dict[str, Any]) -> None:
    for seed in range(5):
        tactic, log = listening()
        model = Negotiation(**settings, tactic=tactic, rivals=tactic, rng=seed).run()
        usual = Negotiation(**settings, tactic="time-dependent", rivals="time-dependent", rng=seed).run()
        assert model.deals == usual.deals
        heard = [(view.transcript.nodes, view.seat, result.ending) for view, result in log]
        assert sorted(heard) == sorted(
            (deal.parties, seat, deal.ending) for deal in model.deals for seat in range(len(deal.parties))
        )
        gains = np.zeros(model.network.n)
        for view, result in log:
            gains[view.transcript.nodes[view.seat]] += result.gain
        assert gains == pytest.approx(model.gains())


def test_a_tactic_can_have_its_own_begin_and_end() -> None:
    class Own(Tactic):
        end: float = 0.5
        calls: ClassVar[list[int]] = []

        def begin(self, view: View) -> int:
            self.calls.append(view.round)
            return int(view.profile.above(self.end))

        def bid(self, view: View) -> int:
            return self.begin(view)

    Negotiation(**PIE | {"deadline": 3}, tactic=Own(), rivals="stubborn").run()
    assert Own.calls == [0, 2]


def test_a_tactic_needs_bid_or_respond() -> None:
    with pytest.raises(TypeError, match="bid"):
        type("Empty", (Tactic,), {"__module__": __name__})()


def test_a_conduct_changes_the_offers_of_a_tactic_without_bid() -> None:
    lying = {"traitors": 1, "placement": "first", "conduct": "silent"}
    assert Negotiation(**PIE, **lying, tactic=Responder()).run().deals[0].ending == "left"


@pytest.mark.heavy_except(
    "{'domain': 'pie(steps=10)', 'deadline': 12}-[0]",
    "{'domain': 'pie(steps=10)', 'deadline': 12}-[1, 2, 3, 4]",
)
@pytest.mark.parametrize("seeds", [[0], pytest.param([1, 2, 3, 4], marks=pytest.mark.slow)], ids=str)
@pytest.mark.parametrize("settings", SETTINGS, ids=str)
@pytest.mark.slow
def test_moves_from_outside_give_the_records_of_a_tactic(settings: dict[str, Any], seeds: list[int]) -> None:
    for seed in seeds:
        others = {"tactic": Noisy(), "rivals": Noisy(), "rng": seed, "record": ALL}
        inside = Negotiation(
            **settings,
            **others,
            tactics={"0": Responder(), "2": Responder()} if "network" in settings else {"0": Responder()},
        )
        outside = Negotiation(
            inside.scenario.but(tactics=dict.fromkeys(inside.scenario.tactics.by_name, "stubborn")),
            rng=seed,
            record=ALL,
        )
        turn = outside.wait_for([int(name) for name in inside.scenario.tactics.by_name])
        while turn:
            random.random()  # noqa: S311  # the caller's numbers are not those of the run
            turn = outside.move(decide(turn.view, turn.offer))
        one, other = inside.run().recorded(), outside.recorded()
        assert (inside.deals, inside.clock, inside.steps) == (outside.deals, outside.clock, outside.steps)
        for record in (one, other):
            del record.parties["tactic"]
        for name in ("run", "steps", "parties", "frames"):
            np.testing.assert_equal(getattr(one, name), getattr(other, name))


def test_the_caller_keeps_its_global_numbers() -> None:
    before = random.getstate()
    model = Negotiation(**PIE, rivals=Noisy(), rng=1)
    model.wait_for([0])
    assert model.move(10)
    assert random.getstate() == before


def test_a_collector_sees_each_step() -> None:
    class Collecting(Negotiation):
        def step(self) -> None:
            super().step()
            collector.collect(self)

    collector = DataCollector({"clock": "clock", "offers": lambda model: len(model.tables[0])})
    model = Collecting(**PIE, rivals="stubborn")
    turn = model.wait_for([0])
    while turn:
        turn = model.move(10)
    assert collector.model_vars == {"clock": [*range(1, 13)], "offers": [*range(1, 13)]}


def test_the_tactic_takes_over_in_a_copy_of_a_waiting_run() -> None:
    settings = {**RING, "tactic": "random", "capacity": 1, "rng": 3}
    model = Negotiation(**settings)
    turn = model.wait_for([2])
    assert model.wait_for([2]) is turn
    assert deepcopy(model).run().deals == Negotiation(**settings).run().deals


def test_impossible_moves_are_refused() -> None:
    model = Negotiation(**PIE)
    with pytest.raises(InputError, match="call wait_for"):
        model.move(1)
    with pytest.raises(InputError, match="nodes from 0 to 1"):
        model.wait_for([2])
    model.wait_for([0])
    for act in (11, Answer.ACCEPT, None):
        with pytest.raises(InputError, match="act="):
            model.move(act)
    assert model.move(Answer.LEAVE) is None
    assert model.deals[0].ending == "left"


@pytest.mark.parametrize("acts", [[Answer.LEAVE], [10, 0, 10, 0]])
def test_a_run_refuses_a_session_that_was_played_without_it(acts: list[Act]) -> None:
    model = Negotiation(**PIE)
    for act in acts:
        model.scenario.procedure.move(model.tables[0], act)
    with pytest.raises(InputError, match="wait_for"):
        model.run()
