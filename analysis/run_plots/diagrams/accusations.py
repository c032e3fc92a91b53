"""Accusations: who has accused whom in a market with a reputation, and who is banned."""

from typing import Any, NamedTuple, TypeGuard

import numpy as np

from ...labels import party_name, plural, shortened
from ...styles.node_link import layout
from ...styles.style import BLACK, BLUE, GREY, VERMILION
from . import diagram
from .plots import NAMED, Axis, Mark, Plot, choose_link_size, ways
lazy from ....models.catalogue.market import Market

__all__ = ["accusations"]

TRUE, FALSE, IGNORED = "True accusation", "False accusation", "Not counted"
_LINE_STYLES: dict[str, Any] = {TRUE: ("line", BLUE), FALSE: ("dashed", VERMILION), IGNORED: ("dotted", GREY)}
_MAX_TRADERS_IN_BROWSER = 2_000
_MAX_TRADERS_IN_FIGURE = 500
_MAX_LINKS = 1_000  # more links would be a grey area, so none are drawn then


def _has_community(model: object) -> TypeGuard[Market]:
    """Return whether a model is a market with a reputation. Its `community` records the accusations and the bans."""
    return getattr(model, "community", None) is not None


def has_accusations(model: object) -> TypeGuard[Market]:
    """Return whether the traders of a model can accuse each other."""
    return _has_community(model) and model.scenario.reputation.takes_accusations


class Accusations(NamedTuple):
    """All accusations of a run so far, for pictures and pages. Parties are given as nodes.

    `arrows` has the pairs of an accuser and an accused party, for each kind of accusation that has occurred: `TRUE`,
    `FALSE`, or `IGNORED` if the rule did not count it. A repeated accusation has one pair. `banned` has the parties
    that are banned now. `story` is one sentence about the first ban of an honest trader, or else about the latest ban.
    It is empty without a ban.
    """

    arrows: dict[str, list[tuple[int, int]]]
    banned: list[int]
    story: str

    @classmethod
    def of(cls, model: Market) -> Accusations:
        """Return the accusations of a market with a reputation. The run may still be in progress."""
        assert model.community is not None
        arrows: dict[str, set[tuple[int, int]]] = {TRUE: set(), FALSE: set(), IGNORED: set()}
        for accusation in model.community.accusations:
            kind = IGNORED
            if accusation.counted:
                kind = TRUE if accusation.is_true else FALSE
            arrows[kind].add((accusation.accuser, accusation.accused))
        # A pair with a counted accusation gets no second arrow for an ignored one.
        arrows[IGNORED] -= arrows[TRUE] | arrows[FALSE]

        drawn = {kind: sorted(pairs) for kind, pairs in arrows.items() if pairs}
        return cls(drawn, sorted(model.community.banned), _describe_ban(model))


def _describe_ban(model: Market) -> str:
    """Return a sentence about the first ban of an honest trader, or else about the latest ban."""
    traitors = set(model.traitors.tolist())
    assert model.community is not None
    bans = model.community.bans
    if not bans:
        return ""
    ban = next((ban for ban in bans if ban.accused not in traitors), bans[-1])
    who = "a traitor" if ban.accused in traitors else "an honest trader"
    # A ban holds for one trader, its listener, or for everybody if the listener is None.
    by = "" if ban.listener is None else f" by {party_name(model.label(ban.listener))}"
    return f"In period {ban.period}, {who}, {party_name(model.label(ban.accused))}, was banned{by}."


def _can_draw_accusations(model: object, max_traders: int) -> bool:
    """Return whether the traders of a model can accuse each other, and there are at most `max_traders` of them."""
    return has_accusations(model) and model.network.n <= max_traders


@diagram(
    "Accusations",
    features=("network",),
    fits=lambda model: _can_draw_accusations(model, _MAX_TRADERS_IN_BROWSER),
    place=0,
    main=lambda model: _can_draw_accusations(model, _MAX_TRADERS_IN_FIGURE),
)
def accusations(model: Market) -> Plot:
    """Arrows lead from accusers to the accused, for all periods so far. Other traders cannot see which are false."""
    summary = Accusations.of(model)
    network = model.network
    is_buyer = model.session.buys
    positions = layout(network)
    # Nodes get smaller as the network grows. Sizes are multiples of the usual size of a symbol.
    node_size = float(np.clip(8 / np.sqrt(network.n), 0.4, 1.9))
    labels = np.array([shortened(model.label(node), 16) for node in range(network.n)])

    sources = targets = np.empty(0, dtype=int)
    if network.m <= _MAX_LINKS:
        sources, targets, _ = network.edge_list
    # `ways` joins separate segments into the points of one line.
    links = ways(positions[sources], positions[targets])
    marks = [Mark("line", "", GREY, links, size=choose_link_size(network.m))]
    for kind, pairs in summary.arrows.items():
        line_style, colour = _LINE_STYLES[kind]
        accusers, accused = np.transpose(pairs)
        arrows = ways(positions[accusers], positions[accused])
        marks.append(Mark(line_style, kind, colour, arrows, size=0.8, arrows_to=node_size))

    # The last entry of a role selects its nodes, as a mask or as their numbers.
    roles: Any = (
        ("dot", "Buyer", "#b8b8b8", is_buyer),
        ("square", "Seller", "#b8b8b8", ~is_buyer),
        ("ring", "Traitor", VERMILION, model.traitors),
        ("cross", "Banned", BLACK, summary.banned),
    )
    for symbol, name, colour, nodes in roles:
        # In a small network, names stand next to the nodes. Otherwise, only the browser shows them, as tooltips.
        shows_names = network.n <= NAMED and name in ("Buyer", "Seller")
        side: Any = "around" if shows_names else "tooltip"
        symbol_size = node_size * (0.6 if symbol == "cross" else 1)
        texts = labels[nodes].tolist()
        marks.append(Mark(symbol, name, colour, positions[nodes], texts, size=symbol_size, side=side))

    title = f"Period {model.clock}: {plural(len(summary.banned), 'banned trader')}"
    x, y = (Axis.around("", positions[:, axis], below=0.1) for axis in (0, 1))
    return Plot(title, x, y, marks, nodes=positions)
