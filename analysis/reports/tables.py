"""Tables of a report: as Markdown for the report, as LaTeX for a paper, and as CSV for other programs.

Markdown and LaTeX show a value and its confidence interval in one cell. For example, the columns `share`, `share_low`
and `share_high` become "0.5 (0.2 to 0.8)". They also shorten a long table to an excerpt, whereas CSV has all rows.
"""

import re
from collections.abc import Iterable, Sequence
from pathlib import Path

import pandas as pd
from pandas.api.types import is_numeric_dtype

from ...core.files_in_use import write_text_file
from ...experiments.stored_code.stored_files import StoredFiles
from ..statistics.cells import drop_empty_columns, format_cells, round_to_intervals
from ..statistics.excerpts import select_excerpt
from ..vocabulary.levels import write_setting
from ..vocabulary.title import Title
from .column_words import build_cells_in_words, write_headings
from .escaping import escape_markdown, format_csv
from .latex.content import Table, contain_intervals, write_in_line
from .latex.floats import typeset_floats
from .latex.listing import build_listing
from .latex.notes import PADDING_METHOD, explain_missing_intervals
from .line_kinds import TableLine
from .table_captions import TableCaption, select_explanations

__all__ = [
    "format_markdown_row",
    "format_markdown_table",
    "format_paper_table",
    "shorten_paths",
    "typeset_table",
    "write_csv",
    "write_latex",
]


def shorten_paths(*tables: pd.DataFrame) -> list[pd.DataFrame]:
    """Return tables for readers: levels have names of files, such as "mine.csv", instead of absolute paths.

    >>> table = pd.DataFrame({"network": ["karate", "/data/mine.csv"], "runs": 5})
    >>> shorten_paths(table)[0]["network"].tolist()
    ['karate', 'mine.csv']
    """
    levels: set[str] = set()
    for table in tables:
        for column in _list_text_columns(table):
            levels.update(map(str, table[column]))

    # look at all tables together, so that a file has the same name in each
    files = StoredFiles.named_in(sorted(levels))
    if not files.names:
        return list(tables)
    return [
        table.assign(**{column: table[column].map(files.shown) for column in _list_text_columns(table)})
        for table in tables
    ]


def _list_text_columns(table: pd.DataFrame) -> list[str]:
    return [column for column in table.columns if not is_numeric_dtype(table[column])]


def write_csv(table: pd.DataFrame, path: Path) -> None:
    """Write a table to a CSV file, which spreadsheets can open safely."""
    path.parent.mkdir(parents=True, exist_ok=True)
    write_text_file(path, format_csv(table))


def write_latex(latex: str, path: Path) -> None:
    """Write typeset tables to a file."""
    path.parent.mkdir(parents=True, exist_ok=True)
    write_text_file(path, latex + "\n")


def format_markdown_table(table: pd.DataFrame, *, equal_decimals: bool = False) -> list[str]:
    """Return the excerpt of a table as lines of Markdown.

    A number has the digits that its interval supports. With `equal_decimals`, those in a column have equal precision.

    >>> table = pd.DataFrame({"rule": ["linear"], "share": [0.5], "share_low": [0.2], "share_high": [0.8]})
    >>> for line in format_markdown_table(table):
    ...     print(line)
    | Rule | Share |
    |:---|---:|
    | linear | 0.5 (0.2 to 0.8) |
    """
    table = drop_empty_columns(table if equal_decimals else round_to_intervals(table))
    columns = build_cells_in_words(table, equal_decimals=equal_decimals)
    rows = (map(str, cells) for cells in zip(*columns.values(), strict=True))
    alignments = ["---:" if is_numeric_dtype(table[column]) else ":---" for column in columns]
    lines = [
        format_markdown_row(write_headings(table, columns).values()),
        f"|{'|'.join(alignments)}|",
        *map(format_markdown_row, rows),
    ]
    return [TableLine(line) for line in lines]


