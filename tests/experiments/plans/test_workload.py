"""A sweep decides about compiled loops from all its runs. These tests neither compile nor read the real cache."""

import pickle
from types import SimpleNamespace
from unittest.mock import Mock

import accord
import pytest
from accord.core import compiled
from accord.core.loop_cache import Loops
from accord.experiments.plans.job import Job
from accord.experiments.plans.workload import Workload
from accord.models import Market
from accord.models.market.session import Session


@pytest.fixture(autouse=True)
def _new_process(monkeypatch):
    monkeypatch.delenv("ACCORD_COMPILE")
    monkeypatch.setattr(compiled, "sys", SimpleNamespace(modules={}))
    monkeypatch.setattr(compiled, "_spent", dict.fromkeys(Loops, 0.0))
    monkeypatch.setattr(compiled, "_expected", dict.fromkeys(Loops, 0.0))
    monkeypatch.setattr(compiled, "is_fast", lambda: True)
    monkeypatch.setattr(compiled, "is_cached", lambda _: False)


@pytest.mark.parametrize(
    ("model", "asker"),
    [("market", "market.batch"), ("price-ledger", "dissemination.arrays.choice")],
)
@pytest.mark.parametrize(
    ("runs", "is_warm", "compiles"),
    [(5, True, False), (200, True, True), (200, False, False), (3000, False, True)],
)
def test_the_first_run_knows_the_whole_plan(monkeypatch, model, asker, runs, is_warm, compiles):
    answers = []

    def ask_and_stop(*arguments):
        answers.append(compiled.is_worthwhile(*arguments))
        raise KeyboardInterrupt

    monkeypatch.setattr(compiled, "is_cached", lambda _: is_warm)
    monkeypatch.setattr(f"accord.models.{asker}.is_worthwhile", ask_and_stop)
    with pytest.raises(KeyboardInterrupt):
        accord.sweep(model, replicates=runs)
    assert answers == [compiles]


@pytest.mark.parametrize(
    ("settings", "runs", "compiles"),
    [
        ({"trader": "zip", "conduct": "breach"}, 150, True),
        ({"trader": "zip", "conduct": "equivocating"}, 150, True),
        ({"trader": "zip", "conduct": "breach", "network": "ring(n=22)"}, 150, True),
        ({"trader": "zip", "conduct": "breach", "network": "ring(n=22)"}, 50, False),
        ({"trader": "zero-intelligence", "conduct": "equivocating"}, 150, False),
        ({"trader": "gjerstad-dickhaut", "conduct": "equivocating"}, 300, False),
        ({"trader": "gjerstad-dickhaut", "conduct": "bluff"}, 150, False),
        ({"trader": "gjerstad-dickhaut", "conduct": "bluff"}, 300, True),
    ],
    ids=str,
)
def test_a_market_with_traitors_compiles_if_all_its_loops_pay(monkeypatch, settings, runs, compiles):
    attempts = []
    monkeypatch.setattr(Session, "compile_strategies", lambda session: attempts.append(session))
    monkeypatch.setattr(Session, "close", Mock(side_effect=KeyboardInterrupt))
    with pytest.raises(KeyboardInterrupt):
        accord.sweep("market", settings, traitors=2, shouts=200, replicates=runs)
    assert bool(attempts) == compiles


@pytest.mark.parametrize(("microseconds", "compiled_runs"), [(30_000, 0), (40_000, 95)])
def test_a_worker_extrapolates_other_work_from_its_first_runs(microseconds, compiled_runs):
    job = pickle.loads(pickle.dumps(Job(Market, (), workload=Workload(100, {}))))
    answers = []
    for _ in range(100):
        job.workload.begin_block(1)
        answers.append(compiled.is_worthwhile(microseconds, Loops.OPINIONS))
    assert sum(answers) == compiled_runs


def test_the_files_of_all_loops_exist():
    assert all(loops.file.is_file() for loops in Loops)
