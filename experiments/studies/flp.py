"""No deterministic consensus: three ways to fail if one party can crash, and three ways out.

**Question.** If one party may crash and messages may take any time, every deterministic protocol that can decide 0 or 1
fails in some run. How often do the simplest protocols fail under each scheduler? Do coins and timeouts help?
**Design.** The traitor crashes while it sends its first message. The first protocol waits for all inputs, and the
second for all but one. The third is Ben-Or's protocol with the coin replaced by 0. The ways out are Ben-Or's protocol
with a fair coin, Paxos, which needs bounded delays only to decide, and FloodSet, which always needs them.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["flp"]

flp = Study(
    name="flp",
    question="How do deterministic protocols fail if one party can crash, and what helps?",
    answer=Answer(
        "The simplest protocols block or disagree, whereas those with coins or timeouts did neither. Under the worst "
        "scheduler, parties that wait for every input decided in {waiting:.0%} of the runs with a crash. Parties that "
        "wait for all but one were safe in {hasty:.0%} of the runs without a crash. Some deterministic protocols "
        "decide despite a crash, but this does not refute FLP, because these schedulers keep delays bounded. Without "
        'this bound, `accord.explore("ben-or(coin=zero)", inputs=[0, 1, 1], crashes=1)` finds a run that never ends.',
        waiting=cell("decided", protocol="minimum", traitors=1, of_rows="least"),
        hasty=cell("safe", protocol="minimum(missing=1)", traitors=0, of_rows="least"),
        safe=cell("safe", where="protocol in ['ben-or', 'paxos', 'flood-set']", of_rows="least"),
        decided=cell("decided", where="protocol in ['ben-or', 'paxos', 'flood-set']", of_rows="least"),
        holds="waiting < 1 and hasty < 1 and safe == decided == 1",
    ),
    model="generals",
    factors={
        "protocol": ["minimum", "minimum(missing=1)", "ben-or(coin=zero)", "ben-or", "paxos", "flood-set"],
        "network": "complete(n=3)",
        "initial": "given(values=[0, 1, 1])",
        "f": 1,
        "traitors": [0, 1],
        "conduct": "crash(at=0, reach=0.5)",
        "scheduler": ["earliest", "random", "blind", "omniscient"],
        "max_steps": 500,
    },
    replicates=100,
    seed=1,
    record=(),
    measures=("decision-time",),
    figures=("safety-liveness",),
    small=Small(factors={"scheduler": ["earliest", "random"]}, replicates=10),
)
