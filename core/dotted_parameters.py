"""Dotted parameters: a name such as ``network.n`` sets one parameter of a part of a scenario."""

import re
from collections.abc import Mapping
from os import PathLike
from typing import Any

from pydantic import BeforeValidator
from pydantic.fields import FieldInfo

from .errors import InputError, UnknownNameError, place_error_in_field, quote_value
from .fields import list_entry_names
from .parameter_names import add_suffixes
from .parameters import (
    Parameters,
    allow_incomplete_parts,
    get_name_for_errors,
    is_of_accord,
    list_changed_parameters,
)
from .permissions import is_existing_permitted_file
from .settings_objects import replace_entries
from .text_form import parse_text_form, text_to_value
from .written_objects import Expression, find_default_expression, find_field_expression

__all__ = [
    "find_expression_of_field",
    "get_default_or_none",
    "holds_user_settings",
    "merge_dotted_parameters",
]

_STORED_LABEL = re.compile(r"given\(.*#[0-9a-f]{8}", re.DOTALL)  # as in given(table#1a2b3c4d)


def merge_dotted_parameters(
    scenario_class: type[Parameters], parameters: Mapping[str, Any]
) -> dict[str, Any]:
    """Return the parameters of a scenario, with each dotted one merged into its part."""
    fields = scenario_class.model_fields
    parameters = add_suffixes(parameters, fields)
    plain = {key: value for key, value in parameters.items() if "." not in key}
    dotted = {key: value for key, value in parameters.items() if "." in key}
    if "network.n" in dotted and (network := _find_network_that_converts_n(fields, parameters)):
        plain["network"] = network
        dotted["network.n"] = dotted.pop("network.n")  # last, because it fills the remaining dimensions

    changes_by_part: dict[str, dict[str, Any]] = {}
    for key, value in dotted.items():
        part, _, parameter = key.partition(".")
        if part not in fields:
            raise UnknownNameError.of_parameter(get_name_for_errors(scenario_class), part, fields)
        changes_by_part.setdefault(part, {})[parameter] = value

    for part, changes in changes_by_part.items():
        chosen = plain[part] if part in plain else get_default_or_none(fields[part])
        if holds_user_settings(scenario_class, part, chosen):
            settings = text_to_value(chosen) if isinstance(chosen, str) else chosen
            model = getattr(scenario_class, "_mesa_class", object)
            expression = None if part in plain else find_expression_of_field(scenario_class, part)
            plain[part] = replace_entries(part, settings, changes, model, expression)
            continue
        with allow_incomplete_parts():
            for parameter, value in changes.items():
                chosen = _wrap_user_data_in_reader(fields[part], chosen)
                chosen = _merge_parameter_into_choice(
                    part, chosen, parameter, value, is_given=part in parameters
                )
        plain[part] = chosen
    return plain


def get_default_or_none(field: FieldInfo) -> Any:
    """Return the default of a field; None if it has no default."""
    return None if field.is_required() else field.get_default(call_default_factory=True)


def find_expression_of_field(scenario_class: type[Parameters], name: str) -> Expression | None:
    """Return the expression in the user's code that has created the default of a field; None if it is unknown."""
    model = getattr(scenario_class, "_mesa_class", None)
    if model is None:
        return find_field_expression(scenario_class, name)
    return find_default_expression(model, name)


def holds_user_settings(scenario_class: type[Parameters], name: str, value: Any) -> bool:
    """Return whether the user has declared a field, and its value is neither a part of accord nor the text of one."""
    if isinstance(value, Parameters) or (isinstance(value, str) and not value.startswith("{")):
        return False
    field = scenario_class.model_fields.get(name)
    if field is not None and list_entry_names(field):
        return False
    built_in_bases = filter(is_of_accord, scenario_class.__mro__)
    return not any(name in getattr(base, "model_fields", ()) for base in built_in_bases)


