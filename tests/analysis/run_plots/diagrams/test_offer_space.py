"""Offer space: the positions of offers and of bargaining solutions."""

from typing import Any

import numpy as np
import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.views import views
from accord.models.catalogue import models

offer_space = views["offer-space"]
PIE = {"domain": "pie(steps=10)", "tactic": "time-dependent(beta=1)", "rivals": "time-dependent(beta=1)"}


def run(step: int = 0, **settings: str) -> Playback:
    return Playback(models["negotiation"], Address("negotiation", settings, seed=1, step=step))


def series(playback: Playback) -> dict[str, Any]:
    return {each["name"]: each for each in offer_space(playback)["series"]}


def values(line: Any) -> list[Any]:
    return [point["value"] if isinstance(point, dict) else point for point in line["data"]]


def test_a_pie_is_its_own_frontier_and_divided_in_halves() -> None:
    shown = series(run(60, **PIE))
    assert values(shown["Frontier"]) == [[each / 10, (10 - each) / 10] for each in range(11)]
    assert sorted(values(shown["All outcomes"])) == sorted(values(shown["Frontier"]))
    assert (
        values(shown["Nash"]) == values(shown["Kalai-Smorodinsky"]) == values(shown["Deal"]) == [[0.5, 0.5]]
    )
    assert shown["Deal"]["data"][0]["step"] == 51
    assert "Agreed in round 51" in shown["Deal"]["data"][0]["name"]


def test_offers_have_their_step_and_utilities() -> None:
    playback = run(20, **PIE)
    model: Any = playback.model
    shown = series(playback)
    offers = model.tables[0].offers
    for seat in (0, 1):
        mine = [offer for offer in offers if offer.party == seat]
        line = shown[f"Offers of party {seat}"]["data"]
        assert [point["step"] for point in line] == [offer.round + 1 for offer in mine]
        expected = model.tables[0].bargain.utilities[[offer.outcome for offer in mine]]
        assert np.allclose([point["value"] for point in line], expected, atol=1e-4)
    assert "Deal" not in shown


def test_reservation_values_are_two_lines() -> None:
    shown = series(run(domain="random(reservation=0.25)"))
    (ends, again, gap, *_) = values(shown["No deal"])
    assert (ends[0], again[0], gap) == (0.25, 0.25, [None, None])


def test_three_parties_have_a_frontier_of_points_and_all_their_offers() -> None:
    chart = offer_space(run(9, network="complete(n=3)", domain="random(parties=3)"))
    shown = {each["name"]: each for each in chart["series"]}
    assert [each["type"] for each in chart["series"] if each["name"] == "Frontier"] == ["scatter"]
    assert {f"Offers of party {seat}" for seat in range(3)} <= set(shown)
    assert chart["title"][0]["text"] == "Session 1 of 1, 2 of 3 parties"


def test_the_first_of_several_sessions_is_shown() -> None:
    chart = offer_space(run(3, network="ring(n=5)"))
    assert chart["title"][0]["text"] == "Session 1 of 5, 2 of 2 parties"


@pytest.mark.parametrize(("procedure", "mediated"), [("single-text", True), ("sealed-offers", False)])
def test_a_mediator_offers_where_there_is_one(procedure: str, mediated: bool) -> None:
    domain = {"sealed-offers": "trade"}.get(procedure, "random")
    shown = series(run(5, procedure=procedure, domain=domain))
    assert ("Offers of the mediator" in shown) == mediated


def test_a_breach_is_shown() -> None:
    shown = series(run(100, **PIE, traitors="1", conduct="breach"))
    assert shown["Deal"]["data"][0]["name"].startswith("Breached")


def test_a_large_space_is_thinned_and_its_axes_do_not_change() -> None:
    settings = {"domain": "random(issues=5, levels=7)"}
    charts = [offer_space(run(step, **settings)) for step in (0, 30)]
    assert len(charts[0]["series"][0]["data"]) <= 2001
    assert charts[0]["xAxis"] == charts[1]["xAxis"]
    assert charts[0]["yAxis"] == charts[1]["yAxis"]
    assert charts[0]["series"][0] == charts[1]["series"][0]


def test_only_negotiations_have_this_view() -> None:
    assert [name for name, kind in models.items() if offer_space.fits(kind(rng=1))] == ["negotiation"]


def test_numbered_parties_are_called_parties() -> None:
    chart = offer_space(run(**PIE))
    assert (chart["xAxis"][0]["name"], chart["yAxis"][0]["name"]) == (
        "Utility of party 0",
        "Utility of party 1",
    )
