"""Provenance: the code, the versions and the commit that computed a result."""

import ast
import inspect
import json
import platform
import re
import shlex
import subprocess
import sys
import sysconfig
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cache, lru_cache
from hashlib import sha256
from importlib.metadata import PackageNotFoundError, distribution, version
from importlib.util import resolve_name
from pathlib import Path
from pickle import dumps
from types import CodeType, FunctionType, ModuleType
from typing import Any

import numpy as np

from ... import __version__
from ...agents.errors import InputError
from .level_contents import checksum

__all__ = [
    "CODE",
    "DECISIVE",
    "INCOMPLETE",
    "INPUT",
    "LEVEL",
    "OWN_PACKAGE",
    "VALUE",
    "accord_code",
    "changed",
    "changed_levels",
    "code_by_name",
    "code_of_levels",
    "command",
    "git",
    "has_values",
    "imported_names",
    "is_launcher",
    "is_users",
    "is_users_file",
    "loaded_source",
    "model_sources",
    "told_apart",
    "user_code",
    "versions",
]

DECISIVE = ("python", "accord", "mesa", "numpy", "scipy", "networkx")
"""Python and the packages that can change the numbers in a result."""

LEVEL = "level "
"""The beginning of the keys for the classes and functions in levels, among the fingerprints of a sweep's code."""

CODE, VALUE, INPUT = "code ", "value ", "input "
"""The beginnings of the keys of `ReadValues`: for definitions, for values, and for files and environment variables."""

INCOMPLETE = "?"
"""The end of a checksum that lacks a part of its value, such as an open file or a generator."""

OWN_PACKAGE = "accord_model_"
"""The beginning of the names of packages for the user's files; see `accord.experiments.user_code.own_modules`."""

_ROOT = Path(__file__).resolve().parents[2]
_STDLIB = sysconfig.get_path("stdlib")
_FOLDERS = re.compile(
    r"""(?:^|(?<=[='"(,\[]))(?:[A-Za-z]:)?[/\\](?:(?:[^/\\'"=(),]|(?<=\w)'(?=\w))+[/\\])*(?=[^/\\])"""
)
"""The folders of an absolute path, at the beginning of a word or of a value."""
_LAUNCHER = re.compile(
    r"python|(__main__|.*kernel_launcher|pydev.*|python_server|i?python\w*|idle)\.(py|pyw|exe)"
)
"""The programs that start notebooks, consoles and debuggers."""
_PLAIN = (bool, int, float, complex, str, bytes, type(None))


def versions() -> dict[str, str]:
    """Return the versions of Python, accord and the packages that compute, validate or store the results."""
    packages = ("mesa", "numpy", "scipy", "networkx", "pydantic", "pandas", "pyarrow")
    return {
        "python": ".".join(map(str, sys.version_info[:3])),
        "accord": __version__,  # after `git pull`, pip's record of an editable installation is out of date
        **{name: _version(name) for name in packages},
    }


@cache  # git needs more time than a small sweep, and this process keeps the code that it has loaded
def git() -> dict[str, Any] | None:
    """Return the commit of accord's git checkout, and whether files have changed since.

    After ``pip install git+...``, this is the commit that pip has installed. Otherwise, it is None without a checkout.
    """
    if not (_ROOT / ".git").exists():
        return _installed_commit()
    try:
        found = subprocess.run(
            # without this option, git would leave a lock in the repository if it is killed at the time limit
            ["git", "--no-optional-locks", "-C", str(_ROOT), "status", "--porcelain=v2", "--branch"],
            capture_output=True,
            encoding="utf-8",
            errors="replace",
            check=True,
            timeout=10,
        )
    except (OSError, subprocess.SubprocessError):
        return None
    commit, *lines = found.stdout.splitlines()
    return {
        "commit": commit.removeprefix("# branch.oid "),
        "dirty": any(not line.startswith("#") for line in lines),  # other lines describe the branch
    }


