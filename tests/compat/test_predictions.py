"""The expected values come from the released commits."""

from math import nan
from typing import Any

import pytest
from accord.agents.bargaining.tactics.equilibrium import Equilibrium
from accord.analysis import subjects
from accord.analysis.runs import verdicts
from accord.analysis.subjects.bargaining import is_equilibrium
from accord.models.bargaining.procedures.alternating_offers import AlternatingOffers

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")

OPINIONS = {"seed": 3, "replicate": 2, "network": "ring(n=5)", "traitors": 1, "conduct": "stubborn(value=2)"}
LEGISLATURE = {"recognition": "random", "discount": 0.8, "nodes": 5, "needed": 3}
PLAY = "chatterjee-samuelson(k=0.25)"
AUCTION = {
    "procedure": "sealed-offers(k=0.25)",
    "tactic": PLAY,
    "rivals": PLAY,
    "domain": "trade(low=0, high=1)",
}
DOMAIN = "random(parties=10, issues=1, reservation=0.25)"
TREATY = {"protocol": "ratification", "domain": DOMAIN, "draft": "selfish", "nodes": 10, "needed": 7}
TREATY |= {"conduct": "silent", "traitors": 1, "traitor_nodes": "3"}
MONEY = {"exchange": "coin", "traitors": 1, "conduct": "breach(p=0.25)", "nodes": 4, "mean_wealth": 1.5}
MARKET = {"valuation": "gode-sunder(market=4)", "institution": "continuous-double-auction"}
MARKET |= {"trader": "zero-intelligence"}


@pytest.mark.parametrize(
    ("name", "arguments", "expected"),
    [
        ("predict", [OPINIONS], (2.39275, 0.87268)),
        ("predict", [OPINIONS | {"conduct": "silent"}], None),
        ("proposer_share_of", [LEGISLATURE | {"deadline": nan}], 0.68),
        ("proposer_share_of", [LEGISLATURE | {"deadline": 3}], nan),
        ("auction_weight", [AUCTION], 0.25),
        ("auction_weight", [OPINIONS], nan),
        ("ratified_of", [TREATY], 0.55177),
        ("ratified_of", [TREATY | {"traitor_nodes": "0"}], nan),
        ("wealth_of", [MONEY], (nan, nan, 2.26485)),
        ("wealth_of", [MONEY | {"traitors": 0, "conduct": "my-own"}], (10 / 21, 1 / 3, nan)),
        ("market_of", [MARKET], (nan, 138.2027)),
        ("market_of", [MARKET | {"traitors": 1}], (nan, nan)),
        ("market_of", [MARKET | {"institution": "call-auction(k=0.2)", "trader": "truthful"}], (1, 170)),
        ("first_share", [0.9, 0.6, nan], 0.86957),
        ("first_share", [0.9, 0.6, 3.0], 0.94),
        ("division_of", ["my-own", 3], None),
        ("approval_of", [DOMAIN], 0.7),
        ("pays_of", ["coin", "breach(p=0.25)"], 0.75),
        ("pays_of", ["coin", "my-own"], None),
        ("ben_or_rounds", ["ben-or", 5, 1, "bits(p=0.3)"], (1, 1.31079, 2.176, 3.352)),
        ("cut_of", ["my-own"], None),
    ],
)
def test_a_prediction_takes_rows_and_texts(name: str, arguments: list[Any], expected: Any) -> None:
    assert getattr(subjects, name)(*arguments) == pytest.approx(expected, abs=1e-5, nan_ok=True)


def test_predictions_return_named_tuples() -> None:
    assert subjects.division_of("pie(discount=[0.9, 0.6])", nan).share == pytest.approx(20 / 23)
    assert subjects.false_accepts_of(subjects.cut_of("merkle-disk(bits=4)"), 7) == pytest.approx(0.3634992)
    assert subjects.false_accepts_of(subjects.Cut(4, "root"), 7) == 1 / 16
    assert verdicts.stability("exponential + stabilisation(at=30, bound=2)") == verdicts.Stability(30, 2)
    bounds = [verdicts.proven_bound(protocol, f=2) for protocol in ("bracha", "my-own")]
    assert bounds == pytest.approx([7, nan], nan_ok=True)


def test_a_prediction_of_two_numbers_is_a_pair() -> None:
    pair = subjects.Prediction(2.0, 0.3)
    assert (pair.initial, pair.rate) == (*pair,) == subjects.Prediction(rate=0.3, initial=2) == (2, 0.3)


def test_a_negotiation_that_can_break_off_is_no_equilibrium() -> None:
    play = Equilibrium(), Equilibrium(), AlternatingOffers()
    assert is_equilibrium(*play)
    assert is_equilibrium(*play, 0.0)
    assert not is_equilibrium(*play, 0.1)
    assert not is_equilibrium(*play, break_off=0.1)
    assert isinstance(is_equilibrium, subjects.Prediction)
