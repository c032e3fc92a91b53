"""Seeded runs change only together with `REVISION`. New entries and new results need no new revision."""

import pytest
from accord.core.former_defaults import REVISION
from accord.models.catalogue import models

from ..tiers import QUICK_MODELS
from . import storage
from .cases import compute_outcome
from .storage import REWRITE, StoredRun, compare_runs, read_runs, rewrite_runs, write_runs

pytestmark = pytest.mark.quick

STORED_REVISION, RUNS = read_runs()
MODELS = [*models, "society"]
CASES = [
    name if name in (*QUICK_MODELS, "society") else pytest.param(name, marks=pytest.mark.slow)
    for name in MODELS
]


def test_the_runs_were_stored_for_this_revision_and_all_models():
    assert STORED_REVISION == REVISION, f"run {REWRITE}"
    assert {run.model for run in RUNS} == set(MODELS), f"run {REWRITE}"


@pytest.mark.parametrize("model", CASES)
def test_the_runs_of_a_model_are_unchanged(model):
    changed, gone = compare_runs([run for run in RUNS if run.model == model])
    assert not changed, f"if you meant this, raise REVISION in core/former_defaults.py, and run {REWRITE}"
    assert not gone, f"if you meant this, run {REWRITE}"


def test_only_more_than_a_rounding_error_is_a_change():
    shift = compute_outcome("vectors", {})["shift"]
    assert compare_runs([StoredRun("vectors", {}, {"shift": shift * (1 + 1e-12)})]) == ([], [])
    changed, gone = compare_runs([StoredRun("vectors", {}, {"shift": shift * 1.0001, "lost": 1})])
    assert (len(changed), len(gone)) == (1, 1)


def test_changed_runs_are_stored_only_under_a_higher_revision(tmp_path, monkeypatch):
    today = StoredRun("two-generals", {}, compute_outcome("two-generals", {}))
    monkeypatch.setattr(storage, "generate_runs", lambda: [today])
    file = tmp_path / "runs.txt"
    write_runs([today._replace(outcome={"steps": -1})], 7, file)
    before = file.read_bytes()

    with pytest.raises(SystemExit, match=r"steps was -1(?s:.*)raise REVISION"):
        rewrite_runs(7, file)
    assert file.read_bytes() == before

    for _ in range(2):  # the second time, nothing has changed
        rewrite_runs(8, file)
    revision, (run,) = read_runs(file)
    assert (revision, run.outcome["steps"]) == (8, today.outcome["steps"])
