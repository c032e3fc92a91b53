"""Networks on small screens: each name stands at its own node, and a tap explains a node before it changes it."""

import numpy as np
import pytest
from accord.analysis.browser.scenes import FIRST, named

from .visitor import PHONE, Visitor

FIRST_SCENE = str(named(FIRST[0]).side.address.at(3))
KARATE = "/?model=averaging&traitors=2&seed=1&step=3"
# The address, the least number of names that the main chart shows, and the largest distance of a name to its node, as a
# share of that to any other node. Dense networks leave less room.
NETWORKS = {
    "grid": (FIRST_SCENE, 36, 0.8),
    "karate": (KARATE, 12, 1),
    "ring": ("/?model=price-ledger&network=ring(n=24)&step=2", 24, 1),
}
# the middle, the width and the height of each name as it is drawn, by the number of its node
READ_NAMES = """element => {
  const { chart } = element.accordChart;
  const names = chart.getZr().storage.getDisplayList(true).filter((shape) => shape.type === "tspan");
  return Object.fromEntries(names.filter((name) => /^\\d+$/.test(name.style.text)).map((name) => {
    const box = name.getBoundingRect().clone();
    box.applyTransform(name.getComputedTransform());
    return [name.style.text, [box.x + box.width / 2, box.y + box.height / 2, box.width, box.height]];
  }));
}"""
# the rectangles of the text that begins with a name, and of the colour bar
MEASURE_SCALE = """({ accordChart: { chart } }, name) => {
  const shapes = chart.getZr().storage.getDisplayList(true);
  const text = shapes.find((shape) => shape.style.text === name).parent;
  const bar = shapes.find((shape) => shape.style.fill?.colorStops);
  return [text, bar].map((shape) => {
    const box = shape.getBoundingRect().clone();
    box.applyTransform(shape.getComputedTransform());
    return box.plain();
  });
}"""
IS_FITTED = """() => {
  const { chart, $refs } = document.querySelector(".is-main .accord-chart").accordChart;
  const isMeasured = document.querySelector(".accord-run").style.getPropertyValue("--above");
  return isMeasured && chart.getWidth() === $refs.canvas.clientWidth && chart.getHeight() === $refs.canvas.clientHeight;
}"""


def tap_node(visitor: Visitor, node: int) -> None:
    """Tap a little beside a node of the main chart, as a finger does."""
    visitor.wait(IS_FITTED)
    chart = visitor.page.locator(".is-main .accord-chart")
    x, y = chart.evaluate("(chart, node) => chart.accordChart.locateNode(node)", node)
    chart.get_by_role("img").tap(position={"x": x + 8, "y": y + 8})


@pytest.mark.heavy
@pytest.mark.parametrize("size", [PHONE, (390, 664), (1366, 625), (1366, 768)], ids="{0[0]}x{0[1]}".format)
@pytest.mark.parametrize(("path", "least", "share"), NETWORKS.values(), ids=NETWORKS)
def test_each_name_is_nearest_to_its_own_node(
    visitor: Visitor, path: str, least: int, share: float, size: tuple[int, int]
) -> None:
    with visitor.window(*size):
        visitor.switch_to(path)
        visitor.wait(IS_FITTED)
        chart = visitor.page.locator(".is-main .accord-chart")
        nodes = np.array(
            chart.evaluate("({ accordChart: chart }) => chart.sent.nodes.map((_, n) => chart.locateNode(n))")
        )
        names = chart.evaluate(READ_NAMES)
    assert len(names) >= least
    for name, (x, y, width, height) in names.items():
        gaps = np.maximum(np.abs(nodes - (x, y)) - (width / 2, height / 2), 0)
        distances = np.hypot(*gaps.T)
        assert distances[int(name)] < share * np.delete(distances, int(name)).min(), name


@pytest.mark.heavy
def test_a_tap_explains_a_server_and_its_button_turns_it(phone_visitor: Visitor) -> None:
    visitor = phone_visitor
    visitor.switch_to(FIRST_SCENE)
    chart = visitor.page.locator(".is-main .accord-chart")
    choice = visitor.page.get_by_label("Node that changes sides")
    for node in (13, 18):  # a deceived server, and a small dot without a price
        tap_node(visitor, node)
        chart.get_by_text(f"Server {node}").wait_for()
        visitor.wait_for(lambda node=node: choice.input_value() == str(node))
    visitor.press("Step")
    assert visitor.step == 4  # the taps have started no other run
    assert "placement" not in visitor.page.url

    tap_node(visitor, 13)
    visitor.wait_until_inside(".accord-picker button", *PHONE)
    visitor.button("Make a traitor").tap()
    visitor.wait_for(lambda: "given(nodes=[7,%208,%2011,%2020,%2030,%2031,%2013])" in visitor.page.url)
    visitor.page.locator(".is-raised").wait_for(state="detached")


@pytest.mark.heavy
def test_a_tap_at_the_foot_of_the_screen_misses_the_button_that_it_raises(phone_visitor: Visitor) -> None:
    visitor = phone_visitor
    with visitor.window(390, 600):
        visitor.switch_to(FIRST_SCENE)
        visitor.wait(IS_FITTED)
        chart = visitor.page.locator(".is-main .accord-chart")
        x, y = chart.evaluate("chart => chart.accordChart.locateNode(34)")
        corner = chart.bounding_box()
        visitor.page.evaluate("top => scrollTo({ top, behavior: 'instant' })", corner["y"] + y - 575)
        visitor.page.touchscreen.tap(corner["x"] + x, 575)
        visitor.page.locator(".is-raised").wait_for()
        visitor.press("Step")
        assert visitor.step == 4


@pytest.mark.heavy
@pytest.mark.parametrize(
    "path", [KARATE, "/?model=averaging&network=ring(n=401)&step=1"], ids=["few", "crowd"]
)
def test_a_tap_explains_a_party_of_other_networks(phone_visitor: Visitor, path: str) -> None:
    phone_visitor.switch_to(path)
    tap_node(phone_visitor, 16)
    phone_visitor.page.locator(".is-main .accord-chart").get_by_text("neighbours").wait_for()
    phone_visitor.page.locator(".is-raised").wait_for()


@pytest.mark.heavy
@pytest.mark.parametrize("size", [PHONE, (1366, 625)], ids="{0[0]}x{0[1]}".format)
@pytest.mark.parametrize(("model", "name"), [("averaging", "Opinions"), ("servers", "Entries of a")])
def test_the_name_of_a_colour_bar_is_above_it(
    visitor: Visitor, model: str, name: str, size: tuple[int, int]
) -> None:
    with visitor.window(*size):
        visitor.switch_to(f"/?model={model}")
        visitor.wait(IS_FITTED)
        text, bar = visitor.page.locator(".is-main .accord-chart").evaluate(MEASURE_SCALE, name)
    assert 0 <= text["y"] < text["y"] + text["height"] <= bar["y"]
