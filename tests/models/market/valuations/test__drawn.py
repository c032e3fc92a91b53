"""Values and costs that are drawn again in each period."""

import pickle

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models import Market, Settlement
from accord.models.market import batch
from accord.models.market.supply_demand import equilibrium
from accord.models.market.valuations import valuations
from accord.models.seeds import Purpose, Seed

pytestmark = pytest.mark.quick

NEW = "uniform(buyers=3, sellers=3, redraw=true)"
OLD = "uniform(buyers=3, sellers=3)"
CLEARED = {"institution": "call-auction", "trader": "truthful", "tick": 1e-6}
RANDOM = ["uniform", "private-values", "common-values"]


def values(valuation, periods=4, rng=1, **settings):
    """Return the values and costs with which the traders played in each period, buyers first."""
    settings = {"trader": "zero-intelligence", **settings}
    model = Market(valuation=valuation, periods=periods, rng=rng, **settings).run()
    return np.array([[worths[node][0] for node in model.seats] for worths, _ in model.session.history])


def test_all_random_valuations_have_the_option():
    drawn = {name for name in valuations if "redraw" in valuations[name].model_fields}
    assert drawn == set(RANDOM)


@pytest.mark.parametrize("name", RANDOM)
def test_only_the_first_period_is_as_without_redraw(name):
    new, old = values(f"{name}(redraw=true)"), values(name)
    assert (new[0] == old[0]).all()
    assert (old == old[0]).all()
    assert len(set(new[:, 0])) == 4


def test_later_periods_use_jumps_of_their_own_stream():
    stream = np.random.Generator(Seed.of(1).stream(Purpose.DATA).bit_generator.jumped(3))
    assert values(NEW)[2].tolist() == stream.uniform(0, 100, 6).tolist()


def test_values_are_the_same_at_every_setting_and_differ_between_runs():
    other = {"network": "ring(n=6)", "trader": "zip", "traitors": 1, "conduct": "breach(p=0.5)"}
    assert (values(NEW, periods=6, **other)[:4] == values(NEW)).all()
    assert not (values(NEW, rng=2) == values(NEW)).any()


def test_the_seats_are_as_without_redraw():
    new, old = (Market(valuation=each, network="ring(n=6)", rng=1).seats for each in (NEW, OLD))
    assert new.tolist() == old.tolist()


def test_each_period_has_its_own_equilibrium():
    model = Market(valuation=NEW, periods=8, rng=3, **CLEARED).run()
    found = [equilibrium(model.schedules.at(period)).surplus for period in range(1, 9)]
    assert model.step_columns()["equilibrium_surplus"][1:].tolist() == found
    assert model.outcome()["efficiency"] == pytest.approx(1)
    assert model.dues().sum() == pytest.approx(sum(found))


@pytest.mark.slow
def test_repeated_auctions_bring_the_revenue_of_theory():
    settings = {"institution": "first-price", "trader": "equilibrium", "periods": 600, "rng": 1}
    model = Market(valuation="private-values(buyers=3, redraw=true)", **settings).run()
    assert model.outcome()["revenue"] / 600 == pytest.approx(50, abs=2)  # the standard error is 0.53
    assert model.outcome()["efficiency"] == pytest.approx(1, abs=1e-4)


def test_buyers_bid_their_new_signals():
    settings = {"institution": "first-price", "trader": "truthful", "periods": 3, "rng": 1}
    model = Market(valuation="common-values(redraw=true)", **settings).run()
    highest = [max(model.schedules.at(period).signals)[0] for period in (1, 2, 3)]
    assert [deal.outcome for deal in model.deals] == pytest.approx(highest, abs=0.01)


def test_a_shift_moves_each_draw():
    assert values(f"shift({NEW}, demand=10)") - values(NEW) == pytest.approx(
        np.tile([10] * 3 + [0] * 3, (4, 1))
    )


def test_an_entry_of_shocks_is_drawn_in_each_of_its_periods():
    new = values(NEW, periods=6)
    mixed = values(f"shocks([{NEW}, {OLD}, shift({NEW}, supply=10)], starts=[1, 3, 5])", periods=6)
    assert (mixed[:2] == new[:2]).all()
    assert (mixed[2] == mixed[3]).all()
    assert mixed[4:] == pytest.approx(new[4:] + np.repeat([0, 10], 3))


def test_all_periods_of_shocks_permit_the_same_prices():
    model = Market(valuation=f"shift(shocks([shift({OLD}, demand=50), {NEW}]), supply=5)", rng=1)
    assert [model.schedules.at(period).high for period in (1, 2, 3)] == [155] * 3


def test_runs_are_not_batched_with_the_values_of_the_first_period(monkeypatch):
    monkeypatch.setattr(batch, "is_worthwhile", lambda *_: True)
    assert [batch.can_run_together(Market.Scenario(valuation=each), 9, ()) for each in (OLD, NEW)] == [
        True,
        False,
    ]


def test_schedules_can_be_pickled():
    schedules = Market(valuation=NEW, rng=1).schedules
    assert pickle.loads(pickle.dumps(schedules)).at(10**6) == schedules.at(10**6)


@pytest.mark.parametrize("name", RANDOM)
def test_the_identity_of_earlier_folders_stays(name):
    assert "redraw" not in valuations.choose(name).canonical()
    new = valuations.choose(f"{name}(redraw=true)")
    assert valuations.choose(new.canonical()) == new


@pytest.mark.parametrize(
    ("valuation", "periods", "is_idle"), [(NEW, 1, True), (NEW, 2, False), ([NEW, OLD], 5, True)]
)
def test_redraw_needs_a_later_period(valuation, periods, is_idle):
    sentences = Market.Scenario(valuation=valuation, periods=periods).idle_settings()
    assert any("redraw has no effect" in each for each in sentences) == is_idle


def test_a_stubborn_traitor_differs_from_a_truthful_trader_with_new_values():
    scenarios = (
        Market.Scenario(valuation=each, traitors=1, conduct="stubborn", **CLEARED) for each in (OLD, NEW)
    )
    assert [bool(each.hinders(each.conduct)) for each in scenarios] == [True, False]


def test_settlement_and_given_schedules_refuse_it():
    with pytest.raises(InputError, match="omit redraw"):
        Settlement(valuation=f"shift({NEW}, demand=1)")
    with pytest.raises(InputError, match=r"use valuation=uniform\(.*redraw=True"):
        Market(valuation=Market(valuation=NEW).schedules)


def test_the_values_of_all_periods_count_towards_the_limit():
    with pytest.raises(InputError, match="periods with new values"):
        Market(valuation="uniform(buyers=10000, redraw=true)", periods=100_000, max_steps=100_000)
