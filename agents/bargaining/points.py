"""Issues and preferences in words, for negotiators that read. The words call utilities "points"."""

import json
from collections.abc import Sequence

import numpy as np
from numpy.typing import NDArray

from .outcomes import Continuous, Integer, Issue, Space, Value
from .profile import Profile

__all__ = ["is_long", "issue_text", "outcome_text", "points_text", "shown", "value_points"]

_MOST_LISTED = 101  # values of a numerical issue, or outcomes
_FEW = 12  # values that are easier to read as a list
_EXAMPLES = 21  # values of a long issue
_BEST = 40  # outcomes at the top of an incomplete list


def is_long(issue: Issue) -> bool:
    """Return whether an issue is a range of numbers with too many values for a list."""
    return isinstance(issue, Integer | Continuous) and (issue.size or 0) > _MOST_LISTED


def shown(issue: Issue, level: int) -> Value:
    """Return the value of a level without rounding noise, such as 0.3 instead of 0.30000000000000004."""
    value = issue.value(level)
    if not isinstance(issue, Continuous):
        return value
    short = float(f"{value:.12g}")
    tolerance = 1e-10 * (issue.high - issue.low)
    is_same = issue.low <= short <= issue.high and abs(short - float(value)) < tolerance
    return short if is_same else value


def outcome_text(space: Space, outcome: int) -> str:
    """Return an outcome in the form in which a party offers it.

    >>> outcome_text(Space([Integer("price", 10, 20)]), 3)
    '{"price": 13}'
    """
    levels = zip(space.issues, space.levels(outcome), strict=True)
    return _json({issue.name: shown(issue, level) for issue, level in levels})


def issue_text(issue: Issue) -> str:
    """Return the possible values of an issue.

    >>> issue_text(Continuous("share", 0, 1, levels=5))
    'share: a number from 0 to 1 in steps of 0.25'
    """
    if isinstance(issue, Integer):
        return f"{issue.name}: a whole number from {issue.low} to {issue.high}"
    size = issue.size or 0
    if isinstance(issue, Continuous):
        step = (issue.high - issue.low) / (size - 1)
        return f"{issue.name}: a number from {issue.low:.12g} to {issue.high:.12g} in steps of {step:.12g}"
    return f"{issue.name}: one of {', '.join(_json(issue.value(level)) for level in range(size))}"


def points_text(space: Space, profile: Profile, whose: str = "Your", *, is_short: bool = False) -> str:
    """Return a party's points for each value if utilities are sums over the issues, and for outcomes otherwise.

    With `is_short`, a range of numbers whose points are linear has only its ends.

    >>> print(points_text(Space([Integer("price", 1, 3)]), Profile([1.0, 0.5, 0.0])))
    Your points for a deal are the sum of the points of its values:
    - price: 1 -> 1, 2 -> 0.5, 3 -> 0
    """
    parts = value_points(space, profile)
    if parts is None:
        return _by_outcome(space, profile, whose)
    lines = [f"{whose} points for a deal are the sum of the points of its values:"]
    for issue, points in zip(space.issues, parts, strict=True):
        is_range = isinstance(issue, Integer | Continuous) and len(points) > _FEW
        if is_short and is_range and _is_straight_line(points, profile.rounding):
            first, last = (
                f"{_json(shown(issue, level))} -> {points[level]:g}" for level in (0, len(points) - 1)
            )
            lines.append(f"- {issue.name}: {first}, {last}, and linear between them")
        else:
            lines += _by_value(issue, points, profile.rounding)
    return "\n".join(lines)


def _is_straight_line(points: NDArray[np.float64], rounding: float) -> bool:
    return bool(np.ptp(points - np.linspace(points[0], points[-1], len(points))) <= 100 * rounding)


def value_points(space: Space, profile: Profile) -> list[NDArray[np.float64]] | None:
    """Return the points of each level of each issue; None if the utilities are not sums of such points."""
    table = profile.utilities.reshape(space.shape)
    worst = space.levels(space.size - 1 - int(profile.utilities[::-1].argmin()))  # the same for all lots
    # the utilities if only one issue differs from the worst outcome
    along = [np.moveaxis(table, axis, -1)[worst[:axis] + worst[axis + 1 :]] for axis in range(table.ndim)]
    # the first part has the constant
    parts = [along[0], *(utilities - table[worst] for utilities in along[1:])]
    summed = parts[0]
    for part in parts[1:]:
        summed = np.add.outer(summed, part)
    if np.abs(summed - table).max() > 100 * profile.rounding:
        return None
    return [np.where(np.abs(part) <= profile.rounding, 0.0, part) for part in parts]


def _by_value(issue: Issue, points: NDArray[np.float64], rounding: float) -> list[str]:
    """Return the lines with the points of one issue. A long issue has only examples, which include its extremes."""
    levels: Sequence[int] = range(len(points))
    notes = []
    if is_long(issue):
        spread = np.linspace(0, len(points) - 1, _EXAMPLES).round().astype(int).tolist()
        levels = sorted({*spread, int(points.argmin()), int(points.argmax())})
        is_linear = np.abs(np.diff(points, 2)).max() <= 100 * rounding
        between = (
            "The points change linearly between them." if is_linear else "Other values have other points."
        )
        notes = [f"  These values are examples. {between}"]
    listed = ", ".join(f"{_json(shown(issue, level))} -> {points[level]:g}" for level in levels)
    return [f"- {issue.name}: {listed}", *notes]


def _by_outcome(space: Space, profile: Profile, whose: str) -> str:
    """Return the points of all outcomes, or of the best outcomes and of evenly spaced ranks below them."""
    head = f"{whose} points depend on the combination of the values."
    if space.size <= _MOST_LISTED:
        ranks, which = list(range(space.size)), "These are all deals"
    else:
        others = np.linspace(_BEST, space.size - 1, _MOST_LISTED - _BEST).round().astype(int).tolist()
        ranks = [*range(_BEST), *others]
        which = f"These are the best {_BEST} of the {space.size} deals, and examples of the others"
    order = np.argsort(-profile.utilities, kind="stable")  # without lots, so that recorded answers still fit
    lines = [f"- {outcome_text(space, int(order[rank]))} -> {profile.ranked[rank]:g}" for rank in ranks]
    return "\n".join([f"{head} {which}, from best to worst:", *lines])


def _json(value: object) -> str:
    return json.dumps(value, ensure_ascii=False)
