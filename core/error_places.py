"""Find the line of the user's code in which an error occurred."""

import re
import sys
from contextlib import suppress
from pathlib import Path
from traceback import format_exception

from .code_owners import find_installed_package, is_local_file, is_user_code
from .errors import ErrorKind, InputError

__all__ = ["locate_error", "place_in"]

_FRAME = re.compile(r'^[ |]*File "(.+)", line (\d+), in (.+)$', re.MULTILINE)
_CELL = re.compile(r"<ipython-input-.+>|.*ipykernel_\d+[/\\]\d+\.py")
_PROMPT = re.compile(r"<stdin(-\d+)?>|<python-input-\d+>")
_RUNNER = re.compile(r'File "(.+)[/\\]experiments[/\\]executors[/\\]block\.py"')
_PACKAGE = Path(__file__).parents[1]


def locate_error(error: Exception) -> str:
    """Return `place_in` for an error; empty if its message already names the line, as that of a failed import does."""
    reported = error.list_errors() if isinstance(error, InputError) else []
    if any(part.kind == ErrorKind.FAILED_IMPORT for part in reported):
        return ""
    return place_in("".join(format_exception(error)))


def place_in(traceback: object) -> str:
    """Return the user's last line in a traceback's text, as " (mine.py, line 7, in step)"; empty if it has none."""
    # a stored traceback can come from a copy of accord in another folder
    runner = _RUNNER.search(str(traceback))
    package = Path(runner[1]) if runner else _PACKAGE

    for file, line, function in reversed(_FRAME.findall(str(traceback))):
        if source := _name_user_source(file, package):
            return f" ({source}, line {line}, in {function})"
    return ""


def _name_user_source(file: str, package: Path) -> str:
    """Return the name by which the user knows a file or a cell; empty if the code is not the user's."""
    if _CELL.fullmatch(file):
        return _name_cell(file)
    if _PROMPT.fullmatch(file):
        return file

    path = Path(file)
    if path.suffix != ".py" or not _is_of_user(path, package):
        return ""
    return str(path.relative_to(Path.cwd()) if path.is_relative_to(Path.cwd()) else path)


def _name_cell(file: str) -> str:
    """Return a name such as "cell In[3]". Only the notebook that ran the cell knows its number."""
    with suppress(KeyError, AttributeError, TypeError):  # no IPython, no running shell, or an unknown cell
        _, name = sys.modules["IPython"].get_ipython().compile.format_code_name(file)
        return f"cell {name}"
    return "a notebook cell"


def _is_of_user(path: Path, package: Path) -> bool:
    if installed := find_installed_package(str(path)):
        # a stored traceback can name a package that this process has not imported
        return installed in sys.modules and is_user_code(installed)
    if not is_local_file("", str(path)):
        return False
    if not path.is_relative_to(package):
        return True
    # users also keep their files in a clone of the repository
    first = Path(path.relative_to(package).parts[0]).stem
    return first not in ("__main__", "__init__", "tests") and f"accord.{first}" not in sys.modules