def _installed_commit() -> dict[str, Any] | None:
    """Return the commit in pip's `direct_url.json`. Its address is left out, because it can contain a password."""
    try:
        installed = distribution("accord")
        if Path(str(installed.locate_file("accord"))).resolve() != _ROOT:
            return None  # this process uses another copy of accord
        commit = json.loads(installed.read_text("direct_url.json") or "")["vcs_info"]["commit_id"]
    except (PackageNotFoundError, OSError, ValueError, LookupError, TypeError):
        return None
    return {"commit": str(commit), "dirty": False}


def is_launcher(program: str) -> bool:
    """Return whether a program only starts Python, a notebook or a console. Its name does not say what ran.

    >>> is_launcher("ipykernel_launcher.py"), is_launcher("my_sweep.py")
    (True, False)
    """
    return _LAUNCHER.fullmatch(program) is not None


def command() -> dict[str, str]:
    """Return the command and the platform of this process, without details of the user's machine.

    The command has all arguments if it is a command of accord, but files have no absolute paths. Of other programs, it
    has only the name. For notebooks and consoles, it is "python".
    """
    program = Path(sys.argv[0])
    if program.stem == "accord":
        words = ["accord", *sys.argv[1:]]
    elif program.parts[-2:] == ("accord", "__main__.py"):
        words = ["python", "-m", "accord", *sys.argv[1:]]
    else:
        words = [program.name if program.suffix and not is_launcher(program.name) else "python"]
    details = platform.system(), platform.machine(), "".join(platform.libc_ver())
    return {
        "command": shlex.join(_FOLDERS.sub("", word) for word in words),
        "platform": "-".join(filter(None, details)),
    }


@cache  # this process keeps the code that it has loaded
def accord_code() -> str:
    """Return a fingerprint of the code that computes runs: the folders `agents` and `models` of accord."""
    digest = sha256()
    for path in sorted(path for layer in ("agents", "models") for path in (_ROOT / layer).rglob("[!.]*.py")):
        digest.update(path.relative_to(_ROOT).as_posix().encode())
        digest.update(path.read_bytes().replace(b"\r\n", b"\n"))  # git for Windows converts line ends
    return digest.hexdigest()[:16]


def user_code(roots: Iterable[Any], *, portable: bool = False) -> str | None:
    """Return a fingerprint of the user's code that the given classes need; None if they need no such code.

    For a module, the fingerprint covers the whole file, and the files of the user's modules that it imports. For a
    script or notebook, it covers only the classes, and the functions and constants that they use. A user can therefore
    change the figures in a script and still resume its sweep.

    For the methods that Python generates for a script's dataclasses, the fingerprint covers the bytecode, which depends
    on the version of Python. A portable fingerprint covers the names of the methods' parameters instead.
    """
    return _fingerprint(set(_pieces(roots, portable)))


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
            fingerprint = _fingerprint({*_pieces([thing], True)} - {f"{name}: {_source(thing, True)}"})
        else:
            fingerprint = user_code([thing], portable=True)
        if fingerprint is not None:
            mark = f"#{checksum(thing)[:8]}" if "<" in name else ""  # several can have this name
            found[f"{module.rpartition('.')[2]}.{name}{mark}"] = fingerprint
    return dict(sorted(found.items()))


def code_of_levels(origin: Mapping[str, Any]) -> dict[str, str]:
    """Return an origin's fingerprints of the classes and functions in levels, by their names."""
    return {key.removeprefix(LEVEL): each for key, each in origin["code"].items() if key.startswith(LEVEL)}


def changed_levels(origins: Sequence[Mapping[str, Any]]) -> list[str]:
    """Return the names of the classes and functions in levels whose code differs between origins.

    Only those count that all origins have. Earlier versions recorded none.
    """
    if _are_equal(origins):
        return []
    first, *others = map(code_of_levels, origins)
    shared = [name for name in first if all(name in each for each in others)]
    return [name for name in shared if any(each[name] != first[name] for each in others)]


