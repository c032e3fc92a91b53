"""The offers in a negotiation session. The axes are the utilities of the first two parties."""

from typing import Any

import numpy as np

from ....models.bargaining.session import Table
from ...labels import party_name, shortened
from ...styles.style import GREY
from ...subjects.negotiation import SOLUTIONS, OfferSpace, bids
from . import diagram
from .offers import MEDIATOR, YELLOW, colours_of
from .plots import Axis, Mark, Plot, some, ways
from .session_labels import write_terms
lazy from ....models.catalogue.negotiation import Negotiation

__all__ = ["offer_space"]

_OUTCOMES, _OFFERS = 2_000, 200  # largest number of outcomes, and of offers from each party, that are drawn
_KINDS: dict[str, Any] = {"s": "square", "D": "diamond", "^": "triangle", "o": "dot"}  # by marker


def _fits(model: Negotiation) -> bool:
    return isinstance(next(iter(getattr(model, "tables", ())), None), Table)


@diagram("Offer space", features=("deals",), fits=_fits, place=5)
def offer_space(model: Negotiation) -> Plot:
    """Each offer's utilities for two parties, with all outcomes, the Pareto frontier and bargaining solutions."""
    table, space = model.tables[0], OfferSpace.of(model.tables[0])
    names = {seat: shortened(party_name(model.label(node)), 20) for seat, node in enumerate(table.nodes)}
    x, y = (
        Axis.around(f"Utility of {names[at]}", np.r_[space.outcomes[:, at], space.no_deal[at]])
        for at in (0, 1)
    )
    digits, (first, second) = 4 - int(np.floor(np.log10(np.abs(space.outcomes).max() or 1))), space.no_deal
    outcomes = space.outcomes.round(digits)
    frontier = space.frontier[some(len(space.frontier), _OFFERS)].round(digits)
    shown_outcomes = outcomes[some(len(outcomes), _OUTCOMES)]
    no_deal_lines = ways([(first, y.low), (x.low, second)], [(first, y.high), (x.high, second)])
    marks = [
        Mark("dot", "All outcomes", "#9a9a9a59", shown_outcomes, (), 0.3, "tooltip"),
        Mark("line", "Frontier", GREY, frontier if space.is_curve else [], size=0.75),
        Mark("dot", "Frontier", GREY, frontier, (), 0.5, "tooltip"),
        Mark("dotted", "No deal", GREY, no_deal_lines),
    ]
    colours = colours_of(model, table)
    for seat, name in (names | {MEDIATOR: "the mediator"}).items():
        made = bids(table, seat)
        shown = some(len(made.rounds), _OFFERS)
        offered, rounds = made.outcomes[shown].tolist(), made.rounds[shown].tolist()
        texts = [_text(name, at, table, outcome) for at, outcome in zip(rounds, offered, strict=True)]
        path = Mark("line", f"Offers of {name}", colours[seat], outcomes[offered], texts, 0.6, "tooltip")
        marks += [path, path._replace(kind="dot", steps=[at + 1 for at in rounds])]
    for solution, point in space.solutions.items():
        name, colour, marker = SOLUTIONS[solution]
        marks.append(Mark(_KINDS[marker], name, "#00000000", point, [name], 1.3, "tooltip", edge=colour))
    if (deal := table.deal) and deal.outcome is not None:
        text = _text(deal.ending.value.capitalize(), deal.round, table, deal.outcome)
        point = outcomes[deal.outcome]
        marks.append(Mark("star", "Deal", YELLOW, point, [text], 1, "tooltip", steps=[deal.round + 1]))
    is_part = len(table.nodes) > 2 or len(model.tables) > 1
    title = f"Session 1 of {len(model.tables)}, 2 of {len(table.nodes)} parties" if is_part else ""
    return Plot(title, x, y, marks)


def _text(subject: str, when: int, table: Table, outcome: int) -> str:
    """Return the tooltip of an outcome. `when` counts from 0, and the text from 1."""
    return f"{subject} in round {when + 1}:\n{shortened(write_terms(table.space, outcome), 160)}"
