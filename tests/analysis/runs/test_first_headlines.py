"""The first headline results, which have a value in every run: exact answers, and their use in analyses."""

from itertools import combinations
from math import comb
from typing import Any

import accord
import networkx as nx
import pandas as pd
import pytest
from accord.analysis.runs.headlines import find_headlines
from accord.analysis.runs.quantities import quantities
from scipy import stats


def sweep_all_placements(model: str, shape: str, nodes: int, traitors: int, **settings: Any) -> pd.DataFrame:
    placements = [f"given(nodes={list(chosen)})" for chosen in combinations(range(nodes), traitors)]
    factors = {"network": f"{shape}(n={nodes})", "traitors": traitors, "placement": placements, **settings}
    return accord.sweep(model, factors, seed=1, record=()).to_pandas()


@pytest.mark.heavy
@pytest.mark.parametrize(("shape", "served"), [("wheel", 26), ("star", 20), ("ring", 6)])
def test_raft_serves_the_clients_that_reach_four_connected_servers(shape: str, served: int) -> None:
    runs = sweep_all_placements("servers", shape, 7, 3, conduct="silent", commands=2)
    assert runs["served_share"].count() == 35
    assert runs["served_share"].sum() == served


@pytest.mark.parametrize(
    ("shape", "traitors", "successes"), [("complete", 2, 15), ("complete", 3, 0), ("star", 2, 15)]
)
def test_only_the_runs_with_an_honest_sender_test_success(shape: str, traitors: int, successes: int) -> None:
    runs = sweep_all_placements("generals", shape, 7, traitors, conduct="silent", f="traitors")
    assert runs["succeeded"].count() == comb(6, traitors)
    assert runs["succeeded"].sum() == successes


@pytest.mark.parametrize("network", ["path(n=5)", nx.path_graph(["A b", "B", "C", "D", "O'Neil"])])
def test_the_error_shows_opinions_that_split_around_their_mean(network: Any) -> None:
    factors = {"initial": "given(values=[0,2,2,2,4])", "traitors": 2, "placement": "given(nodes=[0,4])"}
    run = accord.sweep("averaging", factors, network=network).runs.iloc[0]
    assert run["final_error"] == pytest.approx((2 / 3) ** 0.5, abs=1e-5)
    assert run["mean_error"] == pytest.approx(0)


@pytest.mark.parametrize("shape", ["complete", "ring", "star"])
def test_a_deal_survives_if_both_parties_are_honest(shape: str) -> None:
    runs = sweep_all_placements("negotiation", shape, 6, 2, domain="pie", conduct="breach")
    assert runs["realised_efficiency"].mean(skipna=False) == pytest.approx(0.4)


@pytest.mark.parametrize(
    ("violated", "share"), [("termination", 0.75), ("authenticity", 0), ("durability", 0)]
)
def test_an_unsafe_run_has_served_nothing(violated: str, share: float) -> None:
    runs = pd.DataFrame({"asked": [4], "answered": 3, violated: "violated", f"{violated}_step": 2})
    assert quantities["served_share"].of(runs).item() == share


def test_an_error_within_the_tolerance_is_zero() -> None:
    runs = pd.DataFrame(
        {"tolerance": [4.9, 5.1], "shift": 3.0, "final_disagreement": 8.0, "nodes": 5, "traitor_nodes": "2"}
    )
    assert quantities["final_error"].of(runs).tolist() == [5, 0]


@pytest.mark.parametrize(
    ("model", "factors", "first"),
    [
        ("averaging", {}, "tolerated"),
        ("averaging", {"traitors": 1, "rule": ["max", "q-voter(q=3)"]}, "tolerated"),
        ("averaging", {"traitors": 1, "rule": ["max", "linear"]}, "final_error"),
        ("vectors", {"traitors": [0, 1]}, "final_error"),
    ],
)
def test_the_settings_decide_whether_the_error_leads(model: str, factors: dict[str, Any], first: str) -> None:
    result = accord.sweep(model, factors, max_steps=3)
    assert find_headlines(result).names[0] == first
    assert result.runs["final_error"].notna().all()


def test_the_mean_latency_follows_the_median() -> None:
    names = find_headlines(accord.sweep("servers", commands=1)).names
    assert names == ("served_share", "consistent", "all_answered", "latency_median", "latency")


def test_the_interval_of_the_error_is_neither_padded_nor_clipped() -> None:
    factors = {"network": "complete(n=5)", "traitors": 1, "conduct": "stubborn(value=5)"}
    result = accord.sweep("averaging", factors, replicates=6, seed=1, until={"final_error": 2})
    assert len(result.runs) == 6
    interval = stats.ttest_1samp(result.runs["final_error"], 0).confidence_interval()
    assert result.summary().loc[0, ["final_error_low", "final_error_high"]].tolist() == pytest.approx(
        [*interval]
    )


class Reporting(accord.Negotiator):
    reporters = ("final_error",)
    settles = True
    final_error = 0.0

    def step(self) -> None:
        self.final_error = -7 - len(list(self.heard.values()))


def test_a_reporter_keeps_its_name_and_its_values() -> None:
    result = accord.sweep(
        "averaging", network="ring(n=5)", rule=Reporting, traitors=[0, 1], conduct="extreme", max_steps=3
    )
    assert result.summary("final_error")["final_error"].tolist() == [-9, -9]
    assert "final error" in result.plot("final_error").ax.get_ylabel().lower()
    assert find_headlines(result).names[0] == "tolerated"
