"""Load the code that serves an old name, and name its successor in a warning."""

import warnings
from importlib import import_module
from typing import Any

__all__ = ["load", "warn", "wrapper"]


def load(address: str, package: str = "accord") -> Any:
    """Return the object at an address such as ``models.verdict:Verdict``."""
    module, _, name = address.partition(":")
    return getattr(import_module(f"{package}.{module}"), name)


def wrapper(address: str) -> Any:
    """Return the object at an address inside `wrappers/`."""
    return load(address, f"{__package__}.wrappers")


def warn(old: str, successor: str, *, stacklevel: int = 3) -> None:
    """Issue the warning for an old name. By default, it points at the caller of the calling function."""
    warnings.warn(f"{old} is deprecated; use {successor}", DeprecationWarning, stacklevel=stacklevel)
