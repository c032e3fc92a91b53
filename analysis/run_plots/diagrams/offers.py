"""Offers: how the offers in one session approach each other, with the limits, the zone of agreement and the deal.

With one issue, offers and limits are values of this issue. With several issues, a limit is no value of an issue. The
first panel then shows what the first party gains from the offers, and the second one shows their terms.
"""

from collections.abc import Iterable, Iterator
from itertools import cycle
from textwrap import fill
from typing import Any

import numpy as np

from ....agents.bargaining.profile import Profile
from ....models.bargaining.domains.pie import Pie
from ....models.bargaining.session import Table
from ....models.deals.deal import Ending
from ...labels import number, shortened
from ...styles.style import BLUE, GREEN, GREY, ORANGE, PURPLE, VERMILION
from . import diagram
from .dealings import find_acceptable_outcomes, has_sessions_on_links
from .plots import Axis, Mark, Plot, name_in_role, names_of, some
lazy from ....models.catalogue.negotiation import Negotiation

__all__ = ["offers"]

MEDIATOR = -1
"""The seat that marks a mediator's offers."""
YELLOW = "#F0E442"
"""The colour of a deal."""
_MAX_OFFERS = 120  # that are drawn for each party
_MAX_DOTS = 20  # if a party has made more offers, only its latest one gets a dot
_MAX_ISSUES = 8
_MAX_PARTIES_WITH_LIMITS = 4  # with more parties, no limits are drawn
_ENDINGS = {
    Ending.DEADLINE: "time is up",
    Ending.LEFT: "a party has left",
    Ending.BROKEN_OFF: "the talks broke off",
    Ending.STUCK: "the talks are stuck",
}


def colours_of(model: Negotiation, table: Table) -> dict[int, str]:
    """Return the colour of each seat. Only traitors are vermilion."""
    other_colours = cycle((BLUE, ORANGE, PURPLE, "#56B4E9"))
    colours = {}
    for seat, node in enumerate(table.nodes):
        colours[seat] = VERMILION if node in model.traitors else next(other_colours)

    liars = [seat for seat in colours if colours[seat] == VERMILION]
    # Each seat needs its own colour, so only the first traitor stays vermilion. The names mark the others as traitors.
    for seat in liars[1:]:
        colours[seat] = next(other_colours)
    return {**colours, MEDIATOR: GREY}


def _fits(model: Negotiation) -> bool:
    return not has_sessions_on_links(model)


@diagram("Offers and limits", model="negotiation", fits=_fits, place=0, main=True)
def offers(model: Negotiation) -> list[Plot]:
    """Lines are offers. A party prefers no deal to anything beyond its limit, so a deal must be in the green zone."""
    table: Table = model.tables[0]  # a negotiating table, at which each party has a seat
    names = _name_seats(model, table)
    colours = colours_of(model, table)
    offers_by_seat = _split_offers_by_seat(table, names)

    # `scale` has the height of each outcome on the vertical axis.
    issue = table.space.issues[0]
    is_one_number = len(table.space.issues) == 1 and not isinstance(issue.value(0), str | bool)
    if is_one_number:
        scale = issue.quantities
        axis_name = issue.name.capitalize()
        if isinstance(model.scenario.domain, Pie):
            axis_name = f"Share of {names[0]}"
    else:
        profile = table.bargain.profiles[0]
        scale = profile.utilities - profile.reservation
        axis_name = f"Gain of {names[0]}"
        if profile.discount < 1:
            axis_name += " before discounting"

    # For each party, `party_scales` has the value of each outcome from its own side. A price is the same for all.
    party_scales = [scale] * len(table.seats)
    if not is_one_number:
        party_scales = [profile.utilities - profile.reservation for profile in table.bargain.profiles]
    elif isinstance(model.scenario.domain, Pie):  # the second party gets the rest of the pie
        party_scales[1] = model.scenario.domain.size - scale

    step_range = _choose_step_range(model, table)
    marks = [
        *_mark_zone(table, party_scales[0], step_range, is_one_number=is_one_number),
        *_mark_limits(table, party_scales, step_range, names, colours),
    ]

    for seat, offered in offers_by_seat.items():
        drawn_rows = some(len(offered), _MAX_OFFERS)  # evenly spaced, with the first and the last offer
        rounds, outcomes = offered[drawn_rows].T
        points = np.column_stack([rounds + 1, scale[outcomes]])  # round 0 takes place in step 1
        dots = points if len(offered) <= _MAX_DOTS else points[-1:]
        marks.append(Mark("line", f"Offers of {names[seat]}", colours[seat], points))
        marks.append(Mark("dot", "", colours[seat], dots, size=0.7))

    detail = ""
    if table.deal and table.deal.outcome is not None:
        value = float(scale[table.deal.outcome])
        marks.append(_mark_deal(table, [(table.deal.round + 1, value)]))
        detail = f" at {number(value, short=True)}" if is_one_number else ""
    elif not find_acceptable_outcomes(table.bargain.profiles).any():
        detail = ". No offer could suit all"

    step_axis = Axis(model.step_noun.capitalize(), *step_range, counts=True)
    offers_plot = Plot(_describe_state(model, table, detail), step_axis, Axis.around(axis_name, scale), marks)
    if is_one_number:
        return [offers_plot]
    return [offers_plot, _plot_terms(table, offers_by_seat, names, colours)]


