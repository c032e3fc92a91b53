"""Critical section: a cell for each thread and each of the latest steps."""

from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import named
from accord.analysis.run_plots.diagrams import main_diagrams
from accord.analysis.run_plots.diagrams.critical_section import critical_section
from accord.analysis.styles.style import BLUE, VERMILION
from accord.models.catalogue import models


def colours(scene: str, *, changed: bool = False) -> set[str]:
    chosen = named(scene)
    side = chosen.counterpart if changed else chosen.side
    boxes = critical_section(Playback(models["locks"], side.address.at(30)).model).boxes
    assert len(boxes) == 2 * 31
    return {box.colour for box in boxes}


def test_threads_that_are_inside_together_are_red() -> None:
    assert VERMILION in colours("two-threads-one-room")
    assert colours("two-threads-one-room", changed=True) == {"#c8c8c8", BLUE}


def test_the_main_picture_ends_with_the_present_step() -> None:
    model = models["locks"](threads=40, max_steps=50, rng=1).run()
    assert main_diagrams(model) == [critical_section]
    sketch = critical_section(model)
    assert [int(text.text) for text in sketch.texts if text.text.isdecimal()] == [*range(39, 51)]
    assert [box.colour == BLUE for box in sketch.boxes[-40:]] == (model.opinions == 1).tolist()
