"""With one worker, the call after a kill gets past a run that ends its process, and blames no sound run."""

import os
import runpy
import subprocess
import sys
import threading
from pathlib import Path

import accord
import pytest
from accord.experiments.executors import in_process, processes
from accord.experiments.folders.kills import Terminated, count_recent_kills

from ...systems import skip_on_windows

pytestmark = skip_on_windows("the runs send POSIX signals")

TOWN = """
import os, signal, mesa

class Town(mesa.Model):
    def __init__(self, size=1, extra=None, rng=None):
        super().__init__(rng=rng)
        self.size = size
        self.datacollector = mesa.DataCollector({"people": "size"})
        self.datacollector.collect(self)

    def step(self):
        STEP
"""

BATCHES = """
import os
from accord.models import Averaging

class Town(Averaging):
    @classmethod
    def run_many(cls, scenario, seeds, record):
        if CONDITION:
            os._exit(3)
        return [cls(scenario, rng=seed, record=record).run().recorded() for seed in seeds]
"""


@pytest.fixture(autouse=True)
def in_own_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


@pytest.fixture
def runs_of_workers(monkeypatch, copied_workers):
    """The numbers of the runs that were sent to worker processes."""
    runs = []
    start = processes._Worker.start

    def note_and_start(worker, block, time_limit):
        runs.extend(block.runs)
        start(worker, block, time_limit)

    monkeypatch.setattr(processes._Worker, "start", note_and_start)
    return runs


class Unloadable:
    """It can be pickled, but loading it fails."""

    def __reduce__(self):
        return int, ("no number",)


def write_town(step="pass"):
    Path("town.py").write_text(TOWN.replace("STEP", step), encoding="utf-8")


def call_in_new_process(call):
    """Return the exit code of a program that makes a call of accord."""
    return subprocess.run(
        [sys.executable, "-c", f"import accord; accord.{call}"], capture_output=True
    ).returncode


def read_statuses():
    return accord.Result.open("results").runs["status"].tolist()


def sweep_town(model="town.py:Town", **settings):
    return accord.sweep(model, size=[1, 2, 3, 4], max_steps=1, out="results", **settings)


def stop_sweep_at(runs, monkeypatch, model="town.py:Town", stop=Terminated, **settings):
    """Sweep until the main process begins one of these runs, and then stop as if it had got a signal."""
    perform = in_process.perform

    def stop_or_perform(job, block):
        if block.runs[0] in runs:
            raise stop
        return perform(job, block)

    with monkeypatch.context() as patch:
        patch.setattr(in_process, "perform", stop_or_perform)
        with pytest.raises(KeyboardInterrupt):
            sweep_town(model, **settings)


@pytest.mark.parametrize(
    "death",
    [
        pytest.param("os._exit(3)", id="exit"),
        pytest.param("os.kill(os.getpid(), signal.SIGTERM)", id="term", marks=pytest.mark.heavy),
        pytest.param("os.kill(os.getpid(), signal.SIGKILL)", id="kill", marks=pytest.mark.heavy),
    ],
)
def test_one_resume_gets_past_all_deadly_runs(death):
    write_town(f"if self.size in (2, 4): {death}")
    assert call_in_new_process("sweep('town.py:Town', size=[1, 2, 3, 4, 5], max_steps=1, out='results')") != 0
    assert read_statuses() == ["ok"]
    assert call_in_new_process("resume('results')") == 0
    assert read_statuses() == ["ok", "crashed", "ok", "crashed", "ok"]


@pytest.mark.heavy
def test_a_folder_with_crashes_grows_and_repeats_them_in_a_worker():
    write_town("if self.size == 2: os._exit(3)")
    accord.sweep("town.py:Town", size=[1, 2], max_steps=1, out="results", workers=2)
    assert call_in_new_process("resume('results', retry=['crashed'])") == 0
    assert (
        call_in_new_process("sweep('town.py:Town', size=[1, 2], max_steps=1, replicates=2, out='results')")
        == 0
    )
    assert read_statuses() == ["ok", "ok", "crashed", "crashed"]


