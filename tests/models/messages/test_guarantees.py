"""Guarantees of protocols, and the reasons for missing ones."""

from typing import Any

import pytest
from accord.core.errors import InputError
from accord.models import Generals, Registers, Servers
from accord.models.messages.guarantees import (
    count_routes_against,
    effective_traitors,
    is_safety_required_of_traitors,
    uncovered,
    unguaranteed,
)
from accord.models.messages.setup import MessageSetup
from accord.models.seeds import Seed


def promised(**settings: Any) -> tuple[str, str]:
    scenario = Generals.Scenario(**{"network": "complete(n=4)", "allow_below_bound": True, **settings})
    setup = MessageSetup.of(scenario, Seed(1))
    return tuple(why(scenario, setup.network, setup.inputs) for why in (uncovered, unguaranteed))  # type: ignore[return-value]


@pytest.mark.parametrize(
    ("settings", "safety", "liveness"),
    [
        ({}, "", ""),
        ({"traitors": 1}, "", ""),
        ({"traitors": 2}, "bracha needs n >= 7 to tolerate 2 traitors, and n=4", "bracha needs"),
        (
            {"traitors": 2, "f": 1},
            "bracha is configured to tolerate 1 traitor, and there are 2",
            "bracha is configured",
        ),
        (
            {"protocol": "paxos", "traitors": 1, "conduct": "equivocating"},
            "paxos tolerates only recovery faults",
            "paxos",
        ),
        ({"protocol": "paxos", "traitors": 1, "conduct": "crash"}, "", ""),
        ({"protocol": "paxos", "channel": "exponential"}, "", "message delays are never bounded"),
        ({"protocol": "paxos", "channel": "exponential + stabilisation(at=9)"}, "", ""),
        ({"channel": "loss"}, "", "messages may be lost"),
        ({"channel": "loss + stabilisation(at=9)"}, "", ""),
        # asynchronous: every message arrives at last, and that is enough
        ({"channel": "exponential"}, "", ""),
        (
            {"protocol": "approximate", "initial": "given(values=[0, 3, 0, 0])"},
            "approximate: it is set up for",
            "appr",
        ),
        (
            {"protocol": "bracha(deliver=1)", "traitors": 1},
            "bracha is proven for deliver=3, not for deliver=1",
            "",
        ),
        ({"protocol": "phase-king(phases=2)"}, "", ""),
        ({"protocol": "phase-king", "channel": "loss"}, "messages may be lost", "messages may be lost"),
        ({"protocol": "phase-king", "channel": "uniform"}, "", ""),
        (
            {"protocol": "phase-king", "channel": "exponential"},
            "message delays have no upper bound",
            "message delays have no upper bound",
        ),
        (
            {"protocol": "phase-king", "channel": "constant(delay=2)"},
            "a message may take 2 rounds",
            "a message may",
        ),
        ({"protocol": "phase-king", "channel": "constant(delay=2)", "pace": 2}, "", ""),
        (
            {"protocol": "phase-king", "channel": "constant(delay=0.1) + constant(delay=0.2)", "pace": 0.3},
            "",
            "",
        ),
        (
            {"protocol": "phase-king", "channel": "uniform + stabilisation(at=3)"},
            "messages may be late until time 3",
            "mess",
        ),
        (
            {"protocol": "two-phase-commit", "traitors": 1, "conduct": "crash"},
            "",
            "two-phase-commit may block",
        ),
        (
            {"network": "ring(n=7)", "relay": True, "traitors": 1},
            "relays need connectivity 3 to tolerate 1 traitor",
            "rel",
        ),
        ({"network": "petersen", "relay": True, "traitors": 1}, "", ""),
        (
            {"protocol": "paxos", "traitors": 1, "conduct": "crash(recover=1, loses=disk)"},
            "paxos tolerates only recovery faults",
            "paxos",
        ),
        ({"traitors": 1, "conduct": "crash(recover=1, loses=disk)"}, "", ""),
        # two fail, one at a time
        (
            {"protocol": "paxos", "traitors": 2, "conduct": "crash(recover=1, loses=memory, stagger=2)"},
            "",
            "",
        ),
        (
            {"traitors": 2, "conduct": "crash(recover=1, stagger=2)"},
            "",
            "messages that arrived while a party was down are lost",
        ),
        (
            {"protocol": "paxos", "traitors": 2, "conduct": "crash(recover=1, stagger=2, every=9)"},
            "",
            "more parties fail repeatedly than the protocol tolerates",
        ),
        ({"protocol": "paxos", "traitors": 1, "conduct": "crash(recover=1, every=9)"}, "", ""),
        (
            {"traitors": 2, "conduct": "crash(recover=1, loses=memory, stagger=2)"},  # it persists nothing
            "bracha needs n >= 7 to tolerate 2 traitors, and n=4",
            "bracha",
        ),
        (
            {"protocol": "phase-king", "traitors": 2, "conduct": "crash(recover=1, stagger=2)"},  # in rounds
            "phase-king needs n >= 9 to tolerate 2 traitors, and n=4",
            "phase-king",
        ),
    ],
)
def test_why_not(settings: dict[str, Any], safety: str, liveness: str) -> None:
    found = promised(**settings)
    assert found[0].startswith(safety)
    assert bool(found[0]) == bool(safety)
    assert found[1].startswith(liveness)
    assert bool(found[1]) == bool(liveness)


