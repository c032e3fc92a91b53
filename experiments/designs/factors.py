"""Factors: the field of a scenario that each factor sets, and its levels as objects of this field's type."""

from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import lru_cache
from os import PathLike
from types import NoneType, UnionType
from typing import Annotated, Any, Union, get_args, get_origin

from pydantic import PydanticUserError, TypeAdapter
from pydantic.fields import FieldInfo

from ...core.advice import advise_on_settings
from ...core.agent_classes import add_advice_on_misplaced_class
from ...core.dotted_parameters import holds_user_settings
from ...core.errors import InputError, UnknownNameError, quote_value
from ...core.parameter_names import add_suffixes, find_factor_name
from ...core.parameters import Parameters, allow_incomplete_parts, get_public_name, list_changed_parameters
from ...core.settings_objects import find_entry
from ...core.text_form import parse_text_form
from ...models.agreement import AgreementModel
from ...models.mesa_model import add_open_parameters
from ...models.mesa_model.constructor import ClassAddress
from ...models.mesa_model.scenario_names import reject_scenario_prefix
from ...models.placements._corruptible import is_corruptible_field
from .design import Design
from .labelled_levels import DefaultLevels, join_levels, list_added_parameters, list_levels, replace_values
from .level_forms import PLAIN, level_to_json
from .levels import WRONG_RANGE, check_levels_are_distinct

__all__ = [
    "accepts_level",
    "add_control_defaults",
    "add_network_sizes",
    "add_suffixes_to_design",
    "build_levels",
    "build_part",
    "check_names",
    "describe_level",
    "find_field_of_factor",
]


def add_control_defaults(
    model: type[AgreementModel], factors: Mapping[str, Any], control: Iterable[str]
) -> dict[str, Any]:
    """Return the factors, and the defaults of those fields that have a control level but no other level."""
    fields = model.Scenario.model_fields
    given = {str(factor): levels for factor, levels in factors.items()}
    for factor in control:
        if factor not in given and factor in fields:
            default = fields[factor].get_default(call_default_factory=True)
            given[factor] = DefaultLevels([default])
    return given


def add_suffixes_to_design(model: type[AgreementModel], design: Design) -> Design:
    """Return the design in which a factor such as `steps` has the name of its field, `steps_parameter`."""
    fields = model.Scenario.model_fields
    return replace(
        design,
        levels=add_suffixes(design.levels, fields),
        control=tuple(find_factor_name(factor, fields) for factor in design.control),
        chosen=design.chosen and add_suffixes(design.chosen, fields),
        named=add_suffixes(design.named, fields),
    )


def check_names(model: type[AgreementModel], levels: Mapping[str, Sequence[Any]]) -> None:
    """Raise InputError if a factor is no parameter of the model. The message says what to write instead."""
    fields = model.Scenario.model_fields
    noun = f"factor of {get_public_name(model)}"
    for factor in levels:
        if factor.partition(".")[0] not in fields:
            reject_scenario_prefix(model, factor)
            first = {name: values[0] for name, values in levels.items()}
            several = [name for name, values in levels.items() if len(values) > 1]
            error = UnknownNameError(noun, factor, fields).but(setting=factor)
            refusal = advise_on_settings(model.Scenario, first, several, noun) or error
            raise add_advice_on_misplaced_class(model.Scenario, first, refusal)


def build_levels(model: type[AgreementModel], design: Design) -> dict[str, tuple[Any, ...]]:
    """Return the levels. Parts, such as a network or a rule, are objects that are constructed once for all points."""
    fields = model.Scenario.model_fields
    check_names(model, design.levels)

    built = {}
    for factor, levels in _apply_network_options(model, design.levels).items():
        part, _, parameter = factor.partition(".")
        if parameter and _is_set_by_levels(model, part, parameter, design.levels.get(part, ())):
            raise InputError(f"{factor} is also set in a level of {part}", "set it in one place")
        _reject_mistyped_ranges(factor, levels, find_field_of_factor(model, design, factor))
        if part == factor and not set(map(type, levels)) <= PLAIN:
            levels = replace_values(levels, [build_part(fields[factor], level) for level in levels])
            if not design.side_by_side:
                check_levels_are_distinct(factor, levels)
        built[factor] = levels
    return built


