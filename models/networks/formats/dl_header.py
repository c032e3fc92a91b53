"""The header of a DL file, which has the format of the data, their size and their labels.

A header can be abbreviated: ``DL N=3 FORMAT=EDGELIST1``, ``dl n 3 format el1`` and ``dl n 3 el1`` mean the same.
"""

import re
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from ....core.errors import InputError
from ..network import require_room

__all__ = ["Header", "parse_header", "split_entries"]

_FORMATS: Final = ("fullmatrix", "edgelist1", "edgelist2", "nodelist1", "nodelist2")
_FORMAT_OF_ABBREVIATION: Final = {
    **dict.fromkeys(("fm", "full"), "fullmatrix"),
    **dict.fromkeys(("el1", "el", "edgelist"), "edgelist1"),
    **dict.fromkeys(("nl1", "nl", "nodelist"), "nodelist1"),
    "el2": "edgelist2",
    "nl2": "nodelist2",
}
_KEY_OF_SYNONYM: Final = {
    **dict.fromkeys(("nrow", "nrows"), "nr"),
    **dict.fromkeys(("ncol", "ncols"), "nc"),
    **dict.fromkeys(("nmat", "nrel", "nl"), "nm"),
}
_SIZE_KEYS: Final = "|".join(["n", "nr", "nc", "nm", *_KEY_OF_SYNONYM])
_FORMAT_NAMES: Final = "|".join([*_FORMATS, *_FORMAT_OF_ABBREVIATION])
# A setting is N=5, NR=5, NC=5, NM=2, FORMAT=EDGELIST1 or DIAGONAL ABSENT. NR, NC and NM count the rows, the columns
# and the matrices, and N stands for both NR and NC. Settings can also follow a list of labels.
_SETTING: Final = re.compile(
    rf"\b({_SIZE_KEYS}|format|diagonal)"  # group 1: the key
    rf"(?:\s*=\s*|(?<=diagonal)[\s,]+|(?<=format)[\s,]+(?=(?:{_FORMAT_NAMES})\b))"
    r"(\w+)",  # group 2: the value
    re.IGNORECASE,
)
# Above the labels, any setting can omit its equals sign. Among them, "n 5" could be two names.
_SHORT_SETTING: Final = re.compile(rf"\b((?:{_SIZE_KEYS})(?=[\s,]+\d)|format)[\s,]+(\w+)", re.IGNORECASE)
# A format can also stand without its key, where only settings precede it on its line. A name without a digit, such as
# "el", must also end the line, because it could begin a title.
_BARE_FORMAT: Final = re.compile(
    rf"^[\t ,]*(?:dl[\t ,]+)?({_FORMAT_NAMES})(?:(?<=\d)\b|[\s,]*$)", re.IGNORECASE | re.MULTILINE
)
_REMARK: Final = re.compile(r'\b(?:title|comment)\s*=\s*(?:"[^"]*"|.*)', re.IGNORECASE)
# The heading of a list of labels, such as ROW LABELS:, MATRIX LABEL: or LABELS EMBEDDED.
_LABELS: Final = re.compile(
    r"\b(?:(row|col|level|matrix)\w*\s+)?"  # group 1: the axis, if there is one
    r"(?:labels\b|(?<=matrix )label(?=\s*:))\s*"
    r"(embedded)?\s*:?",  # group 2: this word, if the labels stand among the data
    re.IGNORECASE,
)
_ENTRY: Final = re.compile(r'"([^"]*)"|([^\s,"]+)')  # group 1 is an entry in quotes, group 2 one without


