"""Registers: the model of replicated values."""

import re
from typing import Any

import mesa
import pytest
from accord.agents.server import Client, Server
from accord.agents.traitor import Traitor
from accord.models import Registers
from accord.models.messages.shrinking import shrink
from accord.models.messages.trace import Schedule
from accord.models.stores.histories import Access, Operation


def run(**settings: Any) -> Registers:
    return Registers(**{"network": "complete(n=3)", "rng": 1, **settings}).run()


def test_a_run_in_all_its_columns() -> None:
    model = run(clients=1, commands=10)
    outcome = model.outcome()
    reads = sum(each.value is None for each in model.party_setup.work[0])
    assert 0 < reads < 10
    assert (outcome["answered_reads"], outcome["wrong_reads"], outcome["blank_reads"]) == (reads, 0, 0)
    assert (outcome["ended"], outcome["asked"], outcome["answered"]) == ("answered", 10, 10)
    assert (outcome["latency"], outcome["messages"]) == (4, 10 * 4 * 3)
    assert outcome["consistency_seen"] == "atomic"
    assert set(outcome) == set(Registers.outcomes)
    assert {name: each.status.value for name, each in model.verdict.items()} == dict.fromkeys(
        ["consistency", "read_your_writes", "monotonic_reads", "durability", "termination"], "held"
    )


def test_servers_show_what_they_keep_by_key() -> None:
    model = run(keys=3, commands=20, reads=0.2)
    server = next(iter(model.agents))
    assert [version.key for version in server.ledger] == sorted(version.key for version in server.ledger)
    last = {each.key: each for _, _, each in model.simulation.ledgers[0]}
    assert list(server.ledger) == [last[key] for key in sorted(last)]
    assert repr(server) == f"<Server 0: {len(last)} entries>"
    assert [type(each) for each in model.agents] == [Server] * 3 + [Client] * 2
    silent = Registers(network="complete(n=3)", traitors=1, conduct="silent", placement="last", rng=1)
    assert [type(each) for each in silent.agents][2] is Traitor


def test_disagreement_counts_servers_that_are_behind() -> None:
    model = Registers(network="complete(n=5)", channel="uniform(low=0, high=6)", keys=2, reads=0, rng=3)
    seen = []
    while model.running:
        model.step()
        newest: dict[int, Any] = {}
        for node in range(5):
            for each in model.ledger(node):
                newest[each.key] = max(newest.get(each.key, each.stamp), each.stamp)
        kept = [{each.key: each.stamp for each in model.ledger(node)} for node in range(5)]
        seen.append(sum(own != newest for own in kept))
        assert model.disagreement() == seen[-1]
    assert max(seen) >= 2
    assert model.step_columns()["disagreement"].tolist() == [0, *seen]


def test_quorums_that_share_no_server_are_marked_as_not_proven() -> None:
    weak = Registers(protocol="abd(quorum=1)", rng=1).run()
    assert not weak.outcome()["covered"]
    assert weak.verdict.violated == ()
    assert str(weak.verdict).endswith(
        "Outside the proven bounds: abd is proven for quorum=3 or more, not for quorum=1"
    )
    assert "Outside the proven bounds" not in str(Registers(rng=1).run().verdict)


def test_same_seed_same_run() -> None:
    settings = {"channel": "uniform(low=0, high=3) + loss(p=0.1)", "max_steps": 3000}
    one, two, other = run(**settings), run(**settings), run(**settings, rng=2)
    assert one.recorded() == two.recorded()
    assert one.history == two.history
    assert one.history != other.history


def test_it_runs_under_mesas_batch_run() -> None:
    rows = mesa.batch_run(
        Registers,
        {"network": "complete(n=3)", "commands": [2, 3], "clients": 1},
        number_processes=1,
        max_steps=100,
        data_collection_period=-1,
        display_progress=False,
        **({"rng": [1]} if "rng" in mesa.batch_run.__code__.co_varnames else {"iterations": 1}),
    )
    assert [row["answered"] for row in rows] == [2, 3]


# Judgement --------------------------------------------------------------------------------------------------


class Told(Registers):
    """A run whose history is given by a test."""

    told: list[Operation]

    @property
    def history(self) -> list[Operation]:
        return self.told


WRITES = [
    Operation(3, Access.WRITE, 0, value=1, invoked=1, returned=2),
    Operation(3, Access.WRITE, 0, value=2, invoked=5, returned=9),
]


