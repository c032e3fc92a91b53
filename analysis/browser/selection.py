"""Selections: the part of a sweep that the results page shows, and its text in the browser's address bar."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, fields, replace
from typing import Any
from urllib.parse import parse_qsl, quote

import numpy as np
import pandas as pd
lazy from numpy.typing import NDArray

from ...core.errors import InputError, UnknownNameError, quote_value
from ...experiments.frames.outcomes import NO_OUTCOMES
from ...experiments.result import Result
from ..figures import Overview, figures
from ..runs.headlines import find_headlines
from ..runs.outcomes import list_properties
from ..runs.quantities import quantities
from ..statistics.by_factor import has_sampled_design
from ..vocabulary.factors import name_factor
from ..vocabulary.levels import name_levels_in_words
from ..vocabulary.results import name_property, name_result

__all__ = [
    "Selection",
    "describe_level",
    "level_texts",
    "list_linked_factors",
    "mixed",
    "outcomes",
    "places",
    "select_points",
    "worst",
]

_FILTER_PREFIX = "keep."  # in an address, a filter has the form keep.FACTOR=LEVEL
_RESULT_DTYPES = ("int64", "Int64", "float64", "boolean", "bool")


@dataclass(frozen=True)
class Selection:
    """The part of a sweep that the results page shows. `fitted` adds defaults for the parts that are missing.

    `kept` has the selected levels of each filtered factor, as text. Other factors have all their levels. The map has
    the factors `rows` and `columns`, and its cells have `shown`, which is one of `outcomes`. `cell` has the levels of
    the row and the column whose runs are listed, as text. The `page` of this list counts from 0.

    Examples
    --------
    >>> selection = Selection({"network": ("karate", "ring(n=9, k=2)")}, rows="traitors", cell=("0", "linear"))
    >>> str(selection)
    '/?results&keep.network=karate&keep.network=ring(n=9,%20k=2)&rows=traitors&cell=0&cell=linear'
    >>> Selection.read(str(selection)) == selection
    True
    """

    kept: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    rows: str = ""
    columns: str = ""
    shown: str = ""
    cell: tuple[str, ...] = ()
    page: int = 0
    figure: str = ""

    @classmethod
    def asked(cls, text: str) -> bool:
        """Return whether an address opens the results page."""
        _, _, query = text.partition("?")
        first_entry, _, _ = query.partition("&")
        return first_entry.rstrip("=") == "results"

    @classmethod
    def read(cls, text: str) -> Selection:
        """Return the selection that an address describes.

        Raises InputError if the text is not a valid address, for example because it was cut off or changed by hand.
        """
        _, _, query_text = text.partition("?")
        query: dict[str, list[str]] = {}
        for key, value in parse_qsl(query_text, keep_blank_values=True):
            query.setdefault(key, []).append(value)
        query.pop("results", None)
        filter_keys = [key for key in query if key.startswith(_FILTER_PREFIX)]
        kept = {key.removeprefix(_FILTER_PREFIX): tuple(query.pop(key)) for key in filter_keys}
        cell = tuple(query.pop("cell", ()))

        # The filters and the cell have been removed from the query. Each remaining key may occur only once.
        field_names = [dataclass_field.name for dataclass_field in fields(cls)]
        single_keys = [name for name in field_names if name not in ("kept", "cell")]
        for key, values in query.items():
            if key not in single_keys:
                raise UnknownNameError(
                    "results page parameter", key, [*single_keys, "cell", f"{_FILTER_PREFIX}FACTOR"]
                )
            if len(values) > 1:
                raise InputError(f"the address sets {key} twice", "remove one of the two")

        arguments: dict[str, Any] = {key: value for key, (value,) in query.items()}
        page = arguments.pop("page", "0")
        if not (page.isascii() and page.isdigit() and len(page) < 10):
            raise InputError(
                f"page={quote_value(page)} must be a whole number, 0 or greater, with at most 9 digits",
                "remove it for the first page",
            )
        return cls(kept, cell=cell, page=int(page), **arguments)

    def but(self, **changes: Any) -> Selection:
        """Return a copy with some changes. Unless `page` is changed, the list of runs returns to its first page."""
        return replace(self, **{"page": 0, **changes})

    def fitted(self, result: Result) -> Selection:
        """Return the selection with defaults for its missing parts.

        By default, the map shows the same quantity by the same factors as the first figure of the study. Without a
        study, the factors with the most levels define the columns and the rows, and the cells show the model's first
        headline result. If another factor would vary within the cells, it is held at one level. To
        combine several of its levels, name them in `kept`.

        Raises InputError if the selection names a factor, level, outcome or figure that the sweep does not have.
        """
        levels = {factor: list(map(str, values)) for factor, values in result.factors.items()}
        for factor, wanted in self.kept.items():
            _check_name("factor", factor, levels)
            for level in wanted:
                _check_name(f"level of {factor}", level, levels[factor])
        for factor in filter(None, (self.rows, self.columns)):
            _check_name("factor", factor, levels)
        if self.rows and self.rows == self.columns:
            raise InputError(f"rows and columns are both {self.rows}", "choose two factors")

        # An overview describes the default map: its outcome, its axes, and how its cells treat other factors.
        overview = _choose_overview(result, self.shown)
        _check_name("outcome", overview.shown, outcomes(result))
        rows, columns = self._choose_axes(result, overview)
        if self.figure:
            _check_name("figure", self.figure, figures)
        axes = [axis for axis in (rows, columns) if axis]
        if self.cell:
            self._check_cell(axes, levels)

        completed = replace(self, rows=rows, columns=columns, shown=overview.shown)
        held_levels = completed._choose_held_levels(result)
        return replace(completed, kept={**held_levels, **self.kept})

    def _choose_axes(self, result: Result, overview: Overview) -> tuple[str, str]:
        """Return the factors of the rows and the columns. Those of the overview, or with many levels, are preferred."""
        level_counts = {factor: len(levels) for factor, levels in result.factors.items()}
        # A factor cannot become an axis if it is one already, or if the cells pool its levels or show its worst one.
        used = (self.rows, self.columns, *overview.worst, *overview.combined)
        varied = [factor for factor in level_counts if level_counts[factor] > 1]
        unused = [factor for factor in varied if factor not in used]

        # The smallest rank wins, and False is smaller than True. The best factor for the columns is that of the
        # overview, and the worst is the one that the overview has in its rows. Otherwise, more levels are better.
        def rank_as_columns(factor: str) -> tuple[bool, bool, int]:
            return factor != overview.columns, factor == overview.rows, -level_counts[factor]

        def rank_as_rows(factor: str) -> tuple[bool, int]:
            return factor != overview.rows, -level_counts[factor]

        columns = self.columns or min(unused, key=rank_as_columns, default="")
        # The factor of the rows must vary within a column.
        within_columns: list[str] = []
        if columns:
            all_points = select_points(result, kept={})
            within_columns = _list_varying_factors(all_points, [columns])
        candidates = [factor for factor in unused if factor in within_columns]
        rows = self.rows or min(candidates, key=rank_as_rows, default="")
        return rows, columns

    def _check_cell(self, axes: Sequence[str], levels: Mapping[str, Sequence[str]]) -> None:
        """Raise InputError unless the selected cell has one level of each axis."""
        if not axes:
            raise InputError(
                f"cell={', '.join(self.cell)} needs a factor with several levels, but this sweep has none",
                "remove cell from the address",
            )
        if len(self.cell) != len(axes):
            raise InputError(
                f"cell={', '.join(self.cell)} must name one level of {' and one of '.join(axes)}",
                "click a cell in the map",
            )
        for axis, level in zip(axes, self.cell, strict=True):
            _check_name(f"level of {axis}", level, levels[axis])

    @property
    def axes(self) -> tuple[str, ...]:
        """The factors of the rows and the columns. A sweep with fewer than two varied factors has fewer axes."""
        return tuple(axis for axis in (self.rows, self.columns) if axis)

    def _choose_held_levels(self, result: Result) -> dict[str, tuple[str, ...]]:
        """Return a level for each factor that varies within the cells, unless the selection filters this factor.

        It is the level that occurs in the most cells. In a tie, the first level wins. A sample holds no factor, because
        few of its points share a level.
        """
        if has_sampled_design(result):
            return {}
        held: dict[str, tuple[str, ...]] = {}
        points = select_points(result, self.kept)
        overview = _choose_overview(result, self.shown)
        # The study's figure shows the most harmful levels of the factors in `worst`, and pools those in `combined`.
        never_held = {*self.kept, *overview.worst, *overview.combined}
        for factor in result.factors:
            if factor not in never_held and factor in _list_varying_factors(points, self.axes):
                cells = points.drop_duplicates([*self.axes, factor])
                cell_count_by_level = np.bincount(cells[factor])
                level_index = int(cell_count_by_level.argmax())
                held[factor] = (str(result.factors[factor][level_index]),)
                points = points[points[factor] == level_index]
        return held

    def runs(self, result: Result) -> pd.DataFrame:
        """Return the runs that pass the filters."""
        return _select_runs(result, result.runs, self.kept)

    def behind(self, result: Result) -> pd.DataFrame:
        """Return the runs of the selected cell. Without a selected cell, return all runs that pass the filters."""
        of_cell = {axis: (level,) for axis, level in zip(self.axes, self.cell, strict=False)}
        return _select_runs(result, self.runs(result), of_cell)

    def __str__(self) -> str:
        pairs = [(_FILTER_PREFIX + factor, level) for factor, levels in self.kept.items() for level in levels]
        pairs += [(key, getattr(self, key)) for key in ("rows", "columns", "shown") if getattr(self, key)]
        pairs += [("cell", level) for level in self.cell]
        pairs += [(key, str(getattr(self, key))) for key in ("page", "figure") if getattr(self, key)]
        entries = [f"{quote(key)}={quote(text, safe='(),=[]:/')}" for key, text in pairs]
        return "/?" + "&".join(["results", *entries])


def outcomes(result: Result) -> dict[str, str]:
    """Return the outcomes that a map can show, with their labels: shares of runs, and means.

    The model's headline results come first. Properties and outcomes with the values true and false have shares.

    >>> from accord import sweep
    >>> list(outcomes(sweep("averaging", {"network": "petersen"})).items())[1:3]
    [('tolerated', 'Agreement and validity held (share of runs)'), ('agreement held', 'Agreement held (share of runs)')]
    """
    labels = {}
    for name in list_properties(result):
        title = name_result(result.runs, name)
        labels[f"{name} held"] = str(title)
        labels[f"{name} violated"] = str(title._replace(words=f"{name_property(result.runs, name)} violated"))

    columns = result.columns["runs"]
    # A quantity is an outcome that is computed from the columns.
    names = [
        name for name, quantity in quantities.items() if quantity.fits_columns({*columns, *result.factors})
    ]
    descriptive = {*NO_OUTCOMES, *result.factors}  # these columns describe a run, but are no results
    numeric = [name for name, column in columns.items() if column.dtype in _RESULT_DTYPES]
    names += [name for name in numeric if name not in descriptive]
    labels |= {name: str(name_result(result.runs, name)) for name in names}

    headlines = (_choose_shown_outcome(result, name) for name in find_headlines(result).names)
    headline_labels = {name: labels[name] for name in headlines if name in labels}
    return headline_labels | labels  # the order of the left dict comes first


def mixed(result: Result, selection: Selection) -> list[str]:
    """Return the factors that have several levels within some cell of the map."""
    harmful_factors = worst(result, selection)
    varying = _list_varying_factors(select_points(result, selection.kept), selection.axes)
    return [factor for factor in varying if factor not in harmful_factors]


def list_linked_factors(result: Result, selection: Selection) -> list[str]:
    """Return the factors that are on no axis, but change from cell to cell, as in a sample or with paired levels."""
    points = select_points(result, selection.kept)
    others = {*selection.axes, *_list_varying_factors(points, selection.axes)}
    candidates = [factor for factor in result.factors if factor not in others]
    return [factor for factor in candidates if points[factor].nunique() > 1]


def worst(result: Result, selection: Selection) -> tuple[str, ...]:
    """Return the factors whose most harmful combination the cells show, as the figure of the study does."""
    harmful_factors = _choose_overview(result, selection.shown).worst
    varied = [factor for factor in harmful_factors if factor in result.factors]
    return tuple(factor for factor in varied if factor not in selection.axes)


def level_texts(result: Result, factor: str) -> dict[str, str]:
    """Return the words for each level of a factor, by the text that an address has for it."""
    return {str(level): words for level, words in name_levels_in_words(result, factor).items()}


def describe_level(result: Result, factor: str, level: str) -> str:
    """Return a level and its factor as a part of a sentence, such as "number of traitors = 2"."""
    return f"{name_factor(result.runs, factor).phrase} = {level_texts(result, factor)[level]}"


def places(result: Result, runs: pd.DataFrame) -> dict[str, NDArray[np.intp]]:
    """Return, for each factor, the index of its level in each of these runs."""
    # The replicates of one point, which is a combination of levels, have consecutive run numbers.
    points = runs["run"].to_numpy() // result.replicates
    return result.design.find_level_indices(points)


def _choose_shown_outcome(result: Result, name: str) -> str:
    """Return the outcome that shows a result. For a property, it is the share of runs in which it held."""
    return f"{name} held" if name in list_properties(result) else name


def _choose_overview(result: Result, shown: str) -> Overview:
    """Return the map with which the page opens, or a map of another outcome by the same factors."""
    labels = outcomes(result)
    study = result.manifest.get("study") or {}
    maps = (figures[name].overview for name in study.get("figures", ()) if name in figures)

    # The page opens with the first map of the study whose outcome the sweep has, or else with the first outcome.
    opening = Overview(shown=next(iter(labels)), columns="")
    for overview in filter(None, maps):
        outcome = _choose_shown_outcome(result, overview.shown)
        if outcome in labels:
            opening = overview._replace(shown=outcome)
            break

    if shown in ("", opening.shown):
        return opening
    return Overview(shown, opening.columns, opening.rows)


def select_points(result: Result, kept: Mapping[str, tuple[str, ...]]) -> pd.DataFrame:
    """Return the points of the sweep, which are its combinations of levels, that pass the filters.

    The frame has a row for each point, and a column for each factor with the index of its level.
    """
    points = pd.DataFrame(result.design.find_level_indices(np.arange(len(result.design))))
    for factor, texts in kept.items():
        is_level_kept = _mark_levels(result, factor, texts)
        points = points[is_level_kept[points[factor]]]
    return points


def _list_varying_factors(points: pd.DataFrame, axes: Collection[str]) -> list[str]:
    """Return the factors that have several levels within some cell of a map with these axes."""
    cell_count = len(points.drop_duplicates([*axes])) if axes else 1
    # A factor varies within a cell if it divides the points into more groups than the axes alone.
    return [factor for factor in points.columns if len(points.drop_duplicates([*axes, factor])) > cell_count]


def _select_runs(result: Result, runs: pd.DataFrame, wanted: Mapping[str, tuple[str, ...]]) -> pd.DataFrame:
    """Return the runs that have one of the wanted levels of each factor in `wanted`."""
    level_indices = places(result, runs)
    keep = np.ones(len(runs), dtype=bool)
    for factor, texts in wanted.items():
        is_level_wanted = _mark_levels(result, factor, texts)
        keep &= is_level_wanted[level_indices[factor]]
    return runs[keep]


def _mark_levels(result: Result, factor: str, texts: Collection[str]) -> NDArray[np.bool_]:
    """Return whether each level of a factor is among some texts."""
    return np.array([str(level) in texts for level in result.factors[factor]])


def _check_name(noun: str, name: str, valid_names: Any) -> None:
    if name not in valid_names:
        raise UnknownNameError(f"{noun} in this sweep", name, valid_names)
