"""A sweep warns if the steps draw from a generator with a fixed seed, and only then."""

import copy
import random
import warnings
from random import Random
from types import MethodType

import accord
import mesa
import numpy as np
import pytest
from accord.agents import SettingWarning
from accord.agents.opinions.rules import Rule
from accord.models.mesa_model import MesaModel
from numpy.random import Generator, Philox, RandomState, default_rng
from pydantic import PrivateAttr

KINDS = {"plain": Random, "default": default_rng, "legacy": RandomState}
PLAIN, DEFAULT, LEGACY = Random(1), default_rng(2), RandomState(3)  # noqa: S311
UNSEEDED = default_rng()


def get_global(kind):
    return {"plain": PLAIN, "default": DEFAULT, "legacy": LEGACY, "unseeded": UNSEEDED}[kind]


def create(kind, seed):
    return Generator(Philox(seed)) if kind == "philox" else KINDS[kind](seed)


class Trader(mesa.Agent):
    def __init__(self, model, generator):
        super().__init__(model)
        self.luck = generator


class Economy(mesa.Model):
    def __init__(self, kind="default", place="model", origin="fixed", rng=None):
        super().__init__(rng=rng)
        self.kind, self.place = kind, place
        self.chosen = {"fixed": 42, "same": rng, "derived": rng + 1, "none": None}[origin]
        if place in ("model", "landscape"):
            self.shocks = create(kind, self.chosen)
            self.shocks.random()
        elif place == "list":
            self.streams = create(kind, self.chosen).spawn(2)
        elif place == "agents":
            for _ in range(20):
                Trader(self, create(kind, self.chosen))
        elif place == "reseeded-global":
            get_global(kind).seed(self.chosen)
        self.other = default_rng(rng + 2)
        self.income = 0.0
        self.datacollector = mesa.DataCollector({"income": "income"})

    def step(self):
        self.income += self.other.random()
        for _ in range(self.random.randint(1, 5)):
            self.income += sum(generator.random() for generator in self.list_generators())
        self.datacollector.collect(self)

    def list_generators(self):
        match self.place:
            case "model":
                return [self.shocks]
            case "list":
                return self.streams
            case "module":
                module = random if self.kind == "plain" else np.random
                module.seed(self.chosen)
                return [module]
            case "agents":
                return self.agents.get("luck")
            case "step":
                return [create(self.kind, self.chosen)]
            case "global" | "reseeded-global":
                return [get_global(self.kind)]
        return []


class Shaky(Rule):
    _luck: Random = PrivateAttr(default_factory=lambda: Random(42))  # noqa: S311

    def __call__(self, own, heard, weights):
        return own + self._luck.random()


class Endowed(accord.Server):
    def __init__(self, *given, **named):
        super().__init__(*given, **named)
        self.luck = default_rng(42)
        self.wealth = self.luck.random()

    def step(self):
        pass


class Gambler(Endowed):
    def step(self):
        self.wealth += self.luck.random()


def sweep_economy(**settings):
    """Return the warnings of a sweep, except for the one about changed globals."""
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        result = accord.sweep(Economy, settings, max_steps=3, replicates=4, seed=1)
    assert {*result.counts} == {"ok"}
    return [str(warning.message) for warning in caught if "the runs change" not in str(warning.message)]


@pytest.mark.parametrize(
    ("kind", "place"),
    [
        *((kind, place) for kind in KINDS for place in ("model", "agents", "step", "global")),
        ("default", "list"),
        ("philox", "list"),
        ("philox", "model"),
        ("philox", "agents"),
        ("plain", "reseeded-global"),
        ("legacy", "reseeded-global"),
    ],
)
def test_a_fixed_seed_in_the_steps_warns_once(kind, place):
    (warning,) = sweep_economy(kind=kind, place=place)
    assert warning.startswith("4 of 4 replicates of a setting share a seed in a generator from")


@pytest.mark.parametrize("kind", ["plain", "legacy"])
def test_a_step_that_seeds_a_global_generator_warns(kind):
    (warning,) = sweep_economy(kind=kind, place="module")
    assert warning.startswith("4 of 4 replicates of a setting share a seed in the module")
    assert not sweep_economy(kind=kind, place="module", origin=["same", "derived", "none"])


def test_the_global_seed_function_equals_the_original_as_numba_needs():
    MesaModel.of(Economy)(max_steps=1, rng=1).run()
    original = MethodType(Random.seed.__wrapped__, random.seed.__self__)
    assert {original: "compiled"}[random.seed] == "compiled"


def test_seeds_that_follow_from_the_run_give_no_warning():
    origins = ["same", "derived", "none"]
    assert not sweep_economy(kind=[*KINDS, "philox"], place=["model", "agents", "step"], origin=origins)
    assert not sweep_economy(kind=["plain", "legacy"], place="reseeded-global", origin=origins)


def test_runs_that_continue_an_unseeded_global_generator_are_independent():
    assert not sweep_economy(kind="unseeded", place="global")


def test_a_landscape_gives_no_warning():
    assert not sweep_economy(kind=[*KINDS, "philox"], place="landscape")


def test_the_constructor_of_an_agent_can_come_as_late_as_the_first_step():
    options = {"network": "complete(n=4)", "max_steps": 20, "replicates": 2, "seed": 1}
    accord.sweep("price-ledger", mechanism=Endowed, **options)
    with pytest.warns(SettingWarning, match=r"share a seed in a generator from Endowed\.__init__"):
        accord.sweep("price-ledger", mechanism=Gambler, **options)


def test_the_generator_of_a_rule_counts():
    with pytest.warns(SettingWarning, match="share a seed in a generator from _luck"):
        accord.sweep("averaging", rule=Shaky(), network="ring(n=4)", max_steps=3, replicates=2, seed=1)


def test_a_copy_of_a_run_has_the_same_marks():
    run = MesaModel.of(Economy)(place="agents", max_steps=3, rng=1)
    twin = copy.deepcopy(run)
    marks = run.run().recorded().run["state_of_generators"]
    assert marks == twin.run().recorded().run["state_of_generators"]
    assert len(marks.split()) == 8 + 1  # some of the agents, and `other`


@pytest.mark.parametrize("name", ["BoltzmannWealth", "Schelling", "VirusOnNetwork", "BoidFlockers"])
def test_the_examples_of_mesa_have_no_marks(name):
    run = MesaModel.of(getattr(pytest.importorskip("mesa.examples"), name))(max_steps=1, rng=1).run()
    assert "state_of_generators" not in run.recorded().run
