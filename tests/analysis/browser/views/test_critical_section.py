from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import named
from accord.analysis.browser.views.critical_section import critical_section
from accord.analysis.drawing.style import BLUE, VERMILION
from accord.models.catalogue import models


def kinds(scene: str, *, changed: bool = False) -> set[str]:
    chosen = named(scene)
    side = chosen.counterpart if changed else chosen.side
    chart = critical_section(Playback(models["locks"], side.address.at(30)))
    boxes = [series for series in chart["series"] if "markArea" in series]
    assert sum(len(series["markArea"]["data"]) for series in boxes) == 2 * 12
    return {series["color"] for series in boxes}


def test_threads_that_are_inside_together_are_red() -> None:
    assert VERMILION in kinds("two-threads-one-room")
    assert kinds("two-threads-one-room", changed=True) == {"#c8c8c8", BLUE}
