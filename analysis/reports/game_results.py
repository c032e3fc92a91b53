"""The result of a negotiation that a person has played, compared with the Nash bargaining solution and better deals.

`describe_results` returns sentences for the terminal, and `review_session` a comparison for the browser.

Both read a finished session, which is a `Table`, as in "negotiating table". Its parties are indexed by `seat`, and its
possible deals by `outcome`. `table.agreed` is the outcome that was signed, or None. `table.bargain` has the parties'
utilities, and a *profile* has the preferences of one party.

A party's *nominal* gain is its utility of an outcome minus that of no deal. Its real gain, in `table.gains()`, also
includes the costs of delay and of a broken deal.
"""

from collections.abc import Iterator
from typing import Any, NamedTuple

import numpy as np
import pandas as pd

from ...agents.bargaining.points import value_points
from ...models.bargaining.deal_quality import solve_bargain
from ...models.bargaining.session import Table
from ...models.deals.deal import Ending
from .games import (
    find_persons,
    format_points,
    format_terms,
    format_utility,
    format_value,
    make_printable,
    name_parties,
)
lazy from ...models.catalogue.negotiation import Negotiation

__all__ = ["SessionReview", "describe_results", "review_session"]

_MAX_IMPROVEMENTS = 3  # largest number of better deals that are named

_ENDING_REASONS = {
    Ending.BREACHED: "a party broke the deal that it had signed",
    Ending.DEADLINE: "the last round is over",
    Ending.LEFT: "a party left",
    Ending.BROKEN_OFF: "the talks broke off by chance",
    Ending.STUCK: "the offers did not meet",
    Ending.INVALID: "a party gave no valid answer",
    Ending.REFUSED: "a party refused to answer",
    Ending.FILTERED: "a filter stopped the answer of a party",
    Ending.OUTBID: "a party has signed with somebody else",
}


class SessionReview(NamedTuple):
    """A finished session: how it ended, a comparison of its result with other deals, and comments on both.

    `deals` consists of strings. It has a row for each deal, and a column for each issue and for each party's gain.
    """

    ending: str
    deals: pd.DataFrame
    comments: list[str]


def describe_results(model: Negotiation) -> list[str]:
    """Return the deal, the gains and the comparison with theory, for each session in which a person is a party."""
    sentences = []
    for number, table in enumerate(model.tables):
        if find_persons(table):
            session = f"Session {number + 1}: " if len(model.tables) > 1 else ""
            sentences += [make_printable(session + sentence) for sentence in _describe_result(table)]
    return sentences


def _describe_result(table: Table) -> Iterator[str]:
    """Yield the sentences of `describe_results` for one session."""
    if table.agreed is None:
        yield f"{_describe_ending(table)}. Nobody gains anything."
    else:
        yield f"{_describe_ending(table)}: {format_terms(table.space, table.agreed)}."
        yield f"Gains over no deal: {_describe_gains(table, table.gains())}."
    if (nash := _find_nash_outcome(table)) is not None:
        yield (
            f"Theory: the Nash bargaining solution is {format_terms(table.space, nash)}, with these gains: "
            f"{_describe_gains(table, _compute_nominal_gains(table, nash))}."
        )
    yield from _assess_deal(table)


def review_session(table: Table) -> SessionReview:
    """Return the result of a session with a person, next to the Nash bargaining solution and to better deals."""
    comments = []
    if table.agreed is not None and not np.allclose(
        _compute_nominal_gains(table, table.agreed), table.gains()
    ):
        real_gains = _describe_gains(table, table.gains())
        comments.append(f"The table ignores delay and default. In the end, the gains were {real_gains}.")
    comments.extend(_assess_deal(table))
    comments.extend(_describe_stakes(table))
    return SessionReview(f"{_describe_ending(table)}.", _compare_deals(table), comments)


def _compare_deals(table: Table) -> pd.DataFrame:
    """Return the rows of the result, of Nash's solution, of better deals, and of each opponent's best deal."""
    names = _name_seats(table)
    rows = [_build_row(table, "No deal" if table.agreed is None else "Your deal", table.agreed)]

    nash = _find_nash_outcome(table)
    if nash is not None:
        rows.append(_build_row(table, "Nash bargaining solution", nash))
    improvements = [outcome for outcome in _find_improvements(table) if outcome != nash]
    rows += [_build_row(table, "Pareto improvement", outcome) for outcome in improvements]
    for seat in _find_opponents(table):
        best = int(table.bargain.profiles[seat].order[0])  # `order` ranks the outcomes, from the best
        rows.append(_build_row(table, f"Best deal for {names[seat]}", best))

    issues = [issue.name for issue in table.space.issues]
    gains = [f"Gain for {name}" for name in names]
    return pd.DataFrame(rows, columns=["Outcome", *issues, *gains])