def has_values(origin: Mapping[str, Any]) -> bool:
    """Return whether an origin has the checksums of `ReadValues`. Earlier versions recorded none."""
    return any(key.startswith(CODE) for key in origin["code"])


def changed(origins: Sequence[Mapping[str, Any]], *prefixes: str) -> list[str]:
    """Return the names whose checksums differ between origins, among the keys of `ReadValues` with some prefixes.

    A larger sweep can have more names, and more checksums for a name.
    """
    names = []
    for key in (key for key in origins[0]["code"] if key.startswith(prefixes)):
        recorded = [origin["code"].get(key) or INCOMPLETE for origin in origins]
        sums = sorted(({*text.split()} for text in recorded if text != INCOMPLETE), key=len)
        if not all(found <= sums[-1] for found in sums):
            names.append(key.partition(" ")[2])
    return names


def _are_equal(origins: Sequence[Mapping[str, Any]]) -> bool:
    """Return whether `ReadValues` shows equal code. The older fingerprints also change if runs append to a list."""
    return all(map(has_values, origins)) and not changed(origins, CODE)


def _fingerprint(pieces: Collection[str]) -> str | None:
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


def told_apart(origins: Sequence[Mapping[str, Any]]) -> list[str]:
    """Return one text for each origin. It names the versions of packages and code that differ between the origins.

    Origins are identities of plans, or sessions. Each has the `versions` of the packages and the fingerprints of the
    `code`.

    Examples
    --------
    >>> code = {"accord": "9b84cd44", "model": None}
    >>> old = {"versions": {"python": "3.11.7", "numpy": "2.4.6"}, "code": code}
    >>> new = {"versions": {"python": "3.11.7", "numpy": "2.5.0"}, "code": code}
    >>> told_apart([old, new]), told_apart([old, old])
    (['numpy 2.4.6', 'numpy 2.5.0'], ['', ''])
    """
    values = changed(origins, VALUE)
    known = [
        _versions_of(each)
        | {"model source": str(source).lower()[:8]}
        | {name: str(each["code"].get(f"{VALUE}{name}"))[:8] for name in values}
        for each, source in zip(origins, model_sources(origins), strict=True)
    ]
    shared = [name for name in known[0] if all(name in each for each in known)]
    differing = [name for name in shared if len({each[name] for each in known}) > 1]
    texts = [", ".join(f"{name} {each[name]}" for name in differing) for each in known]
    return [" and ".join(text.rsplit(", ", 1)) for text in texts]


def model_sources(origins: Sequence[Mapping[str, Any]]) -> list[str | None]:
    """Return each origin's fingerprint of the model's code: the portable fingerprint if all origins have one.

    If the code of a level differs between the origins, the fingerprints include it.
    """
    portable = all("model_source" in each["code"] for each in origins)
    sources = [each["code"].get("model_source" if portable else "model") for each in origins]
    if _are_equal(origins):
        return sources[:1] * len(origins)
    keys = [f"{LEVEL}{name}" for name in changed_levels(origins)]
    if keys := keys + [f"{CODE}{name}" for name in changed(origins, CODE)]:
        return [
            _fingerprint([str(source), *(f"{key}: {each['code'].get(key)}" for key in keys)])
            for source, each in zip(sources, origins, strict=True)
        ]
    return sources


def _versions_of(origin: Mapping[str, Any]) -> dict[str, str]:
    versions, code = origin["versions"], origin["code"]
    found = {"Python" if name == "python" else name: versions[name] for name in DECISIVE if name in versions}
    return found | {"accord": f"{versions.get('accord')} (source {str(code.get('accord'))[:8]})"}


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


@cache
def _version(package: str) -> str:
    try:
        return version(package)
    except PackageNotFoundError:
        return "unknown"
