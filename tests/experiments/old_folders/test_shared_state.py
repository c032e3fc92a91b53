"""Folders of 0.3.0 whose runs shared a level, or drew the same numbers from `random` and `self.random`."""

import shutil
import sys
import tarfile
import time
from contextlib import nullcontext
from pathlib import Path
from typing import Any

import pytest
from accord import InputError, sweep
from accord.agents import SettingWarning
from accord.experiments import Result
from accord.experiments.past_faults.corrections import CORRECTIONS

SWEEPS = {  # of the model in towns.py, which the archive contains
    "own-levels": {"habit": "doubles"},
    "own-streams": {"habit": "draws-twice"},
    "marks": {"habit": "marks"},
    "draws-own": {"habit": "draws-own"},
    "draws-global": {"habit": "draws-global"},
}


def town_sweep(name: str, replicates: int, code: Path, out: Path | None = None) -> Result:
    factors = {**SWEEPS[name], "max_steps": 1}
    return sweep(f"{code}:Town", factors, replicates=replicates, seed=1, record=(), out=out)


@pytest.fixture(scope="module")
def released(tmp_path_factory: Any) -> Path:
    folder: Path = tmp_path_factory.mktemp("released")
    with tarfile.open(Path(__file__).with_name("released_49274ff7_shared.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            (folder / member.name).parent.mkdir(exist_ok=True, parents=True)
            (folder / member.name).write_bytes(archive.extractfile(member).read())
    shutil.copy(next(folder.glob("marks/files/*/towns.py")), folder)
    return folder


@pytest.mark.filterwarnings("ignore:.*an earlier version of accord")
@pytest.mark.filterwarnings("ignore:The use of the `seed` keyword:FutureWarning")  # by the archived model
@pytest.mark.parametrize("name", SWEEPS)
def test_a_released_folder_grows_unless_its_runs_were_wrong(
    released: Path, name: str, caplog: pytest.LogCaptureFixture
) -> None:
    code, folder = released / "towns.py", released / name
    old, new = Result.open(folder).runs["x"], town_sweep(name, 2, code).runs["x"]
    assert old.equals(new) == (name in ("marks", "draws-own"))
    if name in CORRECTIONS:
        with pytest.raises(InputError, match=CORRECTIONS[name].meaning):
            town_sweep(name, 3, code, folder)
    else:
        differs = pytest.warns(SettingWarning, match="a repeated run gives different results")
        with differs if name == "draws-global" else nullcontext():
            assert town_sweep(name, 3, code, folder).runs["x"][:2].equals(old)
        assert ("own-streams" in caplog.text) == (name == "draws-global")


@pytest.mark.skipif(sys.platform == "win32", reason="Windows cannot interrupt a run")
def test_the_examination_is_interrupted_and_leaves_out_edited_code(
    released: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    folder = shutil.copytree(released / "own-levels", tmp_path / "out")
    code = Path(shutil.copy(released / "towns.py", tmp_path))
    monkeypatch.setattr("accord.experiments.user_code.repeats._STOP", 0.05)
    monkeypatch.setattr("accord.experiments.designs.plan.Plan.start", lambda *_: time.sleep(60))
    monkeypatch.setattr(
        "accord.experiments.folders.store.check_user_code_unchanged", lambda *_, **__: sys.exit()
    )
    for edit in ("", "# edited\n"):
        caplog.clear()
        code.write_text(code.read_text() + edit)
        with pytest.raises(SystemExit):
            town_sweep("own-levels", 3, code, folder)
        assert ("cannot repeat because they now take too long" in caplog.text) == (not edit)
