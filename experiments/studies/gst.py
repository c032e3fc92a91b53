"""Global stabilisation time: how soon parties decide after an unreliable network becomes reliable.

**Question.** Until an unknown time, the network delays or holds back messages. After this time, they all arrive within
a bound. How soon do the parties then decide, and is their decision always safe?
**Design.** None of the protocols relies on synchronous rounds. The traitor is silent. If the protocol tolerates lies,
there are also runs in which the traitor tells different parties different things. Before stabilisation, three of ten
messages are held back, and the others take five rounds on average. After stabilisation, every message arrives within
one round, including those held back. Only the last channel loses messages, because it never stabilises.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["gst"]

_BEFORE = "exponential(mean=5) + loss(p=0.3)"

gst = Study(
    name="gst",
    question="If the network becomes reliable at an unknown time, when do parties decide?",
    answer=Answer(
        "With seven parties, of which at most one is faulty, Bracha's broadcast decided within {bracha:.3g} rounds of "
        "the network becoming reliable, and Paxos within {paxos:.3g}. Ben-Or's protocols, which depend on coin tosses, "
        "took up to {coins:.3g} rounds. A broadcast with a faulty sender need not decide.",
        bracha=cell("latest", protocol="bracha", where="stable_from < inf", of_rows="greatest"),
        paxos=cell("latest", protocol="paxos", where="stable_from < inf", of_rows="greatest"),
        coins=cell(
            "latest", where="stable_from < inf and protocol.str.contains('ben-or')", of_rows="greatest"
        ),
        decided=cell("decided", where="stable_from < inf", of_rows="least"),
        holds="decided == 1",
    ),
    model="generals",
    factors={
        "protocol": ["paxos", "bracha", "ben-or", "ben-or-byzantine"],
        "network": "complete(n=7)",
        "traitors": [0, 1],
        "f": 1,
        "conduct": ["silent", "equivocating"],
        "channel": [
            *(f"{_BEFORE} + stabilisation(at={at}, bound=1)" for at in (0, 10, 20, 30, 45, 60)),
            _BEFORE,
        ],
        "max_steps": 500,
    },
    where=(
        "conduct == 'silent' and protocol in ['paxos', 'ben-or']"
        " or protocol in ['bracha', 'ben-or-byzantine'] and (traitors > 0 or conduct == 'silent')"
    ),
    replicates=100,
    seed=1,
    record=(),
    measures=("decision-time",),
    figures=("decision-time",),
    small=Small(
        factors={"channel": [*(f"{_BEFORE} + stabilisation(at={at}, bound=1)" for at in (0, 30)), _BEFORE]},
        replicates=5,
    ),
    expected_cautions={
        "mild-conduct": "The study measures the time to a decision, and does not search for attacks on safety.",
        "cut-runs": "If the network never stabilises, no decision is guaranteed.",
    },
)
