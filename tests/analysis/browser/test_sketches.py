"""Sketches in the browser."""

from accord.analysis.browser.sketches import sketched
from accord.analysis.diagrams.sketch import Sketch
from accord.analysis.drawing.style import BLUE


def test_a_name_is_never_a_template() -> None:
    sketch = Sketch(["A title"])
    sketch.box((0.5, 0.5), (0.5, 0.25), BLUE, "W1", "write")
    sketch.name((0.2, 0.5), "{a} $x$", is_traitor=True)
    *_, texts, write, traitor = sketched(sketch)["series"]
    assert (texts["label"]["formatter"], texts["data"][1]["name"]) == ("{b}", "{a} $x$")
    assert (write["name"], traitor["name"]) == ("write", "traitor")
