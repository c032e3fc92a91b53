"""Settlement on networks: whether averaging helps if traders do not see the same bids.

**Question.** Traders that know the same bids compute the same price, and need no averaging. Their bids differ if liars
tell each trader another bid, change forwarded bids, or cut the honest traders apart. Does trimmed averaging help then?
**Design.** The markets are those of the study `settlement`. Traders do not average (f=21), or they ignore seven prices
on each side and average the rest (f=7). Without proofs, liars can change forwarded messages. On the ring, they cut the
honest traders apart. They lie in their bids and prices. They are random traders, the cheapest sellers or the best
buyers, and their nodes are random. In the control runs, the same traders are honest.
"""

from ..answer import Cell
from ..study import Answer, Small, Study, cell

__all__ = ["settlement_networks"]

_BEST = [f"given(nodes={[f'{side} {rank}' for rank in range(1, 5)]})" for side in ("seller", "buyer")]


def _worst(network: str, defences: str) -> Cell:
    """Return the cell with the gain under the most harmful attack, in the more vulnerable market."""
    return cell("gain", where=f"network.str.startswith('{network}')", defences=defences, of_rows="least")


settlement_networks = Study(
    name="settlement-networks",
    question="Does averaging of prices help if traders do not see the same bids?",
    model="settlement",
    factors={
        "valuation": ["smith", "uniform(buyers=15, sellers=7)"],
        "ranked": True,
        "network": ["complete(n=22)", "random-regular(n=22, d=4)", "ring(n=22)"],
        "rule": ["w-msr(f=21)", "w-msr(f=7)"],
        "proofs": [True, False],
        "traitors": 4,
        "conduct": ["extreme", "extreme(side=low)", "equivocating", "colluding", "random", "silent"],
        "placement": ["random", *_BEST],
        "faulty_servers": 0,
    },
    control={"conduct": "honest"},
    replicates=16,
    seed=1,
    record=(),
    measures=("defences",),
    figures=("price-averaging",),
    small=Small(
        factors={"valuation": ["smith"], "conduct": ["extreme", "equivocating"], "placement": ["random"]},
        replicates=4,
    ),
    answer=Answer(
        "Not in the worst cases tried. On a ring with proofs, honest traders keep {ring:.0%} of their gains "
        "without averaging, and {ring_averaged:.0%} with trimmed averaging. On a random network without proofs, where "
        "liars can alter the bids they forward, the corresponding shares are {random:.0%} and {random_averaged:.0%}.",
        ring=_worst("ring", "no averaging"),
        ring_averaged=_worst("ring", "all defences"),
        random=_worst("random-regular", "no averaging, no proofs"),
        random_averaged=_worst("random-regular", "no proofs"),
        holds="ring_averaged <= ring and random_averaged <= random",
    ),
)
