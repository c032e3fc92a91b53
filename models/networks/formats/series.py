"""Read a series of nodes or edges of an XML file at once. This is a shortcut for `markup.parse`.

The parser reads the first element of each `Form`, so that it finds all mistakes in the form. A regular expression then
finds the values of the following elements. The reader of the format sees only the form, with holes in place of values.
Its record shows which hole has the source, the weight and so on. The rules of a format thus have only one place.
"""

import re
from collections.abc import Collection, Mapping
from pathlib import Path
from typing import Any, Final, Protocol

import numpy as np
from numpy.typing import NDArray

from .forms import Form, Hole, form_at
from .graph_records import GraphRecords

__all__ = ["Series"]
# A form is the markup that many elements share. For example, <edge source="a" target="b"/> has a form with two holes,
# and each edge that differs only in the values a and b has the same form. A series is a run of consecutive nodes or
# edges whose forms are known.


_MAX_FORMS: Final = 16  # largest number of forms of nodes, and of edges; each one makes the search slower
_FIRST_WINDOW = 2**13  # number of characters in the first search; each further search takes twice as many
_MAX_WINDOW = 2**18  # largest number of characters in one search
_START_TAG: Final = re.compile(r"\s*<(node|edge)")


class _Reader(Protocol):
    """The reader of a format. It gets the start and the end of each element, and writes nodes and edges to records."""

    records: GraphRecords

    def start(self, name: str, attributes: Mapping[str, str], line: int) -> None: ...
    def end(self, name: str, text: str, line: int) -> None: ...


class _FormRecord(GraphRecords):
    """A stand-in for the reader's records. It keeps the one node or edge that the reader makes of a form.

    `Series.__call__` builds a table with one row for each element. `rows` are the indices of the elements with this
    form, and `holes` are the columns of that table with the values of the form's holes.

    The reader calls `node` or `edge` when it sees the form. `keys` then has the id of the node or the two ends of the
    edge, and `data` has the attributes. Each of these texts is a `Hole` or a constant. `is_group_or_arc` says whether
    the node is a group, or whether the edge is directed.
    """

    def __init__(self, file: Path, form: Form, rows: NDArray[np.intp], holes: NDArray[Any]) -> None:
        super().__init__(file)
        self.form = form
        self.rows = rows
        self._holes = holes

    def fill_in(self, entry: str) -> NDArray[Any]:
        """Return the value of a hole in each row. Another text, such as a default, is the same in all rows."""
        if isinstance(entry, Hole):
            return self._holes[:, entry.number].take(self.rows)
        return np.array([entry], dtype=object).repeat(len(self.rows))

    def node(self, key: str, line: int, data: Mapping[str, str], *, group: bool = False) -> None:
        self.keys = [key]
        self.data = data
        self.is_group_or_arc = group

    def edge(self, source: str, target: str, line: int, data: Mapping[str, str], *, arc: bool) -> None:
        self.keys = [source, target]
        self.data = data
        self.is_group_or_arc = arc


