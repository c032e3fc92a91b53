"""Alternatives: how much a further buyer is worth to a seller, and what a lie about rival offers gains.

**Question.** A seller has one good, and negotiates with several buyers at the same time. Does it help to tell the
buyers about their rivals' offers, or to invent such offers? Which lies do signatures stop?
**Design.** The buyers' values are uniform from 0 to 100, and are the same with and without a lie. All parties concede
steadily for 100 rounds, and can sign one deal. The seller invents offers if they are told or signed. With signed
offers, the seller also bluffs about its cost, or the last buyer is a shill. In a second part, honest parties divide 24
points on each link of six networks from experiments on exchange: three lines, a star with three leaves, the stem (a
triangle with a leaf) and the kite (two triangles with a common node). In a third part, two sellers meet three
buyers with the value 80. Their price depends on the deadline and on the highest price, unlike the stable price.
"""

import networkx as nx

from ..study import Answer, Small, Study, cell

__all__ = ["alternatives"]

_TRADE, _PIE = "trade(cost=0.0)", "pie(size=24.0, steps=24)"
_ROLES = "{0: seller, '*': buyer}"
_STARS = [f"star(n={buyers + 1})" for buyers in (1, 2, 3, 5, 8)]
_STEM = nx.from_edgelist([(0, 1), (0, 2), (0, 3), (2, 3)])
_KITE = nx.from_edgelist([(0, 1), (0, 2), (1, 2), (0, 3), (0, 4), (3, 4)])
_STEM.name, _KITE.name = "stem", "kite"
_LINEAR = "time-dependent(beta=1)"
_EQUALS = ["trade(value=80.0, cost=0.0)", "trade(high=200.0, steps=200, value=80.0, cost=0.0)"]
_TWO_SELLERS, _MARKET = "{0: seller, 1: seller, '*': buyer}", "complete-bipartite(a=2, b=3)"

_SELLS = (
    f"domain == {_TRADE!r} and roles == {_ROLES!r} and traitors == 1 and network in {_STARS}"
    " and (conduct == 'honest' or rival_offers == 'signed' or (rival_offers == 'told' and conduct == 'inventing'))"
    " and (placement == 'last') == (conduct == 'shill')"
)
_DIVIDES = (
    f"domain == {_PIE!r} and roles not in {[_ROLES, _TWO_SELLERS]} and traitors == 0"
    f" and (network == 'star(n=4)' or network not in {_STARS})"
    " and rival_offers != 'signed' and conduct == 'honest' and placement == 'first'"
)
_COMPETES = (
    f"domain in {_EQUALS} and roles == {_TWO_SELLERS!r} and network == {_MARKET!r} and traitors == 0"
    " and rival_offers == 'told' and conduct == 'honest' and placement == 'first'"
)

alternatives = Study(
    name="alternatives",
    question="How much is an alternative worth, and what does a lie about it gain?",
    model="negotiation",
    factors={
        "domain": [_TRADE, _PIE, *_EQUALS],
        "roles": [_ROLES, None, _TWO_SELLERS],
        "network": [*_STARS, "path(n=3)", "path(n=4)", "path(n=5)", _STEM, _KITE, _MARKET],
        "capacity": 1,
        "tactic": _LINEAR,
        "rivals": _LINEAR,
        "rival_offers": ["hidden", "told", "signed"],
        "traitors": [1, 0],
        "conduct": ["honest", "inventing", "bluff", "shill"],
        "placement": ["first", "last"],
        "deadline": [100, 10],
    },
    where=f"(deadline == 100 and network != {_MARKET!r} and (({_SELLS}) or ({_DIVIDES}))) or ({_COMPETES})",
    replicates=100,
    seed=1,
    record=("parties",),
    measures=("alternatives", "balanced-outcomes", "stable-prices"),
    figures=("alternatives",),
    answer=Answer(
        "Alternative buyers are worth a lot to a seller, and lying about them adds a little more. The seller has one "
        "good, which each buyer values at up to 100, and tells the buyers about each other's offers. It earns "
        "{one:.0f} on average with one buyer, and {three:.0f} with three. If it also invents rival offers, it earns "
        "{lying:.0f} with three. This lie gains nothing if offers must carry their bidder's signature.",
        one=cell("gain", buyers=1, rival_offers="told", conduct="honest"),
        three=cell("gain", buyers=3, rival_offers="told", conduct="honest"),
        lying=cell("gain", buyers=3, rival_offers="told", conduct="inventing"),
        signed=cell("change", buyers=3, rival_offers="signed", conduct="inventing"),
        holds="three > 1.25 * one and 0 < lying - three < (three - one) / 2 and abs(signed) < 1e-9",
    ),
    small=Small(factors={"network": ["star(n=2)", "star(n=4)", "path(n=4)", _KITE, _MARKET]}, replicates=3),
)
