"""A sweep warns if a constructor fixes a global seed, or replaces Mesa's generator with one that has no seed."""

import copy
import random
from random import seed as seed_random

import accord
import mesa
import numpy as np
import pytest
from accord.agents import SettingWarning
from accord.analysis.reports.report import write_report
from accord.experiments import Result, Study

ACTIONS = {
    "numpy": lambda model, seed: np.random.seed(42),
    "plain": lambda model, seed: seed_random("text"),
    "many-draws": lambda model, seed: (np.random.seed(42), np.random.rand(10**5)),
    "varying-draws": lambda model, seed: (np.random.seed(42), np.random.rand(seed % 900)),
    "one-derived": lambda model, seed: (random.seed(42), np.random.seed(seed + 1)),
    "nothing": lambda model, seed: None,
    "only-draws": lambda model, seed: (np.random.rand(2000), random.choices("ab", k=2000)),
    "passed-on": lambda model, seed: (random.seed(seed), np.random.seed(seed)),
    "derived": lambda model, seed: (random.seed(seed + 1), np.random.seed(seed + 1)),
    "unseeded-random": lambda model, seed: setattr(model, "random", random.Random()),
    "system-random": lambda model, seed: setattr(model, "random", random.SystemRandom()),
    "unseeded-rng": lambda model, seed: setattr(model, "rng", np.random.default_rng()),
    "legacy-rng": lambda model, seed: setattr(model, "rng", np.random.RandomState()),
    "derived-random": lambda model, seed: setattr(model, "random", random.Random(seed + 1)),
    "copied-random": lambda model, seed: setattr(model, "random", copy.copy(model.random)),
    "late-random": lambda model, seed: (setattr(model, "random", random.Random()), model.random.seed(seed)),
    "derived-rng": lambda model, seed: setattr(model, "rng", np.random.default_rng(seed << 96)),
    "copied-rng": lambda model, seed: setattr(model, "rng", copy.deepcopy(model.rng)),
    "derived-legacy": lambda model, seed: setattr(model, "rng", np.random.RandomState(seed + 1)),
}


class Harvest(mesa.Model):
    def __init__(self, action="nothing", crop=1, rng=None):
        super().__init__(rng=rng)
        ACTIONS[action](self, rng)
        self.datacollector = mesa.DataCollector({"income": lambda model: 3.5 * crop})
        self.datacollector.collect(self)


class Farmer(mesa.Agent):
    def __init__(self, model):
        super().__init__(model)
        random.seed(42)


class Village(accord.Society):
    def __init__(self, **settings):
        super().__init__(Farmer, **settings)


class FixedServer(accord.Server):
    def __init__(self, *given, **named):
        super().__init__(*given, **named)
        np.random.seed(42)

    def step(self):
        pass


def sweep_harvest(action, replicates=3, **options):
    return accord.sweep(Harvest, action=action, max_steps=1, replicates=replicates, seed=1, **options)


@pytest.mark.parametrize("action", ["numpy", "plain", "many-draws", "varying-draws", "one-derived"])
def test_a_fixed_global_seed_warns_once(action):
    module = "random" if action in ("plain", "one-derived") else "numpy.random"
    with pytest.warns(SettingWarning, match=f"of 6 replicates .* a seed in the module {module},") as caught:
        sweep_harvest(action, 6)
    assert len(caught) == 1


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures", "copied_workers", "no_suggestions")
def test_a_certain_effect_is_significant_only_without_a_fixed_seed(tmp_path):
    sweep_harvest("derived", 12, crop=[1, 2], out=tmp_path / "derived")
    with pytest.warns(SettingWarning, match="12 of 12 replicates"):
        sweep_harvest("numpy", 12, crop=[1, 2], out=tmp_path / "fixed", workers=2)

    for folder in (tmp_path / "derived", tmp_path / "fixed"):
        result = Result(folder)
        write_report(
            result, Study(name="harvest", question="Does the crop matter?", model=result.model), folder
        )
    derived, fixed = ((tmp_path / name / "report.md").read_text() for name in ("derived", "fixed"))
    assert "; significant" in derived
    assert "; significant" not in fixed
    assert "share a seed" in fixed


@pytest.mark.parametrize(
    ("model", "settings"),
    [(Village, {}), ("generals", {"protocol": FixedServer}), ("price-ledger", {"mechanism": FixedServer})],
)
def test_the_constructors_of_agents_count(model, settings):
    with pytest.warns(SettingWarning, match="2 of 2 replicates of a setting share a seed"):
        accord.sweep(model, settings, network="complete(n=4)", max_steps=20, replicates=2)


def test_the_seeds_of_accord_add_no_column():
    runs = sweep_harvest(["nothing", "only-draws", "passed-on"]).runs
    assert not {"state_of_random", "state_of_numpy"} & {*runs.columns}


def test_derived_seeds_give_no_warning():
    actions = [action for action in ACTIONS if action.startswith(("derived", "copied", "late"))]
    assert sweep_harvest(actions).counts == {"ok": 21}


@pytest.mark.parametrize("action", ["unseeded-random", "unseeded-rng", "legacy-rng"])
def test_an_unseeded_generator_gives_no_warning(action):
    assert sweep_harvest(action).counts == {"ok": 3}


def test_a_generator_that_cannot_have_a_seed_warns_once():
    with pytest.warns(SettingWarning, match=r"replaces self\.random with") as caught:
        sweep_harvest("system-random")
    assert len(caught) == 1
