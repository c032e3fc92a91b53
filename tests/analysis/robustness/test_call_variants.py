"""The settings of `spread` and `bargain` in a society: results record and state them, and `robustness` varies them."""

import inspect

import accord
import mesa
import pytest
from accord.analysis.reports.call_settings import describe_call_settings
from accord.analysis.robustness.variants import can_test_assumptions
from accord.analysis.vocabulary.setting_sentences import state_settings
from accord.core.errors import InputError

pytestmark = pytest.mark.quick

LIAR = {"network": "path(n=3)", "traitors": 1, "placement": "last", "conduct": "stubborn(value=70)"}


class Town(accord.Society):
    """The agent in the middle of a path believes the first price. In a tie, that is the witness's."""

    def __init__(self, mechanism="first", typed=None, **settings):
        super().__init__(**settings)
        self.mechanism = Gullible() if mechanism == "first" else mechanism
        self.switches = {} if typed is None else {"head_start": typed}

    def step(self):
        ledger = self.spread(30, self.at[:1], self.mechanism, prices=(0, 100), **self.switches)
        self.at[1].gain = ledger[self.at[1]] or 0


class Gullible(accord.agents.mechanisms.Mechanism):
    def learn(self, entry, inbox):
        if entry.price is None and inbox:
            entry.price = inbox[0].value


class Breaker(mesa.Agent):
    def honours(self, deal):
        return deal.loot <= deal.gain


class Bazaar(accord.Society):
    def __init__(self, deadline=None, breaks=False, **settings):
        super().__init__(Breaker if breaks else mesa.Agent, **settings)
        self.terms = {} if deadline is None else {"deadline": deadline}

    def step(self):
        sale = accord.bargain(*self.at[:2], value=80, cost=30, **self.terms)
        for agent in self.at:
            agent.gain = sale.price if sale else 0


class Drifting(accord.Society):
    def step(self):
        accord.bargain(*self.at[:2], 80, 30, prices=(0, 100 + self.random.random()), steps=200, deadline=1000)


def sweep(model, **factors):
    return accord.sweep(model, factors, max_steps=1, replicates=2, seed=1)


def read_caption(result):
    return state_settings(result, result.runs).write().lower()


@pytest.mark.slow
def test_default_head_start_is_stated_and_varied():
    result = sweep(Town, **LIAR)
    assert "liars speak first (head_start=True)" in " ".join(str(result.summary()).split())
    assert "liars speak one round before the witnesses" in read_caption(result)
    assert can_test_assumptions(result)

    table = result.robustness("honest_gain", replicates=3)
    assert table[["alternative", "verdict", "before", "after"]].to_numpy().tolist() == [
        ["spread(head_start=False)", "shifts", 35, 15]
    ]
    assert sweep(Town, **LIAR).runs["honest_gain"].tolist() == [35, 35]  # the default is back


@pytest.mark.slow
def test_saved_folder_is_varied_by_two_workers(tmp_path, copied_workers):
    accord.sweep(Town, LIAR, max_steps=1, seed=1, out=tmp_path / "town")
    table = accord.Result.open(tmp_path / "town").robustness("honest_gain", replicates=3, workers=2)
    assert table["after"].tolist() == [15]


@pytest.mark.parametrize(("typed", "clause"), [(True, "liars speak one round"), (False, "no head start")])
def test_typed_head_start_is_stated_but_not_varied(typed, clause):
    result = sweep(Town, **LIAR, typed=typed)
    assert f"`head_start={typed}`" in describe_call_settings(result)[0]
    assert clause in read_caption(result)
    assert not can_test_assumptions(result)
    with pytest.raises(InputError, match="none of the model's alternatives applies"):
        result.robustness("honest_gain")


@pytest.mark.slow
def test_only_calls_that_omit_an_argument_change():
    result = sweep(Town, **LIAR, typed=[None, True])
    table = result.robustness("honest_gain", replicates=3)
    assert table["verdict"].tolist() == ["appears"]
    assert table["after"].abs().tolist() == [20]


@pytest.mark.slow
def test_own_alternatives_leave_the_defaults_unvaried():
    table = sweep(Town, **LIAR).robustness("honest_gain", replicates=3, mechanism="merkle")
    assert table.attrs["notes"][-1] == "Not varied: spread(head_start=True), and all other settings."


@pytest.mark.slow
def test_settings_that_cannot_matter_are_left_out():
    result = sweep(Town, **LIAR | {"traitors": [0, 1], "conduct": ["silent", "extreme"]}, mechanism="quorum")
    for quiet in (result.select(traitors=0), result.select(conduct="silent")):
        assert describe_call_settings(quiet) == ["In `spread`: `mechanism=quorum(size=2)`."]
    assert describe_call_settings(result) == [
        "In `spread`: `mechanism=quorum(size=2)`, liars speak first (`head_start=True`), `prices=(0, 100)`."
    ]
    assert read_caption(result).count("quorum") == 1  # the factor has its own clause


@pytest.mark.slow
def test_lies_that_bypass_a_partition_are_tried():
    result = sweep(Town, **LIAR, channel="partition(groups=[[2]], at=0, until=5)")
    assert "`lies_use_channel=True`" in describe_call_settings(result)[0]
    table = result.robustness("honest_gain", replicates=3).set_index("alternative")
    assert table.loc["spread(lies_use_channel=False)", ["before", "after"]].tolist() == [15, 35]


@pytest.mark.slow
def test_defaults_of_bargain_give_the_results_of_typed_values():
    result = sweep(Bazaar)
    assert describe_call_settings(result) == [
        "In `bargain`: offers lie between cost and value (`prices=None`), `steps=100`, `deadline=100`."
    ]
    assert "offers" not in read_caption(result)

    model = mesa.Model(rng=1)
    pair = mesa.Agent(model), mesa.Agent(model)
    terms = [{"prices": (-20, 130)}, {"steps": 1000}, {"deadline": 101}, {"deadline": 1000}]
    table = result.robustness("honest_gain", replicates=3)
    assert table["alternative"].tolist() == [
        f"bargain({text})" for text in ("prices=3*zone", "steps=1000", "deadline=101", "deadline=1000")
    ]
    assert table["after"].tolist() == pytest.approx(
        [accord.bargain(*pair, 80, 30, **each).price for each in terms]
    )


def test_escrow_counts_if_agents_can_break_deals():
    table = sweep(Bazaar, breaks=True, deadline=100).robustness("honest_gain", replicates=3)
    rows = table.set_index("alternative")
    assert list(rows.index) == ["bargain(prices=3*zone)", "bargain(steps=1000)", "bargain(escrow=False)"]
    assert rows.loc["bargain(escrow=False)", ["before", "after"]].tolist() == [55.5, 0]


@pytest.mark.slow
def test_swept_setting_is_left_to_its_factor():
    (sentence,) = describe_call_settings(sweep(Bazaar, deadline=[200, 1000]))
    assert "deadline" not in sentence
    (sentence,) = describe_call_settings(sweep(Town, **LIAR, typed=[False, True]))
    assert "`head_start=False` or `head_start=True`" in sentence  # this factor has another name


def test_setting_with_many_values_is_called_varying():
    result = accord.sweep(Drifting, max_steps=9, seed=1)
    assert describe_call_settings(result) == ["In `bargain`: varying `prices`, `steps=200`, `deadline=1000`."]
    assert "the range of offers varies" in read_caption(result)


def test_signatures_show_the_plain_defaults():
    assert "deadline: int = 100" in str(inspect.signature(accord.bargain))
    assert "head_start: bool = True" in str(inspect.signature(accord.Society.spread))
