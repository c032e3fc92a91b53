"""Servers: the model of a replicated store."""

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import pairwise
from math import inf, nan
from typing import Any

import mesa
import pytest
from accord.agents.messages.machine import Commit, Machine, Message, Seat, Send, Step
from accord.agents.messages.protocols import Protocol, protocols
from accord.agents.server import Client, Server
from accord.agents.stores.command import Command
from accord.agents.stores.pbft.certificates import PrePrepare
from accord.agents.stores.protocols.raft import Raft
from accord.agents.traitor import Traitor
from accord.core.errors import InputError
from accord.models import Averaging, Servers
from accord.models.messages.shrinking import shrink
from accord.models.messages.simulation import Choice
from accord.models.messages.trace import Schedule
from accord.models.stores.histories import Access

pytestmark = pytest.mark.quick


def run(**settings: Any) -> Servers:
    return Servers(**{"network": "complete(n=3)", "protocol": "raft", "rng": 1, **settings}).run()


# A run --------------------------------------------------------------------------------------------


def test_a_run_in_all_its_columns() -> None:
    model = run(clients=1, commands=4, protocol=Raft(heartbeat=5, initial_election=True))
    outcome = model.outcome()
    assert (outcome["nodes"], outcome["covered"], outcome["uncovered"]) == (3, True, "")
    assert (outcome["ended"], outcome["asked"], outcome["answered"]) == ("answered", 4, 4)
    assert (outcome["reigns"], outcome["entries"]) == (1, 5)  # and the leader's empty one
    took = [end[0] - model.simulation.invoked[each][0] for each, end in model.simulation.returned.items()]
    assert (outcome["latency"], outcome["latency_max"]) == (sum(took) / 4, took[0])
    assert took[1:] == [4.0] * 3  # to the leader, to the others, back, and back
    assert (outcome["latency_median"], outcome["unanswered"]) == (4.0, 0.0)
    assert outcome["latency_p95"] == pytest.approx(took[0] - 0.15 * (took[0] - 4))  # between the two longest
    assert outcome["latency_p99"] == pytest.approx(took[0] - 0.03 * (took[0] - 4))
    assert outcome["throughput"] == 4 / model.simulation.now
    assert outcome["messages"] == sum(model.simulation.sent)
    assert outcome["traitor_nodes"] == ""
    assert {name: each.status.value for name, each in model.verdict.items()} == dict.fromkeys(
        ["agreement", "validity", "integrity", "linearizability", "durability", "termination"], "held"
    )


@pytest.mark.parametrize(
    ("protocol", "f"), [("raft", 6), ("pbft", 4), ("hotstuff", 4), ("hotstuff(quorum=11)", 2)]
)
def test_servers_are_configured_for_as_many_faults_as_they_tolerate(protocol: str, f: int) -> None:
    for traitors in (0, 1):
        model = run(
            network="complete(n=13)", protocol=protocol, traitors=traitors, conduct="silent", commands=1
        )
        assert {machine.seat.f for machine in model.simulation.machines} == {f}
        assert model.outcome()["f"] == f
        assert model.uncovered == ""


def test_hotstuff_does_not_wait_for_the_slowest_servers() -> None:
    outcome = run(
        network="complete(n=13)", protocol="hotstuff", channel="heavy-tailed", commands=5, max_steps=300
    ).outcome()
    assert outcome["ended"] == "answered"
    assert outcome["latency"] < 20  # 70 if leaders wait for all 13 servers


def test_disagreement_counts_repeated_entries_once() -> None:
    restarts = "crash(at=10, recover=6, loses=memory, stagger=17)"  # servers then commit entries again
    model = Servers(network="complete(n=3)", traitors=3, conduct=restarts, pause=5, rng=1)
    while model.running:
        model.step()
        lengths = [len(model.ledger(node)) for node in range(3)]
        assert model.disagreement() == max(lengths) - min(lengths)
    assert any(len(model.simulation.ledgers[node]) > len(model.ledger(node)) for node in range(3))


