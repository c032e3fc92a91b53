"""What the diagrams of deals on a network share: the parties, their links, and the terms on the links."""

from itertools import cycle
from typing import TYPE_CHECKING, Any

import numpy as np

from ...labels import shortened
from ...styles.style import BLUE, GREY, VERMILION
from .plots import NAMED, Axis, Kind, Mark, Plot, choose_link_size, mark_traitors, name_in_role, ways

if TYPE_CHECKING:
    from ....models.catalogue.market import Market
    from ....models.catalogue.matching import Matching
    from ....models.catalogue.negotiation import Negotiation

__all__ = ["KINDS", "PARTIES", "TERMS", "UNUSED", "has_sessions_on_links", "is_small", "on_network"]

_NODES, _EDGES = 500, 3_000  # largest network that is drawn
TERMS = 40  # largest number of lines for the terms of all deals
_LIARS = 3  # largest number of lies in the key
PARTIES = 20  # largest number of parties between which terms fit
_SHAPES: tuple[Kind, ...] = ("dot", "square", "triangle", "diamond")  # of the roles
_LINKS: dict[str, Any] = {
    "Open": ("line", GREY, 0.6),
    "No deal": ("dotted", GREY, 0.8),
    "Outbid": ("dashed", GREY, 0.6),
    "Broken deal": ("dashed", VERMILION, 1.6),
    "Deal": ("line", BLUE, 1.6),
}
UNUSED = "Link without a deal"
KINDS = {None: "Open", "agreed": "Deal", "breached": "Broken deal", "outbid": "Outbid"}


def is_small(model: "Market | Matching | Negotiation") -> bool:
    """Return whether the deals on the network of a model can be drawn."""
    return bool(model.network.n <= _NODES and model.network.m <= _EDGES)


def has_sessions_on_links(model: "Negotiation") -> bool:
    """Return whether a negotiation of more than two parties has its sessions on links."""
    return model.network.n > 2 and all(len(table.nodes) == 2 for table in model.tables)


def on_network(
    model: "Market | Matching | Negotiation",
    title: str,
    where: Any,
    ends: Any,
    kinds: list[str],
    terms: Any,
    notes: Any,
    below: Any = None,
) -> Plot:
    """Return parties at `where`, links with `ends` and `kinds`, `notes` on liars, and texts `below` the names."""
    n = len(where)
    size = float(np.clip(6 / np.sqrt(n), 0.4, 1.4))
    lines = ways(where[ends[:, 0]], where[ends[:, 1]])
    link_kinds = np.array(kinds, dtype=str)
    marks = [Mark("line", UNUSED, GREY, lines[link_kinds == UNUSED], size=choose_link_size(len(ends)))]
    marks += [
        Mark(line, kind, colour, lines[link_kinds == kind], size=width * min(size, 1))
        for kind, (line, colour, width) in _LINKS.items()
    ]
    roles = np.array(model.node_roles or [""] * n)
    names = [shortened(model.label(node), 16) for node in range(n) if n <= NAMED]
    names = [f"{name}\n{text}" for name, text in zip(names, below, strict=True)] if below else names
    for role, shape in zip(sorted({*roles.tolist()}), cycle(_SHAPES)):
        nodes = np.flatnonzero(roles == role).tolist()
        own = [names[node] for node in nodes if names]
        marks.append(Mark(shape, role.capitalize(), GREY, where[nodes], own, size, "around"))
    marks += [
        mark_traitors(where[model.traitors], size),
        Mark("text", "", "", [place for place, _ in terms], [text for _, text in terms], side="on"),
    ]
    if len(notes) <= _LIARS:
        for node, note in notes.items():
            marks.append(mark_traitors(where[node], size, f"{name_in_role(model, node)} {note}"))
    x, y = Axis.around("", where[:, 0], 0.16, 0.16), Axis.around("", where[:, 1], 0.1)
    return Plot(title, x, y, marks, nodes=where)
