"""Rebuilt points: the scenarios that today's version makes of the stored levels of a folder. No code is imported."""

import warnings
from collections.abc import Mapping
from typing import Any

import numpy as np

from ...core.errors import InputError
from ...models.agreement import AgreementModel
from ...models.scenario import Scenario
from ..designs.factors import build_part
from ..designs.level_forms import level_to_manifest
from .layout import read_design
from .manifest_keys import Manifest
from .restored_levels import keep_known_parameters, restore_factors

__all__ = ["RebuiltPoints"]

_SAMPLE_SIZE = 100


class RebuiltPoints:
    """Builds the scenarios of a manifest's points. `sample` has all points of a small design."""

    def __init__(self, manifest: Manifest, model: type[AgreementModel]) -> None:
        self._model = model
        self._design = read_design(manifest["plan"])
        self._factors = keep_known_parameters(model, restore_factors(manifest))
        self.sample: list[int] = (
            np.random.default_rng(0).permutation(len(self._design))[:_SAMPLE_SIZE].tolist()
        )

    def list_refused(self, point: int, settings: Mapping[str, Any]) -> list[str]:
        """Return the further settings that a point cannot have: one, all, or none if it fails without them, too."""
        for refused in ([], *([name] for name in settings), [*settings]):
            others = {name: value for name, value in settings.items() if name not in refused}
            if self._build_scenario(point, others) is not None:
                return refused
        return []

    def list_differing(
        self, point: int, settings: Mapping[str, Any], expected: Mapping[str, Any]
    ) -> list[str]:
        """Return the parameters that do not get their `expected` labels at a point with further settings."""
        scenario = self._build_scenario(point, settings)
        if scenario is None:
            return []
        return [name for name, label in expected.items() if not _has_level(scenario, name, label)]

    def is_needless(self, point: int, settings: Mapping[str, Any], name: str) -> bool:
        """Return whether one of the further settings of a point is its default, or the conduct of no traitor."""
        others = {other: value for other, value in settings.items() if other != name}
        scenario = self._build_scenario(point, others)
        if scenario is None or scenario.matters_if_typed(name):
            return False
        is_idle = name == "conduct" and not scenario.traitors_by_kind()
        return is_idle or _has_level(scenario, name, settings[name])

    def _build_scenario(self, point: int, settings: Mapping[str, Any]) -> Scenario | None:
        """Return None if the scenario is refused, or needs code or files that are missing."""
        places = self._design.find_level_indices(point)
        levels = {factor: levels[places[factor]] for factor, levels in self._factors.items()}
        try:
            with warnings.catch_warnings(action="ignore"):  # the sweep has given its advice
                return self._model.Scenario(**(levels | dict(settings)))
        except InputError:
            return None


def _has_level(scenario: Scenario, name: str, label: Any) -> bool:
    value = build_part(type(scenario).model_fields[name], label)
    return bool(level_to_manifest(value) == level_to_manifest(vars(scenario)[name]))
