"""Bias: which controllers remove the disagreement that a faulty party causes.

**Question.** A bias changes the opinion of one party in every step, or its sensor has an error. Which controllers still
reach an agreement, and on the correct average?
**Design.** The controller `proportional` is plain averaging. `integral` adds one integrator, and `double-integral` adds
two. A growing bias becomes larger in each step.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["bias"]

bias = Study(
    name="bias",
    question="Which controllers remove the disagreement that a bias causes?",
    model="biased-averaging",
    factors={
        "controller": ["proportional", "integral", "double-integral", "average-estimator"],
        "kind": ["constant", "growing", "sensor"],
        "network": ["petersen", "complete(n=10)"],
        "max_steps": 1000,
    },
    replicates=3,
    seed=1,
    measures=("bias",),
    figures=("bias",),
    answer=Answer(
        "Every controller except the proportional one removes the disagreement caused by a constant bias, but only the "
        "double integrator copes with a growing bias. None can correct a sensor that misreads the opinion itself, "
        "which leaves a disagreement of at least {sensor:.2g}.",
        constant=cell("agreed", kind="constant", where="controller != 'proportional'", of_rows="least"),
        two=cell("agreed", kind="growing", controller="double-integral", of_rows="least"),
        others=cell("agreed", kind="growing", where="controller != 'double-integral'", of_rows="greatest"),
        plain=cell("agreed", kind="constant", controller="proportional", of_rows="greatest"),
        sensor=cell("final_disagreement", kind="sensor", of_rows="least"),
        holds="constant == two == 1 and plain == others == 0 and sensor > 0.01",
    ),
    small=Small(factors={"network": "petersen", "max_steps": 500}, replicates=2),
    expected_cautions={
        "cut-runs": "Under a growing bias, the disagreement of the proportional controller grows without end.",
    },
)
