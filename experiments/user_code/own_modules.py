"""Own modules: a user's file, and the files in its folder that it imports.

Python looks for every module in all folders of `sys.path`. If the folder of a user's file were one of them, any package
could import any file in it. For example, pyarrow looks for an optional module `substrait`. The folder may be of unknown
origin, so accord adds no folder to `sys.path`. Instead, a finder finds only the modules that the user's file names.

Python knows only one module with each name. If files in two folders each import a ``helpers.py`` from their folder, the
second one gets another name: accord compiles ``import helpers`` as ``import accord_model_1f0e.helpers as helpers``.
"""

import ast
import sys
from collections.abc import Iterable, Mapping, Sequence
from hashlib import sha256
from importlib.abc import MetaPathFinder
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from pathlib import Path
from types import CodeType, ModuleType
from typing import Any

from .user_modules import OWN_PACKAGE, loaded_source

__all__ = ["FINDER", "compiled", "is_own_module", "module_name", "offer"]


class _Finder(MetaPathFinder):
    """Finds the modules that the user's files import from their folders, and no others.

    `folders` maps the name of each module or package to its folder. `renamed` maps a folder to the old and new names of
    its modules whose name was taken, such as {"helpers": "accord_model_1f0e.helpers"}.
    """

    def __init__(self) -> None:
        self.folders: dict[str, str] = {}
        self.renamed: dict[str, Mapping[str, str]] = {}

    def find_spec(
        self, fullname: str, path: Sequence[str] | None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        # Each folder of the user has an empty package, such as accord_model_1f0e, which contains its renamed modules.
        if fullname.startswith(OWN_PACKAGE) and "." not in fullname:
            return ModuleSpec(fullname, None, is_package=True)
        folder = self.folder_of(fullname)
        if folder is None:
            return None
        # a submodule is searched in the `path` of its package
        search_path = [folder] if fullname in self.folders else path
        spec = PathFinder.find_spec(fullname, search_path)
        if spec is not None and isinstance(spec.loader, SourceFileLoader):
            spec.loader = _Loader(fullname, str(spec.origin))
        return spec

    def folder_of(self, module: str) -> str | None:
        """Return the folder from which a module, or the package that contains it, is imported."""
        # `folders` has no submodules, so "helpers.rules" is looked up as "helpers". If this package was renamed, its
        # name has two parts: "accord_model_1f0e.helpers".
        depth = 2 if module.startswith(OWN_PACKAGE) else 1
        key = ".".join(module.split(".")[:depth])
        return self.folders.get(key)

    def add(self, folders: Mapping[str, str], renamed: Mapping[str, Mapping[str, str]]) -> _Finder:
        """Add entries to `folders` and `renamed`, and make sure that Python asks this finder."""
        self.folders |= folders
        self.renamed |= renamed
        if self not in sys.meta_path:
            sys.meta_path.insert(0, self)
        return self

    def __reduce__(self) -> tuple[Any, ...]:
        """Let the finder of another process find the same modules."""
        return _register_folders, (self.folders, self.renamed)


class _Loader(SourceFileLoader):
    """Compiles a file each time. A file in `__pycache__` could contain other code than the user has read."""

    def get_code(self, fullname: str) -> CodeType:
        path = self.get_filename(fullname)
        return compiled(self.get_data(path), path, str(FINDER.folder_of(fullname)))

    def exec_module(self, module: ModuleType) -> None:
        loaded_source(module)  # stores the text, so that a later edit is noticed
        super().exec_module(module)


class _ImportRenamer(ast.NodeTransformer):
    """Replaces the names of modules in import statements."""

    def __init__(self, new_names: Mapping[str, str]) -> None:
        self._new_names = new_names

    def visit_Import(self, node: ast.Import) -> ast.Import:
        aliases = []
        for alias in node.names:
            top_level, dot, rest = alias.name.partition(".")
            if top_level not in self._new_names:
                aliases.append(alias)
                continue
            new_top_level = self._new_names[top_level]
            aliases.append(ast.alias(f"{new_top_level}{dot}{rest}", asname=alias.asname or top_level))
            # `import a.b` loads `a.b`, but defines `a`. It therefore becomes `import NEW.a.b as a, NEW.a as a`.
            if dot and not alias.asname:
                aliases.append(ast.alias(new_top_level, asname=top_level))
        return ast.copy_location(ast.Import(aliases), node)

    def visit_ImportFrom(self, node: ast.ImportFrom) -> ast.ImportFrom:
        top_level, dot, rest = str(node.module).partition(".")
        is_absolute = node.level == 0
        if is_absolute and top_level in self._new_names:
            node.module = f"{self._new_names[top_level]}{dot}{rest}"
        return node


FINDER = _Finder()
"""The finder of this process."""


def offer(folder: Path, names: Iterable[str]) -> None:
    """Let the user's files in a folder import the modules with these names from this folder."""
    folder_name = str(folder)
    renamed = dict(FINDER.renamed.get(folder_name, {}))
    for name in names:
        was_offered_before = name in renamed or FINDER.folders.get(name) == folder_name
        if not was_offered_before and _is_taken(name):
            renamed[name] = f"{_name_package(folder)}.{name}"
    folders = {renamed.get(name, name): folder_name for name in names}
    FINDER.add(folders, {folder_name: renamed})


def compiled(source: str | bytes, path: Path | str, folder: str) -> CodeType:
    """Return the code of a user's file. It imports modules of the given folder under their new names."""
    new_names = FINDER.renamed.get(folder, {})
    tree = _ImportRenamer(new_names).visit(ast.parse(source, path))
    code: CodeType = compile(ast.fix_missing_locations(tree), path, "exec", dont_inherit=True)
    return code


def module_name(path: Path) -> str:
    """Return the name of the module for the file of a model."""
    return f"{_name_package(path.parent)}.{path.stem}"


def is_own_module(name: str) -> bool:
    """Return whether Python finds a module only because accord has read a user's file."""
    return name.startswith(OWN_PACKAGE) or FINDER.folder_of(name) is not None


def _name_package(folder: Path) -> str:
    return f"{OWN_PACKAGE}{sha256(str(folder).encode()).hexdigest()[:8]}"


def _is_taken(name: str) -> bool:
    """Return whether Python has already imported a module with this name, or could import one."""
    return name in sys.modules or any(finder.find_spec(name, None) for finder in sys.meta_path)


def _register_folders(folders: Mapping[str, str], renamed: Mapping[str, Mapping[str, str]]) -> _Finder:
    return FINDER.add(folders, renamed)
