"""The order and the words of the settings in menus. The words are those of the figures."""

from collections.abc import Collection, Iterable
from dataclasses import replace

import pandas as pd

from ...core.parameters import Parameters
from ...core.text_form import written
from ...experiments.user_code.loading import get_model_address
from ...models.agreement import AgreementModel
from ...models.scenario import Scenario
from ..vocabulary.factors import list_catalogue_names, name_factor
from ..vocabulary.text_forms import write_text_form
from .controls import Control, controls
from .playback import Playback

__all__ = ["list_main_settings", "name_controls", "order_settings", "tabulate_parts"]

_MECHANISMS = ("mechanism", "protocol", "rule", "institution", "procedure")


def list_main_settings(paths: Collection[str]) -> list[str]:
    """Return the mechanism or its counterpart, the network, the traitors and their conduct, as far as they occur.

    >>> list_main_settings(["traitors", "deadline", "tactic", "procedure"])
    ['procedure', 'tactic', 'traitors']
    """
    main = [*_MECHANISMS, "tactic", "network", "traitors", "conduct"]
    if "mechanism" in paths:  # in a price ledger, the tactic only provides the prices
        main.remove("tactic")
    return [path for path in main if path in paths]


def order_settings(paths: Collection[str]) -> list[str]:
    """Return the settings of a menu, beginning with the main ones."""
    return list(dict.fromkeys([*list_main_settings(paths), *paths]))


def name_controls(playback: Playback) -> dict[str, Control]:
    """Return the controls of a run by their paths, with their labels and the words for their choices."""
    parts = tabulate_parts(playback.kind, [playback.scenario])
    named = {}
    for control in controls(playback.scenario):
        built_in = list_catalogue_names(parts, control.path) if control.choices else []
        words = {choice: write_text_form(choice, built_in) for choice in control.choices}
        named[control.path] = replace(control, label=str(name_factor(parts, control.path)), words=words)
    return named


def tabulate_parts(model: type[AgreementModel], scenarios: Iterable[Scenario]) -> pd.DataFrame:
    """Return the model and the parts of some scenarios as a frame of runs has them. They decide the factors' titles."""
    return pd.DataFrame([*map(_write_parts, scenarios)]).assign(model=get_model_address(model))


def _write_parts(scenario: Scenario) -> dict[str, str]:
    return {name: written(part) for name, part in scenario if isinstance(part, Parameters)}
