"""Bundles: another user can open, repeat and continue the results, without the files of the author."""

import json
import shutil
import warnings
from collections.abc import Iterator
from hashlib import sha256
from pathlib import Path
from zipfile import ZipFile

import pyarrow.parquet as pq
import pytest
from accord.core.errors import InputError
from accord.core.user_classes import OWN
from accord.experiments import Result, bundle, read_run, resume, sweep, verify, write_run
from accord.experiments.designs.own_levels import import_classes_and_rename_levels
from accord.experiments.recording.store import Store
from accord.experiments.sharing import bundling as module
from accord.experiments.user_code.model_source import locate_source_copies
from accord.models import Generals

from ..user_code.test_own_parts import RULE, forget

SECRET = "alice's secret project"
RING = "source,target\n" + "".join(f"{node},{(node + 1) % 6}\n" for node in range(6))


@pytest.fixture
def home(tmp_path: Path) -> Iterator[Path]:
    """Return the author's folder, with a network and a rule. Afterwards, forget the rule."""
    home = tmp_path / SECRET
    home.mkdir()
    (home / "ring.csv").write_text(RING)
    (home / "mine.py").write_text(RULE)
    yield home
    forget()


def unpacked(archive: Path, place: Path) -> Path:
    with ZipFile(archive) as file:
        file.extractall(place)
    (folder,) = place.iterdir()
    return folder


def texts(folder: Path) -> str:
    """Return the content of all files, with that of tables as text."""
    tables = [pq.read_table(path).to_pylist() for path in folder.rglob("*.parquet")]
    return "".join(
        [*map(str, tables), *(path.read_text("latin-1") for path in folder.rglob("*.*") if path.is_file())]
    )


