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
from math import ceil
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

_YES_OR_NO: Final = frozenset(("", "0", "1", "true", "false", "yes", "no"))
_SAMPLE_ROWS: Final = 2000  # number of rows that give the evidence
_MAX_COLUMNS: Final = 12  # the ends are looked for only in so many first columns
_MIN_OVERLAP: Final = 0.25  # share of common names that makes two columns a rival of the first guess
_MAX_LOOP_SHARE: Final = 0.1  # largest share of rows in which two rival columns are equal
_DATE: Final = re.compile(
    r"\d{4}[-/]\d\d?[-/]\d\d?\b.*"  # 2024-03-31
    r"|\d\d?[./]\d\d?[./]\d{2,4}\b.*"  # 31.3.2024
    r"|\d\d?:\d\d\b.*"  # 12:30
)


def ends_of(columns: Columns, guess: tuple[int, int]) -> tuple[Ends, tuple[str, ...]]:
    """Return the columns with the ends of links, and notes. `guess` is what the first rows suggest.

    Raises InputError if the table has several readings, or the user names a column that does not exist.
    """
    if columns.asked.ends:
        return _find_named_ends(columns, guess), ()

    guessed_source, guessed_target = guess
    guessed_ends = guessed_source, (guessed_target,)
    has_usual_names = columns.header is not None and known_ends(columns.header) is not None
    # A comment such as "# edges from to" looks like a header with usual names, but its words are not above the ends.
    could_be_sentence = columns.is_in_comment and max(guess) > 1
    if columns.width == 2 or (has_usual_names and not could_be_sentence):
        return guessed_ends, ()

    evidence = _Evidence(columns)
    if has_usual_names:
        if _is_sentence(columns, evidence, guess):
            first_two_columns = 0, (1,)
            return first_two_columns, ()
        return guessed_ends, ()

    traders = find_traders(columns)
    if traders is None:
        return _infer_ends(columns, evidence, guess)
    # The header names the two sides of a trade, such as `buyer` and `seller`. The columns that the entries suggest are
    # used only if they give the same links. If the entries are ambiguous, `_infer_ends` raises an InputError.
    with suppress(InputError):
        (source, targets), notes = _infer_ends(columns, evidence, guess)
        if _have_same_links(columns, (source, *targets), traders):
            return (source, targets), notes
    left_trader, right_trader = traders
    return (left_trader, (right_trader,)), (f"{TRADERS_AS_ENDS} in {columns.called(traders)}",)


def _is_sentence(columns: Columns, evidence: "_Evidence", guess: tuple[int, int]) -> bool:
    """Return whether the header is a comment such as "edges from to", whose words do not name the columns."""
    if columns.name(0).lower() in ("edges", "links", "arcs"):
        return True
    if evidence.suggests_other_data(0):
        return False
    # It is also a comment if the first two columns look more like the ends of links than the guessed ones.
    return evidence.measure_overlap(0, 1) > max(evidence.measure_overlap(*guess), _MIN_OVERLAP)


def find_traders(columns: Columns) -> tuple[int, int] | None:
    """Return the columns with the two sides of a trade; None if there are none, or if they only say yes or no."""
    traders = find_trade_columns(columns.header or ())
    if traders is None:
        return None
    entries = {
        entry.lower() for column in traders for entry in texts(columns.table[column].iloc[:_SAMPLE_ROWS])
    }
    return None if entries <= _YES_OR_NO else traders


def _have_same_links(columns: Columns, ends: tuple[int, ...], traders: tuple[int, int]) -> bool:
    """Return whether `ends` are the columns of the traders, or two others with their codes, such as PER for Peru."""
    are_two_other_columns = len(ends) == 2 and set(ends).isdisjoint(traders)
    if not are_two_other_columns:
        return ends == traders
    rows = columns.table.iloc[:_SAMPLE_ROWS]
    codes = [code for column in ends for code in texts(rows[column])]
    names = [name for column in traders for name in texts(rows[column])]
    pairs = set(zip(codes, names, strict=True))
    is_one_to_one = len({*codes}) == len({*names}) == len(pairs)
    # If no trader occurs twice, any two columns could match by chance.
    return is_one_to_one and len(pairs) < len(names)


