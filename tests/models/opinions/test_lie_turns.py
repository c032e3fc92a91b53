"""Lies of a user's traitor count in the results even if they move nobody, and cannot keep a run from ending."""

import accord
import numpy as np
import pytest
from accord.agents import Conduct
from accord.models import Averaging, PriceLedger, Vectors
from accord.models.seeds import Seed

pytestmark = pytest.mark.quick

TRIMMED = {"network": "complete(n=5)", "rule": "w-msr", "traitors": 1, "rng": 1}
LEDGER = {"network": "complete(n=9)", "traitors": 1, "rng": 1}


class Burst(accord.Traitor):
    """Lies in the steps 30 to 39."""

    reporters = ("lies",)
    lies = 0

    def quote(self, listener):
        if not 30 <= self.model.clock < 40:
            return self.opinion
        self.lies += 1
        return self.invent()

    def invent(self):
        return 500


class WildBurst(Burst):
    def invent(self):
        return self.random.uniform(500, 600)


class Wild(WildBurst):
    def quote(self, listener):
        return self.invent()


class Coin(Burst):
    def quote(self, listener):
        return self.random.choice([500, 600])


@pytest.mark.parametrize("max_steps", [None, 60])
@pytest.mark.parametrize("conduct", [Burst, WildBurst])
def test_a_reporter_counts_lies_that_move_nobody(conduct, max_steps):
    rest = Averaging(**TRIMMED, conduct="honest").run().verdict["agreement"].step
    run = Averaging(**TRIMMED, conduct=conduct, max_steps=max_steps).run().recorded().run
    assert (run["lies"], run["steps"], run["termination"], run["vacuous"]) == (40, 41, "held", "")
    assert run["agreement_step"] == rest < 30


def test_lies_count_on_links_that_come_and_go():
    model = Averaging(**TRIMMED | {"network": "failing(of=complete(n=7), p=0.1)"}, conduct=Burst).run()
    assert model.outcome()["lies"] == model.party(model.traitors[0]).lies > 40


def test_lies_that_change_in_every_step_do_not_prolong_the_run():
    model = Averaging(**TRIMMED, conduct=Wild).run()
    rest = Averaging(**TRIMMED, conduct="stubborn(value=500)").run().clock
    assert (model.counted_steps, model.clock, model.verdict.termination) == (rest, rest + 99, "held")


def test_lies_that_keep_pausing_change_no_judgement():
    model = Averaging(**TRIMMED, conduct=Coin, max_steps=200).run()
    assert model.clock == 200
    assert model.verdict.judgements == Averaging(**TRIMMED, conduct=Wild).run().verdict.judgements


class Pulse(Conduct):
    takes_arrays = True

    def quote(self, view):
        # the step of the pulse depends on the run, and on the coordinate
        return np.where(view.step == 40 + (50 * view.opening).astype(int), 9.0, 5.0)


def test_runs_of_a_batch_have_their_own_turns():
    scenario = Averaging.Scenario(network="complete(n=5)", rule="w-msr", traitors=1, conduct=Pulse())
    seeds = [Seed(1, replicate) for replicate in range(4)]
    for seed, record in zip(seeds, Averaging.run_many(scenario, seeds), strict=True):
        model = Averaging(scenario, rng=seed)
        pulse = 40 + int(50 * model.opinions[model.traitors[0]])
        assert record.run["steps"] == model.run().counted_steps == pulse + 2


def test_a_turn_in_one_coordinate_counts_in_all():
    model = Vectors(**TRIMMED, conduct=Pulse())
    last_pulse = 40 + int(50 * model.opinions[model.traitors[0]].max())
    assert model.run().counted_steps == last_pulse + 2
    assert len(model.step_columns()["range"]) == last_pulse + 3


class Sender(accord.Traitor):
    reporters = ("lies",)
    lies = 0

    def step(self):
        if 30 <= self.model.clock < 40:
            self.lies += 1
            self.say(500)


class Stubborn(accord.Server):
    converges = True

    def step(self):
        pass


@pytest.mark.parametrize(
    ("mechanism", "conduct", "lies"),
    [("trimmed-averaging", Burst, 80), ("signed-median", WildBurst, 80), (Stubborn, Sender, 10)],
)
def test_a_reporter_of_price_ledger_counts_lies_that_change_no_entry(mechanism, conduct, lies):
    run = PriceLedger(**LEDGER, mechanism=mechanism, conduct=conduct).run().recorded().run
    assert (run["lies"], run["steps"]) == (lies, 41)


def test_prices_that_change_in_every_round_count_in_no_result():
    assert PriceLedger(**LEDGER, mechanism="signed-median", conduct=Wild).run().counted_steps == 4
