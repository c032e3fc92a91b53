"""Worker processes: a run that ends its process does not affect other runs."""

import os
import sys
from pathlib import Path
from typing import Any

import numpy as np
import psutil
import pytest
from accord.core.errors import InputError
from accord.core.pickling import is_importable
from accord.experiments import sweep
from accord.experiments.executors.processes import _build_hello, compute_in_workers
from accord.experiments.executors.scheduling import split_into_blocks
from accord.experiments.plans.job import Job
from accord.experiments.plans.plan import Plan
from accord.experiments.user_code.loading import load_model
from accord.experiments.user_code.own_modules import FINDER
from accord.models.catalogue import models

from ...systems import skip_on_windows
from ...waiting import PATIENCE, with_enough_time


@pytest.mark.heavy
@pytest.mark.usefixtures("copied_workers")
def test_a_failing_run_does_not_affect_others(walks: Any) -> None:
    # a failing run first stops its whole block; the repetition with single runs then isolates it
    def check(seconds: float) -> None:
        result = sweep(
            walks,
            {"trouble": ["none", "raise", "die", "hang"]},
            replicates=3,
            workers=2,
            time_limit=seconds,
            record=(),
        )
        statuses = result.runs.pivot(index="trouble", columns="replicate", values="status")
        assert statuses.loc["none"].tolist() == ["ok", "ok", "ok"]
        assert statuses.loc["raise"].tolist() == ["ok", "failed", "ok"]
        assert statuses.loc["die"].tolist() == ["ok", "crashed", "ok"]
        assert statuses.loc["hang"].tolist() == ["ok", "timeout", "ok"]
        failed = result.failed.set_index("status")
        assert failed.loc["failed", "error"] == "RuntimeError: the path is blocked"
        assert failed.loc["crashed", "error"] == "its process died (exit code 3)"
        assert failed.loc["timeout", "error"] == f"killed at the time limit of {seconds:g} s"
        assert failed.loc["timeout", "seconds"] == pytest.approx(seconds, rel=0.8)
        assert failed["end"].isna().all()
        assert "Traceback" in failed.loc["failed", "traceback"]

    with_enough_time(check)


@pytest.mark.heavy
@pytest.mark.usefixtures("copied_workers")
@skip_on_windows("Windows has no SIGKILL")
def test_a_run_whose_worker_is_killed_is_repeated_once(walk: Any, tmp_path: Path) -> None:
    killed = sweep(walk, {"trouble": "killed"}, replicates=2, time_limit=PATIENCE, record=())
    assert killed.runs["status"].tolist() == ["ok", "crashed"]
    assert killed.runs["error"][1] == "its process died twice (SIGKILL, perhaps because the memory was full)"
    mark = tmp_path / "mark"
    (tmp_path / "once.py").write_text(
        f"""
import os, signal
from pathlib import Path
from accord.models.agreement import AgreementModel
from accord.models.scenario import Scenario

class Once(AgreementModel):
    class Scenario(Scenario):
        pass
    def setup(self):
        mark = Path({str(mark)!r})
        if not mark.exists():
            mark.touch()
            os.kill(os.getpid(), signal.SIGKILL)
    def advance(self): self.running = False
    def judge(self): return []
    def outcome(self): return {{}}
"""
    )
    assert sweep(f"{tmp_path}/once.py:Once", {}, replicates=2, time_limit=PATIENCE).counts == {"ok": 2}


@pytest.mark.usefixtures("copied_workers")
def test_no_worker_outlives_its_sweep(walk: Any) -> None:
    plan = Plan.of(walk, {"pause": 0.01}, 4, 0, ())
    packets = compute_in_workers(
        plan.job, split_into_blocks(plan, np.zeros(4, dtype=bool), 1), workers=1, time_limit=None
    )
    others = set(psutil.Process().children())
    next(packets)
    assert set(psutil.Process().children()) - others
    packets.close()
    assert not set(psutil.Process().children()) - others


@pytest.mark.parametrize("name", models)
def test_workers_import_the_models_of_accord(name, monkeypatch) -> None:
    # the message also has the users' folders and guest agents, which earlier tests have left in this process
    monkeypatch.setattr("accord.experiments.plans.job.GUESTS", {})
    monkeypatch.setattr(FINDER, "folders", {})
    monkeypatch.setattr(FINDER, "renamed", {})
    # in an editable installation, only a finder of setuptools knows where accord is
    hello, _ = _build_hello(Job(models[name], ()))
    assert len(hello) < 10_000
    assert is_importable(models[name].__module__)


def test_a_model_that_cannot_be_sent_is_reported(walk: Any) -> None:
    class Unsendable(walk):  # type: ignore[misc]
        lock = sys.stdout

    with pytest.raises(InputError, match=r"Unsendable cannot be sent to worker processes .*use workers=1"):
        sweep(Unsendable, {}, replicates=2, workers=2)


@pytest.mark.heavy
def test_a_model_that_a_worker_cannot_load_is_reported(
    tmp_path: Path, walks_file: Path, monkeypatch: Any
) -> None:
    (tmp_path / "parents_only.py").write_text(
        f"import os\nassert os.getpid() == {os.getpid()}, 'only in the parent'\n{walks_file.read_text()}"
    )
    monkeypatch.syspath_prepend(tmp_path)
    model = load_model("parents_only:Walk")
    with pytest.raises(InputError, match="cannot load the model: AssertionError: only in the parent"):
        sweep(model, {}, time_limit=PATIENCE)
