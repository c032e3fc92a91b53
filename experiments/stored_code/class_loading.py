"""Class loading: import the classes that a sweep got as objects, and rebuild the levels that use them.

A folder may be of unknown origin. accord therefore imports a file only if the user names it, or has run the same code
before. It never imports a script by itself. A module keeps its name if possible, so that the labels stay the same.
"""

import ast
from collections.abc import Iterable, Mapping
from contextlib import suppress
from importlib import import_module
from importlib.machinery import PathFinder
from importlib.util import find_spec
from pathlib import Path
from typing import Any

from ...core.code_owners import find_definition, find_installed_package
from ...core.errors import ErrorKind, InputError, SettingWarning
from ...core.parameters import Parameters
from ...core.shell import format_shell_command
from ...core.text_form import parse_text_form
from ...core.user_classes import resolve_labels
from ...core.user_line import warn_at_user_line
from ...models.agreement import AgreementModel
from ...models.networks.topologies._function import FromFunction
from ..designs.factors import build_part
from ..designs.level_forms import level_to_label
from ..designs.own_levels import import_classes_and_rename_levels
from ..folders.file_names import ADDED_RUNS
from ..folders.restored_levels import find_imported_class, restore_typed_level
from ..user_code.loading import find_known_model, forbid_sweeps, from_here, load_model, load_trusted_model
from ..user_code.model_source import ModelSource, locate_source_copies
from ..user_code.own_modules import FINDER, offer
from .class_labels import insert_classes, keep_recorded_members, remove_checksum
from .given_classes import (
    GivenClass,
    locate_import_folder,
    read_given_classes,
    read_module_source,
    select_classes,
)

__all__ = ["ClassLoader", "CodeFiles", "register_code", "share_named_files"]

CodeFiles = Path | str | Iterable[Path | str] | None
"""One or several Python files that the user names."""

_named_files: dict[Path, list[Path]] = {}
"""The files that the user has named for the classes of each folder."""


def register_code(folder: Path, code: CodeFiles) -> None:
    """Take the classes of a results folder from files that the user has named."""
    if not code:
        return
    files = [Path(code)] if isinstance(code, Path | str) else [*map(Path, code)]
    for file in files:
        if file.suffix != ".py" or not file.is_file():
            raise InputError(
                f"there is no Python file {file}", "name the file with your classes, such as mine.py"
            )
    for place in (folder, folder / ADDED_RUNS):
        _named_files[place.resolve()] = [file.resolve() for file in files]


def share_named_files(folder: Path, other: Path) -> None:
    """Let the files that the user has named for a results folder serve another one, too."""
    if files := _named_files.get(folder.resolve()):
        _named_files[other.resolve()] = files


