"""Payoffs: what the members of a treaty and the other countries earn, and the number of members over time."""

from typing import Any

from ...labels import plural
from ...styles.style import BLUE, GREEN, GREY, ORANGE
from . import diagram
from .plots import Mark, Plot, rows
from .shares import by_step, course
lazy from ....models.catalogue.coalition import Coalition

__all__ = ["payoffs"]


@diagram("Payoffs", model="coalition", place=0, main=True)
def payoffs(model: Coalition) -> list[Plot]:
    """Bars show what each country earns now. Marks show what it earns if no country cooperates, and if all do."""
    columns = model.party_columns()
    is_member = columns["member"]
    member_counts = [len(members) for members in model.memberships]
    benchmarks: Any = [  # the symbol, the name in the legend, the colour, and a value for each country
        ("diamond", "No cooperation", ORANGE, columns["payoff_alone"]),
        ("diamond", "Full cooperation", GREEN, columns["payoff_full"]),
    ]
    title = f"Step {model.clock}: the treaty has {plural(member_counts[-1], 'member')} among {len(is_member)} countries"
    bar_groups = {"Member": (BLUE, is_member), "Outside": (GREY, ~is_member)}
    notes = {node: ", in" if member else ", out" for node, member in enumerate(is_member.tolist())}
    # `rows` makes a panel with a bar for each country. The notes follow the numbers at the bars.
    bars = rows(
        title, "Payoff", model, columns["payoff"], bar_groups, benchmarks, role="country", notes=notes
    )

    marks = [
        Mark("line", "", BLUE, by_step(member_counts)),
        Mark("dot", "", BLUE, [(model.clock, member_counts[-1])]),
    ]
    course_title = (
        "Some countries still want to join or leave" if model.movers else "Nobody wants to join or leave"
    )
    # The second panel runs over the steps, and its vertical axis reaches from 0 to the number of countries.
    y_limits = (0, len(is_member))
    return [bars, course(course_title, "Members", marks, model.clock, *y_limits, counts=True)]
