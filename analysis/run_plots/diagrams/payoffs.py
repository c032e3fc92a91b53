"""Payoffs: what the members of a treaty and the other countries earn, and the number of members over time."""

from typing import TYPE_CHECKING, Any

from ...labels import plural
from ...styles.style import BLUE, GREEN, GREY, ORANGE
from . import diagram
from .plots import Mark, Plot, rows
from .shares import by_step, course

if TYPE_CHECKING:
    from ....models.catalogue.coalition import Coalition

__all__ = ["payoffs"]


@diagram("Payoffs", model="coalition", place=0, main=True)
def payoffs(model: "Coalition") -> list[Plot]:
    """Bars show what each country earns now. Marks show what it earns if no country cooperates, and if all do."""
    columns = model.party_columns()
    inside = columns["member"]
    sizes = [len(members) for members in model.memberships]
    compared: Any = [
        ("diamond", "No cooperation", ORANGE, columns["payoff_alone"]),
        ("diamond", "Full cooperation", GREEN, columns["payoff_full"]),
    ]
    title = f"Step {model.clock}: the treaty has {plural(sizes[-1], 'member')} among {len(inside)} countries"
    kinds = {"Member": (BLUE, inside), "Outside": (GREY, ~inside)}
    notes = {node: ", in" if member else ", out" for node, member in enumerate(inside.tolist())}
    bars = rows(title, "Payoff", model, columns["payoff"], kinds, compared, role="country", notes=notes)

    marks = [Mark("line", "", BLUE, by_step(sizes)), Mark("dot", "", BLUE, [(model.clock, sizes[-1])])]
    story = "Some countries still want to join or leave" if model.movers else "Nobody wants to join or leave"
    return [bars, course(story, "Members", marks, model.clock, 0, len(inside), counts=True)]
