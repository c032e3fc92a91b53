"""Escape users' strings for Markdown and CSV files.

The name of a node can contain HTML, a link or a formula. A reader who opens a report must see this name, and no program
may run it. The function `accord.analysis.styles.latex_text.escape_latex` does the same for LaTeX.
"""

import csv
import re
from pathlib import Path
from typing import Any
from urllib.parse import quote

lazy import pandas as pd

__all__ = [
    "escape_formulas",
    "escape_markdown",
    "format_code",
    "format_code_block",
    "format_csv",
    "format_image",
    "format_link",
]

_CODE = re.compile(
    r"""(?<![`\\]) (`+) (?!`)  # a whole series of backquotes, without a backslash before it
        .+?                    # the code
        (?<!`) \1 (?!`)        # the next series of exactly the same length
    """,
    re.VERBOSE,
)
_MARKUP = re.compile(
    r"""\\(?=[!-/:-@\[-`{-~])           # a backslash before a character that it would escape
      | [`*$]                           # code, emphasis and formulas
      | (?<![^\W_])_ | _(?![^\W_])      # an underscore at the beginning or the end of a word
      | ~(?=~) | (?<=~)~                # strikethrough
      | (?<=\])[(\[:]                   # the second part of a link
      | <(?=[A-Za-z/!?]) | &(?=\#?\w+;) # HTML tags and entities
    """,
    re.VERBOSE,
)
_ENTITIES = {"<": "&lt;", "&": "&amp;"}


def escape_markdown(text: str) -> str:
    r"""Return a text in Markdown, without line breaks. Markup is escaped, except in code between backquotes.

    >>> print(escape_markdown("5 * 3 <b>, [a](b), _c_, d_e and `<f>`"))
    5 \* 3 &lt;b>, [a]\(b), \_c\_, d_e and `<f>`
    """
    parts = []
    prose_start = 0
    text = _join_lines(text)
    for code_span in _CODE.finditer(text):
        prose = text[prose_start : code_span.start()]
        parts += [_MARKUP.sub(_escape_character, prose), code_span.group()]
        prose_start = code_span.end()
    parts.append(_MARKUP.sub(_escape_character, text[prose_start:]))
    return "".join(parts)


def _escape_character(found: re.Match[str]) -> str:
    return _ENTITIES.get(found[0], f"\\{found[0]}")


def format_code(text: Any) -> str:
    """Return a text as code in Markdown, without line breaks.

    >>> print(format_code("ring(n=5)"), format_code("a`b"))
    `ring(n=5)` ``a`b``
    """
    text = _join_lines(str(text))
    fence = "`" * (_count_consecutive_backquotes(text) + 1)
    blank = " " if text[:1] == "`" or text[-1:] == "`" else ""
    return f"{fence}{blank}{text}{blank}{fence}"


def format_code_block(text: str) -> str:
    """Return a text as a block of code in Markdown."""
    fence = "`" * max(3, _count_consecutive_backquotes(text) + 1)
    return f"{fence}\n{text}\n{fence}"


def _count_consecutive_backquotes(text: str) -> int:
    """Return the length of the longest series of backquotes. A fence around the text must be longer."""
    return max(map(len, re.findall("`+", text)), default=0)


def format_link(text: str, file: Path) -> str:
    r"""Return a link in Markdown to a file in a subfolder of the report.

    >>> print(format_link("[x]", Path("report/figures/50 % (net).pdf")))
    [\[x\]](figures/50%20%25%20%28net%29.pdf)
    """
    shown = re.sub(r"[\\\[\]`*_<&$~]", r"\\\g<0>", _join_lines(text))
    return f"[{shown}]({quote(f'{file.parent.name}/{file.name}')})"


def format_image(title: str, file: Path) -> str:
    """Return a picture in Markdown, whose file is in a subfolder of the report."""
    return f"!{format_link(title, file)}"


def _join_lines(text: str) -> str:
    return " ".join(text.splitlines())


def format_csv(table: pd.DataFrame) -> str:
    """Return a table as the text of a CSV file, which spreadsheets can open safely. All CSV files come from here."""
    table = escape_formulas(table)
    text = table.to_csv(index=False, lineterminator="\n")
    if "\r" in text:
        # Python's writer would leave this line break without quotes, so that it would begin a new row
        return table.to_csv(index=False, lineterminator="\n", quoting=csv.QUOTE_NONNUMERIC)
    return text


def escape_formulas(table: pd.DataFrame) -> pd.DataFrame:
    """Return a table with an apostrophe before each text that a spreadsheet would read as a formula.

    This includes the names of the columns. A repeated name gets a number.

    >>> import pandas as pd
    >>> escape_formulas(pd.DataFrame({"party": ["=1+1", "-2", "Ann"]}))["party"].tolist()
    ["'=1+1", '-2', 'Ann']
    >>> escape_formulas(pd.DataFrame(columns=["step", "@Ann", "step"])).columns.tolist()
    ['step', "'@Ann", 'step (2)']
    """
    names = _number_duplicates([_escape_formula(name) for name in table.columns])
    table = table.set_axis(names, axis="columns").copy()
    if table.empty:
        return table
    for name in table.columns:
        if table[name].dtype.kind not in "biufc":  # neither Booleans nor numbers
            table[name] = table[name].map(_escape_formula)
    return table


def _number_duplicates(names: list[Any]) -> list[Any]:
    """Return the names, with the next free number after each repeated one.

    >>> _number_duplicates(["a", "a", "a (2)"])
    ['a', 'a (3)', 'a (2)']
    """
    taken = set(names)
    last_numbers: dict[Any, int] = {}  # of the names that have occurred so far
    distinct = []
    for name in names:
        if name not in last_numbers:  # the first occurrence keeps its name
            last_numbers[name] = 1
            distinct.append(name)
            continue

        number = last_numbers[name] + 1
        while (numbered_name := f"{name} ({number})") in taken:
            number += 1
        last_numbers[name] = number
        taken.add(numbered_name)
        distinct.append(numbered_name)
    return distinct


def _escape_formula(value: Any) -> Any:
    if not isinstance(value, str) or value[:1] not in ("=", "+", "-", "@", "\t", "\r"):
        return value
    try:
        float(value)  # a number with a sign, such as "-2", is harmless
    except ValueError:
        return f"'{value}"
    return value
