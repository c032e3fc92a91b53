"""Generators that a run creates without a seed get their seeds from the run."""

import copy
import os
import pickle
import random
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from functools import cache
from hashlib import shake_128
from importlib import import_module

import accord
import mesa
import numpy as np
import pytest
from accord.agents.opinions.rules import Rule
from accord.models import Averaging
from accord.models.mesa_model import MesaModel
from accord.models.seeds import GlobalNumbers, Seed, defer_restoring_generators

DRAWS = {
    "plain": lambda: random.Random().random(),  # noqa: S311
    "default": lambda: np.random.default_rng().random(),
    "legacy": lambda: np.random.RandomState().random(),
    "philox": lambda: np.random.Generator(np.random.Philox()).random(),
    "global-plain": lambda: (random.seed(), random.random())[1],  # noqa: S311
    "global-numpy": lambda: (np.random.seed(), np.random.random())[1],  # noqa: NPY002
    "inner-mesa": lambda: mesa.Model().rng.random(),
    "inner-accord": lambda: Seed.of(None).number / 2**63,
}


class Walk(mesa.Model):
    def __init__(self, source="default", rng=None):
        super().__init__(rng=rng)
        self.source = source
        self.place = DRAWS[source]()
        self.datacollector = mesa.DataCollector({"place": "place"})

    def step(self):
        self.place += DRAWS[self.source]()
        self.datacollector.collect(self)


class Noisy(Rule):
    takes_arrays = True

    def __call__(self, own, heard, weights):
        return own + np.random.default_rng().random(np.shape(own))


def draw():
    return np.random.default_rng().random()


def sweep_places(seed, **options):
    result = accord.sweep(Walk, source=[*DRAWS], max_steps=2, replicates=3, seed=seed, **options)
    return result.runs["place"].tolist()


def test_the_seed_follows_from_the_name_of_the_function_and_its_count():
    seeds = [int.from_bytes(shake_128(b"7 draw %d" % count).digest(12)) * 2**32 + 7 for count in (1, 2)]
    with GlobalNumbers(7):
        DRAWS["default"]()
        assert [draw(), draw()] == [np.random.default_rng(seed).random() for seed in seeds]


def test_a_seed_repeats_the_sweep():
    places = sweep_places(1)
    assert places == sweep_places(1)
    assert all(len({*places[first : first + 3]}) == 3 for first in range(0, len(places), 3))
    assert not {*places} & {*sweep_places(2)}


@pytest.mark.heavy
@pytest.mark.usefixtures("copied_workers")
def test_workers_give_the_same_runs():
    assert sweep_places(1, workers=2) == sweep_places(1)


def test_modules_paths_and_lines_do_not_matter():
    drawn = set()
    for module, path, lines in ("__main__", "a/model.py", 0), ("model", "b/other.py", 5):
        variables = {"__name__": module, "np": np}
        exec(
            compile("\n" * lines + "def f(): return np.random.default_rng().random()", path, "exec"),
            variables,
        )
        with GlobalNumbers(7):
            drawn.add(variables["f"]())
    assert len(drawn) == 1


@pytest.mark.parametrize("duplicate", [copy.deepcopy, lambda run: pickle.loads(pickle.dumps(run))])
def test_a_copy_of_a_run_continues_alike(duplicate):
    def start():
        return Averaging(network="ring(n=4)", rule=Noisy(), max_steps=4, rng=3)

    run = start()
    run.step()
    twin = duplicate(run)
    assert twin.run().opinions.tolist() == run.run().opinions.tolist() == start().run().opinions.tolist()


def test_runs_that_need_seeds_are_not_simulated_together():
    scenario = Averaging.Scenario(network="ring(n=4)", rule=Noisy(), max_steps=2)
    seeds = [Seed(1, 0), Seed(1, 1)]
    single = [Averaging(scenario, rng=seed).run().recorded().run for seed in seeds]
    assert str([record.run for record in Averaging.run_many(scenario, seeds)]) == str(single)


def test_a_generator_that_gets_its_own_seed_does_not_use_the_numbers():
    with GlobalNumbers(7) as numbers:
        np.random.RandomState(3)
        random.Random().seed(3)  # noqa: S311
        copy.deepcopy((random.Random(3), np.random.default_rng(3), np.random.RandomState(3)))  # noqa: S311
        assert not numbers.used
        np.random.RandomState()
        assert numbers.used
        np.random.RandomState(3)
        assert numbers.used


def test_imports_and_caches_shift_no_seeds(tmp_path, monkeypatch):
    (tmp_path / "late_library.py").write_text(
        "from numpy import random\ndef f(): return random.default_rng()\nf()"
    )
    monkeypatch.syspath_prepend(tmp_path)
    cached = cache(lambda: np.random.default_rng())
    drawn = set()
    for _ in range(2):
        with GlobalNumbers(7):
            cached()
            drawn.add(import_module("late_library").f().random())
    del sys.modules["late_library"]
    assert len(drawn) == 1


def draw_in_thread():
    with ThreadPoolExecutor(1) as pool:
        return pool.submit(draw).result()


def draw_in_fork():
    reader, writer = os.pipe()
    if not (child := os.fork()):
        os.write(writer, str(draw()).encode())
        os._exit(0)
    os.waitpid(child, 0)
    os.close(writer)
    with open(reader) as pipe:  # noqa: PTH123
        return pipe.read()


@pytest.mark.filterwarnings("ignore:This process .* is multi-threaded")
@pytest.mark.parametrize(
    "ask",
    [lambda: next(tempfile._RandomNameSequence()), draw_in_thread, *[draw_in_fork][: hasattr(os, "fork")]],
)
def test_the_standard_library_and_other_threads_and_processes_stay_unseeded(ask):
    with GlobalNumbers(7):
        first = ask()
    with GlobalNumbers(7):
        assert ask() != first


def test_code_between_runs_stays_unseeded():
    drawn = set()
    with defer_restoring_generators():
        for _ in range(2):
            MesaModel.of(Walk)(max_steps=1, rng=1).run()
            drawn |= {draw(), Seed.of(None).number}
    assert len(drawn) == 4
