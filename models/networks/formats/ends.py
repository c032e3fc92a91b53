"""Choose the columns of a table that have the ends of links.

The user's `source` and `target` come first, and then usual names such as `from` and `to`, or `buyer` and `seller`.

Otherwise, the first guess is the first two columns. The entries can show that it is wrong: the two ends of links
usually share their names, and a row rarely has the same name twice. A network with two modes shares no names, so
this alone is no reason for doubt.
"""

import re
from collections import Counter
from contextlib import suppress
from itertools import combinations
from typing import Final

import numpy as np

from ....core.errors import InputError
from ...spreadsheets.decimals import is_amount, number_in
from . import neighbours
from .columns import Columns, texts
from .edges import WEIGHTS
from .header import find_trade_columns, is_measure, is_time, known_ends, names_friends, plain
from .nominations import CODES

__all__ = ["TRADERS_AS_ENDS", "Ends", "ends_of", "find_traders"]

Ends = tuple[int, tuple[int, ...]]
"""The column with the sources, and the columns with the targets."""

TRADERS_AS_ENDS: Final = "links join the trading partners"
"""The beginning of the note that names such as `buyer` and `seller` have overruled the guess."""

_FLAGS: Final = frozenset(("", "0", "1", "true", "false", "yes", "no"))
_ROWS: Final = 2000  # number of rows that give the evidence
_COLUMNS: Final = 12  # number of columns in which the ends can be
_SHARED: Final = 0.25  # share of common names that makes two columns a rival of the first guess
_LOOPS: Final = 0.1  # largest share of rows in which two rival columns are equal
_DATE: Final = re.compile(r"\d{4}[-/]\d\d?[-/]\d\d?\b.*|\d\d?[./]\d\d?[./]\d{2,4}\b.*|\d\d?:\d\d\b.*")


def ends_of(columns: Columns, guess: tuple[int, int]) -> tuple[Ends, tuple[str, ...]]:
    """Return the columns with the ends of links, and notes. `guess` is what the first rows suggest.

    Raises InputError if the table has several readings, or the user names a column that does not exist.
    """
    if columns.asked.ends:
        return _find_named_ends(columns, guess), ()

    is_named = columns.header is not None and known_ends(columns.header) is not None
    could_be_sentence = columns.is_in_comment and max(guess) > 1
    if columns.width == 2 or (is_named and not could_be_sentence):
        return (guess[0], guess[1:]), ()

    evidence = _Evidence(columns)
    if is_named:
        if _is_sentence(columns, evidence, guess):
            return (0, (1,)), ()
        return (guess[0], guess[1:]), ()

    traders = find_traders(columns)
    if traders is None:
        return _infer_ends(columns, evidence, guess)
    with suppress(InputError):  # the names decide if the entries have several readings
        (source, targets), notes = _infer_ends(columns, evidence, guess)
        if _have_same_links(columns, (source, *targets), traders):
            return (source, targets), notes
    return (traders[0], traders[1:]), (f"{TRADERS_AS_ENDS} in {columns.called(traders)}",)


def _is_sentence(columns: Columns, evidence: "_Evidence", guess: tuple[int, int]) -> bool:
    """Return whether the header is a comment such as "edges from to", whose words do not name the columns."""
    if columns.name(0).lower() in ("edges", "links", "arcs"):
        return True
    return not evidence.is_other(0) and evidence.shared(0, 1) > max(evidence.shared(*guess), _SHARED)


def find_traders(columns: Columns) -> tuple[int, int] | None:
    """Return the columns with the two sides of a trade; None if there are none, or if they only say yes or no."""
    traders = find_trade_columns(columns.header or ())
    if traders is None:
        return None
    entries = {entry.lower() for place in traders for entry in texts(columns.table[place].iloc[:_ROWS])}
    return None if entries <= _FLAGS else traders


def _have_same_links(columns: Columns, ends: tuple[int, ...], traders: tuple[int, int]) -> bool:
    """Return whether `ends` are the columns of the traders, or two others with their codes, such as PER for Peru."""
    if len(ends) != 2 or {*ends} & {*traders}:
        return ends == traders
    rows = columns.table.iloc[:_ROWS]
    codes = [code for place in ends for code in texts(rows[place])]
    names = [name for place in traders for name in texts(rows[place])]
    pairs = set(zip(codes, names, strict=True))
    # if no trader occurs twice, any two columns could match by chance
    return len({*codes}) == len({*names}) == len(pairs) < len(names)


