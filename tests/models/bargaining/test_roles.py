"""Who plays which party of the domain, and which sessions follow from this."""

from pathlib import Path
from typing import Any

import accord
import networkx as nx
import pandas as pd
import pytest
from accord.core.errors import InputError, NoEffectWarning
from accord.experiments.result import Result
from accord.models import Negotiation

pytestmark = pytest.mark.quick

LINEAR = {"tactic": "time-dependent(beta=1)", "rivals": "time-dependent(beta=1)"}
PEOPLE = pd.DataFrame(
    {"name": ["owner", "ann", "bob"], "role": ["seller", "buyer", "buyer"], "limit": [20, 60, 80]}
)
LIMITS = "trade(value=attribute(name=limit), cost=attribute(name=limit))"
FLAT = {"parties": PEOPLE, "roles": "attribute(name=role)", "domain": LIMITS}
STAR = {"network": "star(n=4)", "roles": {0: "seller", "*": "buyer"}}


def sides(**settings: Any) -> list[str]:
    """Return the nodes of each session with their sides, as the results show them."""
    columns = Negotiation(**settings, deadline=4, rng=1, record=["parties"]).run().recorded().parties
    rows = pd.DataFrame({name: columns[name] for name in ("step", "table", "label", "side")}).query(
        "step == 0"
    )
    return (rows["label"] + ":" + rows["side"]).groupby(rows["table"]).agg(" ".join).tolist()


def limits(model: Negotiation) -> list[list[float]]:
    return [[model.scenario.domain.limit(each) for each in table.bargain.profiles] for table in model.tables]


@pytest.fixture
def suppliers(tmp_path: Path) -> str:
    lines = ["[issues]", "price = { low = 0, high = 4 }", "[parties.buyer]", "values.price = [1, 0]"]
    for name, reservation in (("acme", 0), ("zeta", 0.5)):
        lines += [f"[parties.{name}]", "values.price = [0, 1]", f"reservation = {reservation}"]
    (tmp_path / "suppliers.toml").write_text("\n".join(lines))
    return str(tmp_path / "suppliers.toml")


def test_a_table_gives_roles_and_limits() -> None:
    assert sides(**FLAT) == ["ann:buyer owner:seller", "bob:buyer owner:seller"]
    model = Negotiation(**FLAT, **LINEAR).run()
    assert limits(model) == [[60, 20], [80, 20]]
    # each session equals that of a separate pair
    for table, value in zip(model.tables, (60, 80), strict=True):
        pair = Negotiation(domain=f"trade(value={value}, cost=20)", **LINEAR).run()
        assert table.offers == pair.tables[0].offers
    assert model.dues().tolist() == [50, 20, 30]


def test_nodes_play_the_parties_with_their_names(suppliers: str) -> None:
    links = nx.Graph([("zeta", "buyer"), ("buyer", "acme")])
    assert sides(domain=suppliers, network=links) == ["buyer:buyer zeta:zeta", "buyer:buyer acme:acme"]
    model = Negotiation(domain=suppliers, network=links)
    assert [table.bargain.disagreement.tolist() for table in model.tables] == [[0, 0.5], [0, 0]]
    assert sides(domain=suppliers, network=[("zeta", "acme")]) == ["acme:acme zeta:zeta"]


def test_the_order_of_buyer_and_seller_does_not_matter() -> None:
    one, other = (
        Negotiation(domain="trade", network=nx.Graph([link]), rng=3).run()
        for link in (("buyer", "seller"), ("seller", "buyer"))
    )
    assert other.tables[0].nodes == (1, 0)
    assert limits(one) == limits(other) == limits(Negotiation(domain="trade", rng=3))
    assert one.gains().tolist() == other.gains()[::-1].tolist()


def test_one_node_for_each_party_of_a_complete_network_shares_a_session(suppliers: str) -> None:
    three = {"domain": suppliers, "network": "complete(n=3)"}
    assert sides(**three) == ["buyer:buyer acme:acme zeta:zeta"]
    assert sides(**three, roles="{0: zeta, 1: buyer, 2: acme}") == ["1:buyer 2:acme 0:zeta"]
    assert sides(**three, roles="{1: buyer, *: acme}") == ["1:buyer 0:acme", "1:buyer 2:acme"]


def test_sides_follow_the_order_of_the_nodes_without_roles() -> None:
    assert sides(domain="trade", network="path(n=3)") == ["0:buyer 1:seller", "1:buyer 2:seller"]
    assert sides(domain="pie", roles={0: "second", 1: "first"}) == ["1:first 0:second"]


def test_each_node_draws_one_limit() -> None:
    values, costs = zip(*limits(Negotiation(**STAR, domain="trade", rng=1)), strict=True)
    assert (len(set(values)), len(set(costs))) == (3, 1)
    assert {cost for _, cost in limits(Negotiation(**STAR, domain="trade(cost=5)", rng=1))} == {5}
    assert len({cost for cost, _ in limits(Negotiation(network="star(n=4)", domain="trade", rng=1))}) == 3


def test_a_random_network_keeps_the_roles() -> None:
    roles = {0: "seller", 1: "seller", "*": "buyer"}
    found = sides(network="erdos-renyi(n=6, p=0.8)", domain="trade", roles=roles)
    assert {each.split()[1] for each in found} == {"0:seller", "1:seller"}


