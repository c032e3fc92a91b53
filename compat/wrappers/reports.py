"""Released functions that write parts of reports and pages.

A wrapper of a function that still exists gets this function as its first argument, even if it has no use for it.
"""

import re
import shlex
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path

from ...analysis.reports import methods
from ...analysis.reports.escaping import format_code_block
from ...analysis.reports.first_screen import FirstScreen
from ...analysis.reports.line_kinds import Heading
from ...core.files_in_use import write_text_file
from ...experiments.frames.column_page import pages
from ...experiments.result import Result

signs = property(FirstScreen.explain_symbols)


def provenance(_: Callable[..., Iterator[str]], result: Result, session: int) -> Iterator[str]:
    """Yield the command of one session, and the versions that computed the runs."""
    program, *arguments = shlex.split(result.sessions[session]["command"])
    yield format_code_block(shlex.join([Path(program).name, *arguments]))
    lines = list(methods.describe_provenance(result))
    last_blank = max(place for place, line in enumerate(lines) if not line)
    yield from lines[last_blank:]  # the last paragraph has the versions


def reproduction_lines(_: Callable[..., list[str]], result: Result, session: int) -> list[str]:
    """Return the section with the command of one session, and with the versions."""
    return [Heading("How to reproduce"), "", *provenance(methods.describe_provenance, result, session)]


def write_lines(lines: Iterable[str], path: Path) -> Path:
    """Write the lines of a report, and return its path."""
    write_text_file(path, "\n".join(lines).rstrip() + "\n")
    return path


def page() -> str:
    """Return the columns of all models as one page of Markdown."""
    # drop the list of links to the models, and turn the title of each page into a section heading
    text = re.sub(r"## Models\n\n(- .*\n)+\n", "", "\n".join(pages().values()))
    return re.sub(r"# Columns of the model (.*)\n\n.*", r"## \1", text)
