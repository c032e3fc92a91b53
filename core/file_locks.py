"""Locks between processes, on any disk, without slowing down the user's code.

Where possible, the system locks a file. It releases the lock when the process ends, so nobody needs to delete this
file. Deleting it would admit a second process. Some network drives cannot lock files. There, a lock is held while a
*marker* exists beside the file, and a killed process can leave this marker behind.

On Unix, filelock installs an audit hook when it is imported, when it takes a lock or when the process forks, depending
on its version. Python cannot remove the hook, and `copy.deepcopy` then takes half as long again. filelock is therefore
imported only for markers, and on Windows.
"""

import errno
import os
import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from io import BufferedWriter
from pathlib import Path
from weakref import WeakSet

lazy from filelock import FileLock, SoftFileLock, Timeout

from .errors import InputError

__all__ = ["LockError", "LockHeldError", "lock_file", "wait_for_lock"]

_Release = Callable[[], None]

# the answers of disks that cannot lock files, such as Lustre without the option flock, or NFS without its lock service
_UNSUPPORTED = (errno.ENOSYS, errno.ENOLCK, errno.ENOTSUP, errno.EOPNOTSUPP)
_HELD = (errno.EAGAIN, errno.EACCES)  # SMB drives give the second answer
_MAX_MARKER_SECONDS = 60.0  # the holders for which processes wait need only milliseconds

_locked_files: WeakSet[BufferedWriter] = WeakSet()


class LockError(InputError):
    """A file cannot be locked."""


class LockHeldError(LockError):
    """Another process holds a lock. `advice` says what to do if this process has ended; empty if nothing is needed."""

    def __init__(self, message: str, advice: str = "") -> None:
        super().__init__(f"{message}{advice}")
        self.advice = advice


def lock_file(path: Path, *, waits: bool = False) -> _Release:
    """Lock a file, and return a function that releases it.

    Raises LockHeldError if the lock is held, OSError if the folder cannot be written, and LockError for other causes.
    """
    try:
        return _lock_through_system(path, waits=waits)
    except OSError as error:
        if error.errno in _UNSUPPORTED:
            return _lock_with_marker(path, waits=waits)
        is_fault_of_folder = not path.exists() or not os.access(path.parent, os.W_OK)
        if is_fault_of_folder:
            raise
        raise LockError(
            f"{path} cannot be locked ({error.strerror or error}); check this file and its disk, or use another folder"
        ) from error


@contextmanager
def wait_for_lock(path: Path) -> Iterator[None]:
    """Wait until a file can be locked, and hold the lock during a `with` block."""
    release = lock_file(path, waits=True)
    try:
        yield
    finally:
        release()


def _lock_with_marker(path: Path, *, waits: bool) -> _Release:
    # the file itself cannot be the marker, because it stays in every folder that the system has tried to lock
    marker = path.with_name(f"{path.name}.tmp")
    lock = SoftFileLock(marker)
    try:
        lock.acquire(timeout=_MAX_MARKER_SECONDS if waits else 0)
    except Timeout:
        advice = f"; if it has already ended, delete {marker}, which can remain on a disk without file locks"
        raise LockHeldError(f"another process has locked {path}", advice) from None
    return lock.release


if sys.platform == "win32":

    def _lock_through_system(path: Path, *, waits: bool) -> _Release:
        lock = FileLock(path)
        try:
            lock.acquire(timeout=-1 if waits else 0)
        except Timeout:
            raise LockHeldError(f"another process has locked {path}") from None
        return lock.release

else:
    from fcntl import LOCK_EX, LOCK_NB, LOCK_UN, flock

    def _lock_through_system(path: Path, *, waits: bool) -> _Release:
        with ExitStack() as on_failure:
            file = on_failure.enter_context(path.open("ab"))
            try:
                flock(file, LOCK_EX if waits else LOCK_EX | LOCK_NB)
            except OSError as error:
                if error.errno in _HELD and not waits:
                    raise LockHeldError(f"another process has locked {path}") from None
                raise
            on_failure.pop_all()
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
