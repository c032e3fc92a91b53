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
    session = find_main_session(result)
    recorded = {name: each for name, each in session["versions"].items() if name not in ("python", "accord")}
    installed = _find_installed_versions(["accord", *packages])
    same = all(installed.get(name) == each for name, each in recorded.items())
    versions = (
        installed
        if same
        else {**{name: installed[name] for name in packages if name in installed}, **recorded}
    )
    lines = [f"# accord {session['versions']['accord']} and Python {session['versions']['python']}"]
    return (
        "\n".join([*lines, *(f"{name}=={versions[name]}" for name in sorted(versions) if name != "accord")])
        + "\n"
    )


def list_imported_packages(code: Mapping[str, bytes]) -> list[str]:
    """Return the installed packages that Python files import, and that accord does not need itself.

    >>> list_imported_packages({"mine.py": b"import json, numpy, other", "other.py": b"from hypothesis import given"})
    ['hypothesis']
    """
    names: set[str] = set()
    for content in code.values():
        try:
            names |= {each.partition(".")[0] for each in imported_names(ast.parse(content), "")}
        except (SyntaxError, ValueError):  # a compiled module
            continue
    names -= {"accord", *sys.stdlib_module_names}
    known = packages_distributions() if names else {}  # it reads the list of files of each installed package
    wanted = {each for name in names for each in known.get(name, ())}
    return sorted(wanted - _find_installed_versions(["accord"]).keys())


def find_main_session(result: Result) -> Mapping[str, Any]:
    """Return the session that computed most runs."""
    main: Mapping[str, Any] = max(
        result.sessions, key=lambda each: sum(last - first + 1 for first, last in each["runs"])
    )
    return main


def _find_installed_versions(names: Iterable[str]) -> dict[str, str]:
    """Return the installed versions of packages, and of all packages that they need."""
    found: dict[str, str] = {}
    waiting = list(names)
    while waiting:
        name = re.sub(r"[-_.]+", "-", waiting.pop()).lower()
        if name in found:
            continue
        try:
            found[name] = version(name)
            needed = requires(name) or []
        except PackageNotFoundError:  # needed only by other systems or versions of Python
            continue
        waiting += [re.split(r"[^\w.-]", each, maxsplit=1)[0] for each in needed if "extra ==" not in each]
    return found
