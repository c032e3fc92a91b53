"""Truncation: how often a client accepts a false block if hashes are truncated to k bits.

**Question.** A client knows only the root hash of a disk, truncated to k bits. A server returns a false block with the
genuine path of the true block. Does the client accept the false block with probability 2^-k?
**Design.** The client reads one block, and asks the lying server first. If it rejects the answer, it asks the honest
server. Either all hashes in the tree are truncated, or only the root hash. With 2, 64 or 4,096 blocks (`keys`), a path
of the tree has 1, 6 or 12 hashes. Each run uses a different salt for its hash function, because in a single tree, the
same few collisions would occur again and again.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["truncation"]

truncation = Study(
    name="truncation",
    question="How often does a client accept a false block if hashes are truncated?",
    answer=Answer(
        "With a probability of about 2^-k if only the root hash is truncated to k bits, and more often if all hashes "
        "are. With 4 bits and 64 blocks, clients accepted {root:.1%} of the false blocks in the first case, and "
        "{every:.1%} in the second.",
        root=cell("believed", cut="root", bits=4, keys=64),
        every=cell("believed", cut="every-level", bits=4, keys=64),
        far=cell("believed", cut="root", where="abs(believed - law) > 4 * sqrt(law / runs)", of_rows="count"),
        holds="root < every and far == 0",
    ),
    model="disks",
    factors={
        "network": "complete(n=2)",
        "protocol": "merkle-disk",
        "protocol.cut": ["root", "every-level"],
        "protocol.bits": [2, 4, 6, 8, 10, 12],
        "keys": [2, 64, 4096],
        "commands": 1,
        "reads": 1.0,
        "traitors": 1,
        "conduct": "corrupting",
        "placement": "first",
    },
    replicates=4000,
    seed=1,
    record=(),
    measures=("false-accepts",),
    figures=("false-accepts",),
    small=Small(factors={"protocol.bits": [2, 4, 6], "keys": [2, 64]}, replicates=100),
    expected_cautions={
        "mild-conduct": (
            "The study measures how often one false block passes by chance, which is rare with longer hashes."
        ),
    },
)
