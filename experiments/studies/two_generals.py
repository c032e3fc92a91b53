"""Two generals: the probability that they attack together, and that one of them attacks alone.

**Question.** Two generals must attack together, but each message can be lost. Do more rounds, or more copies of each
message, make the attack safe?
**Design.** The generals have k = 1 to 20 rounds. A copy of a message is lost with probability p = 0.05, 0.2 or 0.5, and
each message has r = 1, 2 or 3 copies. They use a handshake, in which messages confirm each other in turn, or a random
key. Each point has 500 replicates.
**Expected.** A message is lost with probability q = p^r. In a handshake, both attack with probability (1 - q)^k, and
one attacks alone with probability q (1 - q)^(k - 1). If any general attacks, one therefore attacks alone with
probability q, however many messages there are. Confirmations only make attacks rarer, and copies only reduce q. With a
random key, both attack with probability 1 - q, and one attacks alone with probability (1 - (1 - q)^k) / k. More rounds
therefore make this attack safer, but never completely safe.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["two_generals"]

two_generals = Study(
    name="two-generals",
    question="Can two generals attack together if messages can be lost?",
    answer=Answer(
        "Yes, but without certainty. With 5 rounds and a loss probability of 0.5, a random key let both attack in "
        "{both:.0%} of the runs, and one attacked alone in {alone:.0%}. With a handshake, both attacked in only "
        "{handshake:.0%}.",
        both=cell("together", strategy="random-key", rounds=5, loss=0.5, copies=1),
        alone=cell("alone", strategy="random-key", rounds=5, loss=0.5, copies=1),
        handshake=cell("together", strategy="handshake", rounds=5, loss=0.5, copies=1),
        holds="handshake < both < 1 and alone > 0",
    ),
    model="two-generals",
    factors={
        "strategy": ["handshake", "random-key"],
        "rounds": [1, 2, 5, 10, 20],
        "loss": [0.05, 0.2, 0.5],
        "copies": [1, 2, 3],
    },
    replicates=500,
    seed=1,
    record=(),
    measures=("coordinated-attack",),
    figures=("coordinated-attack",),
    small=Small(factors={"rounds": [1, 5], "copies": 1}, replicates=50),
)
