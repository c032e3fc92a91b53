"""The columns of negotiations."""

from itertools import compress, product
from math import dist, nan, prod
from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord.models import Negotiation
from accord.models.bargaining.columns import OUTCOMES, PARTY_OUTCOMES, STEP_OUTCOMES
from accord.models.bargaining.session import Table

pytestmark = pytest.mark.quick


def test_a_run_has_exactly_the_declared_columns() -> None:
    model = Negotiation(domain="pie(steps=10)", rng=1).run()
    assert set(model.outcome()) == {*OUTCOMES, "issue_share"}
    assert set(model.step_columns()) == {"step", *STEP_OUTCOMES}
    assert set(model.party_columns()) == {"step", *PARTY_OUTCOMES}


TWO = {
    "domain": "random(issues=2, levels=4, reservation=[0.55, 0.35], discount=[0.97, 0.9])",
    "network": "ring(n=5)",
}
THREE = "random(issues=2, levels=4, parties=3, reservation=[0.1, 0.3, 0.2], discount=[0.9, 0.8, 0.95])"
TRADE = {
    "domain": "trade(low=0.1, high=0.9, steps=16, discount=[0.9, 0.95])",
    "network": "complete(n=5)",
    "roles": {0: "seller", 3: "seller", "*": "buyer"},
}
RUNS = {
    "links": TWO,
    "no deal keeps its value": TWO | {"discounting": "deals"},
    "unfinished": TWO | {"max_steps": 4},
    "two offers in a round": TWO | {"procedure": "monotonic-concession"},
    "broken deals": TWO | {"traitors": 1, "placement": "given(nodes=[2])", "conduct": "breach"},
    "three parties": {"domain": THREE, "network": "complete(n=3)"},
    "roles": TRADE,
    "capacities": TRADE | {"capacity": [1, 1, 1, 2, 1]},
}


@pytest.fixture(scope="module", params=RUNS.values(), ids=RUNS)
def model(request: pytest.FixtureRequest) -> Negotiation:
    tactics = {"tactic": "time-dependent(beta=2)", "rivals": "time-dependent(beta=0.7)"}
    return Negotiation(**request.param, **tactics, deadline=9, rng=4, record=["trajectories"]).run()


def mean(values: Any) -> float:
    known = [value for value in values if not np.isnan(value)]
    return sum(known) / len(known) if known else nan


def said(table: Table, seats: Any, step: float) -> list[int]:
    """Return the outcomes that some seats have offered before a step."""
    return [outcome for number, seat, outcome in table.offers if seat in seats and number < step]


def worth(table: Table, step: int) -> tuple[Any, Any]:
    """Return each party's discounted utility after a step, and its gain."""
    profiles, is_over = table.bargain.profiles, table.deal is not None and table.deal.round < step
    factors = np.array(
        [party.discount ** (table.deal.round if is_over else max(step - 1, 0)) for party in profiles]
    )
    none = np.array([party.reservation for party in profiles]) * (
        factors if table.discounting == "all" else 1
    )
    got = (
        table.bargain.utilities[table.deal.outcome] * factors
        if is_over and table.ending == "agreed"
        else none
    )
    return got, got - none


def surpluses(table: Table) -> list[Any]:
    """Return the undiscounted gains in the outcomes that all parties would accept."""
    return [gains for gains in table.bargain.utilities - table.bargain.disagreement if min(gains) >= 0]


def session_columns(table: Table, step: int) -> dict[str, float]:
    (got, gains), utilities = worth(table, step), table.bargain.utilities
    advantages = gains / (utilities.max(axis=0) - table.bargain.disagreement)
    columns = {
        "utility": got[0],
        "rival_utility": mean(got[1:]),
        "advantage": advantages[0],
        "rival_advantage": mean(advantages[1:]),
        "first_party_gain": gains[0],
        "other_parties_gain": mean(gains[1:]),
        "welfare": sum(got),
        "nash_product": prod(gains),
        "share": gains[0] / sum(gains) if sum(gains) else nan,
        "zone": float(bool(surpluses(table))),
        "opposition": min(dist(point / utilities.max(axis=0), [1] * len(point)) for point in utilities),
    }
    if table.ending == "agreed":
        deal = utilities[table.deal.outcome]
        columns["round"] = table.deal.round
        columns["efficiency"] = sum(deal) / max(map(sum, utilities))
        columns["nash_distance"] = dist(deal - table.bargain.disagreement, max(surpluses(table), key=prod))
    return columns


