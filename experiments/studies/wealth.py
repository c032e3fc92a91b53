"""Wealth: the inequality of money after random exchanges, and the effect of parties that do not always pay.

**Question.** In every encounter, one party has to give a coin to the other. How does the final distribution of money
depend on its amount, on the network, and on the number of parties that do not always pay?
**Design.** Only neighbours meet. The network `barabasi-albert` has hubs. A traitor pays a coin only with probability
1/2.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["wealth"]

_ONE_COIN = {"network": "complete(n=100)", "endowment": "equal(amount=1.0)"}

wealth = Study(
    name="wealth",
    question="How unequal is money after random exchanges, and how much do parties gain by not always paying?",
    model="exchange",
    factors={
        "exchange": "coin",
        "endowment": ["equal(amount=1)", "equal(amount=10)"],
        "network": ["complete(n=100)", "ring(n=100)", "barabasi-albert(n=100)"],
        "traitors": [0, 10, 50],
        "conduct": "breach(p=0.5)",
        "max_steps": 4000,
    },
    replicates=10,
    seed=1,
    record=("parties",),
    measures=("inequality",),
    figures=("lorenz",),
    answer=Answer(
        "Chance alone creates great inequality. If everyone starts with one coin and can meet anyone, {broke:.0%} end "
        "with nothing, and the Gini coefficient is {gini:.2f} (theory: {theory:.2f}). If 50 of the 100 parties pay "
        "only half the time, these cheats end with {kept:.1f} coins on average.",
        broke=cell("broke", traitors=0, **_ONE_COIN),
        gini=cell("gini", traitors=0, **_ONE_COIN),
        theory=cell("gini_theory", traitors=0, **_ONE_COIN),
        kept=cell("traitor_wealth", traitors=50, **_ONE_COIN),
        holds="gini > 0.5 and kept > 1",
    ),
    small=Small(
        factors={
            "endowment": "equal(amount=1)",
            "network": ["complete(n=100)", "ring(n=100)"],
            "traitors": [0, 50],
            "max_steps": 300,
        },
        replicates=3,
    ),
)
