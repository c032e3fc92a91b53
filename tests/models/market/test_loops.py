"""Compiled loops run a market exactly as the forms with numpy do."""

from typing import Any

import numpy as np
import pytest
from accord.agents.conducts.breach import Breach
from accord.agents.market.traders import Asked, traders
from accord.agents.market.traders.truthful import Truthful
from accord.core.compiled import is_fast
from accord.models import Market
from accord.models.market import batch
from accord.models.market.institutions import continuous_double_auction
from accord.models.market.supply_demand import Schedules
from accord.models.seeds import Seed
from numpy.typing import NDArray

pytestmark = [pytest.mark.quick, pytest.mark.skipif(not is_fast(), reason="numba is not installed")]
# `equilibrium` refuses the double auction, and no compiled loop can ask a language model
# the traders that learn from their gain have no compiled form
SHOUTING = [
    name for name in traders if name not in ("equilibrium", "language-model", "q-learning", "roth-erev")
]


def played(monkeypatch: pytest.MonkeyPatch, *, fast: bool, **parameters: Any) -> Market:
    monkeypatch.setattr(continuous_double_auction, "is_worthwhile", lambda *_: fast)
    settings = {
        "valuation": "uniform(buyers=5, sellers=6, units=3)",
        "tick": 0.05,
        "periods": 2,
        "shouts": 120,
    }
    return Market(**(settings | parameters), rng=1, record=["steps", "parties"]).run()


@pytest.mark.slow
@pytest.mark.parametrize("clear", [True, False])
@pytest.mark.parametrize(
    ("trader", "sellers"),
    [
        *((name, None) for name in SHOUTING if name != "gjerstad-dickhaut"),
        ("truthful", "zip"),
        # compiling gjerstad-dickhaut takes long
        pytest.param("gjerstad-dickhaut", None, marks=pytest.mark.slow),
        pytest.param("zip", "gjerstad-dickhaut", marks=pytest.mark.slow),
    ],
)
def test_all_traders_do_the_same(
    monkeypatch: pytest.MonkeyPatch, trader: str, sellers: str | None, clear: bool
) -> None:
    institution = f"continuous-double-auction(clear={clear})"
    plain, fast = (
        played(monkeypatch, fast=each, trader=trader, sellers=sellers, institution=institution)
        for each in (False, True)
    )
    assert fast.session.compile_strategies()
    assert len(plain.deals) > 5
    assert plain.deals == fast.deals
    assert plain.recorded() == fast.recorded()
    # the next period would use the same knowledge and the same random numbers
    everybody = np.arange(11)
    for session in (plain.session, fast.session):
        session.open()
    assert np.array_equal(plain.session.prices(everybody), fast.session.prices(everybody), equal_nan=True)
    assert plain.session.turns.random() == fast.session.turns.random()


@pytest.mark.parametrize("sellers", [None, "gjerstad-dickhaut(memory=2)"])
def test_the_loop_keeps_growing_memories(monkeypatch: pytest.MonkeyPatch, sellers: str | None) -> None:
    """The loop and the trader's functions run as plain Python, so that this test can be in the quick tier."""
    from accord.models.market import loops

    monkeypatch.setattr(loops, "period", loops.period.py_func)
    for name in ("compiled_quote", "compiled_hear"):
        monkeypatch.setattr(
            f"accord.agents.market.traders.gjerstad_dickhaut.{name}", lambda function: function
        )

    plain = played(monkeypatch, fast=False, trader="gjerstad-dickhaut", sellers=sellers)
    with np.errstate(over="ignore"):  # the random number generator computes modulo 2**64
        looped = played(monkeypatch, fast=True, trader="gjerstad-dickhaut", sellers=sellers)
    assert looped.session.compile_strategies()
    assert len(plain.deals) > 5
    assert plain.deals == looped.deals
    assert plain.recorded() == looped.recorded()


def test_long_blocks_give_the_turns_of_a_finished_trader_to_others(monkeypatch: pytest.MonkeyPatch) -> None:
    plain, fast = (
        played(monkeypatch, fast=each, valuation="uniform(buyers=40, sellers=40)", shouts=2500)
        for each in (False, True)
    )
    assert plain.deals == fast.deals
    assert plain.session.shouted == fast.session.shouted