def test_steps_and_parties() -> None:
    model = run(commands=3, record=["steps", "parties"], traitors=1, conduct="silent", placement="last")
    steps, parties = model.recorded().steps, model.recorded().parties
    assert steps["step"].tolist() == list(range(model.clock + 1))
    assert steps["answered"].tolist() == sorted(steps["answered"].tolist())
    assert (steps["answered"][-1], steps["messages"][-1]) == (6, model.outcome()["messages"])
    assert steps["disagreement"].max() >= 1
    assert parties["role"].tolist() == ["server", "server", "traitor", "client", "client"]
    assert parties["label"].tolist()[3:] == ["client 0", "client 1"]
    assert parties["entries"].tolist() == [7, 7, 0, 3, 3] or parties["entries"].max() == 7
    assert parties["messages"].tolist() == model.simulation.sent


def test_parties_show_ledgers_and_answers() -> None:
    model = run(commands=3)
    parties = list(model.agents)
    assert [type(party) for party in parties] == [Server] * 3 + [Client] * 2
    assert list(parties[0].ledger) == model.ledger(0)
    answers = parties[3].answers
    assert list(answers) == list(model.party_setup.work[0])
    assert all(answers[each] == each.value for each in answers if each.value is not None)
    assert [party.label for party in parties] == ["0", "1", "2", "client 0", "client 1"]
    assert repr(parties[3]) == "<Client client 0: 3 answers>"
    assert repr(parties[0]) == f"<Server 0: {len(model.ledger(0))} entries>"
    assert parties[4].neighbours == parties[:3]
    assert parties[0].machine is model.simulation.machines[0]
    assert parties[3].state is model.simulation.states[3]
    silent = Servers(network="complete(n=3)", traitors=1, conduct="silent", placement="last", rng=1)
    assert [type(party) for party in silent.agents][2] is Traitor
    assert repr(list(silent.agents)[2]) == "<Traitor 2: 0 entries>"


def test_the_history_is_what_clients_saw() -> None:
    model = run(commands=5, keys=2, reads=0.5)
    assert len(model.history) == 10
    for each in model.history:
        assert (each.access is Access.READ) == (each.value is None)
        assert (each.result is None) == (each.access is Access.WRITE)
    by_client = [each for each in model.history if each.client == 3]
    assert all(a.precedes(b) for a, b in pairwise(by_client))


def test_clients_pause() -> None:
    model = run(clients=1, commands=3, pause=7)
    times = [begin for begin, _ in model.simulation.invoked.values()]
    ends = [end for end, _, _ in model.simulation.returned.values()]
    assert [begin - end for end, begin in zip(ends, times[1:], strict=False)] == [7.0, 7.0]


def test_operations_have_a_row_for_each_command() -> None:
    model = run(commands=3, keys=2)
    operations = model.operations
    assert operations["client"].tolist().count(3) == operations["client"].tolist().count(4) == 3
    assert sorted(operations["place"]) == list(range(1, 7))  # after the leader's empty entry
    for row in operations.itertuples():
        command = model.ledger(0)[row.place]
        assert command == model.party_setup.work[row.client - 3][row.number]
        assert (row.key, row.access) == (command.key, "read" if command.value is None else "write")
        begin, end = model.simulation.invoked[command], model.simulation.returned[command]
        assert (row.requested, row.answered) == (begin[0], end[0])
        assert (row.request_event, row.answer_event) == (begin[1], end[1])
        assert row.value == command.value if row.access == "write" else row.result == end[2]
    early = run(max_steps=2).operations
    assert early[["answered", "place"]].isna().all(axis=None)
    assert early["place"].dtype == "Int64"


def test_the_history_of_leaders() -> None:
    model = run(network="complete(n=5)", traitors=1, conduct="crash(at=30)", placement="first", commands=20)
    leaders = model.leaders
    assert (leaders["time"].is_monotonic_increasing, leaders["reign"].is_unique) == (True, True)
    assert [*leaders["label"]] == [model.label(server) for server in leaders["server"]]
    assert leaders["reign"].max() == model.outcome()["reigns"]
    assert leaders.drop(columns="label").dtypes.astype(str).tolist() == ["float64", "int64", "int64"]