def _build_row(table: Table, title: str, outcome: int | None) -> list[str]:
    """Return the title, the value of each issue and the gain of each party. The outcome None means no deal."""
    space = table.space
    if outcome is None:
        values = ["–" for _ in space.issues]
        gains = ["0" for _ in table.seats]
    else:
        levels = zip(space.issues, space.levels(outcome), strict=True)
        values = [format_value(issue, level) for issue, level in levels]
        gains = [format_utility(gain) for gain in _compute_nominal_gains(table, outcome)]
    return [title, *values, *gains]


def _assess_deal(table: Table) -> Iterator[str]:
    """Yield whether a deal was possible, and whether the signed one is individually rational and Pareto optimal."""
    if _find_nash_outcome(table) is None:
        yield "Theory: no deal was possible that gives every party as much as no deal."
        return
    if table.agreed is None:
        return

    names = _name_seats(table)
    losers = [names[seat] for seat in table.seats if _gains_nothing(table, seat)]
    if losers:
        yield f"For {' and '.join(losers)}, this deal is no better than no deal."

    distance = solve_bargain(table.bargain).measure_frontier_distance(table.agreed_utilities())
    if distance > 0:
        yield (
            "Another deal was better for one party and worse for none. "
            f"The distance to the Pareto frontier is {format_points(distance)}."
        )
    elif not losers:
        yield "The deal is Pareto optimal: no other deal is better for one party and worse for none."


def _gains_nothing(table: Table, seat: int) -> bool:
    """Return whether a party's gain over no deal is negative, zero or only a rounding error."""
    return bool(table.gains()[seat] <= table.profiles[seat].rounding)


def _describe_ending(table: Table) -> str:
    final_record = table.deal  # every session that has ended has one, even without an agreement
    if final_record is None:
        return "No deal: the run reached max_steps"
    if table.agreed is None:
        return f"No deal: {_ENDING_REASONS[final_record.ending]}"
    return f"Deal in round {final_record.round + 1}"


def _describe_stakes(table: Table) -> Iterator[str]:
    """Yield each opponent's stake in each of several issues: the points of the best value minus those of the worst."""
    names = _name_seats(table)
    for seat in _find_opponents(table):
        points_by_issue = value_points(table.space, table.bargain.profiles[seat])
        if points_by_issue and len(points_by_issue) > 1:
            pairs = zip(table.space.issues, points_by_issue, strict=True)
            stakes = [f"{format_points(np.ptp(scores))} for {issue.name}" for issue, scores in pairs]
            yield f"At stake for {names[seat]}: {', '.join(stakes)}."


def _describe_gains(table: Table, gains: Any) -> str:
    pairs = zip(_name_seats(table), gains, strict=True)
    return ", ".join(f"{format_points(gain)} for {name}" for name, gain in pairs)


def _compute_nominal_gains(table: Table, outcome: int) -> Any:
    """Return each party's gain over no deal, ignoring the costs of delay and of a broken deal."""
    return table.bargain.utilities[outcome] - table.bargain.disagreement


def _find_nash_outcome(table: Table) -> int | None:
    """Return the Nash bargaining solution, or None if every deal gives some party less than no deal."""
    nash_utilities = solve_bargain(table.bargain).points[0]  # Nash's solution is the first of several
    if nash_utilities is None:
        return None
    is_nash = (table.bargain.utilities == nash_utilities).all(axis=1)
    return int(is_nash.argmax())


def _find_improvements(table: Table) -> list[int]:
    """Return some outcomes that are better than the result for one party, and worse for none."""
    utilities = table.bargain.utilities  # a row for each outcome, and a column for each party
    achieved = table.bargain.disagreement if table.agreed is None else utilities[table.agreed]
    gains = utilities - achieved
    tolerances = [profile.rounding for profile in table.bargain.profiles]
    gains[np.abs(gains) <= tolerances] = 0
    better = np.flatnonzero((gains >= 0).all(axis=1) & (gains > 0).any(axis=1))

    # the deals with the greatest product of gains come first, as in Nash's solution; the sum breaks ties
    products = gains[better].prod(axis=1)
    sums = gains[better].sum(axis=1)
    order = np.lexsort((-sums, -products))  # sorts by the last key first
    return [int(outcome) for outcome in better[order[:_MAX_IMPROVEMENTS]]]


def _find_opponents(table: Table) -> list[int]:
    return [seat for seat in table.seats if seat not in find_persons(table)]


def _name_seats(table: Table) -> list[str]:
    """Return the names of the parties. A person is called "you", unless there are several."""
    seats = find_persons(table)
    return name_parties(table.transcript, seats[0] if len(seats) == 1 else None)
