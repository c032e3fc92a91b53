from typing import Any

import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.views import fitting, views
from accord.analysis.run_plots.diagrams.offers import offers
from accord.analysis.styles.style import VERMILION
from accord.models import Negotiation
from accord.models.catalogue import models

STEADY: dict[str, Any] = {"deadline": 20, "tactic": "time-dependent(beta=1)", "rng": 1}
LIAR: dict[str, Any] = {"traitors": 1, "placement": "first"}


def test_limits_and_the_lie_are_prices() -> None:
    model = Negotiation(domain="trade(value=90, cost=30)", conduct="misreport", **LIAR, **STEADY).run()
    (plot,) = offers(model)
    prices = {each.name: each.xy[:, 1].tolist() for each in plot.marks}
    assert prices["Zone of agreement"] == [30, 90]
    assert prices["Reservation value of buyer (traitor)"] == [90, 90]
    assert prices["Claimed reservation value"] == pytest.approx([90 / 1.1] * 2)  # between two possible prices
    assert prices["Reservation value of seller"] == [30, 30]
    assert prices["Deal"] == [90 - model.gains()[0]]


def test_limits_that_do_not_overlap_have_no_zone() -> None:
    (plot,) = offers(Negotiation(domain="trade(value=30, cost=90)", **STEADY).run())
    assert not {"Zone of agreement", "Deal"} & {each.name for each in plot.marks}
    assert plot.title.endswith("No offer could suit all")
    assert VERMILION not in {each.colour for each in plot.marks}


def test_several_issues_show_the_terms_of_a_broken_deal() -> None:
    model = Negotiation(domain="supply-contract", conduct="breach", **LIAR, **STEADY).run()
    worth, terms = offers(model)
    (deal,) = (each for each in terms.marks if each.name == "Broken deal")
    assert [*map(float, deal.texts)] == [*model.tables[0].space.outcome(model.deals[0].outcome).values()]
    assert worth.title.endswith("a traitor breaks it")


def limits(**settings: Any) -> dict[str, Any]:
    plot, *_ = offers(Negotiation(**settings, **STEADY).run())
    return {mark.name: mark.xy for mark in plot.marks if "reservation" in mark.name.lower()}


def test_several_issues_show_gains_and_only_the_limit_that_is_a_line() -> None:
    model = Negotiation(domain="flat(reservation=[50, -900])", **STEADY).run()
    heights = {mark.name: mark.xy[:, 1].tolist() for mark in offers(model)[0].marks}
    assert heights["Deal"] == [model.gains()[0]]
    assert heights["Reservation value of tenant"] == [0, 0]
    assert "Reservation value of landlord" not in heights


def test_a_limit_can_lie_between_two_outcomes_or_beyond_all() -> None:
    ((name, line),) = limits(domain="pie(steps=4, reservation=[0.3, -1])").items()
    assert (name, line[:, 1].tolist()) == ("Reservation value of party 0", [0.3, 0.3])


def test_a_limit_rises_if_only_deals_are_discounted() -> None:
    lines = limits(domain="pie(discount=0.95, reservation=0.1)", discounting="deals")
    steps, heights = lines["Reservation value of party 0"].T
    assert heights == pytest.approx(0.1 / 0.95 ** (steps - 1))


def test_the_deal_comes_first() -> None:
    playback = Playback(
        models["negotiation"], Address("negotiation", {"domain": "pie", "deadline": "10"}, seed=1, step=99)
    )
    assert fitting(playback.model)[0] is views["offers"]
    assert "a deal at" in views["offers"](playback)["title"][0]["text"]


def test_the_label_of_a_bluffer_shows_its_own_share() -> None:
    model = Negotiation(domain="pie(size=24, steps=24)", traitors=2, conduct="bluff(share=0.75)", **STEADY)
    (plot,) = offers(model.run())
    assert {mark.texts[0]: mark.xy[0, 1] for mark in plot.marks if len(mark.texts)} == {
        "party 0 (traitor) claims 18, truly 0": 18,
        "party 1 (traitor) claims 18 for itself, truly 0": 6,
    }
