"""The files of a report: Markdown as the source, and one self-contained page of HTML.

Figures and tables are saved first, with `save_figure` and `save_table`. The returned objects give the Markdown that
shows them. `write_document` puts these lines after the *first screen*, which has the question and its answer. A
*digest* is a table that was condensed for readers.
"""

from base64 import b64encode
from collections.abc import Iterable, Iterator, Sequence
from html import escape
from itertools import groupby
from pathlib import Path
from typing import NamedTuple
from urllib.parse import unquote

from matplotlib.figure import Figure
from pandas import DataFrame

from ...models.files.safe_names import file_name
from ..statistics.excerpts import describe_excerpt, select_excerpt
from ..styles.style import save
from .first_screen import FirstScreen
from .line_kinds import Heading, TableLine
from .plain_text import escaped, image, link
from .tables import markdown, write_csv, write_latex

__all__ = [
    "Report",
    "SavedFigure",
    "SavedTable",
    "figure_lines",
    "save_figure",
    "save_table",
    "table_lines",
    "write_document",
]

_STYLE = """
body { font: 15px/1.45 system-ui, sans-serif; max-width: 60rem; margin: 1rem auto; padding: 0 1rem; color: #1b1b1b }
h1 { font-size: 1.5rem; margin: 0.3rem 0 } h2 { font-size: 1.15rem; margin: 1rem 0 0.3rem } p, ul { margin: 0.5rem 0 }
img { max-width: 100%; max-height: 36rem } p:has(img) + p { font-size: 13px; color: #444 }
pre { overflow-x: auto } code { overflow-wrap: anywhere }
table { display: block; overflow-x: auto; border-collapse: collapse; font-size: 13px }
th, td { padding: 0.1rem 0.6rem; border-bottom: 1px solid #ddd }
"""


class Report(type(Path())):  # type: ignore[misc]  # `Path` cannot be subclassed before Python 3.12
    """The path of a report in Markdown. A notebook shows the report with its figures."""

    first_screen: FirstScreen
    refusals: Sequence[tuple[str, str]] = ()  # each measure or figure that is not available, with the reason
    has_bug: bool = False  # whether a measure or figure raised an unexpected error

    def _repr_html_(self) -> str | None:
        if self.name != "report.md":  # such as the folder of the report
            return None
        return _convert_to_html(self, image_style="max-width: 600px")


class SavedFigure(NamedTuple):
    """A figure whose files are written. `caption` is Markdown, and `note` is the text that was above the panels."""

    title: str
    caption: str
    note: str
    png: Path
    pdf: Path

    def to_markdown(self) -> list[str]:
        """Return the lines with the picture and its caption."""
        parts = f"**{escaped(self.title)}.**", self.caption, escaped(self.note), f"({link('PDF', self.pdf)})"
        return [image(self.title, self.png), "", " ".join(filter(None, parts)), ""]


class SavedTable(NamedTuple):
    """A table whose files are written under `name`. If it `is_digest`, the CSV file has the complete table."""

    rows: DataFrame
    caption: str
    name: str
    is_digest: bool

    def to_markdown(self, shown: int = 0) -> list[str]:
        """Return the lines with the table, its caption and links.

        The table is not repeated if the first screen, with its limit of `shown` rows, has all of it.
        """
        rows_on_first_screen = len(select_excerpt(self.rows, shown)) if shown else 0
        lines = [*markdown(self.rows), ""] if len(self.rows) > rows_on_first_screen else []

        omission = escaped(f" {describe_excerpt(self.rows)}".rstrip())
        csv = "complete table as CSV" if self.is_digest else "CSV"
        links = f"[{csv}](tables/{self.name}.csv), [LaTeX](tables/{self.name}.tex)"
        return [*lines, f"{self.caption}{omission} ({links})", ""]


