"""The compiled loop for networks and liars runs a market exactly as the plain steps do."""

import gc
import pickle
import weakref
from typing import ClassVar

import numpy as np
import pytest
from accord.agents.conducts import Conduct
from accord.core.compiled import is_fast
from accord.models import Market
from accord.models.market import minds
from accord.models.market.institutions import continuous_double_auction
from accord.models.market.supply_demand import Schedules

pytestmark = [
    pytest.mark.quick,
    pytest.mark.skipif(not is_fast(), reason="numba is not installed"),
    pytest.mark.filterwarnings("ignore:zip sellers with a cost of 0", "ignore:zip traders"),
]

NETWORK = "barabasi-albert(n=12, m=3)"
VALUATION = "uniform(buyers=5, sellers=7, units=2)"
ZERO_COSTS = Schedules(((3, 2), (1,), (0,), (2, 0)), ((0,), (0, 1), (0, 0), (2, 3)), 0, 4)


class Moody(Conduct):
    """Its lies depend on the honest price and on chance, and some listeners hear nothing."""

    needs_luck: ClassVar[bool] = True

    def quote(self, view):
        return np.where(view.luck < 0.3, np.nan, view.own + 0.3 * view.turn + 0.01 * view.listener)


def create_market(**settings):
    defaults = {"valuation": VALUATION, "tick": 0.05, "periods": 3, "shouts": 50}
    defaults["record"] = ["steps", "parties", "deals"]
    return Market(**(defaults | settings), rng=1)


def set_compiled(monkeypatch, *, is_on):
    monkeypatch.setattr(continuous_double_auction, "is_worthwhile", lambda *_: is_on)


def describe_state(market):
    """Return the text of the deals and offers, which distinguishes 0 from -0, and the states of the generators."""
    session = market.session
    generators = session.turns, session.strategy_rng, session._conduct_rng
    states = [generator.bit_generator.state for generator in generators]
    return repr(market.deals), repr(session.offers), [*market.caught.items()], session.shouted, states


def assert_loop_equals_steps(monkeypatch, **settings):
    set_compiled(monkeypatch, is_on=False)
    plain = create_market(**settings).run()
    set_compiled(monkeypatch, is_on=True)
    fast = create_market(**settings).run()

    assert fast.session.book is None, "only the plain steps create a book"
    assert plain.deals
    assert describe_state(fast) == describe_state(plain)
    assert fast.recorded() == plain.recorded()


@pytest.mark.slow
@pytest.mark.parametrize("clear", [True, False])
@pytest.mark.parametrize(
    ("trader", "sellers"),
    [("zip", None), ("zero-intelligence", None), ("truthful", "zip"), ("zip", "zip(nudge=5)")],
)
def test_traders_on_a_network(monkeypatch, trader, sellers, clear):
    institution = f"continuous-double-auction(clear={clear})"
    assert_loop_equals_steps(
        monkeypatch, network=NETWORK, trader=trader, sellers=sellers, institution=institution
    )


@pytest.mark.slow
@pytest.mark.parametrize("network", [None, NETWORK])
@pytest.mark.parametrize(
    "conduct",
    ["equivocating", "colluding", "random + breach(p=0.5)", "crash(at=2)", "breach(lure=true)", Moody()],
    ids=str,
)
def test_zip_traders_with_liars(monkeypatch, conduct, network):
    assert_loop_equals_steps(monkeypatch, trader="zip", traitors=3, conduct=conduct, network=network)


@pytest.mark.slow
@pytest.mark.parametrize(
    "settings",
    [
        {"floor": 35, "ceiling": 60},
        {"mix": {"zero-intelligence": 0.3}},
        {"mix": {"zip(nudge=5)": 1.0}, "mix_side": "buyers", "network": NETWORK},
        {"record": ["offers"]},
        {"record": ["offers"], "network": NETWORK, "traitors": 3, "conduct": Moody()},
        {"network": NETWORK, "accidents": 0.3, "escrow": False, "reputation": "accusers(q=1)"},
        {"network": NETWORK, "traitors": 3, "conduct": "breach", "reputation": "own"},
        {"network": "ring(n=8)", "valuation": ZERO_COSTS, "record": ["offers"], "trader": "truthful"},
        {"network": NETWORK, "trader": "zero-intelligence", "shouts": 1100, "periods": 2},
    ],
    ids=[
        "price controls",
        "mix",
        "order of minds",
        "offers",
        "lying offers",
        "bans",
        "refusals",
        "zero",
        "several blocks",
    ],
)
def test_other_options(monkeypatch, settings):
    assert_loop_equals_steps(monkeypatch, **({"trader": "zip"} | settings))


def test_a_copy_can_change_between_the_loop_and_the_steps(monkeypatch):
    settings = {"trader": "zip", "network": NETWORK, "traitors": 3, "conduct": "colluding"}
    set_compiled(monkeypatch, is_on=False)
    plain = create_market(**settings).run()

    mixed = create_market(**settings)
    for is_on in (True, False, True):
        set_compiled(monkeypatch, is_on=is_on)
        mixed = pickle.loads(pickle.dumps(mixed))
        mixed.step()
    assert describe_state(mixed) == describe_state(plain)


def test_a_market_that_is_too_large_for_the_loop_takes_the_steps(monkeypatch):
    monkeypatch.setattr(minds, "_MAX_LOCAL_TRADERS", 11)
    set_compiled(monkeypatch, is_on=True)
    assert create_market(network=NETWORK).run().session.book is not None


def test_an_error_of_a_conduct_reaches_the_caller_and_frees_the_arrays(monkeypatch):
    class Faulty(Conduct):
        def quote(self, view):
            raise ZeroDivisionError

    set_compiled(monkeypatch, is_on=True)
    market = create_market(traitors=3, conduct=Faulty())
    with pytest.raises(ZeroDivisionError):
        market.run()

    limits = weakref.ref(market.session.limits)
    market.session.limits = None
    gc.collect()
    assert limits() is None
