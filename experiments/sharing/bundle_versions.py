"""The packages that the runs of an archive need, and their exact versions."""

import ast
import re
import sys
from collections.abc import Iterable, Mapping
from importlib.metadata import PackageNotFoundError, packages_distributions, requires, version
from typing import Any

from ..result import Result
from ..user_code.user_modules import imported_names

__all__ = ["find_main_session", "format_constraints", "list_imported_packages"]


def format_constraints(result: Result, packages: Iterable[str]) -> str:
    """Return the versions of the packages that computed the runs, as a constraints file for pip.

    The results have the versions of the packages that can change or store their numbers. If the same versions are
    installed here, the file also has the versions of all other packages that accord and the given packages need.
    """
    pinned = dict(find_main_session(result)["versions"])
    lines = [f"# accord {pinned['accord']} and Python {pinned['python']}"]
    del pinned["accord"], pinned["python"]

    names = [*map(_normalise_name, packages)]
    installed = _find_installed_versions(["accord", *names])
    if pinned.items() <= installed.items():
        pinned = installed
    else:
        pinned = {name: installed[name] for name in names if name in installed} | pinned

    lines += [f"{name}=={pinned[name]}" for name in sorted(pinned) if name != "accord"]
    return "\n".join(lines) + "\n"


def list_imported_packages(code: Mapping[str, bytes]) -> list[str]:
    """Return the installed packages that Python files import, and that accord does not need itself.

    >>> list_imported_packages({"mine.py": b"import json, numpy, other", "other.py": b"from hypothesis import given"})
    ['hypothesis']
    """
    names: set[str] = set()
    for content in code.values():
        try:
            names |= {module.partition(".")[0] for module in imported_names(ast.parse(content), "")}
        except SyntaxError, ValueError:  # a compiled module
            continue
    names -= {"accord", *sys.stdlib_module_names}
    known = packages_distributions() if names else {}  # it reads the list of files of each installed package
    wanted = {_normalise_name(package) for name in names for package in known.get(name, ())}
    return sorted(wanted - _find_installed_versions(["accord"]).keys())


def find_main_session(result: Result) -> Mapping[str, Any]:
    """Return the session that computed most runs."""
    main: Mapping[str, Any] = max(
        result.sessions, key=lambda session: sum(last - first + 1 for first, last in session["runs"])
    )
    return main


def _find_installed_versions(names: Iterable[str]) -> dict[str, str]:
    """Return the installed versions of packages, and of all packages that they need."""
    found: dict[str, str] = {}
    waiting = list(names)
    while waiting:
        name = _normalise_name(waiting.pop())
        if name in found:
            continue
        try:
            found[name] = version(name)
            needed = requires(name) or []
        except PackageNotFoundError:  # needed only by other systems or versions of Python
            continue
        waiting += [re.split(r"[^\w.-]", line, maxsplit=1)[0] for line in needed if "extra ==" not in line]
    return found


def _normalise_name(package: str) -> str:
    """Return the form in which pip compares the names of packages, such as "pyyaml" for "PyYAML"."""
    return re.sub(r"[-_.]+", "-", package).lower()
