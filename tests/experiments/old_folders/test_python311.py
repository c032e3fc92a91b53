"""What accord 0.15.0 stored on Python 3.11 can be used. `test_archives.py` checks the values of its folders."""

import shutil
from pathlib import Path

import pytest
from accord import Result, compare, resume, verify
from accord.agents import SettingWarning
from accord.experiments import VersionWarning, read_run

from .archives import unpack_archive

AS_RECORDED = r"made with Python 3\.11.*it ended as recorded"


@pytest.fixture(autouse=True)
def _unpacked_archive(_empty_working_directory):
    unpack_archive("0150_python311")


def test_a_bundle_has_the_runs_of_its_folder():
    shutil.unpack_archive("market.zip", "unpacked")
    assert verify("unpacked/market") == []
    assert compare("unpacked/market", "market").empty
    assert len(Result.open("unpacked/market").runs) == 2


@pytest.mark.parametrize(
    ("folder", "model"), [("market", None), ("talk", None), ("unfinished", "farm.py:Farm")]
)
def test_a_run_replays_as_recorded_without_a_language_server(folder, model):
    with pytest.warns(VersionWarning, match=AS_RECORDED):
        Result.open(folder, model).replay(0)


def test_a_run_file_replays_as_recorded():
    with pytest.warns(VersionWarning, match=AS_RECORDED):
        read_run(Path("run.json"))


@pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")
def test_an_unfinished_sweep_of_a_mesa_model_continues_within_its_revision(monkeypatch):
    for module in ("storage.revisions", "maintenance.claiming", "maintenance.growing"):
        monkeypatch.setattr(f"accord.experiments.{module}.REVISION", 6)
    before = Result.open("unfinished").steps["crop"].tolist()
    with pytest.warns(SettingWarning, match="another version of Python wrote it"):
        result = resume("unfinished", model="farm.py:Farm", workers=1)
    assert result.runs["status"].tolist() == ["ok", "ok"]
    assert result.steps["crop"].tolist() == [*before, *(2 * crop for crop in before)]
