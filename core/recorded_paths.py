"""The paths by which results folders name the classes of accord, whichever file defines them today."""

import pickle
import re
import sys
from types import FunctionType
from typing import Any, ClassVar

__all__ = ["MOVED_AFTER_0_11", "RecordingPickler", "recorded_module", "restore_recorded_import_paths"]

MOVED_AFTER_0_11 = ("accord.models.society.", "accord.models.opinions.scenario", "accord.core.columns")
"""The beginnings of the modules whose classes were still at their recorded paths in version 0.11.0."""

_BASE: Any = pickle._Pickler
_AGENT_FILES = re.compile(r"\baccord\.agents\.(?:negotiator|server|trader|traitor|party\.base)\b")
_BASE_FILES = re.compile(r"\b(accord[\w.]*)\._base\b")
_SOCIETY_FILES_WITH_PREFIX = re.compile(
    r"\baccord\.models\.society\.(channel|constructor|kinds|reporters|run|scenario|state)\b"
)


def restore_recorded_import_paths(text: str) -> str:
    """Return a text in which accord's classes have the import paths that they had before they were moved.

    >>> restore_recorded_import_paths("<class 'accord.agents.trader.Buyer'>")
    "<class 'accord.agents.party.Buyer'>"
    >>> restore_recorded_import_paths("accord.agents.conducts._base")
    'accord.agents.conducts'
    """
    text = text.replace("accord.agents.quorum", "accord.agents.party.votes")
    text = text.replace("accord.models.opinions.scenario", "accord.models.catalogue.averaging")
    text = text.replace("accord.core.columns", "accord.models.records")
    text = _SOCIETY_FILES_WITH_PREFIX.sub(r"accord.models.mesa_model.society_\1", text)
    text = text.replace("accord.models.society.", "accord.models.mesa_model.")
    return _BASE_FILES.sub(r"\1", _AGENT_FILES.sub("accord.agents.party", text))


def recorded_module(thing: type | FunctionType) -> str:
    """Return the module of a class or a function, as `restore_recorded_import_paths` writes it."""
    module = thing.__module__
    # pickle refers back to a text that it has written, if it is the same object
    return module if (path := restore_recorded_import_paths(str(module))) == str(module) else sys.intern(path)


class RecordingPickler(pickle._Pickler):
    """A pickler that names classes as `restore_recorded_import_paths` does.

    Only the slower pickler in Python permits this.
    """

    # NegMAS imports dill, which replaces entries in the table of the base class
    dispatch: ClassVar[dict[type, Any]] = {
        **{kind: save for kind, save in _BASE.dispatch.items() if save.__module__ == "pickle"},
        **{dict: _BASE.save_dict, type: _BASE.save_type, FunctionType: _BASE.save_global},
    }

    def save_global(self: Any, thing: Any, name: Any = None) -> None:
        """Write the module and the name of a class or a function."""
        if not isinstance(thing, type) or recorded_module(thing) == thing.__module__:
            return super().save_global(thing, name)  # type: ignore[misc,no-any-return]
        self.save(recorded_module(thing))
        self.save(thing.__qualname__)
        self.write(pickle.STACK_GLOBAL)
        self.memoize(thing)
        return None
