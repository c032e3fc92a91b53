"""Time to consensus: how fast parties agree on networks of different shapes, sizes and weights.

**Question.** Parties repeatedly average their opinions with those of their neighbours. How many steps and messages do
they need until their opinions differ by at most 0.001? How does this depend on the shape and the size of the network,
and on the weights that parties give to each other?
**Design.** Six topologies have 16 or 64 parties. Five weight schemes are compared. The initial opinions are uniform
between 0 and 1. Each point has 5 replicates. These two sizes are enough to see how time grows. Larger networks are left
out, because a ring with 256 parties needs tens of thousands of steps.
**Expected.** The eigenvalues of the weight matrix give an upper bound for the number of steps of each run [1]_. On
rings and grids, time grows with the square of the diameter. On random regular networks and hypercubes, it hardly grows.
The scheme `fastest` has the smallest spectral rate of all symmetric weights, so its bound is the lowest.

References
----------
.. [1] L. Xiao, S. Boyd, "Fast linear iterations for distributed averaging", Systems & Control Letters
       53 (2004) 65-78, doi:10.1016/j.sysconle.2004.02.022.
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
    answer=Answer(
        "With Metropolis weights, 16 parties agree after {cube:.0f} steps on a hypercube, {star:.0f} on a star, and "
        "{ring:.0f} on a ring. The largest ring needs {large:,.0f} steps, or {fastest:,.0f} with the weights "
        "`fastest`. All numbers are means.",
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
