from pathlib import Path

import pytest
from accord.core.errors import InputError
from accord.models.networks.formats.graph_records import GraphRecords, typed


def test_nodes_may_come_after_their_edges() -> None:
    records = GraphRecords(Path("a.gml"))
    records.edge("1", "2", 1, {"trust": "0.5"}, arc=False)
    records.node("2", 2, {"label": "Bob", "age": "30"})
    records.node("1", 3, {"name": "Ann"})
    records.edge("2", "1", 4, {}, arc=True)
    edges = records.edges({"colour": "red"})
    assert edges.labels == ("Ann", "Bob")
    assert (edges.sources.tolist(), edges.targets.tolist()) == ([0, 1], [1, 0])
    assert edges.columns == {"trust": ["0.5", None], "colour": ["red", "red"]}
    assert edges.attributes == {"age": (None, 30), "name": ("Ann", None)}
    assert edges.place(1) == "line 4"


def test_a_group_counts_only_with_an_edge() -> None:
    records = GraphRecords(Path("a.graphml"))
    records.node("g", 1, {}, group=True)
    records.node("h", 1, {}, group=True)
    records.node("a", 1, {})
    records.edge("a", "h", 1, {}, arc=False)
    assert records.edges().labels == ("h", "a")


def test_invalid_input_is_refused() -> None:
    records = GraphRecords(Path("a.gml"))
    with pytest.raises(InputError, match=r"a.gml: the file has no nodes"):
        records.edges()
    records.node("1", 1, {})
    with pytest.raises(InputError, match=r"a.gml, line 7: the node id '1' occurs twice"):
        records.node("1", 7, {})
    records.edge("1", "9", 5, {}, arc=False)
    with pytest.raises(
        InputError, match=r"a.gml, line 5: the edge has the node '9', which the file does not list"
    ):
        records.edges()


def test_texts_that_look_like_values() -> None:
    assert [typed(text) for text in ("-3", "1e400", "1_0", "False", "1.5e3", "x")] == [
        -3,
        "1e400",
        "1_0",
        False,
        1500.0,
        "x",
    ]
