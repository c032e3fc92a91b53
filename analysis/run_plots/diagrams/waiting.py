"""Deadlock: what each process did in the latest rounds."""

from ...styles.style import BLUE, GREY, PURPLE, VERMILION
from . import diagram
from .sketch import Sketch, Text
lazy from ....models.catalogue.deadlock import Deadlock

__all__ = ["waiting"]

_PROCESSES = 40  # largest number of rows
_COLOURS = {"waits": GREY, "gives back": VERMILION, "finished": BLUE, "acts alone": PURPLE}


def rounds_of(model: Deadlock) -> dict[str, list[str]]:
    """Return what the processes did, by the name of the round."""
    first, kinds = model.clock - len(model.rounds) + 1, [*_COLOURS]
    rounds = [[kinds[state] for state in states.tolist()] for states in model.rounds]
    if model.alone is not None:  # this ends the run, so it happened in the last round
        rounds[-1][model.alone] = kinds[-1]
    return {f"{number or 'Start'}": did for number, did in enumerate(rounds, first)}


@diagram(
    "Rounds", model="deadlock", fits=lambda model: model.scenario.processes <= _PROCESSES, place=0, main=True
)
def waiting(model: Deadlock) -> Sketch:
    """Columns are rounds. A process waits for the next one, gives back its resource, or has finished."""
    rounds, processes = rounds_of(model), model.scenario.processes
    finished = [*rounds.values()][-1].count("finished")
    sketch = Sketch([f"Round {model.clock}: {finished} of {processes} processes have finished."])
    columns = {name: [(kind, "") for kind in did] for name, did in rounds.items()}
    sketch.grid([f"process {model.label(process)}" for process in range(processes)], columns, _COLOURS)
    sketch.texts.append(Text((0.22, 0.05), "Round", "right"))
    return sketch
