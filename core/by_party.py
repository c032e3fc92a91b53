"""Parameters that differ between parties.

With `ByParty`, users name single parties and their parts, such as tactics. A `PerParty` has a value for every party. At
first, it says only where the values come from, as in ``attribute(name=bound)``. A scenario knows the parties, and
replaces the parameter by a copy that also has their values. The copy has the same text form.
"""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from math import isfinite
from typing import Any, ClassVar, Self

import numpy as np
from numpy.typing import NDArray
from pydantic import (
    BeforeValidator,
    ConfigDict,
    Field,
    PlainSerializer,
    PrivateAttr,
    WithJsonSchema,
    model_validator,
)

from .errors import InputError, UnknownNameError, quote_value
from .fields import index_names
from .parameters import Parameters
from .text_form import parse_text_form, text_to_value, written

__all__ = [
    "AttributeNumbers",
    "ByParty",
    "FromAttribute",
    "GivenNumbers",
    "PerParty",
    "declare_attribute_field",
    "name_in",
    "numbers_in",
    "serialised",
    "walk_named_parts",
]


# A scenario holds the parameters of a model. A part is an object that such a parameter chooses, such as a tactic or a
# conduct. Each part has two forms: the text form that users type, such as "ring(n=9)", and the plain JSON values that
# `canonical` returns for storage. `written` returns the text form of a plain value, and `text_to_value` reads it.
class ByParty(Parameters):
    """Base of the parts of single parties. The names of the parties are the names of the parameters.

    A derived class annotates `__pydantic_extra__` with the catalogue of its parts.

    Attributes
    ----------
    _parameter
        The parameter of the scenario that has these parts, such as "tactics".
    _pairs, _example
        Words for messages: what users name, and the name of one part.
    """

    model_config = ConfigDict(extra="allow")
    _parameter: ClassVar[str]
    _pairs: ClassVar[str]
    _example: ClassVar[str]

    @classmethod
    def annotations(cls) -> tuple[Any, ...]:
        """Return the annotations of a scenario's field with these parts."""
        return (
            BeforeValidator(cls.given),
            PlainSerializer(cls.canonical),
            WithJsonSchema({"type": "string", "title": f"{cls._parameter} by party"}),
        )

    @classmethod
    def given(cls, choice: Any) -> Any:
        """Return the parts that a mapping, its text form, or the result of `canonical` describes."""
        choice = text_to_value(choice) if isinstance(choice, str) else choice
        if isinstance(choice, cls):
            return choice
        if not isinstance(choice, Mapping):
            raise InputError(
                f"{quote_value(choice)} must name {cls._pairs}", f"write {{NAME: {cls._example}}}"
            )
        if isinstance(choice.get("parties"), list):  # the result of `canonical`
            choice = dict(choice["parties"])
        return cls(**{str(name): part for name, part in choice.items()})

    @property
    def by_name(self) -> dict[str, Any]:
        """The part of each party."""
        return self.model_extra or {}  # pydantic keeps the parameters that the class does not declare here

    @property
    def joined(self) -> tuple[Parameters, ...]:
        """The parts."""
        return tuple(self.by_name.values())

    def but(self, **changes: Any) -> Any:
        """Return a copy in which some parties have other parts."""
        return type(self)(**{**self.by_name, **changes})

    def check(self, known: Collection[str]) -> None:
        """Raise InputError if there is no party with one of the names."""
        names = set(known)
        for name in self.by_name:
            if name not in names:
                raise UnknownNameError(f"party in {self._parameter}", name, known)

    def canonical(self) -> dict[str, Any]:
        """Return the parts as plain JSON values.

        The parties are in a list, and not keys of a mapping. When accord compares two recorded scenarios, it ignores
        keys that only one of them has, so it would overlook a further party.
        """
        return {
            "name": self._parameter,
            "parties": [[name, part.canonical()] for name, part in self.by_name.items()],
        }

    def __str__(self) -> str:
        """Return the text form."""
        return self.format_parts(str)

    def format_parts(self, format_part: Callable[[Parameters], str]) -> str:
        """Return the text form, with the texts that a function gives to the parts."""
        entries = []
        for name, part in self.by_name.items():
            key = name if name.isdecimal() else written(name)  # a node id needs no quotes
            entries.append(f"{key}: {format_part(part)}")
        return "{" + ", ".join(entries) + "}"


def declare_attribute_field(default: str, entries: str) -> Any:
    """Return the field `attribute` of a `FromAttribute` that reads some `entries`, such as "tactics"."""
    description = f"name of the node attribute with the {entries}"
    return Field(default, title=f"Node attribute with the {entries}", description=description)


class FromAttribute(Parameters):
    """Base of the entries ``attribute`` in the catalogues. A subclass declares the field `attribute`.

    Users can also write `name` for this field, as in ``attribute(name=opinion)``.
    """

    attribute: Any

    @model_validator(mode="before")
    @classmethod
    def _accept_name_for_attribute(cls, settings: Any) -> Any:
        if isinstance(settings, Mapping) and "name" in settings:
            others = {key: value for key, value in settings.items() if key != "name"}
            return {"attribute": settings["name"], **others}
        return settings

    def canonical(self) -> dict[str, Any]:
        # The key "name" identifies the entry of the catalogue, which is "attribute" for all subclasses.
        return {**super().canonical(), "name": "attribute"}

    def __str__(self) -> str:
        """Return the text form."""
        return f"attribute(name={written(self.attribute)})"


