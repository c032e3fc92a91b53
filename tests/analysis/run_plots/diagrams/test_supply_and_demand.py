from typing import Any

from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.views import fitting, views
from accord.analysis.run_plots.diagrams.supply_and_demand import supply_and_demand
from accord.analysis.styles.market_curves import curves
from accord.models import Market
from accord.models.catalogue import models
from matplotlib.colors import to_hex
from matplotlib.figure import Figure

CALL: dict[str, Any] = {"institution": "call-auction", "trader": "truthful", "periods": 2, "rng": 1}


def points(model: Market, panel: int, name: str) -> list[list[float]]:
    return [
        at for each in supply_and_demand(model)[panel].marks if each.name == name for at in each.xy.tolist()
    ]


def test_every_deal_appears_once_in_its_period() -> None:
    model = Market(periods=3, traitors=3, conduct="breach", rng=1).run()
    broken = points(model, 1, "Broken deal")
    shown = [(round(at), price) for at, price in sorted(points(model, 1, "Deal") + broken)]
    assert shown == [(period, deal.outcome) for period in (1, 2, 3) for deal in model.period(period)]
    assert 0 < len(broken) == model.breached
    assert not points(model, 0, "What it claims")


def test_a_claim_is_beside_the_true_unit_and_has_no_tax() -> None:
    model = Market(traitors=1, conduct="misreport(factor=3)", tax=0.5, **CALL).run()
    ((place, true),) = points(model, 0, "Unit of a traitor")
    assert points(model, 0, "What it claims") == [[place, 3 * true]]
    assert [price for _, price in points(model, 0, "Supply")[::2]] == model.schedules.supply.tolist()


def test_the_equilibrium_price_follows_a_shock() -> None:
    model = Market(valuation="shocks([smith, shift(demand=1)])", **CALL).run()
    assert points(model, 1, "Equilibrium price") == [[0.5, 2], [1.5, 2], [1.5, 2.5], [2.5, 2.5]]


def test_the_title_says_what_broken_deals_cost() -> None:
    kept, robbed = (Market(traitors=4, conduct="breach", escrow=each, rng=1).run() for each in (True, False))
    assert supply_and_demand(kept)[1].title.endswith("14 of them broken; 45 % of the possible gains")
    assert supply_and_demand(robbed)[1].title.endswith(f"traitors stole {robbed.outcome()['stolen']:.3g}")


def test_the_curves_come_first() -> None:
    playback = Playback(models["market"], Address("market", {"periods": "1"}, seed=1, step=99))
    assert fitting(playback.model)[0] is views["supply-and-demand"]
    assert "meet at 6 units" in views["supply-and-demand"](playback)["title"][0]["text"]


def test_the_curves_have_the_same_colours_as_in_the_figures() -> None:
    model, ax = Market(rng=1), Figure().add_subplot()
    curves(ax, model.schedules, 0)
    marks = supply_and_demand(model)[0].marks
    colours = {mark.name: mark.colour.lower() for mark in marks if mark.kind == "line"}
    assert colours == {curve.get_label(): to_hex(curve.get_edgecolor()) for curve in ax.patches}
