"""The column that matches the nodes best joins the table to the network."""

from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord.core.errors import InputError
from accord.models import Averaging


def opinions(network: Any, columns: dict[str, Any], **settings: Any) -> list[tuple[str, float]]:
    model = Averaging(network=network, parties=pd.DataFrame(columns), initial="attribute(name=x)", **settings)
    return [*zip(model.network.labels, model.opinions.tolist(), strict=True)]


@pytest.mark.parametrize("column", ["node_id", "pupil"])
def test_any_column_can_have_the_ids(column: str) -> None:
    table = {"name": [*"cab"], "x": [9, 1, 5]}
    assert opinions([(0, 1), (1, 2)], {**table, column: [2, 0, 1]}) == [("a", 1), ("b", 5), ("c", 9)]
    assert opinions([(7, 8), (8, 9)], {**table, column: [9, 7, 8]}) == [("7", 1), ("8", 5), ("9", 9)]


def test_a_matrix_with_an_empty_diagonal_has_no_ids(tmp_path: Path) -> None:
    file = tmp_path / "ties.csv"
    file.write_text(",1,0,0\n1,,1,1\n0,1,,0\n0,1,0,\n")
    table = {"id": [4, 1, 2, 3], "rank": [0, 1, 2, 3], "x": [40, 10, 20, 30]}
    assert opinions(str(file), table) == [("1", 10), ("2", 20), ("3", 30), ("4", 40)]


def test_an_answer_is_no_id() -> None:
    assert opinions([(0, 1), (1, 2)], {"name": [*"abc"], "x": [2, 0, 1]}) == [("a", 2), ("b", 0), ("c", 1)]
    with pytest.raises(InputError, match="no row for 1, 2, 3"):
        opinions([(1, 2), (2, 3)], {"name": [*"abc"], "x": [3, 1, 2]})


@pytest.mark.parametrize("name", ["ties.txt", "ties.npy"])
def test_the_people_of_a_matrix_can_be_numbered_from_one(tmp_path: Path, name: str) -> None:
    matrix = np.array([[0, 0, 0, 0], [0, 0, 1, 0], [0, 1, 0, 1], [0, 0, 1, 0]])
    (np.save if name.endswith("npy") else np.savetxt)(file := tmp_path / name, matrix)
    table = {"id": [4, 1, 2, 3], "rank": [0, 1, 2, 3], "x": [40, 10, 20, 30]}
    expected = [("1", 10), ("2", 20), ("3", 30), ("4", 40)]
    assert opinions(file, table, **{"network.connected": "any"}) == expected
    assert opinions(file, table, **{"network.connected": "giant"}) == expected[1:]


def test_the_ids_of_a_list_of_edges_are_not_shifted(tmp_path: Path) -> None:
    (file := tmp_path / "links.csv").write_text("source,target\n0,1\n1,2\n2,0\n")
    with pytest.raises(InputError, match="subtract 1 from the ids"):
        opinions(file, {"id": [1, 2, 3], "x": [4, 5, 6]})
