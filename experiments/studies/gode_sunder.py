"""Gode-Sunder: the efficiency of markets with zero-intelligence traders.

**Question.** Zero-intelligence traders name random prices. A budget constraint can prevent them from making a loss. How
efficient are they in the five markets of Gode and Sunder, with and without this constraint? How far are profits and
prices from the equilibrium? How much better are the results of traders that learn?
**Design.** The institution is a continuous double auction with three periods. Each period allows 2,000 shouts (bids and
asks), which are enough for all possible trades. Each point has 20 replicates.
**Expected.** Unconstrained traders trade every unit. In markets 1 to 5, they realise 90.0, 90.0, 76.7, 48.8 and 86.7
percent of the maximum surplus. The paper has the same values, except 86.0 in market 5, whose supply and demand are
reconstructed. Constrained traders realise 99.9, 99.8, 99.6, 99.5 and 97.1 percent (paper: 99.9, 99.2, 99.0, 98.2,
97.1). The root mean square difference between their profits and the equilibrium profits is 30, 54, 18, 63 and 23, in
the unit of prices (paper: 29, 50, 16, 60, 19). Within a period, each deal brings their prices closer to the equilibrium
price, by 0.7, 0.9, 2.2, 3.4 and 0.6 on average (paper: 0.6, 0.6, 1.2, 3.6, 0.8). Traders that learn beliefs (Gjerstad
and Dickhaut) add at most 1.3 percentage points of efficiency. In markets 2 to 5, their profits are about half as far
from the equilibrium as those of constrained traders, or closer. Their prices are about half as far from the equilibrium
in the last period as in the first, or closer.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["gode_sunder"]

gode_sunder = Study(
    name="gode-sunder",
    question="How efficient are zero-intelligence traders in the markets of Gode and Sunder?",
    model="market",
    factors={
        "valuation": [f"gode-sunder(market={number})" for number in range(1, 6)],
        "trader": ["zero-intelligence(constrained=false)", "zero-intelligence", "gjerstad-dickhaut"],
        "periods": 3,
        "shouts": 2000,
        "tick": 1,
    },
    replicates=20,
    seed=1,
    measures=("gode-sunder", "market"),
    figures=("supply-demand",),
    answer=Answer(
        "They are almost fully efficient if they never name a price at which they would lose. They then realise at "
        "least {least:.1f} % of the possible surplus in each market (paper: {paper:.1f} %). Without this constraint, "
        "they realise {worst:.1f} % to {best:.1f} %.",
        least=cell("efficiency", trader="zero-intelligence", of_rows="least"),
        paper=cell("efficiency_paper", trader="zero-intelligence", of_rows="least"),
        worst=cell("efficiency", trader="zero-intelligence(constrained=False)", of_rows="least"),
        best=cell("efficiency", trader="zero-intelligence(constrained=False)", of_rows="greatest"),
        holds="best < 95 < least",
    ),
    small=Small(
        factors={"trader": ["zero-intelligence(constrained=false)", "zero-intelligence"]},
        replicates=3,
    ),
)