def test_a_warm_up_excludes_the_first_election() -> None:
    electing = Raft(initial_election=True)
    (cold, warm) = (
        run(protocol=electing, clients=1, commands=1, warmup=warmup).outcome() for warmup in (0, 50)
    )
    assert cold["latency"] > 20  # the client waits for the first leader
    # to the leader, to the others, back, and back
    assert (warm["latency"], warm["throughput"]) == (4.0, 0.25)


def test_a_pause_and_a_warm_up_are_in_rounds_of_the_network() -> None:
    model = run(clients=1, commands=2, pace=3, pause=7, warmup=200)
    (first, _), (second, _) = model.simulation.invoked.values()
    ((end, _, _), _) = model.simulation.returned.values()
    assert (first, second - end) == (200.0, 7.0)


def test_same_seed_same_run() -> None:
    settings = {"channel": "uniform(low=0, high=3) + loss(p=0.1)", "max_steps": 3000}
    one, two, other = run(**settings), run(**settings), run(**settings, rng=2)
    assert one.recorded() == two.recorded()
    assert one.history == two.history
    assert one.history != other.history


def test_it_runs_under_mesas_batch_run() -> None:
    rows = mesa.batch_run(
        Servers,
        {"network": "complete(n=3)", "commands": [2, 3], "clients": 1},
        number_processes=1,
        max_steps=200,
        data_collection_period=-1,
        display_progress=False,
        **({"rng": [1]} if "rng" in mesa.batch_run.__code__.co_varnames else {"iterations": 1}),
    )
    assert [row["answered"] for row in rows] == [2, 3]


# Bad input, told before anything runs -------------------------------------------------------------


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ({"network": "complete(n=2)", "traitors": 2}, r"traitors=2, but complete\(n=2\) has 2 nodes.* <= 1"),
        ({"network": "complete(n=2)", "f": 1}, r"f=1, n=2: raft needs n >= 3 .* use n >= 3 or f <= 0"),
        ({"network": "complete(n=4)", "traitors": 2}, r"traitors=2, n=4: raft needs n >= 5 .* traitors <= 1"),
        ({"traitors": 4}, r"traitors=4, but complete\(n=3\) has 3 nodes"),
        ({"f": 3}, r"f=3 must be less than the number of nodes, 3 in complete\(n=3\); use f <= 2"),
        ({"protocol": "bracha"}, r"protocol=bracha: bracha is not for this model; use one of .*raft"),
        ({"protocol": "raft(quorum=9)"}, r"raft needs n >= 9"),
        ({"protocol": "raft(heartbeat=10)"}, r"heartbeat=10 must be less than patience=10"),
        (
            {"network": "ring(n=5)"},
            r"ring\(n=5\) is not complete; use relay=True to relay messages, or network='complete\(n=5\)'",
        ),
        ({"clients": 0}, "clients=0 must be at least 1"),
        ({"clients": 10**6}, "clients=1000000 must be at most 10000"),
        ({"commands": 0}, "commands=0 must be at least 1"),
        ({"commands": 10**12}, r"commands=10+: these are 20+ commands, .* use commands <= 5000000"),
        ({"keys": 0}, "keys=0 must be at least 1"),
        ({"keys": 10**30}, "keys=10+ must be at most"),
        ({"reads": 1.5}, "reads=1.5 must be at most 1"),
        ({"reads": nan}, "reads=nan"),
        ({"pause": nan}, "pause=nan"),
        ({"pause": inf}, "pause=inf"),
        ({"pause": -1}, "pause=-1 must be at least 0"),
        ({"warmup": -1}, "warmup=-1 must be at least 0"),
        ({"rate": 0}, "rate=0 must be greater than 0"),
        ({"rate": 1, "pause": 2}, r"rate=1.0, pause=2.0: .* cannot pause, .*; use pause=0"),
        ({"service": -1}, "service=-1 must be at least 0"),
        ({"channel": "partition(groups=[[0, 9]])"}, r"there is no party 9 among 5 parties"),
        ({"traitors": 1, "conduct": "drift"}, "drift sends no messages"),
        ({"comands": 3}, "unknown .*comands.*commands"),
    ],
)
def test_bad_input_is_refused_with_a_way_out(settings: dict[str, Any], message: str) -> None:
    with pytest.raises(InputError, match=message) as refusal:
        Servers.Scenario(
            **{
                "protocol": "raft",
                "allow_below_bound": False,
                "relay": False,
                "network": "complete(n=3)",
                **settings,
            }
        )
    assert "\n" not in str(refusal.value)


