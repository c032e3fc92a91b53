"""Critical section: the threads that were in it in the latest steps."""

from ...styles.style import BLUE, VERMILION
from . import diagram
from .sketch import Sketch
lazy from ....models.catalogue.locks import Locks

__all__ = ["critical_section"]

_CELLS, _THREADS = 480, 40
_WRITTEN_STEPS = 5  # with more steps, the cells are too narrow for words
_COLOURS = {"outside": "#c8c8c8", "inside": BLUE, "inside together": VERMILION}


@diagram(
    "Critical section", model="locks", fits=lambda run: len(run.party_states) <= _THREADS, place=0, main=True
)
def critical_section(model: Locks) -> Sketch:
    """Columns are steps. Red cells show threads that were in the critical section at the same time."""
    threads, columns, sketch, outcome = range(len(model.party_states)), {}, Sketch(), model.outcome()
    latest = list(model.insiders)[-(_CELLS // len(threads)) :]
    for step, inside in enumerate(latest, start=model.clock + 1 - len(latest)):
        meaning = "inside together" if len(inside) > 1 else "inside"
        inner, outer = ("inside", "outside") if len(latest) <= _WRITTEN_STEPS else ("", "")
        columns[f"{step}"] = [
            (meaning, inner) if thread in inside else ("outside", outer) for thread in threads
        ]
    sketch.grid([f"thread {thread}" for thread in threads], columns, _COLOURS)
    sketch.title = ["Who was in the critical section at each step"]
    if outcome["turns"]:
        longest, transfers = outcome["longest_wait"], outcome["transfers"] / outcome["turns"]
        sketch.title.append(f"Longest wait: {longest} turns. Memory updates per turn: {transfers:.0f}")
    return sketch
