"""A sweep on a random network is refused if no draw can fit, and runs if some draw can."""

from typing import Any

import networkx as nx
import pytest
from accord.agents import InputError, SettingWarning
from accord.experiments import sweep
from accord.experiments.plans.planning import build_plan

DENSE = "erdos-renyi(n=5, p=0.8)"


@pytest.mark.heavy_except("market-factors6-60")
@pytest.mark.parametrize(
    ("model", "factors", "reason"),
    [
        ("averaging", {"network": DENSE, "traitors": [1, 4]}, r"use traitors <= 3 \(at the point .*traitors=4"),
        ("exchange", {"network": "gnm(n=60, m=900)", "traitors": [55, 61]}, "use traitors <= 60"),
        ("dispatch", {"network": DENSE}, "has 5 nodes, but case=wood-wollenberg has 3 units"),
        ("generals", {"network": DENSE, "traitors": 1, "placement": "given(nodes=[ann])"}, "of erdos-renyi.*'ann'"),
        ("servers", {"network": "barabasi-albert(n=5, m=1)", "relay": False}, "needs a complete network"),
        ("chain", {"network": f"failing(of={DENSE})"}, "changing links work only in averaging"),
        ("market", {"network": "erdos-renyi(n=60, p=0.5)", "valuation": "uniform(buyers=25, sellers=25)"}, "60"),
        ("negotiation", {"network": ["erdos-renyi(n=4, p=0.9)", "erdos-renyi(n=4, p=0)"]}, "p=0.0"),
    ],
)  # fmt: skip
def test_settings_that_fit_no_draw_are_refused(model: str, factors: dict[str, Any], reason: str) -> None:
    with pytest.raises(InputError, match=reason):
        build_plan(model, factors, 2, 0, ())


def test_settings_that_fit_some_draws_run() -> None:
    runs = sweep("generals", {"network": "erdos-renyi(n=4, p=0.9)", "relay": False}, replicates=8).runs
    assert set(runs["status"] == "ok") == {True, False}


def test_settings_that_need_a_very_lucky_draw_only_warn() -> None:
    with pytest.warns(SettingWarning, match="all tried draws of the network fail: bracha needs a complete"):
        build_plan("generals", {"network": "erdos-renyi(n=8, p=0.5)", "relay": False}, 2, 0, ())


def test_large_networks_are_drawn_once(monkeypatch: pytest.MonkeyPatch) -> None:
    drawn: list[int] = []
    monkeypatch.setattr("accord.experiments.plans.draws._errors", lambda _, point: drawn.append(point) or [])
    build_plan("averaging", {"network": "gnm(n=100000, m=900000)", "traitors": [0, 3, 7000]}, 2, 0, ())
    assert drawn == [0]


@pytest.mark.parametrize("small", [nx.path_graph(3), nx.to_numpy_array(nx.path_graph(3))])
def test_a_small_network_in_a_list_is_not_taken_for_an_edge(small: Any) -> None:
    with pytest.raises(InputError, match="traitors=9, but"):
        build_plan("matching", {"network": [small], "traitors": 9}, 1, 0, ())
