"""Wealth: the inequality of money after random exchanges, and the effect of parties that do not always pay.

**Question.** How unequal is the final distribution of money? How does it depend on the amount of money, on the network
of possible encounters, and on the number of parties that do not always pay?
**Design.** 100 parties start with 1 or 10 coins each. In every encounter, one party has to give a coin to the other.
Any two parties can meet, or only neighbours on a ring or on a network with hubs. 0, 10 or 50 parties are traitors. A
traitor pays a coin only with probability 1/2. A run has 4,000 steps, and each point has 10 replicates.
**Expected.** If all parties pay, the Gini coefficient agrees with theory on every network. Theory gives 0.66 for one
coin per party, and 0.52 for 10 coins per party. The measured values are 0.67 to 0.69, and 0.51 to 0.54. With more
money, the coefficient falls towards 1/2. With one coin per party, each of ten traitors finally holds 3.9 to 4.1 coins.
With 10 coins per party, each of them holds 90 coins, so the ten traitors have nine tenths of all money. Theory gives
3.93 and 91.2 coins. On a ring, money moves slowly, and each of them holds only 80 coins after 4,000 steps. Each of
fifty traitors holds only 1.5 or 19 coins, because all 100 or 1,000 coins are only 2 or 20 for each of them.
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
        "Money becomes very unequal. If any two parties can meet and each starts with one coin, {broke:.0%} end with "
        "nothing, and the Gini coefficient is {gini:.2f} (theory: {theory:.2f}). If 50 of the 100 parties pay only "
        "half the time, they end with {kept:.1f} coins on average.",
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
