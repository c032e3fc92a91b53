"""The user's modules: what they import, and the text from which they were loaded."""

import ast
from contextlib import suppress
from importlib.util import resolve_name
from pathlib import Path
from types import ModuleType

__all__ = ["OWN_PACKAGE", "imported_names", "is_outdated", "loaded_source"]


OWN_PACKAGE = "accord_model_"
"""The beginning of the names of packages for the user's files; see `accord.experiments.user_code.own_modules`."""


def loaded_source(module: ModuleType, source: str | None = None) -> str:
    """Return the source code from which a module was loaded.

    The first call stores `source`, or the current content of the module's file. Later calls return the stored text. If
    the user edits the file later, the text still matches the code that runs in this process, until it is reloaded.
    """
    # The text is stored in the module itself, together with the module's spec. A reload gives the module a new spec,
    # which shows that the stored text is outdated.
    variables = vars(module)
    stored_spec = variables.get("__accord_spec__", module.__spec__)
    variables["__accord_spec__"] = module.__spec__
    if stored_spec is not module.__spec__:
        variables.pop("__accord_source__", None)

    if "__accord_source__" not in variables:
        if source is None:
            source = Path(str(module.__file__)).read_text(encoding="utf-8", errors="replace")
        variables["__accord_source__"] = source
    return str(variables["__accord_source__"])


def is_outdated(module: ModuleType) -> bool:
    """Return whether the file of a module has changed since the first call of `loaded_source` or of this function."""
    file = Path(str(module.__file__))
    return file.is_file() and loaded_source(module) != file.read_text(encoding="utf-8", errors="replace")


def imported_names(tree: ast.Module, package: str) -> set[str]:
    """Return the names that the code of a module imports: modules, and objects in modules.

    >>> sorted(imported_names(ast.parse("import numpy; from .rules import W_MSR"), "mine"))
    ['mine.rules', 'mine.rules.W_MSR', 'numpy']
    """
    names: set[str] = set()
    for node in ast.walk(tree):
        if isinstance(node, ast.Import):
            names |= {alias.name for alias in node.names}
        elif isinstance(node, ast.ImportFrom):
            written_name = "." * node.level + (node.module or "")  # such as "numpy" or "..rules"
            with suppress(ImportError):  # a relative import can lead outside the package
                base = resolve_name(written_name, package or None)
                names |= {base, *(f"{base}.{alias.name}" for alias in node.names)}
    return names
