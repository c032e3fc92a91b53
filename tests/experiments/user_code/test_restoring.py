"""A sweep leaves one entry for each run in the user's records, and its checks never end it."""

import json
import sys
from pathlib import Path
from types import ModuleType
from typing import Any
from unittest import mock

import pytest
from accord import sweep
from accord.agents import SettingWarning
from accord.core.errors import InputError
from accord.experiments.designs.plan import Plan
from accord.experiments.user_code import value_checksums
from accord.experiments.user_code.model_source import ModelSource

CELL = """
import csv, io, queue, sqlite3, threading, types, mesa, numpy as np, pandas as pd, tqdm
from pathlib import Path
def add_row(frame):
    frame.loc[len(frame)] = [1]
def new_frame():
    return pd.DataFrame(columns=["a"])
{}
class Shop(mesa.Model):
    def __init__(self, rng=None):
        super().__init__(rng=rng)
        {}
        self.rate = Path("RATE".lower() + ".txt").read_text()
        self.datacollector = mesa.DataCollector(dict(rate="rate"))
    def step(self):
        self.datacollector.collect(self)
def count():
    return {}
"""
LASTING = {
    "frame": ("LOG = new_frame()", "add_row(LOG)", "len(LOG)"),
    "holder": ("LOG = [types.SimpleNamespace(a=new_frame())]", "add_row(LOG[0].a)", "len(LOG[0].a)"),
    "late": ("LOG = {}", "add_row(LOG.setdefault(1, new_frame()))", "len(LOG[1])"),
    "csv": (
        "file = io.StringIO(); LOG = csv.writer(file)",
        "LOG.writerow([1])",
        "file.getvalue().count('1')",
    ),
    "bar": ("LOG = tqdm.tqdm(file=io.StringIO())", "LOG.update()", "LOG.n"),
    "queue": ("LOG = queue.Queue()", "LOG.put(1)", "LOG.qsize()"),
    "sqlite": (
        "LOG = sqlite3.connect(':memory:'); LOG.execute('create table t (a)')",
        "LOG.execute('insert into t values (1)')",
        "(LOG.total_changes, LOG.close())[0]",
    ),
}
RESTORABLE = {
    "frames": ("LOG = [new_frame()]", "LOG.append(new_frame())", "len(LOG) - 1"),
    "array": ("LOG = np.zeros(())", "LOG[...] += 1", "LOG"),
    "lock": ("LOG = []; LOCK = threading.Lock()", "with LOCK: LOG.append(1)", "len(LOG)"),
    "attribute": ("add_row.calls = 0", "add_row.calls += 1", "add_row.calls"),
}


@pytest.fixture
def notebook(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> ModuleType:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("tqdm.tqdm.monitor_interval", 0)
    Path("rate.txt").write_text("3")
    module = ModuleType("__main__")
    monkeypatch.setitem(sys.modules, "__main__", module)
    return module


def sweep_shop(notebook: Any, replicates: int, **options: Any) -> None:
    result = sweep(notebook.Shop, max_steps=1, replicates=replicates, out="out", **options)
    assert result.counts == {"ok": replicates}


@pytest.mark.heavy_except("bar")
@pytest.mark.parametrize("kind", LASTING)
def test_lasting_changes_are_not_repeated(notebook: Any, kind: str, caplog: Any) -> None:
    exec(CELL.format(*LASTING[kind]), vars(notebook))
    for replicates in (3, 3, 5):
        caplog.clear()
        sweep_shop(notebook, replicates)
        [note] = [note for note in caplog.messages if "LOG" in note]
        assert "not checked" in note
    assert notebook.count() == 5


@pytest.mark.parametrize("kind", RESTORABLE)
def test_other_changes_are_repeated_and_undone(notebook: Any, kind: str) -> None:
    exec(CELL.format(*RESTORABLE[kind]), vars(notebook))
    sweep_shop(notebook, 3)
    Path("rate.txt").write_text("9")
    with pytest.warns(SettingWarning, match="different results"):
        sweep_shop(notebook, 3)
    assert notebook.count() == 3


@pytest.mark.heavy
def test_changes_in_workers_prevent_repeats(notebook: Any) -> None:
    exec(CELL.format(*LASTING["frame"]), vars(notebook))
    for _ in range(2):
        sweep_shop(notebook, 3, workers=2)
    assert notebook.count() == 0


@pytest.mark.parametrize("overwrite", [False, True])
def test_an_edit_or_overwrite_repeats_and_says_so(notebook: Any, overwrite: bool, caplog: Any) -> None:
    cell = CELL.format(*LASTING["frame"])
    exec(cell, vars(notebook))
    sweep_shop(notebook, 3)
    exec(cell if overwrite else cell.replace("= [1]", "= [2]"), vars(notebook))
    sweep_shop(notebook, 3, overwrite=overwrite)
    assert notebook.count() == 3
    assert "cannot undo what they did to LOG" in caplog.text


def test_a_refused_edit_repeats_each_run_once(notebook: Any) -> None:
    cell = CELL.format(*LASTING["frame"])
    exec(cell, vars(notebook))
    sweep_shop(notebook, 3)
    exec(cell.replace(".read_text()", ".read_text() * 2"), vars(notebook))
    with pytest.raises(InputError, match="rate was 3 and is now 33"):
        sweep_shop(notebook, 3)
    assert notebook.count() == 3


def test_an_older_folder_opens_with_one_search_and_no_repeat(notebook: Any) -> None:
    exec(CELL.format(*LASTING["frame"]), vars(notebook))
    sweep_shop(notebook, 3)
    path = Path("out/manifest.json")
    manifest = json.loads(path.read_text())
    del manifest["unrestorable"]
    path.write_text(json.dumps(manifest))
    with mock.patch.object(Plan, "search_code", autospec=True, side_effect=Plan.search_code) as search:
        sweep_shop(notebook, 3)
    assert (notebook.count(), search.call_count) == (3, 1)


def test_an_error_of_the_search_gives_a_note(notebook: Any, caplog: Any) -> None:
    exec(CELL.format(*LASTING["frame"]), vars(notebook))
    with mock.patch.object(notebook, "add_row", autospec=True) as add_row:
        sweep_shop(notebook, 3)
    assert add_row.call_count == 3
    assert "not checked" in caplog.text


def test_files_in_nested_folders_are_found(tmp_path: Path) -> None:
    (tmp_path / "paper/figures").mkdir(parents=True)
    (tmp_path / "paper/figures/style.py").touch()
    (tmp_path / "main.py").write_text("from paper.figures import style")
    assert {*ModelSource.of(f"{tmp_path}/main.py:Shop").files} == {"main.py", "paper/figures/style.py"}


def test_hashing_in_bulk_keeps_the_checksum(monkeypatch: pytest.MonkeyPatch) -> None:
    cells = ["/home/a", "it's", 'é"\n', None, 0.2, b"x"] * 30
    in_bulk = value_checksums.compute_value_checksum(cells, home="/home")
    monkeypatch.setattr(value_checksums, "MAX_REPORTED_STRINGS", 1000)
    assert value_checksums.compute_value_checksum(cells, home="/home") == in_bulk