def save_figure(page: Figure, title: str, caption: str, file: Path) -> SavedFigure:
    """Save a figure as PNG and PDF. The note above its panels moves to the caption."""
    note = " ".join(page.get_suptitle().split())
    if note:
        page.suptitle("")
    png, pdf = save(page, file)
    return SavedFigure(title, caption, note, png, pdf)


def save_table(
    table: DataFrame, caption: str, folder: Path, name: str, complete: DataFrame | None = None
) -> SavedTable:
    """Save a table as CSV and LaTeX in the subfolder `tables`. The CSV file has the `complete` table, if given."""
    write_csv(table if complete is None else complete, folder / "tables" / f"{name}.csv")
    write_latex(table, caption, folder / "tables" / f"{name}.tex")
    return SavedTable(table, caption, name, is_digest=complete is not None)


def write_document(first: FirstScreen, lines: Iterable[str], path: Path) -> Report:
    """Write a report that has these lines after its first screen. The page of HTML has the same name.

    Each section must begin with a `Heading`, so that a repeated table can refer to it.
    """
    report = Report(path)
    report.first_screen = first
    text = "\n".join(_replace_repeated_tables([*first.lines(), *lines]))
    path.write_text(text.rstrip() + "\n", encoding="utf-8", newline="\n")

    body = _convert_to_html(path)
    head = (
        '<meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">'
        f"<title>{escape(first.question)}</title><style>{_STYLE}</style>"
    )
    page = (
        f'<!doctype html>\n<html lang="en"><head>{head}</head>\n<body><main>\n{body}</main></body></html>\n'
    )
    path.with_suffix(".html").write_text(page, encoding="utf-8", newline="\n")
    return report


def _replace_repeated_tables(lines: Iterable[str]) -> Iterator[str]:
    """Yield the lines of a report. A table that has appeared before is replaced by a reference to its section."""
    section = ""
    section_of_table: dict[tuple[str, ...], str] = {}  # the section in which each table first appeared
    for is_table, group in groupby(lines, key=lambda line: isinstance(line, TableLine)):
        block = tuple(group)
        if not is_table:
            for line in block:
                if isinstance(line, Heading):
                    section = line.section
                yield line
        elif block in section_of_table:
            yield f"See the table under “{section_of_table[block]}” above."
        else:
            section_of_table[block] = section
            yield from block


def table_lines(
    table: DataFrame,
    caption: str,
    folder: Path,
    name: str,
    *,
    shown: int = 0,
    complete: DataFrame | None = None,
) -> list[str]:
    """Save a table with `save_table`, and return its Markdown."""
    return save_table(table, caption, folder, name, complete).to_markdown(shown)


def figure_lines(page: Figure, title: str, caption: str, file: Path) -> list[str]:
    """Save a figure with `save_figure`, and return its Markdown."""
    return save_figure(page, title, caption, file).to_markdown()


def _convert_to_html(path: Path, image_style: str = "") -> str:
    """Return a report as HTML that contains its figures. Any HTML in users' texts is escaped."""
    from markdown_it import MarkdownIt

    parser = MarkdownIt("commonmark", {"html": False}).enable("table")
    blocks = parser.parse(path.read_text("utf-8"))
    pictures = [token for block in blocks for token in block.children or () if token.type == "image"]
    for picture in pictures:
        picture.attrs["src"] = _embed_figure(str(picture.attrs["src"]), path.parent)
        if image_style:
            picture.attrs = {"style": image_style, **picture.attrs}

    html: str = parser.renderer.render(blocks, parser.options, {})
    return html


def _embed_figure(address: str, folder: Path) -> str:
    """Return the address of one of the report's figures as a data URL. Other addresses stay as they are."""
    subfolder, _, name = address.rpartition("/")
    if subfolder != "figures" or not name.endswith(".png"):
        return address

    stem = file_name(unquote(name.removesuffix(".png")))
    file = folder / "figures" / f"{stem}.png"
    content = b64encode(file.read_bytes()).decode() if file.is_file() else ""
    return f"data:image/png;base64,{content}"
