"""The picture of a run has the panels that fit its model."""

import mesa
import numpy as np
import pytest
from accord.analysis.run_plots.picture import picture
from accord.analysis.styles.style import VERMILION
from accord.models import Averaging, Generals, Market, Negotiation, Swarm
from accord.models.catalogue import models
from matplotlib.colors import to_rgba


@pytest.mark.heavy_except("averaging", "dispatch", "matching", "servers")
@pytest.mark.parametrize("name", models)
def test_every_model_has_a_picture_before_and_during_its_run(name: str) -> None:
    model = models[name](rng=1)
    assert picture(model).axes
    model.step()
    assert picture(model).axes
    assert model.clock == 1  # the run itself is not changed


def test_opinions_over_time_end_with_those_of_the_run() -> None:
    model = Averaging(network="petersen", traitors=1, rng=1)
    for _ in range(4):
        model.step()
    lines = [each for each in picture(model).axes[-1].lines if len(each.get_xdata())]
    assert len(lines) == 10
    red = [place for place, each in enumerate(lines) if to_rgba(each.get_color()) == to_rgba(VERMILION)]
    assert red == model.traitors.tolist()
    ends = [line.get_ydata()[-1] for line in lines]
    honest = [node for node in range(10) if node not in red]
    assert [ends[node] for node in honest] == pytest.approx(model.opinions[honest].tolist())


def test_equal_opinions_have_equal_colours() -> None:
    first = Averaging(network="petersen", rng=1).opinions
    nodes = picture(Averaging(network="petersen", rng=1).run()).axes[0].collections[1]
    assert nodes.get_clim() == pytest.approx((first.min(), first.max()))  # and not those of the last opinions


def test_each_kind_of_model_has_its_own_panels() -> None:
    negotiation = Negotiation(domain="pie", rng=1, deadline=5).run()
    assert picture(negotiation).axes[0].get_ylabel() == "Share of party 0"
    assert picture(Market(periods=2, rng=1).run()).axes[-1].get_ylabel() == "Price (monetary units)"
    swarm = Swarm(robots=9, rng=1).run()
    assert len(picture(swarm).axes[0].collections[0].get_offsets()) == 9
    assert picture(Generals(rng=1).run()).is_drawing  # arrows and texts


def test_votes_are_shares_and_a_complete_network_is_left_out() -> None:
    (ax,) = picture(models["sampling"](rng=1).run()).axes
    assert ax.lines[0].get_ydata() + ax.lines[1].get_ydata() == pytest.approx(1)
    ax = picture(models["averaging"](network="ring(n=4)", initial="given(values=[0, 1, 1, 0])", rng=1)).axes[
        -1
    ]
    assert ax.get_ylabel() == "Party"


def test_a_picture_names_the_conduct_of_its_traitors() -> None:
    market = Market(traitors=2, conduct="breach(p=0.2)", rng=1)
    assert picture(market).get_suptitle() == "Traitors: Breach (p = 0.2)."
    assert not picture(Market(rng=1)).get_suptitle()
    generals = picture(Generals(traitors=1, conduct="forging", rng=1).run())
    assert generals.get_suptitle() == "Traitors: Forging."


def test_a_reporter_that_returns_none_has_a_curve_with_a_gap() -> None:
    model = mesa.Model()
    model.datacollector = mesa.DataCollector({"profit": "profit", "text": lambda _: None})
    for profit in (None, 3, 7):
        model.profit = profit
        model.datacollector.collect(model)
    (line,) = picture(model).axes[0].lines
    np.testing.assert_equal(line.get_ydata(), [np.nan, 3, 7])
