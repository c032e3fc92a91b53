"""Numbers for the members of a legislature, such as their weights: as a list, or by the names of the members.

In a sweep, a list contains levels. One list of numbers is therefore written as a text, "[2, 1, 1]", or inside another
list.
"""

from collections.abc import Mapping, Sequence
from math import isfinite
from numbers import Real
from typing import Any

from pydantic import BeforeValidator, ConfigDict, PlainSerializer, WithJsonSchema

from ....core.by_party import AttributeNumbers, name_in
from ....core.errors import InputError, UnknownNameError, quote_value
from ....core.parameters import Parameters
from ....core.text_form import text_to_value, written
from ...spreadsheets.decimals import number_in

__all__ = ["PerMember", "per_member"]


class PerMember(Parameters):
    """Numbers for members. The names of the members are the names of the parameters.

    >>> PerMember.given("{ann: 2, bob: 0.5}"), PerMember.given((2, 1, 1))
    (<{ann: 2, bob: 0.5}>, <[2, 1, 1]>)
    """

    model_config = ConfigDict(extra="allow")

    @classmethod
    def given(cls, choice: Any) -> PerMember:
        """Return the numbers that a list, a mapping, a series, a text form or the result of `canonical` describes."""
        choice = text_to_value(choice.strip()) if isinstance(choice, str) else choice
        if isinstance(choice, PerMember):
            return choice
        if isinstance(choice, str) and (name := name_in(choice)) != choice:
            return _OfAttribute(attribute=str(name))
        if isinstance(choice, Mapping) and choice.get("name") == "attribute":
            return _OfAttribute(attribute=choice["attribute"])
        if getattr(choice, "ndim", 0) == 1:
            choice = choice.to_dict() if hasattr(choice, "to_dict") else choice.tolist()
        if isinstance(choice, Mapping) and isinstance(choice.get("members"), list):
            choice = dict(choice["members"]) if choice.get("name") == "by-name" else choice["members"]
        if isinstance(choice, Mapping):
            return PerMember(**{str(name): _number(value) for name, value in choice.items()})
        if isinstance(choice, list | tuple | range):
            return _InOrder(**{str(node): _number(value) for node, value in enumerate(choice)})
        raise InputError(
            f"{quote_value(choice)} must have a number for each member",
            "write '[2, 1, 1]' or '{ann: 2, bob: 1}', with the quotes in a sweep",
        )

    @property
    def by_name(self) -> dict[str, float]:
        """The number of each member. In a list, the names are the node ids."""
        return self.model_extra or {}

    @property
    def names(self) -> tuple[str, ...]:
        """The names of the members; empty if they are only node ids."""
        return () if all(name.isdecimal() for name in self.by_name) else tuple(self.by_name)

    @property
    def size(self) -> int:
        """The number of members that a list or the names imply; 0 if there are only numbers for some node ids."""
        return len(self.names)

    def of(self, field: str, labels: Sequence[str], otherwise: float | None) -> tuple[float, ...]:
        """Return a number for each of the members with these labels. `otherwise` is for members without a number.

        Raises
        ------
        InputError
            If a name is unknown, or if a member has no number and `otherwise` is None.
        """
        known = set(labels)
        for name in self.by_name:
            if name not in known:
                raise UnknownNameError(f"member in {field}", name, labels)
        if otherwise is not None:
            return tuple(self.by_name.get(label, otherwise) for label in labels)
        for label in labels:
            if label not in self.by_name:
                raise InputError(
                    f"{field} has no number for the member {quote_value(label)}", "give one for each member"
                )
        return tuple(self.by_name[label] for label in labels)

    def but(self, **changes: Any) -> Any:
        """Return a copy in which some members have other numbers."""
        return self.given({**self.by_name, **changes})

    def canonical(self) -> dict[str, Any]:
        """Return the numbers as plain JSON values. They are in a list, because their order matters."""
        return {"name": "by-name", "members": [[*pair] for pair in self.by_name.items()]}

    def __str__(self) -> str:
        """Return the text form."""
        named = (
            f"{name if name.isdecimal() else written(name)}: {value}" for name, value in self.by_name.items()
        )
        return f"{{{', '.join(named)}}}"


class _OfAttribute(AttributeNumbers, PerMember):
    """The numbers in an attribute of the nodes."""

    model_config = ConfigDict(extra="forbid")

    def value(self, entry: Any) -> float:
        return _number(super().value(entry))

    def but(self, **changes: Any) -> Any:
        raise InputError(f"{self} has the numbers of all members", "change them in the table")


class _InOrder(PerMember):
    """A number for every member, in the order of the nodes."""

    @property
    def size(self) -> int:
        return len(self.by_name)

    @property
    def in_order(self) -> dict[str, tuple[float, ...]]:
        return {"": tuple(self.by_name.values())}

    def of(self, field: str, labels: Sequence[str], otherwise: float | None) -> tuple[float, ...]:
        if self.size != len(labels):
            raise InputError(
                f"{field} is a list of length {self.size}, but there are {len(labels)} members",
                "give one number for each member",
            )
        return tuple(self.by_name.values())

    def but(self, **changes: Any) -> Any:
        raise InputError(
            f"the list {quote_value(str(self))} has no names", "write {NAME: NUMBER, ...} to vary one member"
        )

    def canonical(self) -> dict[str, Any]:
        return {"name": "in-order", "members": [*self.by_name.values()]}

    def __str__(self) -> str:
        return written([*self.by_name.values()])


def _number(value: Any) -> float:
    if isinstance(value, str) and value.endswith("%") and (share := number_in(value)) is not None:
        value = share
    if isinstance(value, bool) or not isinstance(value, Real) or not isfinite(value) or value < 0:
        raise InputError(
            f"{quote_value(value)} is not valid for a member", "use a finite number of at least 0"
        )
    return int(float(value)) if float(value).is_integer() else float(value)


per_member = (
    BeforeValidator(PerMember.given),
    PlainSerializer(lambda numbers: numbers.canonical()),
    WithJsonSchema({"type": "string", "title": "numbers by member"}),
)
"""Annotations of a field with numbers for the members."""
