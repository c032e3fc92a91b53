"""The memory that this process can use, and the messages about work that needs much of it."""

import os
import re
import sys
from contextlib import suppress
from math import inf
from pathlib import Path
lazy import resource

from .errors import InputError

__all__ = ["LARGE_MEMORY", "find_memory_limit", "require_memory"]

LARGE_MEMORY = 1e9
"""The number of bytes above which accord warns before it begins."""

_CONTAINER_LIMITS = ("/sys/fs/cgroup/memory.max", "/sys/fs/cgroup/memory/memory.limit_in_bytes")


def require_memory(least_bytes: float, subject: str, fix: str) -> None:
    """Raise InputError if a lower bound on the memory of some work exceeds the limit of this process."""
    limit = find_memory_limit()
    if least_bytes > limit:
        raise InputError(
            f"{subject} would need at least {least_bytes / 1e9:,.1f} GB of memory, but this process can use only "
            f"{limit / 1e9:,.1f} GB",
            fix,
        )


def find_memory_limit() -> float:
    """Return the bytes that the computer, the container and ``ulimit`` allow; infinity if none of them is known."""
    if sys.platform == "win32":
        return inf
    physical = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE")
    for file in _CONTAINER_LIMITS:
        with suppress(OSError, ValueError):  # there is no such file, or it says "max"
            physical = min(physical, int(Path(file).read_bytes()))

    limits = [physical + _measure_swap()]
    for kind in (resource.RLIMIT_AS, resource.RLIMIT_DATA):
        limit, _ = resource.getrlimit(kind)
        if limit != resource.RLIM_INFINITY:
            limits.append(limit)
    return min(limits)


def _measure_swap() -> int:
    """Return the bytes of swap space on Linux, and 0 elsewhere."""
    with suppress(OSError):
        if found := re.search(rb"SwapTotal:\s*(\d+) kB", Path("/proc/meminfo").read_bytes()):
            return int(found[1]) * 1024
    return 0
