"""Exports of oTree and z-Tree: their tables and their groups."""

import re
from collections.abc import Collection, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Self

from ....core.cautions import Caution, CautionKind
from ....core.errors import InputError, UnknownNameError
from ....core.shell import format_shell_command
from ....models import files
from ....models.files.unpacking import beginning
from ....models.spreadsheets import Spreadsheet
from ....models.spreadsheets.sources import refuse_sheet
from ...labels import plural

__all__ = [
    "GROUP",
    "OTREE_GROUP",
    "PERIOD",
    "WIDE",
    "Export",
    "Sources",
    "how_to_choose",
    "otree_app",
    "report_omission",
    "with_groups",
    "ztree_table",
]

PERIOD = re.compile(r"period|(?:subsession\.)?round(?:_number)?", re.IGNORECASE)
OTREE_GROUP = re.compile(r"(?:.*\.)?group\.id_in_subsession", re.IGNORECASE)
GROUP = re.compile(f"group|{OTREE_GROUP.pattern}", re.IGNORECASE)
WIDE = re.compile(r"(\w+)\.(\d+)\.((?:player|group|subsession)\..+)", re.IGNORECASE)  # app, round and field

Sources = dict[str, list[str]]
"""For the name of each column, its columns in the file."""


@dataclass(frozen=True)
class Export(Spreadsheet):
    """A table of observed data.

    Parameters
    ----------
    ztree
        The name of the table in a raw file of z-Tree; None for other data.
    origins
        For several files, the name of the file and the place in it for each of the `lines`.
    sources
        For each column that was chosen or found, its columns in the file.
    requested
        The names that the user chose, or that the caller needs.
    original
        The columns before any was chosen.
    """

    ztree: str | None = None
    origins: Sequence[tuple[str, str]] = ()
    sources: Sources = field(default_factory=dict)
    requested: tuple[str, ...] = ()
    original: Sequence[str] = ()

    def place(self, row: int) -> str:
        """Return the place of a row in words, such as "line 5 of monday.csv"."""
        return " of ".join(self.origins[self.lines[row]][::-1]) if self.origins else super().place(row)

    def find(self, name: str) -> str | None:
        """Return the column with this name in any letter case; None if there is none."""
        if name in self.columns:
            return name
        return next((column for column in self.columns if column.lower() == name.lower()), None)

    def keys(self, *columns: str) -> list[tuple[str, ...]]:
        """Return the entries of each row in those of the columns that the table has."""
        places = [self.columns.index(column) for column in columns if column in self.columns]
        return [tuple(row[at] for at in places) for row in self.rows]

    def without(self, rows: Collection[int], what: str, subject: str = "") -> Self:
        """Return the table without some rows, and with a note on them. `subject` is the setting that keeps them."""
        kept = [row for row in range(len(self.rows)) if row not in rows]
        table = replace(self, lines=[self.lines[at] for at in kept], rows=[self.rows[at] for at in kept])
        return (
            table.with_note(report_omission(f"{plural(len(rows), 'row')} left out: {what}", subject))
            if rows
            else table
        )

    def with_note(self, note: str) -> Self:
        """Return the table with one more note on how it was read."""
        return replace(self, notes=(*self.notes, note))


def report_omission(text: str, subject: str = "") -> Caution:
    """Return a note on data that are left out. Unlike other notes, it is a caution."""
    return Caution(text, CautionKind.OMITTED_DATA, subject=subject)


def ztree_table(file: Path, known: list[str], name: str | None, most: int) -> Export | None:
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
            f"{file.name} is a raw file of z-Tree with the tables {', '.join(dict.fromkeys(tables))}",
            "choose one and "
            "its columns, as in --sheet subjects --columns price=Price (in Python, sheet= and columns=)",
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
    return Export(file, 1, columns, [*rows], entries, ztree=name).named(known)


def otree_app(table: Export, app: str) -> Export:
    """Return one app of oTree's wide export in the form of its own export, with a row for each person and round."""
    wide = [found for column in table.columns if (found := WIDE.fullmatch(column))]
    if not wide:
        refuse_sheet(table.file, app)
    rounds: dict[str, dict[str, str]] = {}
    for found in wide:
        if found[1].lower() == app.lower():
            rounds.setdefault(found[2], {})[found[3]] = found[0]
    if not rounds:
        raise UnknownNameError("app", app, dict.fromkeys(found[1] for found in wide))
    table, numbers = _by_round(
        table, rounds, [column for column in table.columns if not WIDE.fullmatch(column)]
    )
    if table.find("subsession.round_number"):
        return table
    rows = [[*row, number] for row, number in zip(table.rows, numbers, strict=True)]
    return replace(table, columns=[*table.columns, "subsession.round_number"], rows=rows)


def _by_round(
    table: Export, rounds: dict[str, dict[str, str]], shared: list[str]
) -> tuple[Export, list[str]]:
    """Return a table with a row for each person and round of a wide one, and the round of each row.

    `rounds` has the new and the old names of each round's columns. The `shared` columns are repeated.
    """
    names = [*dict.fromkeys(name for fields in rounds.values() for name in fields)]
    lines, rows, numbers, common = [], [], [], table.keys(*shared)
    for number, fields in rounds.items():
        for line, start, entries in zip(table.lines, common, table.keys(*fields.values()), strict=True):
            if any(entries):  # all are empty if the session did not have this round
                own = dict(zip(fields, entries, strict=True))
                rows.append([*start, *(own.get(name, "") for name in names)])
                lines.append(line)
                numbers.append(number)
    return replace(table, columns=[*shared, *names], lines=lines, rows=rows), numbers


def with_groups(table: Export, chosen: Sources) -> tuple[Export, list[str]]:
    """Return the table and its columns of groups. In a wide export, each app and round has its own groups."""
    groups = [column for column in table.columns if GROUP.fullmatch(column)]
    if "group" in chosen or not groups or not WIDE.fullmatch(groups[0]):
        return table, chosen.get("group", groups[:1])
    used = [column for source in chosen.values() for column in source]
    app = {column: column.partition(".")[0] for column in (*groups, *used)}
    rounds = {
        group: [name for name in used if name.split(".")[:2] == group.split(".")[:2]] for group in groups
    }
    of_apps = [group for group in groups if app[group] in map(app.get, used)]
    candidates = [group for group in groups if rounds[group]] or of_apps or groups
    # a condition can come from an app in which everybody is in one group
    finest = max(candidates, key=lambda group: len({*table.entries(group)}))
    own = [group for group in candidates if rounds[group] and app[group] == app[finest]]
    if all(table.entries(group) == table.entries(finest) for group in own):
        others = {row for row, group in enumerate(table.entries(finest)) if not group}
        return table.without(others, f"sessions without the app {app[finest]}"), [finest]
    name = "group.id_in_subsession"
    fields = {group: {name: group, **{column: column for column in rounds[group]}} for group in own}
    moved = {column for columns in fields.values() for column in columns.values()}
    table = table.with_note(f"the groups of {app[finest]} change between rounds")
    return _by_round(table, fields, [column for column in table.columns if column not in moved])[0], [name]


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
    example = format_shell_command(",".join(items.values()) or "NAME=COLUMN")
    return f"choose the columns to use with --columns {example} (in Python, columns=[...])"
