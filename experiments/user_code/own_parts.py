"""Own parts: rules, protocols and other parts of a scenario that users define in their own files.

Users name such a class as "path/mine.py:Midrange", possibly with parameters, wherever they can name an entry of a
catalogue. In the results, its name is "mine.py:Midrange". The manifest and run files say where this file is, and have
the checksums of its code.

The names in results can be of unknown origin. As for models, accord therefore imports only code that the user names, or
has run before. The same applies to guests, the classes in ``negmas(agent=...)``, which can also be in modules.
"""

import json
import re
import sys
from collections.abc import Iterable, Mapping
from contextlib import suppress
from functools import partial
from pathlib import Path
from types import FunctionType
from typing import Any

import cloudpickle
from mesa import Agent

from ...agents.bargaining.tactics.negmas import Negmas
from ...agents.party.base import Party
from ...core.errors import InputError
from ...core.parameters import OWN_NAME, Parameters
from ...core.permissions import is_existing_permitted_file
from ...core.shell import format_shell_command
from ...core.text_form import DRIVE
from ...core.user_classes import GUESTS, OWN
from .loading import file_address, from_here, imported, make_address_absolute, relative
from .model_source import ModelSource, locate_source_copies

__all__ = [
    "collect_part_origins",
    "import_and_rename_parts",
    "import_named_negmas_negotiators",
    "import_part_again",
    "import_trusted_parts",
    "is_guest",
    "locate_named_parts",
    "select_named_parts",
    "store_parts",
]

# a file and a class anywhere in a text, as in "rules/mine.py:Midrange"
_PART = re.compile(
    rf"((?:{DRIVE})?"  # group 1 is the file: perhaps a drive of Windows,
    r"""[^\s(),=\[\]{}'"+:]+\.py)"""  # and a path without blanks, brackets, quotes or other separators of levels
    r":([A-Za-z_]\w*)"  # group 2 is the class
)
# the same at the beginning of a text, where the path can have any characters
_LEADING_PART = re.compile(r"(.+?\.py):([A-Za-z_]\w*)")
# a text that ends with a word and a blank
_AFTER_WORD = re.compile(r"\w \Z")
# a text that ends where a key of a mapping begins, such as "{" or "{a: 1, "
_BEFORE_KEY = re.compile(r"\{(?:[^\[}]*,)?\s*\Z")
# the name of the class in "negmas(NAME)", "negmas(agent=NAME)" or "{'agent': 'NAME'}"
_GUEST = re.compile(
    r"""
    (?: negmas\( \s* (?:agent\s*=)?   # "negmas(" or "negmas(agent="
      | \bagent ['"]? \s* :           # the key "agent" of a mapping
    )
    [\s'"\\]*                         # blanks, and quotes that can be escaped
    ([\w.:-]*)                        # the name
    """,
    re.VERBOSE,
)
# a module or a file, and a class, as in "package.module:Class"
_CLASS_NAME = re.compile(r"[\w.-]+:\w+")

# The dict `OWN` has all imported classes, by their names in results, such as "mine.py:Midrange". A guest is a
# negotiator that is written for the package NegMAS. The dict `GUESTS` has a function with which a worker imports it.
_guests: dict[str, str] = {}
"""The address of each imported guest, by its name in results."""


def is_guest(kind: Any) -> bool:
    """Return whether a class derives from a class of NegMAS."""
    return any(base.__module__.startswith("negmas.") for base in getattr(kind, "__mro__", ()))


def import_named_negmas_negotiators(factor: str, levels: Iterable[Any]) -> None:
    """Import the guests that a user has named in the levels of a factor. Never call this for levels from results.

    `import_classes_and_rename_levels` must have imported the files before. Raises InputError if NegMAS is
    missing, or a guest does not exist.
    """
    texts = [repr({factor: level}) for level in levels if isinstance(level, str | Mapping)]
    parameter = factor.partition(".")[0]
    if parameter not in ("tactic", "rivals", "tactics"):  # only these parameters can have guests
        return

    for text in texts:
        names = _GUEST.findall(text)
        # The level "negmas" without a class still needs the package, so check its base class. The pattern excludes
        # longer names such as "negmas.sao".
        if not names and re.search(r"\bnegmas\b(?![.-])", text):
            names = ["SAONegotiator"]
        for name in names:
            location, _, class_name = name.rpartition(":")
            # `Negmas.homes` are the modules of NegMAS's own negotiators
            needs_import = location not in ("", "__main__", *Negmas.homes) and not location.endswith(".py")
            if needs_import and name not in _guests:
                _import(location, class_name, Path())
            Negmas(agent=name or "SAONegotiator").negotiator()  # raises the error if there is no such class


