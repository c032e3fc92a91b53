"""Only the same traitors with an honest conduct are a baseline for the effect of lies."""

from math import isnan

import pandas as pd
import pytest
from accord import sweep
from accord.analysis.figures import figures
from accord.analysis.measures import measures
from accord.analysis.subjects.reputation import table_of, worst
from accord.experiments.frames.controls import compute_lie_effect, honest_gains

MARKET = {"institution": "call-auction", "trader": "truthful", "periods": 1, "placement": "first"}


def pair_with_control(**control):
    """Return a run in which two traitors lie, and its control run, which has the given levels."""
    run = {"traitors": 2, "traitor_nodes": "0 1", "conduct": "breach", "placement": "first"}
    runs = pd.DataFrame([run, run | control])
    return runs.assign(run=[0, 1], control=1, honest_gain=[3.0, 5.0], traitor_gain=[8.0, 1.0])


def test_the_same_honest_traitors_are_a_baseline():
    runs = pair_with_control(conduct="honest")
    assert (compute_lie_effect(runs, "honest")[0], honest_gains(runs)[0]) == (-2, 1)


@pytest.mark.parametrize(
    "control",
    [
        {"escrow": False},
        {"conduct": "silent"},
        {"conduct": "honest", "traitor_nodes": "2 3"},
        {"traitors": 0, "traitor_nodes": ""},
    ],
)
def test_other_controls_are_no_baseline(control):
    runs = pair_with_control(**control)
    assert isnan(compute_lie_effect(runs, "honest")[0])
    assert isnan(honest_gains(runs)[0])


def test_the_recorded_change_replaces_a_control_that_keeps_the_lies():
    result = sweep("market", MARKET, traitors=[0, 3], conduct="breach", control={"escrow": False}, seed=1)
    run = result.runs.query("traitors == 3 and escrow").iloc[0]
    assert run["honest_change"] < 0
    row = measures["liars"].of(result).query("traitors == 3 and escrow").iloc[0]
    assert row["honest_change"] == pytest.approx(run["honest_change"])
    profit = measures["deterrence"].of(result).query("traitors == 3")["profit"].item()
    assert profit == pytest.approx(run["traitor_change"])
    changes = figures["lie-effects"].cases(result)["change"].tolist()
    assert changes == pytest.approx([run["traitor_change"], run["honest_change"]])


def test_a_figure_without_a_baseline_says_why_it_is_empty(caplog):
    result = sweep("market", MARKET, traitors=3, conduct="breach", control={"escrow": False}, seed=1)
    assert "no runs without lies" in figures["lie-effects"](result).axes[0].texts[0].get_text()
    assert "conduct=honest" in caplog.text


def test_harmless_traitors_cost_nothing_against_a_control_without_traitors():
    result = sweep("market", MARKET, traitors=3, conduct="breach(p=0)", control={"traitors": 0}, seed=1)
    assert measures["reputation"].of(result)["gain"].item() == pytest.approx(1)


@pytest.mark.parametrize(
    ("control", "has_values"),
    [({"faulty_servers": 0}, True), ({"server_conduct": "honest"}, True), ({"quorum": False}, False)],
)
def test_honest_servers_are_a_baseline_in_a_settlement(control, has_values):
    settings = {"traitors": 1, "conduct": "breach", "faulty_servers": 1, "periods": 1}
    table = measures["defences"].of(sweep("settlement", settings, control=control, seed=1))
    assert table[["gain", "welfare", "stolen"]].notna().to_numpy().tolist() == [[has_values] * 3]


def test_a_control_that_also_changes_the_traders_is_no_baseline():
    control = {"conduct": "honest", "trader": "zero-intelligence"}
    result = sweep("market", MARKET, traitors=[0, 3], conduct="breach(p=0)", control=control, seed=1)
    row = measures["liars"].of(result).query("traitors == 3 and trader == 'truthful'").iloc[0]
    assert (row["honest_change"], row["traitor_change"]) == (0, 0)


def test_traitors_that_keep_their_nodes_by_chance_are_no_baseline():
    moved = pair_with_control(conduct="honest", traitor_nodes="2 3").assign(placement="worst")
    kept = pair_with_control(conduct="honest")
    later = [kept.assign(run=[2, 3], control=3, placement="worst"), kept.assign(run=[4, 5], control=5)]
    effects = compute_lie_effect(pd.concat([moved, *later], ignore_index=True), "honest")
    assert effects[::2].fillna(9).tolist() == [9, 9, -2]


def test_there_is_no_worst_case_if_one_attack_has_no_value():
    settings = MARKET | {"traitors": [1, 3], "conduct": ["breach", "misreport"]}
    table = table_of(sweep("market", settings, seed=1).runs)
    table.loc[(table["traitors"] == 1) & (table["conduct"] == "breach"), "gain"] = float("nan")
    assert worst(table)["traitors"].tolist() == [3]


def test_deterrence_shows_a_lie_rather_than_honest_traitors():
    result = sweep("market", MARKET, traitors=3, conduct=["honest", "breach"], seed=1)
    assert figures["deterrence"].cases(result)["conduct"].tolist() == ["breach"]
