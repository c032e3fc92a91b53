"""The modules that pickles name, but that no longer exist.

pickle finds a module in `sys.modules` once it has imported the module's package. The stand-ins there import nothing
until a class is asked for.
"""

import sys
from importlib import import_module
from types import ModuleType
from typing import Any

from ...core import cautions

__all__ = ["MOVED", "Padding", "add_moved_modules"]

_SOCIETY = (
    "copying declared_topic guessed_topic honest_values says server_room society topic undeclared_topics"
)
MOVED = {
    # up to 0.11.0
    **{f"mesa_model.{name}": f"society.{name}" for name in _SOCIETY.split()},
    **{f"mesa_model.society_{name}": f"society.{name}" for name in ("channel", "run", "scenario", "state")},
    # up to 0.14.0
    "opinions.padding": "opinions.neighbour_table",
    # up to 0.15.0
    "dissemination.forgery.authors": "old_pickles.doubles",
    "mesa_model.snapshots": "old_pickles.snapshots",
}
"""Today's module for each former one. Both paths omit the leading ``accord.models``."""

_REMOVED = {  # up to 0.14.0
    "opinions.padding": "Padding",
    "dissemination.own_servers.forging": "Forger",
    "price_ledger.trial": "try_plain_lies",
}


class Padding:
    """Takes the place of a removed class or function, whose state nothing reads."""


class _MovedModule(ModuleType):
    """The stand-in for a former module."""

    def __getattr__(self, name: str) -> Any:
        # Tools search all modules for `__file__` or for a function, and this must not import anything.
        if not name.lstrip("_")[:1].isupper():
            raise AttributeError(f"module {self.__name__!r} has no attribute {name!r}")
        path = MOVED[self.__name__.removeprefix("accord.models.")]
        return getattr(import_module(f"accord.models.{path}"), name)


def add_moved_modules() -> None:
    """Put a stand-in for each former module into `sys.modules`."""
    for path in MOVED:
        name = f"accord.models.{path}"
        sys.modules[name] = _MovedModule(name)
    for path, member in _REMOVED.items():
        name = f"accord.models.{path}"
        vars(sys.modules.setdefault(name, ModuleType(name)))[member] = Padding
    vars(cautions)["Finding"] = cautions.Caution  # up to 0.14.0, the record of a run could have this class
