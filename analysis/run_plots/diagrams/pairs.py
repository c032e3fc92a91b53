"""Pairs: the deals of a matching, with their splits."""

import numpy as np

from ....models.deals.deal import Ending
from ...labels import number, plural
from ...styles.node_link import layout
from . import diagram
from .dealings import KINDS, PARTIES, TERMS, UNUSED, is_small, on_network
from .plots import Plot
lazy from ....models.catalogue.matching import Matching

__all__ = ["pairs"]

_RECENT = 20  # number of recent deals that are searched, for each link


@diagram("Pairs", model="matching", fits=is_small, place=0, main=True)
def pairs(model: Matching) -> Plot:
    """Thick links are deals. The number at each end is this party's share of the latest deal on the link."""
    links, where, n = model.links, layout(model.network), model.network.n
    ends = np.column_stack([links.sources, links.targets])[links.sources < links.targets]
    latest = {frozenset(deal.parties): deal for deal in model.latest_deals(_RECENT * len(ends))}
    deals = [latest.get(frozenset(pair)) for pair in ends.tolist()]
    kinds = [KINDS[deal.ending] if deal else UNUSED for deal in deals]
    terms = [
        (0.7 * where[node] + 0.3 * where[other], number(round(share, 2), short=True))
        for deal in (latest.values() if n <= PARTIES and 2 * len(latest) <= TERMS else ())
        for node, other, share in zip(deal.parties, deal.parties[::-1], deal.outcome, strict=True)
    ]
    notes, asked = {}, list[str]()
    for node in model.liars.tolist():
        own = links.sources == node
        true, claimed = links.worths[own].sum(), model.claimed.worths[own].sum()
        if not np.isclose(true, claimed):
            told, truth = (number(worth / own.sum(), short=True) for worth in (claimed, true))
            notes[node] = f"claims deals worth {told}, truly {truth}"
    kept = sum(deal.ending is Ending.AGREED for deal in latest.values())
    title = f"Step {model.clock}: {plural(kept, 'pair')} with a recent deal"
    if terms:
        title += ", and their latest split"
    if not latest and n <= PARTIES:
        title = f"Step {model.clock}: no deal yet; each number is the share that a party asks for"
        asked = [f"asks {number(round(share, 2), short=True)}" for share in model.opinions]
    return on_network(model, title, where, ends, kinds, terms, notes, asked)
