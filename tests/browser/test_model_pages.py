"""The page of each model in a real browser: its charts, steps and settings."""

import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.views import fitting, views
from accord.models.catalogue import models

from .visitor import Visitor

# tests/analysis/browser renders the pages of all models without a browser
DRAWN = ("averaging", "disks", "dispatch", "negotiation", "swarm")
# only Mesa models have a space, and the others are drawn in test_scenes.py
OTHERS = {
    "Accusations",
    "Agents",
    "Answers",
    "Deals",
    "Branches",
    "From bids to blocks",
    "Who said what",
    "Critical section",
    "Majority",
    "Messengers",
    "Opinions in the plane",
    "Holdings",
    "Pairs",
    "Payoffs",
    "Supply and demand",
    "Who deals with whom",
    "Who trades with whom",
    "Space",
    "Ledger",
    "Growth of the ledger",
    "Liars by shard",
    "Proposals",
    "Rounds",
    "Shards",
    "Shares of entries",
    "Spreading prices",
    "Votes",
}


@pytest.mark.heavy
def test_the_drawn_models_have_all_views() -> None:
    shown = {view.title for name in DRAWN for view in fitting(Playback(models[name], Address(name)).model)}
    assert shown | OTHERS == {view.title for view in views.values()}


@pytest.mark.heavy_except("negotiation")
@pytest.mark.parametrize("model", DRAWN)
def test_a_model_is_drawn(visitor: Visitor, model: str) -> None:
    visitor.switch_to(f"/?model={model}&seed=1&step=5")
    assert visitor.step
    assert visitor.verdicts
    assert visitor.charts
    if model == "swarm":  # this run does not test validity
        assert visitor.page.text_content("[data-property=validity] i") == "–"
    if model in ("averaging", "negotiation"):  # the others are stepped in tests/contracts/test_views.py
        reached = visitor.step
        visitor.press("Back")
        assert visitor.step == reached - 1
        visitor.press("Step")
        assert visitor.step == reached


def test_settings_can_be_changed(visitor: Visitor) -> None:
    visitor.switch_to("/?model=averaging&seed=1")
    first = visitor.charts
    labels = visitor.page.locator(
        ".accord-controls .v-input:not(.accord-part) label:visible"
    ).all_inner_texts()
    assert labels == ["Update rule", "Network", "Number of traitors", "Conduct of traitors", "Seed"]
    visitor.press("Step")
    reached = visitor.step
    visitor.type("max_steps", "0")
    visitor.wait_for(lambda: "max_steps=0" in visitor.message("max_steps"))
    assert visitor.step == reached  # the page still shows the last valid run
    assert "max_steps" not in visitor.page.url
    visitor.type("max_steps", "77")
    visitor.wait_for_step(0)
    visitor.page.wait_for_url("**max_steps=77**")
    visitor.wait_for(lambda: "max_steps=" not in visitor.message("max_steps"))

    visitor.press("Step")
    visitor.press("Reset")
    assert visitor.step == 0

    visitor.press("Step")
    visitor.type("seed", "123")
    visitor.wait_for_step(0)
    visitor.page.wait_for_url("**seed=123**")
    visitor.press("Step")
    visitor.button("New").click()
    visitor.wait_for_step(0)
    visitor.wait_for(lambda: visitor.control("seed").input_value() != "123")
    seed = visitor.control("seed").input_value()
    visitor.page.wait_for_url(f"**&seed={seed}&**")
    visitor.wait_until_drawn()
    assert set(visitor.charts) == set(first)

    visitor.page.locator(".accord-slider").first.click()  # the middle of 0 to 32 traitors
    visitor.page.wait_for_url("**traitors=16&*step=0")  # the new run is on the page

    visitor.page.get_by_label("model").first.select_option("schelling")  # a model of Mesa
    visitor.page.get_by_role("heading", name="Space").wait_for()
    visitor.wait_until_drawn()
    assert list(visitor.charts) == ["Space", "Agents", "Step by step"]


@pytest.mark.heavy
def test_a_crowd_has_colours_and_tooltips(visitor: Visitor) -> None:
    visitor.switch_to("/?model=averaging&network=ring(n=401)&initial=ramp")
    visitor.press("Step")
    place, colour = visitor.page.evaluate(
        """() => {
          const chart = document.querySelector(".accord-chart").accordChart;
          const place = chart.chart.convertToPixel("grid", chart.sent.series[0].data[200].slice(0, 2));
          return [place, [...chart.$refs.crowd.getContext("2d").getImageData(...place, 1, 1).data]];
        }"""
    )
    assert colour == pytest.approx([33, 145, 140, 255], abs=8)  # the middle of the scale
    chart = visitor.page.locator(".accord-chart [role=img]").first
    chart.hover(position=dict(zip("xy", place, strict=True)))
    chart.get_by_text("neighbours").wait_for()
