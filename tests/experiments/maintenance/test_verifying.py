"""Verifying: damaged, missing and duplicated shards are found, and their runs are repeated."""

import json
import shutil
import subprocess
from pathlib import Path
from typing import Any
from zipfile import ZipFile

import networkx as nx
import numpy as np
import pytest
from accord.core.errors import InputError
from accord.experiments import Result, bundle, merge, resume, sweep, verify
from accord.experiments.folders.journal import read_journal
from accord.experiments.maintenance import mending, verifying
from accord.experiments.recording import store
from accord.experiments.storage.manifest import read_manifest_and_layout, write_manifest

from ...systems import abandon_store

RUNS = 9


@pytest.fixture
def folder(walk: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Return a folder with three shards."""
    monkeypatch.setattr(store, "_SHARD_RUNS", 3)
    sweep(walk, {}, replicates=RUNS, out=tmp_path / "out")
    return tmp_path / "out"


def flip(path: Path, place: int) -> None:
    content = bytearray(path.read_bytes())
    content[place // 8] ^= 1 << place % 8
    path.write_bytes(content)


def problems(folder: Path) -> list[tuple[str, str]]:
    return [(each.problem, each.file) for each in verify(folder)]


def same(one: Result, ends: list[float]) -> bool:
    return (
        one.counts == {"ok": RUNS} and one.runs["end"].tolist() == ends and one.steps["run"].nunique() == RUNS
    )


@pytest.mark.skipif(not shutil.which("sha256sum"), reason="the test needs the program sha256sum")
def test_the_checksums_have_the_format_of_sha256sum(folder: Path) -> None:
    assert problems(folder) == []
    found = subprocess.run(["sha256sum", "-c", "checksums.txt"], cwd=folder, capture_output=True, check=False)
    assert found.returncode == 0
    assert found.stdout.count(b": OK") == 6


def test_an_unfinished_sweep_has_no_fault_but_says_what_it_lacks(walk, tmp_path, caplog):
    folder = tmp_path / "out"
    sweep(walk, {}, replicates=RUNS, out=folder, part="1/3")
    merge(folder)
    caplog.clear()
    assert verify(folder) == []
    assert "is unfinished, and lacks 6 of its runs; accord resume" in caplog.text

    resume(folder)
    caplog.clear()
    assert verify(folder) == []
    assert "unfinished" not in caplog.text


def test_each_flipped_bit_is_found(folder: Path) -> None:
    path = folder / "steps-00001.parquet"
    whole = path.read_bytes()
    for place in np.random.default_rng(0).integers(8 * len(whole), size=20).tolist():
        flip(path, place)
        assert problems(folder) == [("damaged", path.name)]
        path.write_bytes(whole)
    assert problems(folder) == []


def test_resume_repeats_the_runs_of_faulty_shards(folder: Path) -> None:
    ends = Result.open(folder).runs["end"].tolist()
    flip(folder / "runs-00000.parquet", 801)
    (folder / "steps-00001.parquet").unlink()
    shutil.copy(folder / "runs-00002.parquet", folder / "runs-00003.parquet")
    expected = [
        ("damaged", "runs-00000.parquet"),
        ("missing", "steps-00001.parquet"),
        ("duplicated", "runs-00003.parquet"),
    ]
    assert problems(folder) == expected
    assert "duplicated  runs-00003.parquet" in str(verify(folder)[2])
    assert same(resume(folder), ends)
    assert problems(folder) == []


def test_a_shard_that_is_missing_completely_is_reported(folder: Path) -> None:
    ends = Result.open(folder).runs["end"].tolist()
    for path in folder.glob("*-00001.parquet"):
        path.unlink()
    assert problems(folder) == [("missing", "runs-00001.parquet")]
    assert Result.open(folder).counts == {"ok": 6, "missing": 3}
    assert same(resume(folder), ends)


def test_a_copied_shard_does_not_count_twice(folder: Path) -> None:
    shutil.copy(folder / "runs-00000.parquet", folder / "runs-00007.parquet")
    for use in (lambda result: result.runs, lambda result: result.counts):
        with pytest.raises(InputError, match=r"has some runs twice.*accord resume removes it"):
            use(Result.open(folder))


def test_results_without_checksums_are_valid(folder: Path) -> None:
    ends = Result.open(folder).runs["end"].tolist()
    (folder / "checksums.txt").unlink()  # as in earlier versions
    assert problems(folder) == []
    (folder / "runs-00001.parquet").write_bytes(b"PAR1")
    assert problems(folder) == [("damaged", "runs-00001.parquet")]
    assert same(resume(folder), ends)


FRAGILE = """
from pathlib import Path
from accord.models.agreement import AgreementModel
from accord.models.scenario import Scenario

class Fragile(AgreementModel):
    class Scenario(Scenario):
        pass
    def setup(self):
        if self.seed.replicate == 1 and not Path({!r}).exists():
            raise OSError("the disk is away")
    def advance(self): self.running = False
    def judge(self): return []
    def outcome(self): return {{}}
"""


def test_unsuccessful_runs_can_be_repeated(tmp_path: Path) -> None:
    (tmp_path / "fragile.py").write_text(FRAGILE.format(str(tmp_path / "disk")))
    out = tmp_path / "out"
    assert sweep(f"{tmp_path}/fragile.py:Fragile", {}, replicates=3, out=out).counts == {"ok": 2, "failed": 1}
    (tmp_path / "disk").touch()
    assert resume(out, retry="timeout").counts == {"ok": 2, "failed": 1}
    again = resume(out, retry=["failed", "crashed"])
    assert again.counts == {"ok": 3}
    assert again.computed_by(1) == again.sessions[2]
    assert verify(out) == []
    with pytest.raises(
        InputError,
        match=r"unknown status to retry 'ok'; .*crashed, failed, filtered, invalid, refused, timeout",
    ):
        resume(out, retry=["ok"])


@pytest.fixture
def killed(walk: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Return the folder of a sweep that was killed when all runs were finished, and in the journal."""
    with monkeypatch.context() as patch:
        patch.setattr(store.Store, "close", abandon_store)
        sweep(walk, {"drift": range(RUNS)}, out=tmp_path / "killed")
    return tmp_path / "killed"


def test_a_damaged_entry_of_the_journal_costs_only_its_own_runs(
    killed: Path, caplog: pytest.LogCaptureFixture
) -> None:
    runs = Result.open(killed).runs
    journal = killed / "journal-00000"
    whole = journal.read_bytes()
    assert verify(killed) == []
    flip(journal, 8 * whole.index(b"acc1", 1) + 8 * 400)
    assert [str(each) for each in verify(killed)] == ["damaged     journal-00000 (1 run)"]
    for read in (lambda result: result.runs, lambda result: result.steps, lambda result: result.counts):
        with pytest.raises(
            InputError, match=r"journal-00000 is damaged; accord resume .* keeps all other runs"
        ):
            read(Result.open(killed))
    caplog.clear()
    again = resume(killed)
    assert caplog.messages == [f"{journal} is damaged; 1 run must be repeated"]
    assert again.runs.drop(columns="seconds").equals(runs.drop(columns="seconds"))
    assert (again.runs["seconds"] == runs["seconds"]).sum() >= RUNS - 1
    assert verify(killed) == []


def test_a_lost_journal_is_noticed(killed: Path, caplog: pytest.LogCaptureFixture) -> None:
    (killed / "journal-00000").unlink()
    assert [str(each) for each in verify(killed)] == ["missing     journal-* (an unknown number of runs)"]
    assert Result.open(killed).runs.empty
    assert (
        f"{killed} has lost an unknown number of runs; accord resume {killed} repeats them" in caplog.messages
    )
    assert resume(killed).counts == {"ok": RUNS}
    assert verify(killed) == []


def test_an_incomplete_last_entry_of_the_journal_is_no_fault(killed: Path) -> None:
    journal = killed / "journal-00000"
    journal.write_bytes(journal.read_bytes()[:-1])
    assert verify(killed) == []
    assert Result.open(killed).counts == {"ok": RUNS - 1, "missing": 1}


@pytest.mark.heavy
@pytest.mark.parametrize(
    "name", ["runs-00000 (copy).parquet", "runs-00000_1.parquet", "journal-00000 (copy)"]
)
def test_foreign_files_are_named_and_ignored(
    folder: Path, caplog: pytest.LogCaptureFixture, name: str
) -> None:
    runs = Result.open(folder).runs
    shutil.copy(folder / "runs-00000.parquet", folder / name)
    uses = {
        "verify": lambda: verify(folder) == [],
        "read": lambda: Result.open(folder).runs.equals(runs),
        "resume": lambda: resume(folder).runs.equals(runs),
        "bundle": lambda: name not in ZipFile(bundle(folder)).namelist(),
    }
    for use in uses.values():
        verifying._report.cache_clear()
        caplog.clear()
        assert use()
        assert caplog.messages == [f"{folder / name} is not a file of these results, and is ignored"]
    assert (folder / name).exists()


def test_finished_runs_that_disappeared_are_missing(folder: Path, caplog: pytest.LogCaptureFixture) -> None:
    ends = Result.open(folder).runs["end"].tolist()
    for path in folder.glob("*-00001.parquet"):
        path.unlink()
    lines = (folder / "checksums.txt").read_text().splitlines(keepends=True)
    (folder / "checksums.txt").write_text("".join(line for line in lines if "-00001" not in line))
    assert [str(each) for each in verify(folder)] == ["missing     runs-*.parquet (3 finished runs)"]
    assert len(Result.open(folder).runs) == 6
    assert f"{folder} has lost 3 finished runs; accord resume {folder} repeats them" in caplog.messages
    assert same(resume(folder), ends)


def test_nothing_to_verify_is_an_error(folder: Path) -> None:
    for path in [*folder.glob("*.parquet"), folder / "checksums.txt"]:
        path.unlink()
    manifest, _ = read_manifest_and_layout(folder)
    write_manifest(folder, {**manifest, "sessions": [], "counts": {}})
    with pytest.raises(InputError, match="has no finished runs, so there is nothing to verify"):
        verify(folder)


def test_files_without_checksums_are_named(folder: Path, caplog: pytest.LogCaptureFixture) -> None:
    verify(folder)
    assert not caplog.messages
    lines = (folder / "checksums.txt").read_text().splitlines(keepends=True)
    (folder / "checksums.txt").write_text("".join(lines[:-1]))
    verify(folder)
    assert caplog.messages == [
        f"{folder}: accord can read runs-00002.parquet, but cannot check the values, because earlier versions wrote "
        "no checksums"
    ]


def test_copies_of_the_users_files_are_checked(tmp_path: Path, walks_file: Path) -> None:
    ring = tmp_path / "ring.csv"
    ring.write_text("a,b\nb,c\nc,a\n")
    model = tmp_path / "mine.py"
    shutil.copy(walks_file, model)
    graph = nx.cycle_graph(5)
    sweep("averaging", {"network": [str(ring), graph], "max_steps": 2}, out=tmp_path / "a")
    sweep(f"{model}:Walk", {}, out=tmp_path / "b")
    copies = [
        *tmp_path.glob("a/files/*/ring.csv"),
        *tmp_path.glob("a/networks/*"),
        *tmp_path.glob("b/files/*/mine.py"),
    ]
    assert len(copies) == 3
    for copy in copies:
        folder = next(each for each in (tmp_path / "a", tmp_path / "b") if copy.is_relative_to(each))
        assert problems(folder) == []
        content = copy.read_bytes()
        copy.write_bytes(content[: len(content) // 2])
        assert problems(folder) == [("damaged", copy.relative_to(folder).as_posix())]
        if copy.suffix == ".npz":  # only the graph itself can replace it
            sweep("averaging", {"network": [str(ring), graph], "max_steps": 2}, out=folder)
        else:
            resume(folder)
        assert problems(folder) == []
        assert copy.suffix == ".npz" or copy.read_bytes() == content


def test_intact_shards_and_entries_remain(walk: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(store, "_SHARD_RUNS", 3)
    monkeypatch.setattr(store.Store, "close", abandon_store)
    sweep(walk, {"drift": range(8)}, out=tmp_path)  # two shards, and two runs in the journal
    (tmp_path / "steps-00000.parquet").write_bytes(b"")
    journal = tmp_path / "journal-00002"
    content = bytearray(journal.read_bytes())
    content[100] ^= 1
    journal.write_bytes(content)
    kept = (tmp_path / "runs-00001.parquet").read_bytes()
    assert [each.file for each in verify(tmp_path)] == ["steps-00000.parquet", "journal-00002"]
    mending.mend(tmp_path, *read_manifest_and_layout(tmp_path))
    assert verify(tmp_path) == []
    assert (tmp_path / "runs-00001.parquet").read_bytes() == kept
    assert len(list(read_journal(journal))) == 1
    assert Result.open(tmp_path).runs["run"].tolist() == [3, 4, 5, 7]


def test_a_journal_replaces_a_damaged_shard_that_was_made_from_it(
    walk: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A session can be killed after it has written a shard, and before it deletes the journal."""
    monkeypatch.setattr(store.Store, "close", abandon_store)
    sweep(walk, {"drift": range(3)}, out=tmp_path)
    journal = (tmp_path / "journal-00000").read_bytes()
    monkeypatch.undo()
    runs = sweep(walk, {"drift": range(3)}, out=tmp_path).runs
    (tmp_path / "journal-00000").write_bytes(journal)
    (tmp_path / "runs-00000.parquet").write_bytes(b"")
    mending.mend(tmp_path, *read_manifest_and_layout(tmp_path))
    assert Result.open(tmp_path).runs.equals(runs)


def test_a_folder_without_the_key_files_lacks_no_copies(tmp_path: Path) -> None:
    (tmp_path / "links.csv").write_text("source,target\na,b\n")
    folder = sweep("averaging", {"network": tmp_path / "links.csv"}, out=tmp_path / "sweep").folder
    shutil.rmtree(folder / "files")
    assert [fault.problem for fault in verify(folder)] == ["missing"]
    manifest = json.loads((folder / "manifest.json").read_text())
    del manifest["files"], manifest["checksum"]
    (folder / "manifest.json").write_text(json.dumps(manifest))
    assert not verify(folder)
