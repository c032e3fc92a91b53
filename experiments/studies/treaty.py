"""Treaty: the ratification of a deal among n countries, of which k lie.

**Question.** A treaty needs the votes of a majority, of two thirds or of all countries. How often is it ratified,
blocked, ratified only because of false votes, or ratified in two versions? Does it matter whether the country that
proposes the treaty lies?
**Design.** Each country except the proposer approves of any given deal with a fixed probability. It is 1 with the
reservation value 0, and 0.7 with 0.25. The proposer chooses the deal that is best for itself, either among all deals
(`selfish`) or among the deals that enough countries approve of (`passable`). If the proposer is honest, the liars
either send no votes (`silent`) or vote for every deal (`forging`). If the proposer is a liar, the liars collude, and
the proposer sends different deals to the two halves of the other countries. In each replicate, the countries have the
same preferences for all numbers of liars.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["treaty"]

_TWO_LIARS = {"traitors": 2, "domain": "random(issues=1, parties=10)"}

treaty = Study(
    name="treaty",
    question="How often do liars block a treaty, or get two versions of it ratified?",
    model="treaty",
    factors={
        "network": "complete",
        "network.n": [10, 16],
        "domain": "random(issues=1)",
        "domain.parties": [10, 16],
        "domain.reservation": [0.0, 0.25],
        "draft": ["selfish", "passable"],
        "protocol": "ratification",
        "protocol.quorum": ["majority", "two-thirds", "unanimity"],
        "traitors": range(7),
        "conduct": ["silent", "forging", "colluding"],
        "placement": ["first(after=1)", "first"],
        "allow_below_bound": True,
    },
    where=(
        "`domain.parties` == `network.n` and 2 * traitors <= `network.n`"
        " and (draft == 'selfish' or `domain.reservation` > 0)"
        " and (placement == 'first') == (conduct == 'colluding')"
        " and (traitors > 0 or conduct == 'silent')"
    ),
    replicates=100,
    seed=1,
    record=(),
    measures=("ratification",),
    figures=("ratification",),
    answer=Answer(
        "It depends on the quota. Among ten countries that approve of every deal, a lying proposer and one ally get "
        "two versions ratified in {split:.0%} of the runs under majority rule, and in {safe:.0%} under a two-thirds "
        "rule. Under unanimity, two silent countries block {blocked:.0%} of the treaties.",
        split=cell("conflict", needed=6, conduct="colluding", **_TWO_LIARS),
        safe=cell("conflict", needed=7, conduct="colluding", **_TWO_LIARS),
        blocked=cell("blocked", needed=10, conduct="silent", **_TWO_LIARS),
        holds="safe < split and blocked > 0",
    ),
    small=Small(
        factors={"network.n": [10], "domain.parties": [10], "draft": ["selfish"], "traitors": [0, 2, 4]},
        replicates=5,
    ),
    expected_cautions={
        "mild-conduct": (
            "Silent and forging traitors only block or support a treaty. The colluding ones attack its safety."
        ),
    },
)
