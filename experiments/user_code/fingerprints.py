"""Fingerprints of the user's code: of a whole file, or of the classes and functions of a script."""

import ast
import inspect
import re
import sys
import sysconfig
from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from functools import lru_cache
from hashlib import sha256
from importlib.util import resolve_name
from pathlib import Path
from pickle import dumps
from types import CodeType, FunctionType, ModuleType
from typing import Any

import numpy as np

from ...core.errors import InputError
from .level_contents import checksum

__all__ = [
    "OWN_PACKAGE",
    "code_by_name",
    "fingerprint_of",
    "imported_names",
    "is_users",
    "is_users_file",
    "loaded_source",
    "user_code",
]


OWN_PACKAGE = "accord_model_"
"""The beginning of the names of packages for the user's files; see `accord.experiments.user_code.own_modules`."""
_STDLIB = sysconfig.get_path("stdlib")
_PLAIN = (bool, int, float, complex, str, bytes, type(None))


def user_code(roots: Iterable[Any], *, portable: bool = False) -> str | None:
    """Return a fingerprint of the user's code that the given classes need; None if they need no such code.

    For a module, the fingerprint covers the whole file, and the files of the user's modules that it imports. For a
    script or notebook, it covers only the classes, and the functions and constants that they use. A user can therefore
    change the figures in a script and still resume its sweep.

    For the methods that Python generates for a script's dataclasses, the fingerprint covers the bytecode, which depends
    on the version of Python. A portable fingerprint covers the names of the methods' parameters instead.
    """
    return fingerprint_of(set(_pieces(roots, portable)))


def code_by_name(things: Iterable[type | FunctionType]) -> dict[str, str]:
    """Return a portable fingerprint of each class or function that is code of the user, by its name."""
    found, of_module = {}, dict[str, str | None]()
    for thing in things:
        module, name = str(thing.__module__), thing.__qualname__
        if module != "__main__":
            if module not in of_module:
                of_module[module] = user_code([thing], portable=True)
            fingerprint = of_module[module]
        elif thing.__name__ == "<lambda>":
            # The source of a lambda is its whole line, which can also have the number of replicates. Its own code is in
            # the checksum of its level.
            fingerprint = fingerprint_of({*_pieces([thing], True)} - {f"{name}: {_source(thing, True)}"})
        else:
            fingerprint = user_code([thing], portable=True)
        if fingerprint is not None:
            mark = f"#{checksum(thing)[:8]}" if "<" in name else ""  # several can have this name
            found[f"{module.rpartition('.')[2]}.{name}{mark}"] = fingerprint
    return dict(sorted(found.items()))


def fingerprint_of(pieces: Collection[str]) -> str | None:
    """Return the fingerprint of some pieces of code, whatever their order; None if there are none."""
    return sha256("\0".join(sorted(pieces)).encode()).hexdigest()[:16] if pieces else None


def loaded_source(module: ModuleType, source: str | None = None) -> str:
    """Return the source code from which a module was loaded.

    The first call stores `source`, or the current content of the module's file. Later calls return the stored text. If
    the user edits the file later, the text still matches the code that runs in this process.
    """
    if source is None:
        source = module.__dict__.get("__accord_source__")
    if source is None:
        source = Path(str(module.__file__)).read_text(encoding="utf-8", errors="replace")
    return str(module.__dict__.setdefault("__accord_source__", source))


def _pieces(roots: Iterable[Any], portable: bool) -> Iterator[str]:
    waiting, seen = list(roots), set()
    while waiting:
        thing = waiting.pop()
        if id(thing) in seen:
            continue
        seen.add(id(thing))
        name = thing.__name__ if isinstance(thing, ModuleType) else getattr(thing, "__module__", None)
        module = sys.modules.get(str(name))
        if module is None or not is_users(module):
            continue
        file = getattr(module, "__file__", None)
        if file and module.__name__ != "__main__":
            if id(module) not in seen or thing is module:
                seen.add(id(module))
                source = loaded_source(module)
                yield f"{Path(file).name}: {source}"
                waiting += [
                    each
                    for each in vars(module).values()
                    if isinstance(each, type | FunctionType | ModuleType)
                ]
                waiting += _imported(module, source)
        elif isinstance(thing, type):
            yield f"{thing.__qualname__}: {_source(thing)}"
            waiting += [*thing.__mro__, *map(_unwrapped, vars(thing).values())]
        elif isinstance(thing, FunctionType):
            if portable and thing.__name__ == "__annotate__":  # Python 3.14 and later generate this function
                continue
            yield f"{thing.__qualname__}: {_source(thing, portable)}"
            for each in _names(thing.__code__):
                value = thing.__globals__.get(each)
                value = getattr(value, "__wrapped__", value)  # the function inside a cached function
                if isinstance(value, _PLAIN) and each in thing.__globals__:
                    yield f"{each} = {value!r}"
                elif isinstance(value, set | frozenset):
                    yield f"{each} = {sorted(map(repr, value))}"
                elif isinstance(value, list | tuple | dict | np.ndarray):
                    yield f"{each} = {_digest(value, portable)}"
                elif isinstance(value, type | FunctionType | ModuleType):
                    waiting.append(value)


