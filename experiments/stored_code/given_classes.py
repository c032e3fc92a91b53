"""Given classes: the addresses of the classes and functions that a sweep got as objects, as in ``mechanism=Cautious``.

The levels of such a sweep have only labels, such as "cautious(share=0.3)". The entry `classes` of a manifest or run
file therefore says which levels need which class, and where its code is. `class_loading.py` reads these addresses.
"""

import sys
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from types import FunctionType
from typing import Any, Literal

from ...core.code_owners import is_user_code
from ...core.errors import InputError
from ...core.parameters import OWN_NAME, Parameters, get_public_name, is_of_accord
from ...models.agreement import AgreementModel
from ...models.networks.topologies._function import FromFunction
from ..designs.level_forms import PLAIN, level_to_label
from ..designs.typed_values import has_recipe, name_value_class
from ..folders.manifest_keys import Manifest
from ..user_code.level_contents import code_in
from ..user_code.loading import get_model_address, make_address_absolute, relative
from ..user_code.model_source import ModelSource
from ..user_code.origins import LOADED
from ..user_code.user_modules import OWN_PACKAGE

__all__ = [
    "GivenClass",
    "collect_given_classes",
    "describe_unlisted_code",
    "list_unlisted_code",
    "locate_import_folder",
    "read_given_classes",
    "read_module_source",
    "select_classes",
]

Form = Literal["model", "part", "network", "plain", "value", "object"]
"""How a sweep uses code. A plain level is the class itself, and an object cannot be rebuilt from its label.

A value is the member of an enum or a named tuple. Its typed form names its class, which therefore lists no levels.
"""


@dataclass(frozen=True, kw_only=True)
class GivenClass:
    """A class or a function of the user, with the checksums of its files and the places of the levels that use it."""

    label: str
    form: Form
    module: str
    address: str
    source: Mapping[str, str]
    levels: dict[str, list[int]]

    @property
    def name(self) -> str:
        """The name in its file. A class from inside a function has the name that it would have outside."""
        return self.address.rpartition(":")[2].rpartition("<locals>.")[2]

    @property
    def file(self) -> Path:
        """The file that defined the class. It has no name if a notebook did."""
        return Path(self.address.rpartition(":")[0])

    @property
    def key(self) -> str:
        """The path of the file among its copies."""
        depth = self.module.count(".") + (2 if self.file.stem == "__init__" else 1)
        return "/".join(self.file.parts[-depth:])

    @property
    def obstacle(self) -> str:
        """The reason why accord cannot import the class by itself; empty if it can."""
        if self.form == "object":
            return "belongs to a level that only Python can create"
        if not self.source:
            return "was defined in a notebook or a console"
        if "<locals>" in self.address:
            return "was defined inside a function"
        if self.module == "__main__":
            return f"was defined in the script {self.file.name}"
        return ""

    def to_json(self, folder: Path) -> dict[str, Any]:
        """Return the entry for a manifest or a run file in a folder."""
        return {**vars(self), "address": relative(self.address, folder)}


def read_given_classes(manifest: Mapping[str, Any], folder: Path | None = None) -> list[GivenClass]:
    """Return the classes that a manifest or a run file lists. With its `folder`, their paths are absolute."""
    try:
        classes = [GivenClass(**entry) for entry in manifest.get("classes", ())]
    except TypeError as error:
        raise InputError(f"the list of classes cannot be read ({error})", "repeat the sweep") from None
    if folder is None:
        return classes
    return [replace(given, address=make_address_absolute(given.address, folder)) for given in classes]


def list_unlisted_code(manifest: Manifest) -> list[str]:
    """Return the names of the user's definitions if a manifest has no address at all."""
    if manifest.keys() & {"classes", "parts", "source"}:
        return []
    names = [key.removeprefix(LOADED) for key in manifest["identity"]["code"] if key.startswith(LOADED)]
    return sorted({name.partition(".")[0] for name in names})


def describe_unlisted_code(manifest: Manifest) -> str:
    """Return the advice for a folder that does not say where its classes are; empty for other folders."""
    names = ", ".join(list_unlisted_code(manifest))
    if not names:
        return ""
    return f"the folder lacks the code of {names}; run your script again, which adds it and keeps all runs"


