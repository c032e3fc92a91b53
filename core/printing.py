r"""Print results on a standard output that lacks some of their letters.

On Windows, redirected output has a code page such as cp1252, but names in results can have any letter. Such letters are
written as escapes, such as ``\u0141``, as the standard error does. Output in UTF-8 does not change, and neither does an
output for which the user has chosen another way to handle these letters.
"""

import sys
from collections.abc import Callable
from contextlib import suppress
from functools import wraps
from io import TextIOWrapper
from typing import Any

__all__ = ["escape_unknown_letters", "escape_unprintable_text"]


def escape_unknown_letters() -> None:
    """Let the standard output itself write the escapes. Only the command does this, because it owns the stream."""
    if isinstance(sys.stdout, TextIOWrapper) and _narrow_encoding():
        with suppress(OSError, ValueError):  # the stream is closed
            sys.stdout.reconfigure(errors="backslashreplace")


def escape_unprintable_text[Class: type](kind: Class) -> Class:
    """Let `str` and `repr` of a class of results escape the letters at which `print` would fail."""
    for name in {"__str__", "__repr__"} & vars(kind).keys():
        setattr(kind, name, _escaping(vars(kind)[name]))
    return kind


def _escaping(method: Callable[[Any], str]) -> Callable[[Any], str]:
    @wraps(method)
    def escaped(self: Any) -> str:
        text, encoding = method(self), _narrow_encoding()
        return text.encode(encoding, "backslashreplace").decode(encoding) if encoding else text

    return escaped


def _narrow_encoding() -> str | None:
    """Return the encoding of the standard output, if it fails at the letters that it lacks."""
    encoding = getattr(sys.stdout, "encoding", None) or "utf-8"
    is_strict = getattr(sys.stdout, "errors", None) in ("strict", "surrogateescape")
    return encoding if is_strict and not encoding.lower().startswith("utf") else None
