"""Other programs: the files that git and file managers leave, and the file that tells git to change nothing.

Git for Windows converts the line ends of text files in a clone. `protect` switches this off for a folder. A folder can
lack this file, so all readers also accept text files with other line ends.
"""

import os
import re
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Final

from ...core.whole_files import write_file_atomically

__all__ = ["ATTRIBUTES", "UNCONVERTED", "is_left_over", "paths_in", "protect"]

ATTRIBUTES: Final = ".gitattributes"
UNCONVERTED: Final = (
    b"# accord has recorded checksums of these files, so git must not convert their line ends\n* -text\n"
)
"""The content of `ATTRIBUTES`."""

_LEFT_OVER: Final = re.compile(
    r"""\.DS_Store|\._.*|__MACOSX|\.localized|Icon\r|\.AppleDouble|\.Spotlight-V100|\.Trashes|\.fseventsd
    |\.TemporaryItems
    |(eh)?Thumbs\.db|desktop\.ini|\$RECYCLE\.BIN|System\ Volume\ Information
    |\.directory|\.Trash-\d+|lost\+found
    |~\$.*|\.~lock\..*\#  # Excel and LibreOffice mark open files
    |\.git(attributes|ignore|keep)?""",
    re.VERBOSE | re.IGNORECASE,
)


def is_left_over(name: str) -> bool:
    """Return whether a name is that of a file or folder that git, a file manager or an office program writes unasked.

    >>> [is_left_over(name) for name in (".DS_Store", "._runs-00000.parquet", "~$means.csv", "notes.txt")]
    [True, True, True, False]
    """
    return _LEFT_OVER.fullmatch(name) is not None


def paths_in(folder: Path) -> Iterator[Path]:
    """Yield all paths in a folder and its subfolders, except the data of git. Links are not followed."""
    for place, folders, files in os.walk(folder):
        yield from (Path(place, name) for name in sorted([*folders, *files]))
        folders[:] = sorted(name for name in folders if name != ".git")


def protect(folder: Path) -> None:
    """Tell git to keep the bytes of all files in a folder. If the folder has rules for git, they stay unchanged."""
    if not os.path.lexists(folder / ATTRIBUTES):
        with suppress(OSError):  # the results do not need this file
            write_file_atomically(folder / ATTRIBUTES, lambda file: file.write(UNCONVERTED), synced=False)
