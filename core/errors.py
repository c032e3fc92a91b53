"""Errors: how accord reports bad input by its user.

Bad input raises an `InputError` before anything runs. Its message is one line. It names the field, its value and the
rule that the value breaks, and suggests a fix. If a party misbehaves, no exception is raised. The misbehaviour is
recorded in the results.

A message can quote the input, but at most 80 characters of each value, because the input can be a whole file or a large
array. `quote_value` and `shorten_text` limit a quotation.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from importlib.util import find_spec
from typing import Any

from pydantic import ValidationError

from .fields import BOUNDS
from .hints import find_similar_names, find_terms
from .notebook_errors import render_refusal
from .shell import format_install_command, format_shell_command

__all__ = [
    "EXTRAS",
    "InputError",
    "MissingPackageError",
    "NoEffectWarning",
    "SettingWarning",
    "UnknownNameError",
    "escape_control_characters",
    "optional",
    "quote_value",
    "shorten_text",
]

EXTRAS = {
    "browser": ("solara>=1.50", "ipyvuetify<3", "ipyvue<3", "solara-assets", "altair>=5", "pypower>=5.1"),
    "cluster": ("dask>=2025.1", "distributed>=2025.1"),
    "grid": ("pypower>=5.1",),
    "learning": ("pettingzoo>=1.25",),
    "league": ("negmas>=0.16",),
    "search": ("optuna>=4",),
    "sensitivity": ("salib>=1.5",),
}
"""The packages of the extras in pyproject.toml. Advice names them, because accord is not on PyPI."""

_FORM = re.compile(r"int|float|str|bool|none|constrained-\w+|[\w-]+\[.*\]")
"""The names of types that pydantic adds to its errors if a field accepts several types."""
_PREFIX = re.compile(r"([\w.-]+): ")
"""The name of a part or a parameter at the start of a message."""
_REPORTED = 5  # largest number of errors that a message lists
_QUOTED = 80  # largest number of characters of a value that a message quotes
_END = 24  # number of characters from the end of a longer value
_COMPARED = 1_000  # largest number of names among which a message finds a similar one
_LENGTHS = {"min_length": "at least", "max_length": "at most"}


def quote_value(value: object) -> str:
    """Return the repr of a value for a message. The middle of a long text is left out.

    >>> quote_value("two words"), quote_value([0.25] * 1000)
    ("'two words'", '[0.25, 0.25, 0.25, 0.25, 0.25, 0.25, 0.25, 0.25, 0....25, 0.25, 0.25, 0.25]')
    """
    return _cut(repr, value)


def shorten_text(value: object) -> str:
    """Return a value as text for a message, without quotes. The middle of a long text is left out."""
    return _cut(str, value)


def _cut(to_text: Callable[[object], str], value: object) -> str:
    try:
        text = re.sub(r"\s*\n\s*", " ", to_text(value))  # arrays and tables have several lines
    except ValueError:  # Python writes whole numbers of at most 4300 digits
        return f"<{type(value).__name__}>"
    return text if len(text) <= _QUOTED else f"{text[: _QUOTED - _END - 3]}...{text[-_END:]}"


def escape_control_characters(message: str) -> str:
    """Return a message as one line that cannot control a terminal."""
    text = re.sub(r"\s", " ", message)
    if text.isprintable():
        return text
    return "".join(letter if letter.isprintable() else ascii(letter)[1:-1] for letter in text)


class InputError(ValueError):
    r"""An error in the user's input, with a one-line message that suggests a fix.

    A notebook shows only the message and your own lines. After ``%xmode Verbose``, it shows all frames.

    Because a message can quote the input, line breaks and other terminal control characters in it are made harmless.

    >>> print(InputError("no party \x1b[1mAnn\nand Bob"))
    no party \x1b[1mAnn and Bob
    """

    def __init__(self, message: str = "") -> None:
        super().__init__(escape_control_characters(message))

    def _render_traceback_(self) -> list[str]:
        """Return the lines that IPython and Jupyter show in place of the traceback."""
        return render_refusal(self)

    @classmethod
    def from_validation(cls, error: ValidationError, owner: str, known: Iterable[str] = ()) -> "InputError":
        """Return an error whose message is pydantic's report on one line.

        `owner` is the name of the object that pydantic has checked, and `known` are the names of its fields.
        """
        fields = known if isinstance(known, Mapping) else dict.fromkeys(known)
        reports = _likeliest([dict(report) for report in error.errors()])
        # a value that can have several types has a report for each of them
        places = list({tuple(map(str, report["loc"])): report for report in reports}.values())
        more = [f"and {len(places) - _REPORTED} more errors"] if len(places) > _REPORTED else []
        return cls("; ".join([_sentence(owner, fields, report) for report in places[:_REPORTED]] + more))


class SettingWarning(UserWarning):
    """A model accepts a setting, but its results may not mean what the user expects. The message names a fix."""


class NoEffectWarning(SettingWarning):
    """A model accepts a setting, but the setting cannot change its runs. The message says what to use instead."""


class MissingPackageError(InputError):
    """The user needs an optional package that is not installed.

    >>> print(MissingPackageError("sweeps on a cluster need Dask", "cluster"))
    sweeps on a cluster need Dask; install accord's extra `cluster` with:
    ... pip install 'dask>=2025.1' 'distributed>=2025.1'...

    Parameters
    ----------
    need
        What needs which package.
    extra
        The extra of accord that installs the package.
    """

    def __init__(self, need: str, extra: str) -> None:
        # a list of packages works in any folder, whether accord came from a clone, a wheel or a git address
        command = format_install_command(*EXTRAS[extra])
        super().__init__(f"{need}; install accord's extra `{extra}` with: {command}")

    def __reduce__(self) -> tuple[object, ...]:
        """Pickle as an `InputError` with the same message, so that a worker process can return it."""
        return (InputError, self.args)


class UnknownNameError(InputError, KeyError):
    """The user gave a name that does not exist in a catalogue, a study or a scenario.

    Parameters
    ----------
    noun
        The kind of thing that the name should denote, in the singular ("rule").
    name
        The unknown name.
    known
        The names that exist.
    most
        Largest number of characters with which the message lists the names. None: it lists all names. Names from users'
        files can be long and many.
    meant
        The names that the user probably meant, unless the name is almost a known one.
    """

    def __init__(
        self,
        noun: str,
        name: object,
        known: Iterable[str],
        most: int | None = None,
        meant: Sequence[str] = (),
    ) -> None:
        known = sorted({*known})
        hint = _suggest_name(str(name)[:_QUOTED], known[:_COMPARED], meant)
        heading = f"{hint} Known" if hint else "known"
        listed = ", ".join(known)[:most] or "none"
        super().__init__(f"unknown {noun} {quote_value(str(name))}; {heading}: {listed}")

    def __str__(self) -> str:  # KeyError would show the message in quotes
        return str(self.args[0])

    def __reduce__(self) -> tuple[object, ...]:
        """Pickle as an `InputError` with the same message, so that a worker process can return it."""
        return (InputError, self.args)


def _suggest_name(name: str, known: Sequence[str], meant: Sequence[str]) -> str:
    """Return the sentences that suggest a replacement for an unknown name; empty if none is likely."""
    near = find_similar_names(name, known, cutoff=0.8 if meant else 0)[:1]
    for term in find_terms(name):
        if {*term.names} <= {*known} and not find_similar_names(name, known, cutoff=0.9):
            names = " or ".join(map(quote_value, term.names))
            return f"did you mean {names}?"

    # a name from the literature can stand for certain values of the entry's parameters
    if meant and near in ([], [meant[0]]):
        names = " or ".join(map(quote_value, near or meant))
        command = format_shell_command("accord", "show", meant[0])
        return f"did you mean {names}? Check the settings with {command}."
    return f"did you mean {quote_value(near[0])}?" if near else ""


@contextmanager
def optional(package: str, need: str, extra: str) -> Iterator[None]:
    """Import an optional package inside the ``with`` block. If this fails, say why, and what to do.

    An installed package can fail too, because an update of another package has changed what it needs.

    >>> with optional("distributed", "sweeps on a cluster need Dask", "cluster"):
    ...     raise AttributeError("module 'dask' has no attribute 'base'")
    Traceback (most recent call last):
    accord.core.errors.InputError: sweeps on a cluster need Dask, whose import fails (AttributeError: module 'dask'
    has no attribute 'base'); repair it with: ... pip install --upgrade distributed...

    Parameters
    ----------
    package
        The name with which pip installs the package.
    need, extra
        See `MissingPackageError`.

    Raises
    ------
    MissingPackageError
        If the package is not installed, or another one that it needs.
    InputError
        If the package is installed, but cannot be imported.
    """
    try:
        yield
    except ModuleNotFoundError as error:
        if find_spec(str(error.name).partition(".")[0]) is None:
            raise MissingPackageError(need, extra) from None
        raise _broken(package, need, error) from None
    except Exception as error:  # whatever a package raises that does not fit the others
        raise _broken(package, need, error) from None


def _broken(package: str, need: str, error: Exception) -> InputError:
    command = format_install_command("--upgrade", package)
    return InputError(
        f"{need}, whose import fails ({type(error).__name__}: {error}); repair it with: {command}"
    )


def _likeliest(errors: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Return only the errors for the type that the user probably meant.

    If a field accepts several types, pydantic reports errors for each type. The user probably meant the type with the
    fewest errors. If two types have equally many errors, the user probably meant the type whose error is nested more
    deeply. For the value ``[0.1, "x"]`` of a field for a number or a list of numbers, pydantic says that the value is
    no number, and that its second entry is none. Only the second error is returned.
    """
    forms: dict[tuple[Any, Any], list[int]] = {}
    for error in errors:
        if len(error["loc"]) > 1 and _FORM.fullmatch(str(error["loc"][1])):
            forms.setdefault(error["loc"][:2], []).append(len(error["loc"]))

    meant: dict[Any, Any] = {}
    for field, form in sorted(forms, key=lambda key: (len(forms[key]), -max(forms[key]))):
        meant.setdefault(field, form)

    likeliest = []
    for error in errors:
        place = error["loc"]
        if place[:2] not in forms or meant[place[0]] == place[1]:
            without_types = [part for part in place if not _FORM.fullmatch(str(part))]
            likeliest.append({**error, "loc": without_types})
    return likeliest


def _sentence(owner: str, known: Mapping[str, Any], report: dict[str, Any]) -> str:
    field = shorten_text(".".join(str(part) for part in report["loc"]))  # it can have names from the input
    rule = report.get("ctx") or {}
    value = report.get("input")

    if report["type"] == "extra_forbidden":
        return str(UnknownNameError(f"{owner} parameter", field, known))
    if report["type"] == "missing":
        return f"{owner}: {field} is missing; give {field}=..."
    if isinstance(rule.get("error"), Exception):
        return _add_prefixes([owner, field] if field else [owner], str(rule["error"]))
    for bound, words in BOUNDS.items():
        if bound in rule:
            return f"{owner}: {field}={quote_value(value)} must be {words} {rule[bound]}"
    for bound, words in _LENGTHS.items():
        if bound in rule:
            return f"{owner}: {field} has {rule.get('actual_length')} entries and must have {words} {rule[bound]}"
    if isinstance(value, str) and value.startswith("attribute("):
        meaning = getattr(known.get(field), "description", None) or "see its description"
        return (
            f"{owner}: {field}={quote_value(value)}: this parameter cannot read an attribute of the parties; give its "
            f"value directly ({meaning})"
        )
    message = report["msg"]
    return f"{owner}: {field}={quote_value(value)}: {message[:1].lower()}{message[1:]}"


def _add_prefixes(prefixes: list[str], message: str) -> str:
    """Put prefixes before a message. If the message starts with prefixes itself, each prefix is written only once."""
    names = dict.fromkeys(prefixes)
    while prefix := _PREFIX.match(message):
        names[prefix[1]] = None
        message = message[prefix.end() :]
    return ": ".join([*names, message])
