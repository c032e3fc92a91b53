"""The relatives of `averaging` wait for the user's code, too, and `patience=1` restores the runs without a wait."""

import accord
import numpy as np
import pytest
from accord.agents.conducts.stubborn import Stubborn
from accord.agents.opinions.rules.linear import Linear
from accord.agents.optimisation.algorithms.extra import Extra
from accord.agents.regulation.controllers.integral import Integral
from accord.agents.swarm.behaviours.rendezvous import Rendezvous
from accord.models import BiasedAveraging, Dispatch, Optimisation, Swarm

from ..old_pickles.releases import run_in_release


def copy_part(kind, method, *, shocked_call=0, settles=None):
    """Return a user's copy of a part. In one call, it adds 0.05 to the first entry of its result."""
    calls = []

    def act(self, *arguments):
        calls.append(None)
        result = getattr(kind, method)(self, *arguments)
        if len(calls) == shocked_call:
            (result[0] if isinstance(result, tuple) else result)[0] += 0.05
        return result

    members = {"__module__": __name__, method: act, "settles": settles}
    if hasattr(kind, "takes_arrays"):
        members["takes_arrays"] = True
    return type(kind)(f"Own{kind.__name__}", (kind,), members)()


# the model, its settings, the parameter, and the class and the method of the part
PARTS = {
    "controller": (BiasedAveraging, {}, "controller", Integral, "advance"),
    "algorithm": (
        Optimisation,
        {"data": "given(targets=[1, 2, 6])", "network": "complete(n=3)"},
        "algorithm",
        Extra,
        "advance",
    ),
    "behaviour": (Swarm, {"robots": 6, "sight": 9, "max_steps": 900}, "behaviour", Rendezvous, "velocities"),
    "rule": (Dispatch, {}, "rule", Linear, "__call__"),
    "conduct": (Dispatch, {"traitors": 1}, "conduct", Stubborn, "quote"),
}


def run_with(name, part, **more):
    model, settings, parameter, *_ = PARTS[name]
    return model(**settings | more | {parameter: part}, record=("steps", "parties"), rng=1).run()


@pytest.mark.parametrize("name", PARTS)
def test_the_final_wait_counts_in_no_result(name):
    *_, kind, method = PARTS[name]
    hasty = run_with(name, copy_part(kind, method, settles=True))
    patient = run_with(name, copy_part(kind, method), patience=30)
    assert hasty.verdict.termination == "held"
    assert (patient.counted_steps, patient.clock) == (hasty.clock, hasty.clock + 29)

    expected, record = hasty.recorded(), patient.recorded()
    for frame in ("run", "steps", "parties"):
        np.testing.assert_equal(dict(getattr(record, frame)), dict(getattr(expected, frame)))


@pytest.mark.parametrize("name", PARTS)
def test_a_late_move_counts(name):
    *_, kind, method = PARTS[name]
    rest = run_with(name, copy_part(kind, method, settles=True)).clock
    model = run_with(name, copy_part(kind, method, shocked_call=rest + 20))
    assert model.counted_steps >= rest + 20
    assert model.verdict.termination == "held"
    assert run_with(name, copy_part(kind, method, shocked_call=rest + 20), patience=10).counted_steps == rest


@pytest.mark.parametrize("name", PARTS)
def test_the_limit_ends_the_first_wait(name):
    *_, kind, method = PARTS[name]
    rest = run_with(name, copy_part(kind, method, settles=True)).clock
    model = run_with(name, copy_part(kind, method), max_steps=rest + 5)
    assert (model.counted_steps, model.clock, model.verdict.termination) == (rest, rest + 5, "held")


@pytest.mark.parametrize("model", [BiasedAveraging, Dispatch, Optimisation, Swarm])
def test_patience_has_no_effect_on_built_in_parts(model):
    assert [caution.finding for caution in model.Scenario(patience=5).idle_settings()] == [
        "patience has no effect"
    ]


COPYCAT = """
import accord

class Copycat(accord.Negotiator):
    def step(self):
        self.opinion = self.random.choice(list(self.heard.values()))
"""
FACTORS = {
    "rule": "copycat.py:Copycat",
    "traitors": 1,
    "conduct": "stubborn(value=2)",
}
COMMON = {"replicates": 16, "seed": 1, "progress": False, "workers": 1}
PROGRAM = f"""
import pickle, sys
accord.sweep("averaging", {FACTORS}, out="old", **{COMMON})
pickle.dump(None, sys.stdout.buffer)
"""


@pytest.mark.heavy
@pytest.mark.filterwarnings("ignore::accord.experiments.replays.replaying.VersionWarning")
def test_a_patience_of_one_restores_the_former_runs(tmp_path, monkeypatch):
    (tmp_path / "copycat.py").write_text(COPYCAT)
    run_in_release("0.15.0", PROGRAM, tmp_path)
    monkeypatch.chdir(tmp_path)
    result = accord.Result.open("old")
    stored = result.runs["final_mean"].tolist()

    assert accord.sweep("averaging", FACTORS, **COMMON).runs["final_mean"].tolist() == [2] * 16 != stored
    assert (
        accord.sweep("averaging", FACTORS | {"patience": 1}, **COMMON).runs["final_mean"].tolist() == stored
    )
    assert [result.replay(run).run().outcome()["final_mean"] for run in result.runs["run"]] == stored
