"""The class Sheet: the rows and columns of a text file or a workbook. All tables of users are split here.

The beginning of the file shows the separator and the header. Whole columns are then read at once, which is fast. If
that fails, a second pass reads the file line by line, to name the line with the error.
"""

import csv
import re
import warnings
from collections.abc import Callable, Collection, Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property
from io import BytesIO, StringIO
from itertools import islice
from pathlib import Path
from typing import Any, Final, NoReturn

import numpy as np
lazy import pandas as pd

from ...core.errors import InputError
from ...core.notes import NoteKind, find_note
from .. import files
from .choice import choose
from .decimals import is_error
from .footnotes import LAST_ROWS, footnotes
from .separators import (
    COMMAS_IN_NAMES,
    DOUBTFUL_COMMAS,
    blanks_agree,
    could_have_commas_in_names,
    has_commas_in_names,
    separator_of,
    split,
    stray_separator,
)
from .sources import refuse_other_formats, refuse_sheet
from .workbook import is_workbook, workbook_text

__all__ = ["BLOCK", "LINE", "SAMPLE", "Sheet", "count_line_breaks"]

SAMPLE: Final = 50  # number of lines that show the form of a file
# A large text is examined in pieces of this size, which fit into the processor's cache.
BLOCK: Final = 2**16
LINE: Final = re.compile(r"^[^\S\n]*+\S.*", re.MULTILINE)  # a line that is not blank
# a line such as sep=; with which a file tells Excel its separator
_NAMED_SEPARATOR: Final = re.compile(r'(?i)"?sep=([^\w"])"?[,;]*')


