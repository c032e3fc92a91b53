"""Selecting runs by the levels of their factors, in any form that the parameter accepts."""

from collections.abc import Iterator, Mapping, Sequence
from math import isclose, isfinite
from typing import TYPE_CHECKING, Any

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
from ..designs.levels import INFINITIES, expand_levels, level_to_label
from ..folders.manifest import get_stored_files
from ..user_code.loading import find_known_model
from ..user_code.stored_files import NO_FILES, StoredFiles
from .rivals import drop_replaced_runs, list_played_levels

if TYPE_CHECKING:
    from ..result import Result

__all__ = ["mark_points_with_levels", "select_run_numbers"]

_ROUNDING = 1e-13  # relative size of the rounding errors of levels, as in those of `np.linspace`


def select_run_numbers(result: "Result", given: Mapping[str, Any]) -> NDArray[np.int64]:
    """Return the numbers of the runs that have one of the given levels of each factor."""
    files = get_stored_files(result.folder, result.manifest)
    model = find_known_model(result.model)
    runs = result.runs
    wanted = {factor: _resolve_level_names(result, factor, choice) for factor, choice in given.items()}
    if model is not None:
        wanted = _expand_shorthands(model.Scenario, result, wanted)

    # if other levels played than those of the design, the column decides
    factors = {factor: shown for factor, shown in result.factors.items() if factor in wanted}
    for factor, played in list_played_levels(runs, factors).items():
        is_wanted = mark_points_with_levels(
            Design({factor: played}), {factor: wanted.pop(factor)}, model, files
        )
        runs = runs[runs[factor].isin(np.array(played)[is_wanted])]

    is_chosen = mark_points_with_levels(result.design, wanted, model, files)
    numbers: NDArray[np.int64] = drop_replaced_runs(runs, wanted)["run"].to_numpy()
    return numbers[is_chosen[numbers // result.replicates]]


def _expand_shorthands(
    scenario_class: type[Scenario], result: "Result", wanted: dict[str, Any]
) -> dict[str, Any]:
    """Return the wanted levels with the standard attacks and placements in the place of their shorthands."""
    # a user's class `Byzantine` is a level of its own
    expandable = {
        factor: wanted[factor]
        for factor, word in SHORTHANDS.items()
        if factor in wanted and word not in result.design.levels.get(factor, ())
    }
    separate = LATER_ATTACKS - result._list_pooled_attacks(scenario_class.standard_attacks)
    return {**wanted, **expand_attacks(scenario_class, expandable, without=separate)}


def _resolve_level_names(result: "Result", factor: str, given: Any) -> Any:
    """Return one or several levels of a factor, with the levels themselves in the place of their names."""
    if isinstance(given, Iterator):  # the levels are read several times
        given = expand_levels(given, factor, distinct=False)
    names = {row.stored: row.name for row in result._levels.get_rows(factor) if row.name}
    if not names:
        return given
    by_name = {names.get(str(level_to_label(level))): level for level in result.design.levels[factor]}
    if isinstance(given, str):
        return [by_name[given]] if given in by_name else given
    if isinstance(given, list | tuple) or getattr(given, "ndim", 0) == 1:
        return [by_name.get(level, level) if isinstance(level, str) else level for level in given]
    return given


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
    places = design.find_level_indices(np.arange(len(design)))
    chosen = np.ones(len(design), dtype=bool)
    for factor, wanted in given.items():
        if factor not in design.levels:
            raise InputError(
                f"{factor} is not a factor of this sweep; the factors are {', '.join(design.levels) or 'none'}; use "
                "result.only(...) to select runs by other columns"
            )
        field = None if model is None else find_field_of_factor(model, design, factor)

        def meaning(level: Any, field: Any = field) -> Any:
            plain = _read(level)
            part = (
                plain
                if field is None
                else build_part(field, files.replace_changed_files_by_copies(plain, exact=False))
            )
            if isinstance(part, str):
                return _try_parse_text(part)
            if isinstance(part, Parameters):
                return part
            # True equals 1 in Python, but they are different levels
            return type(part) is bool, list(part) if isinstance(part, tuple) else level_to_label(part)

        known = [meaning(level) for level in design.levels[factor]]
        matches = []
        texts: dict[str, list[int]] = {}
        for place, level in enumerate(design.levels[factor]):
            if isinstance(level, str):
                texts.setdefault(level, []).append(place)
        is_level = isinstance(wanted, str) and wanted in texts
        for choice in [wanted] if is_level else expand_levels(wanted, factor, distinct=False):
            # different texts, such as "1" and "1.0", can have the same meaning
            exact = texts.get(choice) if isinstance(choice, str) else None
            if isinstance(choice, type):  # the manifest has only the label of a class
                exact = texts.get(level_to_label(choice if field is None else build_part(field, choice)))
            same = exact or [place for place, level in enumerate(known) if level == meaning(choice)]
            same = same or _find_rounded_level(design.levels[factor], _read(choice))
            if not same:
                raise InputError(_describe_unknown_level(factor, choice, design.levels[factor]))
            matches += same
        chosen &= np.isin(places[factor], matches)
    return chosen


def _describe_unknown_level(factor: str, wanted: Any, levels: Sequence[Any]) -> str:
    label = level_to_label(wanted)
    message = (
        f"{factor}={label!r:.80} is not a level of this sweep; the levels are {', '.join(map(str, levels))}"
    )
    word = SHORTHANDS.get(factor)
    if word and label != word and find_similar_names(str(label), [word]):
        return f"{message}; did you mean {word!r}?"
    return message


def _find_rounded_level(levels: Sequence[Any], wanted: Any) -> list[int]:
    """Return the places of the level that differs from a number only by rounding; none if several levels do."""
    if not _is_finite_number(wanted):
        return []

    numbers = {place: level for place, level in enumerate(levels) if _is_finite_number(level)}
    # in a range that crosses zero, the error at zero is as large as those at the ends
    lowest = min(numbers.values(), default=0)
    highest = max(numbers.values(), default=0)
    margin = _ROUNDING * (highest - lowest) if wanted == 0 and lowest < 0 < highest else 0.0

    close = {
        place: level
        for place, level in numbers.items()
        if isinstance(level - wanted, float)  # two integers have no rounding error
        and isclose(level, wanted, rel_tol=_ROUNDING, abs_tol=margin)
    }
    return [*close] if len(set(close.values())) == 1 else []


def _is_finite_number(level: Any) -> bool:
    return type(level) is int or (isinstance(level, float) and isfinite(level))


def _read(level: Any) -> Any:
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
