"""The run that gives a new `Society` its network and its traitors, within a sweep or outside one."""

from collections.abc import Callable, Mapping
from typing import Any, cast

from ...core.errors import InputError, UnknownNameError
from ...core.signatures import read_signature
from ..shares import SHARE
from .constructor import check_settings_and_take_run
from .default_group import build_scenario_outside_sweep
from .run import SocietyRun
from .scenario import SETTINGS

__all__ = ["find_or_create_run"]


def find_or_create_run(
    society_class: type, settings: Mapping[str, Any], seed: Callable[[], int]
) -> SocietyRun:
    """Return the run that is creating a society with these settings. Outside a run, `seed` places the traitors."""
    run = check_settings_and_take_run(settings)
    if run is not None:
        return cast(SocietyRun, run)

    for name in settings:
        if name.partition(".")[0] not in (*SETTINGS, SHARE, "channel"):
            raise UnknownNameError("parameter of Society", name, (*SETTINGS, SHARE, "channel"))

    scenario = build_scenario_outside_sweep(society_class, settings)
    if scenario.needs_trials:
        raise InputError(f"placement={scenario.placement} compares whole runs", "use it in accord.sweep")
    scenario.log_notes()
    scenario.warn_of_missing_traitors(defaults=_list_default_settings(society_class, settings))
    return SocietyRun(scenario, rng=seed())


def _list_default_settings(society_class: type[Any], settings: Mapping[str, Any]) -> list[str]:
    """Return the settings that have the default of a society's constructor, so that its caller has not chosen them."""
    parameters = read_signature(society_class.__init__).parameters
    return [
        name for name in settings.keys() & parameters.keys() if settings[name] is parameters[name].default
    ]
