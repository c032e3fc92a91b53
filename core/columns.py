"""Columns: how a model declares the results that it stores, and the quantities that are computed from them."""

from collections.abc import Callable, Collection, Iterable
from dataclasses import KW_ONLY, dataclass, field
from typing import Any, Literal, NamedTuple, Self, TypedDict, Unpack, get_args

lazy import pandas as pd

from .errors import InputError, quote_value
from .frame_types import AnySeries, BoolSeries, Frame

__all__ = [
    "Column",
    "ColumnOptions",
    "Duration",
    "Endings",
    "Quantity",
    "Worse",
    "choose_unused_column_names",
    "combine_properties",
]

Worse = Literal["lower", "higher", "neither"]
"""The values of a result that are worse for the honest parties."""


class Duration(NamedTuple):
    """The declaration of a time that is missing or too short if a run ends before it does.

    Parameters
    ----------
    waits, ended_waits
        The columns that count the waits of a run, and those of them that have ended. Without `ended_waits`, all that
        `waits` counts are unfinished. If some are, the mean of the time is only a lower bound.
    ends_with_agreement
        Whether readers take the time for one until agreement, although runs without agreement can have it, too.
    """

    waits: str = ""
    ended_waits: str = ""
    ends_with_agreement: bool = False


class Endings(NamedTuple):
    """The declaration of a column of texts that says why a run ended. A text can list several endings.

    Parameters
    ----------
    cut
        The endings of runs that a limit has stopped. Without this declaration, a run counts as cut if its termination
        is inconclusive at the step limit.
    out_of_events
        The one of them that stands for the limit of events.
    blocked
        The ending of runs in which honest parties wait forever.
    """

    cut: tuple[str, ...]
    out_of_events: str = ""
    blocked: str = ""


class ColumnOptions(TypedDict, total=False):
    """The optional declarations of a `Column`."""

    title: str
    worse: Worse
    duration: Duration
    endings: Endings
    is_agreed_value: bool
    is_count: bool
    is_magnitude: bool
    is_outcome: bool
    heading: str
    definition: str
    note: str
    kind_of_runs: str