@pytest.mark.heavy
def test_repeated_failures_do_not_hide_the_deadly_run():
    write_town("1 / (self.size - 1); self.size == 3 and os._exit(3)")
    assert call_in_new_process("sweep('town.py:Town', size=[1, 2, 3, 4], max_steps=1, out='results')") == 3
    assert call_in_new_process("resume('results', retry=['failed'])") == 0
    assert read_statuses() == ["failed", "ok", "crashed", "ok"]


@pytest.mark.heavy
@pytest.mark.parametrize(
    ("condition", "statuses"),
    [("any(seed.replicate == 1 for seed in seeds)", ["ok", "crashed", "ok"]), ("len(seeds) > 1", ["ok"] * 3)],
)
def test_a_deadly_batch_loses_only_its_deadly_runs(condition, statuses):
    Path("town.py").write_text(BATCHES.replace("CONDITION", condition), encoding="utf-8")
    call = "sweep('town.py:Town', max_steps=[1, 2], replicates=3, out='results')"
    assert call_in_new_process(call) == 3
    assert call_in_new_process(call) == 0
    assert read_statuses() == statuses * 2


def test_after_an_outside_kill_only_the_interrupted_run_leaves_the_process(monkeypatch, runs_of_workers):
    write_town()
    stop_sweep_at([1], monkeypatch)
    assert sweep_town().counts == {"ok": 4}
    assert runs_of_workers == [1]

    accord.sweep("town.py:Town", size=[1, 2, 3, 4, 5], max_steps=1, out="results")
    assert runs_of_workers == [1]


def test_no_worker_starts_after_ctrl_c(monkeypatch, runs_of_workers):
    write_town()
    stop_sweep_at([1], monkeypatch, stop=KeyboardInterrupt)
    assert sweep_town().counts == {"ok": 4}
    assert runs_of_workers == []


def test_a_run_that_needs_the_main_process_does_not_fail_after_a_kill(monkeypatch, runs_of_workers):
    write_town(f"assert os.getpid() == {os.getpid()}")
    stop_sweep_at([1], monkeypatch)
    assert sweep_town().counts == {"ok": 4}
    assert runs_of_workers == [1]


@pytest.mark.usefixtures("copied_workers")
@pytest.mark.filterwarnings(
    "ignore::accord.core.errors.SettingWarning"
)  # these levels cannot be copied either
@pytest.mark.parametrize("level", [threading.Lock(), Unloadable()], ids=["lock", "unloadable"])
def test_a_level_that_no_worker_can_get_does_not_crash_after_a_kill(monkeypatch, level):
    write_town()
    stop_sweep_at([0], monkeypatch, extra=[level])
    assert sweep_town(extra=[level]).counts == {"ok": 4}

    with pytest.raises(accord.InputError, match=r"a level.*use workers=1"):
        accord.sweep("town.py:Town", extra=[level], max_steps=1, time_limit=600)


def test_a_model_that_no_worker_can_get_computes_its_suspects_last(monkeypatch, caplog):
    write_town()
    model = runpy.run_path("town.py")["Town"]
    model.lock = threading.Lock()
    for finished in ([1], [1], [1, 4]):
        stop_sweep_at([1, 2], monkeypatch, model)
        assert accord.Result.open("results").runs["people"].tolist() == finished
    assert "killed 2 times; if run 1 ends its process, accord cannot record the crash" in caplog.text
    assert sweep_town(model).counts == {"ok": 4}


def test_only_a_session_that_adds_runs_has_passed_a_kill():
    killed = {"finished": None, "runs": [[0, 3]]}
    idle = {"finished": "2026-01-01", "runs": []}
    busy = {"finished": "2026-01-01", "runs": [[4, 5]]}
    assert count_recent_kills([killed, busy, killed, idle, killed, idle]) == 2
    assert count_recent_kills([killed, busy, idle]) == 0
