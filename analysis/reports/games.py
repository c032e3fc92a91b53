"""Negotiations in words for people: the moves so far, the next decision, and the result next to theory.

The terminal of ``accord play`` and the browser show the same words. In these, rounds count from 1.

A `Table` is one session of a negotiation, and a *seat* is the index of a party in it. Parties bargain over *issues*,
such as price and delivery. An *outcome* has a value for each issue, and is passed as its index in the `Space` of all
outcomes. A party's *profile* has its utility for each outcome, which people see as *points*. A `Turn` is a decision
that a person must make now.
"""

import re
from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, Any, NamedTuple

import numpy as np
import pandas as pd

from ...agents.bargaining.outcomes import Space
from ...agents.bargaining.points import shown, value_points
from ...agents.bargaining.transcript import Move, Transcript
from ...agents.bargaining.turns import Turn
from ...models.bargaining.deal_quality import measure_session, solve_bargain
from ...models.bargaining.session import Table
from ...models.deals.deal import Ending

if TYPE_CHECKING:
    from ...models.catalogue.negotiation import Negotiation


__all__ = [
    "Hindsight",
    "Line",
    "describe_decision",
    "describe_moves",
    "describe_results",
    "describe_rules",
    "describe_worth",
    "find_persons",
    "format_points",
    "format_terms",
    "make_printable",
    "name_parties",
    "review_session",
]

_MAX_LISTED_VALUES = 12
_MAX_IMPROVEMENTS = 3  # largest number of better deals that are named
_MOVE_VERBS = {
    "offer": "offered",
    "accept": "accepted",
    "reject": "rejected",
    "leave": "left",
    "invalid": "gave no valid answer",
    "refused": "refused to answer",
    "filtered": "gave an answer that a filter stopped",
}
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


class Line(NamedTuple):
    """A move in words, what its outcome is worth to the reader, and the text of the party. The text is untrusted."""

    move: str
    worth: str
    text: str

    def __str__(self) -> str:
        line = self.move
        if self.worth:
            line += f" ({self.worth})"
        if self.text:
            line += f': "{self.text}"'
        return line


class Hindsight(NamedTuple):
    """A finished session: how it ended, a table that compares its result with other deals, and comments on both.

    The table consists of strings. It has a row for each deal, and a column for each issue and for each party's gain.
    """

    ending: str
    deals: pd.DataFrame
    comments: list[str]


def name_parties(transcript: Transcript, reader: int | None = None) -> list[str]:
    """Return the names of the parties in a session. The party with the index `reader` is called "you"."""
    names = [name or f"party {seat + 1}" for seat, name in enumerate(transcript.names)]
    return ["you" if seat == reader else name for seat, name in enumerate(names)]


def describe_moves(
    moves: Sequence[Move], space: Space, names: Sequence[str], utilities: Any = None
) -> list[Line]:
    """Return moves in words. `utilities` are those of the reader for all outcomes, if the reader is a party."""
    lines = []
    for round_index, seat, kind, outcome, text in moves:
        what = "" if outcome is None else f" {format_terms(space, outcome)}"
        who = "the mediator" if seat < 0 else names[seat]
        move = f"Round {round_index + 1}: {who} {_MOVE_VERBS[kind]}{what}"
        worth = "" if utilities is None or outcome is None else f"{format_points(utilities[outcome])} for you"
        lines.append(Line(make_printable(move), worth, make_printable(text)))
    return lines


def describe_rules(turn: Turn) -> list[str]:
    """Return the lines with the rules and the person's points. A language model gets the same information."""
    rules = _round_listed_points(_shorten_linear_issues(turn))
    return [make_printable(line) for line in rules.split("\n")]


def _shorten_linear_issues(turn: Turn) -> str:
    """Return the rules, with only the two ends of each long list of evenly spaced points.

    The rules are the text that a language model would get. Its line "- price: 0 -> 0, 1 -> 2, ..., 50 -> 100" becomes
    "- price: 0 -> 0, 50 -> 100, and linear between them".
    """
    view, rules = turn.view, turn.question.rules
    points_by_issue = value_points(view.space, view.profile)
    if not points_by_issue:
        return rules

    for issue, scores in zip(view.space.issues, points_by_issue, strict=True):
        is_numeric = hasattr(issue, "low")
        is_long_range = is_numeric and len(scores) > _MAX_LISTED_VALUES
        if is_long_range and np.allclose(np.diff(scores, 2), 0):
            start = f"- {issue.name}: {shown(issue, 0)} -> {scores[0]:g}"
            end = f"{shown(issue, len(scores) - 1)} -> {scores[-1]:g}"
            long_list = rf"^{re.escape(start)}, .*(\n  These values.*)?"
            short_list = f"{start}, {end}, and linear between them"
            replacement = short_list.replace("\\", r"\\")  # `re.sub` would interpret backslashes
            rules = re.sub(long_list, replacement, rules, count=1, flags=re.MULTILINE)
    return rules


