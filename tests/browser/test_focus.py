"""Every kind of control that the Tab key reaches shows its focus, in light and in dark colours."""

from collections.abc import Iterator
from contextlib import closing
from io import BytesIO
from typing import Any

import numpy as np
import pytest
from PIL import Image

from .visitor import STILL, Visitor

PAGES = {  # the address, and an element that appears last
    "first-page": ("/", ".accord-chart canvas"),
    "run": ("/?model=generals&traitors=1&seed=1&step=2", '[data-control="seed"]'),
    "game": ("/?model=negotiation&domain=pie(steps=10)&deadline=6&tactic=person", '[data-control="seed"]'),
    "results": ("/?results", ".accord-chart canvas"),
}
RINGS = {"light": (0, 114, 178), "dark": (86, 180, 233)}
LEAST_PIXELS = 60  # a ring around a box of 13 pixels has about 130
# Returns the kind and the surroundings of the control with the focus, or null once the Tab key has been everywhere.
READ_FOCUS = """() => {
  const control = document.activeElement;
  if (control.wasVisited) return null;
  control.wasVisited = true;
  if (control === document.body) return { kind: "" };
  const owner = control.closest(".v-text-field") || control;
  const region = owner.parentElement.closest("[class*=accord-]");
  owner.scrollIntoView({ block: "center", behavior: "instant" }); // the browser's own scrolling takes time
  const { x, y, width, height } = owner.getBoundingClientRect();
  return {
    kind: [control.tagName, control.type, owner.className, region?.className, control.ariaPressed].join(" "),
    clip: { x: Math.max(x - 20, 0), y: Math.max(y - 20, 0), width: width + 40, height: height + 40 },
  };
}"""


@pytest.fixture(params=RINGS)
def themed(request: pytest.FixtureRequest, browser: Any, address: str) -> Iterator[tuple[Visitor, str]]:
    """Return a new tab on a system with light or dark colours, and the name of these colours."""
    with closing(Visitor(browser, address, color_scheme=request.param)) as visitor:
        visitor.context.add_init_script(STILL)
        yield visitor, request.param


def find_ring_pixels(visitor: Visitor, clip: dict[str, float], theme: str) -> np.ndarray:
    """Return whether each pixel of a part of the window has the colour of the ring."""
    pixels = np.asarray(Image.open(BytesIO(visitor.page.screenshot(clip=clip))).convert("RGB"), dtype=int)
    return np.abs(pixels - RINGS[theme]).max(axis=2) < 30


@pytest.mark.heavy
@pytest.mark.parametrize(("path", "last"), PAGES.values(), ids=PAGES)
def test_each_kind_of_control_shows_a_ring(themed: tuple[Visitor, str], path: str, last: str) -> None:
    visitor, theme = themed
    page = visitor.page
    visitor.goto(path)
    page.wait_for_selector(last, state="attached")
    page.wait_for_selector(f".v-application.v-theme--{theme}")
    page.evaluate("() => document.querySelectorAll('details').forEach((fold) => (fold.open = true))")

    new_pixels = {}
    page.keyboard.press("Tab")
    while focus := page.evaluate(READ_FOCUS):
        if focus["kind"] and focus["kind"] not in new_pixels:
            focused = find_ring_pixels(visitor, focus["clip"], theme)
            page.evaluate("() => document.activeElement.blur()")  # the next Tab still continues from here
            new_pixels[focus["kind"]] = (focused & ~find_ring_pixels(visitor, focus["clip"], theme)).sum()
        page.keyboard.press("Tab")

    assert len(new_pixels) >= 4
    assert {kind: count for kind, count in new_pixels.items() if count < LEAST_PIXELS} == {}
