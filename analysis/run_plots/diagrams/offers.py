"""Offers: how the offers in one session approach each other, with the limits, the zone of agreement and the deal.

With one issue, offers and limits are values of this issue. With several issues, a limit is no value of an issue. The
first panel then shows what the first party gains from the offers, and the second one shows their terms.
"""

from collections.abc import Iterator
from itertools import cycle
from textwrap import fill
from typing import TYPE_CHECKING, Any

import numpy as np

from ....agents.bargaining.profile import Profile
from ....models.bargaining.domains.pie import Pie
from ....models.bargaining.session import Table
from ....models.deals.deal import Ending
from ...labels import number, shortened
from ...styles.style import BLUE, GREEN, GREY, ORANGE, PURPLE, VERMILION
from . import diagram
from .dealings import has_sessions_on_links
from .plots import Axis, Mark, Plot, name_in_role, names_of, some

if TYPE_CHECKING:
    from ....models.catalogue.negotiation import Negotiation

__all__ = ["offers"]

MEDIATOR = -1
"""The seat that marks a mediator's offers."""
YELLOW = "#F0E442"
"""The colour of a deal."""
_MAX_OFFERS = 120  # that are drawn for each party
_MAX_ISSUES = 8
_MAX_PARTIES_WITH_LIMITS = 4  # with more parties, no limits are drawn
_ENDINGS = {
    Ending.DEADLINE: "time is up",
    Ending.LEFT: "a party has left",
    Ending.BROKEN_OFF: "the talks broke off",
    Ending.STUCK: "the talks are stuck",
}


def colours_of(model: "Negotiation", table: Table) -> dict[int, str]:
    """Return the colour of each seat. Only traitors are vermilion."""
    other_colours = cycle((BLUE, ORANGE, PURPLE, "#56B4E9"))
    colours = {}
    for seat, node in enumerate(table.nodes):
        colours[seat] = VERMILION if node in model.traitors else next(other_colours)

    liars = [seat for seat in colours if colours[seat] == VERMILION]
    for seat in liars[1:]:  # two traitors must differ, and their names mark them
        colours[seat] = next(other_colours)
    return {**colours, MEDIATOR: GREY}


@diagram(
    "Offers and limits",
    model="negotiation",
    fits=lambda run: not has_sessions_on_links(run),
    place=0,
    main=True,
)
def offers(model: "Negotiation") -> list[Plot]:
    """Lines are offers. A party prefers no deal to anything beyond its limit, so a deal must be in the green zone."""
    table: Table = model.tables[0]
    names = _name_seats(model, table)
    colours = colours_of(model, table)
    # An offer has a round, a seat and the number of an outcome. Each seat gets rows of a round and an outcome.
    moves = np.array([*table.offers], dtype=np.intp).reshape(-1, 3)
    offers_by_seat = {seat: moves[moves[:, 1] == seat][:, [0, 2]] for seat in names}

    # `scale` has the height of each outcome on the vertical axis.
    issue = table.space.issues[0]
    is_one_number = len(table.space.issues) == 1 and not isinstance(issue.value(0), str | bool)
    if is_one_number:
        scale = issue.quantities
        axis_name = issue.name.capitalize()
        if isinstance(model.scenario.domain, Pie):
            axis_name = f"Share of {names[0]}"
    else:
        terms_plot = _plot_terms(table, offers_by_seat, names, colours)
        profile = table.bargain.profiles[0]
        scale = profile.utilities - profile.reservation
        axis_name = f"Gain of {names[0]}"
        if profile.discount < 1:
            axis_name += " before discounting"

    # The horizontal axis reaches the deadline, unless this is far away.
    last_step = max(model.clock, 4)
    if table.deadline and table.deadline <= max(4 * last_step, 100):
        last_step = table.deadline
    step_range = (0, 1.04 * last_step + 0.5)

    scales = [scale] * len(table.seats)  # what each outcome means to each party; a price is the same for all
    if not is_one_number:
        scales = [profile.utilities - profile.reservation for profile in table.bargain.profiles]
    elif isinstance(model.scenario.domain, Pie):
        scales[1] = model.scenario.domain.size - scale
    marks = [
        *_mark_zone(table, scales[0], step_range, is_one_number=is_one_number),
        *_mark_limits(table, scales, step_range, names, colours),
    ]

    for seat, offered in offers_by_seat.items():
        rounds, outcomes = offered[some(len(offered), _MAX_OFFERS)].T
        points = np.column_stack([rounds + 1, scale[outcomes]])
        marks.append(Mark("line", f"Offers of {names[seat]}", colours[seat], points))
        marks.append(Mark("dot", "", colours[seat], points if len(offered) <= 20 else points[-1:], size=0.7))

    detail = ""
    if table.deal and table.deal.outcome is not None:
        value = float(scale[table.deal.outcome])
        marks.append(_mark_deal(table, [(table.deal.round + 1, value)]))
        detail = f" at {number(value, short=True)}" if is_one_number else ""
    elif not _find_acceptable_outcomes(table.bargain.profiles).any():
        detail = ". No offer could suit all"

    offers_plot = Plot(
        _describe_state(model, table, detail),
        Axis("Step", *step_range, counts=True),
        Axis.around(axis_name, scale),
        marks,
    )
    return [offers_plot] if is_one_number else [offers_plot, terms_plot]


