"""Changes of the user's values that do not stop a sweep. accord finds them, and warns."""

from collections.abc import Callable, Collection, Mapping
from dataclasses import replace
from pathlib import Path
from time import perf_counter
from typing import Any
from warnings import warn

from ...core.errors import SettingWarning, shortened
from .origins import INCOMPLETE, INPUT, VALUE, changed, has_values
from .read_values import ReadValues
from .value_checksums import value_checksum

__all__ = ["Watch", "warn_of_carried", "warn_of_unchecked"]


class Watch:
    """Finds the values that the runs of a worker change. It skips blocks if it needs more than 2 % of the time."""

    def __init__(self) -> None:
        self._next = 0.0

    def perform(self, perform: Callable[[Any, Any], Any], job: Any, block: Any) -> Any:
        """Return the packet of a block, with the names of the changed values that later runs read."""
        start = perf_counter()
        if start < self._next or not isinstance(block.values, Mapping):  # a scenario has no code of the user
            return perform(job, block)
        before = ReadValues(job.model, block.values.values())
        seconds = perf_counter() - start
        packet = perform(job, block)
        carried = before.carried(ReadValues(job.model, block.values.values()))
        self._next = max(self._next, start - 2) + 100 * seconds
        return packet and replace(packet, carried=tuple(carried))


def warn_of_carried(names: Collection[str]) -> None:
    """Warn of the values that carry over from run to run."""
    warn(
        f"the runs have changed {', '.join(sorted(names))}, which later runs read, so results can depend on the "
        "number of workers; create such a state in __init__, or use functools.cache for a cache",
        SettingWarning,
        stacklevel=2,
    )


def warn_of_unchecked(folder: Path, recorded: Mapping[str, Any], identity: Mapping[str, Any]) -> None:
    """Warn if a folder continues although the values that the user's code reads may have changed."""
    values = [key for key in identity["code"] if key.startswith(VALUE)]
    if has_values(recorded):
        values = [
            key for key in values if INCOMPLETE in f"{identity['code'][key]}{recorded['code'].get(key)}"
        ]
    else:  # defaults such as rng=None are no reason to warn
        values = [key for key in values if identity["code"][key] != value_checksum(None)]
    if values:
        names = shortened(", ".join(key.removeprefix(VALUE) for key in values))
        reason = (
            "no stable checksum exists"
            if has_values(recorded)
            else "an earlier version of accord recorded none"
        )
        warn(
            f"{folder} continues, but accord cannot compare the checksum of {names}, which your code reads, because "
            f"{reason}; after a change of such a value, use another folder",
            SettingWarning,
            stacklevel=2,
        )
    for name in changed([recorded, identity], INPUT):
        message = (
            f"{name} has changed since the first runs in {folder}; if your code reads it, use another folder"
        )
        warn(message, SettingWarning, stacklevel=2)
