"""Levels keep the words and the names that the user gave to them."""

from pathlib import Path
from typing import Any

import accord
import mesa
import networkx as nx
import pandas as pd
import pytest


def list_categories(result: accord.Result, factor: str = "network") -> list[str]:
    return result.to_pandas()[factor].cat.categories.tolist()


def test_typed_levels_survive_growing_and_resuming(tmp_path: Path) -> None:
    typed = ["ring( n=7 )", "complete(n=10)", "star(5)"]
    accord.sweep("averaging", network=typed[:2], max_steps=2, out=tmp_path)
    accord.sweep("averaging", network=typed, max_steps=2, out=tmp_path)
    result = accord.resume(tmp_path)
    assert list_categories(result) == result.to_pandas()["network"].tolist() == typed
    assert "\ncomplete(n=10) " in repr(result.summary())

    result = accord.Result.open(tmp_path)
    del result.manifest["wording"]  # as in a folder of an earlier version
    assert list_categories(result) == ["ring(n=7)", "complete(n=10)", "star(n=5)"]


def test_names_stand_for_their_levels(tmp_path: Path) -> None:
    networks = {"Line, short": nx.path_graph(5), "Circle": "ring(n=7)"}
    traitors = accord.named({"Nobody": 0, "Two": 2})
    control = {"traitors": "Nobody"}
    accord.sweep("averaging", network=networks, traitors=traitors, control=control, max_steps=2, out=tmp_path)
    result = accord.Result.open(tmp_path)
    assert list_categories(result, "traitors") == ["Nobody", "Two"]
    chosen = result.select(network="Line, short", traitors="Two").runs
    assert chosen[["nodes", "traitors"]].to_numpy().tolist() == [[5, 2]]
    row = result.summary("nodes", against={"network": "Circle"}).iloc[0]
    assert row[["network", "traitors", "nodes"]].tolist() == ["Line, short", "Two", -2]
    assert "Circle" in result.latex()


def test_names_show_the_sizes_that_another_factor_sets() -> None:
    factors = {"network": {"Club": "karate", "Circle": "ring"}, "network.n": [5, 7], "max_steps": 1}
    with pytest.warns(UserWarning, match="does not apply to karate"):
        result = accord.sweep("averaging", factors)
    assert list_categories(result) == ["Club", "Circle (n=5)", "Circle (n=7)"]


class Village(accord.Society):
    def __init__(self, **settings: Any) -> None:
        super().__init__(mesa.Agent, **settings)


@pytest.mark.parametrize("model", ["averaging", Village])
def test_a_function_draws_a_network_for_each_replicate(model: Any) -> None:
    networks = {
        "Seeded": lambda seed: nx.gnp_random_graph(12, 0.5, seed=seed),
        "Careless": lambda seed: nx.gnp_random_graph(15, 0.5),
    }
    first, second = (
        accord.sweep(model, network=networks, traitor_share=0, max_steps=1, replicates=3) for _ in range(2)
    )
    assert first.runs["edges"].tolist() == second.runs["edges"].tolist()
    assert first.select(network="Careless").runs["nodes"].tolist() == [15] * 3
    assert first.select(network="Seeded").runs["edges"].nunique() > 1
    assert first.summary()["network"].tolist() == [*networks]


def test_wrong_names_and_functions_are_refused() -> None:
    with pytest.raises(accord.InputError, match="is not a name"):
        accord.named({"": 1})
    with pytest.raises(accord.InputError, match="no networkx graph"):
        accord.sweep("averaging", network=lambda seed: 3)


def test_a_name_survives_the_replacement_of_a_parameter() -> None:
    networks = {"Circle": "ring(n=6)", "Club": "karate"}
    nested = {"network != 'karate'": {"network.n": [5, 7]}}
    result = accord.sweep("averaging", network=networks, nested=nested, max_steps=1)
    assert list_categories(result) == ["Circle (n=5)", "Circle (n=7)", "Club"]


def test_a_plain_summary_merges_with_all_runs() -> None:
    factors = {
        "network": ["star(5)", "complete(n=10)"],
        "traitors": accord.named({"Two": 2, "Nobody": 0}),
        "max_steps": [1, 2],
    }
    result = accord.sweep("averaging", factors)
    summary = result.summary("nodes")
    plain = summary.to_pandas()
    assert type(plain) is pd.DataFrame
    assert not plain.attrs
    assert set(summary["network"]) == {"star(n=5)", "complete"}

    merged = result.to_pandas().merge(plain, on=[*factors])
    assert merged["nodes_y"].tolist() == [5] * 4 + [10] * 4
    assert merged["traitors"].cat.categories.tolist() == ["Two", "Nobody"]
    assert summary.set_index("network").tail(1).to_pandas()["network"].tolist() == ["complete(n=10)"]
    with pytest.raises(accord.InputError, match="lost the labels"):
        pd.concat([summary, plain]).to_pandas()


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures", "no_suggestions")
def test_the_tables_of_a_report_have_the_names_of_graphs(tmp_path: Path) -> None:
    networks = {"Offices": nx.wheel_graph(8), "Shops": nx.ladder_graph(4)}
    result = accord.sweep(
        "averaging", network=networks, max_steps="2..9", design="sobol", points=4, record=()
    )
    report = result.report(tmp_path)
    assert set(pd.read_csv(tmp_path / "tables" / "means.csv")["network"]) == {*networks}
    assert "Offices" in (tmp_path / "tables" / "effects.csv").read_text(encoding="utf-8")
    assert not [path.name for path in report.parent.glob("tables/*") if "given#" in path.read_text("utf-8")]
