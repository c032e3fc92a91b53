"""Ledgers: known speeds, and the attacks that each kind of ledger survives."""

from typing import Any

import pytest
from accord.core.errors import InputError
from accord.models import Chain, Ledgers

AFTER_ONE_ATTACK = {"proof-of-work": "inconclusive"}


def outcome(ledger: str, n: int = 16, **settings: Any) -> dict[str, Any]:
    return Ledgers(ledger=ledger, network=f"complete(n={n})", rng=1, **settings).run().outcome()


def test_speeds_without_busy_nodes() -> None:
    for ledger, rounds in {"raft": 4, "pbft": 5, "hotstuff": 9, "snowball": 40}.items():
        row = outcome(ledger, service=0, max_steps=3)
        assert (row["latency"], row["throughput"], row["stale"]) == (rounds, pytest.approx(100 / rounds), 0)


def test_proof_of_work_is_final_after_six_blocks() -> None:
    row = outcome("proof-of-work", interval=10, max_steps=2000)
    assert row["stale"] == pytest.approx(0.95 / 10.95, abs=0.02)
    assert row["latency"] == pytest.approx(6 * 10.95, rel=0.08)
    assert row["messages"] == pytest.approx(15 / 100 / (1 - row["stale"]))


def test_only_shards_become_faster() -> None:
    for ledger in ("shards", "pbft", "hotstuff", "raft"):
        few, many = (outcome(ledger, n, max_steps=2)["throughput"] for n in (50, 200))
        assert (many > few) is (ledger == "shards")


@pytest.mark.parametrize(
    ("ledger", "liars", "safe", "live"),
    [
        ("pbft", 0.33, True, True),
        ("pbft", 0.4, False, False),
        ("raft", 0.05, False, False),
        ("raft", 0, True, True),
        ("snowball", 0.2, True, False),
        ("shards", 0.01, True, True),
        ("shards", 0.4, False, False),
        ("proof-of-work", 0.01, True, True),
    ],
)
def test_attacks(ledger: str, liars: float, safe: bool, live: bool) -> None:
    model = Ledgers(ledger=ledger, network="complete(n=200)", liars=liars, max_steps=1, rng=1).run()
    assert (model.outcome()["safe"], model.outcome()["live"]) == (safe, live)
    assert model.verdict.agreement == ("violated" if not safe else AFTER_ONE_ATTACK.get(ledger, "held"))
    assert (model.verdict.termination == "held") is live


def test_proof_of_work_reports_how_often_an_attack_succeeds() -> None:
    # M. Rosenfeld (2014): 0.00059 for 10 % of the computing power and six confirmations
    model = Ledgers(ledger="proof-of-work", network="complete(n=200)", liars=0.1, max_steps=1, rng=1).run()
    assert model.outcome()["attack_success"] == pytest.approx(0.00059, abs=0.000005)
    assert "succeeds with probability 0.00059" in model.verdict["agreement"].reason
    assert outcome("pbft", liars=0.4, max_steps=1)["attack_success"] == 1


def test_snowball_is_measured_with_and_without_a_conflict() -> None:
    row = outcome("snowball", 200, liars=0.1, service=0, max_steps=1)
    assert row["tied_latency"] > row["latency"] == 40
    assert (row["live"], row["untied_live"]) == (False, True)
    other = outcome("pbft", 200, max_steps=1)
    assert other["tied_latency"] == other["latency"]


@pytest.mark.parametrize(
    ("parameters", "message"),
    [
        ({"liars": 0.5}, "use liars < 0.5"),
        ({"network": "complete(n=3)"}, "use a larger network"),
        ({"network": "erdos-renyi(n=30, p=0.01, connected=any)"}, "use a connected network"),
    ],
)
def test_invalid_ledgers_are_refused(parameters: dict[str, Any], message: str) -> None:
    with pytest.raises(InputError, match=message):
        Ledgers(**parameters, rng=1)


def test_rounding_loses_no_liar() -> None:
    assert int(0.29 * 100) == 28
    assert len(Ledgers(network="complete(n=100)", liars=0.29, rng=1).traitors) == 29


