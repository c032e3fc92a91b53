"""The parts that the reports of all questions share.

Each report begins with a `FirstScreen`, and says later what was run and how to reproduce it. Most functions here write
files, and return the lines of Markdown that show them.
"""

from collections.abc import Mapping
from pathlib import Path

import pandas as pd
from matplotlib.axes import Axes
from matplotlib.figure import Figure

from ...experiments.folders.manifest import get_stored_files
from ...experiments.result import Result
from ..reports import document
from ..reports.document import table_lines
from ..reports.line_kinds import Heading
from ..reports.methods import provenance
from ..reports.plain_text import code
from ..reports.tables import markdown
from ..styles.style import recolour
from .ranges import Range

__all__ = ["figure_lines", "range_lines", "reproduction_lines", "table_lines"]


def figure_lines(drawn: Figure | Axes, title: str, folder: Path, name: str, caption: str = "") -> list[str]:
    """Write a figure in the user's colours to the folder `figures`. Return the figure and its caption, with a link."""
    recolour(drawn)
    page = drawn.get_figure(root=True) if isinstance(drawn, Axes) else drawn
    assert page is not None, "an Axes that was removed from its figure cannot be saved"
    return document.figure_lines(page, title, caption, folder / "figures" / f"{name}.png")


def range_lines(ranges: Mapping[str, Range], result: Result) -> list[str]:
    """Return a table of the values of each parameter. `result` knows the names of the user's files among them."""
    files = get_stored_files(result.folder, result.manifest)
    values = [code(files.shown(str(allowed))) for allowed in ranges.values()]
    return [*markdown(pd.DataFrame({"parameter": list(ranges), "values": values})), ""] if ranges else []


def reproduction_lines(result: Result) -> list[str]:
    """Return the section with the latest command of a question, and with the versions that computed a sweep."""
    return [Heading("How to reproduce"), "", *provenance(result, of_question=True)]