@dataclass(frozen=True)
class Sheet:
    """A text file in rows and columns.

    Parameters
    ----------
    file
    text
        The text, in which comments and other rows without data are blank lines.
    comments
        The comments at the beginning.
    separator
        The character between two columns; None for blanks and tabs.
    notes
        What the user must know about the reading of the file.
    had_comment_sign
        Whether the header stood behind a #.
    is_typed
        Whether the numbers are as a person or a program wrote them in a text file, and not those of a workbook.
    left
        Number of empty columns of a workbook before the text. They count in the numbers of the columns.
    had_title
        Whether a title above the table was left out.
    note_on_totals
        The one of the `notes` that names the totals that were left out; empty if there were none.
    """

    file: Path
    text: str
    comments: tuple[str, ...]
    separator: str | None
    notes: tuple[str, ...] = ()
    had_comment_sign: bool = False
    is_typed: bool = False
    left: int = 0
    had_title: bool = False
    note_on_totals: str = ""

    @classmethod
    def of(
        cls,
        file: Path,
        sheet: str | None = None,
        *,
        has_header: bool = False,
        most: int | None = None,
        prepare: Callable[[str], str] = str,
    ) -> Sheet:
        """Return the content of a file.

        Lines at the beginning that start with # or % are comments. If blanks separate the columns, the same applies to
        later lines, and to the rest of a line after #.

        `sheet` is the name or the number of a sheet in a workbook. With `has_header`, the table must have a header.
        Blanks then separate columns only if the header and the rows agree. A compressed file may contain `most` bytes.
        `prepare` changes the text after the comments, before it is split.
        """
        notes: tuple[str, ...] = ()
        is_text_file = not is_workbook(file)
        n_empty_columns = 0
        if is_text_file:
            refuse_sheet(file, sheet)  # only a workbook has sheets
            refuse_other_formats(file)
            text = files.text(file, most)
            stated_separator = ""  # not yet known
        else:
            text, notes, n_empty_columns = workbook_text(file, sheet, most or files.MOST_UNPACKED)
            stated_separator = "\t"
            if sheet is not None:  # the user has chosen a sheet, and needs no advice on how to choose one
                advice = find_note(notes, NoteKind.OTHER_SHEETS)
                notes = tuple(note for note in notes if note is not advice)

        comments, stated_separator, comments_end = _read_comments(text, stated_separator)
        # The comments become blank lines, so that all lines keep their numbers.
        blank_lines = "\n" * text.count("\n", 0, comments_end)
        text = prepare(blank_lines + text[comments_end:])

        separator: str | None = stated_separator
        if not stated_separator:
            separator, notes_on_separator = _choose_separator(text, comments, has_header=has_header)
            notes = (*notes, *notes_on_separator)
        if separator is None:
            text = _remove_later_comments(text, has_header=has_header)
        elif separator == " ":
            separator = None

        content = cls(
            file, text, tuple(comments), separator, notes, is_typed=is_text_file, left=n_empty_columns
        )
        return content._drop_footnotes()

    def _drop_footnotes(self) -> Sheet:
        """Return the sheet without the footnotes below its table."""
        last_lines = self.text[-BLOCK:].rstrip().split("\n")[-LAST_ROWS:]
        n_footnotes, notes = footnotes([split(line, self.separator) for line in last_lines])
        footnote_text = "\n".join(last_lines[len(last_lines) - n_footnotes :])
        if not notes or _has_unpaired_quote(footnote_text):  # the lines can be the end of a long quoted entry
            return self
        text = self.text.rstrip().removesuffix(footnote_text) if footnote_text else self.text
        return replace(self, text=text, notes=(*self.notes, *notes))

    @cached_property
    def rows(self) -> list[list[str]]:
        """The first rows that are not blank, as lists of entries."""
        lines = _list_first_lines(self.text)
        # A quoted entry can span several lines, which only `numbered_rows` can read. If it finds a wrong quotation
        # mark, the lines are split one by one.
        if self.separator is not None and any(map(_has_unpaired_quote, lines)):
            with suppress(InputError):
                return [row for _, row in islice(self.strip_rows(), SAMPLE)]
        return [split(line, self.separator) for line in lines]

    def chosen(self, where: str, header: list[str] | None, *, drop: bool = False) -> Sheet:
        """Return the sheet with the rows for which a condition is true. With `drop`, it lacks the condition's columns.

        `header` has the names of the columns, if the first row is no data. The rows keep their lines.
        """
        numbered = [*self.numbered_rows()]
        header_height = 0 if header is None else 1
        rows = [row for _, row in numbered]
        column_names = header or [""] * len(rows[0])
        choice = choose(self.file, column_names, rows[header_height:], where, self.left)
        kept_rows = {header_height + index: row for index, row in choice.rows.items()}  # by index in `rows`
        if header_height:
            kept_rows[0] = rows[0]
        dropped_columns: Collection[int] = choice.columns if drop else ()

        # All other lines become blank. A row keeps its text, unless its entries change.
        old_lines = self.text.split("\n")
        lines = [""] * len(old_lines)
        for index, row in kept_rows.items():
            end, original_row = numbered[index]
            start = end - 1 - count_line_breaks(original_row)
            lines[start:end] = old_lines[start:end]
            if drop or row != original_row:
                entries = [entry for column, entry in enumerate(row) if column not in dropped_columns]
                text = StringIO()
                csv.writer(text, delimiter=self.separator or " ").writerow(entries)
                lines[start] = text.getvalue().removesuffix("\r\n")
                lines[start + 1 : end] = [""] * (end - start - 1)
        return replace(self, text="\n".join(lines), notes=(*self.notes, choice.note))

    def trimmed(self) -> Sheet:
        """Return the sheet without empty rows, and without empty columns on the right."""
        if self.separator is None:
            return self
        empty_row = f"^[ {re.escape(self.separator)}]+$"  # only blanks and separators
        text = re.sub(empty_row, "", self.text, flags=re.MULTILINE)
        rows = [row for row in self.rows if any(row)]
        n_empty_columns = min(map(_count_empty_last_entries, rows), default=0)
        if n_empty_columns:
            # Up to `n_empty_columns` separators with their blanks, as they appear when a line is read backwards.
            reversed_ending = re.compile(f"(?: *+{re.escape(self.separator)}){{0,{n_empty_columns}}}")
            text = "\n".join(_cut_ending(line, reversed_ending) for line in text.split("\n"))
        return replace(self, text=text)

    def has_lines(self, number: int) -> bool:
        """Return whether there are at least so many line breaks. In a large file, the beginning shows this."""
        # To save time, count first in as much text as lines of 20 or 100 characters would fill, and only then in all.
        ends = (20 * number, 100 * number, len(self.text))
        return any(self.text.count("\n", 0, end) >= number for end in ends)

    @cached_property
    def height(self) -> int:
        """Number of rows that are not blank."""
        return sum(1 for _ in LINE.finditer(self.text))

    @property
    def _second_row_offset(self) -> int:
        """The index of the first character after the line of the first row."""
        first = LINE.search(self.text)
        return first.end() + 1 if first else 0

    def numbered_rows(self) -> Iterator[tuple[int, list[str]]]:
        """Yield each row that is not blank, with the number of its line."""
        # The lines are found one by one, because most callers need only the first ones.
        lines = map(re.Match.group, re.finditer(r".*\n|.+", self.text))
        if self.separator is None:
            yield from ((number, split(line, None)) for number, line in enumerate(lines, 1) if line.strip())
            return
        rows = csv.reader(lines, delimiter=self.separator, skipinitialspace=True, strict=True)
        try:
            yield from ((rows.line_num, row) for row in rows if any(map(str.strip, row)))
        except csv.Error as error:
            raise self.error(rows.line_num, f"{error}; correct the quotation marks") from None

    def strip_rows(self) -> Iterator[tuple[int, list[str]]]:
        """Yield the same as `numbered_rows`, but without blanks around the entries."""
        for line, row in self.numbered_rows():
            yield line, [entry.strip() for entry in row]

    def frame(self, width: int, names: Collection[int], *, skip_first: bool) -> pd.DataFrame:
        """Return the columns of the table.

        `names` are the columns with names of nodes. They are whole numbers if all names are, and texts otherwise. With
        `skip_first`, the first row is the header. A row that does not have `width` entries raises InputError.
        """
        data = self.text.encode()
        can_have_quotes = self.separator or '"' in self.text
        options: dict[str, Any] = {
            "header": None,
            "names": range(width),
            "index_col": False,
            "na_filter": False,
            "compression": None,
            "skipinitialspace": self.separator is not None,
            "quoting": csv.QUOTE_MINIMAL if can_have_quotes else csv.QUOTE_NONE,
            "skiprows": self.text.count("\n", 0, self._second_row_offset) if skip_first else 0,
        }
        # pandas reads a file with several threads, so it gets the file itself if the text equals its content.
        is_unchanged = self.file.is_file() and _has_content(self.file, data)

        # The attempts go from the fastest to the most robust one. The last one reads all entries as texts. It either
        # gives a table or raises an error.
        separator = self.separator or r"\s+"
        attempts: list[dict[str, Any]] = [{"sep": separator}, {"sep": separator, "dtype": str}]
        if self.separator is None and "\t" not in self.text and '"' not in self.text:
            # A single blank is faster than \s+. If there are more blanks, this attempt fails or has empty entries.
            attempts.insert(0, {"sep": " "})

        for attempt in attempts:
            try:
                with warnings.catch_warnings():
                    # if pandas drops entries, it gives a warning and no error, so these warnings become errors
                    warnings.simplefilter("error", pd.errors.ParserWarning)
                    warnings.simplefilter("ignore", pd.errors.DtypeWarning)
                    table: pd.DataFrame = pd.read_csv(
                        self.file if is_unchanged else BytesIO(data), **options, **attempt
                    )
            except (ValueError, OverflowError, pd.errors.ParserWarning) as error:
                if attempt is attempts[-1]:
                    self.point_at_fault(width, str(error))  # raises an InputError
                continue
            has_gaps = any((table[column] == "").any() for column in table)
            if has_gaps and attempt["sep"] == " ":
                continue
            # Names must keep their spelling. They may be read as whole numbers only if the file has none such as 007
            # or +7. The dtype object has texts or whole numbers.
            name_dtypes = {str(table[column].dtype) for column in names}
            are_texts = name_dtypes <= {"str"}
            if are_texts or (name_dtypes <= {"int64", "str", "object"} and not _has_signs(data)):
                break

        # `table` is now the result of the accepted attempt. Leave out its rows that have only empty cells. Such a row
        # has no names, which is faster to test.
        if has_gaps and names:
            lacks_names = (table[list(names)] == "").all(axis=1)
            if lacks_names.any():
                has_entries = (table != "").any(axis=1)
                table = table[has_entries].reset_index(drop=True)
        return table

    def line(self, row: int, width: int) -> int:
        """Return the number of a row's line, or raise an error if a row before has another number of entries."""
        for index, (line, entries) in enumerate(self.numbered_rows()):
            if index > 0 and len(entries) != width:  # a header can be shorter
                self.point_at_fault(width)
            if index == row:
                return line
        raise IndexError(row)

    def point_at_fault(self, width: int, otherwise: str = "it cannot be read") -> NoReturn:
        """Raise an error that names the first line whose number of entries differs from `width`."""
        for index, (line, row) in enumerate(self.numbered_rows()):
            is_short_header = index == 0 and len(row) == width - 1  # as R writes it
            if len(row) != width and not is_short_header:
                raise self.error(
                    line,
                    f"the line has {len(row)} entries, but the first line has {width}; write the same number of "
                    "entries in all lines, such as 'source target' or 'source target weight', or use the suffix "
                    ".adjlist if each line has a node and all its neighbours",
                )
        raise InputError(f"{' '.join(otherwise.split()):.200}", "correct the table", owners=[self.file])

    def error(self, line: int, message: str) -> InputError:
        """Return an error that names the file and the line."""
        return InputError(f"{self.file}, line {line}: {message}")


