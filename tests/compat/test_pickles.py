"""Models that version 0.10.0 has pickled continue to its results, or say why they cannot.

Pickles depend on Python and Mesa, so the release itself writes them here, from the history of the repository.
"""

import copy
import os
import pickle
import shutil
import subprocess
import sys
from pathlib import Path
from pkgutil import resolve_name

import numpy as np
import pytest
from accord.compat.pickles.new_state import ADDITIONS
from accord.compat.pickles.renamed import RENAMED
from accord.core.errors import InputError
from accord.models import Dispatch, Swarm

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

class Counting(accord.agents.Rule):
    def __call__(self, own, heard, weights):
        return (own + np.nansum(heard, axis=0)) / (1 + len(heard))

assert accord.__version__ == "0.10.0"
runs = pickle.load(sys.stdin.buffer)
runs["own-rule"] = "dispatch", {"rule": Counting(), "traitors": 1}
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
    folder = tmp_path_factory.mktemp("release")
    archive = folder / "release.zip"
    command = ["git", "archive", "-0", "--prefix=accord/", "-o", archive, "5daf2f5c", ":!docs", ":!tests"]
    root = Path(__file__).parents[2]
    if not shutil.which("git") or subprocess.run(command, cwd=root, check=False).returncode:
        pytest.skip("needs the history of the repository")
    shutil.unpack_archive(archive, folder)

    runs = {name: (name, settings) for name, settings in UNCHANGED.items()} | CORRECTED
    output = subprocess.check_output(
        [sys.executable, "-W", "ignore", "-c", WRITER],
        input=pickle.dumps(runs),
        cwd=folder,
        env=os.environ | {"PYTHONPATH": str(folder)},
    )
    return pickle.loads(output)


def assert_same_results(model, expected):
    record = model.run().recorded()
    for frame in ("run", "steps", "parties"):
        for column, values in getattr(expected, frame).items():
            np.testing.assert_equal(getattr(record, frame)[column], values, err_msg=column)


@pytest.mark.parametrize("name", UNCHANGED)
def test_an_old_model_and_its_copy_continue_to_the_old_results(pickles, name):
    for stage in ("new", "running", "finished"):
        model = pickle.loads(pickles[name][stage])
        assert_same_results(copy.deepcopy(model), pickles[name]["record"])
        assert_same_results(model, pickles[name]["record"])


@pytest.mark.parametrize("correction", CORRECTED)
def test_a_corrected_run_names_the_version_that_continues_it(pickles, correction):
    model = pickle.loads(pickles[correction]["running"])
    for go_on in (model.step, model.run, pickle.loads(pickle.dumps(model)).run):
        with pytest.raises(InputError, match=rf"0\.10\.0 .* {correction} .*continue it with that version"):
            go_on()
    assert model.clock == 1
    assert type(model)(model.scenario, rng=model.seed).run().clock > 1


@pytest.mark.parametrize("correction", CORRECTED)
def test_a_corrected_run_that_had_finished_loads_with_a_warning(pickles, correction):
    with pytest.warns(UserWarning, match=correction):
        model = pickle.loads(pickles[correction]["finished"])
    assert_same_results(model, pickles[correction]["record"])


def test_a_users_rule_keeps_its_padding_with_a_warning(pickles):
    with pytest.warns(UserWarning, match="padded-neighbours"):
        model = pickle.loads(pickles["own-rule"]["running"])
    assert_same_results(model, pickles["own-rule"]["record"])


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
