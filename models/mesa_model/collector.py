"""Find the DataCollectors and the DataRecorders of a user's model.

Such a *source* of data is an attribute of the model, or lies in one: in a dict, a list, a tuple, or a helper object.
The *main* source is the attribute `datacollector`, or else the only attribute that is a DataCollector.
"""

from collections.abc import Iterator
from functools import lru_cache
from types import FunctionType, MethodType, ModuleType
from typing import Any, NamedTuple

import mesa
import numpy as np

from ..mesa_bridge.versions import BaseDataRecorder
from .dict_columns import spell_key

__all__ = ["Source", "find_agent_collector", "find_sources"]

_USUAL_NAME = "datacollector"
_SOURCE_TYPES = (mesa.DataCollector, BaseDataRecorder)
_CONTAINER_TYPES = (dict, list, tuple)
# Another model has its own time, so its data do not belong to the steps of this one.
_FOREIGN_TYPES = (mesa.Model, mesa.Agent, type, ModuleType, FunctionType, MethodType, np.ndarray)
_FOREIGN_PACKAGES = ("accord.models.", "accord.agents.", "mesa.", "networkx.", "pandas.", "random.")


class Source(NamedTuple):
    """A DataCollector or a DataRecorder, and its place in the model."""

    store: Any
    name: str  # the beginning of its columns if they need one, such as `regions_north`
    path: str  # as in the user's code, such as `regions['north']`
    is_main: bool = False

    @property
    def is_recorder(self) -> bool:
        """Whether it is a DataRecorder."""
        return not hasattr(self.store, "model_vars")


def find_sources(model: mesa.Model) -> list[Source]:
    """Return each source of a model once, beginning with the main one."""
    direct: list[Source] = []
    nested: list[Source] = []
    for attribute, value in vars(model).items():
        kind: type = type(value)
        if _is_source(kind):
            direct.append(Source(value, attribute, attribute))
        elif _can_hold_sources(kind):
            nested += _find_nested_sources(attribute, value)

    main = _choose_main_source(model, direct)
    source_by_id: dict[int, Source] = {}  # several attributes may refer to the same source
    for source in (*main, *direct, *nested):
        source_by_id.setdefault(id(source.store), source)
    return [*source_by_id.values()]


def find_agent_collector(model: mesa.Model) -> Any:
    """Return the first DataCollector of a model that has reporters for all agents; None without one."""
    stores = (source.store for source in find_sources(model))
    return next((store for store in stores if getattr(store, "agent_reporters", None)), None)


def _choose_main_source(model: mesa.Model, direct: list[Source]) -> list[Source]:
    """Return a list with the main source, or an empty one."""
    usual = getattr(model, _USUAL_NAME, None)  # it can be a property, or imitate a DataCollector
    if hasattr(usual, "model_vars"):
        return [Source(usual, _USUAL_NAME, _USUAL_NAME, is_main=True)]
    collectors = [source for source in direct if not source.is_recorder]
    is_only_one = len({id(source.store) for source in collectors}) == 1
    return [collectors[0]._replace(is_main=True)] if is_only_one else []


@lru_cache(maxsize=1000)
def _is_source(kind: type) -> bool:
    return issubclass(kind, _SOURCE_TYPES)


@lru_cache(maxsize=1000)
def _can_hold_sources(kind: type) -> bool:
    """Return whether the instances of a class are containers or helper objects."""
    if issubclass(kind, _CONTAINER_TYPES):
        return True
    is_foreign = issubclass(kind, _FOREIGN_TYPES) or f"{kind.__module__}.".startswith(_FOREIGN_PACKAGES)
    return kind.__dictoffset__ != 0 and not is_foreign


def _find_nested_sources(attribute: str, holder: Any) -> Iterator[Source]:
    is_container = isinstance(holder, _CONTAINER_TYPES)
    members = holder if is_container else vars(holder)
    values = members.values() if isinstance(members, dict) else members
    if not any(map(_is_source, {*map(type, values)})):  # a list of all agents is long, but has few types
        return
    for key, value in members.items() if isinstance(members, dict) else enumerate(members):
        if isinstance(value, _SOURCE_TYPES):
            path = f"{attribute}[{key!r}]" if is_container else f"{attribute}.{key}"
            yield Source(value, f"{attribute}_{spell_key(key) or type(key).__name__}", path)