def _infer_ends(
    columns: Columns, evidence: "_Evidence", guess: tuple[int, int]
) -> tuple[Ends, tuple[str, ...]]:
    """Return the columns with the ends of links as the entries suggest them, and notes."""
    # First check whether each row has a node and a list of its neighbours.
    skips_first_column = guess == (1, 2)  # then this column may have the numbers of the rows
    ends_of_neighbour_lists = neighbours.columns_of(columns, has_index=skips_first_column)
    if ends_of_neighbour_lists is not None:
        return ends_of_neighbour_lists, ()
    (source, target), notes = _weigh_evidence(columns, evidence, guess)
    if (source, target) != guess:
        notes = (f"ends of links in {columns.called((source, target))}", *notes)
    return (source, (target,)), notes


def _find_named_ends(columns: Columns, guess: tuple[int, int]) -> Ends:
    """Return the columns that the user names. If only one end is named, the table must leave no choice."""
    asked = columns.asked
    targets = [*map(columns.find, asked.target or ())]
    source = None if asked.source is None else columns.find(asked.source)
    named_columns = targets if source is None else [*targets, source]
    if len({*named_columns}) < len(named_columns):
        raise InputError(f"{columns.file}: source and target name a column twice; name each column once")
    if source is not None and targets:
        return source, (*targets,)

    # The user has named only one end, so find the other one.
    candidates = [column for column in range(columns.width) if column not in named_columns]
    without_weights = [column for column in candidates if columns.name(column).lower() not in WEIGHTS]
    candidates = without_weights or candidates
    if not candidates:
        raise InputError(f"{columns.file}: target names all columns; leave out the column with the sources")

    guessed_source, guessed_target = guess
    guessed_end = guessed_source if source is None else guessed_target
    header_names_other_end = known_ends(columns.header or ()) is not None and guessed_end in candidates
    other_end = guessed_end if header_names_other_end else candidates[0]
    ends = (other_end, (*targets,)) if source is None else (source, (other_end,))
    if len(candidates) > 1 and not header_names_other_end:
        raise columns.doubt("only one end of the links is named", ends)
    return ends


class _Evidence:
    """The entries of some evenly spaced rows of a table.

    The *names* of a column are its distinct entries, without the `CODES` that stand for nobody, such as an empty cell.
    """

    def __init__(self, columns: Columns) -> None:
        self._columns = columns
        stride = ceil(len(columns.table) / _SAMPLE_ROWS)
        rows = columns.table.iloc[::stride]
        self.width = min(columns.width, _MAX_COLUMNS)
        self._entries = {column: texts(rows[column]).tolist() for column in range(self.width)}
        self._names = {column: {*entries} - CODES for column, entries in self._entries.items()}

    def names(self, column: int) -> set[str]:
        """Return the different entries of a column."""
        return self._names.get(column, set())

    def measure_overlap(self, one: int, other: int) -> float:
        """Return the number of names that two columns have in common, as a share of all their names."""
        common_names = self.names(one) & self.names(other)
        all_names = self.names(one) | self.names(other)
        return len(common_names) / max(len(all_names), 1)

    def measure_loop_share(self, one: int, other: int) -> float:
        """Return the share of rows with the same name in two columns. As links, they would join a node to itself."""
        pairs = zip(self._entries[one], self._entries[other], strict=True)
        return float(np.mean([first == second and first not in CODES for first, second in pairs]))

    def are_never_equal(self, one: int, other: int) -> bool:
        """Return whether two columns are never equal, although chance would make them equal in five rows."""
        counts, other_counts = Counter(self._entries[one]), Counter(self._entries[other])
        # This is the expected number of rows with equal names if one of the columns were shuffled.
        expected_equal_rows = (
            sum(counts[name] * other_counts[name] for name in self.names(one)) / counts.total()
        )
        return expected_equal_rows >= 5 and self.measure_loop_share(one, other) == 0

    def has_numbers(self, column: int) -> bool:
        """Return whether the first entries of a column are numbers."""
        return all(is_amount(entry) or entry in CODES for entry in self._entries.get(column, ())[:50])

    def looks_unlike_ids(self, column: int) -> bool:
        """Return whether a column has no numbers, or uses at most a third of their range. Ids have few gaps."""
        numbers = [number for number in map(number_in, self.names(column)) if number is not None]
        return not numbers or max(numbers) - min(numbers) >= 3 * len(numbers)

    def counts_rows(self, column: int) -> bool:
        """Return whether a column has the numbers of the rows."""
        return neighbours.counts_rows(self._columns.table[column])

    def name_suggests_other_data(self, column: int) -> bool:
        """Return whether the name of a column says that it has times, measured values or the ids of edges."""
        name = self._columns.name(column)
        return is_time(name) or is_measure(name) or (column == 0 and plain(name) in ("t", "edge"))

    def suggests_other_data(self, column: int) -> bool:
        """Return whether the name or the entries of a column suggest times or measured values."""
        entries = self._entries.get(column, [""])
        entries = entries[:: ceil(len(entries) / 200)]  # at most 200 of them
        if self.name_suggests_other_data(column) or all(map(_DATE.fullmatch, entries)):
            return True

        are_int64 = all(entry.isascii() and entry.isdecimal() and len(entry) < 19 for entry in entries)
        if not are_int64:  # numbers with a fractional part are measured values
            values = [number_in(entry) for entry in entries[:50]]
            if None in values:
                return False
            return any(value % 1 != 0 for value in values if value)

        numbers = np.array(entries, dtype=np.int64)
        steps = np.diff(numbers)
        # The readings of a clock never fall, and advance by multiples of a tick. The tick is the greatest common
        # divisor of the steps, and must be at least 5.
        is_clock = (steps >= 0).all() and np.gcd.reduce(steps, initial=0) >= 5
        are_years = numbers.min() >= 1800 and numbers.max() <= 2100
        return bool(is_clock or are_years)