@pytest.mark.heavy
def test_another_user_can_continue_without_the_files_of_the_author(
    home: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    rule = import_classes_and_rename_levels("mine.py:Midrange", home)
    factors = {"network": [str(home / "ring.csv"), "petersen"], "rule": ["linear", rule], "max_steps": 5}
    made = sweep("averaging", factors, replicates=2, out=home / "out")
    model = Generals(network=factors["network"][0], relay=True, protocol="bracha", rng=1).run()
    write_run(model, home / "out" / "shrunk" / "1.json")
    report = "{}out, '{}a.csv', {}b.csv, 1/2 and [a link](https://doi.org/10.1/2)"
    (home / "out" / "report.md").write_text(report.format(f"{home}/", "/srv/big disk/", "/srv/disk/"))
    (home / "out" / "diary.txt").write_text("private")
    before = {path: path.read_bytes() for path in (home / "out").rglob("*") if path.is_file()}
    archive = bundle(home / "out")
    assert archive == home / "out.zip"
    assert {path: path.read_bytes() for path in (home / "out").rglob("*") if path.is_file()} == before

    folder = unpacked(archive, tmp_path / "other")
    frame = made.runs
    shutil.rmtree(home)
    forget()
    monkeypatch.setenv("XDG_CONFIG_HOME", str(tmp_path / "another"))
    monkeypatch.chdir(folder)
    assert SECRET not in texts(folder)
    assert str(tmp_path) not in texts(folder)
    assert not (folder / "diary.txt").exists()
    assert (folder / "report.md").read_text() == report.format("", "", "")
    assert verify(folder) == []
    assert read_run(folder / "shrunk" / "1.json").verdict == model.verdict
    result = Result.open(folder)
    assert result.to_pandas()["network"].cat.categories.tolist() == ["ring.csv", "petersen"]
    assert result.runs["value"].equals(frame["value"])
    with pytest.raises(InputError, match=r"not run in this place before; .*: accord show ") as told:
        result.replay(2)
    assert result.replay(0).network.n == 6  # this run has only built-in parts
    assert not OWN
    import_classes_and_rename_levels(str(told.value).rpartition("accord show ")[2])
    with warnings.catch_warnings():
        warnings.simplefilter("error")  # the versions are the same
        assert result.replay(2).network.n == 6
    (folder / "runs-00000.parquet").unlink()
    assert resume(folder).runs["value"].equals(frame["value"])


@pytest.mark.heavy
def test_the_archive_has_the_model_and_no_paths_in_tracebacks(
    walks_file: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    shutil.copy(walks_file, tmp_path / "mine.py")
    monkeypatch.setattr(Store, "_roll", lambda self: None)  # as if the process had been killed
    sweep(f"{tmp_path}/mine.py:Walk", {"trouble": ["none", "raise"]}, replicates=2, out=tmp_path / "out")
    monkeypatch.undo()
    assert (tmp_path / "out" / "journal-00000").exists()
    folder = unpacked(bundle(tmp_path / "out", tmp_path / "new" / "data.zip"), tmp_path / "other")
    assert folder.name == "out"
    (tmp_path / "mine.py").unlink()
    assert str(tmp_path) not in texts(folder)
    result = Result.open(folder)
    assert result.counts == {"ok": 3, "failed": 1}
    assert 'File "mine.py", line ' in result.failed["traceback"].iloc[0]
    assert Path(result.model).is_relative_to(folder / "files")
    assert result.replay(0, result.model).clock == 3


def test_nothing_is_written_if_something_is_wrong(home: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def stopped(*_: object) -> str:
        raise KeyboardInterrupt

    out = home / "out"
    sweep("averaging", {"network": str(home / "ring.csv"), "max_steps": 2}, out=out)
    with pytest.raises(InputError, match=r"an archive must end in .zip; use .*out.zip"):
        bundle(out, home / "out.tar")
    with monkeypatch.context() as patch:
        patch.setattr(module, "format_constraints", stopped)
        with pytest.raises(KeyboardInterrupt):
            bundle(out)
    (copy,) = out.glob("files/*/ring.csv")
    content = copy.read_bytes()
    copy.write_text("")
    (home / "ring.csv").unlink()
    with pytest.raises(
        InputError, match=r"ring.csv has changed or is missing, and .* no copy of it; restore the file"
    ):
        bundle(out)
    copy.write_bytes(content)
    (out / "steps-00000.parquet").write_text("")
    with pytest.raises(InputError, match=r"steps-00000.parquet is damaged; repair it with accord resume"):
        bundle(out)
    assert not [*home.glob("*.zip*")]
    (home / "out.zip").write_text("mine")
    with pytest.raises(InputError, match=r"out.zip already exists; delete it, or give another file"):
        bundle(out)
    assert (home / "out.zip").read_text() == "mine"


def test_a_folder_of_unknown_origin_cannot_add_other_files(walks_file: Path, tmp_path: Path) -> None:
    (tmp_path / "diary.txt").write_text("private")
    out = tmp_path / "out"
    sweep(f"{walks_file}:Walk", {}, out=out)
    manifest = json.loads((out / "manifest.json").read_text())
    manifest["source"]["../../../diary.txt"] = sha256(b"private").hexdigest()
    (out / "manifest.json").write_text(json.dumps(manifest))
    (code,) = (out / "files").iterdir()
    code.rename(locate_source_copies(out, manifest["source"]))
    with pytest.raises(InputError, match=r"walks.py:Walk has changed or is missing"):
        bundle(out)


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures", "no_suggestions")
def test_the_report_of_a_smaller_sweep_gets_a_warning(
    tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    point, folder = {"network": "petersen", "max_steps": 2}, tmp_path / "grown"
    sweep("averaging", point, out=folder).report()
    result = sweep("averaging", point, replicates=3, out=folder)
    bundle(folder)
    assert "report.md describes only 1 of the 3 runs" in caplog.text
    caplog.clear()
    result.report()
    bundle(folder, tmp_path / "again.zip")
    assert "report.md" not in caplog.text


@pytest.mark.parametrize("separator", ["/", "\\", "\\\\"])
def test_the_authors_folders_are_removed_with_any_separator(
    home: Path, tmp_path: Path, separator: str
) -> None:
    sweep("averaging", {"network": "petersen", "max_steps": 2}, out=home / "out")
    text = f"{home.as_posix()}/a.csv, 'C:/Users/Ann Lee/b.csv' and D:/private/c.csv"
    (home / "out" / "report.md").write_text(text.replace("/", separator))
    folder = unpacked(bundle(home / "out"), tmp_path / "other")
    assert (folder / "report.md").read_text() == "a.csv, 'b.csv' and c.csv"