def test_an_even_cluster_of_two_bears_nothing_and_says_so() -> None:
    assert run(network="complete(n=2)").verdict.violated == ()
    outcome = run(network="complete(n=2)", f=1, allow_below_bound=True).outcome()
    assert outcome["uncovered"] == "raft needs n >= 3 to tolerate 1 traitor, and n=2"


def test_clients_can_be_cut_off_too() -> None:
    model = run(channel="partition(groups=[[4]], at=0, until=1000)", max_steps=200)
    assert model.verdict["termination"].status == "inconclusive"
    assert model.outcome()["answered"] == 10


# Limits, and what is owed -------------------------------------------------------------------------


def test_limits_are_told() -> None:
    for settings, ended in (({"max_events": 10}, "event-limit"), ({"max_steps": 2}, "step-limit")):
        model = run(**settings)
        assert model.outcome()["ended"] == ended
        judgement = model.verdict["termination"]
        assert judgement.status == "inconclusive"
        assert judgement.reason == "some honest clients still wait for an answer"
        assert model.verdict["durability"].vacuous
        assert str(model.outcome()["latency"]) == str(model.outcome()["latency_p99"]) == "nan"
        assert model.outcome()["unanswered"] == 1


def test_lost_messages_owe_nothing() -> None:
    model = run(channel="loss(p=1)", max_steps=100)
    assert model.verdict["termination"].status == "inconclusive"
    assert model.verdict["termination"].reason == "messages may be lost"


def test_more_crashes_than_are_borne_stop_it() -> None:
    crashes: dict[str, Any] = {"traitors": 3, "f": 2, "conduct": "crash(at=30)", "allow_below_bound": True}
    model = run(network="complete(n=5)", **crashes, commands=50, max_steps=400)
    assert model.outcome()["uncovered"] == "raft is configured to tolerate 2 traitors, and there are 3"
    assert model.verdict["termination"].status == "inconclusive"
    assert model.verdict.violated == ()
    assert 0 < model.outcome()["answered"] < 100


# Two-faced traitors -------------------------------------------------------------------------------

TWO_FACED: dict[str, Any] = {
    **{"network": "complete(n=4)", "clients": 4, "commands": 4, "max_steps": 600},
    **{"traitors": 1, "placement": "first", "conduct": "equivocating"},
}


def test_an_equivocating_primary_gives_one_number_to_two_batches() -> None:
    model = run(**{**TWO_FACED, "protocol": "pbft", "clients": 2, "commands": 1}, traced=True)
    told = [(each.node, each.what) for each in model.simulation.trace if isinstance(each, Choice)]
    first = {node: what.batch for node, what in told if isinstance(what, PrePrepare) and what.view == 0}
    assert first[1] != first[2] == first[3]
    assert {command.client for (command,) in first.values()} == {4, 5}  # each from another client
    assert (model.verdict.violated, model.outcome()["ended"]) == ((), "answered")


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ["pbft", "hotstuff"])
@pytest.mark.parametrize("conduct", ["equivocating", "colluding", "forging", "selective"])
def test_two_faced_leaders_split_nothing_from_the_bound_on(protocol: str, conduct: str) -> None:
    for seed in range(5):
        given = {**TWO_FACED, "protocol": protocol, "conduct": conduct, "rng": seed}
        model = run(**given, channel="uniform(low=0, high=3)")
        assert model.outcome()["covered"]
        assert (model.verdict.violated, model.outcome()["ended"]) == ((), "answered")


@pytest.mark.heavy_except("weak2")
@pytest.mark.slow
@pytest.mark.parametrize(
    "weak",
    [
        {"protocol": "pbft(prepare=2)"},
        {"protocol": "hotstuff(quorum=2)"},
        {"protocol": "raft", "network": "complete(n=3)"},  # it bears no lies
        # at n = 3f quorums of n - f need not share an honest server
        {
            "protocol": "pbft(prepare=4, commit=4, change=4)",
            "network": "complete(n=6)",
            "traitors": 2,
            "conduct": "colluding",
        },
        {"protocol": "hotstuff", "network": "complete(n=3)", "f": 1},
    ],
)
def test_two_faced_leaders_split_what_is_too_weak(weak: dict[str, Any]) -> None:
    given = {**TWO_FACED, **weak, "allow_below_bound": True, "channel": "uniform(low=0, high=8)"}
    models = [run(**given, rng=seed) for seed in range(8)]
    assert not any(model.outcome()["covered"] for model in models)
    split = [model.verdict["agreement"] for model in models if "agreement" in model.verdict.violated]
    assert split
    assert all(len(judgement.witnesses) == 2 for judgement in split)


