"""What all institutions declare, and how they count shouts."""

import pytest
from accord.agents.market.beliefs import Format
from accord.models import Market
from accord.models.market.institutions import institutions
from accord.models.market.supply_demand import Schedules

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("name", "textbook", "shouts", "refusals"),
    [
        # each of two auctions has an ask, and bids of three and of two buyers; the third ask gets one bid, which fails
        ("first-price", Format.FIRST_PRICE, 9, False),
        ("second-price", Format.SECOND_PRICE, 9, False),
        ("all-pay", Format.ALL_PAY, 9, False),
        ("english", Format.ENGLISH, 9, False),
        ("english(step=2)", None, 9, False),
        ("dutch", Format.FIRST_PRICE, 9, False),
        ("dutch(step=2)", None, 9, False),
        ("uniform-price", Format.UNIFORM_PRICE, 6, True),  # one order for each unit
        ("call-auction(k=0.2)", None, 6, True),
        ("call-auction(k=1)", None, 6, True),
        ("posted-prices", None, 6, True),
    ],
)
def test_declarations_and_shouts(name: str, textbook: Format | None, shouts: int, refusals: bool) -> None:
    institution = institutions.choose(name)
    declared = (
        institution.format,
        institution.respects_refusals,
        institution.risks_losses,
        institution.counts_shouts,
    )
    assert declared == (textbook, refusals, name == "all-pay", False)
    schedules = Schedules(((15,), (9,), (4,)), ((2, 3, 18),), 0, 20)
    row = (
        Market(valuation=schedules, institution=name, trader="truthful", periods=1, tick=1, rng=1)
        .run()
        .outcome()
    )
    assert row["shouts_made"] == shouts
