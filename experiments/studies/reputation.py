"""Reputation: whether memory and accusations keep a market working if traitors steal and slander.

**Question.** A traitor can keep what it received without paying or delivering, and can accuse honest traders of doing
so. Which share of their gains do honest traders keep under each reputation system, and where does the best one fail?
**Design.** 20 buyers and 20 sellers are all neighbours. They trade for 50 periods in a call auction, in which each pair
has its own price (price_rule=pairs). They draw new values and costs in each period. All traders fail by accident in 1 %
of their deals. The baselines are no memory, own experience, and own experience with escrow. Three, five or nine
accusers ban a trader, and accusations have no limit; or three accusers ban it, and each trader has two accusations,
with or without escrow. In the control runs, the same traders are honest, and have neither memory nor escrow.
**Attacks.** At each point, a search with other seeds chose the conduct of the traitors, and whether they are buyers
(placement first), sellers (last) or random traders. `python -m accord.experiments.studies._reputation_search` repeats
the search. Each gain is an upper bound, because a more harmful attack can exist.
**Limits.** Four more markets have four traitors. In the first one, values are fixed and evenly spaced, and traitors
know the best traders. The second one has a single honest seller. In the third one, a thief gets a new name for free.
The fourth one has 400 periods; it also runs without traitors, and with accusations that lapse after 100 periods.
"""

from pathlib import Path
from typing import Any

import networkx as nx

from ...core.text_form import written
from ..study import Answer, Small, Study, cell

__all__ = ["reputation"]


def _market(sellers: int = 20, periods: int = 50, buyers: int = 20) -> dict[str, Any]:
    """Return a market with new values. The buyers have the first nodes, so that a placement can choose a side."""
    network = nx.complete_graph(buyers + sellers)
    network.name = f"complete-{len(network)}"
    nx.set_node_attributes(network, dict(enumerate(["buyer"] * buyers + ["seller"] * sellers)), "role")
    valuation = f"uniform(buyers={buyers}, sellers={sellers}, low=0.75, high=3.25, redraw=true)"
    return {"valuation": valuation, "network": network, "periods": periods, **_COMMON}


def _ranked_market() -> dict[str, Any]:
    """Return a market with fixed values. The best traders of a side have its first nodes, which slanderers prefer."""
    network = nx.complete_graph([f"{side}{rank}" for side in "bs" for rank in range(1, 21)])
    network.name = "ranked-40"
    path = str(Path(__file__).with_name("_reputation_values.csv"))
    valuation = f"file(path={written(path)}, low=0.75, high=3.25)"
    return {**_market(), "valuation": valuation, "network": network}


def _points_to_columns(points: list[dict[str, Any]]) -> dict[str, Any]:
    return {name: [point[name] for point in points] for name in points[0]}


_COMMON = {"institution": "call-auction(price_rule=pairs)", "trader": "truthful", "accidents": 0.01}
_MAIN_MARKET = _market()
_MARKETS = {
    "usual": _MAIN_MARKET,
    "fixed values": _ranked_market(),
    "one seller": _market(sellers=1),
    "free names": _MAIN_MARKET,  # the same graph, so that both share their control runs
    "long": _market(periods=400),
}
_RULES: dict[str, dict[str, Any]] = {
    "quota": {"reputation": "accusers(q=3, quota=2)", "escrow": False},
    "nine": {"reputation": "accusers(q=9, quota=none)", "escrow": False},
    "five": {"reputation": "accusers(q=5, quota=none)", "escrow": False},
    "three": {"reputation": "accusers(q=3, quota=none)", "escrow": False},
    "own": {"reputation": "own", "escrow": False},
    "none": {"reputation": "none", "escrow": False},
    "escrow": {"reputation": "own", "escrow": True},
    "both": {"reputation": "accusers(q=3, quota=2)", "escrow": True},
    "forgetful": {"reputation": "accusers(q=3, quota=2, forget=100)", "escrow": False},
}
_CONTROL: dict[str, Any] = {"conduct": "honest", **_RULES["none"]}