def test_proof_of_work_records_its_chain_without_reading_it_again(monkeypatch: pytest.MonkeyPatch) -> None:
    shared = {"network": "ring(n=16)", "interval": 3, "max_steps": 200, "rng": 1}
    expected = Chain(delay=1, **shared).run().step_columns()
    monkeypatch.delattr(Chain, "step_columns")
    found = Ledgers(ledger="proof-of-work", service=0, **shared).run().step_columns()
    assert found["disagreement"][-1] > 0
    for column in ("disagreement", "time"):
        assert found[column].tolist() == expected[column].tolist()


GRID = "grid(rows=4, columns=4)"


@pytest.mark.parametrize(
    ("network", "liars", "is_cut", "has_quorum"),
    [
        ("path(n=16)", 5, True, False),
        ("path(n=16)", 1, True, False),
        ("ring(n=16)", 1, False, True),
        ("ring(n=16)", 2, True, False),
        ("star(n=16)", 1, True, False),
        (GRID, 1, False, True),
        (GRID, 2, True, True),  # they cut off a corner, and 13 nodes remain for a quorum of 11
        (GRID, 3, True, False),
        ("complete(n=16)", 5, False, True),
    ],
)
def test_liars_cut_a_sparse_network(network: str, liars: int, is_cut: bool, has_quorum: bool) -> None:
    def run(ledger: str) -> Any:
        return Ledgers(ledger=ledger, network=network, liars=liars / 16, max_steps=1, rng=1).run()

    for model in map(run, ("pbft", "hotstuff", "shards")):
        assert (model.safe, model.live, model.untied_live) == (True, has_quorum, has_quorum)
        assert model.verdict.termination == ("held" if has_quorum else "violated")
        assert is_cut or model.traitors.tolist() == [*range(liars)]
    assert (run("raft").safe, run("raft").live) == (False, False)
    mined = run("proof-of-work")
    assert (mined.attack_success == 1, mined.live) == (is_cut, True)
    if is_cut:
        assert "honest nodes connected" in mined.verdict["agreement"].reason
    if not has_quorum:
        assert not run("snowball").untied_live


def test_each_shard_needs_a_connected_quorum() -> None:
    """Two liars cut off node 0. A shard of four stops if it has two of these three nodes."""
    found = set()
    for seed in range(30):
        model = Ledgers(ledger="shards", network=GRID, liars=2 / 16, shard_size=4, rng=seed)
        assert model.traitors.tolist() == [1, 4]
        corner, one, other = model.places[[0, 1, 4]]
        assert (model.safe, model.live) == (one != other, len({corner, one, other}) == 3)
        found.add((model.safe, model.live))
    assert len(found) == 3


def test_two_camps_decide_differently_by_snowball() -> None:
    settings = {"ledger": "snowball", "liars": 0.49, "max_steps": 1, "rng": 1}
    assert Ledgers(network="complete(n=60)", **settings).safe
    assert not Ledgers(network="ring(n=60)", **settings).safe


def test_liveness_needs_a_proof_that_no_cut_is_worse() -> None:
    for network, status in {"grid": "inconclusive", "random-regular(n=100, d=8)": "held"}.items():
        assert Ledgers(network=network, liars=0.05, max_steps=1, rng=1).run().verdict.termination == status


@pytest.mark.parametrize("liars", [0, 0.1])
def test_proof_of_work_violates_validity_if_delays_undo_final_blocks(liars):
    statuses = set()
    for seed in range(4):
        shared = {"network": "ring(n=40)", "interval": 7, "max_steps": 100, "rng": seed}
        ledger = Ledgers(ledger="proof-of-work", liars=liars, service=0, **shared).run()
        has_lost_blocks = Chain(delay=1, **shared).run().outcome()["longest_branch"] >= 6
        assert ledger.verdict.validity == ("violated" if has_lost_blocks else "held")
        statuses.add(ledger.verdict.validity)
    assert statuses == {"held", "violated"}
