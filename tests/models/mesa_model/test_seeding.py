"""Replicates of a Mesa model are independent and repeatable, or the sweep says that they are not."""

import pickle
import random
from pathlib import Path

import mesa
import numpy as np
import pytest
from accord import Society, sweep
from accord.agents import SettingWarning
from accord.models.mesa_model import MesaModel
from mesa.experimental.scenarios import Scenario as MesaScenario

pytestmark = pytest.mark.filterwarnings("ignore:The use of the `seed` keyword:FutureWarning")


def advance_generator(seed):
    generator = np.random.default_rng(seed)
    generator.random()
    return generator


KEYWORDS = {
    "nothing": lambda seed: {},
    "rng": lambda seed: {"rng": seed},
    "seed": lambda seed: {"seed": seed},
    "generator": lambda seed: {"rng": np.random.default_rng(seed)},
    "next": lambda seed: {"rng": seed + 1},
    "drawn": lambda seed: {"rng": random.randrange(10**9)},
    "used": lambda seed: {"rng": advance_generator(seed)},
    "spawned": lambda seed: {"rng": np.random.SeedSequence(seed).spawn(1)[0]},
    "huge": lambda seed: {"rng": seed + 2**70},
    "text": lambda seed: {"seed": f"run {seed}"},
    "scenario": lambda seed: {"scenario": MesaScenario(rng=seed)},
    "empty-scenario": lambda seed: {"scenario": MesaScenario()},
}


class Draw(mesa.Model):
    def __init__(self, way="rng", fixed=None, seed=None):
        seed = seed if fixed is None else fixed
        super().__init__(**KEYWORDS.get(way, KEYWORDS["nothing"])(seed))
        if way == "again":
            self.random.seed(seed)
        elif way == "again-without":
            self.random.seed(None)
        elif way == "new-random":
            self.random = random.Random(seed)
        elif way == "new-rng":
            self.reset_rng(seed)
        elif way == "reset":
            self.rng.random()
            self.reset_rng()
        self.x = self.random.random()
        self.y = self.rng.random()
        self.datacollector = mesa.DataCollector({"x": "x", "y": "y"})
        self.datacollector.collect(self)


class Direct(mesa.Model):
    def __init__(self):
        mesa.Model.__init__(self)


class Village(Society):
    def __init__(self, fixed=None, rng=None, **settings):
        super().__init__(mesa.Agent, rng=fixed, **settings)


def sweep_draws(replicates=3, workers=1, out=None, **factors):
    return sweep(
        Draw, {"max_steps": 1, **factors}, replicates=replicates, seed=1, workers=workers, out=out
    ).runs


@pytest.mark.heavy_except("again", "new-rng")
@pytest.mark.parametrize(
    "way",
    ["nothing", "seed", "scenario", "empty-scenario", "again", "again-without", "new-random", "new-rng"],
)
def test_both_generators_get_the_seed_of_accord(way):
    runs, seeds = sweep_draws(way=way), sweep_draws()["model_seed"].tolist()
    assert runs["model_seed"].tolist() == seeds
    assert runs["x"].tolist() == [random.Random(seed).random() for seed in seeds]
    assert runs["y"].tolist() == [np.random.default_rng(seed).random() for seed in seeds]


def test_reset_rng_keeps_the_seed():
    columns = ["x", "y", "model_seed"]
    assert sweep_draws(way="reset")[columns].equals(sweep_draws()[columns])


@pytest.mark.parametrize("way", ["generator", "next", "drawn", "used", "spawned", "huge", "text"])
def test_a_derived_seed_is_repeatable_and_gives_no_warning(way):
    first, second = (sweep_draws(way=way)[["x", "y", "model_seed"]] for _ in range(2))
    assert first.equals(second)
    assert first.nunique().tolist() == [3, 3, 3]


@pytest.mark.parametrize("way", ["rng", "seed", "generator", "scenario", "again", "new-rng"])
def test_a_fixed_seed_is_named_and_recorded(way):
    with pytest.warns(SettingWarning, match="3 of 3 replicates of a setting share the seed 42"):
        assert sweep_draws(way=way, fixed=42)["model_seed"].tolist() == [42] * 3


@pytest.mark.parametrize("way", ["used", "spawned", "huge", "text", "new-random"])
def test_a_fixed_seed_without_an_integer_has_a_checksum(way):
    with pytest.warns(SettingWarning, match="share one seed"):
        assert (sweep_draws(way=way, fixed=42)["model_seed"] < 0).all()


@pytest.mark.heavy_except("fixed-1")
@pytest.mark.parametrize("workers", [1, 2])
@pytest.mark.parametrize("factor", ["fixed", "model_seed"])
@pytest.mark.usefixtures("copied_workers")
def test_a_seed_as_a_factor_warns_once_when_it_gets_replicates(factor, workers, tmp_path: Path):
    assert sweep_draws(1, workers, tmp_path, **{factor: [0, 7]})["model_seed"].tolist() == [0, 7]
    with pytest.warns(SettingWarning, match="2 of 2 replicates of a setting share the seed 0") as warnings:
        sweep_draws(2, workers, tmp_path, **{factor: [0, 7]})
    assert len(warnings) == 1


def test_the_factor_model_seed_warns_if_it_does_not_reach_mesa():
    with pytest.warns(SettingWarning, match="model_seed does not reach Mesa"):
        sweep_draws(1, fixed=42, model_seed=[3, 7])


def test_a_direct_call_of_mesa_is_seeded_and_the_model_keeps_its_class():
    model = MesaModel.of(Direct)(model_seed=7, rng=1).mesa_model
    assert type(model) is Direct
    assert "seed" not in vars(model.random)
    assert pickle.loads(pickle.dumps(model)).random.random() == random.Random(7).random()
    assert Direct().random.random() != Direct().random.random()


def test_a_society_is_seeded_and_checked():
    settings = {"network": "ring(n=4)", "max_steps": 1}
    model = MesaModel.of(Village)(**settings, model_seed=7, rng=1).mesa_model
    assert model.random.random() == random.Random(7).random()
    with pytest.warns(SettingWarning, match="share the seed 42"):
        sweep(Village, settings | {"fixed": 42}, replicates=2, seed=1)
