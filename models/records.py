"""Records: the results that a model writes for each run. Measures and figures use these results."""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from enum import StrEnum
from shlex import quote
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ..core.columns import Column  # the pickles of versions up to 0.14.0 also look for it here
from ..core.errors import InputError, UnknownNameError, quote_value

__all__ = [
    "CALLS_COLUMN",
    "COUNTERS_COLUMN",
    "EVENTS_COLUMN",
    "HONEST_MEAN_PREFIX",
    "OBSERVERS_COLUMN",
    "PARTY_POSITION",
    "SOLVED_FOR_REST",
    "SOURCES_COLUMN",
    "TRAITOR_NODES",
    "TURNOVER_COLUMN",
    "Detail",
    "Record",
    "RunColumns",
    "by_column",
    "find_price_column",
    "format_party_names",
    "has_traitors",
    "list_entry_names",
    "parse_details",
    "rows_to_step_columns",
]

CALLS_COLUMN = "_calls_of_accord"
"""The hidden column with the settings of a society's calls of `spread` and `bargain`, if it has made any."""
COUNTERS_COLUMN = "_counters_of_accord"
"""The hidden column with the columns of each `Counter` that a Mesa model has reported in a row, as JSON."""
EVENTS_COLUMN = "_events_of_accord"
"""The hidden column with the time at which a run ended, if it has collected data in events. Older folders have 1."""
HONEST_MEAN_PREFIX = "_honest_of_accord_"
"""The beginning of the hidden columns that frames show as `honest_NAME`."""
OBSERVERS_COLUMN = "_observers_of_accord"
"""The hidden column with the number of agents without a node that a society has created, if there were any."""
SOURCES_COLUMN = "_sources_of_accord"
"""The hidden column with the model reporters of each source of data, as JSON, if a Mesa model has several sources."""
TURNOVER_COLUMN = "_turnover_of_accord"
"""The hidden column with the number of times that an agent has joined or left a society, if any has."""

_NAME_WITHOUT_QUOTING = re.compile(r"[^\s'\";\\]+")  # no blank, quotation mark, semicolon or backslash


class Detail(StrEnum):
    """Data that a run records in addition to its row in the frame `runs`."""

    STEPS = "steps"  # one row for each step
    PARTIES = "parties"  # one row for each party, at the last step and in some models also at the first
    TRAJECTORIES = "trajectories"  # one row for each party and step; some models record only the last step
    OPERATIONS = "operations"  # one row for each command of a client; only models with servers
    LEADERS = "leaders"  # one row for each new leader; only models whose servers elect leaders
    EVIDENCE = "evidence"  # one row for each convicted party; only models whose parties sign their entries
    DEALS = "deals"  # one row for each deal; only models with deals
    OFFERS = "offers"  # one row for each offer, answer, bid or ask; only negotiations and markets
    ACCUSATIONS = "accusations"  # one row for each accusation and listener; only markets
    TABLES = "tables"  # the tables of the DataCollector; only Mesa models


def parse_details(record: Iterable[str]) -> frozenset[Detail]:
    """Return the details that `record` names: one name or several. Raise InputError if a name is unknown."""
    if not isinstance(record, Iterable):
        raise InputError(
            f"record={quote_value(record)} must be a list of names from {', '.join(Detail)}, such as record=('steps',)"
        )
    is_single_name = isinstance(record, str) and record != ""  # an empty text names nothing
    names: Iterable[Any] = [record] if is_single_name else record
    return frozenset(map(_parse_detail, names))


def _parse_detail(name: str) -> Detail:
    if name == "agents":
        raise InputError("record='agents': the table of agents is called parties", "use record=('parties',)")
    try:
        return Detail(name)
    except ValueError:
        raise UnknownNameError("detail to record", name, map(str, Detail)) from None


PARTY_POSITION = Column.of_integer(
    "position of the party among the nodes, from 0; to merge with your own ids, use label"
)
SOLVED_FOR_REST = Column.of_flag(
    "whether the default step limit would have cut the run, so that it was solved for its state of rest; its numbers "
    "of steps and messages are then lower bounds",
    title="Solved for the state of rest",
    worse="neither",
    kind_of_runs="that were solved for their state of rest",
)

TRAITOR_NODES = Column(
    "string",
    "1",
    "names of the traitors, or their node ids if the parties have no names; empty without traitors",
)