def _round_listed_points(rules: str) -> str:
    """Round the points in each "value -> points" to four digits."""
    decimal = r"(?<= -> )-?\d+\.\d+(?=,|$)"
    return re.sub(decimal, lambda match: f"{float(match[0]):.4g}", rules, flags=re.MULTILINE)


def describe_decision(turn: Turn) -> str:
    """Return the round, and what the person gets by accepting and by leaving."""
    view = turn.view  # what the person knows about the session
    offer = turn.question.offer  # the offer to answer, if there is one
    shown_round = view.round
    if offer is not None:  # an answer belongs to the round of its offer, as in the transcript and the result
        shown_round = max((move.round for move in view.transcript or ()), default=shown_round)
    when = f"Round {shown_round + 1}" + (f" of {view.deadline}" if view.deadline else "")

    sentences = [f"{when}."]
    if offer is not None:
        sentences.append(f"Accepting gives you {describe_worth(turn, offer, is_heard=True)}.")
    if not turn.can_offer:
        sentences.append("No further offer is possible.")
    elif shown_round < view.round:
        sentences.append(f"A counter-offer would open round {view.round + 1}.")
    # the worth of leaving can change between rounds; `answering` then has that of the round of the opponent's offer
    profile = view.answering or view.profile
    sentences.append(f"Leaving is worth {format_points(profile.reservation)} to you.")
    return " ".join(sentences)


def describe_worth(turn: Turn, outcome: int, *, is_heard: bool = False) -> str:
    """Return the points of the person's own offer, or of a received one if `is_heard`. Warn if leaving is better."""
    view = turn.view
    profile = view.answering if is_heard and view.answering else view.profile
    utility = profile.utilities[outcome]
    return format_points(utility) + (", which is less than no deal" if utility < profile.reservation else "")


def describe_results(model: "Negotiation") -> list[str]:
    """Return the deal, the gains and the comparison with theory, for each session in which a person is a party."""
    sentences = []
    for number, table in enumerate(model.tables):
        if find_persons(table):
            session = f"Session {number + 1}: " if len(model.tables) > 1 else ""
            sentences += [make_printable(session + sentence) for sentence in _describe_result(table)]
    return sentences


def review_session(table: Table) -> Hindsight:
    """Return the result of a session with a person, next to the Nash bargaining solution and to better deals."""
    comments = []
    if table.agreed is not None and not np.allclose(_compute_gains(table, table.agreed), table.gains()):
        real_gains = _describe_gains(table, table.gains())
        comments.append(f"The table ignores delay and default. In the end, the gains were {real_gains}.")
    comments.extend(_assess_deal(table))
    comments.extend(_describe_stakes(table))
    return Hindsight(f"{_describe_ending(table)}.", _compare_deals(table), comments)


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
        values = [str(shown(issue, level)) for issue, level in levels]
        gains = [_format_utility(gain) for gain in _compute_gains(table, outcome)]
    return [title, *values, *gains]


def _describe_stakes(table: Table) -> Iterator[str]:
    """Yield how many points each issue can give each opponent, if there are several issues."""
    names = _name_seats(table)
    for seat in _find_opponents(table):
        points_by_issue = value_points(table.space, table.bargain.profiles[seat])
        if points_by_issue and len(points_by_issue) > 1:
            pairs = zip(table.space.issues, points_by_issue, strict=True)
            stakes = [f"{format_points(np.ptp(scores))} for {issue.name}" for issue, scores in pairs]
            yield f"At stake for {names[seat]}: {', '.join(stakes)}."


def _compute_gains(table: Table, outcome: int) -> Any:
    """Return each party's gain over no deal, ignoring the costs of delay and of a broken deal."""
    return table.bargain.utilities[outcome] - table.bargain.disagreement


