"""Model source: the files with the code of a user's model.

A results folder names the model of its runs, but the folder may be of unknown origin. accord therefore finds the files
that an import of this model would run, without running them. It imports them only if this user has run them before. To
know this, accord keeps a list of checksums in the user's configuration folder.

A results folder has copies of the files in ``files/CHECKSUM``, for its readers.
"""

import ast
import json
import os
import sys
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property, lru_cache
from hashlib import sha256
from importlib import invalidate_caches
from importlib.machinery import ModuleSpec, PathFinder
from logging import getLogger
from pathlib import Path
from types import ModuleType

lazy from typer import get_app_dir

from ...core.calls import identify_call
from ...core.code_owners import is_local_file
from ...core.notes import log_note_once
from ...core.whole_files import store_copy
from ...models.files import as_recorded, has_checksum, line_end_forms
from .user_modules import imported_names, loaded_source

__all__ = ["ModelSource", "locate_source_copies"]


@dataclass(frozen=True)
class ModelSource:
    """The files that an import of a model runs: the file of the model, and the user's files that it imports.

    The `address` is such as "mine.py:MyModel" or "package.module:MyModel". The keys of `files` and `contents` are paths
    relative to the folder from which Python imports the file, such as "mine.py" or "package/module.py". `local` names
    the modules in the folder of the model's file that Python does not find itself.
    """

    address: str
    files: Mapping[str, Path]
    contents: Mapping[str, bytes]
    local: frozenset[str] = frozenset()

    @classmethod
    def of(cls, address: str, *, loaded: bool = False, folder: str | None = None) -> ModelSource:
        """Return the source of a model. This runs no code of the model.

        With `loaded`, the result has the code that this process has loaded, even if a file has changed since.
        A module is also searched in `folder`.
        """
        invalidate_caches()
        # the location is the path of a file, or the name of a module
        location = address.rpartition(":")[0]
        if location == "__main__":
            script = str(getattr(sys.modules["__main__"], "__file__", None))
            location = script if script.endswith(".py") else ""  # notebooks have no such file

        files, local = _find_files(location, folder)
        loaded_texts = _read_loaded_sources({*files.values()}) if loaded else {}
        contents = {key: _read_content(path, loaded_texts.get(path)) for key, path in files.items()}
        return cls(address, files, contents, frozenset(local))

    @cached_property
    def checksums(self) -> dict[str, str]:
        """The SHA-256 checksum of each file."""
        return {key: sha256(self.contents[key]).hexdigest() for key in sorted(self.contents)}

    def like(self, checksums: Mapping[str, str]) -> ModelSource:
        """Return the same code with the line ends with which its files have the given checksums, where possible.

        Git converts line ends, and Python ignores the difference.
        """
        # `as_recorded` returns None if no line ends give the checksum
        contents = {
            key: as_recorded(content, checksums.get(key)) or content for key, content in self.contents.items()
        }
        return replace(self, contents=contents)

    def matches(self, checksums: Mapping[str, str]) -> bool:
        """Return whether this is the code with the given checksums. Line ends do not count."""
        return self.like(checksums).checksums == checksums

    def find_changed_or_missing_file(self, checksums: Mapping[str, str]) -> str | None:
        """Return the first file whose checksum differs from the given one, or else the first missing file."""
        present = self.like(checksums).checksums
        edited = (file for file in checksums if file in present and present[file] != checksums[file])
        missing = checksums.keys() - present.keys()
        return next(edited, None) or min(missing, default=None)

    def store(self, folder: Path) -> None:
        """Write copies of the files to a results folder."""
        copies = locate_source_copies(folder, self.checksums)
        for key, content in self.contents.items():
            copy = copies / key
            if not has_checksum(str(copy), self.checksums[key]):
                store_copy(copy, content)

    def remember(self) -> None:
        """Note that the user has run these files."""
        if self.files and not self.is_remembered():
            with suppress(OSError):  # the user must then name the model again
                _locate_trust_list().parent.mkdir(parents=True, exist_ok=True)
                with _locate_trust_list().open("a", encoding="ascii", newline="\n") as lines:
                    lines.write(f"{self._trust_line}\n")

    def is_remembered(self) -> bool:
        """Return whether the user has run these files before, perhaps with other line ends."""
        trusted_lines = []
        for path in {_locate_trust_list(), _locate_default_list()}:  # they can be the same file
            with suppress(OSError, ValueError):
                trusted_lines += path.read_text(encoding="ascii").split()

        if not self.files:
            return False
        unix_contents: dict[str, bytes] = {}
        windows_contents: dict[str, bytes] = {}
        for key, content in self.contents.items():
            unix_contents[key], windows_contents[key] = line_end_forms(content)
        variants = (self, replace(self, contents=unix_contents), replace(self, contents=windows_contents))
        return any(variant._trust_line in trusted_lines for variant in variants)

    @property
    def _trust_line(self) -> str:
        """The checksum that stands for these files in the list of the code that the user has run."""
        # A model in a single file stays trusted if the file moves, because accord compiles this file from its text.
        # For imported modules, Python may run cached bytecode instead, so they are trusted only at the same paths.
        is_single_file = len(self.files) == 1 and ".py:" in self.address
        paths = [] if is_single_file else sorted(map(str, self.files.values()))
        return sha256(json.dumps([self.checksums, paths]).encode()).hexdigest()


