"""Sessions: how the offers on each link of a negotiation close in, and who deals with whom at what terms."""

from typing import TYPE_CHECKING, Any

import numpy as np
from scipy.sparse.csgraph import connected_components

from ....agents.bargaining.profile import Profile
from ....models.bargaining.domains.pie import Pie
from ....models.bargaining.domains.trade import Trade
from ....models.bargaining.session import Table
from ....models.deals.deal import Ending
from ....models.networks.network import Network
from ...labels import number, plural, shortened
from ...styles.node_link import layout
from . import diagram
from .concession_bars import is_blocked_by_lies, is_mediated, is_signed, mark_concessions, mark_deadlocks
from .dealings import KINDS, PARTIES, TERMS, has_sessions_on_links, is_small, on_network
from .plots import Plot, name_in_role

if TYPE_CHECKING:
    from ....models.catalogue.negotiation import Negotiation

__all__ = ["sessions"]

_ISSUES = 4  # largest number of lines for the terms of one deal
_MAX_SESSIONS_WITH_LONG_PRICES = 10  # with more, "price = 36" becomes "at 36", which fits on its link
_QUOTES = ("bid", "ask")  # by seat, because the buyer is the first party of a trade


def _fits(model: "Negotiation") -> bool:
    return has_sessions_on_links(model) and is_small(model)


@diagram("Who deals with whom", model="negotiation", fits=_fits, place=0, main=True)
def sessions(model: "Negotiation") -> Plot:
    """Each link is a negotiation. A bar grows from each party as it concedes, and fades once a deal is signed."""
    tables = model.tables
    ends = np.array([table.nodes for table in tables], dtype=np.intp)
    where = _place_parties(model.network, ends)
    kinds = [KINDS.get(table.ending, "No deal") for table in tables]
    title = _write_title(model.clock, kinds)

    # The offers come first, because later labels give way if room is short. A cross carries its own label.
    offers = _label_offers(model)
    blocked = [table for table in tables if is_blocked_by_lies(table)]
    cross_labels = [offers.get(table, "") for table in blocked] if offers else []
    terms = [
        (where[list(table.nodes)].mean(axis=0), text)
        for table, text in offers.items()
        if table not in blocked
    ]
    signed = [table for table in tables if is_signed(table)]
    if model.network.n <= PARTIES and len(signed) * min(len(tables[0].space.issues), _ISSUES) <= TERMS:
        terms += [(where[list(table.nodes)].mean(axis=0), _terms(model, table)) for table in signed]
        terms += _last_offers(model, where, {node for table in signed for node in table.nodes})
    elif signed:
        title += " (too many to show their terms)"

    notes = _describe_lies(model)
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


def _describe_lies(model: "Negotiation") -> dict[int, str]:
    """Return a note for each party that claims a false limit. Parties with the same conduct get the same note."""
    conducts = {node: str(conduct) for node, conduct in model.conducts.items()}
    liars = set()
    claims: dict[str, set[tuple[str, str]]] = {}  # by conduct
    for table in model.tables:
        for node, true, claimed in zip(table.nodes, table.bargain.profiles, table.profiles, strict=True):
            if node not in conducts or claimed is true:
                continue
            if claimed.reservation != true.reservation or not np.allclose(claimed.utilities, true.utilities):
                liars.add(node)
                claims.setdefault(conducts[node], set()).add(_describe_claim(model, true, claimed))

    notes = {conduct: _join_claims(made) for conduct, made in claims.items()}
    return {node: notes[conducts[node]] for node in liars}


def _describe_claim(model: "Negotiation", true: Profile, claimed: Profile) -> tuple[str, str]:
    """Return the subject of a lie and its numbers, such as ("value", "48 (truly 80)")."""
    domain = model.scenario.domain
    if isinstance(domain, Trade):
        subject = "value" if true.name == "buyer" else "cost"
        limits = domain.limit(claimed), domain.limit(true)
    else:
        subject = "to need"
        limits = claimed.reservation, true.reservation
    told, truth = (number(round(limit, 9), short=True) for limit in limits)
    return subject, f"{told} (truly {truth})"


def _join_claims(claims: set[tuple[str, str]]) -> str:
    """Return one note for some claims. It gives their numbers only if these are the same in all sessions."""
    subjects = {subject for subject, _ in claims}
    if len(subjects) < len(claims):
        return "claims a false limit"
    return "claims " + ", ".join(f"{subject} {numbers}" for subject, numbers in sorted(claims, reverse=True))


def _label_offers(model: "Negotiation") -> dict[Table, str]:
    """Return the latest prices of each open or failed session, if a price is the only issue and there is room."""
    issues = model.tables[0].space.issues
    is_one_number = len(issues) == 1 and not isinstance(issues[0].value(0), str | bool)
    has_room = model.network.n <= PARTIES and len(model.tables) <= TERMS
    if not is_one_number or not has_room or isinstance(model.scenario.domain, Pie):
        return {}
    return {
        table: _describe_offers(model, table)
        for table in model.tables
        if len(table) > 0 and not is_signed(table) and table.ending is not Ending.OUTBID
    }


def _describe_offers(model: "Negotiation", table: Table) -> str:
    prefix = "" if table.ending is None else "last "
    if is_mediated(table):
        return f"{prefix}proposal {_write_price(table, table.heard[0][-1])}"
    prices = {seat: _write_price(table, offers[-1]) for seat, offers in enumerate(table.mine) if offers}
    if isinstance(model.scenario.domain, Trade):
        return "\n".join(f"{prefix}{_QUOTES[seat]} {price}" for seat, price in prices.items())
    return prefix + " vs ".join(prices.values())


def _write_price(table: Table, outcome: int) -> str:
    (price,) = table.space.outcome(outcome).values()
    return number(price, short=True)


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
    if isinstance(model.scenario.domain, Trade) and len(model.tables) > _MAX_SESSIONS_WITH_LONG_PRICES:
        return f"at {_write_price(table, table.deal.outcome)}"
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
