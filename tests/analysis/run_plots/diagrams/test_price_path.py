"""Price path: every deal appears once, kept or breached, with the theoretical price."""

from typing import Any

import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.earlier import with_earlier
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.views import views
from accord.analysis.run_plots.diagrams.price_path import price_path
from accord.models.catalogue import models


def run(name: str, step: int = 0, **settings: str) -> Any:
    return Playback(models[name], Address(name, settings, seed=1, step=step))


def points(playback: Playback) -> dict[str, Any]:
    return {mark.name: mark.xy for mark in price_path(playback.model).marks}


def test_truthful_traders_trade_at_the_equilibrium_price() -> None:
    shown = points(run("market", 1, institution="call-auction", trader="truthful", valuation="smith"))
    assert "Equilibrium price, 2" in shown
    assert shown["Price"][-1, 1] == 2


def test_barter_converges_to_one_price() -> None:
    playback = run("exchange", 40)
    assert price_path.fits(playback.model)
    prices = points(playback)["Kept"][:, 1]
    assert len(prices) == 25  # the deals of the latest step
    assert max(prices) - min(prices) < 0.01
    assert any(name.startswith("Walras price") for name in points(playback))


def test_money_has_no_price() -> None:
    assert not price_path.fits(run("exchange", exchange="coin", endowment="equal").model)
    assert not price_path.fits(run("negotiation").model)


def test_prices_by_step_converge_to_the_optimum() -> None:
    playback = run("dispatch", 91)
    model, shown = playback.model, points(playback)
    assert list(shown) == ["Price", "Optimal price, 9.148"]
    assert shown["Price"][-1] == pytest.approx([model.clock, model.best.price], rel=1e-5)
    assert price_path(model).x.name == "Step"


def test_the_optimal_price_follows_the_events_of_a_dispatch() -> None:
    model = run("dispatch", 30, events="demand(at=10, to=500)").model
    before, after, plot = model.optima[0].price, model.optima[30].price, price_path(model)
    assert plot.marks[-1].xy[:, 1] == pytest.approx([before] * 10 + [after] * 21)
    assert before > after >= plot.y.low


def test_the_page_has_points_that_lead_to_their_steps_and_an_earlier_run() -> None:
    now, earlier = (views["price-path"](run("dispatch", step)) for step in (3, 9))
    assert [point["step"] for point in now["series"][1]["data"]] == [0, 1, 2, 3]
    assert len(with_earlier(now, earlier)["series"][-1]["data"]) == 10
