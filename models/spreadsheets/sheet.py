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
_LINE: Final = re.compile(r"^[^\S\n]*+\S.*", re.MULTILINE)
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
            separator = ""
        else:
            text, notes, left = workbook_text(file, sheet, most or files.MOST_UNPACKED)
            separator = "\t"
            if sheet is not None:
                notes = tuple(note for note in notes if "sheet=NAME" not in note)

        comments, separator, start = _read_comments(text, separator)
        text = prepare("\n" * text.count("\n", 0, start) + text[start:])
        lines = _beginning(text)
        if has_header and comments and not separator:  # the header may be the last comment
            hidden = [comments[-1].lstrip("#").strip() or "#", *lines]
            candidate = separator_of(hidden)
            widths = {len(split(line, candidate)) for line in hidden}
            if len(widths) == 1:
                lines = hidden

        chosen = separator or separator_of(lines)
        if chosen == "," and not (separator or has_header):
            if has_commas_in_names(lines):
                chosen = None
                notes = (*notes, COMMAS_IN_NAMES)
            elif could_have_commas_in_names(lines):
                notes = (*notes, DOUBTFUL_COMMAS)
        if chosen is None and has_header and not blanks_agree(lines):
            chosen = stray_separator(lines)

        if chosen is None and "#" in text:
            text = re.sub(r"(?<!['\"])#(?!N/A\b).*" if not has_header else r"(?m)^[ \t]*#.*", "", text)
        if chosen is None and "%" in text:
            text = re.sub(r"^[ \t]*+%.*", "", text, flags=re.MULTILINE)
        whole = cls(file, text, tuple(comments), None if chosen == " " else chosen, notes, is_typed=is_typed)
        return replace(whole, left=left)._without_footnotes()

    def _without_footnotes(self) -> "Sheet":
        """Return the sheet without the footnotes below its table."""
        lines = self.text[-_BLOCK:].rstrip().split("\n")[-LAST_ROWS:]
        count, notes = footnotes([split(line, self.separator) for line in lines])
        cut = "\n".join(lines[len(lines) - count :])
        if not notes or cut.count('"') % 2:  # the lines can be the end of a long entry
            return self
        text = self.text.rstrip().removesuffix(cut) if cut else self.text
        return replace(self, text=text, notes=(*self.notes, *notes))

    @cached_property
    def rows(self) -> list[list[str]]:
        """The first rows that are not blank, as lists of entries."""
        lines = _beginning(self.text)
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
        first = list(islice(sheet.numbered_rows(), _SAMPLE))
        lines = [line for line, _ in first]
        rows = _strip_entries(first)
        if not rows:
            return replace(sheet, text="")

        starts = [line - "".join(row).count("\n") for line, row in first]  # an entry can have several lines
        if not any(sheet.rows[0]):  # rows of empty cells above the table
            sheet = replace(sheet._without(1, starts[0] - 1, ""), notes=sheet.notes)
        titles = place_of_header(rows, known)
        if titles:
            note = Caution(f"title left out: {format_row(rows[0])}", CautionKind.OMITTED_DATA)
            sheet = sheet._without(1, starts[titles] - 1, note)

        is_header = has_header or bool(known(rows[titles]))
        count = further_headers(rows[titles + 1 :]) if is_header else 0
        type_rows = count_type_rows(rows[titles + 1 :])
        if type_rows > count:
            note = Caution(f"{TYPES_LEFT_OUT}: {format_row(rows[titles + 1])}", CautionKind.OMITTED_DATA)
            sheet = sheet._without(lines[titles] + 1, starts[titles + type_rows + 1] - 1, note)
        elif count:
            row_noun = "rows" if count > 1 else "row"
            note = Caution(
                f"{count} further header {row_noun} left out: {format_row(rows[titles + 1])}",
                CautionKind.OMITTED_DATA,
            )
            sheet = sheet._without(lines[titles] + 1, lines[titles + count], note)

        # a total must be compared with the right numbers, and a mean can be the only number with a comma in its column
        sheet = sheet._without_thousands(known, has_header)._without_totals(is_header)
        return sheet._without_thousands(known, has_header)._with_doubtful_points()

    def _with_hidden_header(self, known: Known, has_header: bool) -> "Sheet":
        """Return the sheet with its last comment as the first row, if this comment names the columns."""
        if not self.comments or not self.rows or not (has_header or self.comments[-1].startswith("#")):
            return self

        comment = self.comments[-1]
        first, *below = self.rows
        line = comment.lstrip("#").strip() if self.separator or comment[0] == "#" else comment.lstrip("% ")
        if self.separator and comment.lstrip("# ").startswith(self.separator):
            line = comment  # the first column has the name #
        names = split(line, self.separator)
        if len(names) != len(first) or is_data(names, self.rows):
            return self

        first_is_data = has_header and below and is_data(first, below) and not known(first)
        if known(names) <= known(first) and not first_is_data:
            return self
        start = _LINE.search(self.text)
        above = start.start() - 1 if start else 0
        return replace(self, text=f"{self.text[:above]}{line}{self.text[above:]}", had_comment_sign=True)

    def _without_totals(self, has_header: bool) -> "Sheet":
        """Return the sheet without totals. A large table is read only if one of its last rows looks like one."""
        if len(self.text) > _BLOCK:
            last = [split(line, self.separator) for line in _LINE.findall(self.text[-_BLOCK:])[-MOST_TOTALS:]]
            if not any(row and could_be_total(row) for row in last):
                return self

        numbered = list(self.numbered_rows())
        rows = _strip_entries(numbered)
        skipped = 1 if has_header or not is_data(rows[0], rows[1:_SAMPLE]) else 0
        count, note = totals(rows[skipped:], sums_alone=has_header)
        if not count:
            return replace(self, notes=(*self.notes, note)) if note else self
        return self._without(numbered[-1 - count][0] + 1, numbered[-1][0], note)

    def _without_thousands(self, known: Known, has_header: bool) -> "Sheet":
        """Return the sheet without the points that separate thousands, as the decimal commas of other columns show."""
        if not self.is_typed or len(self.rows) < 2:
            return self
        if not could_have_thousands(self.text, self.rows, self.separator):
            return self

        first, *below = self.rows
        skipped = 1 if has_header or not is_data(first, below) else 0
        header = [*[""] * (len(below[0]) - len(first)), *first] if skipped else [""] * len(first)
        # the first column usually has names, and an edge list has two such columns
        is_matrix = bool(below[0][0]) and below[0][0] in header[1:2]
        leading = 1 if has_header or is_matrix else 2
        names = []
        for place, name in enumerate(header):
            if has_names(name) or (place < leading and not known([name])):
                names.append(place)
        if len(header) - len(names) < 2:
            return self

        numbered = list(self.numbered_rows())[skipped:]
        rows = _strip_entries(numbered)
        places = columns_with_thousands(rows, names, self.separator)
        if not places:
            return self

        lines = self.text.split("\n")
        for end, row in numbered:
            start = end - 1 - "".join(row).count("\n")
            lines[start:end] = without_points("\n".join(lines[start:end]), row, places).split("\n")
        example = next(row[places[0]] for row in rows if has_two_readings(row[places[0]]))
        note = f"{example} read as {example.replace('.', '')}, because other columns have decimal commas"
        return replace(self, text="\n".join(lines), notes=(*self.notes, note))

    def _with_doubtful_points(self) -> "Sheet":
        """Add a note if a point could separate thousands. Most files with semicolons come from such countries."""
        if self.separator != ";":
            return self
        for place in range(min(map(len, self.rows), default=0)):
            amounts = filter(is_amount, (row[place] for row in self.rows))
            signed = [amount for amount in amounts if {*amount} & {*".,"}]
            if not signed or "," in "".join(signed) or not all(map(has_two_readings, signed)):
                continue

            whole = {row[place] for _, row in self.numbered_rows() if place < len(row)}
            with_point = (entry for entry in whole if "." in entry)
            if all(map(has_two_readings, filter(is_amount, with_point))):
                number = with_points([signed[0], *whole])[0]
                if "." in number and not currency_of(number):
                    note = f"{signed[0]} read as {float(number):g}; remove points that separate thousands"
                    return replace(self, notes=(*self.notes, note))
        return self

    def _without(self, first: int, last: int, note: str) -> "Sheet":
        """Return the sheet in which some lines are blank, with a note."""
        lines = self.text.split("\n", last)
        lines[first - 1 : last] = [""] * (last - first + 1)
        return replace(self, text="\n".join(lines), notes=(*self.notes, note))

    def chosen(self, where: str, header: list[str] | None, *, drop: bool = False) -> "Sheet":
        """Return the sheet with the rows for which a condition is true. With `drop`, it lacks the condition's columns.

        `header` has the names of the columns, if the first row is no data. The rows keep their lines.
        """
        numbered = [*self.numbered_rows()]
        skipped = 0 if header is None else 1
        rows = [row for _, row in numbered]
        choice = choose(self.file, header or [""] * len(rows[0]), rows[skipped:], where, self.left)
        chosen_rows = choice.rows | ({-1: rows[0]} if skipped else {})
        dropped: Collection[int] = choice.columns if drop else ()

        old = self.text.split("\n")
        lines = [""] * len(old)
        for place, row in chosen_rows.items():
            end, before = numbered[place + skipped]
            start = end - 1 - "".join(before).count("\n")
            lines[start:end] = old[start:end]
            if drop or row != before:
                entries = [entry for at, entry in enumerate(row) if at not in dropped]
                text = StringIO()
                csv.writer(text, delimiter=self.separator or " ").writerow(entries)
                lines[start] = text.getvalue().removesuffix("\r\n")
                lines[start + 1 : end] = [""] * (end - start - 1)
        return replace(self, text="\n".join(lines), notes=(*self.notes, choice.note))

    def trimmed(self) -> "Sheet":
        """Return the sheet without empty rows, and without empty columns on the right."""
        if self.separator is None:
            return self
        cells = f"[ {re.escape(self.separator)}]"
        text = re.sub(f"^{cells}+$", "", self.text, flags=re.MULTILINE)
        rows = [row for row in self.rows if any(row)]
        empty = min(map(_count_empty_last_entries, rows), default=0)
        if empty:
            # The pattern reads a line from the right.
            ending = re.compile(f"(?: *+{re.escape(self.separator)}){{0,{empty}}}")
            text = "\n".join(line[: len(line) - ending.match(line[::-1]).end()] for line in text.split("\n"))  # type: ignore[union-attr]
        return replace(self, text=text)

    def has_lines(self, number: int) -> bool:
        """Return whether there are at least so many line breaks. In a large file, the beginning shows this."""
        ends = (20 * number, 100 * number, len(self.text))
        return any(self.text.count("\n", 0, end) >= number for end in ends)

    @cached_property
    def height(self) -> int:
        """Number of rows that are not blank."""
        return sum(1 for _ in _LINE.finditer(self.text))

    @property
    def _second_row(self) -> int:
        """The place in the text after the first row."""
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
        form: dict[str, Any] = {
            "header": None,
            "names": range(width),
            "index_col": False,
            "na_filter": False,
            "compression": None,
            "skipinitialspace": self.separator is not None,
            "quoting": csv.QUOTE_MINIMAL if can_have_quotes else csv.QUOTE_NONE,
            "skiprows": self.text.count("\n", 0, self._second_row) if skip_first else 0,
        }
        # pandas reads a file with several threads, if its text needed no change
        is_unchanged = self.file.is_file() and _is_content(self.file, data)
        separator = self.separator or r"\s+"
        # Pandas reads single blanks faster than \s+. Other blanks then give empty entries, or another number of them.
        has_single_blanks = self.separator is None and "\t" not in self.text and '"' not in self.text
        attempts: list[dict[str, Any]] = [{"sep": " "}] if has_single_blanks else []

        for attempt in [*attempts, {"sep": separator}, {"sep": separator, "dtype": str}]:
            try:
                with warnings.catch_warnings():
                    # if pandas drops entries, it gives a warning and no error, so these warnings become errors
                    warnings.simplefilter("error", pd.errors.ParserWarning)
                    warnings.simplefilter("ignore", pd.errors.DtypeWarning)
                    table: pd.DataFrame = pd.read_csv(
                        self.file if is_unchanged else BytesIO(data), **form, **attempt
                    )
            except (ValueError, OverflowError, pd.errors.ParserWarning) as error:
                if "dtype" in attempt:
                    self.point_at_fault(width, str(error))
                continue
            kinds = {str(table[column].dtype) for column in names}  # an object is a text or a whole number
            has_gaps = any((table[column] == "").any() for column in table)
            if has_gaps and attempt["sep"] == " ":
                continue
            if kinds <= {"int64", "str", "object"} and (kinds <= {"str"} or not _has_signs(data)):
                break

        if has_gaps and names and (table[list(names)] == "").all(axis=1).any():
            table = table[(table != "").any(axis=1)].reset_index(drop=True)
        return table

    def line(self, row: int, width: int) -> int:
        """Return the number of a row's line, or raise an error if a row before has another number of entries."""
        for place, (line, entries) in enumerate(self.numbered_rows()):
            if len(entries) != width and place:
                self.point_at_fault(width)
            if place == row:
                return line
        raise IndexError(row)

    def point_at_fault(self, width: int, otherwise: str = "it cannot be read") -> NoReturn:
        """Raise an error that names the first line whose number of entries differs from `width`."""
        for place, (line, row) in enumerate(self.numbered_rows()):
            if len(row) != width and (place or len(row) != width - 1):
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
        named = None if separator else _NAMED_SEPARATOR.fullmatch(match.group().strip(" "))
        if named:
            separator = named[1]  # Excel reads this line
        elif is_error(re.split("[,;|\t]", line, maxsplit=1)[0]):
            break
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


def _beginning(text: str) -> list[str]:
    return [match.group() for match in islice(_LINE.finditer(text), _SAMPLE)]


def _is_content(file: Path, data: bytes) -> bool:
    """Return whether a file contains exactly these bytes."""
    place = 0
    with file.open("rb") as stream:
        while block := stream.read(2**20):
            if not data.startswith(block, place):
                return False
            place += len(block)
    return place == len(data)


def _has_signs(data: bytes) -> bool:
    """Return whether a number starts with a plus sign or an unneeded zero, so that its text differs from its value."""
    if b"+" in data or re.match(rb"0\d", data):
        return True
    codes = np.frombuffer(data, dtype=np.uint8)
    for start in range(0, len(data), _BLOCK):
        before, here, after = (codes[start + place :][:_BLOCK] for place in range(3))
        # smaller codes become large; the characters from . to 9 are the point, the slash and the digits
        begins = before[: len(after)] - np.uint8(ord(".")) > ord("9") - ord(".")
        begins &= here[: len(after)] == ord("0")
        if begins.any() and (after[begins] - np.uint8(ord("0")) < 10).any():
            return True
    return False
