"""An agent of a `Society` gains or loses a class of traitors during a run, and keeps its attributes."""

from collections.abc import Mapping
from functools import cache
from inspect import getattr_static
from typing import Any, Generic

import mesa

from ...core.errors import InputError
from ..traitor import Traitor
from .base import Party

__all__ = ["change_class", "initialise_traitor", "move_opinion"]


def change_class(agent: mesa.Agent, new: type[Any]) -> None:
    """Give an agent another class, or raise InputError if Python cannot."""
    old = type(agent)
    try:
        agent.__class__ = new
    except TypeError:
        raise InputError(
            f"an agent of the class {old.__name__} cannot become a {new.__name__}, because their __slots__ differ",
            "remove __slots__ from the class of traitors",
        ) from None
    move_opinion(agent, old)


def move_opinion(agent: object, old: type) -> None:
    """Put the opinion where the agent's new class looks for it. `Party` stores it under another name."""
    if _has_opinion_of_party(old) == _has_opinion_of_party(type(agent)):
        return
    source, target = "opinion", "_opinion_of_accord"
    if _has_opinion_of_party(old):
        source, target = target, source
    own = vars(agent)
    if source in own and target not in own:  # during `quote`, both hold the truth
        own[target] = own.pop(source)


def _has_opinion_of_party(kind: type) -> bool:
    return getattr_static(kind, "opinion", None) is Party.opinion


def initialise_traitor(agent: mesa.Agent, honest: type, keywords: Mapping[str, Any]) -> None:
    """Call the ``__init__`` of an agent's class of traitors, but not that of the honest class, which has run before."""
    derived: type = type(agent)
    agent.__class__ = _derive_class_without_honest_init(derived, honest)
    try:
        type(agent).__init__(agent, agent.model, **keywords)
    finally:
        agent.__class__ = derived


@cache
def _derive_class_without_honest_init(derived: type, honest: type) -> Any:
    """Return a subclass in which ``super().__init__`` does nothing when it leaves the classes of the traitor."""
    shared = {*honest.__mro__, *Traitor.__mro__} - {Generic}  # Python refuses `Generic` as a direct base
    bases = tuple(base for base in derived.__mro__ if base in shared)
    metaclass: Any = type(derived)
    barrier = metaclass("Initialised", bases, {"__init__": _skip_initialisation})
    return metaclass(derived.__name__, (derived, barrier), {"__module__": derived.__module__})


def _skip_initialisation(agent: object, *arguments: object, **keywords: object) -> None:
    """Leave the attributes of an agent as they are."""