@pytest.mark.parametrize(("protocol", "needed"), [("bracha", 5), ("paxos", 3)])
def test_routes_needed_are_2f_plus_1_where_relays_lie(protocol: str, needed: int) -> None:
    assert count_routes_against(Generals.Scenario(network="complete(n=7)", protocol=protocol), 2) == needed


# Those that fail in turn --------------------------------------------------------------------------

IN_TURN = "crash(at=10, recover=6, loses={}, stagger=20)"


@pytest.mark.parametrize(
    ("protocol", "conduct", "faulty", "bound"),
    [
        ("raft", IN_TURN.format("nothing"), 1, True),
        ("raft", IN_TURN.format("memory"), 1, True),
        ("raft", IN_TURN.format("disk"), 5, True),  # whoever lost its disk counts for good
        ("hotstuff", IN_TURN.format("memory"), 1, True),
        ("pbft", IN_TURN.format("nothing"), 1, True),
        ("pbft", IN_TURN.format("memory"), 5, False),  # it persists nothing
        ("raft", "crash(recover=40, loses=memory, stagger=20)", 3, True),
        ("raft", "hunting(recover=6, loses=memory)", 5, True),
        ("raft", "crash", 5, True),
        ("pbft", "crash", 5, False),
        ("pbft", "delaying", 5, True),  # it is late, and as good as any other
    ],
)
def test_how_many_are_reckoned_with(protocol: str, conduct: str, faulty: int, bound: bool) -> None:
    scenario = Servers.Scenario(network="complete(n=17)", protocol=protocol, traitors=5, conduct=conduct)
    assert effective_traitors(scenario) == faulty
    assert is_safety_required_of_traitors(scenario) is bound


@pytest.mark.parametrize(
    ("protocol", "n", "loses"),
    [("raft", 3, "memory"), ("raft", 5, "memory"), ("hotstuff", 4, "memory"), ("pbft", 4, "nothing")],
)
def test_all_servers_may_restart_in_turn(protocol: str, n: int, loses: str) -> None:
    given: dict[str, Any] = {"network": f"complete(n={n})", "protocol": protocol, "traitors": n}
    for seed in range(2):
        model = Servers(**given, conduct=IN_TURN.format(loses), commands=12, pause=5, rng=seed).run()
        assert model.traitors.tolist() == list(range(n))
        assert model.outcome()["covered"]
        assert model.outcome()["answered"] == 24
        assert model.outcome()["entries"] >= 24
        assert model.outcome()["reigns"] >= 1
        assert model.verdict.violated == ()
        assert model.verdict.termination == "held"
        assert not any(model.verdict[name].vacuous for name in ("agreement", "validity", "durability"))
        assert [model.simulation.states[node].memory.number for node in range(n)] == [loses == "memory"] * n


@pytest.mark.parametrize(
    ("protocol", "n"), [("abd", 3), ("abd(repair=false)", 5), ("dissemination", 4), ("masking", 5)]
)
def test_all_servers_of_registers_may_restart_in_turn(protocol: str, n: int) -> None:
    given: dict[str, Any] = {"network": f"complete(n={n})", "protocol": protocol, "traitors": n}
    for seed in range(3):
        conduct = "crash(at=3, recover=6, loses=memory, stagger=7)"
        model = Registers(**given, conduct=conduct, commands=20, channel="uniform(high=3)", rng=seed).run()
        assert model.outcome()["covered"]
        assert model.verdict.violated == ()
        assert not any(model.verdict[name].vacuous for name in ("consistency", "durability"))
        assert [model.simulation.states[node].memory.number for node in range(n)] == [1] * n


def test_restarted_servers_count_if_every_server_needs_every_write() -> None:
    with pytest.raises(InputError, match=r"traitors=5, but complete"):  # a server may have missed a write
        Registers.Scenario(traitors=5, protocol="read-one", conduct=IN_TURN.format("memory"))


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ({"conduct": IN_TURN.format("disk")}, r"traitors=5, but complete\(n=5\) .* use traitors <= 4"),
        ({"conduct": "crash(recover=40, stagger=20)"}, r"n=5: raft needs n >= 7 to tolerate 3 traitors"),
        ({"conduct": "crash(recover=6)"}, r"traitors=5, but complete"),
        (
            {"conduct": IN_TURN.format("memory"), "f": 0},
            r"raft is configured to tolerate f traitors; use f >= 1",
        ),
        (
            {"conduct": IN_TURN.format("memory"), "traitors": 6},
            r"traitors=6, but complete\(n=5\) has 5 nodes",
        ),
        ({"conduct": IN_TURN.format("memory"), "protocol": "pbft"}, r"traitors=5, but complete\(n=5\)"),
    ],
)
def test_too_many_at_once_are_refused(settings: dict[str, Any], message: str) -> None:
    with pytest.raises(InputError, match=message) as told:
        Servers.Scenario(
            **{"allow_below_bound": False, "network": "complete(n=5)", "traitors": 5, **settings}
        )
    assert "\n" not in str(told.value)


def test_somebody_must_stay_where_there_are_no_clients() -> None:
    with pytest.raises(InputError, match="agreement needs two honest parties"):
        Generals.Scenario(
            network="complete(n=4)", protocol="paxos", traitors=3, conduct=IN_TURN.format("memory")
        )
