"""Given the same traitors, values and costs, `negotiation` and its plain Mesa model agree run by run."""

from functools import cache
from random import Random

import networkx as nx
import pytest
from accord import models

from .comparison import (
    CASE_RANGES,
    IGNORE_SETTING_WARNINGS,
    QUICK_CASES,
    Run,
    average_gains,
    compare_runs,
    draw_cheating,
    draw_network,
    find_traitors,
    load_plain_model,
    name_cheating,
    read_columns,
)

pytestmark = [pytest.mark.quick, IGNORE_SETTING_WARNINGS]

FAULTS = {
    "seller begins": ("this_round % 2 == 0", "this_round % 2 == 1"),
    "buyer rejects an equal offer": ("counteroffer + ROUNDING_ERROR", "counteroffer - ROUNDING_ERROR"),
    "only buyers breach": (" or session.seller.breaks_deals", ""),
    "efficiency ignores the grid": ("if affordable_price >=", "if session.value >="),
}
PRICE_GRIDS = [(0, 100, 1), (20, 70, 5), (800, 1200, 1), (0, 1, 1 / 37)]


def draw_settings(random):
    graph = draw_network(random, max_nodes=9)
    low, high, tick = random.choice(PRICE_GRIDS)
    return {
        "graph": graph,
        "deadline": random.choice([1, 2, 5, 10, 11, 20, 33, 100]),
        "buyer_beta": random.choice([0.2, 0.5, 1, 3]),
        "seller_beta": random.choice([0.2, 0.5, 1, 3]),
        "low": low,
        "high": high,
        "tick": tick,
        "traitors": random.randint(0, len(graph)),
        **draw_cheating(random),
    }


def count_ticks(settings):
    return round((settings["high"] - settings["low"]) / settings["tick"])


def compute_price(settings, ticks):
    return settings["low"] + ticks * (settings["high"] - settings["low"]) / count_ticks(settings)


def translate_settings(settings, *, has_roles):
    parameters = {
        "network": settings["graph"],
        "deadline": settings["deadline"],
        "tactic": f"time-dependent(beta={settings['buyer_beta']})",
        "rivals": f"time-dependent(beta={settings['seller_beta']})",
        "traitors": settings["traitors"],
        "conduct": name_cheating(settings),
    }
    domain = f"low={settings['low']}, high={settings['high']}, steps={count_ticks(settings)}"
    if has_roles:
        parameters["roles"] = "attribute(name=role)"
        domain += ", value=attribute(name=limit), cost=attribute(name=limit)"
    return parameters | {"domain": f"trade({domain})"}


def assign_roles(settings, random):
    """Give each node a role and a limit on the price grid, so that ties occur. Return the limits of each session."""
    graph = settings["graph"]
    buyers = random.sample(list(graph), len(graph) // 2)
    for node, attributes in graph.nodes.items():
        attributes["role"] = "buyer" if node in buyers else "seller"
        attributes["limit"] = compute_price(settings, random.randint(0, count_ticks(settings)))
    limits = graph.nodes(data="limit")
    return {
        (buyer, seller): (limits[buyer], limits[seller]) for buyer, seller in nx.edge_boundary(graph, buyers)
    }


def read_limits(model, settings):
    """Return the value and the cost that accord drew for each session, from what the buyer's last offer is worth."""
    rows = model.datacollector.get_agent_vars_dataframe()
    seats = list(rows[rows["step"] == model.steps].itertuples())
    limits = {}
    for buyer, seller in zip(seats[::2], seats[1::2], strict=True):
        price = compute_price(settings, buyer.offer)
        limits[buyer.party, seller.party] = (price + buyer.asked, price - buyer.conceded)
    return limits


@cache
def run_accord(case):
    random = Random(case)  # noqa: S311
    settings = draw_settings(random)
    has_roles = random.random() < 0.5
    parameters = translate_settings(settings, has_roles=has_roles)
    if has_roles:
        limits = assign_roles(settings, random)
        model = models.Negotiation(**parameters, rng=case).run()
        # The plain model takes the roles from links that lead from buyers to sellers.
        settings["graph"] = nx.empty_graph(len(settings["graph"]), nx.DiGraph)
        settings["graph"].add_edges_from(limits)
    else:
        model = models.Negotiation(**parameters, rng=case).run()
        limits = read_limits(model, settings)

    columns = read_columns(model, parameters, case)
    deals = [
        (*deal.parties, compute_price(settings, deal.outcome), deal.round, deal.ending == "breached")
        for deal in model.deals
        if deal.ending != "deadline"
    ]
    results = {"deals": sorted(deals), "gains": model.gains(), "steps": model.steps}
    results |= {name: columns[name] for name in ("realised_efficiency", "honest_gain", "traitor_gain")}
    return Run(settings, {"traitors": find_traitors(model), "limits": limits}, results)


def repeat_run(plain, run):
    class Replay(plain.Negotiation):
        def draw_traitors(self, count):
            assert len(run.inputs["traitors"]) == count
            return run.inputs["traitors"]

        def draw_limits(self, buyer, seller):
            return run.inputs["limits"][buyer, seller]

    model = Replay(**run.settings)
    model.run_model()
    deals = [
        (session.buyer.node, session.seller.node, session.price, session.round, session.status == "breached")
        for session in model.sessions
        if session.status != "deadline"
    ]
    return {
        "deals": sorted(deals),
        "gains": model.agents.get("gain"),
        "steps": model.steps,
        "realised_efficiency": model.realised_efficiency,
        **average_gains(model.agents, run.inputs["traitors"]),
    }


@pytest.mark.slow
@pytest.mark.parametrize("cases", CASE_RANGES)
def test_the_plain_model_repeats_the_runs_of_accord(cases):
    compare_runs(cases, run_accord, repeat_run, load_plain_model("negotiation"))


@pytest.mark.parametrize("fault", FAULTS)
def test_a_planted_fault_is_caught(fault):
    faulty = load_plain_model("negotiation", FAULTS[fault])
    with pytest.raises(AssertionError, match="differs from accord"):
        compare_runs(QUICK_CASES, run_accord, repeat_run, faulty)
