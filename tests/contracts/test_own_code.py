"""What holds for code of users that draws global random numbers: replicate k draws the same ones everywhere."""

import random
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord.agents import Rule
from accord.core.parameters import has_own_code
from accord.core.user_classes import OWN
from accord.experiments import sweep
from accord.experiments.designs.own_levels import import_classes_and_rename_levels
from accord.experiments.user_code.loading import load_model
from accord.models import Averaging, Generals
from accord.models.seeds import Seed

from ..stepping import run_by_steps

PARTS = '''
import random
from typing import ClassVar

import numpy as np
from accord.agents import Conduct, Rule
from accord.agents.bargaining.tactics.time_dependent import TimeDependent
from accord.agents.exchange.exchanges.coin import Coin
from accord.agents.market.traders.shaded import Shaded
from accord.agents.messages.protocols.minimum import Minimum
from accord.agents.optimisation.algorithms.gradient_descent import GradientDescent
from accord.agents.swarm.behaviours.rendezvous import Rendezvous
from accord.models import AgreementModel, Averaging, Column, Opening, Scenario
from accord.models.messages.channels.constant import Constant
from accord.models.networks.schemes.uniform import Uniform
from accord.models.networks.topologies.ring import Ring

class Noisy(Rule):
    """Average with noise."""

    def __call__(self, own, heard, weights):
        return own + np.nansum(weights * (heard - own), axis=0) + 0.01 * np.random.normal()

class Lazy(Rule):
    """Average, but sometimes stay."""

    def __call__(self, own, heard, weights):
        return own if random.random() < 0.7 else own + np.nansum(weights * (heard - own), axis=0)

class Liar(Conduct):
    """Quote random opinions."""

    def quote(self, view):
        return np.random.random(len(view.own))

class Toss(Minimum):
    """Decide a random value."""

    def machine(self, seat):
        return super().machine(seat.but(value=random.randrange(100)))

class Moody(TimeDependent):
    """Concede in random steps."""

    def conceded(self, times):
        return super().conceded(times) * np.random.random()

class Greedy(Shaded):
    """Quote a random price."""

    def prices(self, asked):
        return np.round(super().prices(asked) + 5 * np.random.random())

class Slow(Constant):
    """Random delays."""

    def route(self, rng, now, sender, recipient, message, arrivals):
        return (now + random.random(),)

class Gift(Coin):
    """Sometimes give a coin."""

    def transfer(self, meeting):
        return super().transfer(meeting) * (np.random.random() < 0.5)

class Stumbling(Rendezvous):
    """Move to random places."""

    def velocities(self, scene):
        return super().velocities(scene) * np.random.random()

class Sloppy(GradientDescent):
    """Use random step sizes."""

    def advance(self, state, parties, step, time):
        return super().advance(state, parties, step * np.random.random(), time)

class Rough(Opening):
    """Random opinions."""

    def opinions(self, network, rng):
        return np.random.random(network.n)

class Anywhere(Ring):
    """A ring of a random size."""

    is_random: ClassVar[bool] = True

    def build(self, rng):
        return Ring(n=random.randrange(3, 40)).build(rng)

class Biased(Uniform):
    """Random weights."""

    def neighbour_weights(self, network):
        return super().neighbour_weights(network) * random.random()

class Crowd(Averaging):
    """Averaging with random events."""

    def advance(self):
        super().advance()
        self.opinions[0] += random.random()

class WalkScenario(Scenario):
    drift: float = 0.0

class Walk(AgreementModel):
    """A random walk."""

    Scenario = WalkScenario
    outcomes = {"place": Column("float64", "1", "place"), "guess": Column("float64", "1", "estimate")}

    def setup(self):
        self.place = random.random()

    def advance(self):
        self.place += self.scenario.drift + np.random.normal()
        self.running = self.clock < 3 + random.randrange(5)

    def judge(self):
        return []

    def outcome(self):
        return {"place": self.place, "guess": self.place + np.random.normal()}
'''
RING = {"network": "ring(n=7)", "max_steps": 12}
CASES: dict[str, tuple[str, dict[str, Any]]] = {
    "rule": ("averaging", {"rule": "mine.py:Noisy", **RING}),
    "rule that seldom moves": ("averaging", {"rule": "mine.py:Lazy", **RING}),
    "rule for vectors": ("vectors", {"rule": "mine.py:Noisy", **RING}),
    "conduct": ("averaging", {"conduct": "mine.py:Liar", "traitors": 1, **RING}),
    "weights": ("averaging", {"weights": "mine.py:Biased", **RING}),
    "opening": ("averaging", {"initial": "mine.py:Rough", **RING}),
    "network": ("averaging", {"network": "mine.py:Anywhere", "max_steps": 3}),
    "protocol": ("generals", {"protocol": "mine.py:Toss", "network": "complete(n=4)"}),
    "channel": ("generals", {"protocol": "ben-or", "channel": "mine.py:Slow", "network": "complete(n=4)"}),
    "tactic": ("negotiation", {"tactic": "mine.py:Moody", "deadline": 20}),
    "trader": ("market", {"trader": "mine.py:Greedy", "periods": 2}),
    "exchange": ("exchange", {"exchange": "mine.py:Gift", "max_steps": 9}),
    "behaviour": ("swarm", {"behaviour": "mine.py:Stumbling", "robots": 6, "max_steps": 9}),
    "algorithm": ("optimisation", {"algorithm": "mine.py:Sloppy", "max_steps": 9}),
    "model": ("mine.py:Walk", {"drift": 1.0}),
    "model derived from one of accord": ("mine.py:Crowd", RING),
}
RUNS = 5


