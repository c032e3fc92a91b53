"""What the diagrams of deals on a network share: the parties, their links, and the terms on the links."""

from collections.abc import Mapping
from itertools import cycle
from typing import Any

import numpy as np

from ...labels import shortened
from ...styles.style import BLUE, GREY, VERMILION
from .plots import NAMED, Axis, Kind, Mark, Plot, choose_link_size, mark_traitors, name_in_role, ways
lazy from ....models.catalogue.market import Market
lazy from ....models.catalogue.matching import Matching
lazy from ....models.catalogue.negotiation import Negotiation

__all__ = [
    "KINDS",
    "PARTIES",
    "TERMS",
    "UNUSED",
    "find_acceptable_outcomes",
    "has_sessions_on_links",
    "is_small",
    "on_network",
]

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


def is_small(model: Market | Matching | Negotiation) -> bool:
    """Return whether the deals on the network of a model can be drawn."""
    return bool(model.network.n <= _NODES and model.network.m <= _EDGES)


def has_sessions_on_links(model: Negotiation) -> bool:
    """Return whether a negotiation of more than two parties has its sessions on links."""
    return model.network.n > 2 and all(len(table.nodes) == 2 for table in model.tables)


def find_acceptable_outcomes(profiles: Any) -> Any:
    """Return whether each outcome is at least as good as no deal for all these parties."""
    return np.all([profile.utilities >= profile.reservation - 1e-9 for profile in profiles], axis=0)


def on_network(
    model: Market | Matching | Negotiation,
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
    if names and below:
        names = [f"{name}\n{text}" if text else name for name, text in zip(names, below, strict=True)]
    for role, shape in zip(sorted({*roles.tolist()}), cycle(_SHAPES)):
        nodes = np.flatnonzero(roles == role).tolist()
        own = [names[node] for node in nodes if names]
        marks.append(Mark(shape, role.capitalize(), GREY, where[nodes], own, size, "around"))
    marks += [
        *_mark_lies(model, where, size, notes),
        Mark("text", "", "", [place for place, _ in terms], [text for _, text in terms], side="on"),
    ]
    x, y = Axis.around("", where[:, 0], 0.16, 0.16), Axis.around("", where[:, 1], 0.1)
    return Plot(title, x, y, marks, nodes=where)


def _mark_lies(
    model: Market | Matching | Negotiation, where: Any, size: float, notes: Mapping[int, str]
) -> list[Mark]:
    """Return the rings of the traitors. Those with the same note share one entry in the key."""
    liars_by_note: dict[str, list[int]] = {}
    for node, note in sorted(notes.items()):
        liars_by_note.setdefault(note, []).append(node)
    if len(liars_by_note) > _LIARS:
        return [mark_traitors(where[model.traitors], size)]

    others = [node for node in model.traitors.tolist() if node not in notes]
    marks = [mark_traitors(where[others], size)]
    for note, nodes in liars_by_note.items():
        if len(nodes) == len(model.traitors):
            who = "Traitor"
        elif len(nodes) == 1:
            who = name_in_role(model, nodes[0])
        else:
            labels = ", ".join(model.label(node) for node in nodes)
            who = f"Each of {shortened(labels, 20)}"
        marks.append(mark_traitors(where[nodes], size, f"{who} {note}"))
    return marks
