"""The names of traders, and placements of lying traders and servers."""

from typing import Any

import networkx as nx
import numpy as np
import pytest
from accord.core.errors import InputError
from accord.experiments.replays.replaying import VersionWarning, replay_and_compare_run
from accord.models import Market, Settlement
from accord.models.market.supply_demand import Schedules

pytestmark = pytest.mark.quick

UNEQUAL = "uniform(buyers=15, sellers=7)"


def worths(model: Settlement) -> dict[str, float]:
    return {model.label(node): units[0] for node, units in enumerate(model.endowments.worths)}


@pytest.mark.parametrize("network", [None, "ring(n=22)"])
def test_traders_have_the_same_names_as_in_a_market(network: str | None) -> None:
    settlement, market = (model(network=network, rng=1).network.node_labels for model in (Settlement, Market))
    assert sorted(settlement) == sorted(market)


@pytest.mark.parametrize("seed", range(3))
def test_a_name_chooses_the_same_trader_in_every_run(seed: int) -> None:
    model = Settlement(traitors=2, placement="given(nodes=['buyer 1', 'seller 2'])", rng=seed).run()
    assert sorted(model.endowments.worths[node] for node in model.traitors) == [(1.0,), (3.25,)]
    assert model.outcome()["traitor_nodes"] in ("'buyer 1' 'seller 2'", "'seller 2' 'buyer 1'")


@pytest.mark.parametrize("network", [None, "ring(n=22)"])
def test_ranked_names_follow_the_values_and_change_no_result(network: str | None) -> None:
    plain, ranked = (
        Settlement(valuation=UNEQUAL, network=network, traitors=4, ranked=each, rng=1).run()
        for each in (False, True)
    )
    found = worths(ranked)
    assert [found[f"buyer {rank}"] for rank in range(1, 16)] == ranked.schedules.demand.tolist()
    assert [found[f"seller {rank}"] for rank in range(1, 8)] == ranked.schedules.supply.tolist()
    assert np.array_equal(plain.gains(), ranked.gains())


@pytest.mark.parametrize(
    "named",
    [
        {"valuation": Schedules(((8,),), ((3,),), 0, 10, labels=("ann", "bob"))},
        {"network": nx.relabel_nodes(nx.cycle_graph(22), "trader {}".format)},
    ],
)
def test_ranks_replace_no_other_names(named: dict[str, Any]) -> None:
    with pytest.raises(InputError, match="already has names; omit ranked"):
        Settlement(ranked=True, **named)


def test_lying_leaders_delay_a_block() -> None:
    """Each of the three leaders must be replaced after a timeout, which takes more than the traders' patience."""
    missed = [
        Settlement(servers=11, faulty_servers=3, server_conduct="silent", server_placement=each, rng=1)
        .run()
        .outcome()["missed_blocks"]
        for each in ("first", "last")
    ]
    assert missed == [1, 0]


def test_a_run_that_recorded_node_ids_ends_as_recorded() -> None:
    model = Settlement(traitors=2, conduct="misreport(factor=2)", proofs=False, rng=1).run()
    witnesses = "; ".join(
        f"{each.name}: {' '.join(map(str, model.verdict[each.name].witnesses))}"
        for each in model.properties
        if model.verdict[each.name].witnesses
    )
    assert witnesses
    row = {"traitor_nodes": " ".join(map(str, model.traitors)), "witnesses": witnesses}
    then, now = ({"code": {"accord": each}, "versions": {}} for each in "ab")
    with pytest.warns(VersionWarning, match="it ended as recorded"):
        replay_and_compare_run(lambda: model, "run 0", then, now, lambda: row)
    with pytest.warns(VersionWarning, match="these columns differ: witnesses"):
        replay_and_compare_run(
            lambda: model, "run 0", then, now, lambda: {**row, "witnesses": f"{witnesses} 0"}
        )


def test_the_order_in_which_a_graph_lists_its_nodes_does_not_matter() -> None:
    market = Schedules(((8,),), ((3,), (5,)), 0, 10, labels=("ann", "bob", "cat"))
    model = Settlement(valuation=market, network=nx.path_graph(["cat", "ann", "bob"]), rng=1)
    assert list(model.network.node_labels) == ["ann", "bob", "cat"]
    # no note may explain an id by the graph's order
    assert not model.scenario.but(traitors=1, placement="given(nodes=[0])").list_notes_on_inputs()
