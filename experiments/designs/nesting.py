"""Nested factors: factors that only some levels of other factors have.

For example, a ring can have any size, but the karate club always has 34 members. A nested factor has a condition, and
has its levels only at the points at which the condition is true. At all other points, it has its default.
A factor such as `network.n` needs no condition, because the levels of `network` show which of them it reaches.
"""

import re
from collections.abc import Iterable, Mapping
from itertools import product
from typing import Any

import numpy as np

from ...core.cautions import Caution
from ...core.dotted_parameters import find_expression_of_field, holds_user_settings
from ...core.errors import InputError, quote_value
from ...core.misspelt_keys import reject_misspelt_keys
from ...core.parameters import Parameters
from ...core.settings_objects import replace_entries
from ...models.agreement import AgreementModel
from .design import Design, grid
from .factors import build_part, check_names
from .labelled_levels import Level, join_levels, list_added_parameters, list_levels, replace_values
from .level_forms import level_to_label
from .levels import MOST_LEVELS
from .lost_levels import describe_lost_levels
from .reach import Reach
from .unmatched_levels import reject_unmatched_levels

__all__ = ["expand_nested_factors"]

_Point = dict[str, Level]
# a text in quotes, with the call before it if a method such as `.str.contains` searches for it
_QUOTED_TEXT = re.compile(r"""(?P<search>\.str\.\w+\(\s*)?(?P<quote>['"])(?P<text>.*?)(?P=quote)""")


def expand_nested_factors(
    model: type[AgreementModel],
    factors: Mapping[str, Any],
    inner: Mapping[str, Mapping[str, Any]],
    reach: Reach | None = None,
) -> dict[str, tuple[Any, ...]]:
    """Return the levels of each factor at all points of a grid with nested factors.

    A nested factor with a dot changes a part. The sizes 8 and 16 of a ring become the networks ``ring(n=8)`` and
    ``ring(n=16)``.

    All points have the `factors`, and each combination of their levels is a point. For each condition, `inner` has the
    levels of the factors that are nested under it. A condition has the syntax of `where`, and can use the factors above
    it. The scenario of the model has the defaults. `reach` has further factors, which need no condition.

    Raises InputError if a condition is invalid or never true, or if two conditions set the same factor at a point.

    >>> from accord.models import Averaging
    >>> nested = {"network == 'ring'": {"network.n": [8, 16]}}
    >>> levels = expand_nested_factors(Averaging, {"network": ["karate", "ring"]}, nested)
    >>> [str(network) for network in levels["network"]]
    ['karate', 'ring(n=8)', 'ring(n=16)']
    """
    outer = grid(factors).levels
    whole = grid({factor: _build_parts(model, factor, levels) for factor, levels in outer.items()})
    reach = reach or Reach()

    points: list[_Point] = []
    for point in _list_points(whole):
        for added in reach.at({factor: level.value for factor, level in point.items()}):
            reached = {factor: Level(value) for factor, value in added.items()}
            points.append(point | reached)
        _check_size(len(points))

    for condition, given in inner.items():
        below = grid(given)
        check_names(model, {**whole.levels, **below.levels})
        reject_misspelt_keys(model.Scenario, {**whole.levels, **below.levels})
        points = _nest_grid(model, points, _standardise_texts(model, points, condition), below)
        reach.warnings += _describe_lost_nested_levels(model, points, below)

    names = [name for given in (reach.factors, *inner.values()) for name in given]
    return _build_columns(model, points, names)


def _list_points(design: Design) -> list[_Point]:
    """Return all points of a full grid."""
    _check_size(len(design))
    combinations = product(*map(list_levels, design.levels.values()))
    return [dict(zip(design.levels, levels, strict=True)) for levels in combinations]


def _standardise_texts(model: type[AgreementModel], points: list[_Point], condition: str) -> str:
    """Return the condition with the label of each level that it compares, such as 'ring(n=8)' for 'ring(8)'."""
    if not isinstance(condition, str):  # its evaluation reports the error
        return condition
    labels = {
        (factor, str(level_to_label(level.value))) for point in points for factor, level in point.items()
    }
    known = {label for _, label in labels}
    fields = {factor: field for factor, field in model.Scenario.model_fields.items() if factor in condition}

    def standardise_text(match: re.Match[str]) -> str:
        text = match["text"]
        if match["search"] or text in known or "(" not in text:
            return match[0]
        meant = ((factor, str(build_part(field, text))) for factor, field in fields.items())
        return next((repr(label) for factor, label in meant if (factor, label) in labels), match[0])

    return _QUOTED_TEXT.sub(standardise_text, condition)


