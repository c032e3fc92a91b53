"""The attribute `conduct`, whose assignment tells a `Society` that one of its agents has changed sides.

The agents of a society have the user's own classes, or even `mesa.Agent` itself, and these classes are stored, compared
and sent to workers as the user wrote them. The descriptor therefore belongs to `mesa.Agent`. For all agents without a
node in a society, it acts as an ordinary attribute.

A descriptor is slower than an ordinary attribute, so accord's own loops read `_conduct_of_accord`.
"""

import copyreg
from functools import cache
from inspect import getattr_static, ismemberdescriptor
from typing import Any

import mesa

from ...core.errors import InputError

__all__ = ["STORED_NAME", "choose_watched_class", "find_unwatched_class", "store_conduct"]

STORED_NAME = "_conduct_of_accord"
_MISSING: Any = object()


class _ConductAttribute:
    """Passes the assignments to a member on to its society."""

    def __get__(self, agent: Any, owner: type) -> Any:
        conduct = getattr(agent, STORED_NAME, _MISSING)
        return _read_ordinary_attribute(agent, owner) if conduct is _MISSING else conduct

    def __set__(self, agent: Any, choice: object) -> None:
        if hasattr(agent, STORED_NAME):
            agent.model._assign_conduct(agent, choice)
            return
        hidden = _find_hidden_attribute(type(agent))
        if hasattr(hidden, "__set__"):
            hidden.__set__(agent, choice)
        else:
            vars(agent)["conduct"] = choice

    def __delete__(self, agent: Any) -> None:
        if hasattr(agent, STORED_NAME):
            raise InputError("an agent of a Society needs its attribute conduct; to cure it, assign None")
        if vars(agent).pop("conduct", _MISSING) is _MISSING:
            raise AttributeError(f"{type(agent).__name__!r} object has no attribute 'conduct'")


_ATTRIBUTE = _ConductAttribute()


def _read_ordinary_attribute(agent: object, owner: type) -> Any:
    """Return what Python would find without the descriptor. `agent` is None if the class itself is asked."""
    if agent is not None and "conduct" in vars(agent):
        return vars(agent)["conduct"]
    hidden = _find_hidden_attribute(owner)
    if hidden is _MISSING:
        raise AttributeError(f"{owner.__name__!r} object has no attribute 'conduct'")
    return hidden.__get__(agent, owner) if hasattr(hidden, "__get__") else hidden


def _find_hidden_attribute(kind: type) -> Any:
    """Return the attribute `conduct` that the user has given to a class or to one of its bases."""
    for owner in kind.__mro__:
        found = owner.__dict__.get("conduct", _ATTRIBUTE)
        if found is not _ATTRIBUTE:
            return found
    return _MISSING


def choose_watched_class(kind: type) -> type[Any]:
    """Return the class itself, or a subclass if its own attribute `conduct` would hide the descriptor.

    Raises
    ------
    InputError
        If `conduct` is a property of the class.
    """
    if "conduct" not in vars(mesa.Agent):
        setattr(mesa.Agent, "conduct", _ATTRIBUTE)  # noqa: B010  # Mesa does not declare it
    return kind if getattr_static(kind, "conduct") is _ATTRIBUTE else _derive_watched_class(kind)


@cache
def _derive_watched_class(kind: type) -> Any:
    own = getattr_static(kind, "conduct")
    if hasattr(own, "__set__") and not ismemberdescriptor(own):
        raise InputError(
            f"{kind.__name__}.conduct is a property, so Society cannot tell when the agent becomes a traitor; remove "
            "it, and assign agent.conduct instead"
        )
    metaclass = _build_metaclass(type(kind))
    return metaclass(kind.__name__, (kind,), {"__module__": kind.__module__, "conduct": _ATTRIBUTE})


@cache
def _build_metaclass(base: type) -> Any:
    """Return a metaclass whose classes `pickle` stores as their base, because it cannot find them by name."""
    metaclass: Any = type("WatchedAgent", (base,), {})
    copyreg.pickle(metaclass, lambda derived: (choose_watched_class, derived.__bases__))
    return metaclass


def find_unwatched_class(kind: type) -> type:
    """Return the class for which `choose_watched_class` has returned this one."""
    is_derived = kind is not mesa.Agent and vars(kind).get("conduct") is _ATTRIBUTE
    return kind.__bases__[0] if is_derived else kind


def store_conduct(agent: Any) -> None:
    """Prepare a member that a copy has restored. Its state may hold `conduct` as an ordinary attribute."""
    watched = choose_watched_class(type(agent))
    if not hasattr(agent, STORED_NAME):
        agent._conduct_of_accord = getattr(agent, "conduct", None)
        vars(agent).pop("conduct", None)
        agent.__class__ = watched
