"""Tables of a report: as Markdown for the report, as LaTeX for a paper, and as CSV for other programs.

Markdown and LaTeX show a value and its confidence interval in one cell. For example, the columns `share`, `share_low`
and `share_high` become "0.5 (0.2 to 0.8)". They also shorten a long table to an excerpt, whereas CSV has all rows.
"""

import re
from collections.abc import Iterable
from pathlib import Path
from typing import Any

import pandas as pd

from ...core.files_in_use import write_text_file
from ...experiments.user_code.stored_files import StoredFiles
from ..labels import headings
from ..statistics.cells import drop_empty_columns, format_cells
from ..statistics.excerpts import describe_excerpt
from .escaping import escape_markdown, format_csv
from .line_kinds import TableLine

__all__ = [
    "escape_latex",
    "format_markdown_row",
    "format_markdown_table",
    "shorten_paths",
    "typeset_table",
    "write_csv",
    "write_latex",
]

_LATEX_ESCAPES = str.maketrans(
    {
        **{character: f"\\{character}" for character in "&%$#_{}"},
        **{"\\": r"\textbackslash{}", "~": r"\textasciitilde{}", "^": r"\textasciicircum{}"},
        **{"<": r"\textless{}", ">": r"\textgreater{}", "|": r"\textbar{}"},
        "[": "{[}",  # a row that begins with a bracket would be read as an option of the line break before it
    }
)
_MAX_UNWRAPPED_LENGTH = 60  # longest text, in characters, that gets a column without line breaks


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
    return [column for column in table.columns if not _is_numeric(table[column])]


def write_csv(table: pd.DataFrame, path: Path) -> None:
    """Write a table to a CSV file, which spreadsheets can open safely."""
    path.parent.mkdir(parents=True, exist_ok=True)
    write_text_file(path, format_csv(table))


def write_latex(table: pd.DataFrame, caption: str, path: Path) -> None:
    """Write the excerpt of a table to a LaTeX file. The name of the file is also the label of the table."""
    path.parent.mkdir(parents=True, exist_ok=True)
    write_text_file(path, typeset_table(table, caption, path.stem) + "\n")


def format_markdown_table(table: pd.DataFrame, *, equal_decimals: bool = False) -> list[str]:
    """Return the excerpt of a table as lines of Markdown.

    With `equal_decimals`, the numbers in a column have equal precision.

    >>> table = pd.DataFrame({"rule": ["linear"], "share": [0.5], "share_low": [0.2], "share_high": [0.8]})
    >>> for line in format_markdown_table(table):
    ...     print(line)
    | Rule | Share |
    |:---|---:|
    | linear | 0.5 (0.2 to 0.8) |
    """
    table = drop_empty_columns(table)
    columns = format_cells(table, equal_decimals=equal_decimals)
    rows = zip(*columns.values(), strict=True)
    alignments = ["---:" if _is_numeric(table[column]) else ":---" for column in columns]
    lines = [
        format_markdown_row(headings(columns)),
        f"|{'|'.join(alignments)}|",
        *map(format_markdown_row, rows),
    ]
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
    caption: str,
    name: str,
    *,
    equal_decimals: bool = False,
    label: str | None = None,
    cautions: Iterable[str] = (),
) -> str:
    r"""Return the excerpt of a table in LaTeX, with its caption. The document needs the package booktabs.

    With `equal_decimals`, the numbers in a column have equal precision. The default `label` is "tab:" and the name.
    The caption ends with the `cautions`, in bold.

    >>> table = pd.DataFrame({"rule": ["linear"], "share": [0.5], "share_low": [0.2], "share_high": [0.8]})
    >>> print(typeset_table(table, "Share of runs that agreed.", "agreement"))
    \begin{table}
    \centering
    \caption{Share of runs that agreed. Brackets contain 95 \% confidence intervals.}
    \label{tab:agreement}
    \begin{tabular}{lr}
    \toprule
    Rule & Share \\
    \midrule
    linear & 0.5 (0.2 to 0.8) \\
    \bottomrule
    \end{tabular}
    \end{table}
    """
    table = drop_empty_columns(table)
    columns = format_cells(table, equal_decimals=equal_decimals)
    if any(f"{column}_low" in table.columns for column in columns):
        caption += " Brackets contain 95 % confidence intervals."
    caption = f"{caption} {describe_excerpt(table)}".rstrip()
    bold_cautions = "".join(rf" \textbf{{{escape_latex(caution)}}}" for caution in cautions)
    label = label or f"tab:{name}"

    alignments = ""
    latex_columns = []
    for column, texts in columns.items():
        if _is_numeric(table[column]):
            alignments += "r"
            latex_columns.append([_typeset_numbers(text) for text in texts])
        else:
            needs_wrapping = any(len(text) > _MAX_UNWRAPPED_LENGTH for text in texts)
            alignments += r"p{0.6\linewidth}" if needs_wrapping else "l"
            latex_columns.append([escape_latex(text) for text in texts])

    return "\n".join(
        [
            r"\begin{table}",
            r"\centering",
            rf"\caption{{{escape_latex(caption)}{bold_cautions}}}",
            rf"\label{{{label}}}",
            rf"\begin{{tabular}}{{{alignments}}}",
            r"\toprule",
            rf"{' & '.join(map(escape_latex, headings(columns)))} \\",
            r"\midrule",
            *(rf"{' & '.join(row)} \\" for row in zip(*latex_columns, strict=True)),
            r"\bottomrule",
            r"\end{tabular}",
            r"\end{table}",
        ]
    )


def escape_latex(text: str) -> str:
    r"""Return a text in LaTeX. Backquotes mark code, as in Markdown.

    >>> print(escape_latex('`traitor_gain` is "5 %" of the total'))
    \texttt{traitor\_gain} is ``5 \%'' of the total
    """
    text = " ".join(text.splitlines()).translate(_LATEX_ESCAPES)
    text = re.sub("-(?=-)", "-{}", text)  # -- would become a dash
    text = re.sub(r"^(\s*)\*", r"\1{*}", text)  # LaTeX would read \\ and a leading * as one command
    with_code = re.sub(r"``?([^`]+)``?", r"\\texttt{\1}", text)
    return re.sub(r'"([^"]*)"', r"``\1''", with_code)


def _is_numeric(column: "pd.Series[Any]") -> bool:
    return pd.api.types.is_numeric_dtype(column)


def _typeset_numbers(numbers: str) -> str:
    r"""Return numbers in LaTeX, with minus signs and powers of ten.

    >>> print(_typeset_numbers("-0.5 (-1.5e-07 to 2)"))
    $-$0.5 ($-$1.5$\cdot 10^{-7}$ to 2)
    """
    text = numbers.replace("≥", r"$\geq$")
    text = re.sub(r"(?<![\w.])-(?=\d)", "$-$", text)  # the sign of a number, but not that of an exponent
    text = text.replace("–", "--")
    return re.sub(r"e([+-]\d+)", lambda power: rf"$\cdot 10^{{{int(power[1])}}}$", text)