def locate_source_copies(folder: Path, checksums: Mapping[str, str]) -> Path:
    """Return the folder with the copies of a model's files. `checksums` has the checksum of each file."""
    return folder / "files" / sha256(json.dumps(checksums, sort_keys=True).encode()).hexdigest()[:16]


def _find_files(location: str, folder: str | None) -> tuple[dict[str, Path], set[str]]:
    """Return the attributes `files` and `local` of a `ModelSource`, by following the imports from a location.

    The location is the path of a file, the name of a module, or empty. Modules are also searched in `folder`.
    """
    files: dict[str, Path] = {}
    waiting: list[str] = []  # the names of the modules that are still to be searched
    if location.endswith(".py"):
        main_file = Path(location).resolve()
        folder = str(main_file.parent)  # the file may import modules from its folder
        if main_file.is_file():
            files[main_file.name] = main_file
            waiting += _read_imports(main_file, package="")
    elif location:
        waiting.append(location)

    searched: set[str] = set()
    local: set[str] = set()
    while waiting:
        name = waiting.pop()
        if name in searched:
            continue
        searched.add(name)
        # An import of "a.b" runs the files of both "a" and "a.b".
        for module, spec, is_only_in_folder in _search_module(name, folder):
            if is_only_in_folder:
                local.add(module)
            path = Path(spec.origin or "")
            if not path.is_file():  # a folder without __init__.py, or a built-in module
                continue
            # Installed packages do not count as the user's files, unless the address names their module.
            if name != location and not is_local_file(module, str(path)):
                break
            is_package = spec.submodule_search_locations is not None
            stem = module.replace(".", "/") + ("/__init__" if is_package else "")
            relative_path = stem + path.suffix
            if relative_path not in files:
                files[relative_path] = path
                package = module if is_package else module.rpartition(".")[0]
                waiting += _read_imports(path, package)
    return files, local


def _locate_trust_list() -> Path:
    """Return the file that lists the code that the user has run, with one checksum on each line."""
    if configuration := os.environ.get("XDG_CONFIG_HOME"):  # typer ignores it on Windows and macOS
        return Path(configuration) / "accord" / "models.txt"
    return _locate_default_list()


def _locate_default_list() -> Path:
    """Return the path of the trust list in the usual configuration folder of this system."""
    return Path(get_app_dir("accord")) / "models.txt"


def _read_imports(path: Path, package: str) -> frozenset[str]:
    """Return the names that a file imports. Its relative imports start from `package`."""
    return _parse_imports(path.read_bytes(), package)


@lru_cache(maxsize=256)  # parsing takes longer than a short run
def _parse_imports(content: bytes, package: str) -> frozenset[str]:
    with suppress(SyntaxError, ValueError):  # such a file cannot be imported
        return frozenset(imported_names(ast.parse(content), package))
    return frozenset()