def test_tactics_follow_the_roles(suppliers: str) -> None:
    def used(**settings: Any) -> dict[str, str]:
        columns = Negotiation(**settings, deadline=2, record=["parties"]).run().recorded().parties
        return dict(zip(columns["label"], columns["tactic"], strict=True))

    assert used(**FLAT, tactic="micro", rivals="stubborn") == {
        "owner": "stubborn",
        "ann": "micro",
        "bob": "micro",
    }
    own = {"buyer": "micro", "bob": "stubborn"}
    assert used(**FLAT, tactics=own) == {"owner": "time-dependent", "ann": "micro", "bob": "stubborn"}
    roles = {0: "buyer", 1: "zeta", 2: "acme"}
    found = used(domain=suppliers, network="star(n=3)", roles=roles, tactics={"zeta": "micro"})
    assert found == {"0": "time-dependent", "1": "micro", "2": "time-dependent"}


def test_tactics_and_procedures_for_two_parties_work_on_each_link(suppliers: str) -> None:
    settings = {"domain": suppliers, "network": [("buyer", "acme"), ("buyer", "zeta")], "deadline": 1}
    model = Negotiation(**settings, tactic="equilibrium", rivals="equilibrium", information="complete").run()
    assert model.gains()[0] == pytest.approx(1.5)  # two ultimatums, which leave 0 and 0.5
    assert len(Negotiation(**settings, procedure="sealed-offers").run().deals) == 2


def test_a_traitor_misreports_its_own_limit() -> None:
    lying = {"traitors": 1, "placement": "given(nodes=[owner])", "conduct": "misreport"}
    model = Negotiation(**FLAT, **lying)
    claimed = [[model.scenario.domain.limit(each) for each in table.profiles] for table in model.tables]
    assert [value for value, _ in claimed] == [60, 80]
    assert claimed[0][1] == claimed[1][1] > 20
    with pytest.warns(NoEffectWarning, match="value or cost, which is 0"):
        Negotiation(**{**FLAT, "parties": PEOPLE.assign(limit=[0, 60, 80])}, **lying)


def test_misreport_needs_a_reservation_value_of_the_traitors_role(suppliers: str) -> None:
    settings = {"domain": suppliers, "network": [("buyer", "acme"), ("buyer", "zeta")], "traitors": 1}
    settings["conduct"] = "misreport"
    Negotiation(**settings, placement="given(nodes=[zeta])")
    with pytest.warns(NoEffectWarning, match="reservation value, which is 0"):
        Negotiation(**settings, placement="given(nodes=[acme])")


def test_a_warning_says_who_plays_what_if_only_some_names_are_roles() -> None:
    settings = {"domain": "trade", "network": nx.Graph([("acme", "buyer"), ("buyer", "zeta")])}
    with pytest.warns(NoEffectWarning, match="acme plays buyer and buyer plays seller") as said:
        assert sides(**settings) == ["acme:buyer buyer:seller", "buyer:buyer zeta:seller"]
    advice = str(said[0].message).split('"')[1]
    assert sides(**settings, roles=advice) == ["buyer:buyer acme:seller", "buyer:buyer zeta:seller"]


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ({**STAR, "domain": "random"}, "needs a domain whose parties have names"),
        ({"roles": {0: "tenant", 1: "seller"}}, "gives 0 the role 'tenant'.*use one of buyer, seller"),
        ({"roles": {0: "seller"}}, "has no role for 1; add"),
        ({"roles": {"ann": "seller", "*": "buyer"}}, "unknown party in roles 'ann'"),
        ({"roles": {"*": "buyer"}}, "no link between different roles"),
        ({"roles": {"*": "buyer"}, "network": "erdos-renyi(n=6, p=0.8)"}, "no link between different roles"),
        ({"network": {"name": "given", "network": nx.empty_graph(3), "connected": "any"}}, "has no link, so"),
        ({"roles": "seller"}, "write attribute"),
        ({"roles": "attribute(name=role)"}, "the nodes have no attributes"),
        ({**FLAT, "roles": None}, "who buys and who sells"),
        ({**FLAT, "parties": PEOPLE.assign(limit=["low", "60", "80"])}, "'low' is not a number"),
    ],
)
def test_invalid_roles_are_refused_before_a_run(settings: dict[str, Any], message: str) -> None:
    with pytest.raises(InputError, match=message):
        Negotiation.Scenario(**{"domain": "trade", **settings})


@pytest.mark.slow
def test_sweeps_and_replays_keep_roles_and_limits(tmp_path: Path) -> None:
    PEOPLE.to_csv(tmp_path / "people.csv", index=False)
    roles = ["attribute(name=role)", {"bob": "buyer", "*": "seller"}]
    factors = {**FLAT, "parties": str(tmp_path / "people.csv"), "roles": roles, "deadline": 6}
    runs = accord.sweep("negotiation", factors, seed=1, out=tmp_path / "out").runs
    assert runs["roles"].tolist() == ["attribute(name=role)", "{bob: buyer, '*': seller}"]
    result = Result.open(tmp_path / "out")
    assert limits(result.replay(0)) == [[60, 20], [80, 20]]
    assert limits(result.replay(1)) == [[80, 20], [80, 60]]


def test_the_warning_about_roles_begins_with_the_sessions_of_the_misleading_node() -> None:
    network = nx.empty_graph(["ann", "bob", "seller", "cy"])
    network.add_edges_from([("ann", "bob"), ("ann", "seller"), ("seller", "cy")])
    with pytest.warns(NoEffectWarning, match=r"seller plays buyer.*; ann .* seller plays seller; ann .* bob"):
        Negotiation(domain="trade", network=network)
