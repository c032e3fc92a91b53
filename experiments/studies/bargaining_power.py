"""Bargaining power: how much a party gains from its position in a network, under two institutions.

**Question.** In the first institution, a similar party replaces each party that has made a deal. In the second
institution, parties leave after a deal and are not replaced. How much of a party's gain depends on its position in the
network, and how much on the institution?
**Design.** There are three fixed networks: a chain of four parties, the Florentine families, and Zachary's karate club.
There are also three kinds of random networks with 20 parties. In the first kind, all links are equally likely. The
second kind consists of trees that grow by preferential attachment. The third kind grows in the same way, but each new
party has two links. All parties are honest. With replacement, the discount factor is almost 1. Each point has 20
replicates, which differ in the order of meetings and in the random networks.
**Expected.** In the chain and among the Florentine families, all parties gain 1/2 with replacement, but their gains
differ if parties leave. In these two networks, the position alone therefore explains half of the variance of gains, and
the interaction of position and institution explains the other half. The position alone explains 78 % of the variance in
the karate club, 84 % in trees, and 49 to 56 % in the other random networks. The institution alone explains at most 7 %.
Parties with more links gain more: the rank correlation of gain and degree is 0.7 to 0.8 with replacement, and 0.5 to
0.8 if parties leave. The correlations with eigenvector centrality are lower. If parties leave, the karate club and the
Florentine families have no stable outcome, because these networks contain odd cycles. In random networks in which each
new party has two links, there are often several equally good ways to form pairs. The parties then expect shares that
not all of them can get, and some remain without a deal. Theory predicts a balanced outcome: both parties of each deal
gain the same amount compared with their best alternatives. In these random networks, the rank correlation of the gains
with the balanced outcome is 0.4, and the mean distance of the gains from this outcome is 0.24.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["bargaining_power"]

bargaining_power = Study(
    name="bargaining-power",
    question="How much is a position in a network worth if parties are replaced after a deal, and if they leave?",
    model="matching",
    factors={
        "network": [
            "path(n=4)",
            "florentine-families",
            "karate",
            "erdos-renyi(n=20, p=0.2)",
            "barabasi-albert(n=20, m=1)",
            "barabasi-albert(n=20, m=2)",
        ],
        "matching": ["replacement(discount=0.999999)", "leaving"],
    },
    replicates=20,
    seed=1,
    record=("steps", "parties"),
    measures=("bargaining-power",),
    figures=("power-network",),  # a synonym of network-gains, so that the files keep their names
    answer=Answer(
        "In two real networks, the best position is worth more if parties leave. In the karate club, it gains "
        "{replaced:.2f} of a pie with replacement, and {leaving:.2f} if parties leave. Among the Florentine families, "
        "it gains {equal:.2f} and {unequal:.2f}.",
        replaced=cell("greatest", network="karate", where="matching != 'leaving'"),
        leaving=cell("greatest", network="karate", matching="leaving"),
        equal=cell("greatest", network="florentine-families", where="matching != 'leaving'"),
        unequal=cell("greatest", network="florentine-families", matching="leaving"),
        holds="replaced + 0.01 < leaving and equal + 0.01 < unequal",
    ),
    small=Small(factors={"matching": ["replacement(discount=0.999999, rounds=20)", "leaving"]}, replicates=2),
)