def _name_seats(model: "Negotiation", table: Table) -> dict[int, str]:
    """Return the name of each seat. A buyer or a seller whose label is only its number is named by its side."""
    names = dict(enumerate(names_of(model, table.nodes))) | {MEDIATOR: "the mediator"}
    for seat, (node, profile) in enumerate(zip(table.nodes, table.profiles, strict=True)):
        if profile.name in ("buyer", "seller") and model.label(node) == f"{node}":
            names[seat] = names[seat].replace(name_in_role(model, node), profile.name)
    return names


def _describe_state(model: "Negotiation", table: Table, detail: str) -> str:
    deal = table.deal
    if deal is None:
        return f"Step {model.clock}: no deal yet{detail}"
    if deal.outcome is None:
        return (
            f"Step {deal.round + 1}: no deal, {_ENDINGS.get(deal.ending, 'a party gave no answer')}{detail}"
        )
    story = f"Step {deal.round + 1}: a deal{detail}"
    if deal.ending is Ending.BREACHED:
        story += ", but a traitor breaks it"
    return story


def _mark_deal(table: Table, points: Any) -> Mark:
    if table.deal and table.deal.ending is Ending.BREACHED:
        return Mark("cross", "Broken deal", VERMILION, points, size=1.3)
    return Mark("star", "Deal", YELLOW, points)


def _find_acceptable_outcomes(profiles: Any) -> Any:
    """Return whether each outcome is at least as good as no deal for all these parties."""
    return np.all([profile.utilities >= profile.reservation - 1e-9 for profile in profiles], axis=0)


def _mark_zone(
    table: Table, scale: Any, step_range: tuple[float, float], *, is_one_number: bool
) -> Iterator[Mark]:
    """Yield the bands of the zone of agreement in the latest round."""
    profiles = [table.in_round(profile, table.latest) for profile in table.bargain.profiles]
    is_in_zone = _find_acceptable_outcomes(profiles)
    name = "Zone of agreement"
    if [profile.reservation for profile in profiles] != table.bargain.disagreement.tolist():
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

    `scales` has the values of all outcomes for each party. The axis shows the first, but a liar's label shows its own.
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
        true = _locate_limit(table, true_profile, scale, steps)
        claimed = _locate_limit(table, claimed_profile, scale, steps)
        if np.isfinite(true).any():
            name = f"Reservation value of {names[seat]}"
            yield Mark("dashed", name, colours[seat], np.column_stack([steps, true]), size=0.7)

        lies = not np.array_equal(true, claimed, equal_nan=True)
        if lies and np.isfinite(claimed[0]):
            yield Mark(
                "dotted", "Claimed reservation value", colours[seat], np.column_stack([steps, claimed])
            )
            truth = _locate_limit(table, true_profile, scales[seat], steps)[0]
            claim = _locate_limit(table, claimed_profile, scales[seat], steps)[0]
            text = f"{names[seat]} claims {number(claim, short=True)}"
            if scales[seat] is not scale:
                text += " for itself"
            if np.isfinite(truth):
                text += f", truly {number(truth, short=True)}"
            yield Mark("text", "", "", [(0.4 * right, claimed[0])], [text], side="inside")


def _locate_limit(table: Table, profile: Profile, scale: Any, steps: Any) -> Any:
    """Return the place on the scale at which a deal is as good as no deal, at each step. NaN means that none exists.

    A limit is a place on the scale only if the party's utility rises or falls with the scale.
    """
    # Both arrays run from the party's worst outcome to its best one.
    places = scale[profile.order][::-1]
    utilities = profile.ranked[::-1]
    directions = np.sign(np.diff(places).round(9))
    rises = np.diff(utilities).round(9) > 0
    is_monotonic = (directions == rises).all() or (-directions == rises).all()
    if not is_monotonic:
        return np.full(len(steps), np.nan)
    reservations = [table.in_round(profile, step - 1).reservation for step in steps]
    return np.interp(reservations, utilities, places, left=np.nan, right=np.nan).round(9)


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

    tracks = [point for row in range(len(issues)) for point in ((0, row), (1, row), (np.nan, np.nan))]
    marks = [Mark("line", "", "#c8c8c8", tracks)]
    outcome = table.deal.outcome if table.deal else None
    for seat, offered in offers_by_seat.items():
        if not len(offered):
            continue
        # After a deal, the first offers show how far each party has moved. Until then, the latest ones are shown.
        _, offered_outcome = offered[-1] if outcome is None else offered[0]
        points, texts = locate(int(offered_outcome))
        if seat not in (0, 1, MEDIATOR):
            texts = []
        # The texts of the first party and of the deal are both above the row, so a text close to the deal is omitted.
        if outcome is not None and seat == 0:
            deal_points, _ = locate(outcome)
            distances = np.abs(np.subtract(points, deal_points))[:, 0]
            texts = np.where(distances > 0.25, texts, "").tolist()
        side: Any = "top" if seat == 0 else "bottom"
        marks.append(Mark("dot", "", colours[seat], points, texts, size=1.4 if seat == 0 else 1, side=side))

    title = "The latest offers"
    if outcome is not None:
        points, texts = locate(outcome)
        marks.append(_mark_deal(table, points)._replace(texts=texts))
        title = "The first offers and the terms of the deal"
    if len(issues) < len(shape):
        title += f" ({len(issues)} of {len(shape)} issues)"

    # These lines are invisible, and only give each party with offers an entry in the legend.
    for seat, offered in offers_by_seat.items():
        placeholder = [(np.nan, np.nan)] if len(offered) else []
        marks.append(Mark("line", f"Offers of {names[seat]}", colours[seat], placeholder))
    return Plot(
        title,
        Axis("", -0.15, 1.15),
        Axis("", names=[fill(shortened(issue.name, 32), 12) for issue in issues]),
        marks,
    )
