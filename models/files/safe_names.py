"""Names of files that come from users' text, such as the name of a column or of a study.

Such a text can contain slashes, and a results folder may be of unknown origin. Every name therefore passes through
`file_name` before it becomes a part of a path.
"""

import hashlib
import re
import unicodedata
from collections.abc import Iterable
from itertools import chain, count

__all__ = ["file_name", "with_same_suffix"]

_ILLEGAL = frozenset('<>:"/\\|?*')
# Windows reserves these names for devices, even if a suffix follows.
_WINDOWS_DEVICE = re.compile(r"(con|prn|aux|nul|conin\$|conout\$|(com|lpt)[\d¹²³]) *(?=\.|\Z)", re.IGNORECASE)
_MAX_NAME_BYTES = 100  # Windows limits whole paths to 260 characters


def file_name(text: str, taken: Iterable[str] = ()) -> str:
    """Return a name for a file or folder that is legal on Windows, macOS and Linux, and that leads to no other folder.

    A text that is such a name stays as it is. Other texts are changed and get a checksum, so that they stay different.
    The result differs from the names in `taken`, also if the file system ignores capitals. Add the suffix of the file
    to the result.

    Examples
    --------
    >>> file_name("mean price"), file_name("../../paper"), file_name("Gini", taken=["gini"])
    ('mean price', 'paper-d5b798d7', 'Gini-2')
    """
    name = "".join(char if _is_legal(char) else "-" for char in text)
    is_usable = (
        name == name.strip(". ")
        and not _WINDOWS_DEVICE.match(name)
        and 0 < len(name.encode()) <= _MAX_NAME_BYTES
    )
    if name != text or not is_usable:
        hyphenated = re.sub(r"[-. ]+", "-", name)
        # Leave room for a hyphen and 8 digits of the checksum. A character that is cut in two is dropped.
        start = hyphenated.encode()[: _MAX_NAME_BYTES - 9].decode(errors="ignore").strip("-")
        checksum = hashlib.sha256(text.encode(errors="surrogatepass")).hexdigest()[:8]
        name = f"{start}-{checksum}" if start else checksum

    used = set(map(_normalise_name, taken))
    candidates = chain([name], (f"{name}-{number}" for number in count(2)))
    return next(candidate for candidate in candidates if _normalise_name(candidate) not in used)


def with_same_suffix(name: str, taken: Iterable[str] = ()) -> str:
    """Return the `file_name` for the name of an existing file. The suffix stays, because it determines the format.

    >>> with_same_suffix("net.csv.gz"), with_same_suffix("Net.csv", taken=["net.csv"]), with_same_suffix("why?.csv")
    ('net.csv.gz', 'Net-2.csv', 'why-f5b2b98b.csv')
    """
    # The suffix has one or two parts, as in ".csv.gz", and is never the whole name.
    match = re.search(r"(?<=.)(\.[A-Za-z0-9]{1,10}){1,2}\Z", name)
    suffix = match[0] if match else ""
    # Only names with the same suffix can collide with the result.
    rivals = [other for other in taken if other.lower().endswith(suffix.lower())]
    taken_stems = [rival[: len(rival) - len(suffix)] for rival in rivals]
    return file_name(name.removesuffix(suffix), taken_stems) + suffix


def _is_legal(char: str) -> bool:
    return char not in _ILLEGAL and char.isprintable()


def _normalise_name(name: str) -> str:
    """Return a form that is equal for names that differ only in capitals, or in how an accent is encoded.

    Some file systems treat such names as the same file.
    """
    return unicodedata.normalize("NFKD", name.upper().casefold())
