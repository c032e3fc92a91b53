"""Old ways to list and to search the entries of a catalogue."""

from collections.abc import Callable
from typing import Any

from ...core.catalogue import Catalogue

names = property(tuple)


def of_catalogue(search: Callable[..., Any], entries: Catalogue[Any], *args: Any, **kwargs: Any) -> Any:
    """Search a catalogue with a function that takes the modules of its entries."""
    return search(entries.modules, *args, **kwargs)