def _weigh_evidence(
    columns: Columns, evidence: _Evidence, guess: tuple[int, int]
) -> tuple[tuple[int, int], tuple[str, ...]]:
    """Return the two columns that the evidence supports, and notes."""
    if max(guess) >= evidence.width:  # there is no evidence about columns so far to the right
        return guess, ()
    guess_overlap = evidence.measure_overlap(*guess)
    if guess == (1, 2) and plain(columns.name(0)) == "id" and evidence.measure_loop_share(0, 1) == 0:
        # The guess skips the column `id` as the number of a row, but it can also have the respondents of a survey.
        if names_friends(columns.name(1)) and evidence.measure_overlap(0, 1) > guess_overlap:
            return (0, 1), ()
        # The table is ambiguous if the first two columns share at least half of their names, and far more than the
        # guessed columns.
        if evidence.measure_overlap(0, 1) >= max(0.5, 3 * guess_overlap):
            raise _build_ambiguity_error(columns, (0, 1), guess)

    # Look for a pair of columns that shares more names than the guess. Suspects are the guessed columns that seem to
    # have times or measured values.
    suspects = [column for column in guess if evidence.suggests_other_data(column)]
    candidates = [column for column in range(evidence.width) if _could_have_ends(evidence, column, guess)]
    for pair in combinations(candidates, 2):
        verdict = None if pair == guess else _rate_rival(columns, evidence, guess, pair, suspects)
        if verdict == "doubtful":
            raise _build_ambiguity_error(columns, pair, guess)
        if verdict == "better":
            return pair, ()
        if verdict == "possible":
            note = f"the ends of links could also be in {columns.called(pair)}; source= and target= choose"
            return guess, (note,)

    # Without such a pair, the guess is still wrong if one of its columns has times or measured values.
    candidates = [column for column in candidates if column not in suspects]
    if not suspects or guess_overlap >= _MIN_OVERLAP or len(candidates) < 2:
        return guess, ()
    return _replace_suspect_guess(columns, evidence, guess, suspects, candidates), ()


