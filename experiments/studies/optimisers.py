"""Optimisers: which distributed algorithms find the optimum, and which resist a traitor.

**Question.** Each party has a private number, and the optimum is the mean of all numbers. Which algorithms find it, and
what happens if one party always sends the same false estimate?
**Design.** Four algorithms run with half of their largest stable step size, without traitors and with one. Parties take
the mean of what they hear (`linear`), or ignore the most extreme neighbour on each side first (`w-msr`). There are two
networks, and each point has 5 replicates.
**Expected.** Gradient descent with a constant step size ends near the optimum. The other algorithms find it exactly,
but one traitor then determines their result alone. With W-MSR, the result remains valid, which means that it is optimal
for some weights of the honest parties. With several coefficients, no algorithm always has this property.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["optimisers"]

optimisers = Study(
    name="optimisers",
    question="Which distributed algorithms find the optimum, and which resist a traitor?",
    model="optimisation",
    factors={
        "algorithm": ["gradient-descent", "extra", "gradient-tracking", "admm"],
        "rule": ["linear", "w-msr"],
        "traitors": [0, 1],
        "network": ["complete(n=10)", "circulant(n=20, offsets=[1, 2, 3])"],
        "conduct": "stubborn(value=5)",
        "max_steps": 1500,
    },
    replicates=5,
    seed=1,
    measures=("optimisers",),
    figures=("optimisers",),
    answer=Answer(
        "EXTRA, gradient tracking and ADMM find the optimum, but they resist a traitor only if parties ignore extreme "
        "neighbours (W-MSR). With one traitor, their mean distance from the optimum is at most {near:.2f} with W-MSR, "
        "and at least {far:.1f} without it. Gradient descent misses the optimum even without traitors.",
        exact=cell("optimal", traitors=0, where="algorithm != 'gradient-descent'", of_rows="least"),
        near=cell(
            "distance", traitors=1, rule="w-msr", where="algorithm != 'gradient-descent'", of_rows="greatest"
        ),
        far=cell(
            "distance", traitors=1, rule="linear", where="algorithm != 'gradient-descent'", of_rows="least"
        ),
        descent=cell("optimal", traitors=0, algorithm="gradient-descent", of_rows="greatest"),
        holds="exact == 1 and 5 * near < far and descent == 0",
    ),
    small=Small(factors={"network": "complete(n=6)", "max_steps": 300}, replicates=3),
)
