"""Sketches in figures."""

from accord.analysis.diagrams.sketch import Sketch
from accord.analysis.drawing.style import BLUE
from accord.analysis.pictures.sketches import painter
from matplotlib.figure import Figure


def test_a_figure_has_the_texts_and_the_key() -> None:
    sketch = Sketch(["A title"])
    sketch.box((0.5, 0.5), (0.5, 0.25), BLUE, "W1", "write")
    sketch.name((0.2, 0.5), "{a} $x$", is_traitor=True)
    ax = Figure().add_subplot()
    painter(lambda model: sketch)(ax, None)
    assert [each.get_text() for each in (ax.texts[0], *ax.get_legend().texts)] == ["W1", "write", "traitor"]
