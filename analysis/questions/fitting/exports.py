"""Exports of laboratories: the tables in a raw file of z-Tree, and the choice among the many columns of a table."""

import re
from collections.abc import Iterable
from dataclasses import replace
from pathlib import Path

from ....core.errors import InputError, UnknownNameError, quoted
from ....core.shell import command
from ....models import files
from ....models.files.unpacking import beginning
from ....models.spreadsheets import Spreadsheet

__all__ = ["OTREE_GROUP", "PERIOD", "how_to_choose", "with_columns", "ztree_table"]

PERIOD = re.compile(r"period|(?:subsession\.)?round(?:_number)?", re.IGNORECASE)
OTREE_GROUP = re.compile(r"(?:.*\.)?group\.id_in_subsession")
_SESSIONS = ("session", "session.code", "treatment")  # each one numbers its groups from 1


def ztree_table(file: Path, known: list[str], name: str | None, most: int) -> Spreadsheet | None:
    """Return a table of a raw file of z-Tree; None for other files, and for a table with only one header."""
    # each line begins with the session, the treatment and the name of its table, and each period repeats the headers
    if not re.match(rb"[^\t\n]+\t\d+\t\w+\tPeriod\t", beginning(file, 200)):
        return None
    lines = [line.rstrip().split("\t") for line in files.text(file, most).split("\n")]
    tables = [cells[2] for cells in lines if cells[3:4] == ["Period"]]
    if len(tables) == 1 and name is None:
        return None
    if name not in tables:
        raise InputError(
            f"{file.name} is a raw file of z-Tree with the tables {', '.join(dict.fromkeys(tables))}; choose one and "
            "its columns, as in --sheet subjects --columns price=Price (in Python, sheet= and columns=)"
        )
    header: list[str] = []
    rows: dict[int, dict[str, str]] = {}
    for number, cells in enumerate(lines, 1):
        if cells[2:4] == [name, "Period"]:
            header = ["session", "treatment", "", *cells[3:]]
        elif cells[2:3] == [name]:
            rows[number] = {"Group": "1", **dict(zip(header, cells, strict=False))}
    columns = [*dict.fromkeys(column for row in rows.values() for column in row if column)]
    # z-Tree writes a dash for a variable that a period lacks
    entries = [[re.sub("^-$", "", row.get(column, "")) for column in columns] for row in rows.values()]
    return Spreadsheet(file, 1, columns, [*rows], entries).named(known)


def with_columns(table: Spreadsheet, chosen: Iterable[str], known: list[str]) -> Spreadsheet:
    """Return a table with its groups, steps and parties, and the `chosen` columns, each as COLUMN or NAME=COLUMN."""
    columns, sources = table.columns, dict[str, list[str]]()
    spellings = {column.lower(): column for column in columns}
    for item in dict.fromkeys(chosen):
        name, _, given = (part.strip() for part in item.rpartition("="))
        if (column := given if given in columns else spellings.get(given.lower())) is None:
            raise UnknownNameError("column", given, columns)
        name = "step" if PERIOD.fullmatch(name or column) else name or column
        name = name.lower() if name.lower() in known else name
        if name in sources and name != "group":
            raise InputError(f"{sources[name][0]} and {column} both have the name {quoted(name)}; choose one")
        sources.setdefault(name, []).append(column)
    if not sources:
        return table
    groups = [column for column in columns if column == "group" or OTREE_GROUP.fullmatch(column)][:1]
    found = {
        "group": groups and [*(column for column in columns if column.lower() in _SESSIONS), *groups],
        "step": ["step"] if "step" in columns else [*filter(PERIOD.fullmatch, columns)][:1],
        "party": ["party"] if "party" in columns and "party" in known else [],
    }
    sources = {name: parts for name, parts in found.items() if parts} | sources
    places = [[*map(columns.index, parts)] for parts in sources.values()]
    rows = [[" ".join(row[at] for at in parts).strip() for parts in places] for row in table.rows]
    notes = [f"{name} is {' with '.join(parts)}" for name, parts in sources.items() if parts != [name]]
    notes += table.notes_with(sorted({*columns}.difference(*sources.values())))
    return replace(table, columns=[*sources], rows=rows, notes=tuple(notes), tested=()).named(known)


def how_to_choose(columns: list[str], usable: list[str]) -> str:
    """Return the advice for a table with unknown columns. `usable` has the names of results and conditions."""
    items: dict[str, str] = {}
    for column in columns:
        if column.partition("@")[0] in usable:
            items[column] = column
        elif (name := column.rpartition(".")[2].lower()) in usable:
            if period := re.match(r"\w+\.(\d+)\.", column):  # oTree's wide export has columns for each round
                name = f"{name}@{period[1]}"
            items.setdefault(name, f"{name}={column}")
    example = command(",".join(items.values()) or "NAME=COLUMN")
    return f"choose the columns to use with --columns {example} (in Python, columns=[...])"
