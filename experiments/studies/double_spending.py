"""Double spending: how many confirmations a merchant needs.

**Question.** An attacker pays a merchant, and secretly mines a chain without this payment. How long must the merchant
wait until the payment is safe?
**Design.** The factor `share` is the attacker's share of the computing power. Blocks have no delays.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["double_spending"]

double_spending = Study(
    name="double-spending",
    question="How many confirmations protect a merchant from a double spend?",
    model="chain",
    factors={
        "attack": "double-spend",
        "share": [0.1, 0.2, 0.3, 0.4],
        "confirmations": [1, 2, 3, 4, 5, 6, 8, 10],
        "delay": 0,
    },
    replicates=500,
    seed=1,
    record=(),
    measures=("double-spending",),
    figures=("double-spending",),
    answer=Answer(
        "Against an attacker with 10 % of the computing power, six confirmations are almost always enough: {weak:.1%} "
        "of the attacks succeeded, compared with {one:.0%} after one confirmation. An attacker with 30 %, however, "
        "still succeeded in {strong:.0%} of the runs after six.",
        one=cell("double_spent", share=0.1, confirmations=1),
        weak=cell("double_spent", share=0.1, confirmations=6),
        strong=cell("double_spent", share=0.3, confirmations=6),
        holds="weak <= 0.01 < one and strong > 0.05",
    ),
    small=Small(factors={"share": [0.1, 0.3], "confirmations": [1, 6]}, replicates=150),
)