@dataclass(frozen=True)
class Header:
    """The text above the data.

    The data have the axes "row", "col" and "level", where a level is one of several matrices. `labels` has the labels
    that the header lists, by axis. `embedded` has the axes whose labels stand among the data.
    """

    format: str
    rows: int
    columns: int
    levels: int
    has_diagonal: bool
    labels: dict[str, list[str]]
    embedded: frozenset[str]

    @property
    def has_two_modes(self) -> bool:
        """Whether the rows and the columns of the matrix are different nodes."""
        row_labels, column_labels = self.labels.get("row"), self.labels.get("col")
        have_different_labels = bool(row_labels and column_labels) and row_labels != column_labels
        return self.format.endswith("2") or self.rows != self.columns or have_different_labels


def parse_header(file: Path, text: str) -> Header:
    """Return the header in the text above the data.

    Raises InputError if the format is unknown, the size is missing, or the labels do not fit the size.
    """
    settings = _parse_settings(text)
    data_format = settings.get("format", "fullmatrix")
    data_format = _FORMAT_OF_ABBREVIATION.get(data_format, data_format)
    if data_format not in _FORMATS:
        raise InputError(
            f"{file}: accord does not read the DL format {data_format:.40}", "save the data as a fullmatrix"
        )

    n = settings.get("n", "")
    sizes = [settings.get("nr", n), settings.get("nc", n), settings.get("nm", "1")]
    if not all(size.isdecimal() and int(size) > 0 for size in sizes):
        raise InputError(f"{file}: this DL file has no number of nodes", "write N=5 in the first line")
    rows, columns, levels = map(int, sizes)
    require_room(str(file), rows + columns, 0)  # refuses a network with too many nodes

    labels: dict[str, list[str]] = {}
    embedded: set[str] = set()
    # After the text before the first heading, `split` gives three items for each heading: its axis, the word
    # "embedded", and the text below it. A heading without an axis applies to rows and columns.
    sections = _LABELS.split(_SETTING.sub("", text))[1:]
    for axis_word, is_embedded, content in zip(sections[::3], sections[1::3], sections[2::3], strict=True):
        named_axis = (axis_word or "").lower()
        if named_axis == "matrix":  # another word for a level
            named_axis = "level"
        axes = [named_axis] if named_axis else ["row", "col"]
        for axis in axes:
            if is_embedded:
                embedded.add(axis)
            else:
                size = {"row": rows, "col": columns, "level": levels}[axis]
                labels[axis] = _split_labels(file, _REMARK.sub("", content), size)

    has_diagonal = settings.get("diagonal") != "absent"
    return Header(data_format, rows, columns, levels, has_diagonal, labels, frozenset(embedded))


def _parse_settings(header_text: str) -> dict[str, str]:
    """Return the settings of a header, in lower case. A setting with an equals sign overrides one without."""
    text = header_text.lower()
    list_starts = [heading.start() for heading in _LABELS.finditer(text) if not heading[2]]
    above_labels = _REMARK.sub("", text[: min(list_starts, default=len(text))])
    bare_formats = [("format", name) for name in _find_bare_formats(above_labels)]
    pairs = [*bare_formats, *_SHORT_SETTING.findall(above_labels), *_SETTING.findall(text)]
    return {_KEY_OF_SYNONYM.get(key, key): value for key, value in pairs}


def _find_bare_formats(above_labels: str) -> list[str]:
    """Return the names of formats that stand without the key FORMAT."""
    rest = above_labels
    for setting in (_SETTING, _SHORT_SETTING, _LABELS):
        rest = setting.sub(" ", rest)
    return _BARE_FORMAT.findall(rest)


def _split_labels(file: Path, text: str, size: int) -> list[str]:
    """Return the labels in a text. They have one line each if they contain blanks."""
    by_line = [line.strip(' ,"') for line in text.split("\n") if line.strip(" ,")]
    for labels in (split_entries(text), by_line):
        if len(labels) == size:
            return labels
    raise InputError(
        f"{file}: {len(split_entries(text))} labels for {size} rows or columns", "write one label for each"
    )


def split_entries(text: str) -> list[str]:
    """Return the entries of a text, which blanks, commas or line breaks separate."""
    return [quoted or plain for quoted, plain in _ENTRY.findall(text)]
