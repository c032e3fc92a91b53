"""Checksums of files, also with the line ends of another system."""

import hashlib
from functools import lru_cache
from pathlib import Path
from time import time

from ...core.errors import InputError
from ...core.permissions import permitted

__all__ = ["as_recorded", "digest", "has_checksum", "line_end_digests", "line_end_forms", "require_checksum"]

# A file counts as settled so many seconds after a change. This is the resolution of the coarsest timestamps, on FAT.
_SETTLED = 2.0


def digest(file: Path) -> str:
    """Return the SHA-256 of a file's bytes, in hexadecimal digits."""
    return _compute_digest(file, _build_cache_key(file))


def _build_cache_key(file: Path) -> object:
    """Return a key for the caches of checksums, which changes whenever the content of a file changes.

    Size and time of modification are not enough, because copies and archives preserve this time. A file that has just
    changed can also change again before the clock of the file system advances. It gets a new key at every call.
    """
    status = file.stat()
    timestamps = status.st_mtime, status.st_ctime
    has_just_changed = any(abs(time() - timestamp) < _SETTLED for timestamp in timestamps)
    if has_just_changed:
        return object()  # equals no other key
    return file.absolute(), status.st_ino, status.st_mtime_ns, status.st_ctime_ns, status.st_size


def has_checksum(path: str, sha256: str) -> bool:
    """Return whether a file has this SHA-256 checksum. False if it is missing, unreadable or not permitted.

    A text may have other line ends, because git converts them, and because no reader depends on them.
    """
    try:
        file = permitted(path)
        return file.is_file() and (digest(file) == sha256 or sha256 in line_end_digests(file))
    except InputError, OSError:
        return False


def require_checksum(path: str, sha256: str | None) -> None:
    """Raise an `InputError` if the user has given a checksum, and the file has another one."""
    if sha256 is not None and not has_checksum(path, sha256):
        raise InputError(
            f"{path}: the file has changed, or sha256 is not its checksum",
            "restore the file, or omit sha256 to use the current content",
        )


def line_end_forms(content: bytes) -> tuple[bytes, bytes]:
    r"""Return a text with the line ends of Unix, and with those of Windows. Binary content stays unchanged.

    >>> line_end_forms(b"a,b\r\n1,2\n")
    (b'a,b\n1,2\n', b'a,b\r\n1,2\r\n')
    """
    if b"\0" in content:  # git also recognises binary files by this byte
        return content, content
    unix = content.replace(b"\r\n", b"\n")
    return unix, unix.replace(b"\n", b"\r\n")


def line_end_digests(file: Path) -> tuple[str, str]:
    """Return the SHA-256 checksums of the two `line_end_forms` of a file."""
    return _compute_line_end_digests(file, _build_cache_key(file))


def as_recorded(content: bytes, sha256: str | None) -> bytes | None:
    """Return content with the line ends with which it has a SHA-256 checksum; None if it differs in more than these."""
    # Try the content as it is, then with the line ends of Unix, and then with those of Windows.
    if hashlib.sha256(content).hexdigest() == sha256:
        return content
    forms = line_end_forms(content)
    return next((form for form in forms if hashlib.sha256(form).hexdigest() == sha256), None)


# The next two functions do not read `_key`. It only makes the cache miss if the file has changed.
@lru_cache(maxsize=64)
def _compute_line_end_digests(file: Path, _key: object) -> tuple[str, str]:
    unix, windows = hashlib.sha256(), hashlib.sha256()
    with file.open("rb") as stream:
        while chunk := stream.read(2**20):
            if chunk.endswith(b"\r"):  # a chunk must not end inside a line end
                chunk += stream.read(1)
            if b"\0" in chunk:  # a binary file has no line ends to convert
                return digest(file), digest(file)
            for checksum, form in zip((unix, windows), line_end_forms(chunk), strict=True):
                checksum.update(form)
    return unix.hexdigest(), windows.hexdigest()


@lru_cache(maxsize=64)
def _compute_digest(file: Path, _key: object) -> str:
    with file.open("rb") as stream:
        return hashlib.file_digest(stream, "sha256").hexdigest()
