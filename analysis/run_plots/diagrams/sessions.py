"""Sessions: who dealt with whom in a negotiation on a network, at what terms, and who was outbid."""

from typing import TYPE_CHECKING, Any

import numpy as np
from scipy.sparse.csgraph import connected_components

from ....models.bargaining.domains.pie import Pie
from ....models.deals.deal import Ending
from ....models.networks.network import Network
from ...labels import number, plural, shortened
from ...styles.node_link import layout
from . import diagram
from .dealings import KINDS, PARTIES, TERMS, has_sessions_on_links, is_small, on_network
from .plots import Plot, name_in_role

if TYPE_CHECKING:
    from ....models.catalogue.negotiation import Negotiation

__all__ = ["sessions"]

_ISSUES = 4  # largest number of lines for the terms of one deal


def _fits(model: "Negotiation") -> bool:
    return has_sessions_on_links(model) and is_small(model)


@diagram("Who deals with whom", model="negotiation", fits=_fits, place=0, main=True)
def sessions(model: "Negotiation") -> Plot:
    """Each link is a negotiation. It is outbid if one of its parties has signed with others."""
    network, ends = model.network, np.array([table.nodes for table in model.tables], dtype=np.intp)
    used = Network.from_edges(network.n, ends[:, 0], ends[:, 1])
    is_whole = connected_components(used.adjacency)[0] == 1
    where = layout(used if is_whole and network.positions is None else network)
    sides = np.unique(ends[:, 0]), np.unique(ends[:, 1])
    if network.positions is None and is_whole and network.n <= len(ends) == len(sides[0]) * len(sides[1]):
        where = np.zeros((network.n, 2))  # all of one side meet all of the other, so two columns are clearest
        for column, nodes in enumerate(sides):
            where[nodes] = [(column, -(row + 0.5) / len(nodes)) for row in range(len(nodes))]
    kinds = [KINDS.get(table.deal.ending if table.deal else None, "No deal") for table in model.tables]
    signed = [table for table in model.tables if table.deal and table.deal.outcome is not None]
    title = f"Step {model.clock}: {plural(kinds.count('Deal'), 'deal')} in {plural(len(kinds), 'session')}"
    terms = []
    if network.n <= PARTIES and len(signed) * min(len(model.tables[0].space.issues), _ISSUES) <= TERMS:
        terms = [(where[list(table.nodes)].mean(axis=0), _terms(model, table)) for table in signed]
        terms += _last_offers(model, where, {node for table in signed for node in table.nodes})
    elif signed:
        title += " (too many to show their terms)"
    notes = {}
    for table in model.tables:
        for node, true, claimed in zip(table.nodes, table.bargain.profiles, table.profiles, strict=True):
            if claimed.reservation != true.reservation:
                told, truth = (number(profile.reservation, short=True) for profile in (claimed, true))
                notes[node] = f"claims to need a gain of {told}, truly {truth}"
            elif claimed is not true and not np.allclose(claimed.utilities, true.utilities):
                notes[node] = "claims a false limit"
    return on_network(model, title, where, ends, kinds, terms, notes)


def _last_offers(model: "Negotiation", where: Any, winners: set[int]) -> list[Any]:
    """Return the last offer of each outbid party without a deal, if there is one issue and enough room."""
    offers = [
        (where[list(table.nodes)].mean(axis=0), table.space.outcome(table.mine[seat][-1]))
        for table in model.tables
        for seat, node in enumerate(table.nodes)
        if table.ending is Ending.OUTBID and node not in winners and table.mine[seat]
    ]
    is_pie = isinstance(model.scenario.domain, Pie)  # its issue is the share of the first party
    if is_pie or len(offers) > PARTIES // 2 or len(model.tables[0].space.issues) > 1:
        return []
    return [(place, f"last offer {number(*outcome.values(), short=True)}") for place, outcome in offers]


def _terms(model: "Negotiation", table: Any) -> str:
    lines = [
        f"{issue} = {number(value, short=True)}"
        for issue, value in table.space.outcome(table.deal.outcome).items()
    ]
    if len(lines) > _ISSUES:
        lines[_ISSUES - 1 :] = [f"and {len(lines) - _ISSUES + 1} more"]
    if isinstance(model.scenario.domain, Pie):
        # the issue is the share of the first party, and the picture does not show who that is
        lines = [f"{lines[0].split()[-1]} for {name_in_role(model, table.nodes[0])}"]
    return "\n".join(shortened(line, 32) for line in lines)
