"""Merkle: the cost of detecting every lie about a disk of blocks.

**Question.** A client stores only the root hash of a disk with B blocks. It reads the blocks from several servers, and
only one server is honest. How many hashes must the client compute for each block, and how many lies does it believe?
**Design.** The factor `keys` is B. Most of its levels are powers of two, and the others are between them. The liars
return a wrong block with a genuine path (corrupting), send invented claims before anyone asks (forging), answer as if
they were still in an old state (stale), or do not answer (silent). Each command of the one client reads or rewrites a
random block, with equal probability. Messages take up to three rounds, so an honest server may also have an old state.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["merkle"]

merkle = Study(
    name="merkle",
    question="How many hashes does a client need to detect every lie about a block?",
    answer=Answer(
        "Checking a claim about one of B blocks takes at most ceil(log2 B) + 1 hashes, or {most:.0f} for 1,000,000 "
        "blocks, and each rejected claim costs further hashes. The client believed no lie, although three of the four "
        "servers were faulty.",
        most=cell("hashes_max", keys=1_000_000, of_rows="greatest"),
        beyond=cell("hashes_max", where="hashes_max > longest + 1", of_rows="count"),
        lies=cell("lies", of_rows="greatest"),
        believed=cell("believed", of_rows="greatest"),
        holds="most == 21 and beyond == believed == 0 < lies",
    ),
    model="disks",
    factors={
        "network": "complete(n=4)",
        "traitors": 3,
        "conduct": ["corrupting", "forging", "stale(at=50)", "silent"],
        "channel": "uniform(low=0, high=3)",
        "keys": sorted([2**k for k in range(1, 21)] + [3, 10, 100, 1000, 10_000, 100_000, 1_000_000]),
        "commands": 100,
        "max_steps": 10_000,
    },
    replicates=5,
    seed=1,
    record=(),
    measures=("proof-cost",),
    figures=("proof-cost",),
    small=Small(factors={"keys": [2, 100, 2**10, 10**6], "commands": 30}, replicates=2),
)
