"""Sparse networks: the connectivity that protocols need if parties forward messages for others.

**Question.** Parties without a direct link send each message over several disjoint routes through other parties. Some
of these parties are traitors. Which vertex connectivity does a network need so that a protocol tolerates f traitors?
**Design.** There are two networks for each vertex connectivity from 1 to 6. Harary's network has the smallest possible
number of links, and the other has a different structure. All have twelve parties. On a complete network, these are
enough for each protocol, so only missing links can cause failures. The traitors have random positions. They are silent,
change all messages that they forward, tell different things to different parties, or send random messages. All inputs
are 1, so that a party without connection to the others is least likely to decide correctly by chance. The consensus
protocols also run with random inputs.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["sparse"]

sparse = Study(
    name="sparse",
    question="How well connected must a network be if traitors relay its messages?",
    answer=Answer(
        "A vertex connectivity of 2f + 1 was enough against f traitors, or f + 1 with signatures. Against 1 randomly "
        "placed traitor, Bracha's broadcast never failed once the connectivity reached {bracha:.0f}, and "
        "Dolev-Strong, which uses signatures, once it reached {signed:.0f}.",
        bracha=cell("solved_from", protocol="bracha", traitors=1, of_rows="greatest"),
        signed=cell("solved_from", protocol="dolev-strong", traitors=1, of_rows="greatest"),
        unsolved=cell("solved", where="connectivity >= needed and solved < 1", of_rows="count"),
        holds="bracha == 3 and signed <= 2 and unsolved == 0",
    ),
    model="generals",
    factors={
        "network": [
            *("harary(k=1, n=12)", "barbell(m1=6)"),
            *("harary(k=2, n=12)", "grid(rows=3, columns=4)"),
            *("harary(k=3, n=12)", "wheel(n=12)"),
            *("harary(k=4, n=12)", "torus(rows=3, columns=4)"),
            *("harary(k=5, n=12)", "random-regular(n=12, d=5, seed=1)"),
            *("harary(k=6, n=12)", "complete-bipartite(a=6, b=6)"),
        ],
        "protocol": ["bracha", "ben-or-byzantine", "phase-king", "oral-messages", "dolev-strong"],
        "traitors": [1, 2],
        "f": "traitors",
        "conduct": ["silent", "corrupting", "equivocating", "random"],
        "initial": ["bits", "bits(p=1)"],
        "relay": True,
        "allow_below_bound": True,
    },
    where="initial != 'bits' or protocol in ['ben-or-byzantine', 'phase-king']",
    replicates=10,
    seed=1,
    record=(),
    measures=("connectivity",),
    figures=("connectivity-threshold",),
    small=Small(
        factors={
            "network": ["harary(k=2, n=12)", "harary(k=3, n=12)"],
            "protocol": ["bracha", "phase-king", "dolev-strong"],
            "traitors": [1],
            "conduct": ["silent", "corrupting"],
        },
        replicates=2,
    ),
    expected_cautions={
        "untested-validity": (
            "The runs with mixed inputs test agreement, and further runs, in which all inputs are 1, test validity."
        ),
        "mild-conduct": (
            "The study tests whether the required connectivity is enough, and does not claim safety below it."
        ),
        "unfair-comparison": "The traitors are in random positions, so the sender is sometimes one of them.",
        "cut-runs": "Below the required connectivity, Ben-Or's protocol may never decide.",
    },
)
