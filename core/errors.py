"""Errors: how accord reports bad input by its user.

Bad input raises an `InputError` before anything runs. Its message is one line. It names the field, its value and the
rule that the value breaks, and suggests a fix. If a party misbehaves, no exception is raised. The misbehaviour is
recorded in the results.

The message is made from the error's attributes, and no code reads it. If some code needs a part of an error, the place
that raises it must give this part as an attribute. Code that passes an error on keeps the attributes with `add_owners`,
`add_fix` or `but`.

A message can quote the input, but at most 80 characters of each value, because the input can be a whole file or a large
array. `quote_value` and `shorten_text` limit a quotation.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from enum import StrEnum
from importlib.util import find_spec
from typing import Any, Self

from pydantic import ValidationError

from .fields import BOUNDS
from .hints import find_similar_names, find_terms
from .notebook_errors import render_refusal
from .shell import format_install_command, format_shell_command
from .validation_reports import select_reports
from .wrong_types import explain_wrong_type

__all__ = [
    "EXTRAS",
    "ErrorKind",
    "InputError",
    "MissingPackageError",
    "NoEffectWarning",
    "SettingWarning",
    "UnknownNameError",
    "escape_control_characters",
    "optional",
    "place_error_in_field",
    "quote_value",
    "shorten_text",
]

EXTRAS = {
    "browser": (
        "solara[assets]>=1.58.2",
        "ipyvuetify>=3.1.1",
        "ipyvue>=3.2.2",
        "altair>=6.4.0",
        "pypower>=5.1.21",
    ),
    "cluster": ("dask>=2027.1.0", "distributed>=2027.1.0"),
    "grid": ("pypower>=5.1.21",),
    "learning": ("pettingzoo>=1.28.0",),
    "league": ("negmas>=0.16.0",),
    "search": ("optuna>=5.1.0",),
    "sensitivity": ("salib>=1.6.0",),
}
"""The packages of the extras in pyproject.toml. Advice names them, because accord is not on PyPI."""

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


class ErrorKind(StrEnum):
    """What is wrong with an input. Only the cases that some code treats differently have a kind of their own."""

    INVALID_INPUT = "invalid-input"  # any other case
    UNKNOWN_NAME = "unknown-name"  # the values are the "noun", the "name" and the "suggestions"
    UNKNOWN_PARAMETER = "unknown-parameter"  # the same values, and the "owner" that lacks the parameter
    MISPLACED_CLASS = "misplaced-class"  # a class of agents is used where accord does not call its methods
    FAILED_IMPORT = "failed-import"  # a file of the user cannot be imported; the sentence names the line


class InputError(ValueError):
    r"""An error in the user's input, with a one-line message that suggests a fix.

    The wording of a message can change between versions, so programs should test the attributes. If an error has no
    `fix`, its `sentence` can include the advice.

    A notebook shows only the message and your own lines. After ``%xmode Verbose``, it shows all frames.

    Because a message can quote the input, line breaks and other terminal control characters in it are made harmless.

    Attributes
    ----------
    sentence : str
        What is wrong.
    fix : str
        What the user can do.
    kind : str
        Such as "unknown-name" or "unknown-parameter"; by default "invalid-input".
    setting : str
        The refused setting, such as "network.n"; empty if it is not known.
    values : dict
        Plain values that the sentence is about, such as the unknown "name".
    changes : tuple of (str, str)
        The settings that the fix advises, each with its value as the user would type it. The best comes first.
    owners : tuple of str
        The objects and parameters that contain the input, beginning with the outermost. They precede the sentence.
    others : tuple of InputError
        Further errors in the same input. They follow the fix.
    point, point_fix : str
        The levels of the sweep's point that has the error, and what the user can do about this point.

    Examples
    --------
    >>> error = InputError("n=2 is too small", "use n >= 3", setting="n", changes=[("n", 3)]).add_owners("ring")
    >>> print(error)
    ring: n=2 is too small; use n >= 3
    >>> error.setting, error.changes
    ('n', (('n', '3'),))
    >>> print(InputError("no party \x1b[1mAnn\nand Bob"))
    no party \x1b[1mAnn and Bob
    """

    def __init__(
        self,
        sentence: str = "",
        fix: str = "",
        *,
        kind: str = ErrorKind.INVALID_INPUT,
        setting: str = "",
        values: Mapping[str, Any] | None = None,
        changes: Iterable[tuple[str, object]] = (),
        owners: Iterable[object] = (),
        others: Iterable[InputError] = (),
        point: str = "",
        point_fix: str = "",
    ) -> None:
        self.sentence = sentence
        self.fix = fix
        self.kind = str(kind)
        self.setting = setting
        self.values = dict(values or {})
        self.changes = tuple((name, str(value)) for name, value in changes)
        self.owners = tuple(map(str, owners))
        self.others = tuple(others)
        self.point = point
        self.point_fix = point_fix
        super().__init__(self._write_message())

    def _write_message(self) -> str:
        problem = ": ".join([*self.owners, self.sentence])
        message = _join_clauses(problem, self.fix, *map(str, self.others))
        if self.point:
            message += f" (at the point {self.point})"
        return escape_control_characters(_join_clauses(message, self.point_fix))

    @classmethod
    def of(cls, error: Exception) -> Self:
        """Return an error of this class with the attributes of another one. An error of Python has only a sentence."""
        if not isinstance(error, InputError):
            return cls(str(error))
        return cls._restore(error.args, vars(error))

    @classmethod
    def _restore(cls, args: tuple[Any, ...], attributes: Mapping[str, Any]) -> Self:
        # The constructors of subclasses have other parameters, and only OSError can allocate its own subclasses.
        built_in: Any = OSError if issubclass(cls, OSError) else ValueError
        restored: Self = built_in.__new__(cls)
        vars(restored).update(attributes)
        restored.args = args
        return restored

    def __reduce__(self) -> tuple[Any, ...]:
        """Pickle the class and the attributes, so that a worker process can return the error."""
        return type(self)._restore, (self.args, vars(self))

    def but(self, **attributes: Any) -> Self:
        """Return a copy with some attributes changed, and with the message that follows from them."""
        copy = self.of(self)
        vars(copy).update(attributes)
        copy.args = (copy._write_message(),)
        return copy

    def add_owners(self, *owners: object) -> Self:
        """Return a copy whose message begins with these owners. Each owner is written only once."""
        return self.but(owners=tuple(dict.fromkeys([*map(str, owners), *self.owners])))

    def add_fix(self, fix: str) -> Self:
        """Return a copy whose message ends with one more fix."""
        if self.point:
            return self.but(point_fix=_join_clauses(self.point_fix, fix))
        if self.others:
            return self.but(others=(*self.others[:-1], self.others[-1].add_fix(fix)))
        return self.but(fix=_join_clauses(self.fix, fix))

    def list_errors(self) -> list[InputError]:
        """Return this error and all `others` that its message reports."""
        return [self, *(error for other in self.others for error in other.list_errors())]

    def _render_traceback_(self) -> list[str]:
        """Return the lines that IPython and Jupyter show in place of the traceback."""
        return render_refusal(self)

    @classmethod
    def from_validation(cls, error: ValidationError, owner: str, known: Iterable[str] = ()) -> InputError:
        """Return an error for pydantic's report. If this has several errors, the later ones are its `others`.

        `owner` is the name of the object that pydantic has checked, and `known` are the names of its fields.
        """
        # if `known` maps the names to pydantic's fields, a message can also quote the description of a field
        fields = known if isinstance(known, Mapping) else dict.fromkeys(known)
        reports = select_reports(error.errors())

        first, *others = (_convert_report(owner, fields, report) for report in reports[:_MAX_LISTED_ERRORS])
        if len(reports) > _MAX_LISTED_ERRORS:
            others.append(InputError(f"and {len(reports) - _MAX_LISTED_ERRORS} more errors"))
        return cls.of(first).but(others=(*first.others, *others))


def _join_clauses(*clauses: str) -> str:
    return "; ".join(filter(None, clauses))


class SettingWarning(UserWarning):
    """A model accepts a setting, but its results may not mean what the user expects. The message names a fix."""


class NoEffectWarning(SettingWarning):
    """A model accepts a setting, but the setting cannot change its runs. The message says what to use instead."""


class MissingPackageError(InputError):
    """The user needs an optional package that is not installed.

    >>> print(MissingPackageError("sweeps on a cluster need Dask", "cluster"))
    sweeps on a cluster need Dask; install accord's extra `cluster` with:
    ... pip install 'dask>=2027.1.0' 'distributed>=2027.1.0'...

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
        super().__init__(need, f"install accord's extra `{extra}` with: {command}")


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
        typed = str(name)[:_MAX_QUOTED_LENGTH]
        suggestions, reminder = _suggest_names(typed, known[:_MAX_COMPARED_NAMES], meant)
        heading = "known"
        if suggestions:
            heading = f"did you mean {' or '.join(map(quote_value, suggestions))}?{reminder} Known"
        listed = ", ".join(known)[:most] or "none"
        super().__init__(
            f"unknown {noun} {quote_value(str(name))}",
            f"{heading}: {listed}",
            kind=ErrorKind.UNKNOWN_NAME,
            values={"noun": noun, "name": typed, "suggestions": tuple(suggestions)},
        )

    @classmethod
    def of_parameter(cls, owner: str, name: str, known: Iterable[str]) -> Self:
        """Return the error for a parameter that a scenario or a part, such as "ring", does not have."""
        error = cls(f"{owner} parameter", name, known)
        return error.but(
            kind=ErrorKind.UNKNOWN_PARAMETER, setting=name, values={**error.values, "owner": owner}
        )

    def __str__(self) -> str:  # KeyError would show the message in quotes
        return str(self.args[0])


def _suggest_names(name: str, known: Sequence[str], meant: Sequence[str]) -> tuple[Sequence[str], str]:
    """Return the likely replacements for an unknown name, and a sentence that follows them. Both can be empty.

    The arguments are those of `UnknownNameError`. A cutoff is the least similarity of two spellings, from 0 to 1.
    """
    # A term from the literature, such as "patience", is translated to accord's names for it,
    # unless it looks like a typing error in a known name.
    for term in find_terms(name):
        are_translations_known = set(term.names).issubset(known)
        if are_translations_known and not find_similar_names(name, known, cutoff=0.9):
            return term.names, ""

    # another spelling must be very similar to overrule the names in `meant`
    similar = find_similar_names(name, known, cutoff=0.8 if meant else 0)
    if similar and not (meant and similar[0] == meant[0]):
        return similar[:1], ""
    if not meant:
        return (), ""

    # the user's name can stand for certain parameter values of the suggested entry, so advise a look at them
    command = format_shell_command("accord", "show", meant[0])
    return meant[:1] if similar else meant, f" Check the settings with {command}."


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
            f"{need}, whose import fails ({type(error).__name__}: {error})", f"repair it with: {command}"
        ) from None