def _digest(value: Any, portable: bool) -> str:
    try:
        return sha256(dumps(value, 4 if portable else None)).hexdigest()
    except Exception:  # such as a dict of lambdas
        with suppress(InputError):
            return checksum(value)
        return type(value).__name__


def imported_names(tree: ast.Module, package: str) -> set[str]:
    """Return the names that the code of a module imports: modules, and objects in modules.

    >>> sorted(imported_names(ast.parse("import numpy; from .rules import W_MSR"), "mine"))
    ['mine.rules', 'mine.rules.W_MSR', 'numpy']
    """
    names: set[str] = set()
    for node in ast.walk(tree):
        if isinstance(node, ast.Import):
            names |= {each.name for each in node.names}
        elif isinstance(node, ast.ImportFrom):
            with suppress(ImportError):
                base = resolve_name("." * node.level + (node.module or ""), package or None)
                names |= {base, *(f"{base}.{each.name}" for each in node.names)}
    return names


def _imported(module: ModuleType, source: str) -> Iterator[ModuleType]:
    """Yield the modules that a module's source imports, even if the source uses only constants from them."""
    package = module.__name__.partition(".")[0]
    for name in _imported_by(source, module.__package__ or ""):
        own = f"{package}.{name}" if package.startswith(OWN_PACKAGE) else name
        found = sys.modules.get(own) or sys.modules.get(name)
        if found is not None:
            yield found


@lru_cache(maxsize=256)
def _imported_by(source: str, package: str) -> tuple[str, ...]:
    with suppress(SyntaxError, ValueError):  # a compiled module has no source
        return tuple(sorted(imported_names(ast.parse(source), package)))
    return ()


def is_users(module: ModuleType) -> bool:
    """Return whether a module is a script, a notebook or a file of the user."""
    return module.__name__ == "__main__" or is_users_file(module.__name__, getattr(module, "__file__", None))


def is_users_file(module: str, file: str | None) -> bool:
    """Return whether a module is code of the user, not of accord, Python or an installed package."""
    if file is None or module.partition(".")[0] in {"accord", *sys.stdlib_module_names}:
        return False
    path = Path(file)
    return not ({"site-packages", "dist-packages"} & set(path.parts)) and not path.is_relative_to(_STDLIB)


def _source(thing: Any, portable: bool = False) -> str:
    try:
        return inspect.getsource(thing)
    except (OSError, TypeError):  # code from an interactive prompt and generated code have no source
        if isinstance(thing, FunctionType):
            code = inspect.unwrap(thing).__code__
            if portable and code.co_qualname.startswith("__create_fn__"):  # generated by a dataclass
                return str(code.co_varnames[: code.co_argcount])
            return _bytecode(thing.__code__)
        fields = getattr(thing, "model_fields", {})
        plain = {
            key: value for key, value in vars(thing).items() if isinstance(value, _PLAIN) and key[:2] != "__"
        }
        return re.sub(r" at 0x[0-9a-fA-F]+", "", repr((sorted(plain.items()), sorted(fields.items()))))


def _bytecode(code: CodeType) -> str:
    inner = [_bytecode(each) if isinstance(each, CodeType) else repr(each) for each in code.co_consts]
    return repr((code.co_code.hex(), code.co_names, inner))


def _names(code: CodeType) -> set[str]:
    return set(code.co_names).union(*(_names(each) for each in code.co_consts if isinstance(each, CodeType)))


def _unwrapped(value: Any) -> Any:
    if isinstance(value, property):
        return value.fget
    return getattr(value, "__func__", value)