@pytest.mark.slow
@pytest.mark.parametrize("trader", ["zero-intelligence", "zip"])
@pytest.mark.parametrize("escrow", [True, False])
@pytest.mark.parametrize("conduct", ["breach(p=0.7)", "bluff(share=0.2) + breach(p=0.7)"])
def test_traitors_who_bluff_or_break_deals_use_the_loop(
    monkeypatch: pytest.MonkeyPatch, conduct: str, escrow: bool, trader: str
) -> None:
    settings = {"traitors": 4, "conduct": conduct, "escrow": escrow, "trader": trader}
    plain = played(monkeypatch, fast=False, **settings)
    fast = played(monkeypatch, fast=True, **settings)

    assert fast.session.compile_strategies()
    assert 0 < len(plain.session.broken_by) < len(plain.deals)
    assert plain.deals == fast.deals
    assert plain.recorded() == fast.recorded()


@pytest.mark.parametrize("trader", ["zero-intelligence", "zip"])
def test_accidents_use_the_loop(monkeypatch, trader):
    plain, fast = (played(monkeypatch, fast=is_on, trader=trader, accidents=0.3) for is_on in (False, True))

    assert fast.session.book is None
    assert 0 < len(plain.session.broken_by) < len(plain.deals)
    assert plain.recorded() == fast.recorded()


class OwnBreach(Breach):
    """It could look at the market before it breaks a deal."""


class OwnTruthful(Truthful):
    """It has a compiled form, but accord does not know what a user's mind does with a breach."""


class Generous(Truthful):
    """Names the worst price that the market allows."""

    def prices(self, asked: Asked) -> NDArray[np.float64]:
        return np.where(asked.buys, asked.high, asked.low)


@pytest.mark.slow
@pytest.mark.parametrize(
    "parameters",
    [
        {"trader": Generous()},
        {"network": "ring(n=11)", "trader": OwnTruthful()},
        {"network": "ring(n=11)", "trader": "gjerstad-dickhaut"},
        {"trader": "zip", "mix": {"truthful": 0.3, "shaded": 0.3}},
        {"accidents": 0.3, "trader": OwnTruthful()},
        {"traitors": 2, "conduct": "breach(lure=true)"},
        {"traitors": 2, "conduct": OwnBreach()},
        {"traitors": 2, "conduct": "breach", "trader": OwnTruthful()},
    ],
    ids=str,
)
def test_other_markets_use_numpy(monkeypatch: pytest.MonkeyPatch, parameters: dict[str, Any]) -> None:
    plain, fast = (played(monkeypatch, fast=each, **parameters) for each in (False, True))
    assert fast.session.compile_strategies() is None
    assert plain.recorded() == fast.recorded()


@pytest.mark.parametrize("trader", ["zero-intelligence", "zip"])
@pytest.mark.parametrize(
    ("values", "costs", "shouts"),
    [
        (((9, 8, 7),), ((1,), (2, 3), (3,)), 40),  # the only buyer finishes
        (((9,), (9, 8), (7,)), ((1, 1, 2),), 40),  # the only seller finishes
        (((10, 10), (10,)), ((0,), (0, 0)), 3),  # the shouts end first
        (((9, 2), (5,)), ((2, 8), (5,)), 17),  # both sides keep units
    ],
)
@pytest.mark.filterwarnings("ignore:zip sellers with a cost of 0", "ignore:zip traders")
@pytest.mark.slow
def test_small_markets_end_at_the_same_shout(
    monkeypatch: pytest.MonkeyPatch, values: Any, costs: Any, shouts: int, trader: str
) -> None:
    settings = {"valuation": Schedules(values, costs, 0, 10), "trader": trader, "shouts": shouts, "tick": 1}
    plain, fast = (played(monkeypatch, fast=is_on, periods=6, **settings) for is_on in (False, True))
    assert plain.deals == fast.deals != []
    assert plain.recorded() == fast.recorded()
    monkeypatch.setattr(batch, "is_worthwhile", lambda *_: True)
    columns = Market.run_columns(plain.scenario, [Seed(2), plain.seed], ["steps"])
    assert columns.records()[1] == Market(plain.scenario, rng=1, record=["steps"]).run().recorded()


@pytest.mark.parametrize("side", ["buyers", "sellers"])
def test_two_kinds_of_zip_draw_their_numbers_in_the_same_order(monkeypatch, side):
    settings = {"trader": "zip", "mix": {"zip(nudge=5)": 1.0}, "mix_side": side}
    plain, fast = (played(monkeypatch, fast=is_on, **settings) for is_on in (False, True))
    assert plain.deals == fast.deals != []