@pytest.fixture(params=CASES)
def case(request: pytest.FixtureRequest, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Any]:
    (tmp_path / "mine.py").write_text(PARTS)
    monkeypatch.chdir(tmp_path)
    model, settings = CASES[request.param]
    yield load_model(model), import_classes_and_rename_levels(settings)
    OWN.clear()


def numbers(runs: pd.DataFrame) -> pd.DataFrame:
    return runs.drop(columns=["seconds", "run"]).reset_index(drop=True)


def states() -> str:
    return str((random.getstate(), np.random.get_state(legacy=False)))


@pytest.mark.heavy_except("algorithm", "behaviour", "exchange", "rule for vectors", "tactic", "trader")
def test_replicate_k_draws_the_same_numbers_everywhere(case: Any) -> None:
    model, settings = case
    before = states()
    result = sweep(model, settings, replicates=RUNS)
    expected = numbers(result.runs)
    assert (expected["status"] == "ok").all(), expected["error"].iloc[0]
    assert len(expected.drop(columns="replicate").drop_duplicates()) > 1  # the replicates differ

    alone = numbers(sweep(model, settings, replicates=RUNS, part="4/5", out="part").runs)
    pd.testing.assert_frame_equal(alone, expected.iloc[[3]].reset_index(drop=True))
    found = {
        "one of many": model.run_many(model.Scenario(**settings), [Seed(0, 2), Seed(0, 3)])[1].run,
        "a single run": model(**settings, rng=0, replicate=3).run().recorded().run,
        "a replay": result.replay(3).recorded().run,
    }
    assert states() == before
    stepwise = model(**settings, rng=0, replicate=3)
    while stepwise.running:
        np.random.random(random.randrange(1, 5))
        stepwise.step()
    found["single steps"] = stepwise.recorded().run
    for how, run in found.items():
        known = expected.iloc[3][[*run]]
        differing = [name for name in run if not (run[name] == known[name] or pd.isna(known[name]))]
        assert not differing, f"{how}: {run[differing[0]]} is not {known[differing[0]]}"


@pytest.mark.heavy_except("rule")
@pytest.mark.parametrize("case", ["rule", "tactic", "model"], indirect=True)
def test_workers_draw_the_same_numbers_too(case: Any, request: pytest.FixtureRequest) -> None:
    model, settings = case
    if "rule" not in settings:  # one case is enough for new processes, which need seconds to start
        request.getfixturevalue("copied_workers")
    one, two = (sweep(model, settings, replicates=RUNS, workers=workers) for workers in (1, 2))
    pd.testing.assert_frame_equal(numbers(one.runs), numbers(two.runs))


def test_code_without_random_numbers_still_runs_together(monkeypatch: pytest.MonkeyPatch) -> None:
    class Midrange(Rule):
        takes_arrays = True

        def __call__(self, own: Any, heard: Any, weights: Any) -> Any:
            known = np.concatenate([own[None], heard])
            return (np.nanmin(known, axis=0) + np.nanmax(known, axis=0)) / 2

    scenario, seeds = Averaging.Scenario(rule=Midrange(), network="ring(n=7)"), [Seed(1, k) for k in range(4)]
    alone = [run_by_steps(Averaging(scenario, rng=seed)).recorded().run for seed in seeds]
    monkeypatch.setattr(Averaging, "run", None)
    assert [each.run for each in Averaging.run_many(scenario, seeds)] == alone


@pytest.mark.parametrize("case", ["rule", "rule that seldom moves"], indirect=True)
def test_repeated_opinions_are_those_of_the_run(case: Any) -> None:
    model, settings = case
    run = model(**settings, rng=3)
    assert np.array_equal(run.stated_opinions()[-1], run.run().opinions)


def test_a_part_that_refers_to_itself_is_examined_once() -> None:
    class Own(Rule):  # as soon as a user has written a class, accord examines the parts of each scenario
        pass

    scenario = Generals(rng=1).run().scenario
    assert scenario.channel.alone.stages == (scenario.channel,)  # `alone` is a cached property
    assert not has_own_code(scenario)
