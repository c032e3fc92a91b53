"""Read quorums: the share of wrong reads if servers lie.

**Question.** Quorum systems tolerate different faults. Some tolerate only crashes. Others tolerate servers that lie,
but some of these need values that clients have signed. What share of reads is wrong if the tolerated number of servers
lie, and if more servers lie?
**Design.** Each system is configured to tolerate f = 2 faulty servers. For this, masking quorums need 4f + 1 = 9
servers, dissemination quorums 3f + 1 = 7, and majorities (ABD) 2f + 1 = 5. With fewer servers, each system uses the
largest quorum that is available if two servers fail. The liars change every value (corrupting), invent a different
answer for each half of the other parties (forging), or answer from their initial state (stale). The commands are writes
or reads with equal probability. No read overlaps a write, so all guarantees require the same answer. Messages have
heavy-tailed delays, so some servers often have an old state. Only the system read-one needs synchronous rounds, so its
messages arrive within one round.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["read_quorums"]

_FIVE_OF_NINE = "traitors == 5 and nodes == 9 and reads > 0"

read_quorums = Study(
    name="read-quorums",
    question="How does the share of wrong reads depend on the number of servers that lie?",
    answer=Answer(
        "No read is wrong while the liars stay within the proven bound, but many can be beyond it. With 5 liars among "
        "9 servers, the worst conduct made {majority:.0%} of the answered reads wrong with majorities (ABD), "
        "{masking:.0%} with masking quorums, and only {signed:.1%} with signed values (dissemination quorums).",
        majority=cell("wrong", protocol="abd", where=_FIVE_OF_NINE, of_rows="greatest"),
        masking=cell("wrong", protocol="masking", where=_FIVE_OF_NINE, of_rows="greatest"),
        signed=cell("wrong", protocol="dissemination", where=_FIVE_OF_NINE, of_rows="greatest"),
        proven=cell("wrong", where="covered > 0", of_rows="greatest"),
        holds="proven == 0 and signed < 0.2 and majority > 0.3 and masking > 0.3",
    ),
    model="registers",
    factors={
        "protocol": ["read-one", "abd", "dissemination", "masking"],
        "network": "complete",
        "network.n": range(6, 10),
        "f": 2,
        "traitors": range(8),
        "conduct": ["corrupting", "forging", "stale(at=0)"],
        "channel": ["uniform(low=0, high=1)", "heavy-tailed"],
        "clients": 1,
        "commands": 20,
        "allow_below_bound": True,
        "max_steps": 500,
    },
    where=(
        "traitors <= `network.n` - 2 and (traitors > 0 or conduct == 'corrupting')"
        " and (protocol == 'read-one') == (channel != 'heavy-tailed')"
    ),
    replicates=100,
    seed=1,
    record=(),
    measures=("wrong-reads",),
    figures=("wrong-reads",),
    small=Small(factors={"network.n": [6, 9], "traitors": [0, 2, 5]}, replicates=5),
    expected_cautions={
        "mild-conduct": (
            "The study judges each system by the most harmful of three conducts, so some of them may do no harm."
        ),
        "cut-runs": "The study exceeds the proven bounds on purpose, and too many liars can block the clients.",
    },
)