def _find_network_that_converts_n(fields: Mapping[str, FieldInfo], parameters: Mapping[str, Any]) -> Any:
    """Return the network if it is an object or the default, and converts `n` to other parameters; otherwise None.

    The default of a model loses its dimensions, so that `network.n` can replace them.
    """
    if "network" not in fields or "ring" not in list_entry_names(fields["network"]):
        return None

    network = parameters.get("network", fields["network"].default)
    is_default = "network" not in parameters
    if is_default and isinstance(network, str):
        network = _resolve_choice_in_catalogue(fields["network"], network)
    if not hasattr(network, "size_parameters") or "n" in type(network).model_fields:
        return None

    dropped = network.size_parameters if is_default else ()
    kept = {name: value for name, value in network.collect_given_parameters().items() if name not in dropped}
    return type(network)(**kept) if dropped else network


def _wrap_user_data_in_reader(field: FieldInfo, chosen: Any) -> Any:
    """Return the part that reads a path, an object such as a data frame, or the label of a stored object.

    Other choices do not change.
    """
    is_label = isinstance(chosen, str) and _STORED_LABEL.match(chosen) is not None
    is_path = isinstance(chosen, str) and _is_data_path(chosen)
    is_object = not isinstance(chosen, str | Mapping | Parameters | None)
    if is_object and not isinstance(chosen, PathLike) and {"given", "ring"} <= set(list_entry_names(field)):
        # parameters such as network.weight say how the object becomes a network, so it is not converted yet
        return {"name": "given", "network": chosen}
    return _resolve_choice_in_catalogue(field, chosen) if is_path or is_label or is_object else chosen


def _is_data_path(text: str) -> bool:
    """Return whether a text names a file with data, and not a class or an entry such as ``loss(p=0.2)``."""
    if ".py:" in text:
        return False
    has_suffix = "." in text and text.rstrip()[-1] not in ")}"
    has_folder = "/" in text.partition("(")[0]
    return has_suffix or has_folder or is_existing_permitted_file(text)


def _resolve_choice_in_catalogue(field: FieldInfo, chosen: Any) -> Any:
    """Return the entry of a field's catalogue that a choice stands for; without a catalogue, the choice itself."""
    for constraint in field.metadata:
        if isinstance(constraint, BeforeValidator):
            choose: Any = constraint.func
            return choose(chosen)
    return chosen


def _merge_parameter_into_choice(
    part: str, chosen: Any, parameter: str, value: Any, *, is_given: bool
) -> Any:
    """Return `chosen`, the value of the field `part`, with one more parameter.

    `is_given` is True if the user gave `chosen`, and False if it is the default. If the user's choice already has
    another value for the same parameter, this is an error. An object has a value if the value differs from the default.
    """
    if isinstance(chosen, Parameters):
        try:
            merged = chosen.but(**{parameter: value})
        except InputError as error:
            raise place_error_in_field(error, part) from None
        was_set = is_given and parameter in list_changed_parameters(chosen)
        if was_set and getattr(merged, parameter) != getattr(chosen, parameter):
            raise InputError(f"{part}.{parameter} is given twice", "give it once")
        return merged

    if isinstance(chosen, str) and isinstance(text_to_value(chosen), Mapping):
        chosen = text_to_value(chosen)
    if isinstance(chosen, str):
        name, values, named = parse_text_form(chosen)
        if not values:
            chosen = {"name": name, **named}
    if not isinstance(chosen, Mapping):
        raise InputError(
            f"{part}.{parameter} cannot change {part}={quote_value(chosen)}",
            f"write {part}='name({parameter}=...)'",
        )

    chosen = {str(key): setting for key, setting in chosen.items()}  # names of parties can be numbers
    if parameter in chosen and is_given and _list_entries(chosen[parameter]) != _list_entries(value):
        raise InputError(f"{part}.{parameter} is given twice", "give it once")
    return {**chosen, parameter: value}


def _list_entries(value: Any) -> Any:
    """Return an array or a Series as a list, which can be compared as a whole. Other values do not change."""
    return value.tolist() if hasattr(value, "tolist") else value
