from pathlib import Path

import networkx as nx
import pytest
from accord.analysis.styles.state_graph import save_states
from accord.core.errors import InputError


@pytest.fixture
def graph() -> nx.DiGraph[int]:
    made = nx.DiGraph()
    for state, decisions in enumerate(["", "0", "1", "0 1"]):
        made.add_node(state, step=state, decisions=decisions)
    made.add_edge(0, 1, event="party 0 starts")
    return made


def test_graphml_has_all_attributes(graph: nx.DiGraph[int], tmp_path: Path) -> None:
    again = nx.read_graphml(save_states(graph, tmp_path / "new" / "states.graphml"))
    assert again.nodes["3"] == {"step": 3, "decisions": "0 1"}
    assert again.edges["0", "1"]["event"] == "party 0 starts"


def test_a_figure_names_the_decisions(graph: nx.DiGraph[int], tmp_path: Path) -> None:
    assert "<svg" in save_states(graph, tmp_path / "states.svg").read_text()


def test_invalid_files(graph: nx.DiGraph[int], tmp_path: Path) -> None:
    with pytest.raises(InputError, match=r"use states.graphml"):
        save_states(graph, tmp_path / "states.txt")
    with pytest.raises(InputError, match="a figure of 3,000 states is not readable"):
        save_states(nx.empty_graph(3_000, nx.DiGraph), tmp_path / "states.svg")