def select_classes(classes: Iterable[GivenClass], factor: str, place: int) -> list[GivenClass]:
    """Return the classes that one level of a factor needs."""
    return [given for given in classes if place in given.levels.get(factor, ())]


def collect_given_classes(
    model: type[AgreementModel] | None, levels: Mapping[str, Sequence[Any]]
) -> list[tuple[GivenClass, ModelSource]]:
    """Return the user's classes and functions in a sweep with their code, except those that were named by a text."""
    uses: dict[tuple[Any, Form, str], dict[str, list[int]]] = {}
    address = get_model_address(model) if model and not is_of_accord(model) else ""
    if address and ".py:" not in address:
        uses[model, "model", address] = {}

    for factor, values in levels.items():
        if set(map(type, values)) <= {*PLAIN, str}:
            continue
        distinct = {id(level): level for level in values}  # paired levels can repeat an object often
        found = {key: dict.fromkeys(_find_code(level)) for key, level in distinct.items()}
        for place, level in enumerate(values):
            for use in found[id(level)]:
                places = uses.setdefault(use, {})
                _, form, _ = use
                if form != "value":
                    places.setdefault(factor, []).append(place)
    return [_describe_code(*use, places) for use, places in uses.items()]


def read_module_source(file: Path, module: str, *, loaded: bool = False) -> ModelSource:
    """Return the files that run if a file is imported as a module. This runs none of them."""
    if "." not in module and file.stem != "__init__":
        return ModelSource.of(f"{file}:", loaded=loaded)
    return ModelSource.of(f"{module}:", loaded=loaded, folder=str(locate_import_folder(file, module)))


def locate_import_folder(file: Path, module: str) -> Path:
    """Return the folder from which Python imports a file as a module."""
    folder = file.parent if file.stem == "__init__" else file
    for _ in module.split("."):
        folder = folder.parent
    return folder


def _find_code(level: Any, *, is_parameter: bool = False) -> Iterator[tuple[Any, Form, str]]:
    """Yield each class and function of the user in a level, with its form and its label."""
    if has_recipe(level) and not is_parameter:
        if _is_users_code(type(level)):
            yield type(level), "value", name_value_class(type(level))
        if isinstance(level, tuple):
            yield from _find_code([*level])
    elif isinstance(level, FromFunction):
        function = level.function
        if not isinstance(function, FunctionType) or function.__name__ == "<lambda>":
            inner = code_in(function)
            for code in [*filter(_is_users_code, inner)] or inner[-1:]:
                yield code, "object", str(level)
        elif not hasattr(function, OWN_NAME):
            yield function, "object" if is_parameter else "network", str(level)
    elif isinstance(level, Parameters):
        kind = type(level)
        if not is_of_accord(kind) and OWN_NAME not in vars(kind):
            yield getattr(kind, "agent_class", kind), "part", get_public_name(kind)
        parameters = level.collect_given_parameters() | (level.model_extra or {})
        yield from _find_code([*parameters.values()], is_parameter=True)
    elif isinstance(level, list | tuple | dict):
        for entry in level.items() if isinstance(level, dict) else level:
            if type(entry) not in PLAIN:
                yield from _find_code(entry, is_parameter=is_parameter)
    elif not isinstance(level, str | int | float | None) and not is_of_accord(type(level)):
        is_plain = isinstance(level, type | FunctionType) and level.__name__ != "<lambda>"
        for code in filter(_is_users_code, [level] if is_plain else code_in(level)):
            yield code, "plain" if is_plain and not is_parameter else "object", level_to_label(code)


def _is_users_code(code: Any) -> bool:
    return is_user_code(str(code.__module__))


def _describe_code(
    code: Any, form: Form, label: str, levels: dict[str, list[int]]
) -> tuple[GivenClass, ModelSource]:
    module = str(code.__module__)
    file = Path(str(getattr(sys.modules.get(module), "__file__", None))).resolve()
    if module.startswith(OWN_PACKAGE):
        module = module.partition(".")[2]

    if file.suffix == ".py" and file.is_file():
        address = f"{file}:{code.__qualname__}"
        source = read_module_source(file, module, loaded=True)
    else:
        address = f":{code.__qualname__}"
        source = ModelSource(address, {}, {})
    given = GivenClass(
        label=label, form=form, module=module, address=address, source=source.checksums, levels=levels
    )
    return given, source
