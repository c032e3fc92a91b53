"""The browser and `model.plot()` take their pictures from one catalogue."""

import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.views import fitting, views
from accord.analysis.run_plots.diagrams import diagrams, main_diagrams
from accord.models import Market, Negotiation
from accord.models.catalogue import models


@pytest.mark.parametrize("name", ["servers", "registers", "disks", "settlement", "generals", "chain"])
def test_the_first_chart_tells_what_the_figure_tells(name: str) -> None:
    playback = Playback(models[name], Address(name, seed=1, step=3))
    chart = fitting(playback.model)[0](playback)
    title = chart["title"][0]["text"].replace("Step", playback.model.step_noun.capitalize())
    assert title == playback.model.plot().axes[0].get_title() != ""


@pytest.mark.parametrize(
    "name",
    ["negotiation", "market", "matching", "legislature", "coalition", "treaty", "exchange", "dispatch"],
)
def test_a_model_has_its_picture_before_the_first_step(name: str) -> None:
    model = models[name](rng=1)
    assert main_diagrams(model)
    assert model.plot(panel=0).axes[0].get_title()
    assert model.clock == 0


def test_each_diagram_is_a_view_with_the_same_name_and_caption() -> None:
    assert all(views[name].caption == diagram.caption for name, diagram in diagrams.items())
    assert views.get("plots") is None


def test_the_main_diagrams_depend_on_the_run() -> None:
    assert main_diagrams(Negotiation(rng=1)) == [diagrams["offers"]]
    assert main_diagrams(Negotiation(network="star(n=4)", rng=1)) == [diagrams["sessions"], diagrams["gains"]]
    market = Market(network="complete(n=22)", reputation="accusers", accidents=0.1, rng=1)
    assert [ax.get_xlabel() for ax in market.plot().axes] == ["", "Trading period"]
