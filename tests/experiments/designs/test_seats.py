"""The law of control runs: a conduct by name, role or column gives the same changes as the same placement."""

from pathlib import Path
from typing import Any

import pandas as pd
import pytest
from accord.core.errors import InputError
from accord.experiments import Result, sweep
from accord.experiments.plans.plan import Plan
from accord.experiments.plans.plan_notes import list_scenario_notes
from accord.models.catalogue import models

pytestmark = pytest.mark.filterwarnings("ignore::accord.core.errors.SettingWarning")

HONEST = {"conduct": "honest"}
TRADE = {"domain": "trade(value=90, cost=45)", "roles": {0: "buyer", 1: "seller"}}
LIES = dict.fromkeys(("averaging", "optimisation", "price-ledger", "vectors"), "stubborn")
LIES |= dict.fromkeys(("disks", "generals", "registers", "servers", "treaty"), "silent")
LIES |= dict.fromkeys(("dispatch", "exchange", "market", "matching", "negotiation", "settlement"), "bluff")


def changes(model: str, factors: dict[str, Any], replicates: int = 1) -> pd.DataFrame:
    result = sweep(model, factors, control=HONEST, replicates=replicates, record=())
    assert (result.runs["status"] == "ok").all()
    return (
        result.changes().loc[:, "status":].drop(columns=["seconds", "control", "traitors"], errors="ignore")
    )


def test_the_law_covers_every_model_with_conducts_by_party() -> None:
    scenarios = {name: models[name].Scenario for name in models}
    assert {*LIES} == {
        name for name, kind in scenarios.items() if "conduct" in {*kind.per_party} & {*kind.model_fields}
    }


@pytest.mark.heavy_except("settlement-bluff")
@pytest.mark.parametrize(("model", "lie"), LIES.items())
def test_names_and_columns_give_the_changes_of_the_same_placement(model: str, lie: str) -> None:
    network = models[model](rng=0, max_steps=1).network
    names = network.node_labels[: 4 if model in ("disks", "registers", "servers") else None]
    short = {"max_steps": 8}
    placed = {
        "conduct": lie,
        "traitors": 1,
        "placement": {"name": "given", "nodes": [names[1] if network.labels else 1]},
    }
    by_name = changes(model, {**short, "conduct": f"{{'{names[1]}': {lie}}}"})
    pd.testing.assert_frame_equal(by_name, changes(model, short | placed))
    short["parties"] = pd.DataFrame({"name": names, "lie": ["", lie, *[""] * (len(names) - 2)]})
    by_column = changes(model, {**short, "conduct": "attribute(name=lie)"})
    pd.testing.assert_frame_equal(by_column, changes(model, short | placed))


@pytest.mark.heavy
@pytest.mark.parametrize("design", ["grid", "paired"])
def test_each_role_has_its_own_control(tmp_path: Path, design: str) -> None:
    factors = {**TRADE, "conduct": ["{seller: bluff}", "{buyer: bluff}", "{seller: breach}"]}
    sweep("negotiation", factors, design=design, control=HONEST, out=tmp_path)
    result = Result.open(tmp_path)
    assert len(result.runs) == 5
    gains = ["honest_gain", "traitor_gain"]
    for row, (lie, place) in enumerate([("bluff", "last"), ("bluff", "first"), ("breach", "last")]):
        placed = changes("negotiation", {**TRADE, "conduct": lie, "traitors": 1, "placement": place})
        assert result.changes().loc[row, gains].tolist() == placed.loc[0, gains].tolist()
        assert result.summary(gains, against=HONEST).loc[row, gains].tolist() == placed.loc[0, gains].tolist()
    assert [result.replay(run).traitors.tolist() for run in (3, 4)] == [[1], [0]]


@pytest.mark.parametrize("fewer", [{}, {"traitors": [1, 2]}])
def test_a_control_follows_a_role_whose_nodes_differ_between_runs(fewer: dict[str, Any]) -> None:
    market = {"valuation": "uniform(buyers=9, sellers=6)", "network": "florentine-families", "periods": 1}
    factors = {**market, **fewer, "trader": "truthful", "conduct": "{seller: bluff, Medici: honest}"}
    runs = sweep("market", factors, control=HONEST, replicates=3, record=()).runs
    assert runs["traitor_nodes"].nunique() > 2
    assert runs["traitor_nodes"].tolist() == runs["traitor_nodes"][runs["control"]].tolist()
    assert not runs["traitor_nodes"].str.contains("Medici").any()


def test_an_honest_level_that_is_no_control_gets_a_note() -> None:
    def has_note(conducts: list[str], control: dict[str, str] | None) -> bool:
        plan = Plan.of("negotiation", {**TRADE, "conduct": conducts}, 1, 0, (), control=control)
        return any("use the control conduct=honest" in note for note in list_scenario_notes(plan))

    assert has_note(["honest", "{seller: bluff}"], None)
    assert has_note(["{seller: bluff}"], {"conduct": "{seller: honest}"})
    assert not has_note(["honest", "{seller: bluff}"], HONEST)


@pytest.mark.parametrize(
    ("model", "message"), [("market", "check the names"), ("averaging", "a model with deals")]
)
def test_a_placement_by_name_is_checked(model: str, message: str) -> None:
    with pytest.raises(InputError, match=message):
        models[model].Scenario(traitors=1, placement="named(parties=[seler])")
