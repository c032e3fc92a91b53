"""Collusion: bidders that learn end at low bids in a first-price auction, but not in a second-price auction.

**Question.** Two bidders learn from their own gains, and cannot talk to each other. Does the seller receive the same in
a first-price and in a second-price auction, as it would from bidders in equilibrium?
**Design.** The study follows Banchio and Skrzypacz (2022), doi:10.1145/3490486.3538244. Both bidders have the value 1,
and choose among the bids 0.05, 0.10, ..., 0.95 by Q-learning with the paper's rates. The paper has 1,000 runs of a
million periods for each auction. The study has fewer and shorter runs: 100,000 periods for the first-price auction, and
500,000 for the second-price auction. The small version has less patient bidders, which learn faster. Its numbers are
therefore not those of the paper.
"""

from pathlib import Path

from ...core.text_form import written
from ..study import Answer, Small, Study, cell

__all__ = ["collusion"]

_OPTIMISTIC = "trader.str.startswith('q-learning') and not trader.str.contains('optimism')"

collusion = Study(
    name="collusion",
    question="Do bidders that learn keep prices low without any agreement?",
    model="market",
    factors={
        "institution": ["first-price", "second-price"],
        "periods": [100_000, 500_000],
        "valuation": f"file(path={written(str(Path(__file__).with_name('_collusion_values.csv')))}, high=1)",
        "trader": "q-learning",
        "sellers": "truthful",
        "tick": 0.05,
    },
    design="paired",
    replicates=10,
    seed=1,
    measures=("collusion",),
    figures=("collusion",),
    small=Small(
        factors={"periods": [6000, 10_000], "trader": "q-learning(rate=0.1, discount=0.8, decay=0.002)"},
        replicates=3,
    ),
    answer=Answer(
        "They do in a first-price auction, but not in a second-price auction. Two Q-learners with optimistic initial "
        "Q-values, who both value the good at 1, end up paying {first:.2f} on average in the former and {second:.2f} "
        "in the latter.",
        first=cell("price", institution="first-price", where=_OPTIMISTIC),
        second=cell("price", institution="second-price", where=_OPTIMISTIC),
        holds="first < 0.7 and 0.85 < second < 1",
    ),
)
