"""Settlement: the guarantees without traitors and with few of them, and what each defence prevents."""

from pathlib import Path
from typing import Any

import numpy as np
import pytest
from accord.agents.conducts import conducts
from accord.agents.errors import InputError
from accord.agents.settlement.blocks import broken_link
from accord.agents.settlement.evidence import Evidence, Statement, convicted
from accord.models import Settlement
from hypothesis import given, settings
from hypothesis import strategies as st

SAFE = ("conservation", "uniqueness", "atomicity", "soundness")
GREEDY = "misreport(factor=2)"  # claims twice the units that it owns


def run(**parameters: Any) -> Settlement:
    return Settlement(**{"rng": 1, "periods": 3, **parameters}).run()


# Without traitors -------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    "valuation", ["smith", "gode-sunder(market=5)", "cliff(kind=flat-supply)", "uniform"]
)
@pytest.mark.parametrize("protocol", ["pbft", "raft", "hotstuff"])
def test_honest_parties_reach_the_competitive_equilibrium(valuation: str, protocol: str) -> None:
    model = run(valuation=valuation, protocol=protocol)
    assert set(map(str, (each.status for each in model.verdict.values()))) == {"held"}
    assert model.outcome()["efficiency"] == pytest.approx(1, abs=0.01)
    assert (model.outcome()["lies"], model.outcome()["stolen"]) == (0, 0)


def test_blocks_are_a_chain() -> None:
    headers = [block.header for block in run().book.blocks]
    assert (len(headers), broken_link(headers)) == (3, None)


def test_named_traders_get_the_nodes_with_their_names(tmp_path: Path) -> None:
    market, links = tmp_path / "market.csv", tmp_path / "links.csv"
    market.write_text("trader,side,value\nann,buyer,9\nbob,buyer,5\ncat,seller,2\n")
    links.write_text("source,target\ncat,bob\ncat,ann\n")
    model = run(valuation=str(market), network=str(links))
    assert [model.label(deal.parties[0]) for deal in model.deals] == ["ann"] * 3
    assert dict(zip(model.network.node_labels, model.endowments.worths, strict=True))["cat"] == (2.0,)


# With traitors ----------------------------------------------------------------------------------------


@pytest.mark.parametrize("protocol", ["pbft", "hotstuff"])
@pytest.mark.parametrize("conduct", ["forging", "equivocating", "stale", "replaying", "crash(at=9)"])
def test_byzantine_protocols_are_safe_with_fewer_than_a_third_of_the_servers_lying(
    protocol: str, conduct: str
) -> None:
    model = run(protocol=protocol, server_conduct=conduct, faulty_servers=1, traitors=6, conduct=GREEDY)
    assert [str(model.verdict[name].status) for name in SAFE] == ["held"] * 4
    assert (model.outcome()["stolen"], model.uncovered) == (0, "")


def test_raft_does_not_tolerate_lying_servers_and_the_verdict_says_so() -> None:
    model = run(protocol="raft", faulty_servers=1, traitors=6, conduct=GREEDY)
    assert "raft tolerates only recovery faults" in str(model.verdict)
    assert model.verdict.soundness == "violated"
    assert model.verdict.conservation == "held"


def test_proofs_prevent_that_units_are_sold_twice() -> None:
    with_proofs, without = (
        run(traitors=6, conduct=GREEDY, proofs=proofs).outcome() for proofs in (True, False)
    )
    assert with_proofs["caught_by"] == "proof"
    assert without["honest_gain"] < with_proofs["honest_gain"]
    assert with_proofs["stolen"] == without["stolen"] == 0  # who gets no unit, does not pay


def test_one_server_can_steal_only_without_a_quorum_and_without_proofs() -> None:
    settings = {"traitors": 6, "conduct": GREEDY, "faulty_servers": 3, "periods": 10, "quorum": False}
    assert run(**settings, proofs=False).outcome()["stolen"] > 0
    assert run(**settings).outcome()["stolen"] == 0
    assert run(**{**settings, "faulty_servers": 1, "quorum": True}, proofs=False).outcome()["stolen"] == 0


def test_evidence_of_a_run_convicts_servers_and_can_be_checked_later() -> None:
    model = run(traitors=6, conduct=GREEDY, faulty_servers=3, quorum=False, periods=10, record=["evidence"])
    servers = {model.network.n + server for server in model.committee.liars}
    assert set(model.evidence) == servers
    assert model.outcome()["convicted"] == 3
    columns = model.recorded().frames["evidence"]
    rows = [dict(zip(columns, row, strict=True)) for row in zip(*columns.values(), strict=True)]
    assert [row["label"] for row in rows] == [f"server {party - 22}" for party in sorted(servers)]
    assert {convicted(*Evidence.from_row(row), model.book.keys) for row in rows} == servers


def test_votes_of_servers_are_no_evidence_against_traders() -> None:
    model = run()
    vote = Statement.signed(model.committee.servers.party_setup.seat(0).keys, 0, "checkpoint", 1, "a1")
    assert not vote.is_genuine(model.book.keys)


