"""The text of models/typed.pyi, from which type checkers and editors know the parameters of each model.

At run time, a model takes ``**parameters`` and gives them to its scenario. The stub derives a class from each model,
whose ``__init__`` names these parameters. Only type checkers read it.
"""

import inspect
from collections.abc import Iterator
from types import NoneType, UnionType
from typing import Annotated, Any, Literal, Union, get_args, get_origin

from accord.agents.party.base import Party
from accord.core.catalogue import Catalogue, FileCatalogue
from accord.core.fields import explained
from accord.models.agreement import AgreementModel
from accord.models.catalogue import models
from accord.models.scenario import Scenario
from pydantic import BeforeValidator

__all__ = ["model_stub"]

_BEGINNING = '''\
"""The parameters of the models, for type checkers and editors. Do not edit: `make generate` writes this file."""
# mypy: disable-error-code="misc, overload-cannot-match"

from collections.abc import Iterable, Mapping
from os import PathLike
from typing import Any, ClassVar, Literal, Protocol, Self, overload

from pandas import DataFrame

{imports}

__all__ = [
{names}
]

class _Makes[Made](Protocol):
    def _checked_type(self) -> Made: ...
'''
# A subclass can have a scenario with more parameters. Pyright does not check the arguments of `__init__` if `__new__`
# may return Any. Only the model itself fits the protocol, because the method of a subclass takes only this subclass.
# The overloads belong to `_checked_type`, because editors would show those of `__new__` in place of the parameters.
_MODEL = '''
class _Exactly{name}(Protocol):
    def _checked_peer(self, other: {name}, /) -> None: ...

class {name}(_{name}):
    """{summary}"""

    Scenario: ClassVar[Any]
    def _checked_peer(self, other: Self, /) -> None: ...
    @overload
    def _checked_type(self: _Exactly{name}) -> {name}: ...
    @overload
    def _checked_type(self) -> Self | Any: ...
    def __new__[Made](cls: type[_Makes[Made]], *args: Any, **kwargs: Any) -> Made: ...
    def __init__(
        self,
{parameters}
    ) -> None:
        r"""{summary}

        Args:
{meanings}
        """
'''
# a class of agents can stand for an entry of these catalogues
_OF_AGENTS = ("rule", "protocol", "mechanism", "conduct", "trader", "tactic")


class _Types:
    """Writes types as text, and collects the imports that they need."""

    def __init__(self) -> None:
        self.imported: dict[type, str] = {Scenario: "AnyScenario"}  # inside a model, `Scenario` is its own

    def name(self, kind: type) -> str:
        """Return the name of a class in the stub. The second class of a name also gets the name of its subject."""
        if not kind.__module__.startswith("accord."):
            return "None" if kind is NoneType else kind.__name__
        taken = {"Protocol", *self.imported.values()}
        subject = kind.__module__.split(".")[2].title() if kind.__name__ in taken else ""
        return self.imported.setdefault(kind, subject + kind.__name__)

    def members(self, annotation: Any) -> list[str]:
        """Return the members of a union, or the type itself."""
        origin, inner = get_origin(annotation), get_args(annotation)
        if origin in (Union, UnionType):
            return [member for each in inner for member in self.members(each)]
        if origin is Annotated:
            return self.members(inner[0])
        if origin is Literal:
            return [f"Literal[{', '.join(map(repr, inner))}]", "str"]  # a loop over choices has the type str
        if origin is not None:  # pydantic takes any iterable for a tuple
            return [f"Iterable[{' | '.join(self.members(inner[0]))}]"]
        return [self.name(annotation)]

    def of_field(self, scenario: Any, name: str) -> list[str]:
        """Return all types that a parameter of a scenario takes. Any stands for forms that only a function knows."""
        field = scenario.model_fields[name]
        readers = [each.func for each in field.metadata if isinstance(each, BeforeValidator)]
        validators = scenario.__pydantic_decorators__.field_validators.values()
        readers += [
            each.func for each in validators if name in each.info.fields and each.info.mode != "after"
        ]
        forms = [form for reader in readers for form in self._forms(reader)]
        if "Mapping[Any, Any]" in forms:  # a catalogue also takes the class of an entry
            forms += [f"type[{name}]" for name in self.members(field.annotation) if name != "None"]
        return [*self.members(field.annotation), *forms]

    def _forms(self, reader: Any) -> Iterator[str]:
        """Yield the types that a validator turns into the value of a parameter."""
        yield "str"
        owners = [getattr(reader, "__self__", None), *inspect.getclosurevars(reader).nonlocals.values()]
        catalogue = next((each for each in owners if isinstance(each, Catalogue)), None)
        if catalogue is None:
            yield "Any"
            return
        yield "Mapping[Any, Any]"
        if catalogue.noun in _OF_AGENTS:
            yield f"type[{self.name(Party)}]"
        if isinstance(catalogue, FileCatalogue):
            yield "PathLike[str]"
        if "frame" in catalogue._unlisted:
            yield "DataFrame"
        if catalogue._given or type(catalogue) not in (Catalogue, FileCatalogue):
            yield "Any"


def model_stub() -> str:
    """Return the text of the stub."""
    types = _Types()
    types.imported |= {model: f"_{model.__name__}" for model in models.values()}
    classes = [_class(model, types) for model in models.values()]
    imports = sorted(
        f"from {kind.__module__.replace('accord.', '..', 1).removesuffix('._base')} import {kind.__name__}"
        + ("" if name == kind.__name__ else f" as {name}")
        for kind, name in types.imported.items()
    )
    names = "\n".join(f"    {model.__name__!r}," for model in models.values())
    return _BEGINNING.format(imports="\n".join(imports), names=names) + "".join(classes)


def _class(model: Any, types: _Types) -> str:
    fields = model.Scenario.model_fields
    shared = {
        name: parameter.annotation
        for base in reversed(model.__mro__)
        if issubclass(base, AgreementModel)
        for name, parameter in inspect.signature(base.__init__).parameters.items()
    }
    parameters = []
    for name, each in inspect.signature(model).parameters.items():
        members = types.of_field(model.Scenario, name) if name in fields else types.members(shared[name])
        is_plain = isinstance(each.default, str | int | float | tuple | None)
        default = repr(each.default if is_plain else str(each.default))
        parameters.append(f"{name}: {' | '.join(dict.fromkeys(members))} = {default}")
    # the parameters of the scenario come first, because editors show them in this order
    scenario, *named = parameters
    named.sort(key=lambda each: each.partition(":")[0] not in fields)
    if "seed" not in fields:
        named.append("seed: Any = None")  # a synonym of rng
    return _MODEL.format(
        name=model.__name__,
        summary=model.__doc__.partition("\n\n")[0],
        parameters="\n".join(f"        {each}," for each in (scenario, "*", *named)),
        meanings="\n".join(f"            {name}: {meaning}" for name, _, meaning in explained(fields)),
    )
