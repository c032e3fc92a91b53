"""Graphs in JSON as networkx, D3 and Cytoscape write them."""

import json
from pathlib import Path
from typing import Any

import networkx as nx
import pytest
from accord.core.errors import InputError
from accord.models.networks.files import read
from accord.models.networks.network import Network

NAMED = nx.Graph([("Ada", "Bob", {"weight": 2.5}), ("Bob", "Cleo", {"weight": 1})])


def graph(folder: Path, content: Any) -> Network:
    (folder / "a.json").write_text(json.dumps(content))
    return read(str(folder / "a.json"))


@pytest.mark.parametrize("write", [nx.node_link_data, nx.cytoscape_data])
@pytest.mark.parametrize("kind", [nx.Graph, nx.DiGraph])
def test_networkx(tmp_path: Path, write: Any, kind: Any) -> None:
    assert graph(tmp_path, write(kind(NAMED))) == Network.from_networkx(kind(NAMED))


@pytest.mark.parametrize(
    "content",
    [
        # D3, before and after it has drawn the network
        {
            "nodes": [{"name": "Ada", "group": 1}, {"name": "Bob", "group": 1}, {"name": "Cleo", "group": 2}],
            "links": [{"source": 0, "target": 1, "value": 2.5}, {"source": 1, "target": 2, "value": 1}],
        },
        {
            "nodes": [{"id": "Ada", "x": 0.5}, {"id": "Bob"}, {"id": "Cleo"}],
            "links": [
                {"source": {"id": "Ada", "x": 0.5}, "target": {"id": "Bob"}, "value": 2.5},
                {"source": {"id": "Bob"}, "target": {"id": "Cleo"}},
            ],
        },
        # the JSON Graph Format
        {
            "graph": {
                "nodes": {"a": {"label": "Ada"}, "b": {"label": "Bob"}, "c": {"label": "Cleo"}},
                "edges": [{"source": "a", "target": "b", "weight": 2.5}, {"source": "b", "target": "c"}],
            }
        },
    ],
)
def test_other_programs(tmp_path: Path, content: Any) -> None:
    assert graph(tmp_path, content) == Network.from_networkx(NAMED)


@pytest.mark.parametrize(
    ("content", "told"),
    [
        (
            [1, 2],
            "a.json: this JSON file has no graph with the lists nodes and links; write it with",
        ),
        (nx.adjacency_data(NAMED), "has no graph with the lists nodes and links"),
        (
            {"nodes": [{"id": 1}], "links": [{"source": 1}]},
            "a.json, link 1: the source or the target is missing",
        ),
        (
            {"nodes": [{"id": 1}], "links": [{"source": 1, "target": 2}]},
            "a.json, link 1: the edge has the node '2'",
        ),
        (
            {"nodes": [{"id": 1}, {"id": 2}], "links": [{"source": 1, "target": 2, "weight": -1}]},
            "a.json, link 1: the weight is -1; use positive numbers",
        ),
    ],
)
def test_errors_name_the_link(tmp_path: Path, content: Any, told: str) -> None:
    with pytest.raises(InputError) as error:
        graph(tmp_path, content)
    assert told in str(error.value)


@pytest.mark.parametrize("write", [nx.node_link_data, nx.cytoscape_data])
def test_the_default_weight_of_networkx_applies(tmp_path: Path, write: Any) -> None:
    ties = nx.Graph([("a", "b"), ("b", "c", {"weight": 4})], edge_default={"weight": 2.5})
    assert graph(tmp_path, write(ties)).edge_list[2].tolist() == [2.5, 4]


def test_a_list_is_no_missing_weight(tmp_path: Path) -> None:
    with pytest.raises(InputError, match=r"link 1: the weight '\[5, 7\]' is not a number"):
        graph(tmp_path, nx.node_link_data(nx.Graph([("a", "b", {"weight": [5, 7]})])))
