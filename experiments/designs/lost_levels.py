"""Lost levels: different levels of a factor can build equal settings objects, which gives a flat line.

The user's class may compute the entry itself, or another dotted factor may overrule it. The check does not look for the
cause. It builds the settings at points that differ in the factor, and compares them.
"""

from collections import defaultdict
from collections.abc import Hashable, Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import pairwise
from typing import Any

import numpy as np

from ...core.cautions import Caution, collect_cautions
from ...core.dotted_parameters import get_default_or_none, holds_user_settings
from ...core.errors import InputError, shorten_text
from ...core.fingerprints import take_fingerprint
from ...core.named_objects import remembering
from ...core.settings_objects import is_settings_object, read_entries
from ...models.scenario import Scenario
from .design import Design
from .level_forms import level_to_key, level_to_label

__all__ = ["describe_lost_levels"]

_MAX_GROUPS = 10  # combinations of the other entries at which a factor is checked
_MAX_LEVELS = 20  # levels that are compared at each of these combinations


def describe_lost_levels(scenario_class: type[Scenario], design: Design) -> list[Caution]:
    """Return a caution for each factor with two levels that build equal settings, and those that building issues."""
    cautions: list[Caution] = []
    for name in dict.fromkeys(factor.partition(".")[0] for factor in design.levels):
        if not _takes_settings_objects(scenario_class, design, name):
            continue

        factors = [factor for factor in design.levels if factor.partition(".")[0] == name]
        codes = {
            factor: _number_levels(design, factor) for factor in factors if len(design.levels[factor]) > 1
        }
        with remembering(), collect_cautions(cautions):
            if factors != [name]:  # a dotted factor can issue a caution even if it has only one level
                with suppress(InputError):
                    scenario_class(**design.point(0))
            for factor in codes:
                pair = _find_lost_pair(scenario_class, design, factor, codes)
                if pair:
                    cautions.append(_describe_lost_pair(factor, pair, factors))
    return cautions


def _takes_settings_objects(scenario_class: type[Scenario], design: Design, name: str) -> bool:
    levels = design.levels.get(name) or [get_default_or_none(scenario_class.model_fields[name])]
    objects = (level for level in levels if is_settings_object(level) or _is_dict_text(level))
    return any(holds_user_settings(scenario_class, name, level) for level in objects)


def _is_dict_text(level: Any) -> bool:
    return isinstance(level, str) and level.startswith("{")


def _number_levels(design: Design, factor: str) -> list[int]:
    """Return a number for the factor's level at each point. Paired levels can repeat, and then share their number."""
    levels = design.levels[factor]
    objects = {id(level): level for level in levels}
    keys = {address: level_to_key(level) for address, level in objects.items()}
    numbers = {key: number for number, key in enumerate(keys.values())}
    places = design.find_level_indices(np.arange(len(design)))[factor]
    return [numbers[keys[id(levels[place])]] for place in places]


def _find_lost_pair(
    scenario_class: type[Scenario], design: Design, factor: str, codes: Mapping[str, list[int]]
) -> tuple[Any, ...]:
    """Return two levels that build equal settings, or nothing. `codes` numbers the levels of the object's factors."""
    groups: dict[tuple[int, ...], dict[int, int]] = defaultdict(dict)
    for point, code in enumerate(codes[factor]):
        others = tuple(column[point] for other, column in codes.items() if other != factor)
        groups[others].setdefault(code, point)

    comparable = [list(group.values()) for group in groups.values() if len(group) > 1]
    for group in _pick_evenly(comparable, _MAX_GROUPS):
        points = [design.point(point) for point in _pick_evenly(group, _MAX_LEVELS)]
        if pair := _find_equal_settings(scenario_class, factor, points):
            return pair
    if comparable:
        return ()

    # The points of a sample differ in all factors, so each one is compared with itself at another level. The sweep does
    # not run these combinations, so the factor counts as lost only if it has no effect on any of them.
    pair = ()
    for points in _swap_levels(design, factor, codes[factor]):
        pair = _find_equal_settings(scenario_class, factor, points)
        if not pair:
            break
    return pair


def _swap_levels(design: Design, factor: str, codes: list[int]) -> Iterator[list[dict[str, Any]]]:
    """Yield some points, each together with a variant that has another point's level of the factor."""
    point_of_level = {code: point for point, code in enumerate(codes)}
    chosen = _pick_evenly(list(point_of_level.values()), _MAX_GROUPS)
    for first, second in pairwise(map(design.point, chosen)):
        yield [first, first | {factor: second[factor]}]
        yield [second, second | {factor: first[factor]}]


def _pick_evenly[Item](items: Sequence[Item], limit: int) -> list[Item]:
    places = np.linspace(0, len(items) - 1, min(limit, len(items))).round()
    return [items[int(place)] for place in places]


def _find_equal_settings(
    scenario_class: type[Scenario], factor: str, points: Sequence[Mapping[str, Any]]
) -> tuple[Any, ...]:
    """Return the factor's levels at the first two points with equal settings, or nothing."""
    known: dict[int, tuple[Hashable, Any]] = {}
    level_by_content: dict[Hashable, Any] = {}
    for point in points:
        try:
            settings = getattr(scenario_class(**point), factor.partition(".")[0])
        except InputError:  # the plan reports an invalid point if it belongs to the sweep
            continue
        content = _freeze_content(settings, known)
        if content in level_by_content:
            return level_by_content[content], point[factor]
        level_by_content[content] = point[factor]
    return ()


def _freeze_content(value: Any, known: dict[int, tuple[Hashable, Any]]) -> Hashable:
    """Return a key that only equal values share. `known` keeps each value by its id, so that it is read only once."""
    if id(value) in known:
        return known[id(value)][0]

    known[id(value)] = "cycle", value
    content: Hashable
    if is_settings_object(value):
        private = getattr(value, "__pydantic_private__", None) or {}
        slots = {
            slot: getattr(value, slot, None) for slot in getattr(type(value), "__dataclass_fields__", ())
        }
        entries = {**slots, **getattr(value, "__dict__", {}), **private, **read_entries(value)}
        # the order counts, because a model can loop over a dict
        frozen_entries = tuple((key, _freeze_content(entry, known)) for key, entry in entries.items())
        value_type: type = type(value)
        content = value_type, frozen_entries
    else:
        content = take_fingerprint(value)
    known[id(value)] = content, value
    return content


def _describe_lost_pair(factor: str, pair: tuple[Any, ...], factors: Sequence[str]) -> Caution:
    first, second = (shorten_text(level_to_label(level)) for level in pair)
    inner = [other for other in factors if other.startswith(f"{factor}.")]
    if inner:
        fix = f"if they differ only in {' or '.join(inner)}, set this entry in one place"
    else:
        fix = "check whether your class overwrites or limits the value, and vary an entry that it keeps"
    scope = " in at least one combination" if len(factors) > 1 else ""
    finding = f"the levels {first} and {second} of {factor} give your model equal settings{scope}"
    return Caution.idle(
        factor, finding, fix=fix, plain="two of the compared levels give the model equal settings"
    )
