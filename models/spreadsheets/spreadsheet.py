"""The class Spreadsheet: a table whose columns have names, from a file or from a data frame."""

import re
from collections import Counter
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any, Final, Self

lazy import pandas as pd

from ...core.cautions import Caution, CautionKind
from ...core.errors import InputError, quote_value, shorten_text
from ...core.fields import index_names
from .choice import choose
from .column_types import count_type_rows
from .column_use import ColumnUse
from .decimals import currency_of, has_two_readings, is_amount, reason_against_comma, with_points
from .footnotes import LAST_ROWS, footnotes
from .header import format_row, further_headers, has_words_above_numbers, is_data, note_unused_columns
from .sheet import Sheet
from .spelling import notes_on_spelling
from .tidying import tidy_sheet
from .totals import totals

__all__ = ["ROW_NAMES", "Spreadsheet"]

ROW_NAMES: Final = "index"
"""The name of a first column without a name, in which R and pandas write the names of the rows."""

_SAMPLE: Final = 50  # number of rows that show the form of a table
# the names that programs and people give to a column of row numbers
_INDEX_NAME: Final = re.compile(r"index|#|unnamed: \d+|\.\.\.1|x|row|rowid|no\.?|nr\.?|id|_+", re.IGNORECASE)


@dataclass(frozen=True)
class Spreadsheet:
    """A table whose columns have names.

    Parameters
    ----------
    file
        The file, or a name for a data frame.
    first
        The line with the names of the columns.
    columns
        The names of the columns. Columns with the same name are numbered, as in "age (1)" and "age (2)". A column
        without a name is left out if it is empty, or has the numbers of the rows.
    lines
        The line of each row. For a data frame, the place of each row from 0.
    rows
        The entries of each row, without blanks around them.
    notes
        What the user must know about the reading, such as the rows that were left out.
    labels
        The index of a data frame; None for a file.
    left
        Number of empty columns of a workbook before the table.
    tested
        The columns that the condition on the rows names.
    """

    file: Path
    first: int
    columns: list[str]
    lines: list[int]
    rows: list[list[str]]
    notes: tuple[str, ...] = ()
    labels: Sequence[Any] | None = None
    left: int = 0
    tested: tuple[str, ...] = ()

    @classmethod
    def of(
        cls,
        file: Path,
        known: Collection[str] = (),
        *,
        sheet: str | None = None,
        most: int | None = None,
        respell: bool = True,
    ) -> Self:
        """Return the content of a file.

        `known` has usual names of columns, which show which row is the header. The file can write them with other
        capitals, also before a dot or an @, as in Network.N. With `respell`, they get the spelling in `known`.
        `Sheet.of` explains `sheet` and `most`.

        An InputError names the line if the first row is data, a row has the wrong number of entries, a known column
        occurs twice, or a quotation mark is missing.
        """
        known_in_lower_case = {name.lower() for name in known}

        def count_known(row: Sequence[str]) -> int:
            return sum(_cut_suffix(name).lower() in known_in_lower_case for name in row)

        # `Sheet` splits the file into entries, and `tidy_sheet` leaves out titles, further header rows and totals.
        content = Sheet.of(file, sheet, has_header=True, most=most)
        content = tidy_sheet(content, count_known, has_header=True)
        numbered_rows = list(content.strip_rows())
        header_line, names = numbered_rows.pop(0) if numbered_rows else (1, [])
        lines = [line for line, _ in numbered_rows]
        rows = [row for _, row in numbered_rows]
        notes = content.notes

        if rows and not count_known(names):
            if is_data(names, rows[:_SAMPLE]):
                example = f", such as {next(iter(known))}" if known else ""
                raise content.error(
                    header_line,
                    f"the first row is data ({format_row(names)}); add a row above it with the names of the "
                    f"columns{example}",
                )
            if not has_words_above_numbers(names, rows[:_SAMPLE]):
                notes = (*notes, f"first line read as column names ({format_row(names)})")
        if _has_row_names(content, names, rows):
            names = ["", *names]

        has_one_name_with_blanks = len(names) == 1 and len(names[0].split()) > 1
        # A header that ends with "name" or "names", such as "full name", does name a single column.
        if has_one_name_with_blanks and _end_with_numbers(rows) and "name" not in names[0][-len("names") :]:
            raise content.error(
                header_line,
                "blanks seem to separate the columns, but the rows have other numbers of words than the header; put "
                "entries with blanks in quotation marks, or separate the columns with commas",
            )

        for line, row in numbered_rows:
            _fit_row_to_header(row, names, content, line)
        table = cls(file, header_line, names, lines, rows, notes, left=content.left)
        return table.named(known if respell else ())

    @classmethod
    def of_frame(cls, frame: pd.DataFrame, known: Collection[str] = (), name: str = "DataFrame") -> Self:
        """Return the content of a data frame, as a file would have it. `known` is explained in `of`.

        An index with a name is a column. An index of other labels than the numbers of the rows is the column `index`.
        """
        names = [str(column).strip() for column in frame.columns]
        columns = [_convert_to_texts(frame.iloc[:, index]) for index in range(len(names))]
        named_levels = [level for level in frame.index.names if level is not None]
        index_levels: list[Any] = [level for level in named_levels if str(level) not in names]
        if index_levels:
            names = [*map(str, index_levels), *names]
            index_columns = [_convert_to_texts(frame.index.get_level_values(level)) for level in index_levels]
            columns = [*index_columns, *columns]
        elif index_names(frame) is not None and ROW_NAMES not in names:
            # The index does not just count from 0, so it has the names of the rows.
            names = [ROW_NAMES, *names]
            columns = [_convert_to_texts(frame.index), *columns]

        # Leave out the same rows as in a file: footnotes, further header rows at the start, and totals at the end.
        rows = [list(row) for row in zip(*columns, strict=True)]
        n_footnotes, notes_on_footnotes = footnotes([names, *rows][-LAST_ROWS:])
        rows = rows[: len(rows) - n_footnotes]
        n_header_rows = max(further_headers(rows[:_SAMPLE]), count_type_rows(rows[:_SAMPLE]))
        n_totals, note_on_totals = totals(rows[n_header_rows:])
        row_indices = list(range(n_header_rows, len(rows) - n_totals))

        note_on_header = ""
        if n_header_rows:
            row_noun = "rows" if n_header_rows > 1 else "row"
            note_on_header = Caution(
                f"{n_header_rows} further header {row_noun} left out", CautionKind.OMITTED_DATA
            )
        notes = tuple(filter(None, (note_on_header, note_on_totals, *notes_on_footnotes)))
        table = cls(
            file=Path(name),
            first=0,
            columns=names,
            lines=row_indices,
            rows=[rows[index] for index in row_indices],
            notes=notes,
            labels=list(frame.index),
        )
        return table.named(known)

    def named(self, known: Collection[str]) -> Self:
        """Return the table with a name of its own for each column, in the known spelling."""
        known_spellings = {name.lower(): name for name in known}
        names: dict[int, str] = {}  # the new name of each column that stays, by its index
        for index, name in enumerate(self.columns):
            if name:
                names[index] = name if name in known else _normalise_name(name, known_spellings)
            elif invented_name := self._invent_name(index):
                names[index] = invented_name

        # Number the columns with the same name. A number is skipped if a column already has the resulting name.
        name_counts = Counter(names.values())
        last_numbers: Counter[str] = Counter()  # the number that each repeated name got last
        for index, name in names.items():
            if name_counts[name] == 1:
                continue
            if _cut_suffix(name) in known:
                is_file = self.labels is None
                location = f"{self.file}, line {self.first}" if is_file else self.file
                raise InputError(
                    f"{location}: the column {quote_value(name)} occurs twice", "remove one of them"
                )
            numbered_name = name
            while numbered_name in name_counts:
                last_numbers[name] += 1
                numbered_name = f"{name} ({last_numbers[name]})"
            names[index] = numbered_name

        notes = self.notes
        if last_numbers:
            repeated = shorten_text(", ".join(last_numbers))
            notes = (*notes, f"repeated columns get numbers, as in (1) and (2): {repeated}")
        rows = self.rows
        if len(names) < len(self.columns):
            rows = [[row[index] for index in names] for row in rows]
        return replace(self, columns=[*names.values()], rows=rows, notes=notes)

    def _invent_name(self, index: int) -> str | None:
        """Return a name for a column that has none; None if the column is empty or only numbers the rows."""
        entries = [row[index] for row in self.rows]
        is_unique = len(set(entries)) == len(entries)
        numbers_rows = is_unique and all(map(str.isdecimal, entries))
        if not any(entries) or numbers_rows:
            return None
        has_row_names = index == 0 and is_unique and ROW_NAMES not in self.columns
        return ROW_NAMES if has_row_names else f"column {self.left + index + 1}"

    def chosen(self, where: str | None) -> Self:
        """Return the table with the rows for which a condition is true; all rows if there is none."""
        if where is None:
            return self
        rows_by_index, tested_indices, note = choose(self.file, self.columns, self.rows, where, self.left)
        lines = [self.lines[index] for index in rows_by_index]
        rows = [*rows_by_index.values()]
        tested = tuple(self.columns[index] for index in tested_indices)
        return replace(self, lines=lines, rows=rows, notes=(*self.notes, note), tested=tested)

    def entries(self, column: str) -> list[str]:
        """Return the entries of a column."""
        index = self.columns.index(column)
        return [row[index] for row in self.rows]

    def numbers(self, column: str, *, money: bool = True) -> list[str]:
        """Return the entries of a column, with its numbers as Python writes them. Other entries stay as they are.

        Without `money`, an entry such as $40 also stays, because it can be the text of a parameter. Raises InputError
        if a comma could separate decimals or thousands.
        """
        entries = with_points(self.entries(column), money=money)
        for row, entry in enumerate(entries):
            reason = reason_against_comma(entry)  # empty unless the entry is a number such as 1,500
            if not reason:
                continue
            counts_as_text = not money and currency_of(entry)
            if not counts_as_text:
                raise self.fault(row, reason)
        return entries

    def is_index(self, column: str) -> bool:
        """Return whether a column only tells the rows apart, by its name and by its entries."""
        entries = self.entries(column)
        is_numbered = all(map(str.isdecimal, entries)) or column == ROW_NAMES
        return bool(_INDEX_NAME.fullmatch(column)) and is_numbered and len(set(entries)) == len(entries)

    def notes_with(self, unused: Iterable[str]) -> tuple[str, ...]:
        """Return the notes, and one more that names the columns that the reader does not use."""
        names = [f"{name:.40}" for name in unused if name not in self.tested]
        return (*self.notes, *note_unused_columns(names))

    def describe_column_use(self, read: Collection[str]) -> ColumnUse:
        """Return the use of the columns if a reader takes those in `read`. The numbers of the rows are no data."""
        columns = list(self.columns)
        if ROW_NAMES in columns and all(map(str.isdecimal, self.entries(ROW_NAMES))):
            columns.remove(ROW_NAMES)
        return ColumnUse(unread=tuple(columns)).add_read(column for column in columns if column in read)

    def notes_on_names(self, *columns: str) -> tuple[str, ...]:
        """Return a note for each of these columns that the table has, if it has names that look the same but differ."""
        notes: list[str] = []
        for column in columns:
            if column in self.columns:
                words = [entry for entry in dict.fromkeys(self.entries(column)) if not is_amount(entry)]
                notes += notes_on_spelling(words)
        return tuple(notes)

    def place(self, row: int) -> str:
        """Return the place of a row in words, such as "line 5"."""
        return f"line {self.lines[row]}" if self.labels is None else f"row {self.labels[self.lines[row]]}"

    def fault(self, row: int, message: str) -> InputError:
        """Return an error that names the file and the line of a row."""
        if row == 0 and has_words_above_numbers(self.rows[0], self.rows[1:_SAMPLE]):
            message += "; if this is a further header row, such as one with units, delete it"
        return InputError(f"{self.file}, {self.place(row)}: {message}")


