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

_FORMS: Final = 16  # largest number of forms of nodes, and of edges; each one makes the search slower
_FIRST = 2**13  # characters that are searched at once, at first
_LARGEST = 2**18  # and at most
_KIND: Final = re.compile(r"\s*<(node|edge)")


class _Reader(Protocol):
    records: GraphRecords

    def start(self, name: str, attributes: Mapping[str, str], line: int) -> None: ...
    def end(self, name: str, text: str, line: int) -> None: ...


class _Sample(GraphRecords):
    """The record that a reader makes of a form, and the rows of a table that have this form.

    The record is marked if it is a group or an arc.
    """

    def __init__(self, file: Path, form: Form, rows: NDArray[np.intp], holes: NDArray[Any]) -> None:
        super().__init__(file)
        self.form = form
        self.rows = rows
        self._holes = holes

    def filled(self, entry: str) -> NDArray[Any]:
        """Return the value of a hole in each row. Another text, such as a default, is the same in all rows."""
        if isinstance(entry, Hole):
            return self._holes[:, entry.number].take(self.rows)
        return np.array([entry], dtype=object).repeat(len(self.rows))

    def node(self, key: str, line: int, data: Mapping[str, str], *, group: bool = False) -> None:
        self.keys = [key]
        self.data = data
        self.is_marked = group

    def edge(self, source: str, target: str, line: int, data: Mapping[str, str], *, arc: bool) -> None:
        self.keys = [source, target]
        self.data = data
        self.is_marked = arc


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
        self._inside = inside
        self._known = known
        self._forms: dict[str, list[Form]] = {"node": [], "edge": []}

    def __call__(self, text: str, position: int, line: int, place: str) -> tuple[int, int]:
        """Read the nodes or the edges that follow a position. Return the position and the line after them."""
        kind = _KIND.match(text, position)
        if place not in self._inside or kind is None:
            return position, line

        forms = self._forms[kind[1]]
        size = _FIRST
        # The last group takes all text from the first element on that has another form or is incomplete.
        pattern = re.compile("|".join([*(form.pattern for form in forms), "(.+)"]), re.DOTALL)
        while True:
            window = text[position : position + size]
            pieces = pattern.split(window)[:-1]
            # a row has an empty text, the holes of all forms, and the rest; the holes of other forms are None
            table = np.fromiter(pieces, object, len(pieces)).reshape(-1, pattern.groups + 1)
            rest = table[-1, -1] if pieces else None
            elements = table[:-1] if rest else table
            if not len(elements):
                break
            line = self._add(kind[1], elements, line)
            position += len(window) - len(rest or "")
            size = min(2 * size, _LARGEST)

        form = form_at(text, position, self._known) if len(forms) < _FORMS else None
        if form and form.events[0][0] == kind[1]:
            forms.append(form)  # the parser reads this element next
        return position, line

    def _add(self, kind: str, table: NDArray[Any], line: int) -> int:
        """Add the records in a table that begins in this line. Return the line in which it ends."""
        n = len(table)
        samples = self._samples(kind, table, line)
        keys = np.empty((n, len(samples[0].keys)), dtype=object)
        marks = np.empty(n, np.bool_)
        breaks = np.empty(n, np.int64)
        before = np.empty(n, np.int64)
        for sample in samples:
            rows = sample.rows
            marks[rows] = sample.is_marked
            breaks[rows] = sample.form.breaks
            before[rows] = sample.form.breaks_before
            for column, key in zip(keys.T, sample.keys, strict=True):
                column[rows] = sample.filled(key)

        lines = line + np.cumsum(breaks) - breaks + before
        records = self._reader.records
        ids = keys.ravel().tolist()
        if kind == "edge":
            records.many_edges(ids, lines, _columns(samples, n), arcs=marks)
        else:
            records.many_nodes(ids, lines, _dictionaries(samples, n), groups=marks)
        return line + int(breaks.sum())

    def _samples(self, kind: str, table: NDArray[Any], line: int) -> list[_Sample]:
        """Show the forms in a table to the reader. Return its records in the order in which the forms first occur."""
        reader = self._reader
        records = reader.records
        samples = []
        first = 1
        for form in self._forms[kind]:
            rows = np.flatnonzero(table[:, first])  # a hole is never empty
            if len(rows):
                samples.append(_Sample(records.file, form, rows, table[:, first : first + form.holes]))
            first += form.holes

        # a reader remembers what it saw last
        for sample in sorted(samples, key=lambda sample: sample.rows[-1]):
            reader.records = sample
            for name, content in sample.form.events:
                if isinstance(content, str):
                    reader.end(name, content, line)
                else:
                    reader.start(name, content, line)
        reader.records = records
        return sorted(samples, key=lambda sample: sample.rows[0])


def _columns(samples: list[_Sample], n: int) -> dict[str, list[str | None]]:
    """Return the attributes of n records by their names."""
    columns: dict[str, NDArray[Any]] = {}
    for sample in samples:
        for name, entry in sample.data.items():
            columns.setdefault(name, np.empty(n, dtype=object))[sample.rows] = sample.filled(entry)
    return {name: column.tolist() for name, column in columns.items()}


def _dictionaries(samples: list[_Sample], n: int) -> list[Mapping[str, str]]:
    """Return the attributes of each of n records."""
    records = np.full(n, {})
    for sample in samples:
        if sample.data:
            of_sample: list[dict[str, str]] = [{} for _ in range(len(sample.rows))]
            for name, entry in sample.data.items():
                for record, value in zip(of_sample, sample.filled(entry).tolist(), strict=True):
                    record[name] = value
            records[sample.rows] = of_sample
    return list(records)
