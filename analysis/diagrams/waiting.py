"""Deadlock: what each process did in the latest rounds."""

from typing import Any

from ..drawing.style import BLUE, GREY, PURPLE, VERMILION
from .sketch import Sketch, Text

__all__ = ["COLOURS", "PROCESSES", "rounds_of", "waiting_rows"]

PROCESSES = 40
"""Largest number of processes that have a row each."""
COLOURS = {"waits": GREY, "gives back": VERMILION, "finished": BLUE, "acts alone": PURPLE}


def rounds_of(model: Any) -> dict[str, list[str]]:
    """Return what the processes did, by the name of the round."""
    first, kinds = model.clock - len(model.rounds) + 1, [*COLOURS]
    rounds = [[kinds[state] for state in states.tolist()] for states in model.rounds]
    if model.alone is not None:  # this ends the run, so it happened in the last round
        rounds[-1][model.alone] = kinds[-1]
    return {f"{number or 'Start'}": did for number, did in enumerate(rounds, first)}


def waiting_rows(model: Any) -> Sketch:
    """Return a sketch with a row for each process, and a column for each round."""
    rounds, processes = rounds_of(model), model.scenario.processes
    finished = [*rounds.values()][-1].count("finished")
    sketch = Sketch([f"Round {model.clock}: {finished} of {processes} processes have finished."])
    width, height = 0.8 / len(rounds), 0.9 / processes
    rows = [0.1 + height * (process + 0.5) for process in range(processes)]
    sketch.texts += [Text((0.18, y), f"process {model.label(each)}", "right") for each, y in enumerate(rows)][
        :: 1 + processes // 16
    ]
    sketch.texts.append(Text((0.18, 0.05), "Round", "right"))
    for column, (name, did) in enumerate(rounds.items()):
        x = 0.2 + width * (column + 0.5)
        sketch.texts.append(Text((x, 0.05), name))
        for y, kind in zip(rows, did, strict=True):
            sketch.box((x, y), (0.94 * width, 0.9 * height), COLOURS[kind], meaning=kind)
    return sketch
