"""A sweep leaves one entry for each run in the user's records. It warns of them, but they never refuse its folder."""

import sys
from pathlib import Path
from types import ModuleType
from typing import Any
from unittest import mock

import pytest
from accord import Result, sweep
from accord.agents import SettingWarning
from accord.experiments.plans.plan import Plan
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
RECORDS = {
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


@pytest.mark.filterwarnings("ignore:the runs change")
@pytest.mark.parametrize("kind", RECORDS)
def test_a_record_gets_one_entry_for_each_run(notebook: Any, kind: str) -> None:
    exec(CELL.format(*RECORDS[kind]), vars(notebook))
    for replicates in (3, 3, 5):
        sweep_shop(notebook, replicates)
    assert notebook.count() == 5


@pytest.mark.usefixtures("copied_workers")
@pytest.mark.parametrize("workers", [1, 2])
@pytest.mark.parametrize("kind", ["frame", "array"])
def test_only_a_call_with_runs_warns_and_the_folder_keeps_the_caution(notebook, kind, workers, caplog):
    exec(CELL.format(*RECORDS[kind]), vars(notebook))
    with pytest.warns(SettingWarning, match="the runs change LOG; if later runs read LOG"):
        sweep_shop(notebook, 3, workers=workers)
    sweep_shop(notebook, 3, workers=workers)
    assert "cannot see whether you have changed LOG" in caplog.text
    assert "shared-state" in [caution.kind for caution in Result.open("out").cautions]


def test_a_cached_function_is_no_shared_state(notebook):
    cache = "import functools; compute = functools.cache(lambda: [1])"
    exec(CELL.format(cache, "compute()", "compute.cache_info().misses"), vars(notebook))
    sweep_shop(notebook, 3)
    assert "shared-state" not in [caution.kind for caution in Result.open("out").cautions]
    assert notebook.count() == 1


def test_a_finished_folder_opens_with_one_search(notebook: Any) -> None:
    exec(CELL.format("RATE = 3", "RATE", "0"), vars(notebook))
    sweep_shop(notebook, 3)
    with mock.patch.object(Plan, "search_code", autospec=True, side_effect=Plan.search_code) as search:
        sweep_shop(notebook, 3)
    assert search.call_count == 1


@pytest.mark.filterwarnings("ignore:the runs change")
def test_an_error_of_the_search_gives_a_note(notebook: Any, caplog: Any) -> None:
    exec(CELL.format(*RECORDS["frame"]), vars(notebook))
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
