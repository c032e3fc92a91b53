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
    "browser": (
        "solara>=1.50,<1.65",
        "ipyvuetify<3",
        "ipyvue<3",
        "solara-assets",
        "altair>=5",
        "pypower>=5.1",
    ),
    "cluster": ("dask>=2025.1", "distributed>=2025.1"),
    "grid": ("pypower>=5.1",),
    "learning": ("pettingzoo>=1.25",),
    "league": ("negmas>=0.16",),
    "search": ("optuna>=4",),
    "sensitivity": ("salib>=1.5",),
}
"""The packages of the extras in pyproject.toml. Advice names them, because accord is not on PyPI."""

_TYPE_NAME = re.compile(r"int|float|str|bool|none|constrained-\w+|[\w-]+\[.*\]")
"""The names of types that pydantic adds to its errors if a field accepts several types, such as "list[float]"."""
_PREFIX = re.compile(r"([\w.-]+): ")
"""The name of a component or a parameter at the start of a message, such as "ring: "."""
_MAX_LISTED_ERRORS = 5  # largest number of errors that a message lists
_MAX_QUOTED_LENGTH = 80  # largest number of characters of a value that a message quotes
_QUOTED_END_LENGTH = 24  # number of characters from the end of a longer value
_MAX_COMPARED_NAMES = 1_000  # largest number of names among which a message finds a similar one
_LENGTH_BOUNDS = {"min_length": "at least", "max_length": "at most"}


def quote_value(value: object) -> str:
    """Return the repr of a value for a message. The middle of a long text is left out.

    >>> quote_value("two words"), quote_value([0.25] * 1000)
    ("'two words'", '[0.25, 0.25, 0.25, 0.25, 0.25, 0.25, 0.25, 0.25, 0....25, 0.25, 0.25, 0.25]')
    """
    return _format_briefly(repr, value)


def shorten_text(value: object) -> str:
    """Return a value as text for a message, without quotes. The middle of a long text is left out."""
    return _format_briefly(str, value)


def _format_briefly(to_text: Callable[[object], str], value: object) -> str:
    try:
        text = re.sub(r"\s*\n\s*", " ", to_text(value))  # arrays and tables have several lines
    except ValueError:  # Python writes whole numbers of at most 4300 digits
        return f"<{type(value).__name__}>"
    if len(text) <= _MAX_QUOTED_LENGTH:
        return text
    ending = "..." + text[-_QUOTED_END_LENGTH:]
    return text[: _MAX_QUOTED_LENGTH - len(ending)] + ending


def escape_control_characters(message: str) -> str:
    """Return a message as one line that cannot control a terminal."""
    text = re.sub(r"\s", " ", message)
    if text.isprintable():
        return text
    # `ascii` writes a control character as an escape sequence in quotes, and the slice removes the quotes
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
        # if `known` maps the names to pydantic's fields, a message can also quote the description of a field
        fields = known if isinstance(known, Mapping) else dict.fromkeys(known)
        reports = _select_likeliest_errors([dict(report) for report in error.errors()])
        # a value that can have several types has a report for each of them, and only the last one is kept
        last_by_location = {tuple(map(str, report["loc"])): report for report in reports}
        reports = list(last_by_location.values())

        sentences = [_describe_error(owner, fields, report) for report in reports[:_MAX_LISTED_ERRORS]]
        if len(reports) > _MAX_LISTED_ERRORS:
            sentences.append(f"and {len(reports) - _MAX_LISTED_ERRORS} more errors")
        return cls("; ".join(sentences))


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
        hint = _suggest_name(str(name)[:_MAX_QUOTED_LENGTH], known[:_MAX_COMPARED_NAMES], meant)
        heading = f"{hint} Known" if hint else "known"
        listed = ", ".join(known)[:most] or "none"
        super().__init__(f"unknown {noun} {quote_value(str(name))}; {heading}: {listed}")

    def __str__(self) -> str:  # KeyError would show the message in quotes
        return str(self.args[0])

    def __reduce__(self) -> tuple[object, ...]:
        """Pickle as an `InputError` with the same message, so that a worker process can return it."""
        return (InputError, self.args)


