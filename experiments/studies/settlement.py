"""Settlement: what honest traders keep if other traders or servers lie.

**Question.** Traders sign bids, compute the price that clears them, and settle their deals on a ledger. Traders and
servers can lie. What do averaging of prices, proofs with signatures and a quorum of servers save?
**Design.** There are two markets with 22 traders, all of whom are neighbours. In Smith's market, supply and demand are
symmetric. In the other one, 15 buyers compete for the units of 7 sellers, and values and costs are random. A run has
five periods. In the baseline, traders do not average: w-msr(f=21) ignores all other prices. Trimmed averaging ignores
seven prices on each side, and plain averaging none. The baseline and trimmed averaging also run without proofs. In the
control runs, the same parties are honest.
**Lying traders.** The servers are honest. Liars at random places have one of eight conducts. Liars that choose their
places have one of three conducts, and are the first traders of one of three lists. A search with other seeds found
these attacks. The names in the lists are ranks: buyer 1 has the highest value, and seller 1 the lowest cost.
**Lying servers.** One, three or four servers vote only for forged blocks, and show an old ledger. They are random
servers, or the first leaders. All traders are honest, or four of them break their deals. These runs have no averaging,
and all combinations of quorum and proofs.
"""

from ..study import Answer, Small, Study, cell

__all__ = ["settlement"]


def _places(*sides: tuple[str, range]) -> str:
    """Return the placement on traders with these ranks. With k liars, the first k traders of the list lie."""
    return f"given(nodes={[f'{side} {rank}' for side, ranks in sides for rank in ranks]})"


# `_settlement_search.py` found these places and conducts
_SELLERS = _places(("seller", range(1, 8)), ("buyer", range(1, 4)))
_BUYERS = _places(("buyer", range(1, 5)), ("seller", range(1, 3)), ("buyer", range(5, 9)))
_BOTH_ENDS = _places(("seller", range(1, 4)), ("buyer", range(11, 4, -1)))
# a condition compares complete texts, so the factor needs its decimal point
_FOUND = ["extreme", "extreme(side=low)", "misreport(factor=2.0) + plausible + breach"]

_SIMPLE = ["equivocating", "silent", "breach"]
_JOINED = [  # `accord attack` found these conducts for liars at random places
    "misreport + extreme + breach",
    "misreport(factor=0.609) + drift(rate=5.65, swing=0.418) + breach(p=0.202)",
]

_TRADERS_LIE = (
    "faulty_servers == 0 and server_placement == 'random' and quorum and (proofs or rule != 'linear')"
    f" and (placement == 'random' or conduct in {_FOUND})"
)
_SERVERS_LIE = (
    "faulty_servers > 0 and (quorum or server_placement == 'random') and rule == 'w-msr(f=21)'"
    " and traitors in [0, 4] and placement == 'random' and conduct == 'breach'"
)

# the most harmful attack, in the more vulnerable market
_WORST = {"defences": "no averaging", "of_rows": "least"}

settlement = Study(
    name="settlement",
    question="Which share of their gains do honest traders keep if other traders or servers lie?",
    model="settlement",
    factors={
        "valuation": ["smith", "uniform(buyers=15, sellers=7)"],
        "ranked": True,
        "rule": ["w-msr(f=21)", "w-msr(f=7)", "linear"],
        "quorum": [True, False],
        "proofs": [True, False],
        "traitors": [0, 2, 4, 6, 8, 10],
        "conduct": [*_FOUND, *_SIMPLE, *_JOINED],
        "placement": ["random", _SELLERS, _BUYERS, _BOTH_ENDS],
        "servers": 11,
        "faulty_servers": [0, 1, 3, 4],
        "server_conduct": "forging + stale(at=0)",
        "server_placement": ["random", "first"],
    },
    where=f"(({_TRADERS_LIE}) or ({_SERVERS_LIE})) and (traitors > 0 or conduct == 'breach')",
    control={"conduct": "honest", "server_conduct": "honest"},
    replicates=16,
    seed=1,
    record=(),
    measures=("defences", "lie-checks"),
    figures=("defences",),
    small=Small(
        factors={
            "valuation": ["smith"],
            "traitors": [0, 2, 4, 6, 8],
            "conduct": [*_FOUND[1:], "breach"],
            "placement": ["random", _BUYERS],
            "faulty_servers": [0, 3, 4],
        },
        replicates=4,
    ),
    answer=Answer(
        "Against 4 lying traders, they keep at most {random:.0%} if the liars are placed randomly, and {chosen:.0%} if "
        "they choose their positions. They keep at most {three:.0%} against 3 lying servers, and nothing against 4. "
        "These are the worst cases tried, with proofs and a quorum but without price averaging.",
        random=cell("gain", traitors=4, faulty=0, chosen=False, **_WORST),
        chosen=cell("gain", traitors=4, faulty=0, chosen=True, **_WORST),
        three=cell("gain", traitors=0, faulty=3, **_WORST),
        four=cell("gain", traitors=0, faulty=4, **_WORST),
        holds="four == 0",
    ),
)