def _describe_gains(table: Table, gains: Any) -> str:
    pairs = zip(_name_seats(table), gains, strict=True)
    return ", ".join(f"{format_points(gain)} for {name}" for name, gain in pairs)


def _find_opponents(table: Table) -> list[int]:
    return [seat for seat in table.seats if seat not in find_persons(table)]


def _find_improvements(table: Table) -> list[int]:
    """Return some outcomes that are better than the result for one party, and worse for none."""
    utilities = table.bargain.utilities  # a row for each outcome, and a column for each party
    achieved = table.bargain.disagreement if table.agreed is None else utilities[table.agreed]
    gains = utilities - achieved
    tolerances = [profile.rounding for profile in table.bargain.profiles]
    gains[np.abs(gains) <= tolerances] = 0
    better = np.flatnonzero((gains >= 0).all(axis=1) & (gains > 0).any(axis=1))

    # the deals with the greatest product of gains come first, as in Nash's solution; the sum breaks ties
    order = np.lexsort((-gains[better].sum(axis=1), -gains[better].prod(axis=1)))
    return [int(outcome) for outcome in better[order[:_MAX_IMPROVEMENTS]]]


def find_persons(table: Table) -> list[int]:
    """Return the indices of the parties of a session that are persons."""
    return [seat for seat, tactic in enumerate(table.tactics) if _is_person(tactic)]


def _is_person(tactic: object) -> bool:
    original = getattr(tactic, "honest", tactic)  # the tactic of a lying party wraps its original one
    # `needs_server` is false for persons, true for language models, and missing in all other tactics
    return not getattr(original, "needs_server", True)


def _name_seats(table: Table) -> list[str]:
    """Return the names of the parties. A person is called "you", unless there are several."""
    seats = find_persons(table)
    return name_parties(table.transcript, seats[0] if len(seats) == 1 else None)


def _describe_ending(table: Table) -> str:
    if table.deal is None:  # every session that has ended has this record, even without an agreement
        return "No deal: the run reached max_steps"
    if table.agreed is None:
        return f"No deal: {_ENDING_REASONS[table.deal.ending]}"
    return f"Deal in round {table.deal.round + 1}"


def _find_nash_outcome(table: Table) -> int | None:
    nash_utilities = solve_bargain(table.bargain).points[0]  # Nash's solution is the first of several
    if nash_utilities is None:
        return None
    is_nash = (table.bargain.utilities == nash_utilities).all(axis=1)
    return int(is_nash.argmax())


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
            f"{_describe_gains(table, _compute_gains(table, nash))}."
        )
    yield from _assess_deal(table)


def _assess_deal(table: Table) -> Iterator[str]:
    """Yield whether a deal was possible, and whether the signed one is individually rational and Pareto optimal."""
    if _find_nash_outcome(table) is None:
        yield "Theory: no deal was possible that gives every party as much as no deal."
    elif table.agreed is not None:
        names = _name_seats(table)
        distance = measure_session(table)["frontier_distance"]
        losers = [names[seat] for seat in table.seats if table.gains()[seat] <= table.profiles[seat].rounding]
        if losers:
            yield f"For {' and '.join(losers)}, this deal is no better than no deal."
        if distance > 0:
            yield (
                "Another deal was better for one party and worse for none. "
                f"The distance to the Pareto frontier is {format_points(distance)}."
            )
        elif not losers:
            yield "The deal is Pareto optimal: no other deal is better for one party and worse for none."


def format_terms(space: Space, outcome: int) -> str:
    """Return the value of each issue in an outcome."""
    levels = zip(space.issues, space.levels(outcome), strict=True)
    return ", ".join(f"{issue.name}={shown(issue, level)}" for issue, level in levels)


def format_points(utility: float) -> str:
    """Return a utility as people read it.

    >>> format_points(0.123456), format_points(1.0)
    ('0.1235 points', '1 point')
    """
    number = _format_utility(utility)
    return "1 point" if number == "1" else f"{number} points"


def _format_utility(utility: float) -> str:
    rounded = float(f"{utility:.4g}")
    return f"{rounded + 0.0:g}"  # the addition turns -0 into 0


def make_printable(text: str) -> str:
    r"""Return a text in one line, without characters that control a terminal or the direction of writing.

    >>> make_printable("a\x1b[2J\nb")
    'a [2J b'
    """
    return "".join(character if character.isprintable() else " " for character in text)
