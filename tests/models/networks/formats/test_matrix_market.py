from pathlib import Path

import pytest
from accord.core.errors import InputError
from accord.models.networks.files import read
from accord.models.networks.network import Network

PATTERN = "%%MatrixMarket matrix coordinate pattern symmetric\n% a comment\n4 4 3\n2 1\n3 1\n4 2\n"


def market(folder: Path, text: str) -> Network:
    (folder / "a.mtx").write_text(text)
    return read(str(folder / "a.mtx"))


@pytest.mark.parametrize("text", [PATTERN, PATTERN[1:], PATTERN.split("\n", 2)[2]])
def test_with_the_first_line_as_others_write_it(tmp_path: Path, text: str) -> None:
    network = market(tmp_path, text)
    assert (network.directed, network.degrees.tolist()) == (False, [2, 2, 1, 1])


def test_directions_and_weights(tmp_path: Path) -> None:
    network = market(tmp_path, "%%MatrixMarket matrix coordinate real general\n3 3 2\n1 2 0.5\n3 1 2\n")
    assert sorted(zip(*(each.tolist() for each in network.edge_list), strict=True)) == [
        (0, 1, 0.5),
        (2, 0, 2),
    ]


def test_a_list_of_edges(tmp_path: Path) -> None:
    assert market(tmp_path, "1 2\n2 3\n").labels == ("1", "2", "3")


@pytest.mark.parametrize(
    ("text", "told"),
    [
        (PATTERN.replace("4 4 3", "4 4 300"), "a.mtx: .* announces 300 entries, but the file has 3"),
        (PATTERN.replace("4 4 3", "99999999999 99999999999 3"), r"about 1e\+11 nodes exceed the limit"),
        (PATTERN.replace("4 2", "9 2"), "a.mtx: not a valid matrix"),
        ("%%MatrixMarket matrix array real general\n20000 20000\n0\n", "needs more entries"),
        ("%%MatrixMarket matrix array real general\n", "the size of the matrix is missing"),
    ],
)
def test_invalid_matrices_are_refused(tmp_path: Path, text: str, told: str) -> None:
    with pytest.raises(InputError, match=told):
        market(tmp_path, text)
