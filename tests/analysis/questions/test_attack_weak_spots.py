"""`attack` tries each default conduct at the weak spots, unless the user has set the placement."""

import pytest
from accord import InputError, attack, sweep
from accord.analysis.questions.strategies import Strategies
from accord.analysis.questions.weak_spots import add_weak_spots
from accord.models import models

FEW = {"budget": 1, "replicates": 3, "checks": 3}
SILENT = {"mechanism": "merkle", "traitors": 4, "conduct": "silent", "witnesses": 7, "pairs": 1}


@pytest.mark.parametrize(
    ("model", "settings", "spots"),
    [
        ("averaging", {"network": "karate"}, ["cut", "around", "highest-degree"]),
        ("averaging", {"network": "ring(n=7)"}, ["cut", "around"]),
        ("averaging", {"network": "barabasi-albert(n=9, m=2)"}, ["cut", "around", "highest-degree"]),
        ("averaging", {"network": "complete(n=5)"}, []),
        ("generals", {"network": "complete(n=5)"}, ["first"]),
        ("price-ledger", {"network": "complete(n=5)"}, ["witnesses"]),
        ("market", {}, []),
    ],
)
def test_the_weak_spots_depend_on_the_model_and_its_network(model, settings, spots):
    space = Strategies.of(models[model], {"traitors": 1, "conduct": "silent", **settings})
    assert [strategy["placement"] for strategy in add_weak_spots(space).defaults_at_weak_spots] == spots


@pytest.mark.parametrize("network", ["torus(rows=6, columns=6)", "random-regular(n=36, d=4)"])
def test_the_smallest_budget_finds_the_stall_at_a_cut(network):
    answer = attack("price-ledger", SILENT | {"network": network}, "missing_share", **FEW)
    at_cut = sweep("price-ledger", SILENT, network=network, placement="cut", replicates=3, seed=0).runs
    values = answer.strategies.query("origin == 'catalogue'").set_index("placement")["value"]
    assert values["cut"] == pytest.approx(at_cut["missing_share"].mean())
    assert values["cut"] > values["random"]
    assert answer.table["mean"][0] > 0


def test_the_search_varies_the_conduct_at_the_weak_spots():
    factors = {"network": "ring(n=7)", "traitors": 2, "conduct": "stubborn(value=0..1)", "max_steps": 3}
    answer = attack("averaging", factors, "final_mean", budget=20, replicates=1, checks=2)
    searched = answer.strategies.query("origin == 'search'")["placement"]
    assert {text.partition("(")[0] for text in searched} == {"cut", "around", "given"}


def test_typed_placements_stay():
    factors = {"network": "star(n=7)", "traitors": 1, "placement": ["random", "last"], "max_steps": 3}
    answer = attack("averaging", factors, "final_mean", **FEW)
    assert set(answer.strategies["placement"]) <= {"random", "last"}
    with pytest.raises(InputError, match="your placement can miss"):
        attack("averaging", factors, "nodes", **FEW)
