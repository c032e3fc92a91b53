"""Stale blocks: how fast miners can find blocks before they work against each other.

**Question.** A block needs time to reach the other miners. Until then, they extend an older block. How much of their
work is lost?
**Design.** A block is found every `interval` rounds on average, and needs one round for each link. A step is a block.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["stale_blocks"]

stale_blocks = Study(
    name="stale-blocks",
    question="How many blocks become stale if blocks follow each other faster?",
    model="chain",
    factors={
        "network": ["complete(n=50)", "random-regular(d=4, n=50)", "ring(n=50)"],
        "interval": [1, 3, 10, 30, 100, 300, 1000],
        "max_steps": 5000,
    },
    replicates=10,
    seed=1,
    record=(),
    measures=("stale-blocks",),
    figures=("stale-blocks",),
    answer=Answer(
        "On a complete network, {slow:.1%} of the blocks become stale if one is found every 100 rounds, and {fast:.1%} "
        "if one is found every 10. On a ring, where blocks take longer to spread, the shares rise to {slow_ring:.0%} "
        "and {fast_ring:.0%}.",
        slow=cell("stale", network="complete(n=50)", interval=100),
        fast=cell("stale", network="complete(n=50)", interval=10),
        slow_ring=cell("stale", network="ring(n=50)", interval=100),
        fast_ring=cell("stale", network="ring(n=50)", interval=10),
        holds="slow < fast < fast_ring and slow < slow_ring < fast_ring",
    ),
    small=Small(factors={"interval": [10, 100], "max_steps": 500}, replicates=3),
)
