"""Proof of work: the latest blocks, each linked to the block that it extends."""

import numpy as np

from ...labels import plural, share
from ...styles.style import BLUE, GREY, VERMILION
from . import diagram
from .plots import Axis, Mark, Plot, ways
lazy from ....models.catalogue.chain import Chain

__all__ = ["branches"]

_BLOCKS = 24  # largest number that is drawn


@diagram("Branches", model="chain", place=0, main=True)
def branches(model: Chain) -> Plot:
    """Squares are the latest blocks. Only those in the longest published chain count."""
    blocks, main = model.blocks, model.main_chain()
    first, length = max(len(main) - _BLOCKS, 0), int(main.sum()) - 1
    shown = np.arange(first, len(main))
    lanes = np.where(main[shown], 1, np.where(np.isinf(blocks.published[first : len(main)]), 0, 2))
    places = np.column_stack([blocks.heights[first : len(main)], lanes])
    parents = np.asarray(blocks.parents[first : len(main)]) - first
    marks = [Mark("line", "", GREY, ways(places[parents[parents >= 0]], places[parents >= 0]), size=0.7)]
    attacked = (shown > 0) & np.isin(blocks.finders[first : len(main)], model.traitors)
    for name, colour, own in (("Honest miners", BLUE, ~attacked), ("Attacker", VERMILION, attacked)):
        names = [f"block {block}" for block in shown[own]]
        marks.append(Mark("square", name, colour, places[own], names, 1.3, "tooltip"))
    title = f"Step {model.clock}: the longest chain has {plural(length, 'block')}."
    if len(model.traitors):
        found = model.opinions[model.traitors].sum() / max(length, 1)
        title += f"\nThe attacker found {share(found, short=True)} of them."
    low, high = places[:, 0].min() - 0.5, places[:, 0].max() + 0.5
    heights = Axis("Height (blocks)", low, max(high, low + 8), counts=True)
    return Plot(title, heights, Axis("", names=("Secret", "Longest chain", "Stale")), marks, (1, 1))
