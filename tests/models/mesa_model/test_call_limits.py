"""The defaults of `bargain`, `clear` and `spread`, and their arguments at the ends of the valid ranges."""

from math import inf

import numpy as np
import pytest
from accord import InputError, Negotiator, bargain, clear, deals
from accord.agents import SettingWarning

from ..society.test_spreading import build_society, list_entries
from .test_calls import Conceder, people

pytestmark = pytest.mark.quick


@pytest.mark.parametrize("prices", [(5, 5), (9, 2), (1,), (1, 5, 9), [1], [1, 5, 9], (0, inf)])
def test_a_range_has_two_ascending_numbers(prices):
    with pytest.raises(InputError, match="not a range"):
        clear({}, {}, prices=prices)
    with pytest.raises(InputError, match="not a range"):
        list_entries(build_society("path(n=2)"), "merkle", prices=prices)


def test_a_range_can_be_an_array():
    prices = np.array([20, 30])
    buyer, seller = people()
    assert clear({buyer: 30}, {seller: 20}, prices=prices)[0].price == 25
    assert list_entries(build_society("path(n=2)"), "merkle", prices=prices) == [30, 30]


def test_a_tick_can_be_as_wide_as_the_range():
    assert clear({}, {}, prices=(20, 90), tick=70) == []
    with pytest.raises(InputError, match=r"such as 0\.7$"):
        clear({}, {}, prices=(20, 90), tick=71)


@pytest.mark.parametrize("deadline", [0, 2.5])
def test_the_shortest_deadline_is_one(deadline):
    assert bargain(*people(), 20, 80, deadline=1).ending == "left"
    with pytest.raises(InputError, match="whole deadline"):
        bargain(*people(), 20, 80, deadline=deadline)


@pytest.mark.parametrize(("value", "cost"), [(15, 5), (99, 95)])
def test_a_zone_outside_the_range_causes_a_warning(value, cost):
    with pytest.warns(SettingWarning, match="prevent a deal"):
        assert not bargain(*people(), value, cost, prices=(20, 90))


@pytest.mark.parametrize("tactic", [None, "time-dependent(beta=1)"])
@pytest.mark.parametrize(
    ("factors", "liars"),
    [((1, 1), "none"), ((1.2, 1), "buyer"), ((1, 1.2), "seller"), ((1.1, 1.2), "both")],
)
def test_only_a_false_claim_counts_as_a_lie(tactic, factors, liars):
    buyer, seller = people()
    buyer.tactic = tactic
    buyer.conduct, seller.conduct = (f"misreport(factor={factor})" for factor in factors)
    bargain(buyer, seller, 83, 26, prices=(10, 110))
    clear({buyer: 83}, {seller: 26}, prices=(10, 110))
    bargain(buyer, seller, 26, 83)
    rows = deals(buyer.model)[["buyer", "seller", "liars"]].to_numpy().tolist()
    assert rows == [[1, 2, liars], [1, 2, liars], [1, 2, "none"]]
    assert [deal.partner for deal in buyer.remembered + seller.remembered] == [2, 2, 2, 1, 1, 1]


@pytest.mark.parametrize("seat", [0, 1])
def test_one_agent_with_its_own_answers_is_asked(seat):
    pair = people()
    pair[seat] = Conceder(pair[0].model)
    assert bargain(*pair, 83, 26)
    assert pair[seat].turns > 1


def test_a_bargain_has_an_escrow_by_default():
    buyer, seller = people()
    buyer.honours = lambda deal: False
    bargain(buyer, seller, 83, 26)
    bargain(buyer, seller, 83, 26, escrow=False)
    assert [deal.gain for deal in seller.remembered] == [0, -26]


def test_clear_warns_that_it_asks_for_no_price():
    class Pricing(Negotiator):
        def name_price(self, turn):
            return 5

    buyer, seller = build_society("path(n=2)", kind=Pricing).at
    with pytest.warns(SettingWarning, match="does not call Pricing.name_price"):
        clear({buyer: 9}, {seller: 2})


def test_an_agent_without_links_guesses_the_midpoint():
    society = build_society("path(n=2)")
    society.rewire(*society.at, None)
    assert list_entries(society, "averaging", prices=(21, 91)) == [30, 56]


def test_a_later_crash_does_not_hide_the_next_part_of_a_conduct():
    society = build_society("path(n=2)", {0: "crash(at=9) + stubborn(value=70)"})
    assert list_entries(society, "signed-quorum") == [30, 70]