@dataclass(frozen=True)
class Record:
    """The results of one run.

    Parameters
    ----------
    run
        The run's row: the value of each column, by name.
    steps
        The columns of the frame `steps`, by name, with one entry for each step. Empty if steps were not recorded.
    parties
        The columns of the frame `parties`, by name, with one entry for each party and recorded step. Empty if parties
        were not recorded.
    frames
        The columns of each other recorded frame, by frame and name. The model declares them in `frame_outcomes`.
    cautions
        The cautions that arose during the run. A sweep stores them with it.
    hidden, hidden_steps
        Further values of the run's row, and further columns of its steps. A sweep stores them, and derives columns
        from them when its frames are read.
    """

    run: Mapping[str, Any]
    steps: Mapping[str, NDArray[Any]] = field(default_factory=dict)
    parties: Mapping[str, NDArray[Any]] = field(default_factory=dict)
    frames: Mapping[str, Mapping[str, NDArray[Any]]] = field(default_factory=dict)
    cautions: tuple[str, ...] = ()
    hidden: Mapping[str, Any] = field(default_factory=dict, repr=False)
    hidden_steps: Mapping[str, NDArray[Any]] = field(default_factory=dict, repr=False)

    def __eq__(self, other: object) -> bool:
        """Return whether all values are exactly equal. NaN equals NaN."""
        if not isinstance(other, Record):
            return NotImplemented
        frames = self._collect_frames()
        other_frames = other._collect_frames()
        if frames.keys() != other_frames.keys():
            return False
        return all(_have_equal_columns(frames[name], other_frames[name]) for name in frames)

    __hash__ = None  # type: ignore[assignment]  # it contains arrays, which have no hash

    def _collect_frames(self) -> dict[str, Mapping[str, Any]]:
        """Return all stored values, by frame and column."""
        return {
            "run": {**self.run, **self.hidden},
            "steps": {**self.steps, **self.hidden_steps},
            "parties": self.parties,
            **self.frames,
        }


@dataclass(frozen=True)
class RunColumns:
    """The results of several runs with equally many steps, by column.

    Parameters
    ----------
    runs
        The columns of the frame `runs`, by name, with one entry for each run. Entries are Python's own numbers,
        booleans, texts or None.
    steps
        The columns of the frame `steps`, by name, as numbers, (runs, steps). Empty if steps were not recorded.
    hidden
        The hidden values of the records, in the same form as `runs`.
    """

    runs: Mapping[str, list[Any]]
    steps: Mapping[str, NDArray[Any]]
    hidden: Mapping[str, list[Any]] = field(default_factory=dict, repr=False)

    def records(self) -> list[Record]:
        """Return the record of each run."""
        records = []
        for index, values in enumerate(zip(*self.runs.values(), strict=True)):
            run = dict(zip(self.runs, values, strict=True))
            steps = {name: column[index] for name, column in self.steps.items()}
            hidden = {name: column[index] for name, column in self.hidden.items()}
            records.append(Record(run, steps, hidden=hidden))
        return records


def _have_equal_columns(first: Mapping[str, Any], second: Mapping[str, Any]) -> bool:
    return first.keys() == second.keys() and all(_are_equal(first[name], second[name]) for name in first)


def _are_equal(first: Any, second: Any) -> bool:
    """Return whether two values or arrays are exactly equal. NaN equals NaN."""
    first, second = np.asarray(first), np.asarray(second)
    are_floats = first.dtype.kind == "f" and second.dtype.kind == "f"  # numpy cannot look for NaN in texts
    return bool(np.array_equal(first, second, equal_nan=are_floats))


def by_column(rows: Sequence[Sequence[Any]], declared: Mapping[str, Column]) -> dict[str, NDArray[Any]]:
    """Return the columns of rows that have one value for each declared column, in the same order."""
    columns = {}
    for index, (name, column) in enumerate(declared.items()):
        dtype = object if column.dtype == "str" else column.dtype
        columns[name] = np.array([row[index] for row in rows], dtype=dtype)
    return columns


def rows_to_step_columns(
    rows: Sequence[Sequence[Any]], declared: Mapping[str, Column]
) -> dict[str, NDArray[Any]]:
    """Return the columns of the frame `steps`, given one such row for each step from 0."""
    return {"step": np.arange(len(rows)), **by_column(rows, declared)}


def find_price_column(columns: Iterable[Any]) -> tuple[str, ...]:
    """Return the column with the price of a negotiation. The result is empty unless one issue is clearly the price.

    >>> find_price_column(["issue_lease", "issue_rent in euros"]), find_price_column(["issue_rent", "issue_price"])
    (('issue_rent in euros',), ('issue_price',))
    """
    # A negotiation records each issue in a column named issue_NAME.
    price_columns = tuple(
        name
        for name in map(str, columns)
        if re.match(r"issue_(price|rent|salary|wage|euros per unit)\b", name, re.I)
    )
    if "issue_price" in price_columns:
        return ("issue_price",)
    return price_columns if len(price_columns) == 1 else ()


def format_party_names(nodes: Iterable[int], labels: Sequence[str] | Mapping[int, str] | None) -> str:
    """Return some parties as a text for a frame: their names, or their node ids if they have no names.

    Spaces separate the names. A name that contains a space has quotes, so that ``shlex.split`` returns the names.

    >>> format_party_names([0, 2], None), format_party_names([0, 2], ["Mr Hi", "Ann", "Müller"])
    ('0 2', "'Mr Hi' Müller")
    """
    if labels is None:
        return " ".join(map(str, nodes))
    names = [labels[node] for node in nodes]
    return " ".join(name if _NAME_WITHOUT_QUOTING.fullmatch(name) else quote(name) for name in names)


def has_traitors(runs: Any) -> bool:
    """Return whether some run in a frame of runs has traitors."""
    return "traitor_nodes" in runs.columns and any(runs["traitor_nodes"].dropna())  # "" means no traitors


def list_entry_names(runs: Any, factor: str) -> set[str]:
    """Return the levels of a factor without their parameters, as "ring" for "ring(n=5)"; none if it was not set."""
    if factor not in runs.columns:
        return set()
    return {str(level).partition("(")[0] for level in runs[factor].unique()}
