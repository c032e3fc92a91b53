"""Folders of 0.4.0 whose Mesa model did not receive the seed in `model_seed`."""

import tarfile
import warnings
from pathlib import Path

import pytest
from accord import sweep
from accord.experiments import Result


@pytest.fixture
def model(tmp_path: Path) -> str:
    with tarfile.open(Path(__file__).with_name("released_040_seeds.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            (tmp_path / member.name).parent.mkdir(exist_ok=True, parents=True)
            (tmp_path / member.name).write_bytes(archive.extractfile(member).read())
    return f"{tmp_path / 'plots_of_land.py'}:Land"


def test_released_folders_grow_and_warn_if_mesa_had_another_seed(
    model: str, tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    for habit in ("passes", "drops", "fixes", "derives"):
        caplog.clear()
        old = Result.open(tmp_path / habit).runs["x"]
        factors = {"habit": habit, "max_steps": 1}
        with warnings.catch_warnings(record=True, action="always") as issued:
            grown = sweep(model, factors, replicates=4, seed=1, record=(), out=tmp_path / habit)

        assert grown.runs["x"][:2].equals(old)
        assert ("before the correction mesa-seeds" in caplog.text) == (habit != "passes")
        assert any("share the seed 42" in str(warning.message) for warning in issued) == (habit == "fixes")


def test_a_folder_whose_runs_cannot_be_repeated_names_the_correction(
    model: str, tmp_path: Path, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("accord.experiments.user_code.repeats._SECONDS", -1)
    monkeypatch.setattr("accord.experiments.user_code.repeats._LONGEST", -1)
    with warnings.catch_warnings(action="ignore"):  # another version of Python has other checksums
        sweep(model, habit="drops", max_steps=1, replicates=4, seed=1, record=(), out=tmp_path / "drops")
    assert "mesa-seeds, which accord cannot repeat because they take too long" in caplog.text
