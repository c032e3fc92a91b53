"""Settlement: the bids and the price, the servers' votes, the chain of blocks, and the proof of one transfer."""

from ...diagrams.settled_blocks import settled_blocks as sketch_of
from ..playback import Playback
from ..sketches import sketched
from . import Chart, view

__all__ = ["settled_blocks"]


@view("From bids to blocks", model="settlement", place=0)
def settled_blocks(playback: Playback) -> Chart:
    """Bids give a price, servers vote on a block with the deals, and a proof shows that a deal is in the block."""
    return sketched(sketch_of(playback.model))