def _convert_report(owner: str, fields: Mapping[str, Any], report: dict[str, Any]) -> InputError:
    """Return the error for one of pydantic's reports. Its "ctx" has the violated bound or a validator's exception."""
    field = shorten_text(".".join(str(key) for key in report["loc"]))  # it can have names from the input
    context = report.get("ctx") or {}

    if report["type"] == "extra_forbidden":
        return UnknownNameError.of_parameter(owner, field, fields)
    if report["type"] == "missing" and isinstance(report["loc"][-1], int):
        whole, _, _ = field.rpartition(".")
        sentence = f"{whole}={quote_value(report['input'])} has too few entries"
        return InputError(sentence, "add the missing ones", setting=whole, owners=[owner])
    if report["type"] == "missing":
        return InputError(f"{field} is missing", f"give {field}=...", setting=field, owners=[owner])
    if isinstance(context.get("error"), Exception):
        error = InputError.of(context["error"])
        if field:
            error = place_error_in_field(error, field).add_owners(field)
        return error.add_owners(owner)

    sentence, fix = _describe_refused_value(field, fields, report)
    values = {"value": shorten_text(report.get("input"))}
    return InputError(sentence, fix, setting=field, values=values, owners=[owner])


def _describe_refused_value(field: str, fields: Mapping[str, Any], report: dict[str, Any]) -> tuple[str, str]:
    """Return the sentence and the fix for a value that pydantic itself has refused. The fix can be empty."""
    context = report.get("ctx") or {}
    value = report.get("input")
    for bound, words in BOUNDS.items():  # pydantic's name of a bound, such as "ge", and its English words
        if bound in context:
            return f"{field}={quote_value(value)} must be {words} {context[bound]}", ""
    for bound, words in _LENGTH_BOUNDS.items():
        if bound in context and isinstance(value, str):
            return f"{field}={quote_value(value)} must have a length of {words} {context[bound]}", ""
        if bound in context:
            length = context.get("actual_length")
            return f"{field} has {length} entries and must have {words} {context[bound]}", ""
    if isinstance(value, str) and value.startswith("attribute("):
        meaning = getattr(fields.get(field), "description", None) or "see its description"
        sentence = f"{field}={quote_value(value)}: this parameter cannot read an attribute of the parties"
        return sentence, f"give its value directly ({meaning})"
    if explanation := explain_wrong_type(report, fields.get(field)):
        fault, fix = explanation
        return f"{field}={quote_value(value)} {fault}", fix
    message = report["msg"]
    return f"{field}={quote_value(value)}: {message[:1].lower()}{message[1:]}", ""


def place_error_in_field(error: InputError, field: str) -> InputError:
    """Return the error of a part with the names that its settings have in the object that contains it.

    >>> error = place_error_in_field(InputError("n=2 is too small", setting="n", changes=[("n", 3)]), "network")
    >>> error.setting, error.changes
    ('network.n', (('network.n', '3'),))
    """
    return error.but(
        setting=f"{field}.{error.setting}" if error.setting else field,
        changes=tuple((f"{field}.{name}", value) for name, value in error.changes),
        others=tuple(place_error_in_field(other, field) for other in error.others),
    )