# Planted violations -------------------------------------------------------------------------------


@dataclass(frozen=True)
class Planted(Machine):
    """Wraps an honest server of any protocol. Subclasses change one part of its behaviour."""

    honest: Machine

    @property
    def seat(self) -> Seat:  # type: ignore[override]
        return self.honest.seat

    def planted(self, effects: Sequence[Any]) -> Sequence[Any]:
        return effects

    def start(self) -> Step:
        return self._done(self.honest.start())

    def receive(self, state: Any, sender: int, message: Message) -> Step:
        return self._done(self.honest.receive(state, sender, message))

    def timeout(self, state: Any, name: Any) -> Step:
        return self._done(self.honest.timeout(state, name))

    def flip(self, state: Any, key: Any, value: Any) -> Step:
        return self._done(self.honest.flip(state, key, value))

    def recover(self, kept: Any) -> Step:
        return self._done(self.honest.recover(kept))

    def _done(self, step: Step) -> Step:
        state, effects = step
        return state, self.planted(effects)


NOBODY = Command(9, 9, 9)  # nobody has asked for it


class Doubling(Planted):
    """Also commits each command two places later."""

    def planted(self, effects: Sequence[Any]) -> Sequence[Any]:
        return [*effects, *(Commit(e.index + 2, e.command) for e in effects if isinstance(e, Commit))]


class Replacing(Planted):
    """Replaces its first entry at the end."""

    def planted(self, effects: Sequence[Any]) -> Sequence[Any]:
        late = [e for e in effects if isinstance(e, Commit) and e.index == 4]
        return [*effects, *(Commit(0, e.command) for e in late)]


class Inventing(Planted):
    """Commits a command that no client asked for, on every server."""

    def planted(self, effects: Sequence[Any]) -> Sequence[Any]:
        return [Commit(0, NOBODY) if isinstance(e, Commit) and e.index == 0 else e for e in effects]


class Splitting(Inventing):
    """Commits a command that no client asked for, on server 0 only."""

    def planted(self, effects: Sequence[Any]) -> Sequence[Any]:
        return super().planted(effects) if self.seat.node == 0 else effects


class Losing(Planted):
    """Answers, but commits nothing."""

    def planted(self, effects: Sequence[Any]) -> Sequence[Any]:
        return [e for e in effects if not isinstance(e, Commit)]


class Stale(Planted):
    """Answers every read with the initial value."""

    def planted(self, effects: Sequence[Any]) -> Sequence[Any]:
        reads = {e.command[:2] for e in effects if isinstance(e, Commit) and is_read(e.command)}
        return [
            Send(e.to, e.message.saying(0))
            if isinstance(e, Send) and (e.to[0], getattr(e.message, "number", None)) in reads
            else e
            for e in effects
        ]


class Forgetful(Planted):
    """Loses its persisted state in a crash."""

    def recover(self, kept: Any) -> Step:
        return super().recover(None)


def is_read(command: Command | None) -> bool:
    return command is not None and command.value is None


