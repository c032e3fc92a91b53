"""The reader of observed data, which `fit` and `observed_deals` share. `exports.py` knows oTree and z-Tree.

1. Each file gives one table. `sheet` chooses it in a workbook, a raw file of z-Tree or a wide export of oTree, and
   `where` chooses its rows.
2. The tables of several files are stacked.
3. Rows that are not observations are left out, unless `keep` names their kind.
4. `columns` chooses and renames columns. The session, the group and the period are found by their usual names.
"""

import os
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from contextlib import AbstractContextManager, nullcontext
from dataclasses import replace
from pathlib import Path
from typing import Any, TypedDict

import pandas as pd

from ....core.cautions import Caution
from ....core.errors import InputError, UnknownNameError, quote_value, shorten_text
from ....core.notes import Note, NoteKind
from ....experiments.designs.level_forms import level_to_label
from ....experiments.designs.tables import parts_of_table
from ....models.files import use_encoding
from ....models.spreadsheets import checked_table
from ....models.spreadsheets.choice import NoRowsError
from ....models.spreadsheets.decimals import has_two_readings, with_points
from ....models.spreadsheets.sources import refuse_encoding
from ....models.spreadsheets.workbook import is_workbook, with_other_sheets
from ...labels import plural
from .acceptance import Codes, translate_codes
from .exclusions import KINDS, clear_rejected_offers, marker, observations
from .exports import (
    GROUP,
    PERIOD,
    WIDE,
    Export,
    Sources,
    otree_app,
    report_omission,
    with_groups,
    ztree_table,
)

__all__ = [
    "ReadingOptions",
    "list_option_names",
    "note_column_source",
    "note_table_size",
    "read_export",
    "reading",
]

_SESSIONS = ("session", "session.code", "treatment")  # each one numbers its groups from 1
_MOST_BYTES = 50_000_000


class ReadingOptions(TypedDict, total=False):
    """The user's choice of a table, its rows and its columns. `fit` explains the options."""

    columns: Iterable[str]
    sheet: str | int | None
    where: str | None
    keep: Iterable[str]
    accepted: Codes


def list_option_names(names: Iterable[str]) -> list[str]:
    """Return the names in an option, which can also be a single name."""
    return [names] if isinstance(names, str) else [*map(str, names)]


