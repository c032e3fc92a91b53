"""Dealings: who dealt with whom on a network, at what terms, and who was outbid."""

from typing import Any

import numpy as np
from scipy.sparse.csgraph import connected_components

from ...models.bargaining.domains.pie import Pie
from ...models.deals.deal import Ending
from ...models.networks.network import Network
from ..drawing.node_link import layout
from ..drawing.style import BLUE, GREY, VERMILION
from ..labels import number, party_name, plural, shortened
from .plots import NAMED, Axis, Mark, Plot

__all__ = ["has_sessions_on_links", "is_small", "pairs", "sessions"]

_NODES, _EDGES = 500, 3_000  # largest network that is drawn
_TERMS, _ISSUES = 40, 4  # largest numbers of lines for the terms of all deals, and of one deal
_RECENT = 20  # number of recent deals that are searched, for each link
_LIARS = 3  # largest number of lies in the key
_PARTIES = 20  # largest number of parties between which terms fit
_LINKS: dict[str, Any] = {
    "Link without a deal": ("line", "#c8c8c8", 0.5),
    "Open": ("line", GREY, 0.6),
    "No deal": ("dotted", GREY, 0.8),
    "Outbid": ("dashed", GREY, 0.6),
    "Broken deal": ("dashed", VERMILION, 1.6),
    "Deal": ("line", BLUE, 1.6),
}
_KINDS = {None: "Open", "agreed": "Deal", "breached": "Broken deal", "outbid": "Outbid"}


def is_small(model: Any) -> bool:
    """Return whether the deals on the network of a model can be drawn."""
    return bool(model.network.n <= _NODES and model.network.m <= _EDGES)


def has_sessions_on_links(model: Any) -> bool:
    """Return whether a negotiation of more than two parties has its sessions on links."""
    return model.network.n > 2 and all(len(table.nodes) == 2 for table in model.tables)


def sessions(model: Any) -> Plot:
    """Return the sessions of a negotiation as links that show their endings. Other links are left out."""
    network, ends = model.network, np.array([table.nodes for table in model.tables], dtype=np.intp)
    used = Network.from_edges(network.n, ends[:, 0], ends[:, 1])
    is_whole = connected_components(used.adjacency)[0] == 1
    where = layout(used if is_whole and network.positions is None else network)
    kinds = [_KINDS.get(table.deal.ending if table.deal else None, "No deal") for table in model.tables]
    signed = [table for table in model.tables if table.deal and table.deal.outcome is not None]
    title = f"Step {model.clock}: {plural(kinds.count('Deal'), 'deal')} in {plural(len(kinds), 'session')}"
    terms = []
    if network.n <= _PARTIES and len(signed) * min(len(model.tables[0].space.issues), _ISSUES) <= _TERMS:
        terms = [(where[list(table.nodes)].mean(axis=0), _terms(model, table)) for table in signed]
        terms += _last_offers(model, where, {node for table in signed for node in table.nodes})
    elif signed:
        title += " (no room for the terms)"
    notes = {}
    for table in model.tables:
        for node, true, claimed in zip(table.nodes, table.bargain.profiles, table.profiles, strict=True):
            if claimed.reservation != true.reservation:
                notes[node] = (
                    f"claims to need {number(claimed.reservation, short=True)}, truly {number(true.reservation, short=True)}"
                )
            elif claimed is not true and not np.array_equal(claimed.utilities, true.utilities):
                notes[node] = "claims a false limit"
    return _drawn(model, title, where, ends, kinds, terms, notes)


def _last_offers(model: Any, where: Any, winners: set[int]) -> list[Any]:
    """Return the last offer of each outbid party without a deal, if there is one issue and enough room."""
    offers = [
        (where[list(table.nodes)].mean(axis=0), table.space.outcome(table.mine[seat][-1]))
        for table in model.tables
        for seat, node in enumerate(table.nodes)
        if table.ending is Ending.OUTBID and node not in winners and table.mine[seat]
    ]
    is_pie = isinstance(model.scenario.domain, Pie)  # its issue is the share of the first party
    if is_pie or len(offers) > _PARTIES // 2 or len(model.tables[0].space.issues) > 1:
        return []
    return [(place, f"last offer {number(*outcome.values(), short=True)}") for place, outcome in offers]