def planted(protocol: str, kind: type[Planted]) -> Protocol:
    """Return a protocol with mutant servers."""
    sound = protocols.choose(protocol)

    class Mutant(type(sound)):  # type: ignore[misc]
        def machine(self, seat: Seat) -> Machine:
            made: Machine = super().machine(seat)
            return made if seat.node in seat.kinds[1] else kind(made)

    return Mutant()


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ["raft", "pbft", "hotstuff"])
@pytest.mark.parametrize(
    ("kind", "violated", "reason"),
    [
        (Doubling, "integrity", "entry 2 was made while entry 1 was still missing"),
        (Replacing, "integrity", "entry 0 was a"),
        (Inventing, "validity", "no client asked for a read of key 9 (command 9 from node 9)"),
        (Splitting, "agreement", "entry 0 differs: "),
        (Losing, "durability", "no ledger has these answered commands"),
        (Stale, "linearizability", ""),
    ],
)
def test_monitors_catch_what_is_planted(
    protocol: str, kind: type[Planted], violated: str, reason: str
) -> None:
    assert run(protocol=planted(protocol, Planted)).verdict.violated == ()
    model = run(protocol=planted(protocol, kind))
    assert violated in model.verdict.violated
    assert reason in model.verdict[violated].reason
    if violated != "durability":
        assert model.verdict[violated].witnesses
    assert model.recorded().run[violated] == "violated"


def restarted(protocol: str, kind: type[Planted] = Planted, n: int = 4) -> Servers:
    """Run servers of which all but the first and the last one restart.

    The last server cannot talk to the others before the restart. After it, the first server cannot, although it has
    acted on promises that the others made.
    """
    between = list(range(1, n - 1))
    return run(
        network=f"complete(n={n})",
        protocol=planted(protocol, kind),
        f=1,
        traitors=len(between),
        placement=f"given(nodes={between})",
        conduct="crash(at=40, recover=1, loses=memory)",
        channel=f"partition(groups=[[{n - 1}]], at=0, until=40) + partition(groups=[[0]], at=40, until=300)",
        allow_below_bound=True,
        reads=0.0,
        commands=15,  # some of them come after the restart
    )


@pytest.mark.slow
@pytest.mark.parametrize(("protocol", "n"), [("raft", 3), ("hotstuff", 4)])
def test_state_that_is_lost_in_a_restart_splits_the_ledger(protocol: str, n: int) -> None:
    assert restarted(protocol, n=n).verdict.violated == ()
    assert "agreement" in restarted(protocol, Forgetful, n).verdict.violated


def test_of_servers_that_persist_nothing_no_more_than_f_may_restart() -> None:
    assert "agreement" in restarted("pbft").verdict.violated
    one = "crash(at=40, recover=1, loses=memory)"
    model = run(network="complete(n=4)", protocol="pbft", traitors=1, conduct=one, commands=20)
    assert (model.verdict.violated, model.outcome()["ended"]) == ((), "answered")


def test_a_violation_says_in_which_round() -> None:
    model = run(protocol=planted("raft", Stale))
    judgement = model.verdict["linearizability"]
    assert judgement.step is not None
    assert 0 < judgement.step <= model.clock


# Schedules: a run made again, and made short ------------------------------------------------------

SPLIT = {
    "protocol": "raft(quorum=1, patience=3, heartbeat=1)",  # early elections keep the schedule short
    "allow_below_bound": True,
    "clients": 2,
    "commands": 2,
    "reads": 0.0,
    "channel": "partition(groups=[[0, 3], [1, 4]], at=0, until=90)",
}


@pytest.mark.heavy
def test_a_violating_run_is_made_again_and_shrunk() -> None:
    model = next(
        each
        for each in (run(**SPLIT, rng=seed) for seed in range(20))
        if "agreement" in each.verdict.violated
    )
    again = Schedule.of(model).replay(model)
    assert again.script.skipped == 0
    assert again.verdict.violated == model.verdict.violated
    short = shrink(model, "agreement")
    assert 0 < len(short) < len(Schedule.of(model))
    assert "agreement" in short.replay(model).verdict.violated


def test_only_models_with_messages_have_schedules() -> None:
    with pytest.raises(
        InputError,
        match="has no schedule, because no scheduler orders its events; use a model such as generals or servers",
    ):
        Schedule.of(Averaging(rng=1))


def test_a_leader_that_is_gone_is_followed_by_another() -> None:
    settings = {"network": "complete(n=4)", "protocol": "pbft", "f": 1, "pause": 4, "rng": 1}
    gone = {"traitors": 1, "conduct": "crash(at=30)", "placement": "first"}
    runs = [Servers(**settings, **given).run().outcome() for given in ({}, gone)]
    assert [(run["ended"], run["reigns"]) for run in runs] == [("answered", 1), ("answered", 2)]
