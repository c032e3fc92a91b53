"""Models that version 0.10.0 has pickled continue to its results, with a warning if they have steps left."""

import copy
import pickle
from contextlib import nullcontext
from pkgutil import resolve_name

import numpy as np
import pytest
from accord.models import Dispatch, Swarm
from accord.models.old_pickles.new_state import ADDITIONS
from accord.models.old_pickles.renamed import RENAMED
from accord.models.old_pickles.upgrading import upgrade_model

from .releases import run_in_release

LIAR = {"traitors": 1, "conduct": "random"}
CRASH = {"traitors": 1, "conduct": "crash(at=3)"}
THIEVES = {"traitors": 4, "conduct": "breach", "escrow": False, "network": "complete(n=22)"}
UNCHANGED = {
    "averaging": {"rule": "deffuant", **LIAR},
    "coalition": {},
    "deadlock": {},
    "dispatch": LIAR,
    "exchange": {"exchange": "barter", **LIAR},
    "legislature": {"tremble": 0.4, "demand": 1.5},
    "market": {"reputation": "accusers", "trader": "zip", "shouts": 60, **THIEVES},
    "matching": LIAR,
    "optimisation": {"rule": "median", **LIAR},
    "registers": {"scheduler": "random", "commands": 4},
    "sampling": {"voters": 50, "traitors": 3},
    "settlement": {"network": "ring(n=22)", "periods": 3, **LIAR},
    "swarm": {"noise": 0.1},
    "vectors": LIAR,
}
CORRECTED = {
    "stale-gossip": ("averaging", {"rule": "deffuant", **CRASH}),
    "crash-in-markets": ("market", {"trader": "zip", "shouts": 40, **CRASH}),
}
WRITER = """
import pickle, sys
import accord, cloudpickle, numpy as np
from accord.models.catalogue import models

class Mean(accord.agents.Rule):
    def __call__(self, own, heard, weights):
        return (own + np.nansum(heard, axis=0)) / (1 + np.sum(~np.isnan(heard), axis=0))

runs = pickle.load(sys.stdin.buffer)
runs["own-rule"] = "dispatch", {"rule": Mean(), "traitors": 1}
stored = {}
for label, (name, settings) in runs.items():
    model = models[name](**settings, max_steps=9, record=["steps", "parties"], rng=2)
    stages = {"new": cloudpickle.dumps(model)}
    model.step()
    stages["running"] = cloudpickle.dumps(model)
    stages["finished"] = cloudpickle.dumps(model.run())
    stored[label] = stages | {"record": model.recorded()}
pickle.dump(stored, sys.stdout.buffer)
"""


@pytest.fixture(scope="module")
def pickles(tmp_path_factory):
    runs = {name: (name, settings) for name, settings in UNCHANGED.items()} | CORRECTED
    stored = run_in_release("0.10.0", WRITER, tmp_path_factory.mktemp("release"), given=runs)
    stored["coalition"]["record"].run["agreement_step"] = None  # the release has a step without agreement
    return stored


def load_model(stored, stage):
    """Return a model, and check that it warns if and only if it has steps left."""
    is_running = stage == "new" or (stage == "running" and stored["record"].run["steps"] > 1)
    with pytest.warns(UserWarning, match=r"0\.10\.0 .* remaining steps") if is_running else nullcontext():
        return pickle.loads(stored[stage])


def assert_same_results(model, expected):
    record = model.run().recorded()
    for frame in ("run", "steps", "parties"):
        for column, values in getattr(expected, frame).items():
            np.testing.assert_equal(getattr(record, frame)[column], values, err_msg=column)


@pytest.mark.parametrize("name", [*UNCHANGED, "own-rule"])
def test_an_old_model_and_its_copy_continue_to_the_old_results(pickles, name):
    for stage in ("new", "running", "finished"):
        model = load_model(pickles[name], stage)
        assert_same_results(copy.deepcopy(model), pickles[name]["record"])
        assert_same_results(model, pickles[name]["record"])


@pytest.mark.parametrize("correction", CORRECTED)
def test_a_corrected_run_continues_with_a_warning_and_can_be_repeated(pickles, correction):
    model = load_model(pickles[correction], "running")
    assert model.run().clock > 1
    assert type(model)(model.scenario, rng=model.seed).run().clock > 1


@pytest.mark.parametrize("correction", CORRECTED)
def test_a_corrected_run_that_had_finished_keeps_its_results(pickles, correction):
    assert_same_results(load_model(pickles[correction], "finished"), pickles[correction]["record"])


def test_a_model_whose_state_cannot_be_completed_says_so():
    model = Dispatch(rng=1)
    del model._quotes
    with pytest.warns(UserWarning, match="cannot be restored .*_quotes.*use that version"):
        upgrade_model(model)


def test_the_tables_have_the_present_addresses_of_classes():
    for address in (*RENAMED, *ADDITIONS):
        kind = resolve_name(f"accord.{address}")
        assert f"{kind.__module__}:{kind.__name__}" == f"accord.{address}"


def test_a_model_of_today_keeps_its_slots_and_its_attributes_with_old_names():
    class Loud(Swarm):
        __slots__ = ("volume",)

    model = Loud(rng=1)
    model._noise = 3
    model.volume = 7
    twin = copy.deepcopy(model)
    assert (twin._noise, twin.volume) == (3, 7)


def test_a_long_dispatch_can_be_pickled():
    model = Dispatch(**LIAR, max_steps=400, rng=2)
    model.run_for(350)
    assert_same_results(pickle.loads(pickle.dumps(model)), model.run().recorded())