def _replace_suspect_guess(
    columns: Columns, evidence: _Evidence, guess: tuple[int, int], suspects: list[int], candidates: list[int]
) -> tuple[int, int]:
    """Return the first two `candidates` in place of the guess if they are clearly the ends of the links.

    `suspects` are the guessed columns that seem to have times or measured values. If the evidence against the guess is
    weak, it stays. In the cases between, the table is ambiguous, and an InputError is raised.
    """
    pair = candidates[0], candidates[1]
    has_suspect_name = any(map(evidence.name_suggests_other_data, suspects))
    first_has_numbers, second_has_numbers = map(evidence.has_numbers, pair)

    is_only_alternative = len(candidates) == 2
    is_plausible = first_has_numbers == second_has_numbers or is_measure(columns.name(suspects[0]))
    if has_suspect_name and is_only_alternative and is_plausible:
        return pair

    has_words = not first_has_numbers and not second_has_numbers
    if has_suspect_name or (has_words and evidence.measure_overlap(*guess) == 0):
        raise _build_ambiguity_error(columns, pair, guess)
    return guess


def _could_have_ends(evidence: _Evidence, column: int, guess: tuple[int, int]) -> bool:
    """Return whether a column has names, and neither its header nor its entries show another meaning."""
    if not evidence.names(column) or evidence.name_suggests_other_data(column):
        return False
    return column in guess or not evidence.counts_rows(column)


def _rate_rival(
    columns: Columns, evidence: _Evidence, guess: tuple[int, int], pair: tuple[int, int], suspects: list[int]
) -> str | None:
    """Return how a `pair` of columns compares with the guess as the ends of the links.

    A "better" pair replaces the guess. A "doubtful" one makes the table ambiguous, so that the user must choose. A
    "possible" one only gets a note. None means that the pair is no rival. `suspects` are the guessed columns that seem
    to have times or measured values.
    """
    guess_overlap = evidence.measure_overlap(*guess)
    overlap = evidence.measure_overlap(*pair)
    # A rival must share clearly more names than the guess.
    if overlap <= 1.5 * guess_overlap:
        return None

    # First look at the guessed columns that the pair would replace. Their header or their kind can settle the question.
    dropped = [column for column in guess if column not in pair]
    dropped_without_suspicion = [column for column in dropped if column not in suspects]
    has_words = not any(map(evidence.has_numbers, pair))
    left, right = pair
    is_adjacent = right == left + 1
    if all(map(evidence.name_suggests_other_data, dropped)):
        return "better"
    if has_words and all(map(evidence.has_numbers, dropped_without_suspicion)):
        # Words beat numbers, except in a row such as "1 2 red blue", where they may only describe the two ends.
        is_clear = len(dropped) == 1 or (guess_overlap == 0 and bool(suspects))
        return "better" if is_clear else None

    # Otherwise the pair itself must look like links: many shared names, and few rows that link a node to itself.
    avoids_loops = evidence.are_never_equal(*pair)
    is_convincing = avoids_loops or overlap >= 3 * guess_overlap
    if overlap < _MIN_OVERLAP or evidence.measure_loop_share(*pair) > _MAX_LOOP_SHARE or not is_convincing:
        return None
    # Two adjacent columns win if each guessed column that they replace seems to have other data or row numbers.
    drops_only_indices = avoids_loops and all(map(evidence.counts_rows, dropped_without_suspicion))
    if is_adjacent and (not dropped_without_suspicion or drops_only_indices):
        return "better"

    # From here on, the pair can only cast doubt on the guess. For this, it must keep one of the guessed columns.
    has_sign_of_links = is_adjacent or has_words or avoids_loops
    if len(dropped) > 1 or not has_sign_of_links:
        return None
    if avoids_loops:
        return "doubtful"

    # The remaining evidence is weak. It counts only if the guess shares no names, and the pair has no loops.
    if guess_overlap > 0 or evidence.measure_loop_share(*pair) > 0:
        return None
    have_several_common_names = len(evidence.names(left) & evidence.names(right)) > 1
    if has_words or (have_several_common_names and evidence.looks_unlike_ids(dropped[0])):
        return "doubtful"
    return "possible" if is_adjacent and have_several_common_names else None


def _build_ambiguity_error(columns: Columns, rival: tuple[int, int], guess: tuple[int, int]) -> InputError:
    reason = f"the ends of the links could be in ({columns.called(rival)}) or in ({columns.called(guess)})"
    readings = [(source, [target]) for source, target in (rival, guess)]
    return columns.doubt(reason, *readings)
