"""Slanderers are the sellers of a market with six buyers."""

import networkx as nx
import pytest
from accord.agents import InputError
from accord.models import Dispatch, Market, Negotiation
from accord.models.market.supply_demand import Schedules

pytestmark = pytest.mark.quick


def slandered(traitors, rule, conduct="slander"):
    graph = nx.complete_graph(12)
    nx.set_node_attributes(graph, {node: "seller" if node < 6 else "buyer" for node in graph}, "role")
    return Market(
        valuation=Schedules(((10,),) * 6, ((4,),) * 6, 0, 20),
        network=graph,
        roles="role",
        placement=f"given(nodes={list(range(traitors))})",
        institution="call-auction(price_rule=pairs)",
        trader="truthful",
        periods=30,
        traitors=traitors,
        conduct=conduct,
        reputation=rule,
        rng=1,
    ).run()


@pytest.mark.parametrize(
    ("traitors", "rule", "banned"),
    [
        (2, "accusers(quota=none)", 0),
        (3, "accusers(quota=none)", 6),
        (3, "accusers(quota=1)", 1),
        (3, "accusers(quota=2)", 2),
        (3, "accusers(quota=none, record=false)", 9),
    ],
)
def test_a_quorum_of_slanderers_bans_as_many_as_the_quota_allows(traitors, rule, banned):
    market = slandered(traitors, rule)
    assert (market.outcome()["banned_honest"], market.caught) == (banned, {})
    innocence = market.judge()[-2]
    assert (innocence.status, innocence.vacuous) == ("violated" if banned else "held", False)
    assert not any(each.is_true for each in market.community.accusations)


def test_a_patient_slanderer_waits_until_one_accusation_suffices():
    assert not slandered(3, "accusers", "slander(patient=true)").community.accusations
    assert slandered(1, "accusers(q=1)", "slander(patient=true)").outcome()["banned_honest"] == 2


@pytest.mark.parametrize("model", [Negotiation, Dispatch])
@pytest.mark.parametrize("conduct", ["slander", "breach(start=2)", "bluff + breach(lure=true)"])
def test_other_models_refuse_the_lies_of_markets(model, conduct):
    with pytest.raises(InputError, match="only in the model market"):
        model(traitors=1, conduct=conduct)
