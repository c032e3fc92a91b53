"""Watched code: the user's files that the command line names. A page loads them again after an edit.

Files that only a results folder or a run file names are not watched, because their runs belong to the recorded code.
"""

import sys
from collections.abc import Collection, Iterator
from contextlib import contextmanager
from pathlib import Path
from types import ModuleType

from ...core.code_owners import is_local_file
from ...core.errors import InputError
from ...experiments.user_code.loading import forbid_sweeps, imported, load_model, make_address_absolute
from ...experiments.user_code.model_source import ModelSource
from ...experiments.user_code.own_parts import import_part_again, locate_named_parts, select_named_parts
from ...models.agreement import AgreementModel
from .address import Address

__all__ = ["WatchedCode"]


class WatchedCode:
    """The user's model and parts, with the local files that they import. `version` counts the loaded edits."""

    def __init__(self) -> None:
        self.version = 0
        self._models: dict[str, str] = {}  # the address of each class, by its name on the site
        self._parts: dict[str, str] = {}
        self._loaded: dict[Path, bytes] = {}

    def add_model(self, name: str, address: str) -> None:
        """Watch a model that has just been loaded from an address such as "mine.py:Village"."""
        self._models[name] = make_address_absolute(address, Path())
        self._loaded = self._read_files()

    def add_parts(self, settings: str) -> None:
        """Watch the imported classes that some settings name, such as "mine.py:Patient"."""
        for name, address in locate_named_parts(settings).items():
            self._parts[name] = make_address_absolute(address, Path())
        self._loaded = self._read_files()

    def is_used_by(self, run: Address) -> bool:
        """Return whether a run has a watched model or part."""
        parts = select_named_parts(self._parts, [*run.settings.values()])
        has_class = run.model in self._models or bool(parts)
        return has_class and bool(self._loaded)

    @property
    def is_edited(self) -> bool:
        """Whether a file differs from the code that is loaded."""
        return any(not file.is_file() or file.read_bytes() != code for file, code in self._loaded.items())

    def load_again(self) -> dict[str, type[AgreementModel]]:
        """Import all files again, and return the new models by name. After an error, `is_edited` remains true."""
        contents = self._read_files()
        with _replace_modules({*self._loaded, *contents}), forbid_sweeps():
            try:
                models = {name: load_model(address) for name, address in self._models.items()}
                for address in self._parts.values():  # replace no part unless all files can be imported
                    imported(address)
            except SystemExit as error:
                raise InputError("your file exits when it is imported", "remove this call") from error
            for address in self._parts.values():
                import_part_again(address)

        self._loaded = contents
        self.version += 1
        return models

    def _read_files(self) -> dict[Path, bytes]:
        contents = {}
        for address in (*self._models.values(), *self._parts.values()):
            source = ModelSource.of(address)
            for key, file in source.files.items():
                if is_local_file(key.rpartition("/")[0].replace("/", "."), str(file)):
                    contents[file] = source.contents[key]
        return contents


@contextmanager
def _replace_modules(files: Collection[Path]) -> Iterator[None]:
    """Let the block import some files anew. If it fails, restore their modules, which open pages still need."""
    earlier = _remove_modules(files)
    try:
        yield
    except Exception:
        _remove_modules(files)
        sys.modules.update(earlier)
        raise


def _remove_modules(files: Collection[Path]) -> dict[str, ModuleType]:
    paths = {*map(str, files)}
    removed = {}
    for name, module in sys.modules.copy().items():
        if name != "__main__" and type(module) is ModuleType and vars(module).get("__file__") in paths:
            removed[name] = sys.modules.pop(name)
    return removed
