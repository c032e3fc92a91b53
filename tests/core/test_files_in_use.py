"""Files that another program holds open. The tests imitate the errors of Windows, so that they run on all systems."""

import builtins
import errno
import io
import os
from math import inf
from pathlib import Path
from types import SimpleNamespace

import pytest
from accord import sweep
from accord.__main__ import main
from accord.core import files_in_use, whole_files
from accord.core.errors import InputError
from accord.experiments import bundle, compare, verify

SETTINGS = {"network": "petersen", "max_steps": 3, "traitors": [0, 1]}
IN_USE = "is open in another program"


@pytest.fixture(autouse=True)
def pauses(tmp_path, monkeypatch):
    """Work in an empty folder, and list the pauses instead of waiting."""
    monkeypatch.chdir(tmp_path)
    seconds = []
    monkeypatch.setattr(files_in_use, "sleep", seconds.append)
    return seconds


@pytest.fixture
def held(monkeypatch):
    """Return a dict that says how many more attempts to change each path fail."""
    refusals = {}

    def is_refused(path):
        name = Path(path).as_posix() if isinstance(path, str | Path) else None
        if not refusals.get(name):
            return False
        refusals[name] -= 1
        return True

    def guard_change(change):
        def attempt(source, *targets, **options):
            if any(map(is_refused, (source, *targets))):
                error = PermissionError(errno.EACCES, "Access is denied", source, None, *targets)
                error.winerror = 5 if targets else 32
                raise error
            return change(source, *targets, **options)

        return attempt

    def open_file(path, mode="r", *arguments, _open=open, **options):
        if "r" not in mode and is_refused(path):
            raise PermissionError(errno.EACCES, "Permission denied", path)
        return _open(path, mode, *arguments, **options)

    for name in ("replace", "rename", "unlink"):
        monkeypatch.setattr(os, name, guard_change(getattr(os, name)))
    for module in (io, builtins):
        monkeypatch.setattr(module, "open", open_file)
    monkeypatch.setattr(files_in_use, "sys", SimpleNamespace(platform="win32"))
    return refusals


def run_command(*words):
    with pytest.raises(SystemExit) as end:
        main(list(words))
    return end.value.code or 0


def hold_all_files_briefly(held):
    held.update({file.as_posix(): 2 for file in Path().rglob("[!.]*") if file.is_file()})


def test_a_sweep_waits_for_a_virus_scanner(held):
    sweep("averaging", SETTINGS, out="out")
    hold_all_files_briefly(held)
    assert sweep("averaging", SETTINGS, replicates=2, out="out").counts == {"ok": 4}
    assert held["out/runs-00000.parquet"] == held["out/manifest.json"] == 0
    assert verify("out") == []


@pytest.mark.parametrize("name", ["runs-00000.parquet", "manifest.json"])
def test_a_sweep_names_an_open_file_and_continues_later(held, pauses, name):
    sweep("averaging", SETTINGS, seed=1, out="out")
    held[f"out/{name}"] = inf
    with pytest.raises(InputError, match=f"^out.{name}: this file {IN_USE}"):
        sweep("averaging", SETTINGS, seed=1, replicates=2, out="out")
    assert sum(pauses) == pytest.approx(3)

    held.clear()
    continued = sweep("averaging", SETTINGS, seed=1, replicates=2, out="out")
    assert compare(continued, sweep("averaging", SETTINGS, seed=1, replicates=2)).empty


def test_overwriting_names_an_open_folder(held):
    sweep("averaging", SETTINGS, seed=1, out="out")
    held["out"] = inf
    with pytest.raises(InputError, match=f"out: this folder, or a file in it, {IN_USE}"):
        sweep("averaging", SETTINGS, seed=2, out="out", overwrite=True)
    held["out"] = 2
    assert sweep("averaging", SETTINGS, seed=2, out="out", overwrite=True).counts == {"ok": 2}


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures", "no_suggestions")
def test_a_report_waits_for_its_files_and_names_an_open_one(held, capsys):
    sweep("averaging", SETTINGS, out="out")
    assert run_command("plot", "out", "--workers", "1") == 0
    hold_all_files_briefly(held)
    assert run_command("plot", "out", "--workers", "1") == 0

    for pattern in ("report.html", "tables/*.csv", "figures/*.pdf"):
        file = min(Path("out").glob(pattern))
        held[file.as_posix()] = inf
        assert run_command("plot", "out", "--workers", "1") == 2
        assert f"accord: {file}: this file {IN_USE}" in capsys.readouterr().err
        held.clear()


def test_a_bundle_waits_for_the_scanner_of_its_draft(held, pauses, monkeypatch):
    sweep("averaging", SETTINGS, out="out")
    monkeypatch.setattr(whole_files, "token_hex", lambda _: "0")

    def hold_draft(_):
        held[".accord-0.tmp"] = 2

    monkeypatch.setattr(os, "fsync", hold_draft)
    assert bundle("out", "out.zip").is_file()
    assert len(pauses) == 2


@pytest.mark.parametrize(("platform", "name"), [("linux", "old.txt"), ("win32", "new.txt"), ("win32", ".")])
def test_a_missing_permission_is_not_blamed_on_another_program(monkeypatch, platform, name):
    Path("old.txt").touch()
    monkeypatch.setattr(files_in_use, "sys", SimpleNamespace(platform=platform))
    assert files_in_use.find_file_in_use(PermissionError(errno.EACCES, "Permission denied", name)) is None