def _fit_row_to_header(row: list[str], names: list[str], sheet: Sheet, line: int) -> None:
    """Give a row as many entries as the header has names, in place, or raise an InputError.

    Empty entries beyond the header are removed. Missing entries are added only for columns without names.
    """
    while len(row) > len(names) and not row[-1]:
        row.pop()
    lacks_named_entry = any(names[len(row) :])
    if lacks_named_entry or len(row) > len(names):
        raise sheet.error(
            line,
            f"the line has {len(row)} entries, but the header has {len(names)}; give one entry for each column",
        )
    row.extend([""] * (len(names) - len(row)))


def _cut_suffix(name: str) -> str:
    """Return a name without what follows a dot or an @."""
    return re.split(r"[.@]", name, maxsplit=1)[0].strip()


def _normalise_name(name: str, known_spellings: dict[str, str]) -> str:
    """Return a name such as "Network.N" or "Range @ 4" in the spelling of the reader.

    `known_spellings` has each known name by its lower case. Other names stay as they are.
    """
    if name.lower() in known_spellings:
        return known_spellings[name.lower()]
    stem = _cut_suffix(name)
    if stem.lower() not in known_spellings:
        return name

    # The suffix keeps its capitals only if the stem is already spelled correctly.
    suffix = name[len(stem) :].replace(" ", "")
    if stem in known_spellings.values():
        return name[: len(stem)] + suffix
    return known_spellings[stem.lower()] + suffix.lower()


