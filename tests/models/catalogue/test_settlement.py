"""Settlement: the guarantees without traitors and with few of them, and what each defence prevents."""

from functools import cache
from pathlib import Path
from typing import Any

import networkx as nx
import numpy as np
import pytest
from accord.agents.conducts import conducts
from accord.agents.settlement.blocks import broken_link
from accord.agents.settlement.evidence import Evidence, Statement, convicted
from accord.core.errors import InputError
from accord.models import Settlement
from accord.models.market.supply_demand import Schedules
from hypothesis import given, settings
from hypothesis import strategies as st

pytestmark = pytest.mark.quick

SAFE = ("conservation", "uniqueness", "atomicity", "soundness")
GREEDY = "misreport(factor=2)"  # claims twice the units that it owns


def run(**parameters: Any) -> Settlement:
    return Settlement(**{"rng": 1, "periods": 3, **parameters}).run()


# Without traitors -------------------------------------------------------------------------------------


@pytest.mark.slow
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
@pytest.mark.slow
def test_byzantine_protocols_are_safe_with_fewer_than_a_third_of_the_servers_lying(
    protocol: str, conduct: str
) -> None:
    model = run(protocol=protocol, server_conduct=conduct, faulty_servers=1, traitors=6, conduct=GREEDY)
    assert [str(model.verdict[name].status) for name in SAFE] == ["held"] * 4
    assert (model.outcome()["stolen"], model.uncovered) == (0, "")


def test_raft_does_not_tolerate_lying_servers_and_the_verdict_says_so() -> None:
    model = run(protocol="raft", faulty_servers=1, server_placement="first", traitors=6, conduct=GREEDY)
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


@cache
def honest_gains(conduct: str) -> float:
    """Return the total gain of the honest traders in 16 runs, in all of which the bound on the imbalance must hold."""
    models = [run(traitors=3, conduct=conduct, faulty_servers=0, periods=1, rng=rng) for rng in range(16)]
    assert all(model.verdict.balance == "held" for model in models)
    return sum(model.gains()[model.honest].sum() for model in models)


@pytest.mark.heavy_except("drift(rate=0.1)")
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
    assert honest_gains(conduct) >= 0.9 * honest_gains("honest")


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
@pytest.mark.slow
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


# A market that is worked out by hand ------------------------------------------------------------------

# The bids are 1 3 4 6 7 8 9, and three units are wanted: they clear from 4 to 6, with the surplus 8 + 4.
SMALL = Schedules(values=((9, 7), (4,)), costs=((1,), (3, 8), (6,)), low=1, high=11, labels=tuple("abcde"))
DUES = np.array([4 + 2, 0, 4, 2, 0])


def small(liar: str = "", **parameters: Any) -> Settlement:
    fixed = {"valuation": SMALL, "network": nx.complete_graph("abcde"), "tick": 0.5, "periods": 2}
    liars = {"traitors": 1, "placement": f"given(nodes=['{liar}'])"} if liar else {}
    return run(**{**fixed, **liars, "quorum": False, "servers": 3, "faulty_servers": 0, **parameters})


