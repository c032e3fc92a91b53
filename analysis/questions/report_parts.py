"""The parts that the reports of all questions share.

Each report begins with a `FirstScreen`, and says later what was run and how to reproduce it. Most functions here write
files, and return the lines of Markdown that show them.
"""

from collections.abc import Mapping
from pathlib import Path

import pandas as pd
from matplotlib.axes import Axes
from matplotlib.figure import Figure

from ...experiments.result import Result
from ...experiments.storage.manifest import get_stored_files
from ...experiments.user_code.file_paths import without_folders
from ..reports.escaping import format_code
from ..reports.exhibits import SavedFigure, save_figure, save_table
from ..reports.line_kinds import Heading
from ..reports.methods import describe_provenance
from ..reports.table_captions import TableCaption
from ..reports.tables import format_markdown_table
from ..statistics.excerpts import select_excerpt
from ..styles.style import recolour
from .ranges import Range

__all__ = ["range_lines", "reproduction_lines", "save_report_figure", "table_lines"]


def save_report_figure(
    drawn: Figure | Axes, title: str, folder: Path, name: str, caption: str = ""
) -> SavedFigure:
    """Save a figure in the user's colours to the subfolder `figures`."""
    recolour(drawn)
    page = drawn.get_figure(root=True) if isinstance(drawn, Axes) else drawn
    assert page is not None, "an Axes that was removed from its figure cannot be saved"
    return save_figure(page, title, caption, folder / "figures" / f"{name}.png")


def table_lines(
    table: pd.DataFrame, caption: TableCaption, folder: Path, name: str, *, shown: int = 0
) -> list[str]:
    """Save a table with `save_table`, and return its Markdown.

    If the first screen has this table too, `shown` is its limit on the rows. A table that fits there is not repeated.
    """
    saved = save_table(table, caption, folder, name)
    if shown and len(select_excerpt(table, shown)) == len(table):
        return [saved.format_caption(), ""]
    return saved.to_markdown()


def range_lines(ranges: Mapping[str, Range], result: Result) -> list[str]:
    """Return a table of the values of each parameter. `result` knows the names of the user's files among them."""
    files = get_stored_files(result.folder, result.manifest)
    values = [format_code(without_folders(files.shown(str(allowed)))) for allowed in ranges.values()]
    table = pd.DataFrame({"parameter": list(ranges), "values": values})
    return [*format_markdown_table(table), ""] if ranges else []


def reproduction_lines(result: Result) -> list[str]:
    """Return the section with the latest command of a question, and with the versions that computed a sweep."""
    return [Heading("How to reproduce"), "", *describe_provenance(result, of_question=True)]
