"""Find the parameters of a model for which the runs of a folder had other values than they would get today."""

import warnings
from contextlib import suppress
from typing import Any

from ...core.errors import InputError
from ...core.former_defaults import REVISION, find_former_settings, list_former_defaults
from ...core.parameters import is_of_accord
from ...models.agreement import AgreementModel
from ..designs.factors import accepts_level, build_part
from ..designs.level_forms import level_to_manifest
from ..designs.resolved_settings import read_plain_defaults
from ..folders.layout import read_design
from ..folders.manifest_keys import Manifest
from ..folders.restored_levels import restore_factors
from .part_texts import PartTexts, find_factor_catalogue, list_varied_parameters

__all__ = ["FormerValues"]

_MAX_REBUILT_POINTS = 200


class FormerValues:
    """Compares the settings in a manifest with today's defaults."""

    def __init__(self, manifest: Manifest, model: type[AgreementModel]) -> None:
        self._manifest = manifest
        self._model = model
        self._revision = manifest.get("revision", 0)
        self._design = read_design(manifest["plan"])
        self._settings = manifest["plan"].get("settings", {"shared": {}, "by_point": {}, "parts": {}})
        schemas = (manifest["plan"].get("scenario") or {}).get("properties", {})
        self._declared = {name: schema["default"] for name, schema in schemas.items() if "default" in schema}

    def find_all(self) -> dict[str, dict[int, Any]]:
        """Return the former value of each such parameter at the points that need one."""
        former = {name: self._read_stored_values(name) for name in self._list_changed_defaults()}
        if list_former_defaults(self._model.Scenario, self._revision):
            for point in range(len(self._design)):
                typed = self._design.point(point)
                for name, value in find_former_settings(
                    self._model.Scenario, self._revision, typed, self._declared
                ).items():
                    former.setdefault(name, {})[point] = self._state_part_defaults(name, value)
        # A default that follows other settings can change although its declaration stays. The revision then rises.
        if self._revision < REVISION and "settings" in self._manifest["plan"] and is_of_accord(self._model):
            former |= {name: self._read_stored_values(name) for name in self._list_other_resolutions(former)}
        return former

    def _list_changed_defaults(self) -> list[str]:
        """Return the untyped parameters whose declared default has changed, or has a part whose defaults have."""
        changed = []
        for name, today in read_plain_defaults(self._model.Scenario).items():
            if name in self._design.levels or name not in self._declared:
                continue
            then = self._declared[name]
            is_path = isinstance(then, str) and not {"/", "\\"}.isdisjoint(
                then
            )  # it moves with the user's code
            is_changed = then != today or self._state_part_defaults(name, then, omits_varied=False) != then
            if is_changed and not is_path and accepts_level(self._model.Scenario.model_fields[name], then):
                changed.append(name)
        return changed

    def _list_other_resolutions(self, former: dict[str, dict[int, Any]]) -> list[str]:
        """Return the further parameters that today's scenarios resolve differently, at a point with each level."""
        names = [*self._settings["shared"], *self._settings["by_point"]]
        fields = self._model.Scenario.model_fields
        stored = {
            name: self._read_stored_values(name) for name in names if name in fields and name not in former
        }
        factors = restore_factors(self._manifest)
        points = self._design.find_first_points(self._design.levels)
        differing: dict[str, None] = {}
        for point in points[:: len(points) // _MAX_REBUILT_POINTS + 1]:
            typed = {
                factor: factors[factor][place]
                for factor, place in self._design.find_level_indices(point).items()
            }
            typed |= {name: values[point] for name, values in former.items() if point in values}
            # a scenario can need code or files that are missing
            with suppress(InputError), warnings.catch_warnings(action="ignore"):
                today = vars(self._model.Scenario(**typed))
                for name, values in stored.items():
                    if level_to_manifest(build_part(fields[name], values[point])) != level_to_manifest(
                        today[name]
                    ):
                        differing[name] = None
        return [*differing]

    def _read_stored_values(self, name: str) -> dict[int, Any]:
        """Return the value of an untyped parameter at each point; its declared default if the folder has no other."""
        if varying := self._settings["by_point"].get(name):
            values = [self._state_part_defaults(name, value) for value in varying["values"]]
            return {point: values[index] for point, index in enumerate(varying["indices"])}
        value = self._settings["shared"].get(name, self._declared.get(name))
        return dict.fromkeys(range(len(self._design)), self._state_part_defaults(name, value))

    def _state_part_defaults(self, name: str, value: Any, *, omits_varied: bool = True) -> Any:
        texts = PartTexts(self._revision, self._settings["parts"].get(name, {}))
        varied = list_varied_parameters(name, self._design.levels) if omits_varied else ()
        return texts.state_defaults(value, find_factor_catalogue(self._model.Scenario, name), varied)