def import_and_rename_parts(text: str, folder: Path) -> str:
    """Import the classes that a text names. Return the text with the names that results have."""
    # only at the beginning of a text can a path have blanks, quotes or brackets
    leading = _LEADING_PART.match(text)
    if leading:
        leading_file, leading_class = leading.groups()
        if is_existing_permitted_file(str(folder / leading_file)):
            rest = text[leading.end() :]
            return _import(leading_file, leading_class, folder) + import_and_rename_parts(rest, folder)

    def import_match(match: re.Match[str]) -> str:
        file, name = match.groups()
        # A letter and a colon can be a drive of Windows, or a key of a mapping. In {a:/x/mine.py:Liar}, "a" is a key.
        # In {C:/x/mine.py:Liar: 2}, the whole match is the key, because a colon follows it.
        letter, colon, path = file.partition(":")
        starts_with_key = colon and _BEFORE_KEY.search(text, 0, match.start())
        is_followed_by_colon = text.startswith(":", match.end())
        if starts_with_key and not is_followed_by_colon:
            return f"{letter}:{_import(path, name, folder)}"

        # A sentence can mention a file that does not exist. Such a name stays as it is.
        follows_word = _AFTER_WORD.search(text, 0, match.start())
        is_prose = follows_word and not is_existing_permitted_file(str(folder / file))
        return match[0] if is_prose else _import(file, name, folder)

    return _PART.sub(import_match, text)


def collect_part_origins(settings: Any, folder: Path) -> dict[str, Any]:
    """Return the address and the checksums of each class that settings name, for a manifest or run file in a folder."""
    text = json.dumps(settings, default=str, ensure_ascii=False)
    part_names = {f"{file}:{name}" for file, name in _PART.findall(text)}
    guest_names = _guests.keys() & _CLASS_NAME.findall(text)
    imported_names = (part_names | guest_names) & OWN.keys()
    addresses = {name: _get_address(name) for name in sorted(imported_names)}
    return {
        name: {"address": relative(address, folder), "source": ModelSource.of(address, loaded=True).checksums}
        for name, address in addresses.items()
    }


def locate_named_parts(text: str) -> dict[str, str]:
    """Return the address from the current folder of each imported class that a text names, by its name in results."""
    names = [f"{file}:{name}" for file, name in _PART.findall(text)]
    return {name: from_here(_get_address(name)) for name in names if name in OWN}


def select_named_parts(recorded: Mapping[str, Any], settings: Any) -> dict[str, Any]:
    """Return those of the recorded classes that the settings of a run name."""
    text = json.dumps(settings, default=str, ensure_ascii=False)
    return {name: origin for name, origin in recorded.items() if _has_whole_name(text, name)}


def _has_whole_name(text: str, name: str) -> bool:
    """Return whether a text has a name, such as "mine.py:Rule", that is not only a part of a longer name."""
    return re.search(rf"(?<![\w.-]){re.escape(name)}(?!\w)", text) is not None


def store_parts(recorded: Mapping[str, Any], folder: Path) -> None:
    """Write copies of the code of classes to a results folder. `recorded` is the result of `collect_part_origins`."""
    for name in recorded:
        ModelSource.of(_get_address(name), loaded=True).store(folder)