def format_paper_table(table: Table, max_rows: int) -> list[str]:
    """Return the first rows of a paper's table as lines of Markdown."""
    headings = [column.heading for column in table.keys]
    headings += [
        write_setting(Title(column.spanner), column.heading) if column.spanner else column.heading
        for column in table.values
    ]
    alignments = [":---"] * len(table.keys) + ["---:"] * len(table.values)
    lines = [format_markdown_row(headings), f"|{'|'.join(alignments)}|"]
    for row in range(min(len(table.values[0].cells), max_rows)):
        if table.panels and (row == 0 or table.panels[row] != table.panels[row - 1]):
            title = escape_markdown(table.panels[row]).replace("|", r"\|")
            lines.append(f"| **{title}** |{' |' * (len(headings) - 1)}")
        entries = [write_in_line(column.cells[row]) for column in table.values]
        lines.append(format_markdown_row([*map(str, table.list_keys(row)), *entries]))
    return [TableLine(line) for line in lines]


def format_markdown_row(cells: Iterable[str]) -> str:
    r"""Return a row of a table in Markdown.

    >>> print(format_markdown_row(["`a|b`", "<i>"]))
    | `a\|b` | &lt;i> |
    """
    texts = [escape_markdown(cell).replace("|", r"\|") for cell in cells]
    return f"| {' | '.join(texts)} |"


def typeset_table(
    table: pd.DataFrame,
    caption: TableCaption | str,
    name: str,
    *,
    equal_decimals: bool = False,
    label: str | None = None,
    complete: pd.DataFrame | None = None,
    assumptions: Sequence[str] = (),
    comments: Sequence[str] = (),
    cautions: Iterable[str] = (),
) -> str:
    r"""Return the excerpt of a table in LaTeX. The document needs the package booktabs.

    The title of the `caption` stands above the table. The note below it has the explanations, unless they
    concern only the `complete` table that this one condenses. It ends with the `assumptions` and the `cautions`.
    The `comments` precede the table, and only its author sees them.

    With `equal_decimals`, the numbers in a column have equal precision. The default `label` is "tab:" and the name.

    >>> table = pd.DataFrame({"rule": ["linear"], "share": [0.5], "share_low": [0.2], "share_high": [0.8]})
    >>> print(typeset_table(table, "Share of runs that agreed.", "agreement"))
    \begin{table}
    \centering\small\frenchspacing\setlength{\tabcolsep}{4pt}
    \caption{Share of runs that agreed.}
    \label{tab:agreement}\smallskip
    \begin{tabular}{@{}lr@{}}
    \toprule
    Rule & Share \\
    \midrule
    linear & 0.5 [0.2, 0.8] \\
    \bottomrule
    \end{tabular}
    \par\smallskip\footnotesize\raggedright\emph{Note.}
    Brackets contain 95~\% confidence intervals.
    \end{table}
    """
    if complete is None:
        complete = table
    if isinstance(caption, str):
        caption = TableCaption(caption)
    content = build_listing(table, caption.title, equal_decimals=equal_decimals)

    headings = write_headings(table, format_cells(drop_empty_columns(table)))
    shown = {str(column): heading for column, heading in headings.items()}
    notes = list(select_explanations(caption.explanations, shown, known=[*table.columns, *complete.columns]))
    comments = list(comments)
    if not caption.names_intervals:
        if contain_intervals([*content.keys, *content.values]):
            notes.append("Brackets contain 95 % confidence intervals.")
            comments += [PADDING_METHOD] if caption.is_padded else []
        notes += explain_missing_intervals(select_excerpt(table))

    # a row with columns such as "traitors=1" or "latency: Raft" holds several rows of the complete table
    levels = {level for column in shown for level in re.findall("(?:=|: )(.+)", column)}
    level_count = max(len(levels), 1)
    if len(table) * level_count < len(complete):
        notes.append(f"Of the {len(complete):,} rows of the full results, some are left out or combined.")

    notes += [*content.notes, *assumptions]
    content = content._replace(notes=notes, cautions=list(cautions), comments=comments)
    return typeset_floats(content, label or f"tab:{name}")
