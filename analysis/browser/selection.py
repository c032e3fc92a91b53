"""Selections: the part of a sweep that the results page shows, and its text in the browser's address bar."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field, fields, replace
from typing import TYPE_CHECKING, Any
from urllib.parse import parse_qsl, quote

import numpy as np
import pandas as pd

from ...core.errors import InputError, UnknownNameError, quote_value
from ...experiments.frames.outcomes import NO_OUTCOMES
from ...experiments.result import Result
from ...experiments.user_code.loading import find_known_model
from ..figures import Overview, figures
from ..labels import heading
from ..runs.headlines import find_headlines
from ..runs.outcomes import list_properties
from ..runs.quantities import quantities
from ..runs.spelling import spell_out_texts
from ..statistics.result_titles import find_result_title

if TYPE_CHECKING:
    from numpy.typing import NDArray

__all__ = ["Selection", "level_texts", "mixed", "outcomes", "places", "worst"]

_KEEP = "keep."
_NUMBERS = ("int64", "Int64", "float64")
_FLAGS = ("boolean", "bool")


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
        return text.partition("?")[2].partition("&")[0].rstrip("=") == "results"

    @classmethod
    def read(cls, text: str) -> "Selection":
        """Return the selection that an address describes.

        Raises InputError if the text is not a valid address, for example because it was cut off or changed by hand.
        """
        given: dict[str, list[str]] = {}
        for key, value in parse_qsl(text.partition("?")[2], keep_blank_values=True):
            given.setdefault(key, []).append(value)
        given.pop("results", None)
        kept = {
            key.removeprefix(_KEEP): tuple(given.pop(key)) for key in list(given) if key.startswith(_KEEP)
        }
        cell = tuple(given.pop("cell", ()))
        known = [each.name for each in fields(cls) if each.name not in ("kept", "cell")]
        for key, values in given.items():
            if key not in known:
                raise UnknownNameError("results page parameter", key, [*known, "cell", f"{_KEEP}FACTOR"])
            if len(values) > 1:
                raise InputError(f"the address sets {key} twice; remove one of the two")
        named: dict[str, Any] = {key: value for key, (value,) in given.items()}
        page = named.pop("page", "0")
        if not (page.isascii() and page.isdigit() and len(page) < 10):
            raise InputError(
                f"page={quote_value(page)} must be a whole number, 0 or greater, with at most 9 digits; "
                "remove it for the "
                "first page"
            )
        return cls(kept, cell=cell, page=int(page), **named)

    def but(self, **changes: Any) -> "Selection":
        """Return a copy with some changes. Unless `page` is changed, the list of runs returns to its first page."""
        return replace(self, **{"page": 0, **changes})

    def fitted(self, result: Result) -> "Selection":
        """Return the selection with defaults for its missing parts.

        By default, the map shows the same quantity by the same factors as the first figure of the study. Without a
        study, the factors with the most levels define the columns and the rows, and the cells show the model's first
        headline result. If another factor would vary within the cells, it is held at one level. To
        combine several of its levels, name them in `kept`.

        Raises InputError if the selection names a factor, level, outcome or figure that the sweep does not have.
        """
        levels = {factor: [str(each) for each in given] for factor, given in result.factors.items()}
        for factor, wanted in self.kept.items():
            _check_name("factor", factor, levels)
            for each in wanted:
                _check_name(f"level of {factor}", each, levels[factor])
        for factor in filter(None, (self.rows, self.columns)):
            _check_name("factor", factor, levels)
        if self.rows and self.rows == self.columns:
            raise InputError(f"rows and columns are both {self.rows}; choose two factors")
        first = _overview(result, self.shown)
        _check_name("outcome", first.shown, outcomes(result))
        used = (self.rows, self.columns, *first.worst, *first.combined)
        free = [each for each in levels if len(levels[each]) > 1 and each not in used]
        columns = self.columns or min(
            free, key=lambda each: (each != first.columns, each == first.rows, -len(levels[each])), default=""
        )
        inside = _varying(_points(result, {}), [columns]) if columns else []
        rows = self.rows or min(
            (each for each in free if each in inside),
            key=lambda each: (each != first.rows, -len(levels[each])),
            default="",
        )
        if self.figure:
            _check_name("figure", self.figure, figures)
        axes = [each for each in (rows, columns) if each]
        if self.cell and not axes:
            raise InputError(
                f"cell={', '.join(self.cell)} needs a factor with several levels, but this sweep has none; "
                "remove cell from the address"
            )
        if self.cell:
            if len(self.cell) != len(axes):
                raise InputError(
                    f"cell={', '.join(self.cell)} must name one level of {' and one of '.join(axes)}; "
                    "click a cell in the map"
                )
            for axis, each in zip(axes, self.cell, strict=True):
                _check_name(f"level of {axis}", each, levels[axis])
        whole = replace(self, rows=rows, columns=columns, shown=first.shown)
        return replace(whole, kept={**whole._held(result), **self.kept})

    @property
    def axes(self) -> tuple[str, ...]:
        """The factors of the rows and the columns. A sweep with fewer than two varied factors has fewer axes."""
        return tuple(each for each in (self.rows, self.columns) if each)

    def _held(self, result: Result) -> dict[str, tuple[str, ...]]:
        """Return a level for each factor that varies within the cells, unless the selection filters this factor.

        It is the level with the most cells, and the first one of several such levels.
        """
        held: dict[str, tuple[str, ...]] = {}
        points = _points(result, self.kept)
        first = _overview(result, self.shown)
        free = {*self.kept, *first.worst, *first.combined}
        for factor in result.factors:
            if factor not in free and factor in _varying(points, self.axes):
                cells = points.drop_duplicates([*self.axes, factor])
                place = int(np.bincount(cells[factor]).argmax())
                held[factor] = (str(result.factors[factor][place]),)
                points = points[points[factor] == place]
        return held

    def runs(self, result: Result) -> pd.DataFrame:
        """Return the runs that pass the filters."""
        return _with_levels(result, result.runs, self.kept)

    def behind(self, result: Result) -> pd.DataFrame:
        """Return the runs of the selected cell. Without a selected cell, return all runs that pass the filters."""
        return _with_levels(
            result,
            self.runs(result),
            {axis: (each,) for axis, each in zip(self.axes, self.cell, strict=False)},
        )

    def __str__(self) -> str:
        pairs = [(_KEEP + factor, each) for factor, levels in self.kept.items() for each in levels]
        pairs += [(key, getattr(self, key)) for key in ("rows", "columns", "shown") if getattr(self, key)]
        pairs += [("cell", each) for each in self.cell]
        pairs += [(key, str(getattr(self, key))) for key in ("page", "figure") if getattr(self, key)]
        return "/?" + "&".join(
            ["results", *(f"{quote(key)}={quote(text, safe='(),=[]:/')}" for key, text in pairs)]
        )


def outcomes(result: Result) -> dict[str, str]:
    """Return the outcomes that a map can show, with their labels: shares of runs, and means.

    The model's headline results come first. Properties and outcomes with the values true and false have shares.

    >>> from accord import sweep
    >>> list(outcomes(sweep("averaging", {"network": "petersen"})).items())[:3]
    [('steps', 'Mean steps'), ('tolerated', 'Agreed and stayed valid'), ('agreement held', 'Agreement held')]
    """
    shares = [f"{name} {status}" for name in list_properties(result) for status in ("held", "violated")]
    columns = [*result.columns["runs"]]
    numbers = {
        name: heading(name)
        if column.dtype in _FLAGS
        else f"Mean {find_result_title(name, result.runs).lower()}"
        for name, column in result.columns["runs"].items()
        if column.dtype in (*_NUMBERS, *_FLAGS) and name not in (*NO_OUTCOMES, *result.factors)
    }
    combined = {
        name: each.title if each.is_share else f"Mean {each.title.lower()}"
        for name, each in quantities.items()
        if each.fits_columns({*columns, *result.factors})
    }
    known = {each: heading(each) for each in shares} | combined | numbers
    first = (_choose_shown_outcome(result, name) for name in find_headlines(result).names)
    return {name: known[name] for name in first if name in known} | known


def mixed(result: Result, selection: Selection) -> list[str]:
    """Return the factors that have several levels within some cell of the map."""
    harm = worst(result, selection)
    return [each for each in _varying(_points(result, selection.kept), selection.axes) if each not in harm]


def worst(result: Result, selection: Selection) -> tuple[str, ...]:
    """Return the factors whose most harmful combination the cells show, as the figure of the study does."""
    harm = _overview(result, selection.shown).worst
    return tuple(each for each in harm if each in result.factors and each not in selection.axes)


def level_texts(result: Result, factor: str) -> dict[str, str]:
    """Return a text for each level of a factor. The text shows every parameter that differs between the levels."""
    kind = find_known_model(result.manifest["plan"]["model"])
    return spell_out_texts(kind, factor, map(str, result.factors[factor])) | result._levels.get_names(factor)


def places(result: Result, runs: pd.DataFrame) -> "dict[str, NDArray[np.intp]]":
    """Return, for each factor, the index of its level in each of these runs."""
    return result.design.find_level_indices(runs["run"].to_numpy() // result.replicates)


def _choose_shown_outcome(result: Result, name: str) -> str:
    """Return the outcome that shows a result. For a property, it is the share of runs in which it held."""
    return f"{name} held" if name in list_properties(result) else name


def _overview(result: Result, shown: str) -> Overview:
    """Return the map with which the page opens, or a map of another outcome by the same factors."""
    known = outcomes(result)
    study = result.manifest.get("study") or {}
    maps = (figures[name].overview for name in study.get("figures", ()) if name in figures)
    named = (each._replace(shown=_choose_shown_outcome(result, each.shown)) for each in maps if each)
    first = next((each for each in named if each.shown in known), Overview(next(iter(known)), ""))
    return first if shown in ("", first.shown) else Overview(shown, first.columns, first.rows)


def _points(result: Result, kept: Mapping[str, tuple[str, ...]]) -> pd.DataFrame:
    """Return the index of the level of each factor at the points of the sweep that pass the filters."""
    points = pd.DataFrame(result.design.find_level_indices(np.arange(len(result.design))))
    for factor, texts in kept.items():
        points = points[np.array([str(each) in texts for each in result.factors[factor]])[points[factor]]]
    return points


def _varying(points: pd.DataFrame, axes: Collection[str]) -> list[str]:
    """Return the factors that have several levels within some cell of a map with these axes."""
    cells = len(points.drop_duplicates([*axes])) if axes else 1
    return [each for each in points.columns if len(points.drop_duplicates([*axes, each])) > cells]


def _with_levels(result: Result, runs: pd.DataFrame, wanted: Mapping[str, tuple[str, ...]]) -> pd.DataFrame:
    found = places(result, runs)
    keep = np.ones(len(runs), dtype=bool)
    for factor, texts in wanted.items():
        keep &= np.array([str(each) in texts for each in result.factors[factor]])[found[factor]]
    return runs[keep]


def _check_name(noun: str, name: str, known: Any) -> None:
    if name not in known:
        raise UnknownNameError(f"{noun} in this sweep", name, known)