def add_network_sizes(design: Design, resized: Mapping[int, Parameters]) -> Design:
    """Return the design whose networks state the sizes that the model chose at some points, such as ring(n=22).

    A level that has different sizes at different points stays as it is. The column `nodes` then shows the sizes.
    """
    levels = design.levels.get("network")
    if levels is None:
        return design

    varied = {factor.partition(".")[2] for factor in design.levels if factor.startswith("network.")}
    sizes: dict[Any, list[dict[str, Any]]] = {}
    for point, place in enumerate(design.find_level_indices(range(len(design)))["network"].tolist()):
        used = resized.get(point)
        own = {} if used is None else {name: getattr(used, name) for name in used.model_fields_set - varied}
        known = sizes.setdefault(str(levels[place]), [])
        if own not in known:
            known.append(own)

    sized = []
    for level in levels:
        found = sizes.get(str(level), [])
        has_one_size = len(found) == 1 and bool(found[0])
        sized.append(level.but(**found[0]) if has_one_size else level)
    if not design.side_by_side:
        check_levels_are_distinct("network", sized)

    notes = [
        f"network={text} takes the size that each point needs; the column nodes shows it"
        for text, own in sizes.items()
        if len(own) > 1
    ]
    return replace(
        design,
        levels={**design.levels, "network": replace_values(levels, sized)},
        sources=(*design.sources, *notes),
    )


def _apply_network_options(
    model: type[AgreementModel], levels: Mapping[str, tuple[Any, ...]]
) -> Mapping[str, tuple[Any, ...]]:
    """Return the levels. Factors such as `network.weight` join `network` if they change how an object is read.

    A folder stores the network, and not the data frame or the graph. Such a factor could not be applied later.
    """
    dotted = {factor: values for factor, values in levels.items() if factor.startswith("network.")}
    field = model.Scenario.model_fields.get("network")
    given = {id(level): level for level in levels.get("network", ())} if dotted else {}
    objects = [
        level
        for level in given.values()
        if not isinstance(level, str | PathLike | Mapping | Parameters | None)
    ]
    if field is None or not objects:
        return levels

    def build_network(level: Any, changes: Mapping[str, Any]) -> Any:
        return build_part(
            field, model.Scenario.merge_dotted_parameters({"network": level, **changes})["network"]
        )

    def can_apply_later(level: Any, now: Mapping[str, Any], later: Mapping[str, Any]) -> bool:
        with suppress(InputError):
            at_once = build_network(level, {**now, **later})
            first = build_network(level, now)
            # the scenario reports a wrong parameter
            return not isinstance(at_once, Parameters) or level_to_json(at_once) == level_to_json(
                build_network(first, later)
            )
        return False

    fixed = {factor: values[0] for factor, values in dotted.items() if len(set(map(repr, values))) == 1}
    parts = [build_part(field, level) for level in objects]
    are_parts = all(isinstance(part, Parameters) for part in parts)
    if are_parts and all(can_apply_later(level, {}, fixed) for level in objects):
        fixed = {}
    for factor in dotted.keys() - fixed.keys():
        values = {repr(level): level for level in dotted[factor]}.values()
        if not all(can_apply_later(level, fixed, {factor: value}) for level in objects for value in values):
            raise InputError(
                f"{factor} can have only one level for a network that was made in Python",
                "save the network as a file, such as with to_csv, and give its path",
            )

    read = {key: build_network(level, fixed) for key, level in given.items()}
    added = {}
    if fixed:
        added = {
            key: list_added_parameters(build_part(field, level), read[key]) for key, level in given.items()
        }

    networks = []
    for level in list_levels(levels["network"]):
        key = id(level.value)
        networks.append(level.refine_value(read[key], added.get(key) or {}))
    kept = {factor: values for factor, values in levels.items() if factor not in fixed}
    return {**kept, "network": join_levels(networks)}


def _is_set_by_levels(model: type[AgreementModel], part: str, path: str, levels: Sequence[Any]) -> bool:
    """Return whether a dotted factor would overrule the levels of its part.

    A settings object has a value for every entry, so only a difference between the levels counts as a choice.
    """
    entries = set()
    for level in levels:
        if not holds_user_settings(model.Scenario, part, level):
            if path in _read_parameters_set_by_level(level):
                return True
        elif (entry := find_entry(level, path)) is not None:
            entries.add(repr(entry))
    return len(entries) > 1


def find_field_of_factor(model: type[AgreementModel], design: Design, factor: str) -> FieldInfo | None:
    """Return the field that a factor sets, in the scenario or in one of its parts ("network.n"); None if unknown."""
    name, _, parameter = factor.partition(".")
    fields = add_open_parameters(model, [name]).Scenario.model_fields
    field = fields[find_factor_name(name, fields)]
    if not parameter:
        return field
    level = next(iter(design.levels.get(name, ())), field.get_default(call_default_factory=True))
    declared: FieldInfo | None = getattr(type(build_part(field, level)), "model_fields", {}).get(parameter)
    if declared is None and isinstance(find_entry(level, parameter), float):
        return FieldInfo.from_annotation(float)  # a sample from "0..1" must draw fractions
    return declared


