"""Rewriting: an interruption at any time loses no run."""

from pathlib import Path
from typing import Any

import pandas as pd
import pytest
from accord.core.errors import InputError
from accord.experiments import Result, resume, sweep, verify
from accord.experiments.recording import store
from accord.experiments.storage import rewriting
from accord.experiments.storage.rewriting import compact, rewritten
from accord.experiments.storage.shards import read_shards, shard_numbers


@pytest.fixture
def folder(walk: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Return a folder with six shards of two runs each."""
    monkeypatch.setattr(store, "_SHARD_RUNS", 2)
    sweep(walk, {"drift": [0, 1, 2]}, replicates=4, out=tmp_path / "out")
    return tmp_path / "out"


def test_many_small_shards_are_combined(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    before = Result.open(folder)
    runs, steps = before.runs, before.steps
    compact(folder, before._layout)
    assert len(shard_numbers(folder)) == 6
    monkeypatch.setattr(rewriting, "_MANY", 6)
    monkeypatch.setattr(rewriting, "SHARD_RUNS", 8)
    compact(folder, before._layout)
    assert len(shard_numbers(folder)) == 2
    after = Result.open(folder)
    assert after.runs.equals(runs)
    assert after.steps.equals(steps)
    assert verify(folder) == []


@pytest.mark.parametrize("moved", range(3))
def test_the_next_session_completes_a_replacement(
    folder: Path, monkeypatch: pytest.MonkeyPatch, moved: int
) -> None:
    runs = Result.open(folder).runs
    layout = Result.open(folder)._layout
    replace, calls = Path.replace, []

    def killed(self: Path, target: Path) -> Path:
        if self.parent.name == ".ready":
            calls.append(self)
            if len(calls) > moved:
                raise KeyboardInterrupt
        return replace(self, target)

    with monkeypatch.context() as patch:
        patch.setattr(Path, "replace", killed)
        numbers = shard_numbers(folder)
        with pytest.raises(KeyboardInterrupt), rewritten(folder, numbers) as shards:
            [shards.add(tables) for tables in read_shards(folder, numbers, layout)]
    with pytest.raises(InputError, match="accord resume"):
        Result.open(folder)
    assert resume(folder).runs.equals(runs)
    assert shard_numbers(folder) == [6]


def test_an_exception_changes_nothing(folder: Path) -> None:
    before = {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()}
    with pytest.raises(RuntimeError), rewritten(folder, shard_numbers(folder)):
        raise RuntimeError
    assert {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()} == before


def test_a_folder_of_unknown_origin_deletes_no_other_files(folder: Path) -> None:
    (folder / "keep.txt").write_text("mine")
    (folder / ".ready").mkdir()
    (folder / ".ready" / "replaced.txt").write_text("keep.txt\n../out/keep.txt\n*\nruns-00000.parquet")
    assert resume(folder).counts == {"ok": 12}
    assert (folder / "keep.txt").read_text() == "mine"


def test_all_files_of_a_frame_have_the_same_columns(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(store, "_SHARD_RUNS", 2)
    (tmp_path / "growth.py").write_text(
        "import mesa\n"
        "class Growth(mesa.Model):\n"
        "    def __init__(self, n=1, rng=None):\n"
        "        super().__init__(rng=rng)\n"
        "        own = {'size': lambda m: m.steps * n if n > 2 else None, 'name': lambda m: 'x' if n > 3 else None}\n"
        "        self.datacollector = mesa.DataCollector(own)\n"
        "    def step(self):\n"
        "        self.datacollector.collect(self)\n"
        "        self.running = self.steps < 2\n"
    )
    result = sweep(
        f"{tmp_path / 'growth.py'}:Growth", {"n": [1, 2, 3, 4]}, replicates=2, out=tmp_path / "out"
    )
    for frame in ("runs", "steps"):
        files = sorted(result.folder.glob(f"{frame}-*.parquet"))
        assert len(files) > 1
        together = pd.read_parquet(files)  # fails if the files have different columns
        names = together.sort_values("run", kind="stable", ignore_index=True)["name"]
        pd.testing.assert_series_equal(names, getattr(result, frame)["name"])
    assert result.runs["size"].tolist()[4:] == [6, 6, 8, 8]
    assert result.steps["name"].dropna().tolist() == ["x"] * 4


def interrupted(folder: Path, patch: pytest.MonkeyPatch, moved: int) -> None:
    """Add a replicate to the sweep, and kill the process after it has moved some of the new files."""
    replace, calls = Path.replace, []

    def killed(self: Path, target: Path) -> Path:
        calls.extend([self] if self.parent.name == ".ready" else [])
        if len(calls) > moved:
            raise KeyboardInterrupt
        return replace(self, target)

    patch.setattr(Path, "replace", killed)
    with pytest.raises(KeyboardInterrupt):
        sweep(Result.open(folder).model, {"drift": [1, 0, 2]}, replicates=5, out=folder)
    patch.undo()


@pytest.mark.heavy_except("4-steps-00006.parquet-0.5")
@pytest.mark.parametrize(
    ("moved", "name", "kept"),
    [
        (0, "manifest.json", None),
        (0, "replaced.txt", 0.5),
        (0, "runs-00006.parquet", 0.9),
        (1, "manifest.json", None),
        (2, "replaced.txt", 0),
        (4, "steps-00006.parquet", 0.5),
    ],
)
def test_damage_to_an_interrupted_replacement_costs_no_result(
    walk: Any, folder: Path, monkeypatch: pytest.MonkeyPatch, moved: int, name: str, kept: float | None
) -> None:
    whole = sweep(walk, {"drift": [1, 0, 2]}, replicates=5)
    interrupted(folder, monkeypatch, moved)
    path = folder / ".ready" / name
    content = path.read_bytes()
    path.unlink() if kept is None else path.write_bytes(content[: int(kept * len(content))])
    again = sweep(walk, {"drift": [1, 0, 2]}, replicates=5, out=folder)
    assert again.runs.drop(columns="seconds").equals(whole.runs.drop(columns="seconds"))
    assert again.steps.equals(whole.steps)
    assert verify(folder) == []


def test_a_kill_while_failed_runs_are_removed_loses_no_other_run(
    walk: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    before = sweep(walk, {"trouble": "raise"}, replicates=3, out=tmp_path)
    replace = Path.replace

    def killed(self: Path, target: Path) -> Path:
        if target.name.startswith("runs-"):
            raise KeyboardInterrupt
        return replace(self, target)

    monkeypatch.setattr(Path, "replace", killed)
    with pytest.raises(KeyboardInterrupt):
        resume(tmp_path, retry="failed")
    monkeypatch.undo()
    again = resume(tmp_path)
    assert again.counts == {"ok": 2, "failed": 1}
    ok = before.runs["status"] == "ok"
    assert again.runs["seconds"][ok].equals(before.runs["seconds"][ok])  # the same runs, not repeated ones