def _terms(model: Any, table: Any) -> str:
    lines = [
        f"{issue} = {number(value, short=True)}"
        for issue, value in table.space.outcome(table.deal.outcome).items()
    ]
    if len(lines) > _ISSUES:
        lines[_ISSUES - 1 :] = [f"and {len(lines) - _ISSUES + 1} more"]
    if isinstance(model.scenario.domain, Pie):
        # the issue is the share of the first party, and the picture does not show who that is
        lines = [f"{lines[0].split()[-1]} for {party_name(model.label(table.nodes[0]))}"]
    return "\n".join(shortened(line, 32) for line in lines)


def pairs(model: Any) -> Plot:
    """Return the pairs of a matching. Each party's share of the latest deal on a link is at its end of the link."""
    links, where, n = model.links, layout(model.network), model.network.n
    ends = np.column_stack([links.sources, links.targets])[links.sources < links.targets]
    latest = {frozenset(deal.parties): deal for deal in model.latest_deals(_RECENT * len(ends))}
    deals = [latest.get(frozenset(pair)) for pair in ends.tolist()]
    kinds = [_KINDS[deal.ending] if deal else "Link without a deal" for deal in deals]
    terms = [
        (0.7 * where[node] + 0.3 * where[other], number(round(share, 2), short=True))
        for deal in (latest.values() if n <= _PARTIES and 2 * len(latest) <= _TERMS else ())
        for node, other, share in zip(deal.parties, deal.parties[::-1], deal.outcome, strict=True)
    ]
    notes = {}
    for node in model.liars.tolist():
        own = links.sources == node
        true, claimed = links.worths[own].sum(), model.claimed.worths[own].sum()
        if not np.isclose(true, claimed):
            notes[node] = (
                f"claims deals worth {number(claimed / own.sum(), short=True)}, truly {number(true / own.sum(), short=True)}"
            )
    kept = sum(deal.ending is Ending.AGREED for deal in latest.values())
    title = (
        f"Step {model.clock}: {plural(kept, 'pair')} with a recent deal"
        + ", and their latest split" * bool(terms)
    )
    if not latest and n <= _PARTIES:
        title = f"Step {model.clock}: no deal yet; each number is the share that a party asks for"
        below = (0, 0.07 * np.ptp(where[:, 1]) or 0.07)
        terms = [
            (where[node] - below, f"asks {number(round(share, 2), short=True)}")
            for node, share in enumerate(model.opinions)
        ]
    return _drawn(model, title, where, ends, kinds, terms, notes)


def _drawn(
    model: Any, title: str, where: Any, ends: Any, kinds: list[str], terms: list[Any], notes: dict[int, str]
) -> Plot:
    n = len(where)
    size = float(np.clip(6 / np.sqrt(n), 0.4, 1.4))
    lines = np.concatenate([where[ends], np.full((len(ends), 1, 2), np.nan)], axis=1)
    marks = [
        Mark(line, kind, colour, lines[np.array(kinds, dtype=str) == kind], size=width * min(size, 1))
        for kind, (line, colour, width) in _LINKS.items()
    ]
    names = [shortened(model.label(node), 16) for node in range(n)] if n <= NAMED else []
    marks += [
        Mark("dot", "", GREY, where, names, size),
        Mark("ring", "Traitor", VERMILION, where[model.traitors], size=0.8 * size),
        Mark("text", "", "", [each[0] for each in terms], [each[1] for each in terms], side="inside"),
    ]
    for node, note in notes.items() if len(notes) <= _LIARS else ():
        marks.append(
            Mark("ring", f"{party_name(model.label(node))} {note}", VERMILION, where[node], size=0.8 * size)
        )
    x, y = Axis.around("", where[:, 0], 0.2, 0.2), Axis.around("", where[:, 1], 0.12)
    return Plot(title, x, y, marks)
