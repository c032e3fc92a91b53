"""Waiting: what each process of a deadlock did in the latest rounds."""

from typing import Any

from ...diagrams.waiting import COLOURS, PROCESSES, rounds_of
from ..grid import Cell, grid
from ..playback import Playback
from . import Chart, view

__all__ = ["waiting"]


def _fits(model: Any) -> bool:
    return bool(model.scenario.processes <= PROCESSES)


@view("Rounds", model="deadlock", fits=_fits, place=0)
def waiting(playback: Playback) -> Chart:
    """Columns are rounds. A process waits for the next one, gives back its resource, or has finished."""
    model: Any = playback.model
    rounds = rounds_of(model)
    return grid(
        [f"process {model.label(process)}" for process in range(model.scenario.processes)],
        [*rounds],
        [[Cell(kind) for kind in did] for did in rounds.values()],
        dict([*COLOURS.items()][: None if model.alone is not None else -1]),
    )
