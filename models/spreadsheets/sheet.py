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
from typing import TYPE_CHECKING, Any, Final, NoReturn

import numpy as np

from ...core.cautions import Caution, CautionKind
from ...core.errors import InputError
from .. import files
from .choice import choose
from .column_types import TYPES_LEFT_OUT, count_type_rows
from .decimals import currency_of, has_two_readings, is_amount, is_error, with_points
from .decimals import is_number as is_number
from .footnotes import LAST_ROWS, footnotes
from .header import Known, format_row, further_headers, is_data, place_of_header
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
from .sources import refuse_other_formats, refuse_sheet, text_of
from .thousands import columns_with_thousands, could_have_thousands, has_names, without_points
from .totals import MOST_TOTALS, could_be_total, totals
from .workbook import is_workbook, workbook_text

if TYPE_CHECKING:
    import pandas as pd

__all__ = ["Sheet", "is_number"]

_SAMPLE: Final = 50  # number of lines that show the form of a file
_BLOCK: Final = 2**16  # bytes that fit into the processor's cache
_LINE: Final = re.compile(r"^[^\S\n]*+\S.*", re.MULTILINE)  # a line that is not blank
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
    """

    file: Path
    text: str
    comments: tuple[str, ...]
    separator: str | None
    notes: tuple[str, ...] = ()
    had_comment_sign: bool = False
    is_typed: bool = False
    left: int = 0

    @classmethod
    def of(
        cls,
        file: Path,
        sheet: str | None = None,
        *,
        has_header: bool = False,
        most: int | None = None,
        prepare: Callable[[str], str] = str,
    ) -> "Sheet":
        """Return the content of a file.

        Lines at the beginning that start with # or % are comments. If blanks separate the columns, the same applies to
        later lines, and to the rest of a line after #.

        `sheet` is the name or the number of a sheet in a workbook. With `has_header`, the table must have a header.
        Blanks then separate columns only if the header and the rows agree. A compressed file may contain `most` bytes.
        `prepare` changes the text after the comments, before it is split.
        """
        notes: tuple[str, ...] = ()
        is_typed = not is_workbook(file)
        left = 0
        if is_typed:
            refuse_sheet(file, sheet)
            refuse_other_formats(file)
            text = text_of(file, most)
            separator = ""  # not yet known
        else:
            text, notes, left = workbook_text(file, sheet, most or files.MOST_UNPACKED)
            separator = "\t"
            if sheet is not None:  # the user has chosen a sheet, and needs no advice on how to choose one
                notes = tuple(note for note in notes if "sheet=NAME" not in note)

        comments, separator, start = _read_comments(text, separator)
        # The comments become blank lines, so that all lines keep their numbers.
        text = prepare("\n" * text.count("\n", 0, start) + text[start:])
        lines = _list_first_lines(text)
        if has_header and comments and not separator:  # the header may be the last comment
            with_comment = [comments[-1].lstrip("#").strip() or "#", *lines]
            candidate = separator_of(with_comment)
            widths = {len(split(line, candidate)) for line in with_comment}
            if len(widths) == 1:
                lines = with_comment

        chosen_separator = separator or separator_of(lines)
        if chosen_separator == "," and not (separator or has_header):
            if has_commas_in_names(lines):
                chosen_separator = None
                notes = (*notes, COMMAS_IN_NAMES)
            elif could_have_commas_in_names(lines):
                notes = (*notes, DOUBTFUL_COMMAS)
        if chosen_separator is None and has_header and not blanks_agree(lines):
            chosen_separator = stray_separator(lines)

        if chosen_separator is None and "#" in text:
            # With a header, only whole lines are comments. Otherwise, each # begins one, except after a quotation mark
            # and in #N/A.
            comment_pattern = r"(?m)^[ \t]*#.*" if has_header else r"(?<!['\"])#(?!N/A\b).*"
            text = re.sub(comment_pattern, "", text)
        if chosen_separator is None and "%" in text:
            text = re.sub(r"^[ \t]*+%.*", "", text, flags=re.MULTILINE)
        if chosen_separator == " ":
            chosen_separator = None
        whole = cls(file, text, tuple(comments), chosen_separator, notes, is_typed=is_typed, left=left)
        return whole._without_footnotes()

    def _without_footnotes(self) -> "Sheet":
        """Return the sheet without the footnotes below its table."""
        lines = self.text[-_BLOCK:].rstrip().split("\n")[-LAST_ROWS:]
        n_footnotes, notes = footnotes([split(line, self.separator) for line in lines])
        footnote_text = "\n".join(lines[len(lines) - n_footnotes :])
        if not notes or footnote_text.count('"') % 2:  # the lines can be the end of a long entry
            return self
        text = self.text.rstrip().removesuffix(footnote_text) if footnote_text else self.text
        return replace(self, text=text, notes=(*self.notes, *notes))

    @cached_property
    def rows(self) -> list[list[str]]:
        """The first rows that are not blank, as lists of entries."""
        lines = _list_first_lines(self.text)
        if self.separator is not None and any(line.count('"') % 2 for line in lines):
            with suppress(InputError):  # an entry has several lines
                return [[entry.strip() for entry in row] for _, row in islice(self.numbered_rows(), _SAMPLE)]
        return [split(line, self.separator) for line in lines]

    def tidied(self, known: Known, *, has_header: bool = False) -> "Sheet":
        """Return the sheet with only its header and its data. The notes name all rows that were left out.

        These are titles, further header rows, and totals at the end. A header behind # becomes the first row. `known`
        counts the usual names of columns in a row. With `has_header`, the table must have a header. Otherwise, only
        usual names show a header behind #.
        """
        sheet = self._with_hidden_header(known, has_header)
        first_rows = list(islice(sheet.numbered_rows(), _SAMPLE))
        end_lines = [line for line, _ in first_rows]
        rows = _strip_entries(first_rows)
        if not rows:
            return replace(sheet, text="")

        # A row has the number of its last line. It starts earlier if an entry has several lines.
        start_lines = [line - "".join(row).count("\n") for line, row in first_rows]
        if not any(sheet.rows[0]):  # rows of empty cells above the table
            sheet = replace(sheet._blank_lines(1, start_lines[0] - 1, ""), notes=sheet.notes)
        n_titles = place_of_header(rows, known)
        if n_titles:
            note = Caution(f"title left out: {format_row(rows[0])}", CautionKind.OMITTED_DATA)
            sheet = sheet._blank_lines(1, start_lines[n_titles] - 1, note)

        is_header_known = has_header or bool(known(rows[n_titles]))
        below_header = rows[n_titles + 1 :]
        line_after_header = end_lines[n_titles] + 1
        n_further = further_headers(below_header) if is_header_known else 0
        n_type_rows = count_type_rows(below_header)
        if n_type_rows > n_further:
            note = Caution(f"{TYPES_LEFT_OUT}: {format_row(below_header[0])}", CautionKind.OMITTED_DATA)
            sheet = sheet._blank_lines(line_after_header, start_lines[n_titles + n_type_rows + 1] - 1, note)
        elif n_further:
            row_noun = "rows" if n_further > 1 else "row"
            note = Caution(
                f"{n_further} further header {row_noun} left out: {format_row(below_header[0])}",
                CautionKind.OMITTED_DATA,
            )
            sheet = sheet._blank_lines(line_after_header, end_lines[n_titles + n_further], note)

        # The points between thousands are removed twice. The first pass lets a total be compared with the right
        # numbers. The second is needed because a mean can have been the only number with a comma in its column.
        sheet = sheet._without_thousands(known, has_header)._without_totals(is_header_known)
        return sheet._without_thousands(known, has_header)._with_doubtful_points()

    def _with_hidden_header(self, known: Known, has_header: bool) -> "Sheet":
        """Return the sheet with its last comment as the first row, if this comment names the columns."""
        if not self.comments or not self.rows or not (has_header or self.comments[-1].startswith("#")):
            return self

        comment = self.comments[-1]
        first, *below = self.rows
        if self.separator and comment.lstrip("# ").startswith(self.separator):
            header_line = comment  # the first column has the name #
        elif self.separator or comment[0] == "#":
            header_line = comment.lstrip("#").strip()
        else:
            header_line = comment.lstrip("% ")
        names = split(header_line, self.separator)
        if len(names) != len(first) or is_data(names, self.rows):
            return self

        first_is_data = has_header and below and is_data(first, below) and not known(first)
        if known(names) <= known(first) and not first_is_data:
            return self
        # The header goes into the blank line just above the first row.
        first_line = _LINE.search(self.text)
        offset = first_line.start() - 1 if first_line else 0
        text = f"{self.text[:offset]}{header_line}{self.text[offset:]}"
        return replace(self, text=text, had_comment_sign=True)

    def _without_totals(self, has_header: bool) -> "Sheet":
        """Return the sheet without totals. A large table is read only if one of its last rows looks like one."""
        if len(self.text) > _BLOCK:
            last_lines = _LINE.findall(self.text[-_BLOCK:])[-MOST_TOTALS:]
            last_rows = [split(line, self.separator) for line in last_lines]
            if not any(row and could_be_total(row) for row in last_rows):
                return self

        numbered = list(self.numbered_rows())
        rows = _strip_entries(numbered)
        header_height = 1 if has_header or not is_data(rows[0], rows[1:_SAMPLE]) else 0
        n_totals, note = totals(rows[header_height:], sums_alone=has_header)
        if not n_totals:
            return replace(self, notes=(*self.notes, note)) if note else self
        last_data_line, _ = numbered[-1 - n_totals]
        last_line, _ = numbered[-1]
        return self._blank_lines(last_data_line + 1, last_line, note)

    def _without_thousands(self, known: Known, has_header: bool) -> "Sheet":
        """Return the sheet without the points that separate thousands, as the decimal commas of other columns show."""
        if not self.is_typed or len(self.rows) < 2:
            return self
        if not could_have_thousands(self.text, self.rows, self.separator):
            return self

        first, *below = self.rows
        header_height = 1 if has_header or not is_data(first, below) else 0
        if header_height:
            n_unnamed = len(below[0]) - len(first)  # R writes no name above the names of the rows
            header = [""] * n_unnamed + first
        else:
            header = [""] * len(first)

        # the first column usually has names, and an edge list has two such columns
        is_matrix = bool(below[0][0]) and below[0][0] in header[1:2]
        n_leading_names = 1 if has_header or is_matrix else 2
        name_columns = []
        for column, name in enumerate(header):
            if has_names(name) or (column < n_leading_names and not known([name])):
                name_columns.append(column)
        if len(header) - len(name_columns) < 2:
            return self

        numbered = list(self.numbered_rows())[header_height:]
        rows = _strip_entries(numbered)
        thousands_columns = columns_with_thousands(rows, name_columns, self.separator)
        if not thousands_columns:
            return self

        lines = self.text.split("\n")
        for end, row in numbered:
            start = end - 1 - "".join(row).count("\n")
            row_text = "\n".join(lines[start:end])
            lines[start:end] = without_points(row_text, row, thousands_columns).split("\n")
        example = next(filter(has_two_readings, (row[thousands_columns[0]] for row in rows)))
        note = f"{example} read as {example.replace('.', '')}, because other columns have decimal commas"
        return replace(self, text="\n".join(lines), notes=(*self.notes, note))

    def _with_doubtful_points(self) -> "Sheet":
        """Add a note if a point could separate thousands.

        Only files with semicolons get it, because they mostly come from countries that write thousands in this way.
        """
        if self.separator != ";":
            return self
        for column in range(min(map(len, self.rows), default=0)):
            amounts = filter(is_amount, (row[column] for row in self.rows))
            punctuated = [amount for amount in amounts if {*amount} & {*".,"}]
            if not punctuated or "," in "".join(punctuated) or not all(map(has_two_readings, punctuated)):
                continue

            # The first rows leave a doubt, so look at the whole column.
            all_entries = {row[column] for _, row in self.numbered_rows() if column < len(row)}
            with_point = (entry for entry in all_entries if "." in entry)
            if all(map(has_two_readings, filter(is_amount, with_point))):
                number = with_points([punctuated[0], *all_entries])[0]
                if "." in number and not currency_of(number):
                    note = f"{punctuated[0]} read as {float(number):g}; remove points that separate thousands"
                    return replace(self, notes=(*self.notes, note))
        return self

    def _blank_lines(self, first: int, last: int, note: str) -> "Sheet":
        """Return the sheet in which the lines `first` to `last`, counted from 1, are blank. It gets a further note."""
        lines = self.text.split("\n", last)
        lines[first - 1 : last] = [""] * (last - first + 1)
        return replace(self, text="\n".join(lines), notes=(*self.notes, note))

    def chosen(self, where: str, header: list[str] | None, *, drop: bool = False) -> "Sheet":
        """Return the sheet with the rows for which a condition is true. With `drop`, it lacks the condition's columns.

        `header` has the names of the columns, if the first row is no data. The rows keep their lines.
        """
        numbered = [*self.numbered_rows()]
        header_height = 0 if header is None else 1
        rows = [row for _, row in numbered]
        choice = choose(self.file, header or [""] * len(rows[0]), rows[header_height:], where, self.left)
        chosen_rows = dict(choice.rows)  # by their indices among the rows of data
        if header_height:
            chosen_rows[-1] = rows[0]
        dropped: Collection[int] = choice.columns if drop else ()

        old_lines = self.text.split("\n")
        lines = [""] * len(old_lines)
        for index, row in chosen_rows.items():
            end, original_row = numbered[index + header_height]
            start = end - 1 - "".join(original_row).count("\n")
            lines[start:end] = old_lines[start:end]
            if drop or row != original_row:
                entries = [entry for column, entry in enumerate(row) if column not in dropped]
                text = StringIO()
                csv.writer(text, delimiter=self.separator or " ").writerow(entries)
                lines[start] = text.getvalue().removesuffix("\r\n")
                lines[start + 1 : end] = [""] * (end - start - 1)
        return replace(self, text="\n".join(lines), notes=(*self.notes, choice.note))

    def trimmed(self) -> "Sheet":
        """Return the sheet without empty rows, and without empty columns on the right."""
        if self.separator is None:
            return self
        empty_cell_sign = f"[ {re.escape(self.separator)}]"
        text = re.sub(f"^{empty_cell_sign}+$", "", self.text, flags=re.MULTILINE)
        rows = [row for row in self.rows if any(row)]
        n_empty_columns = min(map(_count_empty_last_entries, rows), default=0)
        if n_empty_columns:
            # The pattern is applied to the reversed line. It matches the separators of the empty columns, with blanks.
            ending = re.compile(f"(?: *+{re.escape(self.separator)}){{0,{n_empty_columns}}}")
            text = "\n".join(line[: len(line) - ending.match(line[::-1]).end()] for line in text.split("\n"))  # type: ignore[union-attr]
        return replace(self, text=text)

    def has_lines(self, number: int) -> bool:
        """Return whether there are at least so many line breaks. In a large file, the beginning shows this."""
        # Count first in the text that so many short lines would fill, then in more, and only then in all of it.
        ends = (20 * number, 100 * number, len(self.text))
        return any(self.text.count("\n", 0, end) >= number for end in ends)

    @cached_property
    def height(self) -> int:
        """Number of rows that are not blank."""
        return sum(1 for _ in _LINE.finditer(self.text))

    @property
    def _second_row_offset(self) -> int:
        """The index of the first character after the line of the first row."""
        first = _LINE.search(self.text)
        return first.end() + 1 if first else 0

    def numbered_rows(self) -> Iterator[tuple[int, list[str]]]:
        """Yield each row that is not blank, with the number of its line."""
        # most callers need only the first lines
        lines = map(re.Match.group, re.finditer(r".*\n|.+", self.text))
        if self.separator is None:
            yield from ((number, split(line, None)) for number, line in enumerate(lines, 1) if line.strip())
            return
        rows = csv.reader(lines, delimiter=self.separator, skipinitialspace=True, strict=True)
        try:
            yield from ((rows.line_num, row) for row in rows if any(map(str.strip, row)))
        except csv.Error as error:
            raise self.error(rows.line_num, f"{error}; correct the quotation marks") from None

    def frame(self, width: int, names: Collection[int], *, skip_first: bool) -> "pd.DataFrame":
        """Return the columns of the table.

        `names` are the columns with names of nodes. They are whole numbers if all names are, and texts otherwise. With
        `skip_first`, the first row is the header. A row that does not have `width` entries raises InputError.
        """
        import pandas as pd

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
        # pandas reads a file with several threads, if its text needed no change
        is_unchanged = self.file.is_file() and _has_content(self.file, data)
        separator = self.separator or r"\s+"
        # Pandas reads single blanks faster than \s+. Other blanks then give empty entries, or another number of them.
        has_single_blanks = self.separator is None and "\t" not in self.text and '"' not in self.text
        attempts: list[dict[str, Any]] = [{"sep": " "}] if has_single_blanks else []

        # The last attempt reads all entries as texts. It either gives a table or raises an error.
        for attempt in [*attempts, {"sep": separator}, {"sep": separator, "dtype": str}]:
            try:
                with warnings.catch_warnings():
                    # if pandas drops entries, it gives a warning and no error, so these warnings become errors
                    warnings.simplefilter("error", pd.errors.ParserWarning)
                    warnings.simplefilter("ignore", pd.errors.DtypeWarning)
                    table: pd.DataFrame = pd.read_csv(
                        self.file if is_unchanged else BytesIO(data), **options, **attempt
                    )
            except (ValueError, OverflowError, pd.errors.ParserWarning) as error:
                if "dtype" in attempt:
                    self.point_at_fault(width, str(error))
                continue
            has_gaps = any((table[column] == "").any() for column in table)
            if has_gaps and attempt["sep"] == " ":
                continue
            # Names must keep their spelling. They may be read as whole numbers only if the file has none such as 007
            # or +7. The dtype object has texts or whole numbers.
            name_dtypes = {str(table[column].dtype) for column in names}
            if name_dtypes <= {"str"} or (name_dtypes <= {"int64", "str", "object"} and not _has_signs(data)):
                break

        # Leave out the rows that have only empty cells.
        if has_gaps and names and (table[list(names)] == "").all(axis=1).any():
            table = table[(table != "").any(axis=1)].reset_index(drop=True)
        return table

    def line(self, row: int, width: int) -> int:
        """Return the number of a row's line, or raise an error if a row before has another number of entries."""
        for index, (line, entries) in enumerate(self.numbered_rows()):
            if len(entries) != width and index:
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
        raise InputError(f"{self.file}: {' '.join(otherwise.split()):.200}; correct the table")

    def error(self, line: int, message: str) -> InputError:
        """Return an error that names the file and the line."""
        return InputError(f"{self.file}, line {line}: {message}")


