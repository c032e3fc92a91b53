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
_OFFERS, _ISSUES, _LIMITS = 120, 8, 4  # most offers of a party, issues, and parties with limits
_ENDINGS = {
    Ending.DEADLINE: "time is up",
    Ending.LEFT: "a party has left",
    Ending.BROKEN_OFF: "the talks broke off",
    Ending.STUCK: "the talks are stuck",
}


def colours_of(model: "Negotiation", table: Table) -> dict[int, str]:
    """Return the colour of each seat. Only traitors are vermilion."""
    honest = cycle((BLUE, ORANGE, PURPLE, "#56B4E9"))
    colours = {}
    for seat, node in enumerate(table.nodes):
        colours[seat] = VERMILION if node in model.traitors else next(honest)

    liars = [seat for seat in colours if colours[seat] == VERMILION]
    for seat in liars[1:]:  # two traitors must differ, and their names mark them
        colours[seat] = next(honest)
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
    names = dict(enumerate(names_of(model, table.nodes))) | {MEDIATOR: "the mediator"}
    for seat, (node, profile) in enumerate(zip(table.nodes, table.profiles, strict=True)):
        if profile.name in ("buyer", "seller") and model.label(node) == f"{node}":
            names[seat] = names[seat].replace(name_in_role(model, node), profile.name)
    colours = colours_of(model, table)
    moves = np.array([*table.offers], dtype=np.intp).reshape(-1, 3)
    offers_by_seat = {seat: moves[moves[:, 1] == seat][:, ::2] for seat in names}

    issue = table.space.issues[0]
    is_plain = len(table.space.issues) == 1 and not isinstance(issue.value(0), str | bool)
    if is_plain:
        scale = issue.quantities
        name = issue.name.capitalize()
        if isinstance(model.scenario.domain, Pie):
            name = f"Share of {names[0]}"
    else:
        terms = _terms(table, offers_by_seat, names, colours)
        profile = table.bargain.profiles[0]
        scale = profile.utilities - profile.reservation
        name = f"Gain of {names[0]}"
        if profile.discount < 1:
            name += " before discounting"

    last = max(model.clock, 4)
    if table.deadline and table.deadline <= max(4 * last, 100):
        last = table.deadline
    ends = (0, 1.04 * last + 0.5)

    scales = [scale] * len(table.seats)  # what each outcome means to each party; a price is the same for all
    if not is_plain:
        scales = [profile.utilities - profile.reservation for profile in table.bargain.profiles]
    elif isinstance(model.scenario.domain, Pie):
        scales[1] = model.scenario.domain.size - scale
    marks = [*_limits(table, scales, ends, names, colours, is_plain=is_plain)]

    for seat, offered in offers_by_seat.items():
        shown = offered[some(len(offered), _OFFERS)]
        points = np.column_stack([shown[:, 0] + 1, scale[shown[:, 1]]])
        marks.append(Mark("line", f"Offers of {names[seat]}", colours[seat], points))
        marks.append(Mark("dot", "", colours[seat], points if len(offered) <= 20 else points[-1:], size=0.7))

    agreed = ""
    if table.deal and table.deal.outcome is not None:
        value = float(scale[table.deal.outcome])
        marks.append(_deal(table, [(table.deal.round + 1, value)]))
        agreed = f" at {number(value, short=True)}" if is_plain else ""
    elif not _acceptable(table.bargain.profiles).any():
        agreed = ". No offer could suit all"

    first = Plot(
        _story(model, table, agreed), Axis("Step", *ends, counts=True), Axis.around(name, scale), marks
    )
    return [first] if is_plain else [first, terms]


def _story(model: "Negotiation", table: Table, detail: str) -> str:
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


def _deal(table: Table, points: Any) -> Mark:
    if table.deal and table.deal.ending is Ending.BREACHED:
        return Mark("cross", "Broken deal", VERMILION, points, size=1.3)
    return Mark("star", "Deal", YELLOW, points)


def _acceptable(profiles: Any) -> Any:
    """Return whether each outcome is at least as good as no deal for all these parties."""
    return np.all([profile.utilities >= profile.reservation - 1e-9 for profile in profiles], axis=0)


