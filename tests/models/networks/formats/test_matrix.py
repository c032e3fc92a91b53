"""Matrices in binary files. `test_files.py` tests what can be wrong with them."""

import zipfile
from pathlib import Path

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models.networks.files import read
from accord.models.networks.formats import matrix
from scipy.sparse import csr_array, save_npz

TRIANGLE = np.ones((3, 3)) - np.eye(3)


def test_the_three_ways_to_write_a_matrix_give_one_network(tmp_path: Path) -> None:
    np.save(tmp_path / "a.npy", TRIANGLE)
    np.savez(tmp_path / "b.npz", adjacency=TRIANGLE)
    save_npz(tmp_path / "c.npz", csr_array(TRIANGLE))
    networks = [
        matrix.read(tmp_path / "a.npy"),
        *(matrix.read(tmp_path / each) for each in ("b.npz", "c.npz")),
    ]
    assert all((each.n, each.m) == (3, 3) for each in networks)
    assert networks[0] == networks[1] == networks[2]


def test_weights_are_read_or_left(tmp_path: Path) -> None:
    np.save(tmp_path / "a.npy", 4 * TRIANGLE)
    save_npz(tmp_path / "b.npz", csr_array(4 * TRIANGLE))
    for path in (str(tmp_path / "a.npy"), str(tmp_path / "b.npz")):
        assert read(path).edge_list[2].tolist() == [4, 4, 4]
        assert read(path, weight=None).edge_weights is None


def test_nothing_is_unpickled(tmp_path: Path) -> None:
    np.save(tmp_path / "a.npy", np.array([{}], dtype=object), allow_pickle=True)
    with pytest.raises(InputError, match=r"not a valid \.npy file of numbers"):
        matrix.read(tmp_path / "a.npy")


def test_an_archive_that_unpacks_to_too_much(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    np.savez_compressed(tmp_path / "bomb.npz", np.zeros((400, 400)))
    with zipfile.ZipFile(tmp_path / "bomb.npz") as archive:
        assert archive.infolist()[0].compress_size < 10_000
    monkeypatch.setattr(matrix, "ARRAY_BYTES", 10_000)
    with pytest.raises(InputError, match="bytes exceeds the limit of 1e"):
        matrix.read(tmp_path / "bomb.npz")


def test_a_matrix_that_is_not_symmetric_has_arcs_from_row_to_column(tmp_path: Path) -> None:
    np.save(tmp_path / "a.npy", np.array([[0, 2.0, 0], [0, 0, 1], [0, 0, 0]]))
    network = matrix.read(tmp_path / "a.npy")
    assert network.directed
    assert [each.tolist() for each in network.edge_list] == [[0, 1], [1, 2], [2, 1]]
    with pytest.raises(InputError, match="use a symmetric matrix"):
        matrix.read(tmp_path / "a.npy", directed=False)
