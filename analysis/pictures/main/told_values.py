"""Generals: who told whom which value in each step, and what everybody decided."""

from ...diagrams.told_values import told_values as sketch_of
from ..sketches import painter
from . import MainPicture

__all__ = ["told_values"]

told_values = MainPicture(
    "generals", panels=lambda model: [painter(sketch_of)], scale=lambda model: (1.2, 1.25)
)
