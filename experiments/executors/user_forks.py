"""Whether forks can compute runs with the user's code, which may have brought anything into the process.

A compiled package can have native threads, which Python does not see and a fork lacks. After scikit-learn has used its
threads, a fork waits for them forever. Forks also share each open file and its position, so two workers that read one
archive of `numpy.load` would get each other's bytes. In both cases, the workers must be new processes.
"""

import os
import stat
import sys
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from ...core.code_owners import find_installed_package
from ..folders.file_names import shard_number
from ..folders.locking import LOCK_FILES
from .forks import can_fork

__all__ = ["can_fork_user_code"]

# the dependencies of accord that have compiled code, by their folders
_COMPILED_DEPENDENCIES = {
    *("charset_normalizer", "numpy", "pandas", "pyarrow", "pydantic_core", "python_calamine", "scipy"),
    *("matplotlib", "contourpy", "fontTools", "kiwisolver", "PIL", "pillow"),
    *("numba", "llvmlite", "yaml"),  # of the extras
}
# OpenMP, and the threads of numba's `parallel=True`
_THREAD_POOLS = ("libgomp", "libiomp", "libomp", "libtbb", "omppool.", "tbbpool.", "workqueue.")


def can_fork_user_code() -> bool:
    """Return whether the process can be forked, has no foreign compiled code, and has no file of the user open."""
    if not can_fork():
        return False
    try:
        return not _has_foreign_library() and not any(map(_is_opened_by_user, _list_descriptors()))
    except OSError:  # the system has no /proc
        return False


def _has_foreign_library() -> bool:
    """Return whether compiled code is loaded that belongs neither to accord's dependencies, Python nor the system."""
    prefixes = {Path(prefix).resolve() for prefix in ("/", "/usr", sys.prefix, sys.base_prefix)}
    system_folders = tuple(f"{prefix / name}/" for prefix in prefixes for name in ("lib", "lib64"))
    for path in set(_list_libraries()):
        package = find_installed_package(path)
        is_known = package in _COMPILED_DEPENDENCIES if package else path.startswith(system_folders)
        if not is_known or path.rpartition("/")[2].startswith(_THREAD_POOLS):
            return True
    return False


def _list_libraries() -> Iterator[str]:
    """Yield the paths of the loaded libraries. `sys.modules` would lack those of ctypes, such as XGBoost's."""
    for line in os.fsdecode(Path("/proc/self/maps").read_bytes()).splitlines():
        path = "".join(line.partition("/")[1:])
        if ".so" in path.rpartition("/")[2]:
            yield path


def _list_descriptors() -> list[int]:
    return [int(path.name) for path in Path("/proc/self/fd").iterdir()]


def _is_opened_by_user(descriptor: int) -> bool:
    """Return whether a descriptor can be a file, a pipe or a connection that the user's code has opened."""
    with suppress(OSError):  # the descriptor of the listing itself is closed by now
        is_from_caller = os.get_inheritable(descriptor)  # such as the standard output
        if is_from_caller or stat.S_ISCHR(os.fstat(descriptor).st_mode):
            return False
        path = Path(f"/proc/self/fd/{descriptor}").readlink()
        is_of_results = path.name in LOCK_FILES or shard_number(path.name) is not None
        is_font = path.suffix in (".otf", ".ttc", ".ttf")  # matplotlib keeps its fonts open
        return not (is_of_results or is_font)
    return False
