"""Selecting runs by the levels of their factors, in any form that the parameter accepts."""

# A factor is a parameter that a sweep varies, and its levels are its values. A point is one combination of levels. The
# runs are numbered point by point, so the point of a run is its number divided by the number of replicates.

from collections.abc import Iterator, Mapping, Sequence
from math import isclose, isfinite
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...core.errors import InputError
from ...core.hints import find_similar_names
from ...core.parameters import Parameters
from ...core.standard_attacks import LATER_ATTACKS, SHORTHANDS
from ...core.text_form import parse_text_form, text_to_value
from ...models.agreement import AgreementModel
from ...models.scenario import Scenario
from ..designs.attack_levels import expand_attacks
from ..designs.design import Design
from ..designs.factors import build_part, find_field_of_factor
from ..designs.level_forms import INFINITIES, level_to_label
from ..designs.levels import expand_levels
from ..frames.rivals import drop_replaced_runs, list_played_levels
from ..storage.manifest import get_stored_files
from ..stored_code.stored_files import NO_FILES, StoredFiles
from ..user_code.loading import find_known_model
lazy from ..result import Result

__all__ = ["mark_points_with_levels", "select_run_numbers"]

_ROUNDING = 1e-13  # relative size of the rounding errors of levels, as in those of `np.linspace`


def select_run_numbers(result: Result, given: Mapping[str, Any]) -> NDArray[np.int64]:
    """Return the numbers of the runs that have one of the given levels of each factor."""
    files = get_stored_files(result.folder, result.manifest)
    model = find_known_model(result.model)
    runs = result.runs
    wanted = {factor: _resolve_level_names(result, factor, choice) for factor, choice in given.items()}
    if model is not None:
        wanted = _expand_shorthands(model.Scenario, result, wanted)

    # A negotiation can replace the planned level of `rivals` by another tactic. Such a factor is selected by its column
    # in the runs, which has the tactic that played, and is then removed from `wanted`.
    factors = {factor: labels for factor, labels in result.factors.items() if factor in wanted}
    for factor, played in list_played_levels(runs, factors).items():
        wanted_levels = wanted.pop(factor)
        is_wanted = mark_points_with_levels(Design({factor: played}), {factor: wanted_levels}, model, files)
        runs = runs[runs[factor].isin(np.array(played)[is_wanted])]

    is_wanted_point = mark_points_with_levels(result.design, wanted, model, files)
    # a factor such as "rivals.beta" has no value in runs whose tactic was replaced, so they are never selected by it
    run_numbers: NDArray[np.int64] = drop_replaced_runs(runs, wanted)["run"].to_numpy()
    points = run_numbers // result.replicates
    return run_numbers[is_wanted_point[points]]


def _expand_shorthands(
    scenario_class: type[Scenario], result: Result, wanted: dict[str, Any]
) -> dict[str, Any]:
    """Return the wanted levels, in which the shorthands "byzantine" and "weak-spots" have become several levels.

    They stand for the model's standard attacks and standard placements.
    """
    # the word is no shorthand if it is itself a level, for example that of a user's class `Byzantine`
    expandable = {
        factor: wanted[factor]
        for factor, word in SHORTHANDS.items()
        if factor in wanted and word not in result.design.levels.get(factor, ())
    }
    # leave out those `LATER_ATTACKS` that "byzantine" did not mean in this sweep
    excluded = LATER_ATTACKS - result._list_pooled_attacks(scenario_class.standard_attacks)
    return {**wanted, **expand_attacks(scenario_class, expandable, without=excluded)}


def _resolve_level_names(result: Result, factor: str, wanted: Any) -> Any:
    """Return the wanted level or levels of a factor. A name that the user gave to a level is replaced by the level."""
    if isinstance(wanted, Iterator):  # an iterator can be read only once
        wanted = expand_levels(wanted, factor, distinct=False)
    name_by_label = {row.stored: row.name for row in result._levels.get_rows(factor) if row.name}
    if not name_by_label:
        return wanted

    level_by_name = {
        name_by_label.get(str(level_to_label(level))): level for level in result.design.levels[factor]
    }
    if isinstance(wanted, str):
        return [level_by_name[wanted]] if wanted in level_by_name else wanted
    is_sequence = isinstance(wanted, list | tuple) or getattr(wanted, "ndim", 0) == 1
    if is_sequence:
        return [level_by_name.get(level, level) if isinstance(level, str) else level for level in wanted]
    return wanted