def _read_comments(text: str, separator: str) -> tuple[list[str], str, int]:
    """Return the comments at the beginning of a text, the separator, and the place at which the comments end.

    If the `separator` is empty, a line such as sep=; can name it.
    """
    comments = []
    end = 0
    for match in _LINE.finditer(text):
        line = match.group().strip()
        separator_line = None if separator else _NAMED_SEPARATOR.fullmatch(match.group().strip(" "))
        if separator_line:
            separator = separator_line[1]  # Excel reads this line
        elif is_error(re.split("[,;|\t]", line, maxsplit=1)[0]):
            break  # an entry such as #REF! is data
        elif line[0] in "#%" and not re.match(r"#[^#,;\t]*[,;\t]\s*#", line):  # two hashtags are an edge
            comments.append(line)
        else:
            break
        end = match.end()
    return comments, separator, end


def _strip_entries(numbered: list[tuple[int, list[str]]]) -> list[list[str]]:
    """Return numbered rows without their numbers, and without blanks around their entries."""
    return [[entry.strip() for entry in row] for _, row in numbered]


def _count_empty_last_entries(row: list[str]) -> int:
    return next(count for count, entry in enumerate(reversed(row)) if entry)


def _list_first_lines(text: str) -> list[str]:
    return [match.group() for match in islice(_LINE.finditer(text), _SAMPLE)]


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
    for start in range(0, len(data), _BLOCK):
        before, here, after = (codes[start + shift :][:_BLOCK] for shift in range(3))
        # A zero is unneeded if a digit follows it, and no digit, point or slash precedes it. In ASCII, these are the
        # characters from . to 9. Subtraction of bytes wraps around, so one comparison tests both ends of a range.
        is_leading_zero = before[: len(after)] - np.uint8(ord(".")) > ord("9") - ord(".")
        is_leading_zero &= here[: len(after)] == ord("0")
        if is_leading_zero.any() and (after[is_leading_zero] - np.uint8(ord("0")) < 10).any():
            return True
    return False