# market, rule, numbers of traitors, and the conduct and placement that `_reputation_search.py` found
_FOUND = [
    ("usual", "both", [0, 2], "slander + breach(start=30, lure=true, drain=true)", "last"),
    ("usual", "both", [4], "breach(lure=true) + slander", "first"),
    ("usual", "both", [6], "slander + breach(start=10, lure=true, drain=true)", "first"),
    ("usual", "both", [8], "slander + breach(start=10, lure=true, drain=true)", "last"),
    ("usual", "both", [10, 12], "breach(start=25, lure=true) + slander", "first"),
    ("usual", "quota", [0, 1], "breach(start=40, lure=true) + slander(patient=true)", "last"),
    ("usual", "quota", [2], "slander + breach(start=20, lure=true, drain=true)", "first"),
    ("usual", "quota", [3, 4, 5], "slander + breach(start=30, lure=true, drain=true)", "first"),
    ("usual", "quota", [6, 7, 8, 10, 12], "slander + breach(start=10, lure=true, drain=true)", "first"),
    ("usual", "nine", [0, 1], "breach(start=25, lure=true)", "last"),
    ("usual", "nine", [2, 3, 4, 5, 6, 7], "breach(lure=true)", "last"),
    ("usual", "nine", [8, 12], "breach", "last"),
    ("usual", "nine", [10], "breach(start=25, lure=true) + slander", "first"),
    ("usual", "five", [0, 1], "breach(start=25, lure=true)", "last"),
    ("usual", "five", [2, 3, 4], "breach(lure=true)", "last"),
    ("usual", "five", [5, 6], "breach(start=25, lure=true) + slander", "first"),
    ("usual", "five", [7, 8], "breach(start=25, lure=true) + slander", "last"),
    ("usual", "five", [10], "breach(share=0.25, lure=true) + slander(share=0.75)", "last"),
    ("usual", "five", [12], "breach(share=0.5, lure=true) + slander(share=0.5)", "random"),
    ("usual", "three", [0, 1], "breach(start=40, lure=true) + slander(patient=true)", "last"),
    ("usual", "three", [2], "breach(start=25, lure=true) + slander(patient=true)", "last"),
    ("usual", "three", [3, 4, 5, 6], "breach(start=25, lure=true) + slander", "first"),
    ("usual", "three", [7], "breach(start=25, lure=true) + slander", "last"),
    ("usual", "three", [8], "breach(share=0.25, lure=true) + slander(share=0.75)", "last"),
    ("usual", "three", [10, 12], "breach(share=0.5, lure=true) + slander(share=0.5)", "random"),
    ("usual", "own", [0, 1, 2, 3], "breach(start=25, lure=true)", "last"),
    ("usual", "own", [4, 5, 6, 7], "breach(lure=true)", "last"),
    ("usual", "own", [8, 10, 12], "breach", "last"),
    ("usual", "none", [*range(9), 10, 12], "breach(lure=true)", "last"),
    ("usual", "escrow", [0, 1, 2], "breach(lure=true)", "random"),
    ("usual", "escrow", [3, 4, 5, 6, 7, 8, 10, 12], "breach(lure=true)", "first"),
    ("fixed values", "quota", [4], "slander + breach(start=30, lure=true, drain=true)", "first(after=20)"),
    ("fixed values", "own", [4], "breach(lure=true)", "first"),
    ("fixed values", "escrow", [4], "breach(lure=true)", "first(after=20)"),
    ("one seller", "quota", [4], "breach(lure=true) + slander(share=0.75)", "first"),
    ("one seller", "own", [4], "breach(start=40, lure=true)", "first"),
    ("one seller", "escrow", [4], "breach(start=40, lure=true)", "first"),
    ("free names", "quota", [4], "breach(rename=0, lure=true) + slander(share=0.25)", "last"),
    ("free names", "own", [4], "breach(rename=0, lure=true)", "last"),
    ("free names", "escrow", [4], "breach(rename=0, lure=true)", "random"),
    ("long", "quota", [0, 4], "breach(start=320, lure=true) + slander(patient=true)", "first"),
    ("long", "own", [0, 4], "breach(lure=true)", "last"),
    ("long", "escrow", [4], "breach(lure=true)", "first"),
    ("long", "forgetful", [0, 4], "slander + breach(start=80, lure=true, drain=true)", "first"),
]
_POINTS = [
    {**_MARKETS[market], **_RULES[rule], "traitors": traitors, "conduct": conduct, "placement": placement}
    for market, rule, counts, conduct, placement in _FOUND
    for traitors in counts
]
_USUAL = [row for row in _POINTS if row["network"] is _POINTS[0]["network"] and row["traitors"] in (4, 12)]
_FEW = [
    row
    for row in _USUAL
    if row["reputation"] not in ("none", _RULES["three"]["reputation"]) and "rename" not in row["conduct"]
]
_MAIN_MARKET_LABEL = "20 buyers, 20 sellers, 50 periods, new values in each period"
_LIMITED = "Ban by 3 accusers, 2 accusations each"

reputation = Study(
    name="reputation",
    question="Does reputation keep a market working if traitors steal and slander?",
    model="market",
    factors=_points_to_columns(_POINTS) | _COMMON,
    design="paired",
    control=_CONTROL,
    replicates=10,
    seed=1,
    record=(),
    measures=("reputation", "reputation-limits"),
    figures=("reputation",),
    small=Small(factors=_points_to_columns(_FEW) | _COMMON, replicates=2),
    answer=Answer(
        "Only partly: it copes with a few cheats, but not with many. Cheats steal and falsely accuse others, and a "
        "trader is banned once enough others accuse it. If a ban needs 3 accusers and each trader may accuse only "
        "twice, honest traders keep {few:.0%} of their usual profit with 4 cheats among forty traders, but only "
        "{limited:.0%} with 12. Against these 12, they keep {nine:.0%} if a ban needs 9 accusers and accusations are "
        "unlimited. They keep {escrow:.0%} without any bans if they avoid whoever cheated them and a trustee holds "
        "the goods and money (escrow). Attacks that were not tried may do more harm.",
        few=cell("gain", market=_MAIN_MARKET_LABEL, rule=_LIMITED, traitors=4),
        limited=cell("gain", rule=_LIMITED, traitors=12),
        nine=cell("gain", rule="Ban by 9 accusers, no limit", traitors=12),
        escrow=cell("gain", rule="Own experience, with escrow", traitors=12),
        holds="few > 0.75 and limited + 0.1 < nine < 0.5 and nine < escrow < 0.9",
    ),
)