def _split_offers_by_seat(table: Table, seats: Iterable[int]) -> dict[int, Any]:
    """Return the offers of each seat as an array. Each row has a round and the number of an outcome."""
    rounds, offering_seats, outcomes = np.array([*table.offers], dtype=np.intp).reshape(-1, 3).T
    all_offers = np.column_stack([rounds, outcomes])
    return {seat: all_offers[offering_seats == seat] for seat in seats}


def _choose_step_range(model: Negotiation, table: Table) -> tuple[float, float]:
    """Return the ends of the horizontal axis. It reaches the deadline unless this is far away, and has a margin."""
    last_step = max(model.clock, 4)
    if table.deadline and table.deadline <= max(4 * last_step, 100):
        last_step = table.deadline
    return 0, 1.04 * last_step + 0.5


def _name_seats(model: Negotiation, table: Table) -> dict[int, str]:
    """Return the name of each seat. A buyer or a seller whose label is only its number is named by its side."""
    names = dict(enumerate(names_of(model, table.nodes))) | {MEDIATOR: "the mediator"}
    for seat, (node, profile) in enumerate(zip(table.nodes, table.profiles, strict=True)):
        if profile.name in ("buyer", "seller") and model.label(node) == f"{node}":
            names[seat] = names[seat].replace(name_in_role(model, node), profile.name)
    return names


def _describe_state(model: Negotiation, table: Table, detail: str) -> str:
    deal = table.deal
    if deal is None:
        return f"Step {model.clock}: no deal yet{detail}"
    if deal.outcome is None:
        reason = _ENDINGS.get(deal.ending, "a party gave no answer")
        return f"Step {deal.round + 1}: no deal, {reason}{detail}"
    story = f"Step {deal.round + 1}: a deal{detail}"
    if deal.ending is Ending.BREACHED:
        story += ", but a traitor breaks it"
    return story


def _mark_deal(table: Table, points: Any) -> Mark:
    if table.deal and table.deal.ending is Ending.BREACHED:
        return Mark("cross", "Broken deal", VERMILION, points, size=1.3)
    return Mark("star", "Deal", YELLOW, points)


def _mark_zone(
    table: Table, scale: Any, step_range: tuple[float, float], *, is_one_number: bool
) -> Iterator[Mark]:
    """Yield the bands of the zone of agreement in the latest round."""
    profiles = [table.in_round(profile, table.latest) for profile in table.bargain.profiles]
    is_in_zone = find_acceptable_outcomes(profiles)
    name = "Zone of agreement"
    reservations = [profile.reservation for profile in profiles]
    if reservations != table.bargain.disagreement.tolist():  # the zone has moved since the start
        name += f" at step {table.latest + 1}"
    if not is_in_zone.any():
        return

    bands = [scale[is_in_zone]]
    if is_one_number:  # the zone can have gaps, so each run of neighbouring values gets its own band
        order = np.argsort(scale)
        ranks = np.flatnonzero(is_in_zone[order])
        after_gaps = np.flatnonzero(np.diff(ranks) > 1) + 1
        bands = np.split(scale[order][ranks], after_gaps)
    left, right = step_range
    for band in bands:
        yield Mark("band", name, GREEN, [(left, band.min()), (right, band.max())])