def _nest_grid(
    model: type[AgreementModel], points: list[_Point], condition: str, below: Design
) -> list[_Point]:
    """Return the points. Those that meet the condition are combined with each point of the grid `below`."""
    chosen = _evaluate_condition(model, points, condition)
    _check_size(len(points) + int(chosen.sum()) * (len(below) - 1))
    inner_points = _list_points(below)

    expanded = []
    for point, is_chosen in zip(points, chosen, strict=True):
        if not is_chosen:
            expanded.append(point)
            continue
        if twice := next((factor for factor in below.levels if factor in point), None):
            named = ", ".join(f"{factor}={level_to_label(level.value)}" for factor, level in point.items())
            raise InputError(
                f"the nested factor {twice} under {quote_value(condition)} already has a level at {named}",
                "give it in one place, or change the condition",
            )
        expanded += [point | inner for inner in inner_points]
    return expanded


def _describe_lost_nested_levels(
    model: type[AgreementModel], points: list[_Point], below: Design
) -> list[Caution]:
    """Return the cautions about nested dotted factors, which the plan cannot check because they have no column."""
    dotted = {factor for factor in below.levels if "." in factor}
    if not dotted:
        return []
    names = next(point.keys() for point in points if dotted <= point.keys())
    alike = [point for point in points if point.keys() == names]
    columns = {name: tuple(point[name].value for point in alike) for name in names}
    return describe_lost_levels(model.Scenario, Design(columns, side_by_side=True))


def _check_size(size: int) -> None:
    if size > MOST_LEVELS:
        raise InputError(
            f"a design with nested factors can have at most {MOST_LEVELS} points", "split the sweep"
        )


def _build_parts(model: type[AgreementModel], factor: str, given: tuple[Any, ...]) -> tuple[Any, ...]:
    """Return the levels, with objects in place of texts such as "ring(n=9)", because conditions compare their names."""
    field = model.Scenario.model_fields.get(factor)
    return given if field is None else replace_values(given, [build_part(field, level) for level in given])


def _evaluate_condition(
    model: type[AgreementModel], points: list[_Point], condition: str
) -> np.ndarray[Any, np.dtype[np.bool_]]:
    """Return whether a condition is true at each point. A factor that a point lacks is a missing value."""
    names = dict.fromkeys(factor for point in points for factor in point)
    columns = {
        factor: tuple(point[factor].value if factor in point else None for point in points)
        for factor in names
    }
    chosen = np.zeros(len(points), dtype=bool)
    try:
        design = Design(columns, side_by_side=True, where=condition)
        chosen[design.kept] = True
        reject_unmatched_levels(model, design)
    except InputError as error:
        raise InputError(f"condition of a nested factor: {error}") from None
    return chosen


def _build_columns(
    model: type[AgreementModel], points: list[_Point], inner: Iterable[str]
) -> dict[str, tuple[Any, ...]]:
    """Return the levels of each factor at all points. Nested factors get their defaults where they have no level."""
    fields = model.Scenario.model_fields
    # a nested factor with a dot has no column of its own, but changes the column of its part
    parts = {factor: factor.partition(".")[0] for factor in inner if factor.partition(".")[2]}
    names = dict.fromkeys(parts.get(factor, factor) for point in points for factor in point)

    columns: dict[str, list[Level]] = {name: [] for name in names}
    for point in points:
        for name, column in columns.items():
            level = point.get(name) or Level(fields[name].get_default(call_default_factory=True))
            dotted = [factor for factor in point if parts.get(factor) == name]
            changes = {factor.partition(".")[2]: point[factor].value for factor in dotted}
            column.append(
                _change_part(model, name, level, changes, is_default=name not in point) if changes else level
            )
    return {name: join_levels(column) for name, column in columns.items()}


def _change_part(
    model: type[AgreementModel], factor: str, level: Level, changes: dict[str, Any], *, is_default: bool
) -> Level:
    """Return a level whose part has the parameters that nested factors set."""
    part = build_part(model.Scenario.model_fields[factor], level.value)
    if holds_user_settings(model.Scenario, factor, part):
        expression = find_expression_of_field(model.Scenario, factor) if is_default else None
        return level.refine_value(replace_entries(factor, part, changes, model, expression), changes)
    if not isinstance(part, Parameters):
        raise InputError(
            f"{factor}={level_to_label(part)} has no {' or '.join(changes)}", "change the condition"
        )

    changed = part.but(**changes)
    added = list_added_parameters(part, changed)
    return level.refine_value(changed, changes if added is None else added)