@dataclass(frozen=True)
class Column:
    """A column of a frame: its dtype in pandas, its unit ("1" if it has none) and its meaning.

    The methods `of_text`, `of_money` and so on return columns with the usual dtypes and units. The further parameters
    tell figures and tables how to treat the column. Results folders do not store them.

    Parameters
    ----------
    can_be_bit
        Marks a final opinion, which is a yes or no in runs that have only the opinions 0 and 1.
    title
        The name in figures and tables, with the unit, as in "Median latency (rounds)".
    worse
        Whether "lower" or "higher" values are worse for the honest parties. Figures and tables without room for all
        attacks then show the worst one. "neither" is for a result that cannot rank attacks, such as a price, or a time
        that is missing if the attack succeeds.
    duration
        Marks a time that some runs may not see to its end, such as a latency.
    endings
        Marks the column that says why a run ended.
    is_agreed_value
        Marks the value on which the parties have agreed. Lists of runs show it next to the headline results.
    is_count
        Marks a count that is stored as a real number, because it is a mean or can be missing. Its intervals end at 0,
        as those of integers do.
    is_magnitude
        Marks a real number that is never negative, such as a distance or a price, so that its intervals end at 0. A
        built-in column needs this only in the unit "value", "utility" or "opinion".
    is_outcome
        Marks a truth value of the parties that a run decides, such as a vote. Plain frames have it as a number.
    heading
        The name in printed summaries, if the column's own name would mislead.
    definition
        The words that define the result in a caption. By default, these are the first clause of the meaning, and any
        further clause that begins with "0". A first word "whether" becomes "share of runs in which".
    note
        A sentence for the note of a table, if the title does not define the result.
    kind_of_runs
        For a truth value, the words that follow "share of runs" in a sentence, such as "that lost their quorum".
    """

    dtype: str
    unit: str
    meaning: str
    can_be_bit: bool = field(default=False, compare=False, repr=False)
    title: str = field(default="", compare=False, repr=False)
    _: KW_ONLY
    worse: Worse | None = field(default=None, compare=False, repr=False)
    duration: Duration | None = field(default=None, compare=False, repr=False)
    endings: Endings | None = field(default=None, compare=False, repr=False)
    is_agreed_value: bool = field(default=False, compare=False, repr=False)
    is_count: bool = field(default=False, compare=False, repr=False)
    is_magnitude: bool = field(default=False, compare=False, repr=False)
    is_outcome: bool = field(default=False, compare=False, repr=False)
    heading: str = field(default="", compare=False, repr=False)
    definition: str = field(default="", compare=False, repr=False)
    note: str = field(default="", compare=False, repr=False)
    kind_of_runs: str = field(default="", compare=False, repr=False)

    def __post_init__(self) -> None:
        if self.worse is not None and self.worse not in get_args(Worse):
            raise InputError(
                f"worse={quote_value(self.worse)} is no direction", "use 'lower', 'higher' or 'neither'"
            )

    @classmethod
    def of_text(cls, meaning: str, **declared: Unpack[ColumnOptions]) -> Self:
        """Return a column of texts."""
        return cls("str", "1", meaning, **declared)

    @classmethod
    def of_flag(cls, meaning: str, **declared: Unpack[ColumnOptions]) -> Self:
        """Return a column of truth values."""
        return cls("bool", "1", meaning, **declared)

    @classmethod
    def of_integer(cls, meaning: str, **declared: Unpack[ColumnOptions]) -> Self:
        """Return a column of integers without a unit, such as ids."""
        return cls("int64", "1", meaning, **declared)

    @classmethod
    def of_number(cls, meaning: str, **declared: Unpack[ColumnOptions]) -> Self:
        """Return a column of real numbers without a unit, such as shares."""
        return cls("float64", "1", meaning, **declared)

    @classmethod
    def of_parties(cls, meaning: str, **declared: Unpack[ColumnOptions]) -> Self:
        """Return a column of numbers of parties."""
        return cls("int64", "parties", meaning, **declared)

    @classmethod
    def of_messages(cls, meaning: str, **declared: Unpack[ColumnOptions]) -> Self:
        """Return a column of numbers of messages."""
        return cls("int64", "messages", meaning, **declared)

    @classmethod
    def of_deals(cls, meaning: str, **declared: Unpack[ColumnOptions]) -> Self:
        """Return a column of numbers of deals."""
        return cls("int64", "deals", meaning, **declared)

    @classmethod
    def of_rounds(cls, meaning: str, **declared: Unpack[ColumnOptions]) -> Self:
        """Return a column of times in rounds."""
        return cls("float64", "rounds", meaning, **declared)

    @classmethod
    def of_opinion(cls, meaning: str, **declared: Unpack[ColumnOptions]) -> Self:
        """Return a column of opinions, or of distances between them."""
        return cls("float64", "opinion", meaning, **declared)

    @classmethod
    def of_money(cls, meaning: str, **declared: Unpack[ColumnOptions]) -> Self:
        """Return a column of prices or payments."""
        return cls("float64", "money", meaning, **declared)

    @classmethod
    def of_value(cls, meaning: str, **declared: Unpack[ColumnOptions]) -> Self:
        """Return a column of values or gains, which are money in some models and utility in others."""
        return cls("float64", "value", meaning, **declared)

    @classmethod
    def of_utility(cls, meaning: str, **declared: Unpack[ColumnOptions]) -> Self:
        """Return a column of the utilities of negotiators."""
        return cls("float64", "utility", meaning, **declared)


