"""Selfish mining: from which share of the computing power it pays to keep blocks secret.

**Question.** A miner keeps its blocks secret, and publishes them when others would otherwise overtake it. Does it get
more blocks than an honest miner?
**Design.** The factor `share` is the miner's share of the computing power. If two chains have the same length, the
others extend the selfish miner's chain with probability `gamma`. A step is a block, and blocks have no delays.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["selfish_mining"]

selfish_mining = Study(
    name="selfish-mining",
    question="How much computing power does a miner need for selfish mining to pay?",
    model="chain",
    factors={
        "attack": "selfish",
        "share": [0.1, 0.15, 0.2, 0.25, 0.3, 0.35, 0.4, 0.45],
        "gamma": [0, 0.5, 1],
        "delay": 0,
        "max_steps": 50_000,
    },
    replicates=10,
    seed=1,
    record=(),
    measures=("selfish-mining",),
    figures=("selfish-mining",),
    answer=Answer(
        "If no other miner builds on the selfish chain in a tie (gamma = 0), selfish mining pays with {alone:.0%} of "
        "the computing power, but not with {less:.0%}. If all of them do (gamma = 1), it already pays with "
        "{helped:.0%}.",
        alone=cell("share", gamma=0, where="revenue_low > share", of_rows="least"),
        less=cell("share", gamma=0, where="revenue_high < share", of_rows="greatest"),
        helped=cell("share", gamma=1, where="revenue_low > share", of_rows="least"),
        holds="helped <= less < alone",
    ),
    small=Small(factors={"share": [0.2, 0.4], "max_steps": 2000}, replicates=5),
)