def _read_comments(text: str, separator: str) -> tuple[list[str], str, int]:
    """Return the comments at the beginning of a text, the separator, and the offset at which the comments end.

    An empty `separator` is not yet known. A line such as sep=; can then name it. Otherwise, it stays empty.
    """
    comments = []
    end = 0
    for match in LINE.finditer(text):
        line = match.group().strip()
        separator_line = None if separator else _NAMED_SEPARATOR.fullmatch(match.group().strip(" "))
        first_entry, *_ = re.split("[,;|\t]", line, maxsplit=1)
        has_two_hashtags = re.match(r"#[^#,;\t]*[,;\t]\s*#", line)  # an edge such as #rain,#weather
        if separator_line:
            separator = separator_line[1]
        elif is_error(first_entry):
            break  # an entry such as #REF! is data
        elif line[0] in "#%" and not has_two_hashtags:
            comments.append(line)
        else:
            break
        end = match.end()
    return comments, separator, end


def _choose_separator(
    text: str, comments: list[str], *, has_header: bool
) -> tuple[str | None, tuple[str, ...]]:
    """Return the separator that the first lines of a text suggest, or None for blanks, and notes."""
    lines = _list_first_lines(text)
    if has_header and comments:
        # The last comment could be the header. It counts as a line if it has as many entries as the others.
        with_comment = [comments[-1].lstrip("#").strip() or "#", *lines]
        candidate = separator_of(with_comment)
        widths = {len(split(line, candidate)) for line in with_comment}
        if len(widths) == 1:
            lines = with_comment

    separator = separator_of(lines)
    if separator == "," and not has_header:  # the commas could belong to names, as in "Lyon,FR Bern,CH"
        if has_commas_in_names(lines):
            return None, (COMMAS_IN_NAMES,)
        if could_have_commas_in_names(lines):
            return separator, (DOUBTFUL_COMMAS,)
    if separator is None and has_header and not blanks_agree(lines):  # the header names only one column
        return stray_separator(lines), ()
    return separator, ()


