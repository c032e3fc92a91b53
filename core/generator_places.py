"""Find generators in the variables of the user's code, because the hooks see only those that a run creates."""

from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import islice
from random import Random
from types import FunctionType
from typing import Any

import numpy as np
from pydantic import BaseModel
lazy import mesa

from .calls import identify_call
from .code_owners import extends_framework, is_own_definition
from .fixed_generators import WatchedGenerator

__all__ = [
    "find_generators_of_model",
    "find_generators_of_parts",
    "find_older_generators",
    "list_first_members",
]

_GENERATOR_TYPES = {Random, np.random.Generator, np.random.RandomState}
_MAX_MEMBERS = 8  # a list can have thousands of agents

type _Found = list[tuple[str, Any]]  # the name of each variable, and its `Random` or bit generator


def find_older_generators(model_class: type, scenario: object) -> list[WatchedGenerator]:
    """Return the generators in a run's parameters, in the user's classes, and in the globals of their modules."""
    settings = vars(scenario)
    found = [*_list_generators(settings), *_list_generators_of_class(model_class, identify_call())]
    for value in settings.values():
        kind = value if isinstance(value, type) else type(value)
        if is_own_definition(kind) and extends_framework(kind):
            found += _list_generators_of_class(kind, identify_call())
    return [WatchedGenerator.before_run(generator, name) for name, generator in found]


def find_generators_of_model(model: mesa.Model) -> _Found:
    """Return each `Generator` of NumPy that a Mesa model or its first agent of a class has, except for Mesa's own."""
    agents = [next(iter(members), None) for members in model.agents_by_type.values()]
    found = []
    for holder in (model, *agents):
        for name, value in _walk_values(getattr(holder, "__dict__", {})):
            if type(value) is np.random.Generator and value is not model.rng:
                found.append((name, value.bit_generator))
    return found


def find_generators_of_parts(scenario: object) -> _Found:
    """Return the generators in the private attributes of a scenario's parts, which each run and party copies."""
    found = []
    for part in vars(scenario).values():
        if isinstance(part, BaseModel) and part.__pydantic_private__:
            copies = [*vars(part).get("_copies_by_party", {}).values()]
            for holder in (part, *copies[:1]):
                found += _list_generators(holder.__pydantic_private__ or {})
    return found


@lru_cache(maxsize=16)
def _list_generators_of_class(kind: type, call_id: str) -> _Found:
    """Return the generators that a class can reach, and those of the agents that its module names."""
    namespaces = {id(namespace): namespace for namespace in _walk_namespaces(kind)}
    values = [value for namespace in namespaces.values() for value in [*namespace.values()]]
    for agent_class in filter(extends_framework, values):
        namespaces |= {id(namespace): namespace for namespace in _walk_namespaces(agent_class)}
    return [entry for namespace in namespaces.values() for entry in _list_generators(namespace)]


def _walk_namespaces(kind: type) -> Iterator[Mapping[str, Any]]:
    """Yield the attributes of the user's classes among a class and its bases, and the globals of their methods."""
    for base in filter(is_own_definition, kind.__mro__):
        yield vars(base)
        # a worker can have a class without its module
        yield from (member.__globals__ for member in vars(base).values() if type(member) is FunctionType)


def _list_generators(variables: Mapping[str, Any]) -> _Found:
    values = _walk_values(variables)
    return [(name, _unwrap(value)) for name, value in values if type(value) in _GENERATOR_TYPES]


def _walk_values(variables: Mapping[str, Any]) -> Iterator[tuple[str, Any]]:
    """Yield the name of each variable with its value, or with each of its first members."""
    for name, variable in [*variables.items()]:
        for value in list_first_members(variable):
            yield name, value


def list_first_members(value: Any) -> Sequence[Any]:
    """Return the first values in a list, a tuple, a dict or the defaults of a function; otherwise the value itself."""
    kind = type(value)
    if kind is FunctionType:
        return value.__defaults__ or ()
    if kind is dict:
        return [*islice(value.values(), _MAX_MEMBERS)]
    return [*value[:_MAX_MEMBERS]] if kind is list or kind is tuple else (value,)


def _unwrap(generator: Any) -> Any:
    return generator if isinstance(generator, Random) else np.random.default_rng(generator).bit_generator
