"""Votes: who gains from a treaty, who votes for it, and who has ratified it."""

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any

import numpy as np

from ....models.messages.simulation import Choice
from ...labels import plural
from ...styles.style import BLUE, GREEN, GREY, VERMILION
from . import diagram
from .plots import NAMED, Axis, Mark, Plot, names_of, some
from .traced_run import ensure_trace

if TYPE_CHECKING:
    from ....models.catalogue.treaty import Treaty

__all__ = ["votes"]

_ROWS = 100


@diagram("Votes", model="treaty", place=0, main=True)
def votes(model: "Treaty") -> Plot:
    """Rows are countries: what they gain from the draft, how they vote, and what they have ratified."""
    model = ensure_trace(model)
    setup = model.party_setup
    honest = set(model.honest)
    n = model.network.n
    names = dict(enumerate(map(str, setup.drafts)))  # draft 0 is the proposer's first choice
    yes, other, no = f"For deal {names[0]}", "For another deal", "Against, or nothing yet"
    colours = {yes: BLUE, other: GREEN, no: GREY, "Traitor": VERMILION}
    cells: dict[str, list[tuple[tuple[int, int], str]]] = {kind: [] for kind in colours}
    shown = some(n, _ROWS).tolist()
    sent = _sent(model)

    def cell(drafts: Sequence[Any]) -> tuple[str, str]:
        if not drafts:
            return no, "none"
        text = ", ".join(dict.fromkeys(names.get(draft, "invented") for draft in drafts))
        return yes if 0 in drafts else other, text or "none"

    for row, node in enumerate(shown):
        gain = float(setup.surplus[0][node])
        voted = model.drafts_of(node) if node in honest else sent.get(node, [])
        ratified = [decision.value for decision in model.simulation.decisions[node][:1]]
        columns = [(yes if gain >= 0 else no, f"{gain:+.2f}"), cell(voted), cell(ratified)]
        for column, (kind, text) in enumerate(columns):  # a traitor's gain is true, whatever it says
            cells[kind if node in honest or not column else "Traitor"].append(((column, row), text))

    is_named = n <= NAMED
    size = float(np.clip(20 / n, 0.6, 1.4))
    marks = []
    for kind, entries in cells.items():
        points = [point for point, _ in entries]
        texts = [text for _, text in entries] if is_named else []
        marks.append(Mark("dot", kind, colours[kind], points, texts, side="right", size=size))

    heads = Axis("", -0.15, 2.7, [f"Gain from\ndeal {names[0]}", "Votes\nfor deal", "Has\nratified"])
    rows = Axis("", names=names_of(model, shown, "country"))
    if not is_named:
        countries = f"{n} countries"
        if len(shown) < n:
            countries = f"{len(shown)} of {countries}"
        rows = Axis(countries, names=[""] * len(shown))

    deals = model.deals
    result = f"{sum(len(deal.parties) for deal in deals)} of {len(honest)} honest countries ratify"
    if len(deals) > 1:
        result = f"{len(deals)} different treaties are ratified"
    title = (
        f"Step {model.clock}: {result}; {setup.approving(0)} approve, {plural(setup.needed, 'vote')} needed"
    )
    return Plot(title, heads, rows, marks)


def _sent(model: "Treaty") -> dict[int, list[Any]]:
    """Return the drafts in the votes of each traitor that have arrived. Its state does not show what it has sent."""
    drafts: dict[int, list[Any]] = {node: [] for node in model.traitors.tolist()}
    if not drafts:
        return drafts

    for event in model.simulation.trace or ():
        if isinstance(event, Choice) and event.sender in drafts:
            # traitors wrap their messages to each other
            message: Any = getattr(event.what, "message", event.what)
            if getattr(message, "is_vote", False):
                drafts[event.sender].append(message.about)
    return drafts