def read_export(
    data: Any,
    known: list[str],
    *,
    columns: Iterable[str] = (),
    sheet: str | int | None = None,
    where: str | None = None,
    keep: Iterable[str] = (),
    accepted: Codes = None,
    ignore: Iterable[str] = (),
    needed: Iterable[str] = (),
    optional: Iterable[str] = (),
    is_market: bool = False,
    is_negotiation: bool = False,
) -> Export:
    """Return the table of a data frame, a file or a list of them. `fit` explains the options.

    `known` has the names that the caller understands. The `needed` columns are read without being chosen, and so are
    the `optional` ones if they have usable entries. If no column is chosen or needed, all columns stay. The periods get
    the name `period` if that is known, and otherwise `step`. With `is_market`, rows with a price are deals or offers.
    With `is_negotiation`, a group needs all its members.
    """
    columns, keep, ignore = map(list_option_names, (columns, keep, ignore))
    ignore = [name.lower() for name in ignore]
    unknown_kinds = {*keep} - KINDS.keys()
    if unknown_kinds:
        raise UnknownNameError("kind of rows to keep", min(unknown_kinds), KINDS)
    parts = list(data) if isinstance(data, list | tuple) and data else [data]
    tables, notes = list[Export](), list[str]()
    for number, source in enumerate(parts, 1):
        try:
            tables.append(_table(source, known, None if sheet is None else str(sheet), where))
        except NoRowsError:
            if number == len(parts) and not tables:
                raise
            name = "DataFrame" if isinstance(source, pd.DataFrame) else Path(source).name
            notes.append(report_omission(f"file {number} ({name}) left out: where excludes all its rows"))
    if len(distinct := [*{repr((part.columns, part.rows)): part for part in tables}.values()]) < len(tables):
        copies = plural(len(tables) - len(distinct), "file")
        notes.append(report_omission(f"{copies} left out: the same rows as another"))
        tables = distinct
    table = _stack_tables(tables) if len(tables) > 1 else tables[0]
    chosen = _choose_columns(table, columns, known)
    answers = chosen["accepted"][0] if "accepted" in chosen else table.find("accepted")
    if accepted is not None:
        table = translate_codes(table, answers, accepted)
    for name in (*needed, *optional):
        if (column := table.find(name)) and name not in chosen:
            if name in needed or marker(table, name, ignore):
                chosen[name] = [column]
            elif table.rows:
                note = f"the column {column} is left out, because it has no usable entries"
                notes.append(report_omission(note))
    for part in tables:
        absent = [column for source in chosen.values() for column in source if not part.find(column)]
        if absent:
            raise InputError(
                f"{part.file}: there is no column {quote_value(absent[0])}; all files need the chosen columns"
            )
    has_prices = is_market and "price" in (chosen or table.columns)
    table = observations(
        replace(table, notes=(*table.notes, *notes)),
        chosen,
        keep,
        ignore,
        has_prices=has_prices,
        is_negotiation=is_negotiation,
    )
    if has_prices and chosen:
        is_contract = all(name in chosen or table.find(name) for name in ("buyer", "seller"))
        if is_contract and (quantity := marker(table, "quantity", ignore)) and "quantity" not in known:
            chosen.setdefault("quantity", [quantity])
        # a plain table for `observed_deals` has one unit in each row
        if "quantity" not in chosen and (
            table.ztree == "contracts" or (is_contract and "quantity" not in known)
        ):
            note = "prices are not weighted by quantity (quantity=COLUMN names the units of each contract)"
            table = table.with_note(note)
        for name in {"buyer", "seller", "accepted"} - {*known}:  # these have only chosen the rows
            chosen.pop(name, None)
    if is_negotiation and "accepted" not in known:
        if answers and "rejected" not in keep and ("accepted" in chosen or marker(table, "accepted", ignore)):
            table = clear_rejected_offers(table, chosen, answers)
        chosen.pop("accepted", None)
    if accepted is not None and "accepted" not in known and answers not in table.tested:
        raise InputError(
            f"accepted={quote_value(accepted)} has no effect, "
            "because there are no prices or all offers are kept",
            "omit it",
        )
    return _arrange_columns(table, chosen, known, ignore)


def reading(data: Any, sheet: str | int | None) -> AbstractContextManager[None]:
    """Return a block in which a refusal names the other sheets, if the data are a workbook."""
    if isinstance(data, list | tuple) and len(data) == 1:
        data = data[0]
    if not isinstance(data, str | os.PathLike):
        return nullcontext()
    path, named, _, _ = parts_of_table(data)
    file = checked_table(path, _MOST_BYTES, "one row for each group")
    return with_other_sheets(file, named if sheet is None else str(sheet))


def _table(data: Any, known: list[str], sheet: str | None, where: str | None) -> Export:
    """Return the chosen rows of one file or data frame. The index of a data frame can have the names of the groups."""
    if isinstance(data, pd.DataFrame):
        names = [*known, "group", "session"] if "period" in known else known
        levels = [name for name in data.index.names if name not in data.columns]
        is_used = any(str(name).lower() in names or PERIOD.fullmatch(str(name)) for name in levels)
        frame = data.reset_index(levels) if is_used else data
        is_arranged = "period" in known or any(
            name.lower() == "step" or GROUP.fullmatch(name) or (name not in known and PERIOD.fullmatch(name))
            for name in map(str, frame.columns)
        )
        if not is_arranged and frame.index.is_unique:
            frame = frame.assign(group=list(map(str, frame.index)))
        frame = frame.reset_index(drop=True).map(
            lambda entry: level_to_label(entry) if isinstance(entry, dict) else entry
        )
        table = replace(Export.of_frame(frame, known), labels=[*data.index])
        return (table if sheet is None else otree_app(table, sheet)).chosen(where)
    if not isinstance(data, str | os.PathLike):
        raise InputError(f"data={quote_value(data)} must be a DataFrame or the path of a file")
    path, named, condition, encoding = parts_of_table(data)
    for what, given in (("sheet", {sheet, named}), ("condition", {where, condition})):
        if len(given - {None}) > 1:
            raise InputError(f"the {what} is given twice", "give it once")
    file, sheet = checked_table(path, _MOST_BYTES, "one row for each group"), sheet or named
    refuse_encoding(file, encoding)
    with use_encoding(encoding):
        return _read_file(file, known, sheet).chosen(where or condition)


