"""The settings of a run that a comparison holds fixed."""

from collections.abc import Iterable, Mapping
from contextlib import suppress

from ...core.errors import InputError
from ...core.parameters import Parameters, get_public_name
from ...core.typed_text import format_parameter
from ...models.shares import RIVALS, SHARE, has_traitor_share
from .controls import find_implied_edits
from .playback import Playback
from .scene_limits import drop_scene_limit
from .traitor_settings import drop_named_nodes

__all__ = ["list_held_settings", "varies_parameter_of"]


def varies_parameter_of(part: str, varied: Iterable[str]) -> bool:
    """Return whether a varied setting belongs to a part, as `network.n` belongs to `network`."""
    return any(path.startswith(f"{part}.") for path in varied)


def list_held_settings(playback: Playback, varied: Mapping[str, str]) -> dict[str, str]:
    """Return the settings that all runs share, as text.

    A sweep sets each parameter in one place. If a parameter of a part varies, such as `network.n`, the part is
    written without this parameter. The number and the share of traitors replace each other.
    """
    held = dict(drop_scene_limit(playback).settings) | drop_named_nodes(playback.scenario, varied)
    for name in playback.scenario._collect_held_defaults(varied):
        held[name] = format_parameter(playback.scenario, name)
    varies_conduct = any(path.partition(".")[0] == "conduct" for path in varied)
    if "conduct" not in held and not varies_conduct and not RIVALS.keys().isdisjoint(varied):
        with suppress(InputError):  # the plan reports invalid levels
            implied = find_implied_edits(playback.scenario, {"traitors": "1"})
            if "conduct" in implied:
                held["conduct"] = implied["conduct"]

    if has_traitor_share(type(playback.scenario)):
        if not RIVALS.keys().isdisjoint(varied):
            held = {name: text for name, text in held.items() if name not in RIVALS}
        elif getattr(playback.scenario, SHARE) is not None:
            held.pop("traitors", None)  # it follows from the share and the size of each network

    for field in sorted({path.partition(".")[0] for path in varied} - set(varied)):
        part = getattr(playback.scenario, field)
        if not isinstance(part, Parameters):  # the user has removed the part since the comparison began
            continue
        kept = [name for name in sorted(part.model_fields_set) if f"{field}.{name}" not in varied]
        inside = ", ".join(f"{name}={format_parameter(part, name)}" for name in kept)
        held[field] = get_public_name(type(part)) + (f"({inside})" if inside else "")
    return {name: text for name, text in held.items() if name not in varied}