def _suggest_name(name: str, known: Sequence[str], meant: Sequence[str]) -> str:
    """Return the sentences that suggest a replacement for an unknown name; empty if none is likely.

    The arguments are those of `UnknownNameError`. A cutoff is the least similarity of two spellings, from 0 to 1.
    """
    # A term from the literature, such as "patience", is translated to accord's names for it,
    # unless it looks like a typing error in a known name.
    for term in find_terms(name):
        are_translations_known = set(term.names).issubset(known)
        if are_translations_known and not find_similar_names(name, known, cutoff=0.9):
            names = " or ".join(map(quote_value, term.names))
            return f"did you mean {names}?"

    # another spelling must be very similar to overrule the names in `meant`
    similar = find_similar_names(name, known, cutoff=0.8 if meant else 0)
    if similar and not (meant and similar[0] == meant[0]):
        return f"did you mean {quote_value(similar[0])}?"
    if not meant:
        return ""

    # the user's name can stand for certain parameter values of the suggested entry, so advise a look at them
    suggestions = meant[:1] if similar else meant
    names = " or ".join(map(quote_value, suggestions))
    command = format_shell_command("accord", "show", meant[0])
    return f"did you mean {names}? Check the settings with {command}."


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
    except Exception as error:  # a package that conflicts with another one can raise any error
        if isinstance(error, ModuleNotFoundError) and find_spec(str(error.name).partition(".")[0]) is None:
            raise MissingPackageError(need, extra) from None
        command = format_install_command("--upgrade", package)
        raise InputError(
            f"{need}, whose import fails ({type(error).__name__}: {error}); repair it with: {command}"
        ) from None


def _select_likeliest_errors(errors: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Return only the errors for the type that the user probably meant.

    If a field accepts several types, pydantic reports errors for each type. The user probably meant the type with the
    fewest errors. If two types have equally many errors, the user probably meant the type whose error is nested more
    deeply. For the value ``[0.1, "x"]`` of a field for a number or a list of numbers, pydantic says that the value is
    not a number, and that its second entry is not a number. Only the second error is returned.
    """
    # The location "loc" of such an error is (field, name of the type, index or key, ...).
    depths: dict[tuple[Any, Any], list[int]] = {}  # the depth of each error, by field and type
    for error in errors:
        location = error["loc"]
        if len(location) > 1 and _TYPE_NAME.fullmatch(str(location[1])):
            field, type_name = location[:2]
            depths.setdefault((field, type_name), []).append(len(location))

    def rank_type(field_and_type: tuple[Any, Any]) -> tuple[int, int]:
        """Sort types with few errors first, and among them those with deep errors."""
        error_depths = depths[field_and_type]
        return len(error_depths), -max(error_depths)

    meant_types: dict[Any, Any] = {}  # the name of the first type in this order, by field
    for field, type_name in sorted(depths, key=rank_type):
        meant_types.setdefault(field, type_name)

    likeliest = []
    for error in errors:
        location = error["loc"]
        has_several_types = location[:2] in depths
        if not has_several_types or meant_types[location[0]] == location[1]:
            without_types = [key for key in location if not _TYPE_NAME.fullmatch(str(key))]
            likeliest.append({**error, "loc": without_types})
    return likeliest


def _describe_error(owner: str, fields: Mapping[str, Any], report: dict[str, Any]) -> str:
    """Return the sentence for one of pydantic's errors. Its "ctx" has the violated bound or a validator's exception."""
    field = shorten_text(".".join(str(key) for key in report["loc"]))  # it can have names from the input
    context = report.get("ctx") or {}
    value = report.get("input")

    if report["type"] == "extra_forbidden":
        return str(UnknownNameError(f"{owner} parameter", field, fields))
    if report["type"] == "missing":
        return f"{owner}: {field} is missing; give {field}=..."
    if isinstance(context.get("error"), Exception):
        return _add_prefixes([owner, field] if field else [owner], str(context["error"]))
    for bound, words in BOUNDS.items():  # pydantic's name of a bound, such as "ge", and its English words
        if bound in context:
            return f"{owner}: {field}={quote_value(value)} must be {words} {context[bound]}"
    for bound, words in _LENGTH_BOUNDS.items():
        if bound in context:
            return f"{owner}: {field} has {context.get('actual_length')} entries and must have {words} {context[bound]}"
    if isinstance(value, str) and value.startswith("attribute("):
        meaning = getattr(fields.get(field), "description", None) or "see its description"
        return (
            f"{owner}: {field}={quote_value(value)}: this parameter cannot read an attribute of the parties; give its "
            f"value directly ({meaning})"
        )
    message = report["msg"]
    return f"{owner}: {field}={quote_value(value)}: {message[:1].lower()}{message[1:]}"


def _add_prefixes(prefixes: list[str], message: str) -> str:
    """Put prefixes before a message. If the message starts with prefixes itself, each prefix is written only once."""
    all_prefixes = list(prefixes)
    while match := _PREFIX.match(message):
        all_prefixes.append(match[1])
        message = message[match.end() :]
    distinct_prefixes = dict.fromkeys(all_prefixes)
    return ": ".join([*distinct_prefixes, message])