def _read_file(file: Path, known: list[str], sheet: str | None) -> Export:
    """Return the table that `sheet` names: one of z-Tree, an app of oTree, or a sheet of a workbook."""
    if table := ztree_table(file, known, sheet, _MOST_BYTES):
        return table
    if sheet and not is_workbook(file):
        return otree_app(Export.of(file, known, most=_MOST_BYTES), sheet)
    return Export.of(file, known, sheet=sheet, most=_MOST_BYTES)


def _stack_tables(tables: list[Export]) -> Export:
    """Return one table with the rows of all files. Raise InputError if two of them have the same session of oTree."""
    names = [table.file.name for table in tables]
    if len({*names}) < len(names):
        names = [f"{name} ({number})" for number, name in enumerate(names, 1)]
    columns: list[str] = []
    for table in tables:
        earlier = {column.lower() for column in columns}
        columns += [column for column in table.columns if column.lower() not in earlier]
    rows, origins, seen = list[list[str]](), list[tuple[str, str]](), dict[str, str]()
    notes = [
        note.but(finding=f"{name}: {note.finding}") if isinstance(note, Caution) else f"{name}: {note}"
        for name, table in zip(names, tables, strict=True)
        for note in table.notes
    ]
    for name, table in zip(names, tables, strict=True):
        code = table.find("session.code")  # oTree's codes are unique, but other names can recur by chance
        column = code or table.find("session")
        if column:
            for (session,) in dict.fromkeys(table.keys(column)):
                if seen.setdefault(session, name) != name:
                    shared = f"{seen[session]} and {name} both have the session {quote_value(session)}"
                    if code:
                        raise InputError(f"{shared}", "give each session once")
                    notes.append(f"{shared}, which counts as two sessions")
        entries = []
        for column in map(table.find, columns):  # each file has its own decimal sign
            numbers = with_points(table.entries(column), money=False) if column else [""] * len(table.rows)
            entries.append(
                [f"{text}0" if "." in text and has_two_readings(text) else text for text in numbers]
            )
        rows += map(list, zip(*entries, strict=True))
        origins += [(name, table.place(row)) for row in range(len(table.rows))]
    stacked = Export(
        Path(shorten_text(", ".join(names))), 1, columns, [*range(len(rows))], rows, tuple(notes)
    )
    tested = tuple(name for table in tables for name in table.tested)
    return replace(stacked, tested=tested, ztree=tables[0].ztree, origins=origins)


def _choose_columns(table: Export, items: list[str], known: list[str]) -> Sources:
    """Return the columns of the file for each name. An item is COLUMN or NAME=COLUMN."""
    sources: Sources = {}
    spellings = {
        name.lower(): name for name in (*_SESSIONS, "buyer", "seller", "accepted", "quantity", *known)
    }
    for item in dict.fromkeys(items):
        name, _, given = (part.strip() for part in item.rpartition("="))
        if (column := table.find(given)) is None:
            raise UnknownNameError("column", given, table.columns)
        name = spellings.get((name or column).lower(), name or column)
        if PERIOD.fullmatch(name) and not {"period", name} <= {*known}:
            name = "period" if "period" in known else "step"
        if name in sources and name not in ("group", "session"):
            advice = f", or all rounds with --sheet {found[1]}" if (found := WIDE.fullmatch(column)) else ""
            raise InputError(
                f"{sources[name][0]} and {column} both have the name {quote_value(name)}",
                f"choose one{advice}",
            )
        sources.setdefault(name, []).append(column)
    return sources


