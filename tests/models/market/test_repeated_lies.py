"""A market repeats a lie only if the conduct would tell it again."""

from unittest.mock import patch

import pytest
from accord.agents.conducts import conducts
from accord.agents.conducts.equivocating import Equivocating
from accord.models import Market
from accord.models.market import floor

pytestmark = pytest.mark.quick

QUOTING = [
    name for name, kind in conducts.items() if kind.defines("quote") and name not in ("honest", "attribute")
]
VALUATION = "uniform(buyers=4, sellers=4, units=2)"
SHOCK = f"shocks([{VALUATION}, shift({VALUATION}, demand=50)], starts=[1, 3])"


def run_market(conduct, **settings):
    defaults = {"valuation": SHOCK, "network": "complete(n=8)", "periods": 3, "shouts": 30, "traitors": 3}
    return Market(**(defaults | settings), conduct=conduct, record=["offers"], rng=1).run()


def count_composed_lies(conduct):
    original = floor.Floor._falsify_quote
    with patch.object(floor.Floor, "_falsify_quote", autospec=True, side_effect=original) as falsify:
        run_market(conduct, valuation=VALUATION)
    return falsify.call_count


@pytest.mark.slow
@pytest.mark.parametrize(
    "conduct", [*QUOTING, "crash(at=2) + colluding", "equivocating + crash(at=2)", "bluff + stubborn"]
)
def test_repeated_lies_equal_new_ones(monkeypatch, conduct):
    repeated = run_market(conduct)
    monkeypatch.setattr(floor, "ignores_own_quote", lambda conduct: False)
    asked = run_market(conduct)

    assert repeated.session.offers == asked.session.offers
    assert repeated.recorded() == asked.recorded()


def test_a_fixed_lie_changes_with_the_listeners(monkeypatch):
    settings = {"valuation": VALUATION, "reputation": "own"}
    repeated = run_market("equivocating + breach", **settings)
    monkeypatch.setattr(floor, "ignores_own_quote", lambda conduct: False)
    assert repeated.session.offers == run_market("equivocating + breach", **settings).session.offers


def test_a_fixed_lie_is_composed_once_unless_the_user_wrote_the_conduct():
    class Own(Equivocating):
        pass

    assert count_composed_lies("equivocating") == 3
    assert count_composed_lies(Own()) > 10