def import_trusted_parts(recorded: Mapping[str, Any], folder: Path) -> None:
    """Import the classes that a manifest or a run file in a folder names, if the user has run the same code before.

    If the file of a class is missing, its copy in the folder replaces it. Raises InputError if the user must name a
    class again, because its code is new here, has changed or is missing.
    """
    for name, origin in recorded.items():
        address = make_address_absolute(str(origin["address"]), folder)
        location, _, class_name = address.rpartition(":")
        if f"{Path(location).name}:{class_name}" != name:
            raise InputError(f"{folder}: the address {address} does not belong to {name}", "repeat the sweep")
        checksums = origin["source"]
        if name in OWN and ModelSource.of(_get_address(name), loaded=True).matches(checksums):
            continue  # this process has already imported the same code

        copy = locate_source_copies(folder.resolve(), checksums) / Path(location).name
        if not Path(location).exists() and copy.exists():
            location = str(copy)
        _check_trust(location, class_name, checksums, folder)
        _import(location, class_name, Path())


def _check_trust(location: str, class_name: str, checksums: Mapping[str, str], folder: Path) -> None:
    """Raise InputError unless the code of a class exists, has the checksums in a folder, and has run here before."""
    address = f"{location}:{class_name}"
    source = ModelSource.of(address)
    if not source.files:
        raise InputError(f"{folder} needs the code of {address}, which is missing", "restore this file")
    if not source.matches(checksums):
        main_file = Path(location).name
        changed_file = source.find_changed_or_missing_file(checksums) or main_file
        subject = "which" if changed_file == main_file else f"whose imported file {changed_file}"
        message = f"{folder} needs the code of {address}, {subject} has changed; restore the file"
        copy = locate_source_copies(folder.resolve(), checksums) / changed_file
        raise InputError(f"{message} from {copy}" if copy.exists() else message)
    if not source.is_remembered():
        raise InputError(
            f"{folder} needs the code of {address}, which you have not run in this place before",
            f"if you trust this "
            f"code, import it with: {format_shell_command('accord', 'show', from_here(address))}",
        )


def import_part_again(address: str) -> None:
    """Let the name of an imported class stand for its present code. Never call this for an address from results."""
    file, _, name = address.rpartition(":")
    _import(file, name, Path())


def _import(file: str, name: str, folder: Path) -> str:
    """Import a class or a function, and return its name in results. For a guest, `file` can be a module."""
    short_name = f"{Path(file).name}:{name}"
    is_bare_name = file == Path(file).name
    if is_bare_name and short_name in OWN and not (folder / file).exists():
        return short_name  # the user has imported it from another folder
    path = (folder / file).resolve() if file.endswith(".py") else file
    address = f"{path}:{name}"
    if short_name in OWN and _get_address(short_name) != address:
        raise InputError(
            f"{path} and {_get_address(short_name)} have the same name in results", "rename one of the files"
        )

    definition = imported(address)
    if isinstance(definition, type) and issubclass(definition, Party):
        # `as_part` wraps a class of agents in a part of a scenario, such as a protocol. If it cannot, keep the class:
        # a Mesa model can use any class of agents, and a parameter that needs a part raises the error again.
        with suppress(InputError):
            definition = type(definition.as_part(definition))

    # The definition must be a guest, a function in a user's file, or a class of parts or agents in such a file.
    is_part_or_agent = isinstance(definition, type) and issubclass(definition, Parameters | Agent)
    if is_guest(definition):
        OWN[short_name] = definition
        _guests[short_name] = address
        GUESTS[short_name] = partial(imported, address)
    elif isinstance(definition, FunctionType) and file_address(definition):
        setattr(definition, OWN_NAME, short_name)  # this attribute has the name in results
    elif not (is_part_or_agent and file.endswith(".py")):
        raise InputError(
            f"{file}:{name} is not part of a scenario",
            "derive it from a class such as accord.Negotiator or "
            "accord.agents.Rule, or a NegMAS agent from negmas.sao.SAONegotiator",
        )

    if OWN.get(short_name) is not definition:
        if isinstance(definition, type) and not issubclass(definition, Agent):
            type.__setattr__(definition, OWN_NAME, short_name)
        OWN[short_name] = definition
        # Worker processes cannot import the file by its module name, so they must receive the code itself.
        cloudpickle.register_pickle_by_value(sys.modules[definition.__module__])
    ModelSource.of(address).remember()  # from now on, results may import this code
    return short_name


def _get_address(name: str) -> str:
    """Return the address of an imported class."""
    return _guests.get(name) or str(file_address(OWN[name]))
