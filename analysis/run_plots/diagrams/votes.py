"""Votes: who gains from a treaty, who votes for it, and who has ratified it."""

from collections.abc import Sequence
from typing import Any

import numpy as np

from ....models.messages.simulation import Choice
from ...labels import plural
from ...styles.style import BLUE, GREEN, GREY, VERMILION
from . import diagram
from .plots import NAMED, Axis, Mark, Plot, names_of, some
from .traced_run import Trace, read_trace
lazy from ....models.catalogue.treaty import Treaty

__all__ = ["votes"]

_MAX_ROWS = 100


@diagram("Votes", model="treaty", place=0, main=True)
def votes(model: Treaty) -> Plot:
    """Rows are countries: what they gain from the draft, how they vote, and what they have ratified."""
    trace = read_trace(model)
    setup = model.party_setup
    honest = set(model.honest)
    n = model.network.n
    draft_names = dict(enumerate(map(str, setup.drafts)))  # draft 0 is the proposer's first choice

    # Each cell of the table has a kind, which is its text in the legend and decides its colour.
    for_first_draft = f"For deal {draft_names[0]}"
    for_other_draft = "For another deal"
    against = "Against, or nothing yet"
    colours = {for_first_draft: BLUE, for_other_draft: GREEN, against: GREY, "Traitor": VERMILION}
    # the point (column, row) and the text of each cell, by kind
    cells: dict[str, list[tuple[tuple[int, int], str]]] = {kind: [] for kind in colours}
    shown = some(n, _MAX_ROWS).tolist()  # evenly spaced nodes
    traitor_votes = _read_traitor_votes(model, trace)

    def describe_cell(drafts: Sequence[Any]) -> tuple[str, str]:
        """Return the kind and the text of a cell that shows some drafts."""
        if not drafts:
            return against, "none"
        distinct_names = dict.fromkeys(draft_names.get(draft, "invented") for draft in drafts)
        text = ", ".join(distinct_names)
        kind = for_first_draft if 0 in drafts else for_other_draft
        return kind, text or "none"

    for row, node in enumerate(shown):
        gain = float(setup.surplus[0][node])  # from draft 0
        gain_kind = for_first_draft if gain >= 0 else against
        voted = model.drafts_of(node) if node in honest else traitor_votes.get(node, [])
        # The first decision of a country, if it has made one, is the draft that it has ratified.
        ratified = [decision.value for decision in model.simulation.decisions[node][:1]]
        columns = [(gain_kind, f"{gain:+.2f}"), describe_cell(voted), describe_cell(ratified)]
        for column, (kind, text) in enumerate(columns):
            # the first column keeps its colour, because a traitor's gain is true, whatever it says
            is_traitor_cell = node not in honest and column > 0
            cells["Traitor" if is_traitor_cell else kind].append(((column, row), text))

    has_labels = n <= NAMED  # with more countries, the rows have no names and the cells no texts
    dot_size = float(np.clip(20 / n, 0.6, 1.4))
    marks = []
    for kind, entries in cells.items():
        points = [point for point, _ in entries]
        texts = [text for _, text in entries] if has_labels else []
        marks.append(Mark("dot", kind, colours[kind], points, texts, side="right", size=dot_size))

    headings = [f"Gain from\ndeal {draft_names[0]}", "Votes\nfor deal", "Has\nratified"]
    # The columns are at 0, 1 and 2, and their texts need room on the right.
    x_axis = Axis("", low=-0.15, high=2.7, names=headings)
    y_axis = Axis("", names=names_of(model, shown, "country"))
    if not has_labels:
        countries = f"{n} countries"
        if len(shown) < n:
            countries = f"{len(shown)} of {countries}"
        y_axis = Axis(countries, names=[""] * len(shown))

    title = "\n".join([_compose_title(model), *trace.describe_omission()])
    return Plot(title, x_axis, y_axis, marks)


def _compose_title(model: Treaty) -> str:
    """Return how many countries have ratified, how many approve of draft 0, and how many votes are needed."""
    setup = model.party_setup
    deals = model.deals
    summary = f"{sum(len(deal.parties) for deal in deals)} of {len(model.honest)} honest countries ratify"
    if len(deals) > 1:
        summary = f"{len(deals)} different treaties are ratified"
    needed = plural(setup.needed, "vote")
    return f"Step {model.clock}: {summary}; {setup.approving(0)} approve, {needed} needed"


def _read_traitor_votes(model: Treaty, trace: Trace) -> dict[int, list[Any]]:
    """Return the drafts that each traitor has voted for, in the messages that have arrived.

    They are read from the trace, because the state of a traitor does not show what it has sent.
    """
    drafts: dict[int, list[Any]] = {node: [] for node in model.traitors.tolist()}
    if not drafts:
        return drafts

    for event in trace.choices:
        if isinstance(event, Choice) and event.sender in drafts:
            # `what` is the message that arrives. Between traitors, it is a wrapper with the attribute `message`.
            message: Any = getattr(event.what, "message", event.what)
            if getattr(message, "is_vote", False):
                drafts[event.sender].append(message.about)
    return drafts
