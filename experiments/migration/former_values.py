"""Find the parameters of a model for which the runs of a folder had other values than they would get today."""

from collections.abc import Collection
from importlib import import_module
from typing import Any

from ...core.former_defaults import REVISION, find_former_settings, list_former_defaults
from ...core.parameters import is_of_accord
from ...models.agreement import AgreementModel
from ..designs.factors import accepts_level
from ..designs.resolved_settings import StoredSettings, read_plain_defaults
from ..folders.layout import read_design
from ..folders.manifest_keys import Manifest
from ..folders.rebuilt_points import RebuiltPoints
from .agent_classes import find_former_relays, find_points_with_agent_classes
from .part_texts import PartTexts

__all__ = ["FormerValues"]

_ByPoint = dict[str, dict[int, Any]]  # the value of each parameter at some points
_NO_SETTINGS: StoredSettings = {"shared": {}, "by_point": {}, "parts": {}}


class FormerValues:
    """Compares the settings in a manifest with today's defaults."""

    def __init__(self, manifest: Manifest, model: type[AgreementModel]) -> None:
        self._manifest = manifest
        self._model = model
        self._owner = model.Scenario
        self._revision = manifest.get("revision", 0)
        self._design = read_design(manifest["plan"])
        self._settings = manifest["plan"].get("settings", _NO_SETTINGS)
        schemas = (manifest["plan"].get("scenario") or {}).get("properties", {})
        self._declared = {name: schema["default"] for name, schema in schemas.items() if "default" in schema}

    def find_all(self) -> _ByPoint:
        """Return the former value of each such parameter at the points that need one."""
        former = self._find_former_defaults()
        if self._revision <= 6:
            former |= find_former_relays(self._manifest, self._model)
        return {name: values for name, values in former.items() if values}

    def _find_former_defaults(self) -> _ByPoint:
        """Return the values that today's defaults would not give. A parameter can be left without points."""
        former = {name: self._read_values(name) for name in self._list_changed_defaults()}
        if list_former_defaults(self._owner, self._revision):
            parts = self._read_shared_defaults()
            for point in range(len(self._design)):
                typed = self._design.point(point)
                tabled = find_former_settings(self._owner, self._revision, typed, self._declared)
                for name, value in tabled.items():
                    stored = parts[name][point] if name in parts else self._state_defaults(name, value)
                    former.setdefault(name, {})[point] = stored
        if self._revision <= 1 and "trade" in str(self._design.levels.get("domain")):
            # only these folders need the modules of negotiations
            price_ranges = import_module(".price_ranges", __package__)
            former |= price_ranges.find_former_price_ranges(self._manifest, self._model)
        if "pairs" in former:  # a class of servers has always had one deal
            for point in find_points_with_agent_classes(self._manifest, "mechanism"):
                del former["pairs"][point]
        if not is_of_accord(self._model):  # a scenario would run the user's code
            return former

        # A default that follows other settings can change although its declaration stays. The revision then rises.
        if self._revision < REVISION and "settings" in self._manifest["plan"]:
            former |= self._find_other_derivations(former)
        if former:
            self._drop_refused_values(former)
            self._drop_needless_values(former)
        return former

    def _read_shared_defaults(self) -> _ByPoint:
        """Return the stored protocols or traders. They beat the table, which knows no valuations or user's classes."""
        stored = {*self._settings["shared"], *self._settings["by_point"]}
        return {name: self._read_values(name) for name in self._owner._leader_of_default if name in stored}

    def _list_changed_defaults(self) -> list[str]:
        """Return the untyped parameters whose declared default has changed, or has a part whose defaults have."""
        changed = []
        for name, today in read_plain_defaults(self._owner).items():
            if name in self._design.levels or name not in self._declared:
                continue
            then = self._declared[name]
            is_path = "/" in str(then) or "\\" in str(then)  # such a default moves with the user's code
            is_changed = then != today or self._state_defaults(name, then, factors=()) != then
            if is_changed and not is_path and accepts_level(self._owner.model_fields[name], then):
                changed.append(name)
        return changed

    def _find_other_derivations(self, former: _ByPoint) -> _ByPoint:
        """Return the further stored values that today's scenarios lack."""
        names = {*self._settings["shared"], *self._settings["by_point"]} - former.keys()
        stored = {name: self._read_values(name) for name in self._owner.model_fields if name in names}
        points = RebuiltPoints(self._manifest, self._model)
        differing = set()
        for point in points.sample:
            differing.update(
                points.list_differing(point, _select_point(former, point), _select_point(stored, point))
            )
        return {name: values for name, values in stored.items() if name in differing}

    def _drop_refused_values(self, former: _ByPoint) -> None:
        """Drop the values that a scenario refuses, as it does if a typed parameter would have no effect."""
        points = RebuiltPoints(self._manifest, self._model)
        if any(points.list_refused(point, _select_point(former, point)) for point in points.sample):
            for point in range(len(self._design)):
                for name in points.list_refused(point, _select_point(former, point)):
                    del former[name][point]

    def _drop_needless_values(self, former: _ByPoint) -> None:
        """Drop the values that no point needs, for example because a default has changed only for other settings."""
        points = RebuiltPoints(self._manifest, self._model)
        if len(points.sample) < len(self._design):
            return
        for name, values in [*former.items()]:
            if name not in self._owner.model_fields:  # a parameter of a part
                continue
            if all(points.is_needless(point, _select_point(former, point), name) for point in values):
                del former[name]

    def _read_values(self, name: str) -> dict[int, Any]:
        """Return the value of an untyped parameter at each point; its declared default if the folder has no other."""
        if varying := self._settings["by_point"].get(name):
            values = [self._state_defaults(name, value) for value in varying["values"]]
            return {point: values[index] for point, index in enumerate(varying["indices"])}
        value = self._settings["shared"].get(name, self._declared.get(name))
        return dict.fromkeys(range(len(self._design)), self._state_defaults(name, value))

    def _state_defaults(self, name: str, value: Any, factors: Collection[str] | None = None) -> Any:
        factors = self._design.levels if factors is None else factors
        texts = PartTexts(self._owner, name, factors, self._revision, self._settings["parts"])
        return texts.state_defaults(value)


def _select_point(by_point: _ByPoint, point: int) -> dict[str, Any]:
    return {name: values[point] for name, values in by_point.items() if point in values}
