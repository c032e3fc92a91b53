"""Arrange a summary so that it fits one float.

Each setting first gets a row. If this is too large, the table becomes a grid, with a column for each level of one
factor and a panel for each result. Then it loses results that the user has not named, and then shows only the worst of
the standard attacks. If nothing fits, the arrangement with the fewest parts is divided.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

import pandas as pd

from ....core.frame_types import IntSeries, TextSeries
from ....experiments.frames.gain_changes import list_changes
from ....experiments.frames.populations import list_gains
from ....experiments.result import Result
from ...labels import number
from ...runs.frames import number_groups
from ...runs.traitor_effects import list_main_changes
from ...statistics.cells import Cell, RunCount
from ...statistics.missing_values import find_missing_event
from ...statistics.pairs import list_varied_factors
from ...statistics.worst_attacks import find_worst_end, find_worst_rows, list_mergeable_attacks
from ...vocabulary.title import lower_first_word
from ..column_words import write_headings, write_levels
from ..grids import rank_grid_factors, spread_cells
from .content import Column, Table, build_text_column
from .entries import build_entries, count_endings
from .layout import MAX_ROWS, divide_table, fits_one_float
from .proper_names import spell_classes

__all__ = [
    "Arrangement",
    "Means",
    "arrange_means",
    "choose_arrangement",
    "label_means",
    "select_main_results",
]

# stands for a caption and a note of the greatest length, until the content is known
_BLANK_TABLE = Table([], [], caption="letters " * 18, notes=["letter " * 85])


class Means(NamedTuple):
    """A summary with the words for its factors and results. All mappings have the names of these as their keys."""

    result: Result
    rows: pd.DataFrame  # from `word_summary`
    levels: pd.DataFrame  # a column for each factor that has several levels in the rows
    texts: pd.DataFrame  # the same in words
    columns: Mapping[str, str]  # of the results in `rows`
    headings: Mapping[str, str]
    totals: IntSeries  # the number of runs of each row, including the failed ones
    missing_events: Mapping[str, str]  # what the runs without a value lack; empty if this needs no count
    # by result and attacks, because many arrangements are tried
    known_entries: dict[tuple[str, ...], list[Cell]]

    def count_uniform_gap(self, name: str) -> int:
        """Return the number of runs without a result if it is the same in all of several rows, and otherwise 0."""
        counts = self.rows.filter([f"{self.columns[name]}_missing"]).to_numpy()
        is_uniform = counts.size > 1 and counts.min() == counts.max()
        return int(counts.max()) if is_uniform and self.missing_events[name] else 0


class Arrangement(NamedTuple):
    """The results that a table shows, the factor of its columns, and the factors of which it shows the worst level."""

    names: Sequence[str]
    across: str | None = None
    attacks: Sequence[str] = ()


def label_means(result: Result, rows: pd.DataFrame, names: Sequence[str], across: str | None) -> Means:
    """Return the rows of `word_summary`, prepared for any arrangement."""
    rows = rows.reset_index(drop=True)
    factors = {factor: rows.attrs["factor_titles"][factor] for factor in list_varied_factors(result)}
    columns = dict(zip(names, rows.attrs["result_titles"], strict=True))
    by_column = write_headings(rows, [*factors.values(), *columns.values()])
    headings = {name: by_column[column] for name, column in (factors | columns).items()}
    if "against" in rows.attrs:
        for name in set(names) - set(list_changes(result.runs)):
            headings[name] = f"Difference in {lower_first_word(headings[name])}"

    levels = pd.DataFrame(index=rows.index)
    texts = pd.DataFrame(index=rows.index)
    for factor, column in factors.items():
        if rows[column].nunique(dropna=False) > 1 or factor == across:
            levels[factor] = rows[column]
            texts[factor] = _write_levels(rows[column], rows.attrs["levels"][column])

    gains = list_gains(result.runs)  # a group without members has no gain, which needs no count
    events = {name: "" if name in gains else find_missing_event(result.runs, name) for name in names}
    totals = rows.filter(["runs", "failed"]).sum(axis=1)
    # pandas copies the attributes in each operation, so only those stay that the note reads
    rows.attrs = {
        key: rows.attrs[key] for key in rows.attrs.keys() & {"against", "versus", "padding", "padded"}
    }
    return Means(result, rows, levels, texts, columns, headings, totals, events, known_entries={})


def _write_levels(levels: TextSeries, words: Mapping[str, str]) -> list[str]:
    """Return the texts of a factor's levels. They are rounded only if different levels remain different."""
    texts = write_levels(levels, [number(level) or "None" for level in levels], words)
    if len(set(texts)) < levels.nunique(dropna=False):
        return [repr(level) for level in levels]
    return spell_classes(texts)


def choose_arrangement(
    means: Means, wanted: Arrangement, cautions: Sequence[str], *, are_named: bool, wide: bool
) -> Arrangement:
    """Return the first arrangement that fits. It has all results if they `are_named`."""
    blank = _BLANK_TABLE._replace(cautions=cautions)
    candidates = list(_generate_arrangements(means, wanted, are_named))
    for candidate in candidates:
        if fits_one_float(arrange_means(means, candidate, blank), wide=wide):
            return candidate

    fewest = min(len(candidate.names) for candidate in candidates)
    smallest = [candidate for candidate in candidates if len(candidate.names) == fewest]
    if wanted.across is not None:  # its transposes
        smallest += [
            candidate._replace(across=factor)
            for candidate in smallest
            for factor in _list_grid_factors(means, candidate.attacks)
        ]

    def count_parts(candidate: Arrangement) -> list[int]:
        """Count them with the longest note, and then with none, because the real one can be short."""
        table = arrange_means(means, candidate, blank)
        return [len(divide_table(version, wide=wide)) for version in (table, table._replace(notes=()))]

    return min(smallest, key=count_parts)


