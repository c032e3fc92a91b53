"""Error messages on pages. They never contain a traceback."""

from ...core.errors import InputError

__all__ = ["message_of"]


def message_of(error: Exception) -> str:
    """Return the message of an error. For errors other than an InputError, it begins with the error's type.

    >>> message_of(InputError("traitors=9: use less")), message_of(KeyError("node"))
    ('traitors=9: use less', "KeyError: 'node'")
    """
    return str(error) if isinstance(error, InputError) else f"{type(error).__name__}: {error}"
