"""Old names: the functions, classes, methods and keywords of released versions that today's code no longer has.

An import hook waits until Python has executed a module that had such names, and then adds a placeholder for each one. A
placeholder issues a DeprecationWarning that names the successor, and only then imports the code that serves the old
name.
"""

import sys
from collections.abc import Mapping, Sequence
from importlib import import_module
from importlib.abc import Loader, MetaPathFinder
from importlib.machinery import ModuleSpec, PathFinder
from types import ModuleType
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from .entries import Entry

__all__ = ["LAYERS", "table"]

LAYERS = ("core", "agents", "models", "experiments", "analysis", "commands")
"""The layers that have a table."""


def table(module: str) -> Mapping[str, "Entry"]:
    """Return the entries for the old names of a module, which is given by its current path."""
    package, _, path = module.partition(".")
    layer = path.partition(".")[0]
    if f"{package}.compat" != __package__ or layer not in LAYERS:
        return {}
    entries: Mapping[str, Entry] = import_module(f"{__package__}.tables.{layer}").NAMES.get(path, {})
    return entries


class _Restoring(Loader):
    """A loader that lets another loader execute a module, and then adds the old names."""

    def __init__(self, loader: Any) -> None:
        self._loader = loader

    def __getattr__(self, name: str) -> Any:  # such as `get_code`, for ``python -m``
        return getattr(self._loader, name)

    def exec_module(self, module: ModuleType) -> None:
        """Execute the module, and add its old names."""
        from .modules import add_old_names
        from .pickles import accept_old_pickles

        assert module.__spec__ is not None
        module.__loader__ = module.__spec__.loader = self._loader
        self._loader.exec_module(module)
        add_old_names(module, table(module.__name__))
        if module.__name__ == "accord.models.agreement":  # the hook finds it because it has a table
            accept_old_pickles(module.AgreementModel)


class _Finder(MetaPathFinder):
    """An import hook that finds the modules with old names."""

    def find_spec(
        self, fullname: str, path: Sequence[str] | None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        """Return the specification of a module that has old names. Other modules are left to Python."""
        spec = PathFinder.find_spec(fullname, path) if table(fullname) else None
        if spec is not None:
            spec.loader = _Restoring(spec.loader)
        return spec


sys.meta_path.insert(0, _Finder())
