"""Accusations: who has accused whom in a market with a reputation, and who is banned."""

from typing import TYPE_CHECKING, Any, NamedTuple, TypeGuard

import numpy as np

from ...labels import party_name, plural, shortened
from ...styles.node_link import layout
from ...styles.style import BLACK, BLUE, GREY, VERMILION
from . import diagram
from .plots import NAMED, Axis, Mark, Plot, choose_link_size, ways

if TYPE_CHECKING:
    from ....models.catalogue.market import Market

__all__ = ["accusations"]

TRUE, FALSE, IGNORED = "True accusation", "False accusation", "Not counted"
_LINES: dict[str, Any] = {TRUE: ("line", BLUE), FALSE: ("dashed", VERMILION), IGNORED: ("dotted", GREY)}
_IN_BROWSER, _IN_FIGURE = 2_000, 500  # largest numbers of traders
_LINKS = 1_000  # largest number of links; more would be a grey area


def _has_community(model: object) -> "TypeGuard[Market]":
    return getattr(model, "community", None) is not None


def has_accusations(model: object) -> "TypeGuard[Market]":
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
    def of(cls, model: "Market") -> "Accusations":
        """Return the accusations of a market with a reputation. The run may still be in progress."""
        assert model.community is not None
        made = model.community.accusations
        counted = {(each.accuser, each.accused) for each in made if each.counted}
        arrows = {
            TRUE: {(each.accuser, each.accused) for each in made if each.counted and each.is_true},
            FALSE: {(each.accuser, each.accused) for each in made if each.counted and not each.is_true},
            IGNORED: {(each.accuser, each.accused) for each in made} - counted,
        }
        drawn = {kind: sorted(pairs) for kind, pairs in arrows.items() if pairs}
        return cls(drawn, sorted(model.community.banned), _story(model))


def _story(model: "Market") -> str:
    traitors = set(model.traitors.tolist())
    assert model.community is not None
    bans = model.community.bans
    if not bans:
        return ""
    ban = next((each for each in bans if each.accused not in traitors), bans[-1])
    who = "a traitor" if ban.accused in traitors else "an honest trader"
    by = "" if ban.listener is None else f" by {party_name(model.label(ban.listener))}"
    return f"In period {ban.period}, {who}, {party_name(model.label(ban.accused))}, was banned{by}."


@diagram(
    "Accusations",
    features=("network",),
    fits=lambda model: has_accusations(model) and model.network.n <= _IN_BROWSER,
    place=0,
    main=lambda model: has_accusations(model) and model.network.n <= _IN_FIGURE,
)
def accusations(model: "Market") -> Plot:
    """Arrows lead from accusers to the accused, for all periods so far. Other traders cannot see which are false."""
    made, network, buys = Accusations.of(model), model.network, model.session.buys
    where, size = layout(network), float(np.clip(8 / np.sqrt(network.n), 0.4, 1.9))
    names = np.array([shortened(model.label(node), 16) for node in range(network.n)])
    sources = targets = np.empty(0, dtype=int)
    if network.m <= _LINKS:
        sources, targets = network.edge_list[:2]
    marks = [Mark("line", "", GREY, ways(where[sources], where[targets]), size=choose_link_size(network.m))]
    for kind, pairs in made.arrows.items():
        marks.append(
            Mark(
                _LINES[kind][0],
                kind,
                _LINES[kind][1],
                ways(*where[np.transpose(pairs)]),
                size=0.8,
                arrows_to=size,
            )
        )
    roles: Any = (
        ("dot", "Buyer", "#b8b8b8", buys),
        ("square", "Seller", "#b8b8b8", ~buys),
        ("ring", "Traitor", VERMILION, model.traitors),
        ("cross", "Banned", BLACK, made.banned),
    )
    for kind, name, colour, nodes in roles:
        side: Any = "around" if network.n <= NAMED and kind in ("dot", "square") else "tooltip"
        marks.append(
            Mark(
                kind,
                name,
                colour,
                where[nodes],
                names[nodes].tolist(),
                size * (0.6 if kind == "cross" else 1),
                side,
            )
        )
    title = f"Period {model.clock}: {plural(len(made.banned), 'banned trader')}"
    return Plot(
        title, Axis.around("", where[:, 0], 0.1), Axis.around("", where[:, 1], 0.1), marks, nodes=where
    )
