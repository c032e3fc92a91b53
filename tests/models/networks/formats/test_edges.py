from pathlib import Path
from typing import Any

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models.networks.formats.edges import Edges, as_numbers, of_matrix

FILE = Path("a.gml")


def path(**changes: Any) -> Edges:
    """Return the edges a-b and b-c."""
    found: dict[str, Any] = {
        "file": FILE,
        "n": 3,
        "sources": np.array([0, 1]),
        "targets": np.array([1, 2]),
        "labels": ("a", "b", "c"),
        "place": lambda edge: f"line {edge + 10}",
    }
    return Edges(**found | changes)


@pytest.mark.parametrize("name", ["weight", "Weight", "WEIGHTS", "w", "value"])
def test_the_usual_names_of_weights(name: str) -> None:
    network = path(columns={"since": [1999, 2001], name: ["5", None]}).network("weight", None)
    assert network.edge_list[2].tolist() == [5, 1]
    assert network.notes == (f"weights from `{name}`", "columns not used: since")


def test_weight_comes_before_value() -> None:
    edges = path(columns={"value": [5, 7], "weight": [2, 3]})
    assert edges.network("weight", None).edge_list[2].tolist() == [2, 3]
    assert edges.network("value", None).edge_list[2].tolist() == [5, 7]
    assert edges.network(None, None).edge_weights is None


def test_words_in_value_are_no_weights() -> None:
    network = path(columns={"value": ["friend", "colleague"]}).network("weight", None)
    assert network.edge_weights is None
    assert network.notes == ("columns not used: value",)


@pytest.mark.parametrize(
    ("entry", "told"),
    [
        ("heavy", "a.gml, line 11: the weight 'heavy' is not a number; write a number such as 0.5"),
        ("-1", "a.gml, line 11: the weight is -1; use positive numbers, and omit edges of weight 0"),
        ("", "a.gml, line 11: weight is empty; add it"),
        ("x" * 500, r"the weight 'x{79} is not a number"),
    ],
)
def test_wrong_weights_are_found(entry: str, told: str) -> None:
    with pytest.raises(InputError, match=told):
        path(columns={"weight": ["1", entry]}).network("weight", None)


def test_an_unknown_column() -> None:
    with pytest.raises(InputError, match=r"no column 'trusst' .* use one of the columns \(trust\)"):
        path(columns={"trust": [1, 2]}).network("trusst", None)


def test_directions() -> None:
    mixed = path(arcs=np.array([True, False]))
    assert mixed.network("weight", None).m == 3  # a→b, b→c and c→b
    assert mixed.network("weight", None).notes == ("1 undirected edge read as two arcs each",)
    assert mixed.network("weight", True).m == 2
    undirected = mixed.network("weight", False)
    assert (undirected.directed, undirected.m) == (False, 2)
    assert undirected.notes == ("1 directed edge treated as undirected",)


def test_numbers_with_a_decimal_comma() -> None:
    assert as_numbers(["1,5", "2", None]).tolist() == [1.5, 2, 1]
    assert np.isnan(as_numbers(["1,500", "2"])[0])  # the comma may separate thousands


def test_a_matrix_decides_on_directions() -> None:
    assert not of_matrix(FILE, np.array([[0, 2], [2, 0]]), "weight", None).directed
    network = of_matrix(FILE, np.array([[0, 2], [0, 0]]), "weight", None, labels=["x", "y"])
    assert (network.directed, network.labels) == (True, ["x", "y"])
    assert of_matrix(FILE, np.array([[0, 2], [2, 0]]), None, None).edge_weights is None


@pytest.mark.parametrize(
    ("column", "entries", "told"),
    [
        ("value", ["NA", "2"], "line 10: the weight 'NA' is not a number"),
        ("value", ["2", ""], "line 11: value is empty; add it"),
        ("value", [None, "strong"], None),  # a description
        (
            "weight",
            ["1,267", "3"],
            "line 10: the comma in 1,267 can separate decimals or thousands; write the",
        ),
        ("weight", ["2.5", "1,500", "0,5"], "line 11: the comma in 1,500 can separate decimals"),
        ("weight", ["2,5", "-0,5"], "line 11: the weight is -0,5; use positive numbers"),
    ],
)
def test_a_weight_is_never_replaced_by_1(column: str, entries: list[str | None], told: str | None) -> None:
    edges = path(columns={column: entries})
    if told is None:
        assert edges.network("weight", None).notes == (f"columns not used: {column}",)
        return
    with pytest.raises(InputError, match=told):
        edges.network("weight", None)


def test_names_that_look_the_same_are_noted() -> None:
    assert path(labels=("Ann", "ANN", "Bob")).network("weight", None).notes == (
        "names that look the same but differ: ANN, Ann",
    )
    assert (
        path(labels=("Bob", "Bob", "Bobby")).network("weight", None).notes == ()
    )  # two nodes with the same name


def test_a_matrix_has_no_columns() -> None:
    with pytest.raises(
        InputError, match=r"a\.gml: a matrix has no column 'trust'; omit `weight` to use the entries"
    ):
        of_matrix(FILE, np.array([[0, 2], [2, 0]]), "trust", None)


@pytest.mark.parametrize(
    "texts",
    [["0.1", None, "2", "0.1", "1e-3"], ["9007199254740993", None], ["1,5", None, "2"], ["x", "", "1"]],
)
def test_a_list_of_texts_gives_the_same_numbers_as_a_column(texts: list[str | None]) -> None:
    np.testing.assert_array_equal(as_numbers(texts), as_numbers(np.array(texts, dtype=object)))
