"""Two generals: the way of each messenger, and who attacks."""

from ...diagrams.messengers import messenger_ways as sketch_of
from ..sketches import painter
from . import MainPicture

__all__ = ["messenger_ways"]

messenger_ways = MainPicture("two-generals", panels=lambda model: [painter(sketch_of)])
