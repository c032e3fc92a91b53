"""Load the code that serves an old name, and name its successor in a warning."""

from importlib import import_module
from typing import Any

from ..core.user_line import warn_at_user_line

__all__ = ["load", "warn", "wrapper"]


def load(address: str, package: str = "accord") -> Any:
    """Return the object at an address such as ``models.verdict:Verdict``."""
    module, _, name = address.partition(":")
    return getattr(import_module(f"{package}.{module}"), name)


def wrapper(address: str) -> Any:
    """Return the object at an address inside `wrappers/`."""
    return load(address, f"{__package__}.wrappers")


def warn(old: str, successor: str) -> None:
    """Issue the warning for an old name."""
    warn_at_user_line(f"{old} is deprecated; use {successor}", DeprecationWarning)
