"""The default of `corruptible` in a `Society` that is created outside a sweep.

A sweep builds a scenario class with the defaults of the user's constructor. A direct call passes these defaults on like
typed values, so it needs such a class, too, if they say who can be a traitor.
"""

from collections.abc import Mapping
from functools import lru_cache
from inspect import Parameter
from typing import Annotated, Any

from pydantic import create_model

from ...core.copies import make_field_with_default
from ...core.errors import InputError
from ..placements import Placement, placements
from ..placements._corruptible import CORRUPTIBLE
from .constructor import collect_constructor_parameters
from .scenario import ChannelScenario

__all__ = ["build_scenario_outside_sweep"]


def build_scenario_outside_sweep(society_class: type, settings: Mapping[str, Any]) -> ChannelScenario:
    """Return the scenario for the settings that have reached `Society`."""
    defaults = _read_defaults(society_class)
    typed = dict(settings)
    for name, default in defaults.items():
        if typed.get(name) is default:
            del typed[name]
    return _build_scenario_class(society_class)(**typed)


@lru_cache(maxsize=64)
def _read_defaults(society_class: type) -> Mapping[str, object]:
    parameters = collect_constructor_parameters(society_class)
    defaults = {name: parameter.default for name, parameter in parameters.items()}
    limiting = {}
    if defaults.get(CORRUPTIBLE) is not None and defaults[CORRUPTIBLE] is not Parameter.empty:
        limiting[CORRUPTIBLE] = defaults[CORRUPTIBLE]
    placement = _read_placement(defaults.get("placement"))
    if placement is not None and (limiting or placement.group is not None):
        limiting["placement"] = defaults["placement"]
    return limiting


def _read_placement(default: object) -> Placement | None:
    if not isinstance(default, str | Mapping | Placement):
        return None
    try:
        placement: Placement = placements.choose(default)
    except InputError:  # outside a sweep, the parameter can have the user's own meaning
        return None
    return placement


@lru_cache(maxsize=64)
def _build_scenario_class(society_class: type) -> type[ChannelScenario]:
    fields: dict[str, Any] = {}
    for name, default in _read_defaults(society_class).items():
        field = ChannelScenario.model_fields[name]
        checked = Annotated[field.annotation, *field.metadata]  # type: ignore[name-defined]
        fields[name] = checked, make_field_with_default(default)
    if not fields:
        return ChannelScenario
    return create_model(ChannelScenario.__name__, __base__=ChannelScenario, __module__=__name__, **fields)
