"""Sessions: how the offers on each link of a negotiation close in, and who deals with whom at what terms."""

from typing import Any

import numpy as np
from scipy.sparse.csgraph import connected_components

from ....models.bargaining.domains.trade import Trade
from ....models.networks.network import Network
from ...labels import plural
from ...styles.node_link import layout
from . import diagram
from .concession_bars import is_blocked_by_lies, is_signed, mark_concessions, mark_deadlocks
from .dealings import KINDS, PARTIES, TERMS, has_sessions_on_links, is_small, on_network
from .plots import Plot
from .session_labels import MAX_LINES_OF_TERMS, describe_lies, describe_terms, label_last_offers, label_offers
lazy from ....models.catalogue.negotiation import Negotiation

__all__ = ["sessions"]


def _fits(model: Negotiation) -> bool:
    return has_sessions_on_links(model) and is_small(model)


@diagram("Who deals with whom", model="negotiation", fits=_fits, place=0, main=True)
def sessions(model: Negotiation) -> Plot:
    """Each link is a negotiation. A bar grows from each party as it concedes, and fades once a deal is signed."""
    tables = model.tables
    ends = np.array([table.nodes for table in tables], dtype=np.intp)
    where = _place_parties(model.network, ends)
    kinds = [KINDS.get(table.ending, "No deal") for table in tables]
    title = _write_title(model.clock, kinds)

    # The offers come first, because later labels give way if room is short. A cross carries its own label.
    offers = label_offers(model)
    blocked = [table for table in tables if is_blocked_by_lies(table)]
    cross_labels = [offers.get(table, "") for table in blocked] if offers else []
    unblocked = [table for table in offers if table not in blocked]
    terms = [(where[list(table.nodes)].mean(axis=0), offers[table]) for table in unblocked]
    signed = [table for table in tables if is_signed(table)]
    lines_per_deal = min(len(tables[0].space.issues), MAX_LINES_OF_TERMS)
    if model.network.n <= PARTIES and len(signed) * lines_per_deal <= TERMS:
        terms += [(where[list(table.nodes)].mean(axis=0), describe_terms(model, table)) for table in signed]
        terms += label_last_offers(model, where, {node for table in signed for node in table.nodes})
    elif signed:
        title += " (too many to show their terms)"

    notes = describe_lies(model)
    plot = on_network(model, title, where, ends, kinds, terms, notes)
    bars = mark_concessions(tables, where, has_prices=isinstance(model.scenario.domain, Trade))
    marks = [*bars, *mark_deadlocks(blocked, where, cross_labels), *plot.marks]
    # A plot that fills its view has a fixed room for the legend, so the nodes stand still. Several lies need more.
    return plot._replace(marks=marks, fills_view=len(set(notes.values())) <= 1)


def _place_parties(network: Network, ends: Any) -> Any:
    """Return the position of each party, (n, 2), given the two nodes of each session."""
    used = Network.from_edges(network.n, ends[:, 0], ends[:, 1])
    is_whole = connected_components(used.adjacency)[0] == 1
    where = layout(used if is_whole and network.positions is None else network)
    sides = np.unique(ends[:, 0]), np.unique(ends[:, 1])
    if network.positions is None and is_whole and network.n <= len(ends) == len(sides[0]) * len(sides[1]):
        where = np.zeros((network.n, 2))  # all of one side meet all of the other, so two columns are clearest
        for column, nodes in enumerate(sides):
            where[nodes] = [(column, -(row + 0.5) / len(nodes)) for row in range(len(nodes))]
    return where


def _write_title(step: int, kinds: list[str]) -> str:
    deals = plural(kinds.count("Deal"), "deal")
    if broken := kinds.count("Broken deal"):
        deals += f" kept and {broken:,} broken"
    return f"Step {step}: {deals} in {plural(len(kinds), 'session')}"