def _limits(
    table: Table, scales: Any, ends: tuple[float, float], names: Any, colours: Any, *, is_plain: bool
) -> Iterator[Mark]:
    """Yield the zone of agreement, the true limit of each party, and the limit that a liar claims.

    `scales` has the values of all outcomes for each party. The axis shows the first, but a liar's label shows its own.
    """
    scale = scales[0]
    now = [table.in_round(profile, table.latest) for profile in table.bargain.profiles]
    zone = _acceptable(now)
    name = "Zone of agreement"
    if [profile.reservation for profile in now] != table.bargain.disagreement.tolist():
        name += f" at step {table.latest + 1}"
    if zone.any():
        parts = [scale[zone]]
        if is_plain:  # the zone can have gaps
            order = np.argsort(scale)
            inside = np.flatnonzero(zone[order])
            parts = np.split(scale[order][inside], np.flatnonzero(np.diff(inside) > 1) + 1)
        for part in parts:
            yield Mark("band", name, GREEN, [(ends[0], part.min()), (ends[1], part.max())])

    steps = np.linspace(1, ends[1], 40) if table.discounting == "deals" else np.array(ends)
    if len(table.seats) <= _LIMITS:
        for seat in table.seats:
            profiles = table.bargain.profiles[seat], table.profiles[seat]
            true, claimed = (_limit(table, profile, scale, steps) for profile in profiles)
            lies = not np.array_equal(true, claimed, equal_nan=True)
            if np.isfinite(true).any():
                name = f"Reservation value of {names[seat]}"
                yield Mark("dashed", name, colours[seat], np.column_stack([steps, true]), size=0.7)
            if lies and np.isfinite(claimed[0]):
                yield Mark(
                    "dotted", "Claimed reservation value", colours[seat], np.column_stack([steps, claimed])
                )
                truth, claim = (_limit(table, profile, scales[seat], steps)[0] for profile in profiles)
                text = f"{names[seat]} claims {number(claim, short=True)}"
                if scales[seat] is not scale:
                    text += " for itself"
                if np.isfinite(truth):
                    text += f", truly {number(truth, short=True)}"
                yield Mark("text", "", "", [(0.4 * ends[1], claimed[0])], [text], side="inside")


def _limit(table: Table, profile: Profile, scale: Any, steps: Any) -> Any:
    """Return the place on the scale at which a deal is as good as no deal, at each step. NaN means that none exists.

    A limit is a place on the scale only if the party's utility rises or falls with the scale.
    """
    places, utilities = scale[profile.order][::-1], profile.ranked[::-1]
    moves = np.sign(np.diff(places).round(9))
    rises = np.diff(utilities).round(9) > 0
    if not ((moves == rises).all() or (-moves == rises).all()):
        return np.full(len(steps), np.nan)
    needed = [table.in_round(profile, step - 1).reservation for step in steps]
    return np.interp(needed, utilities, places, np.nan, np.nan).round(9)


def _terms(table: Table, offers_by_seat: Any, names: Any, colours: Any) -> Plot:
    """Return a row for each issue, from its first to its last value, with the latest offers and the deal."""
    issues = table.space.issues[:_ISSUES]
    shape = table.space.shape

    def placed(outcome: int) -> tuple[list[tuple[float, int]], list[str]]:
        levels = table.space.levels(outcome)[:_ISSUES]
        points = [(level / max(shape[row] - 1, 1), row) for row, level in enumerate(levels)]
        values = [issue.value(level) for issue, level in zip(issues, levels, strict=True)]
        return points, [shortened(number(value, short=True), 14) for value in values]

    tracks = [point for row in range(len(issues)) for point in ((0, row), (1, row), (np.nan, np.nan))]
    marks = [Mark("line", "", "#c8c8c8", tracks)]
    outcome = table.deal.outcome if table.deal else None
    for seat, offered in offers_by_seat.items():
        if len(offered):  # after a deal, the first offers show how far each party has moved
            points, texts = placed(int(offered[-1 if outcome is None else 0, 1]))
            texts = texts if seat in (0, 1, MEDIATOR) else []
            if outcome is not None and seat == 0:  # the terms of the deal are also above the row
                apart = np.abs(np.subtract(points, placed(outcome)[0]))[:, 0]
                texts = np.where(apart > 0.25, texts, "").tolist()
            side: Any = "top" if seat == 0 else "bottom"
            marks.append(Mark("dot", "", colours[seat], points, texts, 1.4 if seat == 0 else 1, side))

    title = "The latest offers"
    if outcome is not None:
        points, texts = placed(outcome)
        marks.append(_deal(table, points)._replace(texts=texts))
        title = "The first offers and the terms of the deal"
    if len(issues) < len(shape):
        title += f" ({len(issues)} of {len(shape)} issues)"

    for seat, offered in offers_by_seat.items():  # the key
        placeholder = [(np.nan, np.nan)] if len(offered) else []
        marks.append(Mark("line", f"Offers of {names[seat]}", colours[seat], placeholder))
    return Plot(
        title,
        Axis("", -0.15, 1.15),
        Axis("", names=[fill(shortened(issue.name, 32), 12) for issue in issues]),
        marks,
    )
