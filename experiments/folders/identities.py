"""Identities: compare the settings of two sweeps, as their manifests record them."""

import json
from collections.abc import Mapping
from typing import Any

from ...core.catalogue import is_changed
from ...core.errors import quote_value
from ..designs.level_forms import level_to_label, make_repr_stable
from ..user_code.origins import list_edited_user_code_names

__all__ = [
    "common",
    "describe_identity_difference",
    "difference",
    "fixed",
    "get_seed_argument",
    "level_text",
]

# A message shows an old and a new value only if they have at most this many characters together.
_MAX_SHOWN_LENGTH = 120
_MAX_SHOWN_LEVELS = 8  # a message only counts the levels of a longer list


def describe_identity_difference(there: Mapping[str, Any], here: Mapping[str, Any]) -> str:
    """Return a text with the first difference between two identities; empty if only code and versions differ.

    If the model's code has changed too, the text says so, because this can be the cause of the difference.
    """
    # An identity has the settings that determine the runs. `there` is the recorded one, and `here` the present one.
    if there.get("listed_seeds") != here.get("listed_seeds"):
        before, now = (quote_value(get_seed_argument(identity)) for identity in (there, here))
        return f"seed was {before} and is now {now}" if before != now else "the list of seeds has changed"

    factors_there, factors_here = there["factors"], here["factors"]
    ignored = {"code": None, "versions": None, "revision": None}  # both sides get the same value
    change = difference(
        {**there, "factors": common(factors_there, factors_here), **ignored},
        {**here, "factors": common(factors_here, factors_there), **ignored},
    )
    is_same_model = there.get("model") == here.get("model")
    if change and is_same_model and list_edited_user_code_names([there, here]):
        return f"{change}, and the source code of the model has changed"
    return change


def get_seed_argument(recorded: Mapping[str, Any]) -> Any:
    """Return the seed, or the list of seeds, from the identity or the plan in a manifest."""
    return recorded.get("listed_seeds", recorded["seed"])


def fixed(identity: Mapping[str, Any]) -> dict[str, Any]:
    """Return what must not change if a sweep gets more levels or replicates, in the form of an identity."""
    growable = ("where", "side_by_side", "control", "replicates", "listed_seeds")
    constant = {name: value for name, value in identity.items() if name not in growable}
    return {**constant, "factors": {}}


def common(level: Any, other: Any) -> Any:
    """Return a level without the parameters that the other level lacks, if they have their defaults.

    If only one of two recorded levels has a parameter, the other level comes from a version of accord without this
    parameter. The parameter then had its default value there.
    """
    if isinstance(level, Mapping) and isinstance(other, Mapping):
        shared = {}
        for name in sorted(level):
            if name in other or is_changed(level, name):
                shared[name] = common(level[name], other.get(name))
        return shared
    if isinstance(level, list) and isinstance(other, list) and len(level) == len(other):
        return [common(*pair) for pair in zip(level, other, strict=True)]
    return level


def difference(recorded: Any, current: Any, name: str = "", *, is_level: bool = False) -> str:
    """Return a text with the first difference between two identities. The text is empty if they are equal.

    With `is_level`, the values are a single level, or a part of one. The items of such a list are no levels.
    """
    if isinstance(recorded, Mapping) and isinstance(current, Mapping):
        return _describe_differing_key(recorded, current, name, is_level=is_level)
    if level_text(recorded) == level_text(current):
        return ""
    return _describe_differing_values(recorded, current, name, is_level=is_level)


def _describe_differing_values(recorded: Any, current: Any, name: str, *, is_level: bool) -> str:
    """Return a text about two unequal values. It shows both values if they are short enough."""
    before, now = _format_briefly(recorded), _format_briefly(current)
    are_too_long = len(before + now) > _MAX_SHOWN_LENGTH
    if is_level and are_too_long:
        return f"{name} has changed"

    # If the brief texts of two lists do not show the difference, name the first level that differs.
    are_lists = isinstance(recorded, list) and isinstance(current, list)
    is_only_counted = _has_long_list(recorded) or _has_long_list(current)
    hides_difference = before == now or is_only_counted or are_too_long
    if are_lists and hides_difference:
        for index, (old, new) in enumerate(zip(recorded, current, strict=False)):
            if level_text(common(old, new)) != level_text(common(new, old)):
                sizes = "" if len(recorded) == len(current) else f" (of {len(recorded)}, now {len(current)})"
                return difference(old, new, f"level {index + 1}{sizes} of {name}", is_level=True)

    if before == now:  # the brief texts hide the difference, so use the exact ones
        before, now = level_text(recorded), level_text(current)
    if len(before + now) <= _MAX_SHOWN_LENGTH:
        return f"{name} was {before} and is now {now}"
    if are_lists and len(recorded) != len(current):
        return f"{name} had {len(recorded)} levels and now has {len(current)}"
    return f"{name} has changed"


def _describe_differing_key(
    recorded: Mapping[Any, Any], current: Mapping[Any, Any], name: str, *, is_level: bool
) -> str:
    """Return a text with the first difference between two mappings; empty if they are equal."""
    for key in dict.fromkeys([*current, *recorded]):
        dotted_name = f"{name}.{key}" if name else key
        if key not in recorded:
            return f"{dotted_name} is set now, but not in the recorded runs"
        if key not in current:
            return f"{dotted_name} is set in the recorded runs, but not now"
        if change := difference(recorded[key], current[key], dotted_name, is_level=is_level):
            return change

    if list(recorded) != list(current) and name.startswith("factors"):
        return "the order of the factors differs"
    return ""


def level_text(level: Any) -> str:
    """Return a recorded level as a text for comparisons, in which 1 and 1.0 differ.

    A recorded level can have the memory addresses of functions. The text leaves them out.
    """
    return make_repr_stable(json.dumps(level, sort_keys=True))


def _format_briefly(value: Any) -> str:
    if isinstance(value, list):
        if len(value) > _MAX_SHOWN_LEVELS:
            return f"{len(value)} levels"
        return f"[{', '.join(map(_format_briefly, value))}]"
    return str(level_to_label(value))


def _has_long_list(value: Any) -> bool:
    """Return whether `_format_briefly` only counts the items of a value, or of a list in it."""
    return isinstance(value, list) and (len(value) > _MAX_SHOWN_LEVELS or any(map(_has_long_list, value)))