class ClassLoader:
    """Loads the classes that a manifest or a run file in a folder lists."""

    def __init__(self, manifest: Any, folder: Path) -> None:
        self.classes = read_given_classes(manifest, folder)
        self._manifest = manifest
        self._folder = folder
        self._loaded: dict[str, Any] = {}

    def load_model(self, named: object = None) -> type[AgreementModel]:
        """Return the model that the user has named, or else that of the folder."""
        address = self._manifest["plan"]["model"]
        given = next((given for given in self.classes if given.form == "model"), None)
        if not named:
            if given is None or (find_known_model(address) and not self._find_named_file(given)):
                return load_trusted_model(address, self._folder, self._manifest.get("source"))
            return load_model(self._load_class(given))

        with forbid_sweeps():
            model = load_model(named)
        # a model must get the classes of its own module, and not those of a second import of the file
        for other in self.classes:
            if given and other.module == given.module:
                self._loaded[other.address] = _find_own_definition(model.__module__, other.name)
        return model

    def restore_level(self, factor: str, place: int) -> Any:
        """Return a level as it was typed, with the user's enums and named tuples. Warn if their classes are missing."""

        def warn_of_loss(reason: str) -> None:
            warn_at_user_line(f"{factor}: {reason}", SettingWarning)

        level = restore_typed_level(self._manifest, factor, place, self._load_value_class, warn_of_loss)
        keep_recorded_members(level, self._manifest["identity"]["factors"][factor][place])
        return level

    def rebuild_level(
        self, model: type[AgreementModel], factor: str, place: int, label: Any, content: Any
    ) -> Any:
        """Return the level at a place of a factor, from its label and its `content` in the identity."""
        needed = select_classes(self.classes, factor, place)
        if not needed:
            return label
        loaded = {given.label: self._load_class(given) for given in needed}
        first = needed[0]
        if isinstance(label, str):
            label = remove_checksum(label)

        if first.form == "network":
            return FromFunction(
                function=loaded[first.label], connected=content["connected"], seed=content["seed"]
            )
        if first.form == "plain":
            return insert_classes(label, content, loaded)

        field = model.Scenario.model_fields.get(factor)
        with resolve_labels(loaded):
            part = label if field is None else build_part(field, label)
            # a factor such as `tactic.accept` has no field that could build its level
            if isinstance(part, str | Mapping) and issubclass(loaded[first.label], Parameters):
                _, values, named = parse_text_form(level_to_label(part))
                return loaded[first.label](*values, **named)
        return part

    def import_by_address(self, given: GivenClass) -> str:
        """Import a class as if the user had typed its address, and return its name, such as "mine.py:Cautious"."""
        file, module = self._locate_trusted_file(given)
        address = f"{file}:{given.name}"
        trusted = read_module_source(file, module).files.values()
        if not {*ModelSource.of(address).files.values()} <= {*trusted}:
            raise InputError(f"{file} works only as a part of its package", "use accord replay")
        with forbid_sweeps():
            return str(import_classes_and_rename_levels(address))

    def remember_named_files(self) -> None:
        """Note that the user trusts the named files, even if the present run does not need them."""
        for given in self.classes:
            if named := self._find_named_file(given):
                read_module_source(*named).remember()

    def _load_value_class(self, name: str) -> Any:
        for given in self.classes:
            if given.form == "value" and given.label == name:
                return self._load_class(given)
        return find_imported_class(name)  # a class of a library is not listed

    def _load_class(self, given: GivenClass) -> Any:
        found = self._loaded.get(given.address)
        if found is None and given.module == "__main__" and not self._find_named_file(given):
            found = _find_own_definition("__main__", given.name)
        if found is None or given.form == "object":
            file, module = self._locate_trusted_file(given)
            found = _find_own_definition(_import_file(file, module), given.name)
            if found is None:
                raise InputError(f"{file} does not define {given.name}", f"{_advise_naming('FILE.py')}")
        self._loaded[given.address] = found
        return found

    def _find_named_file(self, given: GivenClass) -> tuple[Path, str] | None:
        """Return the file that the user has named for a class, and the name of its module."""
        files = _named_files.get(self._folder.resolve(), [])
        for file in files:
            if not given.obstacle and file.as_posix().endswith(f"/{given.key}"):
                return _prefer_installed_file(file, given), given.module
        return next(((file, file.stem) for file in files if _defines_name(file, given.name)), None)

    def _locate_trusted_file(self, given: GivenClass) -> tuple[Path, str]:
        """Return the file of a class and the name of its module, or raise InputError if the user must name it."""
        need = f"{self._folder} needs the code of {given.name}"
        if given.form == "object":
            raise InputError(
                f"{need}, which {given.obstacle}",
                "run your script or notebook again, which continues the folder, "
                "and use the Result that sweep() returns",
            )
        if named := self._find_named_file(given):
            return named
        if given.obstacle:
            raise InputError(
                f"{need}, which {given.obstacle}",
                f"run your script or notebook again, or copy {given.name} with its "
                f"imports into a file and {_advise_naming('FILE.py')}",
            )

        copy = locate_source_copies(self._folder.resolve(), given.source) / given.key
        file = given.file if given.file.is_file() else _prefer_installed_file(copy, given)
        if not file.is_file():
            raise InputError(
                f"{need}, but {given.file} is missing", f"restore it, or {_advise_naming('FILE.py')}"
            )
        source = read_module_source(file, given.module)
        advice = f"if you trust this code, {_advise_naming(file)}"
        if not source.matches(given.source):
            changed = source.find_changed_or_missing_file(given.source) or given.key
            original = f"; {copy} is a copy of the original file" if copy.is_file() and copy != file else ""
            raise InputError(f"{need}, but {changed} has changed since the sweep", f"{advice}{original}")
        if not source.is_remembered() or file.resolve() not in map(Path.resolve, source.files.values()):
            raise InputError(f"{need}, which you have not run in this place before", advice)
        return file, given.module


def _prefer_installed_file(copy: Path, given: GivenClass) -> Path:
    """Return the same file in an installed package if there is one, because a folder has only a part of it."""
    file = read_module_source(copy, given.module).files.get(given.key, copy)
    is_same = find_installed_package(str(file)) and copy.is_file() and file.read_bytes() == copy.read_bytes()
    return file if is_same else copy


def _advise_naming(file: Path | str) -> str:
    path = from_here(f"{file}:").removesuffix(":")
    return f"give code={path!r}, or in the shell {format_shell_command('--code', path)}"


def _defines_name(file: Path, name: str) -> bool:
    try:
        tree = ast.parse(file.read_bytes())
    except SyntaxError as error:
        raise InputError(
            f"{file}, line {error.lineno}: SyntaxError: {error.msg}", kind=ErrorKind.FAILED_IMPORT
        ) from None
    names = [node.name for node in ast.walk(tree) if isinstance(node, ast.ClassDef | ast.FunctionDef)]
    for node in tree.body:
        if isinstance(node, ast.Assign) and isinstance(node.value, ast.Call):  # as in Door = namedtuple(...)
            names += [target.id for target in node.targets if isinstance(target, ast.Name)]
    return name.partition(".")[0] in names


def _find_own_definition(module: str, name: str) -> Any:
    """Return a class or a function that an imported module defines itself; None if it does not."""
    found = find_definition(module, name)
    return found if getattr(found, "__module__", None) == module else None


def _import_file(file: Path, module: str) -> str:
    """Import a file as a module. Return its name, which is another one if the name was taken."""
    folder = locate_import_folder(file, module)
    package, dot, rest = module.partition(".")
    spec = PathFinder.find_spec(package, [str(folder)])
    if spec is None or (not dot and spec.origin != str(file)):
        raise InputError(
            f"Python cannot import {file} as {module}", f"rename it, and {_advise_naming('FILE.py')}"
        )

    names = {package, *read_module_source(file, module).local}
    with suppress(ValueError):  # a module can lack its specification
        known = find_spec(package)
        if known is not None and known.origin == spec.origin:
            names.remove(package)
    offer(folder, names)

    name = FINDER.renamed[str(folder)].get(package, package) + dot + rest
    try:
        with forbid_sweeps():
            import_module(name)
    except Exception as error:  # the user's code can raise any error
        raise InputError(f"{file}: {type(error).__name__}: {error}") from error
    return name
