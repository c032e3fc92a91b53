"""Error messages on pages. They never contain a traceback."""

from ...core.error_places import locate_error
from ...core.errors import InputError

__all__ = ["message_of"]


def message_of(error: Exception) -> str:
    """Return the message of an error. For errors other than an InputError, it begins with the error's type.

    If the error arose in the user's code, the message names the file and the line.

    >>> message_of(InputError("traitors=9: use less")), message_of(KeyError("node"))
    ('traitors=9: use less', "KeyError: 'node'")
    """
    message = str(error) if isinstance(error, InputError) else f"{type(error).__name__}: {error}"
    return message + locate_error(error)
