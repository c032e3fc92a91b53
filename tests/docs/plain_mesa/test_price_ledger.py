"""Given the same prices, witnesses, traitors and guesses, `price-ledger` and its plain Mesa model agree run by run."""

from functools import cache
from random import Random

import numpy as np
import pytest
from accord import models

from .comparison import (
    CASE_RANGES,
    IGNORE_SETTING_WARNINGS,
    QUICK_CASES,
    Run,
    compare_runs,
    draw_network,
    find_traitors,
    load_plain_model,
    read_columns,
)

pytestmark = [pytest.mark.quick, IGNORE_SETTING_WARNINGS]

FAULTS = {
    "tied vote wins": (" and not tied", ""),
    "proof goes unchecked": (" and digest == self.model.root", ""),
    "no head start": ("2 if head_start else 1", "1"),
    "own entry counts twice": ("[self.ledger[deal], ", "[self.ledger[deal], self.ledger[deal], "),
}
ENTRY_KINDS = ("true", "false", "missing")


def draw_one_way_links(graph, random):
    directed = graph.to_directed()
    for link in graph.edges:
        if random.random() < 0.3:
            directed.remove_edge(*random.sample(link, 2))
    return directed


def draw_settings(random):
    graph = draw_network(random, max_nodes=14)
    return {
        "graph": draw_one_way_links(graph, random) if random.random() < 0.25 else graph,
        "witnesses": random.randint(1, len(graph) // 2),
        "mechanism": random.choice(["averaging", "quorum", "quorum", "merkle"]),
        "quorum": random.randint(1, 3),
        "traitors": random.randint(0, len(graph) // 3 + 1),
        "conduct": random.choice(["misreport", "misreport", "silent"]),
        "factor": random.choice([0.5, 1.005, 1.1, 1.5, 3]),
        "head_start": random.random() < 0.5,
    }


def translate_settings(settings):
    parameters = {
        name: settings[name] for name in ("witnesses", "mechanism", "traitors", "conduct", "head_start")
    }
    parameters["network"] = settings["graph"]
    if settings["mechanism"] == "quorum":
        parameters["mechanism"] = f"quorum(size={settings['quorum']})"
    if settings["conduct"] == "misreport":
        parameters["conduct"] = f"misreport(factor={settings['factor']})"
    return parameters


def read_guesses(parameters, case):
    """Return the ledgers of averaging servers after their first round, in a run without traitors."""
    shared = {name: parameters[name] for name in ("network", "witnesses", "pairs")}
    model = models.PriceLedger(**shared, mechanism="averaging", rng=case)
    model.step()
    model.step()
    return {node: list(model.party(node).ledger) for node in parameters["network"]}


@cache
def run_accord(case):
    random = Random(case)  # noqa: S311
    settings = draw_settings(random)
    parameters = translate_settings(settings) | {"pairs": random.randint(1, 3)}
    model = models.PriceLedger(**parameters, rng=case)
    if random.random() < 0.3:  # the agents make their own steps, whereas run() can compute on arrays
        while model.running:
            model.step()
    else:
        model.run()

    settings["prices"] = tuple(model.prices)
    inputs = {"witnesses": list(model.witness_nodes), "traitors": find_traitors(model)}
    if settings["mechanism"] == "averaging":
        inputs |= {"guesses": read_guesses(parameters, case), "rounds": model.steps}

    columns = read_columns(model, parameters, case)
    servers = [model.party(node) for node in settings["graph"]]
    learners = [server for server in servers if not server.is_witness and not server.is_traitor]
    results = {
        "ledgers": [list(server.ledger) for server in learners],
        "shares": [columns[f"{kind}_share"] for kind in ENTRY_KINDS],
        "messages": columns["messages"],
        "violates validity": columns["validity"] == "violated",
        "violates termination": columns["termination"] == "violated",
    }
    return Run(settings, inputs, results)


def build_replay(plain, run):
    class Replay(plain.PriceLedger):
        def draw_witnesses(self, count):
            assert len(run.inputs["witnesses"]) == count
            return run.inputs["witnesses"]

        def draw_traitors(self, count):
            assert len(run.inputs["traitors"]) == count
            return run.inputs["traitors"]

        def draw_guess(self, node, deal):
            guess = run.inputs["guesses"][node][deal]
            assert 0.5 <= guess / self.prices[deal] <= 1.5
            return guess

    return Replay(**run.settings)


def list_entries(model):
    return [[server.ledger.get(deal) for deal in range(len(model.prices))] for server in model.learners]


def repeat_run(plain, run):
    model = build_replay(plain, run)
    if run.settings["mechanism"] == "averaging":  # accord stops sooner; the last test checks that it may
        for _ in range(run.inputs["rounds"]):
            model.step()
    else:
        model.run_model()
    return {
        "ledgers": list_entries(model),
        "shares": [model.measure_share(kind) for kind in ENTRY_KINDS],
        "messages": model.honest_messages,
        "violates validity": model.measure_share("false") > 0,
        "violates termination": model.measure_share("missing") > 0,
    }


@pytest.mark.slow
@pytest.mark.parametrize("cases", CASE_RANGES)
def test_the_plain_model_repeats_the_runs_of_accord(cases):
    compare_runs(cases, run_accord, repeat_run, load_plain_model("price_ledger"))


@pytest.mark.parametrize("fault", FAULTS)
def test_a_planted_fault_is_caught(fault):
    faulty = load_plain_model("price_ledger", FAULTS[fault])
    with pytest.raises(AssertionError, match="differs from accord"):
        compare_runs(QUICK_CASES, run_accord, repeat_run, faulty)


@pytest.mark.slow
@pytest.mark.parametrize("cases", CASE_RANGES)
def test_accord_stops_averaging_near_the_limiting_values(cases):
    """The manual promises a distance of about a hundredth of the tolerance, which is 1 % of the price."""
    plain = load_plain_model("price_ledger")
    for case in cases:
        run = run_accord(case)
        if run.settings["mechanism"] == "averaging":
            model = build_replay(plain, run)
            model.run_model()
            gaps = np.subtract(list_entries(model), run.results["ledgers"])
            assert np.abs(gaps / model.prices).max() < 3e-4, f"case {case}"
