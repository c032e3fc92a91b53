"""The kinds of entries in the tables of released names.

A table has the current path of a module without the leading ``accord``, and then the old names. A name is that of a
function, class or constant, or ``Class.member``. An address has the form ``module:name``. If an old function has the
name of today's submodule, the table of the package lists it as ``submodule.__call__``.
"""

from collections.abc import Callable, Mapping
from typing import Any, NamedTuple

__all__ = ["Alias", "Arguments", "Entry", "Keywords", "Removed", "Served", "Wrapper"]


class Alias(NamedTuple):
    """The same thing has another name today."""

    target: str
    """A name in the same module or class, or an address such as ``models.verdict:Verdict``."""


class Wrapper(NamedTuple):
    """Code in `wrappers/` has the old signature and returns the old result."""

    code: str
    """Its address inside `wrappers/`. For a member, the code is a function, a property or a class method."""
    successor: str
    """What to use today. The text follows the word "use"."""


class Keywords(NamedTuple):
    """A function, method or class still exists, but some of its parameters have other names."""

    renamed: Mapping[str, str]
    """Today's name of each old parameter."""


class Arguments(NamedTuple):
    """A function, method or class still exists, but old calls need a translation.

    A call is old if it has one of the keywords, or more positional arguments than today's function takes. `old_value`
    and `old_count` recognise other old calls.
    """

    keywords: str
    """The old parameters, separated by spaces."""
    code: str | None
    """The address of a function in `wrappers/`, which gets today's function and then the arguments of the call.

    For a class, today's function is its ``__init__``, or the ``__new__`` of a named tuple. Without code, an old call
    raises an error, and docs/upgrading.md lists the name.
    """
    successor: str
    old_value: tuple[int, Callable[[Any], bool]] | None = None
    """The position of an argument, and a test that only its old values pass. In a method, ``self`` has position 0."""
    old_count: int = 0
    """The number of arguments of an old call, with ``self``, if today's function needs more."""


class Removed(NamedTuple):
    """An inner part of an engine that no longer exists in any form. docs/upgrading.md lists these names."""

    successor: str


Served = Alias | Wrapper | Removed
"""An entry for a name that today's code lacks."""
Entry = Served | Keywords | Arguments
