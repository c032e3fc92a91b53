"""The files of a report: Markdown as the source, and one self-contained page of HTML."""

import re
from base64 import b64encode
from collections.abc import Iterable, Iterator, Sequence
from html import escape
from itertools import groupby
from pathlib import Path
from urllib.parse import unquote

from matplotlib.figure import Figure
from pandas import DataFrame

from ...models.files.safe_names import file_name
from ..statistics.excerpts import excerpt, left_out
from ..styles.style import save
from .first_screen import FirstScreen
from .plain_text import escaped, image, link
from .tables import markdown, write_csv, write_latex

__all__ = ["Report", "figure_lines", "table_lines", "write_document"]

_STYLE = """
body { font: 15px/1.45 system-ui, sans-serif; max-width: 60rem; margin: 1rem auto; padding: 0 1rem; color: #1b1b1b }
h1 { font-size: 1.5rem; margin: 0.3rem 0 } h2 { font-size: 1.15rem; margin: 1rem 0 0.3rem } p, ul { margin: 0.5rem 0 }
img { max-width: 100%; max-height: 36rem } p:has(img) + p { font-size: 13px; color: #444 }
pre { overflow-x: auto } code { overflow-wrap: anywhere }
table { display: block; overflow-x: auto; border-collapse: collapse; font-size: 13px }
th, td { padding: 0.1rem 0.6rem; border-bottom: 1px solid #ddd }
"""


class Report(type(Path())):  # type: ignore[misc]  # `Path` itself has no subclasses before Python 3.12
    """The path of a report in Markdown. A notebook shows the report with its figures."""

    first_screen: FirstScreen
    refusals: Sequence[tuple[str, str]] = ()  # each measure or figure that is not available, with the reason
    has_bug: bool = False  # whether a measure or figure raised an unexpected error

    def _repr_html_(self) -> str | None:
        if self.name != "report.md":  # such as the folder of the report
            return None
        return _html(self).replace("<img ", '<img style="max-width: 600px" ')


def write_document(first: FirstScreen, lines: Iterable[str], path: Path) -> Report:
    """Write a report that has these lines after its first screen. The page of HTML has the same name."""
    report = Report(path)
    report.first_screen = first
    text = "\n".join(_without_repeated_tables([*first.lines(), *lines]))
    path.write_text(text.rstrip() + "\n", encoding="utf-8", newline="\n")
    head = (
        '<meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">'
        f"<title>{escape(first.question)}</title><style>{_STYLE}</style>"
    )
    page = f'<!doctype html>\n<html lang="en"><head>{head}</head>\n<body><main>\n{_html(path)}</main></body></html>\n'
    path.with_suffix(".html").write_text(page, encoding="utf-8", newline="\n")
    return report


def _without_repeated_tables(lines: Iterable[str]) -> Iterator[str]:
    """Yield the lines of a report. A table that has appeared before is replaced by a reference to its section."""
    section, sections = "", dict[tuple[str, ...], str]()
    for is_table, group in groupby(lines, key=lambda line: line.startswith("|")):
        block = tuple(group)
        if not is_table:
            section = next((line.lstrip("# ") for line in block[::-1] if line.startswith("##")), section)
            yield from block
        elif block in sections:
            yield f"See the table under “{sections[block]}” above."
        else:
            sections[block] = section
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
    """Write a table as CSV and LaTeX to the folder `tables`. Return the table and its caption, with links.

    The table is not repeated if the first screen, with its limit of `shown` rows, has all of it. If it is a part of a
    `complete` one, the CSV file has that one.
    """
    write_csv(table if complete is None else complete, folder / "tables" / f"{name}.csv")
    write_latex(table, caption, folder / "tables" / f"{name}.tex")
    cut = escaped(f" {left_out(table)}".rstrip())
    rows = [*markdown(table), ""] if len(table) > (shown and len(excerpt(table, shown))) else []
    csv = "CSV" if complete is None else "complete table as CSV"
    return [*rows, f"{caption}{cut} ([{csv}](tables/{name}.csv), [LaTeX](tables/{name}.tex))", ""]


def figure_lines(page: Figure, title: str, caption: str, file: Path) -> list[str]:
    """Save a figure as PNG and PDF, and return its lines. `caption` is Markdown, and gets the note above the figure."""
    note = " ".join(page.get_suptitle().split())
    if note:
        page.suptitle("")
    png, pdf = save(page, file)
    parts = f"**{escaped(title)}.**", caption, escaped(note), f"({link('PDF', pdf)})"
    return [image(title, png), "", " ".join(filter(None, parts)), ""]


def _html(path: Path) -> str:
    """Return a report as HTML that contains its figures. Texts of users stay texts."""
    from markdown_it import MarkdownIt

    def embedded(found: re.Match[str]) -> str:
        picture = path.parent / "figures" / f"{file_name(unquote(found[1]))}.png"
        content = b64encode(picture.read_bytes()).decode() if picture.is_file() else ""
        return f'<img src="data:image/png;base64,{content}"'

    html: str = MarkdownIt("commonmark", {"html": False}).enable("table").render(path.read_text("utf-8"))
    return re.sub(r'<img src="figures/([^"/\\]+)\.png"', embedded, html)
