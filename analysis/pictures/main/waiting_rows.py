"""Deadlock: what each process did in the latest rounds."""

from ...diagrams.waiting import PROCESSES
from ...diagrams.waiting import waiting_rows as sketch_of
from ..sketches import painter
from . import MainPicture

__all__ = ["waiting_rows"]

waiting_rows = MainPicture(
    "deadlock", panels=lambda model: [painter(sketch_of)] if model.scenario.processes <= PROCESSES else []
)
