"""The sealed double auction: how much a buyer and a seller gain if each knows only its own value.

**Question.** The buyer's value and the seller's cost are uniform on [0, 1]. Each party names a price and does not see
the other price. The expected gain is 1/6 if they trade whenever the value exceeds the cost. How often do they trade,
and how much of this gain is lost?
**Design.** Both parties play the linear equilibrium of Chatterjee and Samuelson. The parameter k is the weight of the
buyer's bid in the price. The seller's price applies with k = 0, and the buyer's price with k = 1. Prices are on a grid
of 500 steps.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["double_auction"]

_WEIGHTS = [0.0, 0.25, 0.5, 0.75, 1.0]

double_auction = Study(
    name="double-auction",
    question="How much of the possible gain from trade do two parties realise if each knows only its own value?",
    model="negotiation",
    factors={
        "domain": "trade(low=0, high=1, steps=500)",
        "procedure": "sealed-offers",
        "procedure.k": _WEIGHTS,
    },
    replicates=3000,
    seed=1,
    record=(),
    measures=("bilateral-trade",),
    figures=("bilateral-trade",),
    answer=Answer(
        "In equilibrium, they realise {theory:.0%} of the gains from trade if the price is midway between bid and ask, "
        "and {one_sided:.0%} if the seller sets it. At the midway price, the runs give {measured:.0%} (confidence "
        "interval {low:.0%} to {high:.0%}), which is consistent with theory.",
        theory=cell("efficiency_formula", k=0.5),
        one_sided=cell("efficiency_formula", k=0.0),
        measured=cell("efficiency", k=0.5),
        low=cell("efficiency_low", k=0.5),
        high=cell("efficiency_high", k=0.5),
        holds="low < theory < high",
    ),
    small=Small(replicates=50),
)