def mark_points_with_levels(
    design: Design,
    given: Mapping[str, Any],
    model: type[AgreementModel] | None,
    files: StoredFiles = NO_FILES,
) -> NDArray[np.bool_]:
    """Return for each point of a design whether it has one of the given levels of each factor.

    `given` has one or several levels for each factor, as in `grid`. If `model` is None, defaults are unknown, so a text
    must name the same parameters as the level. Changed or missing `files` of the user are compared by their copies.

    Raises InputError if a name is not a factor, or a value is not a level of its factor.
    """
    level_indices = design.find_level_indices(np.arange(len(design)))  # by factor, for each point
    is_wanted_point = np.ones(len(design), dtype=bool)
    for factor, wanted in given.items():
        if factor not in design.levels:
            raise InputError(
                f"{factor} is not a factor of this sweep; the factors are {', '.join(design.levels) or 'none'}",
                "use result.only(...) to select runs by other columns",
            )
        field = None if model is None else find_field_of_factor(model, design, factor)
        wanted_indices = _find_wanted_levels(factor, design.levels[factor], wanted, field, files)
        is_wanted_point &= np.isin(level_indices[factor], wanted_indices)
    return is_wanted_point


def _find_wanted_levels(
    factor: str, levels: Sequence[Any], wanted: Any, field: Any, files: StoredFiles
) -> list[int]:
    """Return the indices of the wanted levels of a factor. `field` is its pydantic field, or None if unknown."""
    meanings = [_interpret_level(level, field, files) for level in levels]
    indices_by_text: dict[str, list[int]] = {}
    for index, level in enumerate(levels):
        if isinstance(level, str):
            indices_by_text.setdefault(level, []).append(index)

    # a text that is a level stands for itself, even if it looks like a list or a range
    is_one_level = isinstance(wanted, str) and wanted in indices_by_text
    choices = [wanted] if is_one_level else expand_levels(wanted, factor, distinct=False)

    wanted_indices = []
    for choice in choices:
        # An equal text comes first, because different levels, such as "1" and "1.0", can have the same meaning.
        matches: list[int] | None = None
        if isinstance(choice, str):
            matches = indices_by_text.get(choice)
        elif isinstance(choice, type):  # the manifest has only the label of a class
            label = level_to_label(choice if field is None else build_part(field, choice))
            matches = indices_by_text.get(label)
        if not matches:
            wanted_meaning = _interpret_level(choice, field, files)
            matches = [index for index, meaning in enumerate(meanings) if meaning == wanted_meaning]
        if not matches:
            matches = _find_rounded_level(levels, _parse_level(choice))
        if not matches:
            raise InputError(_describe_unknown_level(factor, choice, levels))
        wanted_indices += matches
    return wanted_indices


def _interpret_level(level: Any, field: Any, files: StoredFiles) -> Any:
    """Return a value that is equal for all ways to write a level, such as "ring(30)" and "ring(n=30)".

    The value serves only for comparisons.
    """
    value = _parse_level(level)
    if field is not None:
        value = build_part(field, files.replace_changed_files_by_copies(value, exact=False))
    if isinstance(value, str):
        return _try_parse_text(value)
    if isinstance(value, Parameters):
        return value
    plain_value = list(value) if isinstance(value, tuple) else level_to_label(value)
    is_boolean = type(value) is bool  # True equals 1 in Python, but they are different levels
    return is_boolean, plain_value


def _describe_unknown_level(factor: str, wanted: Any, levels: Sequence[Any]) -> str:
    label = level_to_label(wanted)
    message = (
        f"{factor}={label!r:.80} is not a level of this sweep; the levels are {', '.join(map(str, levels))}"
    )
    shorthand = SHORTHANDS.get(factor)
    if shorthand and label != shorthand and find_similar_names(str(label), [shorthand]):
        return f"{message}; did you mean {shorthand!r}?"
    return message


def _find_rounded_level(levels: Sequence[Any], wanted: Any) -> list[int]:
    """Return the indices of the level that differs from a number only by rounding; none if several levels do."""
    if not _is_finite_number(wanted):
        return []

    numbers = {index: level for index, level in enumerate(levels) if _is_finite_number(level)}
    # A range that crosses zero can have a level such as 1e-17 in place of 0. A relative tolerance never matches 0, so
    # the width of the range gives an absolute one.
    lowest = min(numbers.values(), default=0)
    highest = max(numbers.values(), default=0)
    margin = _ROUNDING * (highest - lowest) if wanted == 0 and lowest < 0 < highest else 0.0

    close = {
        index: level
        for index, level in numbers.items()
        if isinstance(level - wanted, float)  # two integers have no rounding error
        and isclose(level, wanted, rel_tol=_ROUNDING, abs_tol=margin)
    }
    return [*close] if len(set(close.values())) == 1 else []


def _is_finite_number(level: Any) -> bool:
    return type(level) is int or (isinstance(level, float) and isfinite(level))


def _parse_level(level: Any) -> Any:
    """Return the value that a level stands for if it is a text form, and otherwise the level."""
    if not isinstance(level, str):
        return level
    try:
        return INFINITIES.get(level.strip()) or text_to_value(level.strip())
    except InputError:  # a free text can have any brackets
        return level


def _try_parse_text(text: str) -> Any:
    """Return the parts of a text form, so that "a(x=1)" equals "a(x=1.0)"."""
    try:
        return parse_text_form(text)
    except InputError:  # for example, the path of a file
        return text
