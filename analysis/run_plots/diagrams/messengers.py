"""Two generals: the way of each messenger, and who attacks."""

from collections.abc import Iterator
from itertools import pairwise

from ...labels import party_name
from ...styles.style import BLUE, GREEN, GREY, VERMILION
from . import diagram
from .sketch import Sketch, Stroke, Text
lazy from ....models.catalogue.two_generals import TwoGenerals

__all__ = ["messengers"]

_CAUGHT = 0.55  # the part of the way after which a messenger is caught, in the picture
_LATEST = 14  # largest number of messengers that are drawn


def rides(model: TwoGenerals) -> Iterator[tuple[int, int, float, bool]]:
    """Yield for each messenger its step, its sender (0 or 1), the place where it ends, and whether it arrived."""
    columns = model.step_columns()
    sent = zip(pairwise(columns["depth"].tolist()), pairwise(columns["messages"].tolist()), strict=True)
    for step, ((known, now), (before, after)) in enumerate(sent, start=1):
        if after > before:  # otherwise, the handshake has ended
            sender, arrived = known % 2, now > known
            yield step, sender, 1 - sender if arrived else sender + (1 - 2 * sender) * _CAUGHT, arrived


@diagram("Messengers", model="two-generals", place=0, main=True)
def messengers(model: TwoGenerals) -> Sketch:
    """Arrows are the latest messengers. Red ones were caught. Green generals attack with what they know now."""
    attacks, shown = model.attacks.tolist(), list(rides(model))[-_LATEST:]
    who = ("nobody attacks", "one general attacks alone", "both generals attack")[sum(attacks)]
    sketch = Sketch([f"With what they know at step {model.clock}, {who}."])
    for side, x in enumerate((0.25, 0.8)):
        text = f"{party_name(model.label(side), 'general')} {'attacks' if attacks[side] else 'stays'}"
        sketch.box((x, 0.05), (0.36, 0.1), GREEN if attacks[side] else GREY, text)
        sketch.strokes.append(Stroke((x, 0.1), (x, 1)))
    for place, (step, sender, end, arrived) in enumerate(shown):
        y, colour = 0.1 + 0.9 * (place + 0.5) / len(shown), BLUE if arrived else VERMILION
        sketch.strokes.append(Stroke((0.25 + 0.55 * sender, y), (0.25 + 0.55 * end, y), colour, 2, arrived))
        sketch.texts.append(Text((0.2, y), f"step {step}", "right"))
        sketch.key["messenger arrives" if arrived else "messenger is caught"] = colour
    return sketch
