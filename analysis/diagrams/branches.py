"""Proof of work: the latest blocks, each linked to the block that it extends."""

from typing import Any, NamedTuple

import numpy as np

from ..drawing.style import BLUE, VERMILION
from ..labels import plural
from .sketch import Sketch, Stroke, Text

__all__ = ["LANES", "Branches", "block_tree"]

LANES = ("Stale", "Longest chain", "Secret")
_BLOCKS = 24


class Branches(NamedTuple):
    """The height and lane of each block, the attacker's blocks, the links, and the attacker's share of the chain."""

    places: dict[int, list[int]]
    attacked: set[int]
    links: list[list[list[int]]]
    share: float

    @classmethod
    def of(cls, model: Any) -> "Branches":
        """Return the latest blocks of a run."""
        blocks, main = model.blocks, model.main_chain()
        lanes = np.where(main, 1, np.where(np.isinf(blocks.published[: len(main)]), 2, 0))
        shown = range(max(len(main) - _BLOCKS, 0), len(main))
        places = {block: [int(blocks.heights[block]), int(lanes[block])] for block in shown}
        attacked = {block for block in shown if block and blocks.finders[block] in model.traitors}
        links = [
            [places[parent], places[block]] for block in shown if (parent := blocks.parents[block]) in shown
        ]
        return cls(places, attacked, links, model.opinions[model.traitors].sum() / max(main.sum() - 1, 1))


def block_tree(model: Any) -> Sketch:
    """Return a sketch with a lane for the longest chain, one for stale blocks, and one for secret blocks."""
    places, attacked, links, share = Branches.of(model)
    sketch = Sketch(
        [f"Step {model.clock}: the longest chain has {plural(int(model.main_chain().sum()) - 1, 'block')}."]
    )
    sketch.title += [f"The attacker found {100 * share:.0f} % of them."] * len(model.traitors)
    heights = sorted({height for height, _ in places.values()})
    width = 0.8 / max(heights[-1] - heights[0] + 1, 8)

    def at(height: int, lane: int) -> tuple[float, float]:
        return 0.2 + width * (height - heights[0] + 0.5), 0.72 - 0.3 * lane

    sketch.texts += [Text((0.19, at(0, lane)[1]), name, "right") for lane, name in enumerate(LANES)]
    sketch.texts += [
        Text((at(each, 0)[0], 0.93), f"{each}", size=10) for each in heights[:: 1 + len(heights) // 9]
    ]
    sketch.texts.append(Text((0.19, 0.93), "Height", "right"))
    sketch.strokes += [Stroke(at(*parent), at(*child)) for parent, child in links]
    for block, place in places.items():
        sketch.dot(at(*place), VERMILION if block in attacked else BLUE, 11)
    sketch.key = {"block of an honest miner": BLUE} | (
        {"block of the attacker": VERMILION} if attacked else {}
    )
    return sketch