# Quotes: 4 for each bid, 20 hashes of bids, and 80 prices in each period.
# Messages: 4 for each block, and 2 for each question; an honest party asks once after each deal that was not broken.
# Hashes: 9 + 4 * 18 for ownership, 2 for each transfer, and 3 for each receipt.
WORKED: dict[str, Any] = {
    "nobody lies": (
        {},
        {"price": [5.5, 5, 5], "disagreement": [7, 0, 0], "surplus": [12, 12], "gain": [12, 0, 8, 4, 0]},
        [(1, "a c", 5), (1, "a d", 5), (2, "a c", 5), (2, "a d", 5)],
        {"imbalance_bound": 0, "quotes": 208, "messages": 24, "hashes": 121, "lies": 0},
    ),
    "a seller breaks a deal, and the other bids then clear from 6 to 7": (
        {"liar": "c", "conduct": "breach"},
        {"price": [5.5, 5, 6.5], "disagreement": [4, 0, 0], "surplus": [6, 7], "gain": [4 + 3, 0, 0, 2 + 3.5, 0.5]},
        [(1, "a c", 5), (1, "a d", 5), (2, "a d", 6.5), (2, "a e", 6.5)],
        {"imbalance_bound": 1, "quotes": 208, "messages": 20, "hashes": 113, "lies": 1, "lies_caught": 1,
         "caught_partner": 1, "caught_by": "settlement", "convicted": 1, "breached": 1, "trades": 3, "imbalance": 1,
         "price_bias": 0.5},
    ),
    "a buyer bids 4.5 and 3.5, and cannot prove four units": (
        {"liar": "a", "conduct": GREEDY},
        {"price": [5.5, 3.75, 3.75], "disagreement": [5, 0, 0], "surplus": [12, 12], "gain": [16, 0, 6, 2, 0]},
        [(1, "a c", 4), (1, "a d", 4), (2, "a c", 4), (2, "a d", 4)],
        {"imbalance_bound": 2, "quotes": 208, "messages": 16, "hashes": 109, "lies": 2, "lies_caught": 2,
         "caught_ownership": 2, "caught_by": "proof", "imbalance": 1, "price_bias": -0.25},
    ),
    "a seller bids 3 twice for its one unit, and loses its first buyer": (
        {"liar": "c", "conduct": "misreport(factor=3)", "proofs": False},
        {"price": [5.5, 3.5, 3.5], "disagreement": [4, 0, 0], "surplus": [9, 9], "gain": [11, 1, 5, 1, 0]},
        [(1, "a c", 3.5), (1, "a c", 3.5), (1, "b d", 3.5), (2, "a d", 3.5), (2, "b c", 3.5)],
        {"imbalance_bound": None, "quotes": 192, "messages": 22, "hashes": 16, "lies": 3, "lies_caught": 1,
         "caught_ledger": 1, "caught_by": "settlement", "imbalance": 2, "price_bias": -0.5},
    ),
    "a silent seller counts with two bids of 11": (
        {"liar": "d", "conduct": "silent"},
        {"price": [5.5, 6.5, 6.5], "disagreement": [7, 0, 0], "surplus": [12, 12], "gain": [6, 0, 11, 7, 0]},
        [(1, "a c", 6.5), (1, "a d", 6.5), (2, "a c", 6.5), (2, "a d", 6.5)],
        {"imbalance_bound": 2, "quotes": 208, "messages": 20, "hashes": 115, "lies": 0, "caught_by": "silence",
         "price_bias": 0.5},
    ),
}  # fmt: skip


@pytest.mark.parametrize("story", WORKED)
def test_every_column_of_a_small_market(story: str) -> None:
    parameters, course, deals, row = WORKED[story]
    model = small(**parameters)
    outcome, steps, parties = model.outcome(), model.step_columns(), model.party_columns()
    lies = np.array([name == parameters.get("liar") for name in "abcde"])
    gains, surplus = np.array(course["gain"]), sum(course["surplus"])
    expected = {
        **dict.fromkeys(Settlement.outcomes.keys() & outcome.keys(), 0),
        **{"nodes": 5, "edges": 10, "equilibrium_price": 5, "trades": 4, "covered": True, "caught_by": ""},
        **{
            "price": course["price"][-1],
            "surplus": surplus,
            "efficiency": surplus / 24,
            "caught": lies.sum(),
        },
        **{"honest_gain": gains[~lies].mean(), "honest_due": 2 * DUES[~lies].mean()},
        "traitor_gain": gains[lies][0] if lies.any() else np.nan,
        "traitor_due": 2 * DUES[lies][0] if lies.any() else np.nan,
        "traitor_nodes": parameters.get("liar", ""),
        **row,
    }
    assert {name: outcome[name] for name in expected} == pytest.approx(expected, nan_ok=True)
    columns = [[0, 1, 2], course["price"], course["disagreement"], [np.nan, *course["surplus"]], [0, 0, 0]]
    found = steps["step"], steps["price"], steps["disagreement"], 12 * steps["efficiency"], steps["stolen"]
    np.testing.assert_allclose(found, columns)
    frame = model.frame_columns("deals")
    assert list(zip(frame["step"], frame["parties"], frame["outcome"], strict=True)) == deals
    goods, money = np.array([0, 0, 1, 2, 1]), np.array([16.0, 4, 0, 0, 0])
    for _, names, price in deals[-2:]:
        pair = ["abcde".index(name) for name in names.split()]
        goods[pair] += 1, -1
        money[pair] += -price, price
    found = [parties[name] for name in ("gain", "due", "traitor", "buys", "goods", "money", "price")]
    np.testing.assert_allclose(
        found, [gains, 2 * DUES, lies, [1, 1, 0, 0, 0], goods, money, [expected["price"]] * 5]
    )


