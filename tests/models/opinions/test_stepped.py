"""Agents in the model Averaging."""

import accord
import numpy as np
import pandas as pd
import pytest
from accord.agents import InputError
from accord.models import Averaging
from accord.models.opinions.batch import Batch

pytestmark = pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")
ALL = ("steps", "parties", "trajectories")


class Trimmer(accord.Negotiator):
    """W-MSR, as an agent."""

    settles = True

    def step(self):
        own, heard = self.opinion, sorted(self.heard.items(), key=lambda each: each[1])
        f = self.f - sum(weight != 0 and node not in self.heard for node, weight in self.weights.items())
        total = 0.0
        for rank, (node, quote) in enumerate(heard):
            if not ((quote < own and rank < f) or (quote > own and rank >= len(heard) - f)):
                total += self.weights[node] * (quote - own)
        self.opinion = own + total


class Shouter(accord.Traitor):
    settles = True

    def __init__(self, model, price=5.0):
        super().__init__(model)
        self.price = price

    def quote(self, listener):
        return self.price


def assert_same(one, other):
    one, other = one.run().recorded(), other.run().recorded()
    pd.testing.assert_series_equal(pd.Series(one.run), pd.Series(other.run), check_exact=True)
    for mine, theirs in ((one.steps, other.steps), (one.parties, other.parties)):
        pd.testing.assert_frame_equal(pd.DataFrame(mine), pd.DataFrame(theirs), check_exact=True)


CONDUCTS = [
    each for each in Averaging.Scenario.choices("conduct") if each not in ("language-model", "person")
]


@pytest.mark.heavy_except(
    "complete(n=9)-colluding",
    "delayed(of=petersen)-colluding",
    "failing(of=petersen, p=0.2)-colluding",
    "karate-colluding",
)
@pytest.mark.parametrize("conduct", CONDUCTS)
@pytest.mark.parametrize(
    "network", ["karate", "complete(n=9)", "failing(of=petersen, p=0.2)", "delayed(of=petersen)"]
)
def test_w_msr_as_an_agent_equals_the_rule_to_the_last_bit(conduct, network, monkeypatch):
    given = {"network": network, "conduct": conduct, "traitors": 2, "max_steps": 40, "rng": 3, "record": ALL}
    agents = Averaging(rule=Trimmer, **given)
    if conduct in (
        "drift",
        "random",
    ):  # agents wait even for lies that they ignore, so the rule must wait as long
        rule = Averaging(rule="w-msr", **given).run()
        assert agents.run().verdict["agreement"] == rule.verdict["agreement"]
        monkeypatch.setattr(Batch, "earliest", agents.clock)
    assert_same(agents, Averaging(rule="w-msr", **given))


@pytest.mark.parametrize(
    "given",
    [
        {"network": "petersen"},  # agreement
        {"network": "complete(n=9)", "traitors": 2},  # agreement with traitors
        {"network": "ring(n=9)", "traitors": 1},  # rest without agreement
        {"network": "complete(n=6)", "weights": "constant(alpha=0.9, allow_unstable=true)"},  # divergence
        {
            "network": "erdos-renyi(n=12, p=0.5)",
            "traitors": 2,
            "placement": "worst(draws=3)",
            "max_steps": 30,
        },
    ],
)
def test_agents_that_go_ahead_end_at_the_same_step(given):
    model = Averaging(rule=Trimmer, rng=1, record=ALL, **given)
    assert_same(model, Averaging(rule="w-msr", rng=1, record=ALL, **given))
    assert model.clock == model.recorded().steps["step"][-1] < 1000


@pytest.mark.parametrize("rule", ["linear", "w-msr", "voter", Trimmer])
def test_a_traitor_of_the_user_equals_the_built_in_conduct(rule):
    given = {"network": "petersen", "rule": rule, "traitors": 2, "max_steps": 30, "rng": 2, "record": ALL}
    assert_same(Averaging(conduct=Shouter, **given), Averaging(conduct="stubborn(value=5)", **given))


@pytest.mark.parametrize("rule", ["linear", Trimmer])
def test_a_traitor_sees_its_listener_can_be_silent_and_can_have_a_step(rule):
    class Flatterer(accord.Traitor):
        settles = False

        def step(self):
            self.opinion += 1

        def quote(self, listener):
            return listener.opinion + self.opinion if listener.node == 1 else None

    given = {"network": "ring(n=4)", "initial": [0, 1, 2, 3], "placement": "first", "traitors": 1}
    model = Averaging(rule=rule, conduct=Flatterer, **given)
    model.step()
    before = model.opinions[1]
    model.step()
    assert model.quotes(0) == pytest.approx({1: before + 1, 3: np.nan}, nan_ok=True)
    assert (type(model.party(0)), model.party(0).opinion) == (Flatterer, 2)


@pytest.mark.parametrize(
    "peek",
    [
        lambda agent: agent.neighbours[0].opinion,
        lambda agent: agent.model.opinions,
        lambda agent: agent.model.disagreement,
        lambda agent: agent.model.agents.get("opinion"),
        lambda agent: setattr(agent.neighbours[0], "opinion", 1),
    ],
)
def test_an_agent_cannot_read_or_change_true_opinions(peek):
    class Spy(accord.Negotiator):
        settles = True

        def step(self):
            peek(self)

    model = Averaging(rule=Spy)
    with pytest.raises(
        InputError, match=r"Spy (cannot read the true opinions.*self.heard|can change only its own)"
    ):
        model.step()
    assert len(model.opinions) == 34  # the user can still read them


