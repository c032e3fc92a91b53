"""Find the line of the user's code in which an error occurred."""

import re
import sys
import sysconfig
from pathlib import Path

__all__ = ["place_in"]

_FRAME = re.compile(r'^[ |]*File "(.+\.py)", line (\d+), in (.+)$', re.MULTILINE)
_PACKAGE = Path(__file__).parents[1]


def place_in(traceback: object) -> str:
    """Return the user's last line in a traceback's text, as " (mine.py, line 7, in step)"; empty if it has none."""
    for file, line, function in reversed(_FRAME.findall(str(traceback))):
        if _is_of_user(path := Path(file)):
            shown = path.relative_to(Path.cwd()) if path.is_relative_to(Path.cwd()) else path
            return f" ({shown}, line {line}, in {function})"
    return ""


def _is_of_user(path: Path) -> bool:
    is_installed = {"site-packages", "dist-packages"} & {*path.parts}
    if is_installed or path.is_relative_to(sysconfig.get_path("stdlib")):
        return False
    if not path.is_relative_to(_PACKAGE):
        return True
    # users also keep their files in a clone of the repository
    first = Path(path.relative_to(_PACKAGE).parts[0]).stem
    return first not in ("__main__", "__init__", "tests") and f"accord.{first}" not in sys.modules