def test_the_columns_of_a_run_follow_from_its_sessions(model: Negotiation) -> None:
    tables, found = model.tables, model.outcome()
    sessions = [session_columns(table, model.clock) for table in tables if table.ending != "outbid"]
    wanted = {name: mean(session.get(name, nan) for session in sessions) for name in set().union(*sessions)}
    gains = np.zeros(model.network.n)
    for table in tables:
        gains[list(table.nodes)] += worth(table, model.clock)[1]
    agreed = [table for table in tables if table.ending == "agreed"]
    best = [max(map(sum, surpluses(table)), default=0) for table in tables]
    possible = max(
        sum(compress(best, signs))
        for signs in product([0, 1], repeat=len(tables))
        if all(
            sum(node in table.nodes for table in compress(tables, signs)) <= capacity
            for node, capacity in enumerate(model.scenario.list_deal_capacities(model.network))
        )
    )
    realised = sum(
        sum(table.bargain.utilities[table.agreed] - table.bargain.disagreement) for table in agreed
    )
    wanted |= {
        "tables": len(sessions),
        "outbid": len(tables) - len(sessions),
        "deals": len(agreed),
        "offers": sum(move.kind == "offer" for table in tables for move in table.transcript),
        "outcome_count": 17 if model.scenario.roles else 16,
        "total_gain": sum(gains),
        "first_role_gain": mean(gains[[1, 2, 4]]) if model.scenario.roles else nan,
        "other_roles_gain": mean(gains[[0, 3]]) if model.scenario.roles else nan,
        "realised_efficiency": realised / possible if all(table.deal for table in tables) else nan,
    }
    assert agreed
    assert {name: found[name] for name in wanted} == pytest.approx(wanted, nan_ok=True)
    assert found["ended"] == " ".join(sorted({table.ending or "open" for table in tables}))
    assert model.gains() == pytest.approx(gains)
    assert list(model.frame_columns("deals")["step"]) == [deal.round + 1 for deal in model.deals]


def test_the_columns_of_steps_and_parties_follow_from_the_offers(model: Negotiation) -> None:
    steps, parties = [], []
    for step in range(model.clock + 1):
        gaps, still_open = [], 0
        for number, table in enumerate(model.tables):
            is_open = table.deal is None or table.deal.round >= step
            still_open += is_open
            for seat, party in enumerate(table.bargain.profiles):
                mine, heard = said(table, [seat], step), said(table, {*table.seats} - {seat}, step)
                asked = party.utilities[mine[-1]] if mine else max(party.utilities)
                offered = party.utilities[heard[-1]] if heard else party.reservation
                if is_open or table.ending != "outbid":
                    gaps.append(max(asked - offered, 0) if is_open or table.ending != "agreed" else 0)
                following = [*table.bargain.profiles, table.bargain.profiles[0]][seat + 1]
                latest = [mine[-1], asked, following.utilities[mine[-1]]] if mine else [-1, nan, nan]
                got, gains = worth(table, step)
                node = table.nodes[seat]
                parties.append([step, number, node, node in model.traitors, got[seat], gains[seat], *latest])
        steps.append([step, mean(gaps), still_open])
    found = pd.DataFrame(model.step_columns())[["step", "disagreement", "open"]]
    np.testing.assert_allclose(found.to_numpy(float), steps, atol=1e-12)
    names = ["step", "table", "party", "traitor", "utility", "gain", "offer", "asked", "conceded"]
    np.testing.assert_allclose(
        pd.DataFrame(model.party_columns())[names].to_numpy(float), parties, atol=1e-12
    )


def test_each_move_has_its_row(model: Negotiation) -> None:
    wanted = [
        [
            session,
            number,
            table.nodes[seat],
            nan if outcome is None else table.bargain.utilities[outcome, seat],
        ]
        for session, table in enumerate(model.tables)
        for number, seat, _, outcome, _ in table.transcript
    ]
    found = pd.DataFrame(model.frame_columns("offers"))
    np.testing.assert_equal(found[["session", "round", "party", "utility"]].to_numpy().tolist(), wanted)
    assert found["label"].tolist() == [str(row[2]) for row in wanted]


def test_demands_and_dues_are_means_and_sums_over_the_sessions_of_a_party(model: Negotiation) -> None:
    for node in range(model.network.n):
        own = [table for table in model.tables if node in table.nodes]
        demands, opinions, due = [], [], 0.0
        for table in [table for table in own if table.ending != "outbid"] or own:
            seat = table.nodes.index(node)
            party, signed = table.bargain.profiles[seat], table.deal and table.deal.outcome
            asked = [party.utilities.argmax(), *said(table, [seat], np.inf)][-1]
            demands.append(party.utilities[asked if signed is None else signed])
            opinions.append(party.reservation if table.deal and signed is None else demands[-1])
            due += max(surpluses(table), key=prod)[seat] if surpluses(table) else 0
        assert (model.demands[node], model.opinions[node]) == pytest.approx((mean(demands), mean(opinions)))
        assert model.dues()[node] == pytest.approx(nan if model.scenario.capacity else due, nan_ok=True)


def test_the_due_is_described_as_the_nash_solution() -> None:
    pair = {"domain": "trade(value=80, cost=30)", "roles": {0: "buyer", 1: "seller"}}
    model = Negotiation(**pair, procedure="deferred-acceptance").run()
    assert (model.gains().tolist(), model.dues().tolist()) == ([50, 0], [25, 25])
    assert all("Nash" in OUTCOMES[name].meaning for name in ("honest_due", "traitor_due"))
