"""Each run gets its own copies of mutable levels, and its own global random numbers."""

import random
from dataclasses import MISSING
from threading import Lock
from typing import Any

import mesa
import networkx as nx
import numpy as np
import pandas as pd
import pytest
from accord import Negotiator, sweep
from accord.agents.opinions.rules import Rule
from accord.core.copies import own_copies
from accord.core.errors import SettingWarning
from accord.models import Averaging
from accord.models.mesa_model import MesaModel
from accord.models.seeds import GlobalNumbers
from scipy import stats

UNSET = type("Unset", (), {})()


class Town(mesa.Model):
    def __init__(self, given=None, use=None, roads=nx.path_graph(3), mode=UNSET, rng=None):  # noqa: B008
        super().__init__(rng=rng)
        assert mode is UNSET
        roads.add_node(len(roads))
        self.size, self.x = len(roads), use(given) if use else 0
        self.datacollector = mesa.DataCollector({"x": "x", "size": "size"})

    def step(self):
        self.datacollector.collect(self)


def doubled(table):
    table.loc[:, "price"] *= 2
    return table["price"].sum()


def lengthened(nested):
    nested["stock"][0].append(0)
    return len(nested["stock"][0])


def runs_with(given: Any, use: Any) -> pd.DataFrame:
    return sweep(Town, {"given": [given], "use": use, "max_steps": 1}, replicates=3).runs


@pytest.mark.parametrize(
    ("given", "use", "expected"),
    [
        (pd.DataFrame({"price": [1.0, 2.0]}), doubled, 6),
        (pd.DataFrame({"stock": [[5, 7]]}), lengthened, 3),
        ({"stock": ([5],)}, lengthened, 2),
        (np.array([[1, 4]]), lambda array: np.add(array, 1, out=array).sum(), 7),
    ],
)
def test_runs_share_neither_levels_nor_defaults(given: Any, use: Any, expected: int) -> None:
    assert runs_with(given, use)[["x", "size"]].to_numpy().tolist() == [[expected, 4]] * 3
    assert use(given) == expected  # the user's object is unchanged


def test_a_level_without_a_copy_is_shared_with_one_warning() -> None:
    with pytest.warns(SettingWarning) as warned:
        runs = runs_with({"stock": [[]], "lock": Lock()}, lengthened)
    assert ["given cannot be copied" in str(warning.message) for warning in warned].count(True) == 1
    assert (runs["x"].tolist(), runs["size"].tolist()) == ([1, 2, 3], [4, 4, 4])


def test_a_distribution_still_draws_from_the_global_generator() -> None:
    assert runs_with(stats.norm(2, 3), lambda normal: normal.rvs())["x"].nunique() == 3


def test_defaults_can_contain_a_lock_or_a_distribution() -> None:
    lock, nested = Lock(), {"normal": stats.norm(2, 3)}

    class Guarded(Town):
        def __init__(self, lock=lock, nested=nested, rng=None):
            super().__init__(nested["normal"], lambda normal: normal.rvs(), nx.Graph(), rng=rng)

    with pytest.warns(SettingWarning, match="the value of lock cannot be copied"):
        assert sweep(Guarded, max_steps=1, replicates=3).runs["x"].nunique() == 3


def test_read_only_values_are_shared_and_common_parts_stay_common() -> None:
    fixed, common = np.broadcast_to(1.0, (5, 7)), [1]
    given = {"fixed": fixed, "nested": {"fixed": fixed, "common": common}, "common": common}
    copies, shared = own_copies(given)
    assert copies["fixed"] is copies["nested"]["fixed"] is fixed
    assert copies["common"] is copies["nested"]["common"] is not common
    assert not shared


def test_sentinels_are_shared_but_iterators_and_empty_objects_are_copied() -> None:
    given = {"nested": [MISSING], "numbers": iter([4, 9]), "empty": type(UNSET)()}
    copies, _ = own_copies(given)
    assert copies["nested"][0] is MISSING
    assert (next(copies["numbers"]), next(given["numbers"])) == (4, 4)
    assert copies["empty"] is not given["empty"]


class Counting(Rule):
    memory: Any = None

    def __call__(self, own, heard, weights):
        self.memory.append(0)
        return np.full_like(own, len(self.memory))


class Hoarder(Negotiator):
    def __init__(self, model, stock=(), lock=None):
        super().__init__(model)
        stock.append(0)
        self.stock = stock

    def step(self):
        self.opinion = len(self.stock)


def test_a_part_starts_each_run_with_its_own_parameters() -> None:
    rule = Counting(memory=[0, 0])
    steps = sweep("averaging", {"network": "ring(n=4)", "rule": rule, "max_steps": 1}, replicates=3).steps
    assert steps.query("step == 1")["mean"].nunique() == 1
    assert rule.memory == [0, 0]


def test_agents_share_only_the_keyword_that_cannot_be_copied() -> None:
    factors = {"network": "ring(n=4)", "rule": Hoarder, "rule.stock": [[0, 0]], "rule.lock": Lock()}
    with pytest.warns(SettingWarning) as warned:
        steps = sweep("averaging", factors, max_steps=1, replicates=2).steps
    assert ["Hoarder.lock cannot be copied" in str(warning.message) for warning in warned].count(True) == 1
    assert steps.query("step == 1")["mean"].tolist() == [3, 3]


class Lottery(mesa.Model):
    def __init__(self, rng=None):
        super().__init__(rng=rng)
        self.own = self.random.random(), self.rng.random(), np.random.RandomState(rng).random()
        self.others = random.random(), np.random.random()


def test_the_global_generators_differ_from_each_other_and_from_those_of_the_model() -> None:
    model = MesaModel.of(Lottery)(model_seed=7, rng=1).mesa_model
    assert model.own[:2] == (mesa.Model(rng=7).random.random(), np.random.default_rng(7).random())
    assert len({*model.own, *model.others}) == 5
    with GlobalNumbers(7):  # as for a topology of the user
        assert random.random() != np.random.random()


def test_the_global_generators_of_an_agreement_model_have_their_own_numbers() -> None:
    class Drawing(Averaging):
        def setup(self):
            super().setup()
            self.drawn = random.random(), np.random.random(), self.random.random(), self.rng.random()

        def outcome(self):
            return {**super().outcome(), "drawn": (*self.drawn, random.random(), np.random.random())}

    assert len({*Drawing(network="petersen", max_steps=1, rng=1).run().recorded().run["drawn"]}) == 6
