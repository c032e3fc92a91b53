"""Figures, measures and searches show the names of levels."""

from pathlib import Path

import accord
import networkx as nx
import pytest
from accord.analysis.figures._base import Figure
from accord.analysis.measures._base import measure
from accord.analysis.reports import sections
from matplotlib.text import Text

NETWORKS = {"Line": nx.path_graph(5), "Clique": "complete(n=10)"}


def test_a_figure_names_equal_numbers_by_their_factors() -> None:
    traitors = accord.named({"One": 1, "Two": 2})
    result = accord.sweep("averaging", traitors=traitors, max_steps=accord.named({"Short": 1, "Long": 2}))
    page = Figure(lambda runs, ax: None, needs=["traitors"], columns="traitors").page(result)
    texts = [text.get_text() for text in page.findobj(Text)]
    assert {"One", "Two"} <= set(texts)
    assert "step limit = Short" in " ".join(texts)


def test_a_measure_has_names_in_its_sentences(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    decorate = measure(needs=["network"], answer=lambda table: " and ".join(table["network"]))
    monkeypatch.setattr(
        sections, "measures", {"own": decorate(lambda runs: runs[["network", "traitors"]].assign(runs=1))}
    )
    result = accord.sweep("averaging", network=NETWORKS, traitors=accord.named({"One": 1}), max_steps=1)
    (tmp_path / "tables").mkdir()
    assert sections._write_measure(result, "own", tmp_path, None).answer == "Line and Clique"


@pytest.mark.heavy
def test_a_threshold_has_names(tmp_path: Path) -> None:
    factors = {"network": NETWORKS, "traitors": accord.named({"One": 1, "Two": 2}), "max_steps": "1..4"}
    found = accord.threshold(
        "averaging", "max_steps", factors=factors, response="max_steps > 2", runs=60, out=tmp_path
    )
    assert found.table["network"].tolist() == ["Line", "Line", "Clique", "Clique"]
    assert set(found.shares["traitors"]) == {"One", "Two"}


def test_an_attack_has_names() -> None:
    factors = {
        "network": NETWORKS,
        "traitors": 1,
        "conduct": accord.named({"Mute": "silent"}),
        "placement": "random",
        "max_steps": 2,
    }
    found = accord.attack("averaging", factors, "nodes", budget=6, replicates=1, checks=2)
    assert set(found.strategies["network"]) == set(NETWORKS)
    assert found.table.loc[0, ["network", "conduct"]].tolist() == ["Clique", "Mute"]


def test_a_sensitivity_analysis_has_names(tmp_path: Path) -> None:
    factors = {"network": NETWORKS, "max_steps": [1, 2]}
    found = accord.sensitivity("averaging", factors, "nodes", method="morris", samples=10, out=tmp_path)
    assert str(found.ranges["network"]) == "Line, Clique"
    assert set(found.result.select(network="Line").runs["nodes"]) == {5}
    assert "Line, Clique" in next(tmp_path.rglob("*.md")).read_text(encoding="utf-8")