def test_an_opinion_must_be_a_number():
    class Mute(Trimmer):
        def step(self):
            self.opinion = None

    with pytest.raises(InputError, match="an opinion that is not a number"):
        Averaging(rule=Mute).step()


class Shocked(Trimmer):
    settles = False

    def step(self):
        super().step()
        if self.model.clock == 10 and self.node == 0:
            self.opinion = 7


def test_a_fixed_number_of_steps_lets_a_shock_come_after_the_patience():
    class Fixed(Shocked):
        fixed_steps = True

    early, late = (
        Averaging(rule=kind, network="complete(n=4)", max_steps=20, patience=8).run()
        for kind in (Shocked, Fixed)
    )
    assert (early.counted_steps, early.clock, late.counted_steps) == (2, 9, 20)
    assert (early.verdict.validity.value, late.verdict.validity.value) == ("held", "violated")
    assert late.verdict.termination.value == "held"


@pytest.mark.parametrize("rule", ["linear", Trimmer])
def test_a_run_waits_for_the_first_lie_of_a_traitor_with_a_clock(rule):
    class Sleeper(accord.Traitor):
        def quote(self, listener):
            return self.opinion if self.model.clock <= 30 else 5

    given = {"rule": rule, "network": "complete(n=7)", "traitors": 1, "conduct": Sleeper, "rng": 1}
    model = Averaging(**given).run()
    assert 30 < model.clock < 1000
    assert (model.outcome()["value"] == pytest.approx(5, abs=1e-3)) == (rule == "linear")
    assert Averaging(**given, max_steps=20).run().clock == 20


def test_rest_without_agreement_ends_a_run_only_if_the_class_allows_it(caplog):
    class Unsure(Trimmer):
        settles = None

    given = {"network": "ring(n=9)", "traitors": 1, "max_steps": 200, "rng": 1}
    assert Averaging(rule=Trimmer, **given).run().verdict.agreement.value == "violated"
    assert not caplog.text
    model = Averaging(rule=Unsure, **given).run()
    assert (model.clock, model.verdict.agreement.value) == (200, "inconclusive")
    assert "settles = True" in model.recorded().cautions[0]


def test_the_user_can_read_and_change_opinions_between_steps():
    models = [Averaging(rule=rule, rng=1, max_steps=20, record=ALL) for rule in (Trimmer, "w-msr")]
    for model in models:
        model.run_for(5)
        model.party(3).opinion = model.party(4).opinion
    assert_same(*models)
    assert np.array_equal(*(model.stated_opinions() for model in models))


class Saver(accord.Negotiator):
    reporters = ("wealth", "log", "role")
    settles = False

    def __init__(self, model):
        super().__init__(model)
        self.wealth, self.log, self.role = 0, [], "saver"
        self.opinion = self.random.random() + self.rng.random()

    def step(self):
        self.wealth += len(self.neighbours)
        self.log.append(self.model.clock)


@pytest.mark.parametrize(("record", "steps"), [(["parties"], [0, 3]), (["trajectories"], [0, 1, 2, 3])])
def test_reporters_are_columns_with_the_values_of_their_step(record, steps, tmp_path):
    factors = {"rule": ["linear", Saver], "network": "ring(n=4)", "max_steps": 3}
    accord.sweep("averaging", factors, record=record, out=tmp_path, progress=False)
    linear, saver = (
        rows for _, rows in accord.Result.open(tmp_path).parties.query("party == 0").groupby("run")
    )
    assert saver["wealth"].tolist() == [2 * step for step in steps]
    assert [list(each) for each in saver["log"]] == [[*range(1, step + 1)] for step in steps]
    assert (set(saver["role"]), set(saver["role_reported"])) == ({"negotiator"}, {"saver"})
    assert linear["wealth"].isna().all()


def test_each_agent_has_its_own_random_numbers_and_can_set_its_first_opinion():
    first, again, other = (Averaging(rule=Saver, rng=1, replicate=each).opinions for each in (0, 0, 1))
    assert np.array_equal(first, again)
    assert len({*first, *other}) == 68
    assert first.max() > 1


class Weighing(accord.Negotiator):
    settles = True

    def step(self):
        self.opinion += sum(self.weights[node] * (quote - self.opinion) for node, quote in self.heard.items())


class Lasting(Weighing):
    fixed_steps = True


@pytest.mark.parametrize("given", [{}, {"traitors": 1}, {"traitors": 2, "placement": "first"}])
def test_fixed_steps_do_not_delay_the_steps_of_the_verdict(given):
    free, fixed = (
        Averaging(rule=rule, network="complete(n=5)", max_steps=200, rng=1, **given).run()
        for rule in (Weighing, Lasting)
    )
    assert free.clock < fixed.clock == 200
    assert [judged.step for judged in fixed.verdict.judgements] == [
        judged.step for judged in free.verdict.judgements
    ]


def test_the_step_of_agreement_comes_after_the_last_shock():
    class Shocked(Lasting):
        def step(self):
            super().step()
            if self.model.clock == 50 and self.node == 0:
                self.opinion += 1

    row = Averaging(rule=Shocked, network="petersen", max_steps=200, rng=1).run().recorded().run
    assert 50 < row["agreement_step"] == row["termination_step"] < 100


def test_the_verdict_says_what_the_mean_did():
    verdict = Averaging(rule=Weighing, network="petersen", rng=1).run().verdict
    assert "not known to conserve the mean; it kept its value" in str(verdict)