def takes_only_integers(field: FieldInfo | None) -> bool | None:
    """Return whether a field takes whole numbers, but no others; None if the ends of its range show this."""
    kinds = _list_accepted_types(None if field is None else field.annotation)
    if field is None or not kinds & {int, float}:
        return None
    # an untyped parameter of a Mesa model accepts all numbers, even if its default is a whole number
    # the same applies to a parameter such as a quota, which is a count, a share or a word
    if {int, float} <= kinds and type(field.default) in (int, str):
        return None
    return float not in kinds


def _list_accepted_types(annotation: Any) -> set[Any]:
    """Return the types that a field accepts.

    >>> _list_accepted_types(int | None) == {int, type(None)}
    True
    """
    if get_origin(annotation) is Annotated:
        return _list_accepted_types(get_args(annotation)[0])
    if get_origin(annotation) in (Union, UnionType):
        return set().union(*map(_list_accepted_types, get_args(annotation)))
    return {annotation}


def _reject_mistyped_ranges(factor: str, levels: Sequence[Any], field: FieldInfo | None) -> None:
    """Raise InputError if a field that takes numbers has a level such as "0-3", "0:3" or "0..3"."""
    if field is None or not _takes_numbers(field.annotation) or set(map(type, levels)) <= PLAIN:
        return
    for level in levels:
        match = WRONG_RANGE.fullmatch(level) if isinstance(level, str) else None
        if match:
            *ends, third = match.groups()
            # other languages write the step in another place, as in 0:0.1:1
            form = f"{factor}={'FIRST..LAST' if third else '..'.join(ends)}"
            needs_no_step = not third and all(float(end).is_integer() for end in ends)
            plain = f"{form} or " if needs_no_step else ""
            raise InputError(
                f"{factor}={quote_value(level)} is not a number; write a range as {plain}{form}..STEP"
                + (", without other levels" if ".." in level and ":" not in level else "")
            )


def _takes_numbers(annotation: Any) -> bool:
    """Return whether a field takes numbers but no text: true for `int` and `float | None`, false for `int | str`."""
    if get_origin(annotation) is Annotated:
        return _takes_numbers(get_args(annotation)[0])
    forms = set(get_args(annotation)) if get_origin(annotation) in (Union, UnionType) else {annotation}
    return bool(forms & {int, float}) and forms <= {int, float, NoneType}


def _read_parameters_set_by_level(level: Any) -> Mapping[str, Any]:
    """Return the parameters that a level sets, if it is a part, or describes one as a text or as a mapping."""
    if isinstance(level, Parameters):
        return {parameter: getattr(level, parameter) for parameter in list_changed_parameters(level)}
    if isinstance(level, str):
        with suppress(InputError):  # a level may be the path of a file
            return parse_text_form(level)[2]
    return level if isinstance(level, Mapping) else {}


def build_part(field: FieldInfo, level: Any) -> Any:
    """Return the part that a text, a mapping or a graph describes. Return any other level unchanged."""
    if level is None or isinstance(level, bool | int | float | Parameters):
        return level
    try:
        with allow_incomplete_parts():  # another factor, such as valuation.sheet, can change the part
            made = _build_validator(field).validate_python(level)
    except ValueError, PydanticUserError:  # the scenario later raises an error with a clearer message
        return level
    if is_corruptible_field(field):  # a class becomes its name, so a folder needs no code to read it
        return list(made) if isinstance(made, tuple) else made
    return made if isinstance(made, Parameters | ClassAddress) else level


def describe_level(owner: type[Parameters], factor: str, label: Any) -> Any:
    """Return the content of a level, as the identity of a sweep has it."""
    field = owner.model_fields.get(factor)
    return level_to_json(label if field is None else build_part(field, label))


def accepts_level(field: FieldInfo, level: Any) -> bool:
    """Return whether a level has the type and the bounds of a field."""
    try:
        _build_validator(field).validate_python(level)
    except ValueError, PydanticUserError:
        return False
    return True


@lru_cache(maxsize=1_000)  # a validator takes much longer to make than to use
def _build_validator(field: FieldInfo) -> TypeAdapter[Any]:
    kind: Any = Annotated[field.annotation, field.title, *field.metadata]
    return TypeAdapter(kind)