def _generate_arrangements(means: Means, wanted: Arrangement, are_named: bool) -> Iterator[Arrangement]:
    runs = means.result.runs
    choices: list[tuple[Sequence[str], Sequence[str]]] = [(wanted.names, ())]
    factors = [factor for factor in means.levels.columns if factor != wanted.across]
    judged = [name for name in wanted.names if find_worst_end(runs, name)]
    can_be_judged = len(judged) == len(wanted.names) if are_named else wanted.names[0] in judged
    if can_be_judged and (mergeable := list_mergeable_attacks(runs, factors, means.rows)):
        choices.append((judged, mergeable))

    for names, attacks in choices:
        layouts = [wanted.across] if wanted.across else [None, *_list_grid_factors(means, attacks)]
        most = min(len(names), MAX_ROWS)  # each result needs a row or a column
        for count in [len(names)] if are_named else range(most, 0, -1):
            kept = select_main_results(means, names, count)
            yield from (Arrangement(kept, across, attacks) for across in layouts)


def select_main_results(means: Means, names: Sequence[str], count: int) -> list[str]:
    """Return `count` results in their given order. The first stays, then the changes of gains, and then the others."""
    lead, *others = names
    changes = list_main_changes(means.result.runs)
    ranked = [lead, *sorted(others, key=lambda name: name not in changes)]
    selected = set(ranked[:count])
    return [name for name in names if name in selected]


def _list_grid_factors(means: Means, attacks: Sequence[str]) -> list[str]:
    levels = means.levels.drop(columns=list(attacks))
    return rank_grid_factors(levels.drop_duplicates(), list(levels.columns)) if len(levels.columns) else []


def arrange_means(means: Means, arrangement: Arrangement, table: Table) -> Table:
    """Return a table with the columns and panels of an arrangement."""
    names, across, attacks = arrangement
    groups = number_groups(means.levels, [factor for factor in means.levels.columns if factor not in attacks])
    first_rows = groups.drop_duplicates().index
    levels = means.levels.loc[first_rows].drop(columns=list(attacks))
    texts = means.texts.loc[first_rows].drop(columns=list(attacks))
    entries = {name: _find_result_entries(means, arrangement, name, groups) for name in names}

    if across is None:
        keys = [build_text_column(means.headings[factor], texts[factor]) for factor in texts.columns]
        values = [Column(means.headings[name], entries[name], is_numeric=True) for name in names]
        return table._replace(keys=keys, values=values)

    grids = [spread_cells(levels, texts, entries[name], across) for name in names]
    keys = [
        build_text_column(means.headings[factor], cells * len(names))
        for factor, cells in grids[0].keys.items()
    ]
    values = []
    for level in grids[0].values:
        cells = [cell for grid in grids for cell in grid.values[level]]
        values.append(Column(level, cells, is_numeric=True, spanner=means.headings[across]))
    titles = [means.headings[name] for name in names]
    if not keys:  # each result has one row
        return table._replace(keys=[build_text_column("", titles)], values=values)
    row_count = len(keys[0].cells) // len(names)
    return table._replace(
        keys=keys, values=values, panels=[title for title in titles for _ in range(row_count)]
    )


def _find_result_entries(means: Means, arrangement: Arrangement, name: str, groups: IntSeries) -> list[Cell]:
    """Return the entries of a result. Only those of the first one depend on which other results are shown."""
    if name == arrangement.names[0]:
        return _build_result_entries(means, arrangement, name, groups)
    key = (name, *arrangement.attacks)
    if key not in means.known_entries:
        means.known_entries[key] = _build_result_entries(means, arrangement, name, groups)
    return list(means.known_entries[key])


def _build_result_entries(means: Means, arrangement: Arrangement, name: str, groups: IntSeries) -> list[Cell]:
    """Return the entries of a result. Those of the first one also count the runs that did not end normally."""
    rows, column = means.rows, means.columns[name]
    if "covered" in rows and (rows["covered"] < 1).all() and "covered" not in means.columns:
        rows = rows.drop(columns="covered")  # the note says this
    if arrangement.attacks and (end := find_worst_end(means.result.runs, name)):
        rows = rows.loc[find_worst_rows(rows, column, groups, end)]

    endings: list[list[RunCount]] = []
    if name == arrangement.names[0]:
        cut_columns = rows.loc[:, "runs":].filter(["cut", "cut_runs"])
        uniform = [cut for cut in cut_columns if means.rows[cut].eq(means.totals).all()]
        shown = [means.columns[other] for other in arrangement.names]
        endings = count_endings(rows.drop(columns=uniform), shown, counts_runs=means.totals.nunique() > 1)
    event = "" if means.count_uniform_gap(name) else means.missing_events[name]
    return build_entries(rows, column, missing_event=event, endings=endings)
