"""Optimisers: which distributed algorithms find the optimum, and which resist a traitor.

**Question.** Each party has a private number, and the optimum is the mean of all numbers. Which algorithms find it, and
what happens if one party always sends the same false estimate?
**Design.** Each algorithm runs with half of its largest stable step size. Parties take the mean of what they hear
(`linear`), or ignore the most extreme neighbour on each side first (`w-msr`).
"""

from ..study import Answer, Small, Study, cell

__all__ = ["optimisers"]

_EXACT = "algorithm != 'gradient-descent'"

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
        "EXTRA, gradient tracking and ADMM find the optimum, but resist a traitor only if parties ignore extreme "
        "neighbours (W-MSR). With one traitor, their mean distance from the optimum is at most {near:.2f} with W-MSR, "
        "and at least {far:.1f} without it. Gradient descent misses the optimum even without traitors.",
        exact=cell("optimal", traitors=0, where=_EXACT, of_rows="least"),
        near=cell("distance", traitors=1, rule="w-msr", where=_EXACT, of_rows="greatest"),
        far=cell("distance", traitors=1, rule="linear", where=_EXACT, of_rows="least"),
        descent=cell("optimal", traitors=0, algorithm="gradient-descent", of_rows="greatest"),
        holds="exact == 1 and 5 * near < far and descent == 0",
    ),
    small=Small(factors={"network": "complete(n=6)", "max_steps": 300}, replicates=3),
    expected_cautions={
        "cut-runs": "Without a defence, a traitor can keep gradient tracking from coming to rest.",
    },
)