def _remove_later_comments(text: str, *, has_header: bool) -> str:
    """Remove the comments inside a table whose columns are separated by blanks."""
    if "#" in text:
        # With a header, only whole lines are comments. Otherwise, each # begins one, except after a quotation mark and
        # in #N/A.
        comment_pattern = r"(?m)^[ \t]*#.*" if has_header else r"(?<!['\"])#(?!N/A\b).*"
        text = re.sub(comment_pattern, "", text)
    if "%" in text:
        text = re.sub(r"^[ \t]*+%.*", "", text, flags=re.MULTILINE)
    return text


def _has_unpaired_quote(text: str) -> bool:
    return text.count('"') % 2 == 1


def count_line_breaks(row: list[str]) -> int:
    """Return the number of line breaks inside the entries of a row."""
    return "".join(row).count("\n")


def _cut_ending(line: str, reversed_ending: re.Pattern[str]) -> str:
    """Return a line without the characters at its end that a pattern matches backwards."""
    match = reversed_ending.match(line[::-1])
    return line[: len(line) - match.end()] if match else line


def _count_empty_last_entries(row: list[str]) -> int:
    return next(count for count, entry in enumerate(reversed(row)) if entry)


def _list_first_lines(text: str) -> list[str]:
    return [match.group() for match in islice(LINE.finditer(text), SAMPLE)]


def _has_content(file: Path, data: bytes) -> bool:
    """Return whether a file contains exactly these bytes."""
    offset = 0
    with file.open("rb") as stream:
        while block := stream.read(2**20):
            if not data.startswith(block, offset):
                return False
            offset += len(block)
    return offset == len(data)


def _has_signs(data: bytes) -> bool:
    """Return whether a number starts with a plus sign or an unneeded zero, so that its text differs from its value."""
    if b"+" in data or re.match(rb"0\d", data):
        return True
    codes = np.frombuffer(data, dtype=np.uint8)
    for start in range(0, len(data), BLOCK):
        # The three arrays are shifted against each other, so equal indices give three consecutive characters.
        before, here, after = (codes[start + shift :][:BLOCK] for shift in range(3))
        # A zero is unneeded if a digit follows it, and no digit, point or slash precedes it. In ASCII, these are the
        # characters from . to 9. Subtraction of bytes wraps around, so one comparison tests both ends of a range.
        could_begin_number = (before[: len(after)] - np.uint8(ord("."))) > (ord("9") - ord("."))
        is_leading_zero = could_begin_number & (here[: len(after)] == ord("0"))
        if is_leading_zero.any():
            is_digit_next = (after[is_leading_zero] - np.uint8(ord("0"))) < 10
            if is_digit_next.any():
                return True
    return False
