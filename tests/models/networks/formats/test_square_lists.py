"""A table of numbers that can be an edge list or a matrix is refused, with a line for each reading."""

import re
from pathlib import Path

import pytest
from accord import InputError
from accord.models.networks import network

EDGES = [
    "1,2,3,2001,7",
    "2,3,1,2002,4",
    "3,4,2,2001,5",
    "4,5,1,2003,2",
    "5,1,4,2004,9",
    "1,3,4,2004,9",
]


@pytest.fixture(autouse=True)
def _work_in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


@pytest.mark.parametrize("rows", [EDGES[:5], EDGES, [f"{edge},8" for edge in EDGES[:5]]])
def test_a_square_list_is_refused_with_both_readings(rows):
    Path("a.csv").write_text("\n".join(rows))
    with pytest.raises(InputError, match="could be an edge list or a matrix") as caught:
        network("a.csv")
    as_list, as_matrix = map(network, re.findall('network="(.*?)"', str(caught.value)))
    assert (as_list.n, as_list.m, as_list.directed) == (5, len(rows), False)
    assert (as_matrix.n, as_matrix.m, as_matrix.directed) == (5, 20, True)


@pytest.mark.parametrize(
    "rows",
    [
        "0,2,3,5,7|2,0,1,6,4|3,4,0,1,5|4,5,1,0,2|5,1,4,3,0",  # no diagonal
        "9,2,3,4,5|2,8,4,5,1|3,4,7,1,4|4,5,1,6,3|5,1,4,3,9",  # symmetric
        "9,2.5,3,5,7|2,8,1,6,4|3,4,7,1,5|4,5,1,6,2|5,1,4,3,9",  # 2.5 is no node
        "1,1,0,0,1|0,1,1,0,0|1,0,1,1,0|0,1,0,1,1|1,0,0,1,1",  # a list would have two nodes
        "0,1,2,3,4|9,2,3,5,7|2,8,1,6,4|3,4,7,1,5|4,5,1,6,2|5,1,4,3,9",  # numbered columns
    ],
)
def test_an_evident_matrix_needs_no_names(rows):
    Path("a.csv").write_text(rows.replace("|", "\n"))
    found = network("a.csv")
    assert (found.n, found.m > 5) == (5, True)
