"""Gode-Sunder: the efficiency of markets with zero-intelligence traders.

**Question.** Zero-intelligence traders name random prices. A budget constraint can prevent them from making a loss. How
much does this constraint matter? How far are profits and prices from the equilibrium? How much better are the results
of traders that learn (Gjerstad and Dickhaut)?
**Design.** The institution is a continuous double auction. A period has the default number of shouts (bids and asks),
50 for each unit, which is enough for almost all possible trades.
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
        "tick": 1,
    },
    replicates=20,
    seed=1,
    measures=("gode-sunder", "market"),
    figures=("gode-sunder", "supply-demand"),
    answer=Answer(
        "They are almost fully efficient as long as they may not trade at a loss, and then realise on average at "
        "least {least:.1f} % of the possible surplus in every market (paper: {paper:.1f} %). Without this budget "
        "constraint, they realise only {worst:.1f} % to {best:.1f} %.",
        least=cell("efficiency", trader="zero-intelligence", of_rows="least"),
        paper=cell("efficiency_paper", trader="zero-intelligence", of_rows="least"),
        worst=cell("efficiency", trader="zero-intelligence(constrained=False)", of_rows="least"),
        best=cell("efficiency", trader="zero-intelligence(constrained=False)", of_rows="greatest"),
        holds="best < 95 < least",
    ),
    small=Small(
        factors={"trader": ["zero-intelligence(constrained=false)", "zero-intelligence"]}, replicates=3
    ),
)