def _infer_ends(
    columns: Columns, evidence: "_Evidence", guess: tuple[int, int]
) -> tuple[Ends, tuple[str, ...]]:
    """Return the columns with the ends of links as the entries suggest them, and notes."""
    lists = neighbours.columns_of(columns, has_index=guess == (1, 2))
    if lists is not None:
        return lists, ()
    (source, target), notes = _weigh_evidence(columns, evidence, guess)
    if (source, target) != guess:
        notes = (f"ends of links in {columns.called((source, target))}", *notes)
    return (source, (target,)), notes


def _find_named_ends(columns: Columns, guess: tuple[int, int]) -> Ends:
    """Return the columns that the user names. If only one end is named, the table must leave no choice."""
    asked = columns.asked
    targets = [*map(columns.find, asked.target or ())]
    source = None if asked.source is None else columns.find(asked.source)
    named = targets if source is None else [*targets, source]
    if len({*named}) < len(named):
        raise InputError(f"{columns.file}: source and target name a column twice; name each column once")
    if source is not None and targets:
        return source, (*targets,)

    free = [column for column in range(columns.width) if column not in named]
    without_weights = [column for column in free if columns.name(column).lower() not in WEIGHTS]
    free = without_weights or free
    if not free:
        raise InputError(f"{columns.file}: target names all columns; leave out the column with the sources")

    usual = guess[0] if source is None else guess[1]
    is_named = columns.header is not None and known_ends(columns.header) is not None and usual in free
    other = usual if is_named else free[0]
    ends = (other, (*targets,)) if source is None else (source, (other,))
    if len(free) > 1 and not is_named:
        raise columns.doubt("only one end of the links is named", ends)
    return ends