class Quantity(NamedTuple):
    """A result that is computed from the columns of a run when these are read, so that old sweeps have it, too.

    A subject declares its quantities by name in `QUANTITIES`, in a file `quantities.py` of its folder. Each is offered
    for all runs that have the columns that it needs.

    Parameters
    ----------
    title
        The name in charts.
    needs
        The columns of the frame of runs that `of` reads.
    of
        Function that returns the value of each run in a frame.
    is_share
        Whether the values are true or false. Summaries then show the share of runs, and otherwise the mean. That
        is a fraction from 0 to 1, unless the quantity is a duration or a distance.
    properties
        The properties that hold if the quantity is true, the main one first. Their verdicts say which runs decided it.
    fails
        Function that marks further runs in which the quantity is surely false.
    is_awaited
        Whether the quantity can still grow after any step. A run that was cut then leaves it open, unless it had lost
        its quorum.
    tested
        Function that marks the runs in which the quantity could have become true.
    is_duration
        Whether the quantity is a time, which is missing if it has not ended.
    marks
        Further columns that identify the models for which the title is true.
    is_distance
        Whether the quantity is a distance, which is at least 0 and has no upper bound.
    meaning
        The definition that `accord show` and the reference give.
    total
        For a fraction, the column with its denominator. The fraction is a yes or no in a run whose total is 1.
    mean_title
        The name of the mean over runs, with its unit, if `title` does not suit it.
    is_within_limit
        Whether the quantity counts only what a run has achieved before its limit, so that a cut lowers it.
    counts_from_stabilisation
        Whether the quantity is a time that begins when the delays of the channel become bounded. `of` then returns the
        time since the start of the run.
    parameters
        The parameters of the model that `of` reads if the runs have them.
    yields_to_reporter
        Whether a user's reporter may have the same name. It then takes the place of the quantity.
    worse, definition, note, kind_of_runs
        The same declarations as those of a `Column`.

    See Also
    --------
    accord.analysis.statistics.endings.read_outcome : The values without the runs that did not decide the quantity.
    """

    title: str
    needs: tuple[str, ...]
    of: Callable[[Frame], AnySeries]
    is_share: bool = True
    properties: tuple[str, ...] = ()
    fails: Callable[[Frame], BoolSeries] | None = None
    is_awaited: bool = False
    tested: Callable[[Frame], BoolSeries] | None = None
    is_duration: bool = False
    marks: tuple[str, ...] = ()
    is_distance: bool = False
    meaning: str = ""
    total: str | None = None
    mean_title: str = ""
    is_within_limit: bool = False
    worse: Worse | None = None
    definition: str = ""
    note: str = ""
    kind_of_runs: str = ""
    counts_from_stabilisation: bool = False
    parameters: tuple[str, ...] = ()
    yields_to_reporter: bool = False

    @property
    def is_fraction(self) -> bool:
        """Whether all values lie between 0 and 1."""
        return not (self.is_duration or self.is_distance)

    def mark_yes_or_no(self, runs: pd.DataFrame) -> BoolSeries:
        """Mark the runs in which the quantity can only be 0 or 1."""
        if self.total is None:
            return pd.Series(self.is_share, index=runs.index)
        return ~(runs[self.total].astype("float64") > 1)  # a failed run has no total

    def fits_columns(self, columns: Collection[str]) -> bool:
        """Return whether the quantity should be offered for runs with these columns."""
        return all(name in columns for name in (*self.needs, *self.marks))


def combine_properties(title: str, *properties: str) -> Quantity:
    """Return the quantity that is true if some properties held."""
    return Quantity(
        title,
        properties,
        lambda runs: (runs[list(properties)] == "held").all(axis=1),
        properties=properties,
        meaning=f"whether these properties held: {', '.join(properties)}",
        worse="lower",
    )


def choose_unused_column_names(
    names: Iterable[Any], taken: Collection[str], ending: str, derived: Collection[str] = ()
) -> dict[Any, Any]:
    """Return a different column for each of a user's names. A name in `taken` gets the ending until it is free.

    All other names stay. A new name must also be free with each of the endings in `derived`.

    >>> choose_unused_column_names(["run", "run_reported", "age"], {"run"}, "_reported")
    {'run': 'run_reported_reported', 'run_reported': 'run_reported', 'age': 'age'}
    """
    column_by_name = {name: name for name in names}
    used_columns = {*taken, *column_by_name}
    clashing_names = [name for name in column_by_name if name in taken]
    suffixes = ("", *derived)  # for the column itself, and for the columns that are derived from it
    for name in clashing_names:
        column = name
        while any(f"{column}{suffix}" in used_columns for suffix in suffixes):
            column += ending
        column_by_name[name] = column
        used_columns.update(f"{column}{suffix}" for suffix in suffixes)
    return column_by_name