def _search_module(name: str, folder: str | None) -> Iterator[tuple[str, ModuleSpec, bool]]:
    """Yield the entries of `_locate_module_and_parents`, and end with a note if the search fails."""
    try:
        yield from _locate_module_and_parents(name, folder)
    except Exception as error:  # the finders of other packages can raise any error
        log_note_once(
            f"accord could not search for the module {name} ({type(error).__name__}), so its file is not checked "
            "or copied to the results",
            getLogger(__name__),
        )


def _find_spec(module: str, search_path: Sequence[str] | None) -> ModuleSpec | None:
    """Return the location of a module, without importing the packages that contain it."""
    try:
        specs = (finder.find_spec(module, search_path) for finder in sys.meta_path)
        return next((spec for spec in specs if spec is not None), None)
    except KeyError, ModuleNotFoundError:
        # For a folder without __init__.py, the finders fail unless its parent is imported. Build its spec by hand.
        folders = [Path(parent, module.rpartition(".")[2]) for parent in search_path or ()]
        spec = ModuleSpec(module, None, is_package=True)
        spec.submodule_search_locations = [str(folder) for folder in folders if folder.is_dir()]
        return spec


def _locate_module_and_parents(name: str, folder: str | None) -> Iterator[tuple[str, ModuleSpec, bool]]:
    """Yield the name and the location of each package that contains a module, and of the module itself.

    `folder` is the folder of the model's file. Installed packages have priority over the modules in it, and these have
    priority over the user's other modules. The third value is True if the module is taken from this folder, and Python
    itself would not find it there.
    """
    parts = name.split(".")
    search_path: Sequence[str] | None = None
    if parts[0] in {"accord", *sys.builtin_module_names}:
        return
    for depth in range(1, len(parts) + 1):
        module = ".".join(parts[:depth])
        imported_spec = getattr(sys.modules.get(module), "__spec__", None)
        spec = imported_spec or _find_spec(module, search_path)

        # A folder without __init__.py is a package without an origin. It does not count as installed, because Python
        # prefers any other module with its name.
        is_installed = spec is not None and spec.origin and not is_local_file(module, spec.origin)
        is_only_in_folder = False
        if depth == 1 and folder and not is_installed:
            spec_in_folder = PathFinder.find_spec(module, [folder])
            if spec_in_folder is not None:
                is_only_in_folder = spec is None or _list_spec_paths(spec) != _list_spec_paths(spec_in_folder)
                spec = spec_in_folder

        if spec is None:
            return
        yield module, spec, is_only_in_folder
        search_path = spec.submodule_search_locations
        if search_path is None:  # the module is not a package, so it contains no further modules
            return


def _list_spec_paths(spec: ModuleSpec) -> list[str | None]:
    return [spec.origin, *(spec.submodule_search_locations or ())]


def _read_loaded_sources(files: set[Path]) -> dict[Path, str]:
    """Return the source code from which this process has loaded some of the user's files, by path."""
    modules = _find_loaded_modules(frozenset(map(str, files)), identify_call(), len(sys.modules))
    return {Path(str(module.__file__)): loaded_source(module) for module in modules}


@lru_cache(maxsize=1)  # a sweep asks twice, and a process has thousands of modules
def _find_loaded_modules(paths: frozenset[str], _call_id: str, _module_count: int) -> list[ModuleType]:
    """Return the modules of some files. The last two arguments renew the search in each call and after an import."""
    modules = [module for module in list(sys.modules.values()) if type(module) is ModuleType]
    return [module for module in modules if vars(module).get("__file__") in paths]


def _read_content(path: Path, loaded_text: str | None) -> bytes:
    """Return the bytes of a file, or the text that was loaded from it if the file has changed since."""
    content = path.read_bytes()
    if loaded_text is None or loaded_text == path.read_text(encoding="utf-8", errors="replace"):
        return content
    return loaded_text.encode()
