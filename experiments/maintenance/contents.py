"""Contents: what a results folder contains besides results.

A folder of unknown origin can contain anything. accord runs no code in it unless the user names this code, and follows
no links. This list helps users to decide what they open, run or delete.
"""

import re
from contextlib import suppress
from pathlib import Path
from typing import Final

from ...core.file_record import RECORD
from ...core.own_files import ASIDE
from ..folders.file_names import FRAMES
from ..folders.other_programs import is_left_over, paths_in
from ..folders.questions import GAME_FOLDER, SWEEP

__all__ = ["besides_results"]

_RESULT: Final = re.compile(
    rf"""((part-\d+-of-\d+(\.old-\d+)?|{SWEEP.pattern}|{GAME_FOLDER.pattern})/)?({ASIDE}-\d+/)?(
    (\.(draft|ready)/)?(\.?manifest\.json|checksums\.txt|replaced(-copy)?\.txt|journal-\d+|({"|".join(FRAMES)})-\d+\.parquet)
    |opened-files\.jsonl|\.lock|\.writer|packet-\w+|{re.escape(RECORD)}
    |report\.(md|html)|citations\.bib|odd\.md|references\.bib|estimates\.csv|sensitivity-[-.\w]+\.(md|html)
    |tables/[^/]+\.(csv|tex)|figures/[^/]+\.(png|pdf)|shrunk/[^/]+\.(json|svg)
    |answers/(packed\.txt|[0-9a-f]{{64}}\.txt|[0-9a-f]{{32}}\.tmp|set-aside-[0-9a-f]+\.txt|\.lock)
    |search\.json|search/\d+-\d+(?:-deadlocks)?\.json|strategies\.csv|worst-run\.json|\.gitattributes
    |networks/\w+\.npz|files/[0-9a-f]+/.+
    |README\.md|constraints\.txt|study\.toml
    )(\.tmp)?""",
    re.VERBOSE,
)
"""The paths of all files that accord writes to a results folder, or to the archive of one."""

_CODE: Final = re.compile(
    r"\.(bat|cmd|dll|dylib|exe|ipynb|jar|jl|js|pickle|pkl|ps1|pth|py|pyc|pyd|pyw|r|sh|so)", re.IGNORECASE
)
"""The suffixes of programs, and of files from which programs load code."""

_APPLE_DOUBLE: Final = b"\x00\x05\x16\x07"
"""The beginning of a file such as ``._mine.py``, in which macOS stores the attributes of another file."""


def besides_results(folder: Path | str) -> dict[str, str]:
    """Return what a results folder contains besides results.

    Parameters
    ----------
    folder
        The folder. Nothing in it is imported or changed.

    Returns
    -------
    dict
        One word for each path, relative to the folder:

        - "code": a program, or a file from which Python or another program can load code. This includes the copies of
          the code with which the runs were made.
        - "link": a link to another file or folder.
        - "other": a file that accord does not write. The files that git and file managers leave are not listed.
    """
    folder = Path(folder)
    found = {}
    for path in paths_in(folder):
        name = path.relative_to(folder).as_posix()
        if path.is_symlink():
            found[name] = "link"
        elif path.is_dir() or _is_harmless(path):
            continue
        elif _CODE.fullmatch(path.suffix) or _is_script(path):
            found[name] = "code"
        elif not _RESULT.fullmatch(name):
            found[name] = "other"
    return dict(sorted(found.items()))


def _is_harmless(path: Path) -> bool:
    """Return whether git or a file manager has left a file. Code must not hide behind such a name."""
    if not is_left_over(path.name) or _is_script(path):
        return False
    return not _CODE.fullmatch(path.suffix) or _begins_with(path, _APPLE_DOUBLE)


def _is_script(path: Path) -> bool:
    return _begins_with(path, b"#!")


def _begins_with(path: Path, start: bytes) -> bool:
    if not path.is_file():  # a pipe, for example, which cannot be read without waiting
        return False
    with suppress(OSError), path.open("rb") as file:
        return file.read(len(start)) == start
    return False
