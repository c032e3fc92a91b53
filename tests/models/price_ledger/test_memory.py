"""Large runs get a warning, and runs that cannot fit in memory are refused before they begin."""

import tracemalloc

import accord
import pytest
from accord.core import memory
from accord.core.errors import InputError, SettingWarning
from accord.models import PriceLedger

LARGE = {"pairs": 200, "resends": 1000}


def test_a_run_that_may_fit_gets_a_warning(monkeypatch):
    monkeypatch.setattr(memory, "find_memory_limit", lambda: 0.9e9)
    with pytest.warns(SettingWarning, match=r"about 2\.3 GB"):
        PriceLedger(**LARGE)


def test_a_run_that_cannot_fit_is_refused_but_its_scenario_is_valid(monkeypatch, tmp_path):
    monkeypatch.setattr(memory, "find_memory_limit", lambda: 0.7e9)
    scenario = PriceLedger.Scenario(**LARGE)
    with pytest.raises(InputError, match=r"at least 0\.8 GB.*only 0\.7 GB"):
        PriceLedger(scenario)
    with pytest.raises(InputError, match="at least"):
        accord.sweep("price-ledger", LARGE, out=tmp_path / "large")
    assert not (tmp_path / "large").exists()


@pytest.mark.parametrize("resends", [0, 20])
def test_a_run_needs_more_than_its_lower_bound(resends):
    model = PriceLedger(mechanism="signed-median", witnesses=1, pairs=7, resends=resends, rng=1)
    tracemalloc.start()
    try:
        model.run()
        _, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert model.scenario._measure_run().count_least_bytes(traitors=0, announcements=4) < peak


def test_the_limit_of_the_process_counts(monkeypatch):
    resource = pytest.importorskip("resource")
    monkeypatch.setattr(resource, "getrlimit", lambda kind: (123 if kind == resource.RLIMIT_AS else 456, 789))
    assert memory.find_memory_limit() == 123


def test_an_enormous_patience_is_refused():
    with pytest.raises(InputError, match=r"patience.*too large.*max_steps"):
        PriceLedger(patience=10**30)
