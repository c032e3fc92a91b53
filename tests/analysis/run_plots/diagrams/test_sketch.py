"""Sketches are plain data."""

from accord.analysis.run_plots.diagrams.sketch import Sketch
from accord.analysis.styles.style import BLUE


def test_a_box_has_a_readable_text_and_a_key() -> None:
    sketch = Sketch(["A title"])
    sketch.box((0.5, 0.5), (0.5, 0.25), BLUE, "W1", "write")
    sketch.name((0.2, 0.5), "{a} $x$", is_traitor=True)
    assert sketch.boxes == [((0.25, 0.375), (0.75, 0.625), BLUE)]
    assert (sketch.texts[0].colour, sketch.key, sketch.has_traitors) == ("#ffffff", {"write": BLUE}, True)