def _has_row_names(sheet: Sheet, names: list[str], rows: list[list[str]]) -> bool:
    """Return whether each row begins with a name that has no entry in the header. R writes tables in this way."""
    are_longer = all(len(row) == len(names) + 1 for row in rows)
    if not are_longer or not any(row[-1] for row in rows):
        return False
    if len({row[0] for row in rows}) < len(rows):  # names of rows are unique
        return False
    if sheet.separator != ",":
        return True
    # The rows could also be longer because of decimal commas. But R puts the names in quotation marks.
    first_name = rows[0][0]
    return f'\n"{first_name}",' in sheet.text


def _end_with_numbers(rows: list[list[str]]) -> bool:
    """Return whether the first entry of each row has several words, of which the last is a number."""
    if not rows:
        return False
    entries = (row[0].split() for row in rows)
    return all(len(words) > 1 and is_amount(words[-1]) for words in entries)


def _convert_to_texts(column: Any) -> list[str]:
    """Return the entries of a pandas column as the texts that a file would have."""
    values = column.tolist()
    has_commas = any(isinstance(value, str) and "," in value for value in values)
    texts = []
    for value, is_missing in zip(values, column.isna(), strict=True):
        # pandas turns whole numbers into floats if one is missing, so 5.0 is written as 5.
        is_whole = isinstance(value, float) and value.is_integer()
        text = "" if is_missing else str(int(value) if is_whole else value).strip()
        # Next to a text such as 2,5, the point of the number 1.125 would seem to separate thousands. 1.1250 is clear.
        if has_commas and isinstance(value, float) and has_two_readings(text):
            text += "0"
        texts.append(text)
    return texts