class PerParty(Parameters):
    """Base of parameters with one value for each party."""

    # the names of the parties and their values, both in the order of the nodes, and the cache of `array`
    _names: tuple[str, ...] = PrivateAttr(())
    _values: tuple[Any, ...] = PrivateAttr(())
    _array: NDArray[np.float64] | None = PrivateAttr(None)

    @property
    def by_node(self) -> tuple[Any, ...]:
        """The values in the order of the nodes; empty outside a scenario."""
        return self._values

    @property
    def array(self) -> NDArray[np.float64]:
        """The values as an array, if they are numbers."""
        if self._array is None:
            self._array = np.array(self._values, dtype=np.float64)
        return self._array

    @property
    def by_name(self) -> dict[str, Any]:
        """The value of each party; empty outside a scenario."""
        return dict(zip(self._names, self._values, strict=True))

    # Here, an entry is what the user wrote for one party, such as the attribute of its node.
    def value(self, entry: Any) -> Any:
        """Return the value that the entry of a party stands for: by default a number. An empty entry is None."""
        try:
            number = float(entry)
        except TypeError, ValueError:
            number = float("nan")
        if not isfinite(number):
            shown = "an empty entry" if entry is None else quote_value(entry)
            raise InputError(f"{shown} is not a number", "give a number, such as 0.5")
        return number

    def among(self, names: Sequence[str], entries: Sequence[Any]) -> Self:
        """Return a copy with the values of some parties, which have these names and entries.

        Raises
        ------
        InputError
            If an entry is invalid. The message names the party.
        """
        values = []
        for name, entry in zip(names, entries, strict=True):
            try:
                values.append(self.value(entry))
            except InputError as error:
                parameter = str(self)[:60]  # the text of many numbers can be long
                raise InputError.of(error).add_owners(
                    f"{parameter} of the party {quote_value(name)}"
                ) from None
        copy = self.model_copy()
        copy._names = tuple(names)
        copy._values = tuple(values)
        copy._array = None
        return copy


class AttributeNumbers(FromAttribute, PerParty):
    """The numbers in an attribute of the nodes."""

    attribute: str


class GivenNumbers(PerParty):
    """Numbers for the parties with these names. Without names, they are in the order of the nodes."""

    numbers: tuple[float, ...]
    names: tuple[str, ...] | None = None

    def __str__(self) -> str:
        """Return the text form."""
        return written(dict(zip(self.names, self.numbers, strict=True)) if self.names else self.numbers)


def name_in(choice: Any) -> Any:
    """Return the name of an attribute that a user wrote as ``role`` or as ``attribute(name=role)``."""
    if isinstance(choice, str) and choice.startswith("attribute("):
        _, positional, keywords = parse_text_form(choice)
        arguments = [*positional, *keywords.values()]
        if len(arguments) != 1:
            raise InputError(f"{quote_value(choice)} must name one attribute", "write attribute(name=NAME)")
        return arguments[0]
    return choice


def numbers_in(given: Any) -> PerParty | None:
    """Return the numbers for each party that a user has described; None for any other value, such as one number.

    >>> numbers_in("attribute(name=bound)"), numbers_in({"ann": 0.1}), numbers_in([0.1, 0.2]), numbers_in(0.1)
    (<attribute(name=bound)>, <{'ann': 0.1}>, <[0.1, 0.2]>, None)
    """
    if isinstance(given, PerParty):
        return given
    if isinstance(given, str):
        attribute = name_in(given)  # it returns the text unchanged unless that is "attribute(...)"
        if attribute != given:
            return AttributeNumbers(attribute=str(attribute))
        given = text_to_value(given)
    if isinstance(given, Mapping):
        if isinstance(given.get("name"), str):  # the result of `canonical`
            numbers_class = AttributeNumbers if given["name"] == "attribute" else GivenNumbers
            return numbers_class(**{key: value for key, value in given.items() if key != "name"})
        return GivenNumbers(numbers=tuple(given.values()), names=tuple(map(str, given)))
    if isinstance(given, list | tuple) or getattr(given, "ndim", 0) == 1:
        # A pandas Series can have the names of the parties in its index.
        return GivenNumbers(numbers=tuple(given), names=index_names(given))
    return None


def serialised(value: Any, usual: Callable[[Any], Any]) -> Any:
    """Return a field that can have numbers for each party as plain JSON values."""
    # `usual` is pydantic's own serialiser, for values such as a single number
    return value.canonical() if isinstance(value, PerParty) else usual(value)


def walk_named_parts(owner: Parameters) -> Iterator[tuple[str, Parameters]]:
    """Yield all objects in the parameters of an object, and in their parameters, with names such as "rule.epsilon"."""
    declared_fields = type(owner).__pydantic_fields__
    undeclared = owner.__pydantic_extra__ or {}  # such as the parties of a `ByParty`
    for field, value in (*owner.__dict__.items(), *undeclared.items()):
        # A value is one part or a tuple of parts, so its first element decides. Searching `__mro__` is much faster
        # than `isinstance` for abstract classes, and every scenario needs this test.
        first = value[0] if type(value) is tuple and value else value
        if Parameters not in type(first).__mro__:
            continue
        # `__dict__` also holds the values of cached properties, which are not parameters
        if field in owner.__dict__ and field not in declared_fields:
            continue

        parts = value if type(value) is tuple else (value,)
        for part in parts:
            yield field, part
            for name, inner in walk_named_parts(part):
                yield f"{field}.{name}", inner
