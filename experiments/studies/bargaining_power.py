"""Bargaining power: how much a party gains from its position in a network, under two institutions.

**Question.** In the first institution, a similar party replaces each party that has made a deal. In the second
institution, parties leave after a deal and are not replaced. How much of a party's gain depends on its position in the
network, and how much on the institution?
**Design.** Three networks are fixed, and three are random. All links are equally likely in `erdos-renyi`. The networks
`barabasi-albert` grow by preferential attachment. Each new party has m links, so m=1 gives a tree. All parties are
honest. The replicates differ in the order of meetings and in the random networks.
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
    figures=("network-gains",),
    answer=Answer(
        "In two real networks, the best position is worth more if parties leave after a deal than if they are "
        "replaced. In the karate club, it earns {replaced:.2f} of the pie with replacement and {leaving:.2f} without. "
        "Among the Florentine families, it earns {equal:.2f} with replacement and {unequal:.2f} without.",
        replaced=cell("greatest", network="karate", where="matching != 'leaving'"),
        leaving=cell("greatest", network="karate", matching="leaving"),
        equal=cell("greatest", network="florentine-families", where="matching != 'leaving'"),
        unequal=cell("greatest", network="florentine-families", matching="leaving"),
        holds="replaced + 0.01 < leaving and equal + 0.01 < unequal",
    ),
    small=Small(factors={"matching": ["replacement(discount=0.999999, rounds=20)", "leaving"]}, replicates=2),
    expected_cautions={
        "decisive-setting": "Random networks without weights often have several best matchings. The answer uses only "
        "the two real networks, which have no stable outcome.",
    },
)