@pytest.mark.slow
@pytest.mark.parametrize(
    "conduct",
    [
        "extreme",  # always claims more demand: the highest bid and the highest price
        "extreme(side=low)",
        "drift(rate=0.1)",  # grows in each round
        "equivocating",
        "plausible",
        "silent",
        GREEDY,
    ],
)
def test_honest_traders_keep_most_gains_if_three_of_22_lie(conduct: str) -> None:
    gains = np.zeros(2)
    for rng in range(16):
        for place, each in enumerate((conduct, "honest")):
            model = run(traitors=3, conduct=each, faulty_servers=0, periods=1, rng=rng)
            gains[place] += model.gains()[model.honest].sum()
            assert model.verdict.balance == "held"
    assert gains[0] >= 0.9 * gains[1]


def test_a_trader_with_two_bids_for_a_unit_is_convicted() -> None:
    model = run(traitors=3, conduct="equivocating")
    assert set(model.evidence) == set(model.traitors.tolist())
    for node, (first, second) in model.evidence.items():
        assert (first.kind, convicted(first, second, model.book.keys)) == ("bid", node)
    assert not {party for deal in model.deals if deal.round > 1 for party in deal.parties} & set(
        model.evidence
    )
    assert model.outcome()["price_range"] == 0  # after the first period, all know the same bids
    assert not run(traitors=3, conduct="equivocating", proofs=False).evidence


def test_without_signatures_a_liar_changes_the_bids_that_it_forwards() -> None:
    """On a star, the liar in the centre forwards all messages."""
    liar = {"network": "star(n=22)", "traitors": 1, "placement": "first", "conduct": "extreme"}
    signed, unsigned = (run(**liar, proofs=proofs) for proofs in (True, False))
    assert signed.verdict["balance"].reason.endswith("the lying traders separate the honest ones")
    assert unsigned.opinions[1:] == pytest.approx(4.0)


def test_a_period_on_the_complete_network_needs_few_numbers() -> None:
    first, third = (run(periods=periods).outcome()["quotes"] for periods in (1, 3))
    lied = run(periods=1, traitors=3, conduct="equivocating").outcome()["quotes"]
    # the earlier search needed 85,932 numbers in the first period, and 8,316 in each later one
    assert (first, lied, (third - first) / 2) == (6 * 462, (22 + 6) * 462, 4 * 462)


def test_trimming_limits_the_effect_of_false_quotes() -> None:
    trimmed, linear = (
        run(traitors=4, conduct="stubborn(value=0)", rule=rule).outcome() for rule in ("w-msr", "linear")
    )
    assert abs(trimmed["price_bias"]) < 0.5 < abs(linear["price_bias"])
    assert linear["efficiency"] < trimmed["efficiency"]


def test_nobody_deals_with_a_trader_that_broke_a_deal_if_there_is_evidence() -> None:
    model, blind = (run(traitors=6, conduct="breach", proofs=proofs) for proofs in (True, False))
    outcome = model.outcome()
    assert 0 < outcome["breached"] < blind.outcome()["breached"]
    assert 0 < outcome["caught_partner"] < outcome["lies_caught"] == outcome["lies"]  # a server lies, too
    assert (outcome["caught_by"], outcome["stolen"]) == ("settlement", 0)
    assert set(model.evidence) == set(model.caught)
    assert all(convicted(*pair, model.book.keys) == node for node, pair in model.evidence.items())
    unique = model.verdict["uniqueness"]
    assert (unique.status, unique.vacuous) == ("held", False)


def test_silent_traders_are_caught_but_tell_no_lies() -> None:
    outcome = run(traitors=2, conduct="silent").outcome()
    assert (outcome["caught"], outcome["caught_by"], outcome["lies"]) == (2, "silence", 0)


def test_two_faced_traders_are_caught_by_comparison() -> None:
    assert run(traitors=3, conduct="equivocating").outcome()["caught_comparison"] == 3


@settings(max_examples=15, deadline=None)
@given(
    conduct=st.sampled_from([name for name, kind in conducts.items() if kind.works_on("deals")]),
    server_conduct=st.sampled_from([name for name, kind in conducts.items() if kind.works_on("messages")]),
    protocol=st.sampled_from(["pbft", "raft", "hotstuff"]),
    traitors=st.integers(0, 11),
    faulty_servers=st.integers(0, 3),
    quorum=st.booleans(),
    proofs=st.booleans(),
    rng=st.integers(0, 9),
)
@pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")
def test_whatever_liars_do_no_ledger_creates_money_and_no_honest_party_is_convicted(
    **parameters: Any,
) -> None:
    model = run(**parameters, periods=2)
    assert (model.verdict.conservation, model.verdict.uniqueness) == ("held", "held")
    if parameters["proofs"]:
        assert model.verdict.atomicity == "held"
        assert model.outcome()["stolen"] == 0
    liars = {*model.liars.tolist(), *(model.network.n + server for server in model.committee.liars)}
    assert set(model.evidence) <= liars
    assert (model.book.accounts.balances >= 0).all()
    outcome = model.outcome()
    assert 0 <= outcome["lies_caught"] <= outcome["lies"]


def test_a_network_with_several_components_is_rejected() -> None:
    with pytest.raises(InputError, match="components, whose traders cannot agree"):
        Settlement(network="stochastic-block(sizes=[11, 11], within=1, between=0, connected=any)", rng=1)
