"""Mechanisms: averaging, quorum voting and Merkle proofs on one task, by number of traitors and topology.

**Question.** Negotiators hand the prices of three deals to some servers, the witnesses. The other servers must learn
the prices from their neighbours. Which shares of their ledger entries become true and false under each mechanism?
**Design.** Of 36 servers, 13 random ones are witnesses. Up to 18 random servers are traitors, witnesses included, and
add 50 % to each price. They speak one round before the witnesses. The four networks have about four links per server:
a ring lattice (two neighbours on each side), a torus (a grid without borders), a small world and a scale-free network.
On the last one, the traitors also take the hubs.
**Limits.** The mechanisms assume different things. Merkle proofs need a root that every server trusts, and a signed
quorum needs the witnesses' keys. The other three need neither. Only one lie is tried, and others can do more harm.
Plain and trimmed averaging have no missing entries, so their false shares include servers that never learned the price.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["mechanisms"]

_TORUS = "torus(rows=6, columns=6)"
_SCALE_FREE = "barabasi-albert(n=36, m=2)"
_HUBS = "highest-degree"
_EXAMPLE = {"network": _TORUS, "placement": "random", "traitors": 6}
_LYING_HUBS = {**_EXAMPLE, "network": _SCALE_FREE, "placement": _HUBS}

mechanisms = Study(
    name="mechanisms",
    question="Which mechanism gets the true price into the servers' ledgers?",
    model="price-ledger",
    factors={
        "network": [
            "circulant(n=36, offsets=[1, 2])",
            _TORUS,
            "watts-strogatz(n=36, k=4, p=0.2)",
            _SCALE_FREE,
        ],
        "placement": ["random", _HUBS],
        "traitors": [0, 1, 3, 6, 9, 12, 15, 18],
        "mechanism": ["averaging", "trimmed-averaging", "quorum", "signed-quorum", "merkle"],
        "witnesses": 13,
        "pairs": 3,
        "conduct": "misreport(factor=1.5)",
    },
    where=f"placement == 'random' or network == '{_SCALE_FREE}'",
    replicates=30,
    seed=1,
    record=(),
    measures=("ledger-entries",),
    figures=("ledger-entries",),
    small=Small(factors={"network": [_TORUS, _SCALE_FREE], "traitors": [0, 6]}, replicates=2),
    answer=Answer(
        "Merkle proofs, given a trusted root: they recorded no false price, although traitors can cut servers off. "
        "With 6 random traitors on the torus, the share of true entries is {merkle!i:.0%} with proofs, {signed!i:.0%} "
        "with a signed quorum, {quorum!i:.0%} with a quorum of neighbours, {trimmed!i:.0%} with trimmed averaging and "
        "{plain!i:.0%} with averaging. If the traitors are the hubs of the Barabási-Albert network, it is "
        "{merkle_hubs!i:.0%} with proofs against {signed_hubs!i:.0%} with a signed quorum. In the full study, with "
        "6 traitors on the torus, a quorum of neighbours is right more often than trimmed averaging, but errs by more.",
        forged=cell("false_share", mechanism="merkle", of_rows="greatest"),
        cut_off=cell("missing_share", mechanism="merkle", of_rows="greatest"),
        merkle=cell("true_share", mechanism="merkle", **_EXAMPLE),
        signed=cell("true_share", mechanism="signed-quorum", **_EXAMPLE),
        quorum=cell("true_share", mechanism="quorum", **_EXAMPLE),
        trimmed=cell("true_share", mechanism="trimmed-averaging", **_EXAMPLE),
        plain=cell("true_share", mechanism="averaging", **_EXAMPLE),
        merkle_hubs=cell("true_share", mechanism="merkle", **_LYING_HUBS),
        signed_hubs=cell("true_share", mechanism="signed-quorum", **_LYING_HUBS),
        quorum_error=cell("price_error", mechanism="quorum", **_EXAMPLE),
        trimmed_error=cell("price_error", mechanism="trimmed-averaging", **_EXAMPLE),
        runs=cell("runs", mechanism="quorum", **_EXAMPLE),
        holds="forged == 0 and cut_off > 0 and merkle >= signed and merkle > quorum and merkle > trimmed "
        "and merkle > plain and merkle_hubs >= signed_hubs "
        "and quorum_error > trimmed_error and (quorum > trimmed or runs < 30)",
    ),
)