class _Evidence:
    """The entries of some rows from all parts of a table."""

    def __init__(self, columns: Columns) -> None:
        self._columns = columns
        rows = columns.table.iloc[:: -(-len(columns.table) // _ROWS)]
        self.width = min(columns.width, _COLUMNS)
        self._entries = {place: texts(rows[place]).tolist() for place in range(self.width)}
        self._names = {place: {*entries} - CODES for place, entries in self._entries.items()}

    def names(self, column: int) -> set[str]:
        """Return the different entries of a column."""
        return self._names.get(column, set())

    def shared(self, one: int, other: int) -> float:
        """Return the share of the names in two columns that both columns have."""
        return len(self.names(one) & self.names(other)) / max(len(self.names(one) | self.names(other)), 1)

    def loops(self, one: int, other: int) -> float:
        """Return the share of rows with the same entry in two columns."""
        pairs = zip(self._entries[one], self._entries[other], strict=True)
        return float(np.mean([first == second and first not in CODES for first, second in pairs]))

    def avoid_loops(self, one: int, other: int) -> bool:
        """Return whether two columns are never equal, although chance would make them equal in five rows."""
        first, second = Counter(self._entries[one]), Counter(self._entries[other])
        expected = sum(first[name] * second[name] for name in self.names(one)) / first.total()
        return expected >= 5 and not self.loops(one, other)

    def has_numbers(self, column: int) -> bool:
        """Return whether the first entries of a column are numbers."""
        return all(is_amount(entry) or entry in CODES for entry in self._entries.get(column, ())[:50])

    def is_spread(self, column: int) -> bool:
        """Return whether a column has no numbers, or numbers with large gaps. The ids of nodes have few gaps."""
        numbers = [number for number in map(number_in, self.names(column)) if number is not None]
        return not numbers or max(numbers) - min(numbers) >= 3 * len(numbers)

    def counts_rows(self, column: int) -> bool:
        """Return whether a column has the numbers of the rows."""
        return neighbours.counts_rows(self._columns.table[column])

    def is_named_other(self, column: int) -> bool:
        """Return whether the name of a column says that it has times, measured values or the ids of edges."""
        name = self._columns.name(column)
        return is_time(name) or is_measure(name) or (column == 0 and plain(name) in ("t", "edge"))

    def is_other(self, column: int) -> bool:
        """Return whether the name or the entries of a column suggest times or measured values."""
        entries = self._entries.get(column, [""])
        entries = entries[:: -(-len(entries) // 200)]
        if self.is_named_other(column) or all(map(_DATE.fullmatch, entries)):
            return True
        if not all(entry.isascii() and entry.isdecimal() and len(entry) < 19 for entry in entries):
            values = [number_in(entry) for entry in entries[:50]]
            if None in values:
                return False
            return any(value % 1 for value in values if value)

        numbers = np.array(entries, dtype=np.int64)
        steps = np.diff(numbers)
        is_clock = (steps >= 0).all() and np.gcd.reduce(steps, initial=0) >= 5
        are_years = numbers.min() >= 1800 and numbers.max() <= 2100
        return bool(is_clock or are_years)


def _weigh_evidence(
    columns: Columns, evidence: _Evidence, guess: tuple[int, int]
) -> tuple[tuple[int, int], tuple[str, ...]]:
    """Return the two columns that the evidence supports, and notes."""
    if max(guess) >= evidence.width:
        return guess, ()
    shared_by_guess = evidence.shared(*guess)
    if guess == (1, 2) and plain(columns.name(0)) == "id" and not evidence.loops(0, 1):
        # the id can be that of a respondent
        if names_friends(columns.name(1)) and evidence.shared(0, 1) > shared_by_guess:
            return (0, 1), ()
        if evidence.shared(0, 1) >= max(0.5, 3 * shared_by_guess):
            raise _doubt(columns, (0, 1), guess)

    # Look for a pair of columns that shares more names than the guess.
    suspects = [column for column in guess if evidence.is_other(column)]
    free = [column for column in range(evidence.width) if _could_have_ends(evidence, column, guess)]
    for pair in combinations(free, 2):
        verdict = None if pair == guess else _rival(columns, evidence, guess, pair, suspects)
        if verdict == "doubtful":
            raise _doubt(columns, pair, guess)
        if verdict == "better":
            return pair, ()
        if verdict == "possible":
            note = f"the ends of links could also be in {columns.called(pair)}; source= and target= choose"
            return guess, (note,)

    # Without such a pair, the guess is still wrong if one of its columns has times or measured values.
    free = [column for column in free if column not in suspects]
    if not suspects or shared_by_guess >= _SHARED or len(free) < 2:
        return guess, ()
    pair = free[0], free[1]
    is_named = any(map(evidence.is_named_other, suspects))
    kinds = {*map(evidence.has_numbers, pair)}
    if is_named and len(free) == 2 and (len(kinds) == 1 or is_measure(columns.name(suspects[0]))):
        return pair, ()
    if is_named or (kinds == {False} and not shared_by_guess):
        raise _doubt(columns, pair, guess)
    return guess, ()


def _could_have_ends(evidence: _Evidence, column: int, guess: tuple[int, int]) -> bool:
    """Return whether a column has names, and neither its header nor its entries show another meaning."""
    if not evidence.names(column) or evidence.is_named_other(column):
        return False
    return column in guess or not evidence.counts_rows(column)


def _rival(
    columns: Columns, evidence: _Evidence, guess: tuple[int, int], pair: tuple[int, int], suspects: list[int]
) -> str | None:
    """Return whether two columns are "better" than the guess, "doubtful" or "possible"; None if they are not."""
    shared_by_guess = evidence.shared(*guess)
    shared = evidence.shared(*pair)
    if shared <= 1.5 * shared_by_guess:
        return None

    dropped = [column for column in guess if column not in pair]
    unsuspected = [column for column in dropped if column not in suspects]
    has_words = not any(map(evidence.has_numbers, pair))
    is_adjacent = pair[1] == pair[0] + 1
    if all(map(evidence.is_named_other, dropped)):
        return "better"
    if has_words and all(map(evidence.has_numbers, unsuspected)):
        # in "1 2 red blue", the words can describe the two ends
        is_plain = len(dropped) == 1 or (not shared_by_guess and bool(suspects))
        return "better" if is_plain else None

    is_strong = evidence.avoid_loops(*pair)
    is_convincing = is_strong or shared >= 3 * shared_by_guess
    if shared < _SHARED or evidence.loops(*pair) > _LOOPS or not is_convincing:
        return None
    drops_only_indices = is_strong and all(map(evidence.counts_rows, unsuspected))
    if is_adjacent and (not unsuspected or drops_only_indices):
        return "better"
    if len(dropped) > 1 or not (is_adjacent or has_words or is_strong):
        return None
    if is_strong:
        return "doubtful"

    if shared_by_guess or evidence.loops(*pair):
        return None
    share_several = len(evidence.names(pair[0]) & evidence.names(pair[1])) > 1
    if has_words or (share_several and evidence.is_spread(dropped[0])):
        return "doubtful"
    return "possible" if is_adjacent and share_several else None


def _doubt(columns: Columns, *pairs: tuple[int, int]) -> InputError:
    one, other = map(columns.called, pairs[:2])
    reason = f"the ends of the links could be in ({one}) or in ({other})"
    return columns.doubt(reason, *((source, [target]) for source, target in pairs))
