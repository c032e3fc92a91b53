"""Model source: code that a results folder names is imported only if the user has run it before."""

import json
import os
import shutil
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from accord.core.errors import InputError
from accord.experiments import Result, resume, sweep
from accord.experiments.user_code.loading import find_known_model
from accord.experiments.user_code.model_source import ModelSource

STRIKE = "\nopen({!r}, 'w').close()\n"


@pytest.fixture
def folder(tmp_path: Path, walks_file: Path) -> Path:
    """Return a results folder whose model this process has not imported."""
    (tmp_path / "project").mkdir()
    (tmp_path / "project" / "mine.py").write_text(walks_file.read_text())
    sweep(f"{tmp_path}/project/mine.py:Walk", {"length": 3}, replicates=2, out=tmp_path / "project" / "out")
    forget(tmp_path / "project" / "out")
    return tmp_path / "project" / "out"


def forget(folder: Path) -> None:
    """Forget the imported model, as in a new process."""
    model: Any = find_known_model(Result.open(folder).model)
    del sys.modules[model.__module__]


def test_the_unchanged_model_of_the_user_is_found_again(folder: Path) -> None:
    manifest = json.loads((folder / "manifest.json").read_text())
    assert manifest["plan"]["model"] == "../mine.py:Walk"
    (copy,) = (folder / "files").glob("*/mine.py")
    assert copy.read_text() == (folder.parent / "mine.py").read_text()
    moved = folder.parent.rename(folder.parent.with_name("moved")) / "out"
    assert Result.open(moved).replay(0).clock == 3
    forget(moved)
    (moved / "runs-00000.parquet").unlink()
    assert resume(moved).counts == {"ok": 2}


@pytest.mark.parametrize("use", [resume, lambda folder: Result.open(folder).replay(0)])
def test_changed_code_is_not_imported_unasked(
    folder: Path, use: Callable[[Path], Any], monkeypatch: pytest.MonkeyPatch
) -> None:
    mine = folder.parent / "mine.py"
    mine.write_text(mine.read_text() + STRIKE.format(str(folder / "struck")))
    with pytest.raises(InputError, match=r"has changed since the sweep; .* --model .*mine.py is a copy"):
        use(folder)
    assert not (folder / "struck").exists()
    monkeypatch.setenv("XDG_CONFIG_HOME", str(folder / "another"))
    mine.unlink()
    with pytest.raises(InputError, match=r"which is missing; .* --model .*files/\w+/mine.py:Walk"):
        use(folder)
    (copy,) = (folder / "files").glob("*/mine.py")
    assert Result.open(folder).replay(0, f"{copy}:Walk").clock == 3
    use(folder)  # the user has now run the copy


@pytest.mark.parametrize("old", [False, True])
def test_code_of_another_user_is_not_imported_unasked(
    folder: Path, monkeypatch: pytest.MonkeyPatch, tmp_path: Path, old: bool
) -> None:
    monkeypatch.setenv("XDG_CONFIG_HOME", str(tmp_path / "another"))
    path = folder / "manifest.json"
    manifest = json.loads(path.read_text())
    if old:  # as in earlier versions
        del manifest["source"]
        manifest["plan"]["model"] = f"{folder.parent / 'mine.py'}:Walk"
        path.write_text(json.dumps(manifest))
    with pytest.raises(InputError, match=r"which you have not run in this place before; if you trust"):
        resume(folder)
    assert find_known_model(Result.open(folder).model) is None
    assert resume(folder, model=f"{folder.parent}/mine.py:Walk").counts == {"ok": 2}
    forget(folder)
    assert resume(folder).counts == {"ok": 2}


def test_a_model_with_other_files_must_stay_in_its_place(
    tmp_path: Path, walks_file: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    first = tmp_path / "first"
    (first / "package_of_mine").mkdir(parents=True)
    (first / "package_of_mine" / "__init__.py").write_text("from .inner import X\n")
    (first / "package_of_mine" / "inner.py").write_text("import os, numpy\nX = 1\n")
    (first / "mine.py").write_text("from package_of_mine import X\n" + walks_file.read_text())
    source = ModelSource.of(f"{first}/mine.py:Walk")
    assert [*source.checksums] == ["mine.py", "package_of_mine/__init__.py", "package_of_mine/inner.py"]
    assert "package_of_mine" not in sys.modules
    source.remember()
    assert ModelSource.of(f"{first}/mine.py:Walk").is_remembered()
    shutil.copytree(first, tmp_path / "second")
    assert not ModelSource.of(f"{tmp_path}/second/mine.py:Walk").is_remembered()
    (first / "package_of_mine" / "inner.py").write_text("X = 2\n")
    assert not ModelSource.of(f"{first}/mine.py:Walk").is_remembered()

    monkeypatch.syspath_prepend(first)
    inner = ModelSource.of("package_of_mine.inner:Walk")
    assert [*inner.checksums] == ["package_of_mine/__init__.py", "package_of_mine/inner.py"]
    assert "package_of_mine" not in sys.modules


@pytest.mark.parametrize("address", ["os:Bomb", "no_such_module:Bomb", "gone.py:Bomb"])
def test_modules_that_a_folder_names_are_not_imported(tmp_path: Path, address: str) -> None:
    sweep("averaging", {"network": "petersen", "max_steps": 3}, out=tmp_path)
    path = tmp_path / "manifest.json"
    manifest = json.loads(path.read_text())
    manifest["plan"]["model"] = address
    path.write_text(json.dumps(manifest))
    with pytest.raises(InputError, match="which you have not run in this place before"):
        resume(tmp_path)


def test_a_sweep_needs_no_configuration_folder(
    walk: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "file").touch()
    monkeypatch.setenv("XDG_CONFIG_HOME", os.fspath(tmp_path / "file"))
    assert sweep(walk, {"length": 3}, out=tmp_path / "out").counts == {"ok": 1}


def test_the_chosen_configuration_folder_applies_on_all_systems(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(
        "accord.experiments.user_code.model_source.get_app_dir", lambda name: tmp_path / "AppData" / name
    )
    monkeypatch.setenv("XDG_CONFIG_HOME", str(tmp_path / "chosen"))
    (tmp_path / "mine.py").write_text("class Mine: ...")
    ModelSource.of(f"{tmp_path}/mine.py:Mine").remember()
    assert list(tmp_path.rglob("models.txt")) == [tmp_path / "chosen" / "accord" / "models.txt"]

    (tmp_path / "chosen").rename(tmp_path / "AppData")  # where earlier versions kept the list
    assert ModelSource.of(f"{tmp_path}/mine.py:Mine").is_remembered()


def test_a_new_import_is_found_although_the_file_has_its_old_size_and_time(tmp_path):
    for name in ("rents", "wages"):
        (tmp_path / f"{name}.py").touch()
    for name in ("rents", "wages"):
        (tmp_path / "mine.py").write_text(f"import {name}")
        os.utime(tmp_path / "mine.py", (1, 1))
        assert set(ModelSource.of(f"{tmp_path}/mine.py:Town").files) == {"mine.py", f"{name}.py"}
