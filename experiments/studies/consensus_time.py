"""Time to consensus: how fast parties agree on networks of different shapes, sizes and weights.

**Question.** Parties repeatedly average their opinions with those of their neighbours. How many steps and messages do
they need until their opinions differ by at most the tolerance?
**Design.** The initial opinions are uniform between 0 and 1. Each topology has 16 or 64 parties. These two sizes are
enough to see how time grows. Larger networks are left out, because a ring with 256 parties needs tens of thousands of
steps.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["consensus_time"]

consensus_time = Study(
    name="consensus-time",
    question="How fast do parties agree on networks of different shapes, sizes and weights?",
    model="averaging",
    factors={
        "network": [
            *(f"ring(n={n})" for n in (16, 64)),
            *(f"grid(rows={side}, columns={side})" for side in (4, 8)),
            *(f"star(n={n})" for n in (16, 64)),
            *(f"random-regular(n={n}, d=4, seed=1)" for n in (16, 64)),
            *(f"barabasi-albert(n={n}, m=2, seed=1)" for n in (16, 64)),
            *("hypercube(d=4)", "hypercube(d=6)"),
        ],
        "weights": ["max-degree", "metropolis", "best-constant", "best-condition", "fastest"],
        "tolerance": 1e-3,
        "max_steps": 100_000,
    },
    replicates=5,
    seed=1,
    record=(),
    measures=("agreement-time",),
    figures=("condition-number",),
    answer=Answer(
        "With Metropolis weights, 16 parties need on average {cube:.0f} steps to agree on a hypercube, {star:.0f} on a "
        "star and {ring:.0f} on a ring. The largest ring needs {large:,.0f} steps on average, or {fastest:,.0f} with "
        "the optimised weights `fastest`.",
        cube=cell("time", network="hypercube", weights="metropolis"),
        star=cell("time", network="star(n=16)", weights="metropolis"),
        ring=cell("time", network="ring(n=16)", weights="metropolis"),
        large=cell("time", weights="metropolis", where="network.str.startswith('ring')", of_rows="greatest"),
        fastest=cell("time", weights="fastest", where="network.str.startswith('ring')", of_rows="greatest"),
        agreed=cell("agreed", of_rows="least"),
        holds="agreed == 1 and ring < large",
    ),
    small=Small(
        factors={
            "network": ["ring(n=16)", "ring(n=36)", "star(n=16)", "hypercube(d=4)"],
            "weights": ["metropolis", "fastest"],
        },
        replicates=2,
    ),
)
