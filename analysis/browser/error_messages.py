"""Error messages on pages. They never contain a traceback."""

from traceback import format_exception

from ...core.error_places import place_in
from ...core.errors import InputError

__all__ = ["message_of"]


def message_of(error: Exception) -> str:
    """Return the message of an error. For errors other than an InputError, it begins with the error's type.

    If the error arose in the user's code, the message names the file and the line.

    >>> message_of(InputError("traitors=9: use less")), message_of(KeyError("node"))
    ('traitors=9: use less', "KeyError: 'node'")
    """
    message = str(error) if isinstance(error, InputError) else f"{type(error).__name__}: {error}"
    place = place_in("".join(format_exception(error)))
    file_and_line = place.removeprefix(" (").rpartition(", in ")[0]
    return message if file_and_line in message else message + place
