"""A saved chart shows what the screen shows."""

from pathlib import Path

import matplotlib.image
import numpy as np
import pytest
from matplotlib.colors import to_rgb

from .visitor import Visitor

# the centre of a label in the legend or the colour scale of a chart
LOCATE = """(element, name) => {
  const spans = element.accordChart.chart.getZr().storage.getDisplayList(true);
  const span = spans.findLast(span => span.style.text === name);
  const box = span.getBoundingRect().clone();
  box.applyTransform(span.transform);
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}"""


def count_marks(visitor: Visitor, title: str, form: str, colour: str) -> int:
    """Save a chart, and return how many of its pixels or elements have a colour."""
    with visitor.page.expect_download() as download:
        visitor.button(f"save {title} as {form}").click()
    file = Path(download.value.path())
    if form == "SVG":
        return file.read_text(encoding="utf-8").lower().count(colour.lower())
    pixels = matplotlib.image.imread(file, format="png")[..., :3]
    return int(np.isclose(pixels, to_rgb(colour), atol=0.01).all(axis=-1).sum())


@pytest.mark.heavy
@pytest.mark.parametrize("form", ["PNG", "SVG"])
@pytest.mark.parametrize(
    ("path", "title", "name", "colour"),
    [
        ("/?model=price-ledger&traitors=6&step=4", "Shares of entries", "False prices", "#E69F00"),
        ("/?model=treaty&seed=0&step=2", "Network", "Deal 567", "#0072B2"),
    ],
)
def test_hidden_marks_stay_hidden(
    visitor: Visitor, path: str, title: str, name: str, colour: str, form: str
) -> None:
    visitor.switch_to(path)
    chart = visitor.page.locator(".accord-chart", has=visitor.page.get_by_role("img", name=title, exact=True))
    chart.hover()
    assert count_marks(visitor, title, form, colour) > 0
    chart.get_by_role("img").click(position=chart.evaluate(LOCATE, name))
    assert count_marks(visitor, title, form, colour) == 0