def _mark_limits(
    table: Table, scales: Any, step_range: tuple[float, float], names: Any, colours: Any
) -> Iterator[Mark]:
    """Yield the true limit of each party, and the limit that a liar claims.

    For each party, `scales` has the value of each outcome from its own side. All lines are drawn on the scale of the
    first party, but the text about a lie gives the numbers on the liar's own scale.
    """
    if len(table.seats) > _MAX_PARTIES_WITH_LIMITS:
        return
    scale = scales[0]
    _, right = step_range
    # If deals lose value over time, a limit is a curve. Otherwise, its two ends are enough.
    steps = np.linspace(1, right, 40) if table.discounting == "deals" else np.array(step_range)
    for seat in table.seats:
        true_profile = table.bargain.profiles[seat]
        claimed_profile = table.profiles[seat]
        true_heights = _locate_limit(table, true_profile, scale, steps)
        claimed_heights = _locate_limit(table, claimed_profile, scale, steps)
        if np.isfinite(true_heights).any():
            name = f"Reservation value of {names[seat]}"
            yield Mark("dashed", name, colours[seat], np.column_stack([steps, true_heights]), size=0.7)

        is_lying = not np.array_equal(true_heights, claimed_heights, equal_nan=True)
        if is_lying and np.isfinite(claimed_heights[0]):
            claimed_points = np.column_stack([steps, claimed_heights])
            yield Mark("dotted", "Claimed reservation value", colours[seat], claimed_points)
            true_value = _locate_limit(table, true_profile, scales[seat], steps)[0]
            claimed_value = _locate_limit(table, claimed_profile, scales[seat], steps)[0]
            text = f"{names[seat]} claims {number(claimed_value, short=True)}"
            if scales[seat] is not scale:
                text += " for itself"
            if np.isfinite(true_value):
                text += f", truly {number(true_value, short=True)}"
            yield Mark("text", "", "", [(0.4 * right, claimed_heights[0])], [text], side="inside")


def _locate_limit(table: Table, profile: Profile, scale: Any, steps: Any) -> Any:
    """Return the height at which a deal is as good as no deal for a party, at each step; NaN if there is none.

    Such a height exists only if the party's utility rises or falls with the scale.
    """
    # Both arrays run from the party's worst outcome to its best one.
    heights = scale[profile.order][::-1]
    utilities = profile.ranked[::-1]
    # From one outcome to the next, the height moves by the sign -1, 0 or 1, and the utility by the sign 0 or 1.
    height_signs = np.sign(np.diff(heights).round(9))
    utility_signs = (np.diff(utilities).round(9) > 0).astype(int)
    is_monotonic = (height_signs == utility_signs).all() or (height_signs == -utility_signs).all()
    if not is_monotonic:
        return np.full(len(steps), np.nan)
    reservations = [table.in_round(profile, step - 1).reservation for step in steps]
    return np.interp(reservations, utilities, heights, left=np.nan, right=np.nan).round(9)


def _plot_terms(table: Table, offers_by_seat: Any, names: Any, colours: Any) -> Plot:
    """Return a row for each issue, from its first to its last value, with the latest offers and the deal."""
    issues = table.space.issues[:_MAX_ISSUES]
    shape = table.space.shape

    def locate(outcome: int) -> tuple[list[tuple[float, int]], list[str]]:
        """Return the point of an outcome in each row, and its value of each issue as a text."""
        levels = table.space.levels(outcome)[:_MAX_ISSUES]
        points = [(level / max(shape[row] - 1, 1), row) for row, level in enumerate(levels)]
        values = [issue.value(level) for issue, level in zip(issues, levels, strict=True)]
        return points, [shortened(number(value, short=True), 14) for value in values]

    # Each issue has a grey track from 0 to 1. A point of NaN interrupts the line between two tracks.
    tracks = [point for row in range(len(issues)) for point in ((0, row), (1, row), (np.nan, np.nan))]
    marks = [Mark("line", "", "#c8c8c8", tracks)]
    deal_outcome = table.deal.outcome if table.deal else None
    for seat, offered in offers_by_seat.items():
        if not len(offered):
            continue
        # After a deal, the first offers show how far each party has moved. Until then, the latest ones are shown.
        _, offered_outcome = offered[-1] if deal_outcome is None else offered[0]
        points, texts = locate(int(offered_outcome))
        if seat not in (0, 1, MEDIATOR):  # further parties get dots without texts
            texts = []
        # The texts of the first party and of the deal are both above the row, so a text close to the deal is omitted.
        if deal_outcome is not None and seat == 0:
            deal_points, _ = locate(deal_outcome)
            distances = np.abs(np.subtract(points, deal_points))[:, 0]
            texts = np.where(distances > 0.25, texts, "").tolist()
        side: Any = "top" if seat == 0 else "bottom"
        marks.append(Mark("dot", "", colours[seat], points, texts, size=1.4 if seat == 0 else 1, side=side))

    title = "The latest offers"
    if deal_outcome is not None:
        points, texts = locate(deal_outcome)
        marks.append(_mark_deal(table, points)._replace(texts=texts))
        title = "The first offers and the terms of the deal"
    if len(issues) < len(shape):
        title += f" ({len(issues)} of {len(shape)} issues)"

    # These lines are invisible, and only give each party with offers an entry in the legend.
    for seat, offered in offers_by_seat.items():
        placeholder = [(np.nan, np.nan)] if len(offered) else []
        marks.append(Mark("line", f"Offers of {names[seat]}", colours[seat], placeholder))
    issue_names = [fill(shortened(issue.name, 32), 12) for issue in issues]
    return Plot(title, Axis("", -0.15, 1.15), Axis("", names=issue_names), marks)
