"""Generals: who told whom which value in each step, and what everybody decided."""

from ...diagrams.told_values import told_values as sketch_of
from ..playback import Playback
from ..sketches import sketched
from . import Chart, view

__all__ = ["told_values"]


@view("Who said what", model="generals", place=0)
def told_values(playback: Playback) -> Chart:
    """Each arrow is a message that has arrived, in the colour of its value. The arrows of traitors are thick."""
    return sketched(sketch_of(playback.model))