def _arrange_columns(table: Export, chosen: Sources, known: list[str], ignore: list[str]) -> Export:
    """Return the chosen columns under their names, after the session, the group and the period."""
    time = "period" if "period" in known else "step"
    table, groups = with_groups(table, chosen)
    used = [column for source in chosen.values() for column in source]
    free = [column for column in table.columns if column not in used and column.lower() not in ignore]
    periods = [
        column for column in free if PERIOD.fullmatch(column) and not (time == "period" and column in known)
    ]
    has_numbered_groups = all(map(GROUP.fullmatch, groups))
    # without groups, a treatment can belong to single persons, and a session to a wave of a panel
    kinds: tuple[str, ...] = ()
    if groups:
        kinds = _SESSIONS
    elif "party" not in known:
        kinds = _SESSIONS[:2]

    time_columns = []
    if time in free:
        time_columns = [time]
    elif chosen:
        time_columns = periods[:1]

    found = {
        "session": [
            name for name in free if name.lower() in kinds and name not in known and has_numbered_groups
        ],
        "group": groups,
        time: time_columns,
        "party": ["party"] if "party" in free and "party" in known else [],
    }
    sources = {name: source for name, source in found.items() if source} | chosen
    unused = [column for column in table.columns if not any(column in source for source in sources.values())]
    if not chosen:
        sources |= {column: [column] for column in unused}
        sources, unused = dict(sorted(sources.items(), key=lambda item: table.columns.index(item[1][0]))), []
    entries = {
        name: [" ".join(key).strip() for key in table.keys(*source)] for name, source in sources.items()
    }
    if table.origins:
        named = zip(table.lines, entries.get("session", [""] * len(table.rows)), strict=True)
        entries["session"] = [f"{table.origins[line][0]} {session}".strip() for line, session in named]
    notes: list[str] = [
        note_column_source(name, source) for name, source in sources.items() if source != [name]
    ]
    notes += table.notes_with(
        sorted(unused, key=lambda name: name.lower().startswith(("participant.", "session.")))
    )
    rows = [*map(list, zip(*entries.values(), strict=True))]
    tested = () if chosen else tuple(name for name in table.tested if name != "session")
    sessions = table.keys(
        *(name for name in sources.get("session", ()) if not table.ztree or name != "treatment")
    )
    files = [table.origins[line][0] if table.origins else "" for line in table.lines]
    counts = {"row": len(rows)}
    if "session" in entries:
        counts["session"] = len({*zip(files, sessions, strict=True)})
    if table.ztree and len(treatments := Counter(table.keys("treatment"))) > 1:
        notes.append(
            f"the data mix the treatments {', '.join(name for (name,) in treatments)}, which can include practice "
            f'(where="treatment == {treatments.most_common(1)[0][0][0]}" chooses one)'
        )
    table = replace(table, sources=sources, requested=(*chosen,), original=table.columns)
    table = replace(table, columns=[*entries], rows=rows, tested=tested)
    if "session" in entries or (chosen and (notes or table.labels is None)):
        keys = {"group": ["session", "group"], "period": [time]}
        counts |= {unit: len({*table.keys(*key)}) for unit, key in keys.items() if key[-1] in entries}
        notes.insert(0, note_table_size(counts))
    return replace(table, notes=tuple(notes)).named(known)


def note_column_source(column: str, source: Sequence[str]) -> Note:
    """Return a note that says from which of the user's columns a column was made."""
    values = {"column": column, "source": tuple(source)}
    return Note(f"{column} is {' with '.join(source)}", NoteKind.COLUMN_SOURCE, values=values)


def note_table_size(counts: Mapping[str, int]) -> Note:
    """Return a note such as "read 24 rows, 12 groups". The keys are nouns in the singular."""
    sizes = ", ".join(plural(count, noun) for noun, count in counts.items())
    return Note(f"read {sizes}", NoteKind.TABLE_SIZE, values=counts)
