"""Lock a file without slowing down the user's code.

On Unix, filelock installs an audit hook when it is imported, when it takes a lock or when the process forks, depending
on its version. Python cannot remove the hook, and `copy.deepcopy` then takes half as long again. filelock is therefore
imported only where its own lock, `flock`, is not available.
"""

import os
import sys
from collections.abc import Callable
from contextlib import ExitStack, suppress
from io import BufferedWriter
from pathlib import Path
from weakref import WeakSet

__all__ = ["lock_file"]

_locked_files: WeakSet[BufferedWriter] = WeakSet()


def lock_file(path: Path) -> Callable[[], None]:
    """Lock a file, and return a function that releases it. Raise TimeoutError if the file is already locked."""
    if sys.platform != "win32" and _supports_flock(path.parent):
        return _lock_with_flock(path)

    from filelock import FileLock

    lock = FileLock(path)
    lock.acquire(timeout=0)
    return lock.release


if sys.platform != "win32":
    from fcntl import LOCK_EX, LOCK_NB, LOCK_UN, flock

    def _supports_flock(folder: Path) -> bool:
        """Try to lock the folder itself. Without `flock`, an existing lock file would count as a held lock."""
        with suppress(OSError), ExitStack() as stack:
            descriptor = os.open(folder, os.O_RDONLY)
            stack.callback(os.close, descriptor)
            with suppress(BlockingIOError):  # another process is trying the same
                flock(descriptor, LOCK_EX | LOCK_NB)
            return True
        return False

    def _lock_with_flock(path: Path) -> Callable[[], None]:
        file = path.open("ab")
        try:
            flock(file, LOCK_EX | LOCK_NB)
        except BlockingIOError:
            file.close()
            raise TimeoutError(path) from None
        _locked_files.add(file)

        def release() -> None:
            if not file.closed:
                flock(file, LOCK_UN)  # a new fork may not have closed its copy yet
                file.close()

        return release

    def _close_locked_files() -> None:
        """Close the files in a fork, which would otherwise keep the locks after its parent was killed."""
        for file in _locked_files:
            file.close()

    os.register_at_fork(after_in_child=_close_locked_files)
