"""The tree of blocks marks those of the attacker."""

from accord.analysis.diagrams.branches import block_tree
from accord.analysis.drawing.style import BLUE, VERMILION
from accord.models.catalogue import models


def test_a_selfish_miner_has_red_blocks() -> None:
    sketch = block_tree(models["chain"](attack="selfish", share=0.35, max_steps=80, rng=1).run())
    assert {dot.colour for dot in sketch.dots} == {BLUE, VERMILION}
    assert {dot.colour for dot in block_tree(models["chain"](max_steps=30, rng=1).run()).dots} == {BLUE}