def read(result: Any, invoked: int, returned: int) -> Operation:
    return Operation(4, Access.READ, 0, result=result, invoked=invoked, returned=returned)


@pytest.mark.parametrize(
    ("reads", "seen", "wrong", "wrong_if_safe"),
    [
        ([read(1, 3, 4), read(2, 6, 7), read(2, 10, 11)], "atomic", 0, 0),
        ([read(2, 6, 7), read(1, 7, 8)], "regular", 0, 0),
        ([read(0, 6, 7), read(None, 7, 8), read(2, 10, 11)], "safe", 2, 0),
        ([read(0, 6, 7), read(2, 10, 11)], "safe", 1, 0),
        ([read(None, 3, 4)], "none", 1, 1),
        ([read(2, 10, 11), read(1, 12, 13)], "none", 1, 1),
        ([read(0, 3, 4), read(1, 10, 11)], "none", 2, 2),
    ],
)
def test_wrong_reads_are_counted_by_what_is_promised(
    reads: list[Operation], seen: str, wrong: int, wrong_if_safe: int
) -> None:
    for protocol, expected in (("abd", wrong), ("abd(repair=false)", wrong), ("masking", wrong_if_safe)):
        model = Told(network="complete(n=3)", protocol=protocol, rng=1)
        model.told = [*WRITES, *reads]
        outcome = model.outcome()
        assert (outcome["consistency_seen"], outcome["wrong_reads"]) == (seen, expected)


def test_a_violation_says_in_which_round() -> None:
    model = run(traitors=1, conduct="corrupting", placement="first", allow_below_bound=True)
    judgement = model.verdict["consistency"]
    assert judgement.status == "violated"
    assert judgement.step is not None
    assert 0 < judgement.step <= model.clock
    assert judgement.witnesses
    # the reason names times, and not event numbers
    ends = {f"{time:g})" for time, _, _ in model.simulation.returned.values()}
    named = [
        word for word in re.split(r"[ ,;]", judgement.reason) if word.endswith(")") and word != "answer)"
    ]
    assert named
    assert set(named) <= ends
    # clients have the same names as in the chart
    assert set(re.findall(r"client \d+", judgement.reason)) == set(map(model.label, judgement.witnesses))


def test_nothing_is_owed_where_messages_are_lost_and_all_is_kept() -> None:
    model = run(channel="loss(p=1)", max_steps=50)
    assert model.verdict.termination == "inconclusive"
    assert model.verdict.violated == ()
    assert model.outcome()["answered_reads"] == 0


@pytest.mark.parametrize("protocol", ["abd", "dissemination", "masking", "read-one"])
def test_a_client_that_crashes_in_the_middle_of_a_write_is_borne(protocol: str) -> None:
    for seed in range(10):
        crash = {"liars": 1, "client_conduct": "crash(at=2, reach=0.5)", "clients": 4, "reads": 0.6}
        model = run(network="complete(n=5)", protocol=protocol, **crash, rng=seed)
        assert model.outcome()["covered"]
        assert model.verdict.violated == ()
        assert model.verdict.termination == "held"


def test_clients_that_lie_are_not() -> None:
    model = run(liars=1, client_conduct="forging")
    assert model.outcome()["uncovered"] == "abd tolerates only crash faults of clients"


@pytest.mark.heavy
def test_a_violating_run_is_made_again_and_shrunk() -> None:
    weak = {"protocol": "abd(quorum=1)", "allow_below_bound": True, "channel": "uniform(low=0, high=5)"}
    model = next(
        each
        for each in (run(**weak, rng=seed) for seed in range(20))
        if "consistency" in each.verdict.violated
    )
    again = Schedule.of(model).replay(model)
    assert again.verdict.violated == model.verdict.violated
    short = shrink(model, "consistency")
    assert 0 < len(short) < len(Schedule.of(model))
    assert "consistency" in short.replay(model).verdict.violated


def test_a_violation_of_durability_names_the_last_reads():
    settings = {"protocol": "abd(read_quorum=1, write_quorum=1)", "channel": "exponential(mean=2)"}
    judgements = (Registers(**settings, rng=seed).run().verdict["durability"] for seed in range(100))
    violation = next(judgement for judgement in judgements if judgement.status == "violated")
    assert "the last reads missed a write" in violation.reason