def test_traders_that_hear_different_bids_hold_different_prices() -> None:
    # seller e tells the traders 1, 3.5, 6, 8.5 and 11; the other bids are 1 3 4 7 8 9
    model = small("e", conduct="equivocating", rule="w-msr(f=4)", periods=1)
    assert model.opinions.tolist() == [3.5, 3.75, 5, 5.5, 5.5]
    assert [model.outcome()[name] for name in ("price", "price_range", "imbalance")] == [5, 2, 1]
    assert [deal.outcome for deal in model.deals] == [4, 4.5]  # 4.25 is rounded to an even number of ticks
    assert model.mean_quotes[4] == (1 + 3.5 + 6 + 8.5) / 4
    evidence = model.frame_columns("evidence")
    assert [evidence[name][0] for name in ("party", "label", "number", "first", "second")] == [
        4,
        "e",
        0,
        "1.0",
        "8.5",
    ]
    assert (evidence["party"].dtype, evidence["label"].dtype) == (np.int64, object)


@pytest.mark.parametrize(("tolerance", "deals"), [(0.1, [((0, 4), 6), ((1, 3), 4)]), (0.095, [])])
def test_a_deal_can_miss_the_price_by_the_tolerance(tolerance: float, deals: Any) -> None:
    # at the price 5, the cost of e and the value of b each miss by a tenth of the range
    model = small(network=nx.path_graph("aecdb"), tolerance=tolerance, periods=1)
    assert [(deal.parties, deal.outcome) for deal in model.deals] == deals


@pytest.mark.parametrize(("rule", "bound"), [("w-msr", 2), ("w-msr(f=2)", 2), ("linear", None)])
def test_the_bound_needs_a_rule_that_ignores_all_liars(rule: str, bound: int | None) -> None:
    outcome = small("a", conduct="stubborn(value=2)", rule=rule).outcome()
    assert outcome["imbalance_bound"] == bound
    assert outcome["lies"] > outcome["lies_caught"] == outcome["caught"] == 0


def test_a_run_has_results_before_its_first_period_and_without_a_possible_surplus() -> None:
    model = Settlement(valuation=Schedules(((2,),), ((5,), (7,)), 0, 10), proofs=False, periods=1, rng=1)
    assert (model.outcome()["imbalance"], model.outcome()["imbalance_bound"]) == (0, 0)
    assert np.isnan([model.run().outcome()["efficiency"], *model.step_columns()["efficiency"]]).all()


def test_a_convicted_server_excludes_no_trader() -> None:
    model = small("a", conduct=GREEDY, faulty_servers=2, server_placement="first", periods=8)
    assert model.frame_columns("evidence")["label"].tolist() == ["server 0", "server 1"]
    assert (model.outcome()["faulty"], model.outcome()["covered"], model.price) == (2, False, 3.75)


@pytest.mark.parametrize(
    ("settings", "words"),
    [
        ({"traitors": 11, "conduct": "honest"}, "also makes 2 of 4 servers faulty"),
        ({"traitors": 5, "conduct": "honest"}, ""),
        ({"traitors": 11, "conduct": "honest", "faulty_servers": 1}, ""),
        ({"traitors": 11, "conduct": "honest", "server_conduct": "honest"}, ""),
        ({"tick": 0.6}, "(0.75 to 3.25) span few ticks"),
        ({"tick": 0.5}, ""),
        ({"valuation": Schedules(((8,), (5,)), ((3,),), 0, 26), "traitors": 1}, "(3 to 8) fill little"),
        ({"valuation": Schedules(((8,), (5,)), ((3,),), 0, 24), "traitors": 1}, ""),
        ({"valuation": Schedules(((8,), (5,)), ((3,),), 0, 26)}, ""),
    ],
)
def test_cautions(settings: dict[str, object], words: str) -> None:
    found = [words in sentence for sentence in Settlement.Scenario(**settings).cautions()]
    assert found == ([True] if words else [])


def test_only_settled_deals_are_agreed() -> None:
    model = Settlement(quorum=False, faulty_servers=2, traitors=3, conduct="breach", periods=4, rng=2).run()
    endings = [deal.ending for deal in model.deals]
    assert set(endings) == {"agreed", "breached", "unsettled"}
    assert endings.count("agreed") == model.outcome()["trades"]


@pytest.mark.parametrize(
    ("conduct", "lies"), [("stubborn(value=1)", 3 * 4), ("silent", 0), ("equivocating", 3)]
)
def test_false_prices_count_in_each_period_until_a_conviction(conduct: str, lies: int) -> None:
    assert Settlement(traitors=3, conduct=conduct, periods=4, rng=1).run().outcome()["lies"] == lies


def test_a_missed_deadline_names_the_patience_that_cures_it():
    settings = {"protocol": "hotstuff", "servers": 10, "faulty_servers": 3, "server_conduct": "silent"}
    settings |= {"server_placement": "first", "periods": 1, "rng": 0}
    assert "raise patience" in Settlement(**settings).run().verdict["termination"].reason
    assert Settlement(patience=1000, **settings).run().verdict.termination == "held"
