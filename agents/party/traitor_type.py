"""The metaclass of `Traitor`: which agents count as traitors, and what a traitor keeps of its honest class."""

from abc import ABCMeta
from dataclasses import dataclass
from typing import Any

import mesa

from ...core.parameters import is_of_accord

__all__ = ["TraitorType"]


class TraitorType(ABCMeta):
    """The metaclass of all classes of traitors. It extends `ABCMeta`, so that they can also derive from `ABC`."""

    def __instancecheck__(cls, instance: object) -> bool:
        """Count every corrupted agent as a `Traitor`, although one with a built-in conduct keeps its honest class."""
        if type.__instancecheck__(cls, instance):
            return True
        is_base_of_all_traitors = not any(isinstance(base, TraitorType) for base in cls.__bases__)
        if is_base_of_all_traitors and isinstance(instance, mesa.Agent):
            return bool(getattr(instance, "is_traitor", False))
        return False

    def mro(cls) -> list[type]:
        """Put the user's classes before accord's, whose empty `step` and other defaults would otherwise hide theirs."""
        order = super().mro()
        end = order.index(mesa.Agent)
        return [cls, *sorted(order[1:end], key=is_of_accord), *order[end:]]

    def __init__(cls, *arguments: Any, **keywords: Any) -> None:
        """Uncover the attributes of mixins that come after `mesa.Agent`, because accord's classes must precede it."""
        super().__init__(*arguments, **keywords)
        order = cls.__mro__
        for mixin in order[order.index(mesa.Agent) + 1 : -1]:
            for name, value in vars(mixin).items():
                owners = [base for base in order if name in vars(base)]
                earlier = owners[: owners.index(mixin)]
                if earlier and all(map(is_of_accord, earlier)):
                    setattr(cls, name, value if hasattr(value, "__get__") else _ClassAttribute(mixin, name))


@dataclass(frozen=True)
class _ClassAttribute:
    """Reads an attribute from another class, in which the user may change it later."""

    owner: type
    name: str

    def __get__(self, agent: object, kind: type | None = None) -> object:
        return getattr(self.owner, self.name)
