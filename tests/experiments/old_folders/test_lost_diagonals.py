"""Folders in which version 0.12.0 dropped the diagonal of a symmetric matrix. Each has one run with the seed 1."""

import tarfile
from pathlib import Path

import numpy as np
import pytest
from accord import InputError, Result, resume, sweep
from accord.experiments.past_faults.corrections import CORRECTIONS
from accord.models import Averaging

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")

CORRECTION = CORRECTIONS["matrix-diagonal"]
MATRIX = np.array([[50.0, 2, 3], [2, 5, 4], [3, 4, 1]])  # trade.csv has the same entries
UNAFFECTED = {
    "unused-diagonal": {"network": "trade.csv"},
    "unit-diagonal": {"network": "ones.csv", "weights": "uniform"},
    "listed-loops": {"network": "loops.csv", "weights": "trust"},
    "array-metropolis": {"network": [MATRIX]},
}


@pytest.fixture(autouse=True)
def released(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_0120_matrices.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())


def run_sweep(name, factors, replicates):
    return sweep("averaging", factors, replicates=replicates, seed=1, record=(), out=name)


def test_a_folder_whose_weights_use_the_diagonal_of_a_file_opens_but_does_not_grow(caplog):
    assert len(Result.open("matrix-diagonal").runs) == 1
    assert f"matrix-diagonal: {CORRECTION.meaning}" in caplog.text
    with pytest.raises(InputError, match=CORRECTION.meaning):
        run_sweep("matrix-diagonal", {"network": "trade.csv", "weights": "trust"}, 2)


@pytest.mark.parametrize("replicates", [1, 2])
def test_the_same_call_with_an_array_names_the_correction(replicates):
    with pytest.raises(InputError, match=CORRECTION.meaning):
        run_sweep("array-trust", {"network": [MATRIX], "weights": "trust"}, replicates)


@pytest.mark.heavy_except("array-metropolis")
@pytest.mark.parametrize("name", UNAFFECTED)
def test_a_folder_that_did_not_use_the_diagonal_repeats_and_grows(name, caplog):
    first = Result.open(name).runs
    assert run_sweep(name, UNAFFECTED[name], 1).runs.equals(first)
    assert len(run_sweep(name, UNAFFECTED[name], 2).runs) == 2
    assert len(resume(name).runs) == 2
    assert "corrected" not in caplog.text


def test_a_new_folder_tells_two_diagonals_apart():
    run_sweep("new", {"network": [MATRIX - np.diag(MATRIX.diagonal())], "weights": "trust"}, 1)
    with pytest.raises(InputError):
        run_sweep("new", {"network": [MATRIX], "weights": "trust"}, 1)


@pytest.mark.parametrize(
    ("settings", "is_concerned"),
    [
        ({"network": "trade.csv", "weights": "uniform"}, True),
        ({"network": "ones.csv", "weights": "trust"}, True),
        ({"network": "shuffled(of=trade.csv)", "weights": "trust"}, True),
        ({"network": "trade.csv", "rule": "voter"}, True),
        ({"network": "ones.csv", "rule": "voter"}, False),
        ({"network": "trade.csv", "weights": "trust", "rule": "median"}, False),
        ({"network": "file(path=trade.csv, weight=none)", "weights": "trust"}, False),
        ({"network": "file(path=trade.csv, directed=true)", "weights": "trust"}, False),
    ],
)
def test_the_correction_concerns_only_settings_that_use_the_diagonal(settings, is_concerned):
    assert CORRECTION.concerns(Averaging.Scenario(**settings)) == is_concerned


def test_directions_stay_part_of_a_matrix_with_a_diagonal_as_in_old_folders():
    result = run_sweep("new", {"network": [MATRIX], "network.directed": True, "weights": "trust"}, 1)
    assert "network.directed" not in result.manifest["identity"]["factors"]
