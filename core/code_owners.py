"""Code owners: tell the user's code from that of libraries.

The user's code consists of scripts, notebooks, local files, and the installed packages that build on accord, Mesa or
NegMAS. Copies of levels, workers, checksums and error messages all use this definition, so a model behaves the same
before and after its author has installed it.
"""

import sys
import sysconfig
from functools import lru_cache
from pathlib import Path
from types import ModuleType
from typing import Any

__all__ = [
    "extends_framework",
    "find_definition",
    "find_installed_package",
    "is_local_file",
    "is_local_module",
    "is_own_definition",
    "is_user_code",
]

_FRAMEWORKS = {"accord", "mesa", "negmas"}
_RESERVED_PACKAGES = {"accord", *sys.stdlib_module_names}
_PACKAGES_OF_BASES = {"accord", "mesa", "builtins", "abc", "typing"}  # with `object`, `ABC` and `Generic`
_STDLIB = sysconfig.get_path("stdlib")


def is_user_code(module_name: str) -> bool:
    """Return whether a module has code of the user. This imports nothing.

    A module of unknown origin counts as the user's, because a worker can have a class without its module.

    >>> is_user_code("__main__"), is_user_code("numpy.random"), is_user_code("json")
    (True, False, False)
    """
    package = module_name.partition(".")[0]
    if package == "__main__":
        return True
    if package in _RESERVED_PACKAGES:
        return False

    variables = _get_variables(sys.modules.get(module_name))
    path = _find_path(variables) or _find_path(_get_variables(sys.modules.get(package)))
    return path is None or _is_user_package(package, path, (len(sys.modules), len(variables)))


def is_own_definition(definition: object) -> bool:
    """Return whether a base class or a method of an agent or model comes from the user, and not from its framework.

    Any class that the user mixes in counts, even if it is installed or is one of Mesa's examples.

    >>> import mesa
    >>> any(map(is_own_definition, mesa.Agent.__mro__)), is_own_definition(mesa.Agent.step)
    (False, False)
    >>> from mesa.examples import Schelling
    >>> is_own_definition(Schelling.step)
    True
    """
    module_name = str(definition.__module__)
    if module_name.startswith("mesa.examples."):
        return True
    return module_name.partition(".")[0] not in _PACKAGES_OF_BASES


def is_local_module(module: ModuleType) -> bool:
    """Return whether a module is code of the user that is not installed."""
    return module.__name__ == "__main__" or is_local_file(module.__name__, getattr(module, "__file__", None))


@lru_cache(maxsize=4096)
def is_local_file(module: str, file: str | None) -> bool:
    """Return whether the file of a module lies outside accord, Python and all installed packages."""
    if file is None or module.partition(".")[0] in _RESERVED_PACKAGES:
        return False
    return not find_installed_package(file) and not Path(file).is_relative_to(_STDLIB)


@lru_cache(maxsize=4096)
def find_installed_package(file: str) -> str:
    """Return the name of the installed package that contains a file; empty if the file is not installed.

    >>> find_installed_package("lib/site-packages/city/firms.py"), find_installed_package("city/firms.py")
    ('city', '')
    """
    for path in (Path(file), *Path(file).parents):
        if path.parent.name in ("site-packages", "dist-packages"):
            return path.stem
    return ""


def extends_framework(value: Any) -> bool:
    """Return whether a value is a class of accord, Mesa or NegMAS, or derives from one."""
    if not issubclass(type(value), type):  # `isinstance` would load a lazy object
        return False
    return any(_is_framework(getattr(base, "__module__", "")) for base in value.__mro__)


@lru_cache(maxsize=1024)
def _is_user_package(package: str, path: str, progress: tuple[int, int]) -> bool:
    """Return whether the package at a path is the user's. `progress` renews the cached answer after an import."""
    if is_local_file(package, path):
        return True
    if package in _FRAMEWORKS:
        return False

    members = [module for name, module in sys.modules.copy().items() if name.partition(".")[0] == package]
    sizes = [len(_get_variables(module)) for module in members]
    return any(_uses_framework(module, size) for module, size in zip(members, sizes, strict=True) if size)


@lru_cache(maxsize=8192)
def _uses_framework(module: ModuleType, size: int) -> bool:
    """Return whether a module has a framework or one of its classes. `size` renews the answer if the module grows."""
    return any(
        extends_framework(value) or _is_framework(_get_variables(value).get("__name__"))
        for value in _get_variables(module).copy().values()
    )


def _is_framework(module_name: object) -> bool:
    return isinstance(module_name, str) and module_name.partition(".")[0] in _FRAMEWORKS


def _find_path(variables: dict[str, Any]) -> str | None:
    """Return the file of a module, or the folder of a package without `__init__.py`."""
    path = variables.get("__file__") or next(iter(variables.get("__path__") or ()), None)
    return str(path) if path else None


def _get_variables(module: object) -> dict[str, Any]:
    """Return the globals of a module, and nothing for other objects. `vars` would load a lazy module."""
    return object.__getattribute__(module, "__dict__") if issubclass(type(module), ModuleType) else {}


def find_definition(module_name: str, qualified_name: str) -> Any:
    """Return what an imported module has under a name such as ``Outer.Inner``; None if there is nothing."""
    found: Any = sys.modules.get(module_name)
    for name in qualified_name.split("."):
        found = getattr(found, name, None)
    return found
