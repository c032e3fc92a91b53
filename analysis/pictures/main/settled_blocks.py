"""Settlement: the bids and the price, the servers' votes, the chain of blocks, and the proof of one transfer."""

from ...diagrams.settled_blocks import settled_blocks as sketch_of
from ..sketches import painter
from . import MainPicture

__all__ = ["settled_blocks"]

settled_blocks = MainPicture(
    "settlement", panels=lambda model: [painter(sketch_of)], scale=lambda model: (1.2, 1.55)
)