class Series:
    """The shortcut for one file.

    The `reader` gets the events of the parser. Series are read at the places in `inside`, such as "graph/edges", which
    all have the same depth. `known` names the elements that a series may contain, each with the attributes whose values
    the reader examines. It may only copy all other values and texts, and ask whether they are empty.
    """

    def __init__(
        self, reader: _Reader, inside: Collection[str], known: Mapping[str, Collection[str]]
    ) -> None:
        self._reader = reader
        self._parent_paths = inside
        self._allowed_elements = known
        self._forms: dict[str, list[Form]] = {"node": [], "edge": []}

    def __call__(self, text: str, position: int, line: int, place: str) -> tuple[int, int]:
        """Read the nodes or the edges that follow a position. Return the position and the line after them."""
        start_tag = _START_TAG.match(text, position)
        if place not in self._parent_paths or start_tag is None:
            return position, line

        kind = start_tag[1]  # "node" or "edge"
        forms = self._forms[kind]
        window_size = _FIRST_WINDOW
        # The pattern matches one element of a known form. If there is none, "(.+)" takes the rest of the window.
        pattern = re.compile("|".join([*(form.pattern for form in forms), "(.+)"]), re.DOTALL)
        while True:
            window = text[position : position + window_size]
            # `split` returns, for each match, the empty text before it and all groups. It ends with the empty text
            # after the last match, which is dropped.
            pieces = pattern.split(window)[:-1]
            # The table has one row for each match. Its columns are the empty text, the holes of all forms, and the
            # rest of the window. The groups that did not match are None.
            table = np.fromiter(pieces, object, len(pieces)).reshape(-1, pattern.groups + 1)
            unread_text = table[-1, -1] if pieces else None
            elements = table[:-1] if unread_text else table
            if not len(elements):
                break
            line = self._add_records(kind, elements, line)
            position += len(window) - len(unread_text or "")
            window_size = min(2 * window_size, _MAX_WINDOW)

        # Learn the form of the next element. The parser reads this element itself, and thereby checks the form.
        form = form_at(text, position, self._allowed_elements) if len(forms) < _MAX_FORMS else None
        if form:
            element_name, _ = form.events[0]
            if element_name == kind:
                forms.append(form)
        return position, line

    def _add_records(self, kind: str, table: NDArray[Any], line: int) -> int:
        """Add the nodes or edges in a table of elements that begins in this line. Return the line in which it ends."""
        n = len(table)
        form_records = self._read_forms(kind, table, line)
        n_keys = len(form_records[0].keys)  # 1 for nodes, and 2 for edges
        keys = np.empty((n, n_keys), dtype=object)
        are_groups_or_arcs = np.empty(n, np.bool_)
        line_breaks = np.empty(n, np.int64)  # in each element, including the white space before it
        leading_breaks = np.empty(n, np.int64)  # only in the white space before it
        for form_record in form_records:
            rows = form_record.rows
            are_groups_or_arcs[rows] = form_record.is_group_or_arc
            line_breaks[rows] = form_record.form.breaks
            leading_breaks[rows] = form_record.form.breaks_before
            for column, key in zip(keys.T, form_record.keys, strict=True):
                column[rows] = form_record.fill_in(key)

        breaks_in_earlier_elements = np.cumsum(line_breaks) - line_breaks
        lines = line + breaks_in_earlier_elements + leading_breaks
        records = self._reader.records
        ids = keys.ravel().tolist()
        if kind == "edge":
            records.many_edges(ids, lines, _collect_columns(form_records, n), arcs=are_groups_or_arcs)
        else:
            records.many_nodes(ids, lines, _collect_dictionaries(form_records, n), groups=are_groups_or_arcs)
        return line + int(line_breaks.sum())

    def _read_forms(self, kind: str, table: NDArray[Any], line: int) -> list[_FormRecord]:
        """Show the forms in a table to the reader. Return its records in the order in which the forms first occur."""
        reader = self._reader
        real_records = reader.records
        form_records = []
        first_hole = 1  # column 0 has the text before each match
        for form in self._forms[kind]:
            rows = np.flatnonzero(table[:, first_hole])  # a hole is never empty
            if len(rows):
                holes = table[:, first_hole : first_hole + form.holes]
                form_records.append(_FormRecord(real_records.file, form, rows, holes))
            first_hole += form.holes

        # A reader remembers what it saw last, so it sees the forms in the order of their last occurrences.
        for form_record in sorted(form_records, key=lambda form_record: form_record.rows[-1]):
            reader.records = form_record
            # The event for the start of an element has its attributes, and the event for its end has its text.
            for name, content in form_record.form.events:
                if isinstance(content, str):
                    reader.end(name, content, line)
                else:
                    reader.start(name, content, line)
        reader.records = real_records
        return sorted(form_records, key=lambda form_record: form_record.rows[0])


def _collect_columns(form_records: list[_FormRecord], n: int) -> dict[str, list[str | None]]:
    """Return the attributes of n records by their names."""
    columns: dict[str, NDArray[Any]] = {}
    for form_record in form_records:
        for name, entry in form_record.data.items():
            if name not in columns:
                columns[name] = np.empty(n, dtype=object)  # None for the records without this attribute
            columns[name][form_record.rows] = form_record.fill_in(entry)
    return {name: column.tolist() for name, column in columns.items()}


def _collect_dictionaries(form_records: list[_FormRecord], n: int) -> list[Mapping[str, str]]:
    """Return the attributes of each of n records."""
    records = np.full(n, {})  # all records without attributes share one empty dictionary
    for form_record in form_records:
        if form_record.data:
            dictionaries: list[dict[str, str]] = [{} for _ in range(len(form_record.rows))]
            for name, entry in form_record.data.items():
                for record, value in zip(dictionaries, form_record.fill_in(entry).tolist(), strict=True):
                    record[name] = value
            records[form_record.rows] = dictionaries
    return list(records)
