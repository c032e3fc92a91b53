"""Proof of work: the latest blocks, each linked to the block that it extends."""

from ...diagrams.branches import block_tree as sketch_of
from ..sketches import painter
from . import MainPicture

__all__ = ["block_tree"]

block_tree = MainPicture("chain", panels=lambda model: [painter(sketch_of)])
