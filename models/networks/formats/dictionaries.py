"""Lists of edges in which each line ends with a dictionary, as in ``Ada Bob {'weight': 2}``.

By default, networkx writes such lists.
"""

import re
from dataclasses import replace
from typing import Final

lazy import pandas as pd

from ...spreadsheets.sheet import Sheet
from .edges import Edges, of_ids
from .numbering import numbered

__all__ = ["with_dictionaries"]

_DICTIONARY: Final = re.compile(r"\s*(\(.*?\)|[^\s,;]+)[\s,;]+(\(.*?\)|[^\s,;]+)[\s,;]+(\{.*\})\s*")
_ENTRY: Final = re.compile(r"""['"]([^'"]*)['"]:\s*(?:np\.\w+\()?(?:'([^']*)'|"([^"]*)"|([^\s,'"})]+))""")


def with_dictionaries(sheet: Sheet) -> Edges:
    """Return the edges of a list in which each line ends with a dictionary, as networkx writes it by default."""
    heads: list[str] = []
    tails: list[str] = []
    lines: list[int] = []
    columns: dict[str, list[str | None]] = {}
    for number, line in enumerate(sheet.text.split("\n"), 1):
        match = _DICTIONARY.fullmatch(line)
        if match is None:
            if line.strip():
                raise sheet.error(
                    number, f"{line.strip()!r:.80} is not an edge; write: source target {{'weight': 1}}"
                )
            continue
        for name, *entries in _ENTRY.findall(match[3]):
            column = columns.setdefault(name, [])
            column.extend([None] * (len(lines) - len(column)))
            column.append("".join(entries))
        heads.append(match[1])
        tails.append(match[2])
        lines.append(number)
    ids, labels = numbered(pd.Series(heads + tails, dtype=str))
    edges = of_ids(sheet.file, ids, labels, lambda edge: f"line {lines[edge]}")
    full_columns = {name: column + [None] * (len(lines) - len(column)) for name, column in columns.items()}
    return replace(edges, columns=full_columns, notes=sheet.notes)
