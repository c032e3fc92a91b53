"""Who is hunted, and when it falls."""

from typing import Any

import pytest
from accord.agents.conducts import conducts
from accord.agents.messages.machine import Commit, Lead, Message, Send, Timer
from accord.agents.messages.outage import Phase
from accord.agents.messages.protocols import Faults
from accord.core.errors import InputError
from accord.models import Generals, Servers

pytestmark = pytest.mark.quick

BUSY: dict[str, Any] = {"clients": 2, "commands": 20, "pause": 5, "max_steps": 2000, "record": (), "rng": 1}


@pytest.mark.parametrize(
    ("effects", "tempted"),
    [
        ([], False),
        ([Send((1, 2), Message()), Timer(1, 1)], False),
        ([Timer(1, 1), Lead(3), Commit(0, None)], True),
    ],
)
def test_plays(effects: list[Any], tempted: bool) -> None:
    assert conducts.choose("hunting").tempted(0, 5, effects, ()) is tempted


@pytest.mark.slow
@pytest.mark.parametrize(("protocol", "n"), [("raft", 5), ("pbft", 7), ("hotstuff", 7)])
@pytest.mark.parametrize("loses", ["nothing", "memory"])
def test_leaders_fall_and_others_go_on(protocol: str, n: int, loses: str) -> None:
    hunting = f"hunting(at=3, recover=60, loses={loses})"
    model = Servers(network=f"complete(n={n})", protocol=protocol, traitors=2, conduct=hunting, **BUSY)
    assert model.traitors.tolist() == []
    model.run()
    calm = Servers(network=f"complete(n={n})", protocol=protocol, **BUSY).run()
    assert len(model.traitors) == 2
    assert model.verdict.violated == ()
    assert model.outcome()["covered"]
    assert model.outcome()["answered"] == 40
    assert model.outcome()["latency"] > calm.outcome()["latency"]
    assert set(model.traitors.tolist()) <= {node for _, node, _ in model.simulation.led}
    assert len({each[1:] for each in model.simulation.led}) == len(model.simulation.led)


def test_it_falls_after_so_many_rounds_of_its_reign() -> None:
    def ledgers(conduct: str, traitors: int) -> Any:
        return Servers(protocol="raft(initial_election=true)", traitors=traitors, conduct=conduct, **BUSY)

    calm = ledgers("silent", 0).run()
    ((time, leader, _),) = calm.simulation.led
    for at in (0, 7):
        model = ledgers(f"hunting(at={at})", 1)
        while model.clock < time + at - 1:
            model.step()
        if at:
            assert model.traitors.tolist() == [leader]
            assert model.simulation.states[leader].memory.phase is Phase.UP
        model.step()
        assert model.traitors.tolist() == [leader]
        assert model.simulation.states[leader].memory.phase is Phase.DOWN
        if not at:
            # it asked for votes, and nobody ever heard of its reign
            assert model.simulation.sent[leader] == 4


def test_a_party_that_leads_again_crashes_again() -> None:
    model = Servers(
        network="complete(n=3)", traitors=1, conduct="hunting(at=2, recover=1, loses=memory)", **BUSY
    )
    model.run()
    (hunted,) = model.traitors
    assert model.simulation.states[hunted].memory.number >= 1


@pytest.mark.slow
@pytest.mark.parametrize(("protocol", "loses"), [("pbft", "memory"), ("pbft", "disk"), ("hotstuff", "disk")])
def test_a_party_that_forgets_the_end_of_its_reign_does_not_crash_again(protocol: str, loses: str) -> None:
    conduct = f"hunting(recover=15, loses={loses})"
    model = Servers(network="complete(n=4)", protocol=protocol, traitors=1, conduct=conduct, **BUSY)
    reigns = [node for _, node, _ in model.run().simulation.led].count(0)
    assert 1 <= model.simulation.states[0].memory.number <= reigns


def test_a_party_that_wins_the_same_term_again_crashes_again() -> None:
    settings: dict[str, Any] = {"channel": "uniform(low=0.5, high=1.5)", "commands": 3, "rng": 11}
    settings["protocol"] = "raft(initial_election=true)"
    model = Servers(traitors=1, conduct="hunting(recover=1, loses=disk)", **settings).run()
    assert [(node, term) for _, node, term in model.simulation.led] == [(1, 1), (4, 2)]
    assert model.simulation.states[1].memory.number == 2


def test_it_keeps_to_its_budget() -> None:
    for traitors in range(3):
        model = Servers(traitors=traitors, f=2, conduct="hunting", **BUSY).run()
        assert len(model.traitors) == traitors


@pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")
def test_where_nobody_leads_nothing_happens() -> None:
    model = Generals(traitors=1, conduct="hunting", rng=1).run()
    assert model.traitors.tolist() == []


def test_within_another_conduct_and_around_it() -> None:
    for conduct in ("hunting + delaying", "delaying + hunting"):
        model = Servers(traitors=1, conduct=conduct, **BUSY).run()
        (hunted,) = model.traitors
        assert model.simulation.led[0][1] == hunted
        assert model.outcome()["reigns"] > 1
        assert model.outcome()["covered"]


def test_how_bad_it_is() -> None:
    kinds = ["hunting", *(f"hunting(recover=1, loses={what})" for what in ("nothing", "memory", "disk"))]
    assert [conducts.choose(kind).faults for kind in kinds] == list(Faults)[:4]
    assert conducts.choose("hunting(recover=1)").at_once(3) == 3


def test_bad_input() -> None:
    with pytest.raises(InputError, match=r"hunting: at=-1 must be at least 0"):
        conducts.choose("hunting(at=-1)")
    with pytest.raises(InputError, match=r"hunting: loses=memory: .* give recover="):
        conducts.choose("hunting(loses=memory)")
