"""Designs: the points of the parameter space at which a model runs.

A factor is a parameter of the model that a sweep sets: a field of its scenario ("traitors"), or a parameter of one of
the scenario's parts ("network.n"). The levels of a factor are its values. A point has one level of each factor. A
design either contains all combinations of levels, or it pairs the levels. A condition can exclude points, for example
impossible combinations.

A design stores levels, not points. It computes a point from the point's number when the point is used. A design with a
million points therefore needs little memory.
"""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property
from math import prod
from typing import Any

import numpy as np
from numpy.typing import ArrayLike, NDArray
lazy import pandas as pd

from ...core.errors import InputError, quote_value
from ...models.networks.topologies import topologies
from ...models.seeds import derive_seeds
from .labelled_levels import Level, adopt_label, join_levels, list_levels, parse_levels
from .level_forms import PLAIN, are_equivalent_levels, level_to_key, level_to_label, levels_to_cells
from .named_levels import NamedLevels, select_factors_with_named_levels
lazy from ...models.spreadsheets.conditions import evaluate_condition
lazy from ..user_code.own_parts import import_named_negmas_negotiators
lazy from .own_levels import import_classes_and_rename_levels

__all__ = ["Design", "grid", "paired", "replace_network_synonyms"]

_MAX_POINTS_FOR_WHERE = 10_000_000  # largest number of points for which `where` can be evaluated
_MAX_WORK_FOR_WHERE = 10_000_000_000  # largest product of this number and the length of `where`
_MAX_POINTS_AT_ONCE = 100_000  # number of points for which `where` is evaluated at once, to limit the memory


@dataclass(frozen=True)
class Design:
    """The levels of each factor, and how they are combined.

    Parameters
    ----------
    levels
        The levels of each factor, in the order given. The tuples also carry the user's labels of the levels.
    side_by_side
        False gives the full grid, in which the last factor varies fastest. True pairs the first levels of all factors,
        then the second levels, and so on.
    where
        An expression on the factors. The design keeps only the points at which the expression is true. Numbers and
        booleans keep their types, None is a missing value, and all other levels are compared as text. Write names with
        a dot or a dash in backquotes. `accord.models.spreadsheets.conditions` lists the syntax.
    control
        The factors whose last level is the control. Each point then has a control point, at which these factors have
        their last level and all other factors have the same levels. Points that share their control point share its
        runs. `where` does not apply to control points. In a full grid, points at which only some of these factors have
        their last level are left out.
    chosen
        For paired levels: the index of each factor's level at each point. By default, level k belongs to point k.
    own_seeds
        Whether each point has its own random numbers, as in a sample. By default, all points have common ones, which
        makes differences between points more precise. Points that share their control point have common numbers, too.
    block
        With `own_seeds`, the number of consecutive points that share their random numbers.
    notes
        For a sample whose points were rounded: sentences that tell the user of the rounding.
    sources
        The notes on a table of points, and on the sizes of networks, for the report.
    named
        The levels to which the user gave names, by factor.
    labels_in_where
        For each factor of a stored design, the label that `where` sees in place of one that has gained former defaults.
    """

    levels: Mapping[str, tuple[Any, ...]]
    side_by_side: bool = False
    where: str | None = None
    control: tuple[str, ...] = ()
    chosen: Mapping[str, NDArray[np.intp]] | None = None
    own_seeds: bool = False
    notes: tuple[str, ...] = field(default=(), repr=False, compare=False)
    sources: tuple[str, ...] = field(default=(), repr=False, compare=False)
    block: int = field(default=1, repr=False)
    named: Mapping[str, NamedLevels] = field(default_factory=dict, repr=False, compare=False)
    labels_in_where: Mapping[str, Mapping[str, str]] = field(default_factory=dict, repr=False, compare=False)

    def __len__(self) -> int:
        return self._size if self._kept is None else len(self._kept)

    @property
    def kept(self) -> NDArray[np.intp]:
        """The points of the design, by their numbers before `where` excludes any."""
        return np.arange(self._size) if self._kept is None else self._kept

    def find_level_indices(self, points: ArrayLike) -> dict[str, NDArray[np.intp]]:
        """Return a mapping from each factor to the indices of its levels at the given points."""
        points = np.asarray(points, dtype=np.intp)
        return self._find_level_indices_in_full_design(points if self._kept is None else self._kept[points])

    def point(self, number: int) -> dict[str, Any]:
        """Return the value of each factor at a point."""
        return {
            factor: self.levels[factor][place] for factor, place in self.find_level_indices(number).items()
        }

    def find_control_points(self, points: ArrayLike) -> NDArray[np.intp]:
        """Return the number of the control point of each given point. A control point is its own control."""
        assert self._kept is not None  # a design with control points always selects points
        return np.searchsorted(
            self._kept, self._find_controls_in_full_design(self._kept[np.asarray(points, dtype=np.intp)])
        )

    def derive_point_seeds(self, points: ArrayLike, seed: int) -> NDArray[np.int64]:
        """Return the seed of each given point, for a sweep with the given seed."""
        numbers = np.asarray(points, dtype=np.int64)
        if not self.own_seeds:
            return np.full(numbers.shape, seed, dtype=np.int64)
        return derive_seeds(
            seed, (self.find_control_points(numbers) if self.control else numbers) // self.block
        )

    def merge_equal_levels(self) -> Design:
        """Return a design with the same points, in which no factor has a level twice. Numbers are sorted.

        >>> design = paired({"rule": ["linear", "median", "linear"], "traitors": [0, 1, 2]}).merge_equal_levels()
        >>> design.levels["rule"], design.point(2)
        (('linear', 'median'), {'rule': 'linear', 'traitors': 2})
        """
        if not self.side_by_side or self.chosen is not None:
            return self

        levels = {}
        chosen = {}
        points = self._find_level_indices_in_full_design(np.arange(self._size))
        for factor, given in self.levels.items():
            names = [level_to_key(level) for level in given]
            first = {name: place for place, name in reversed([*enumerate(names)])}
            order = list(dict.fromkeys(names))
            if all(isinstance(level, int | float) for level in given):
                order.sort(key=lambda name: given[first[name]])
            if factor in self.control:  # the last level is the control
                order.remove(names[-1])
                order.append(names[-1])

            ranks = {name: rank for rank, name in enumerate(order)}
            levels[factor] = tuple(given[first[name]] for name in order)
            chosen[factor] = np.array([ranks[name] for name in names], dtype=np.intp)[points[factor]]
        return replace(self, levels=levels, chosen=chosen)

    def repeat_levels(self) -> Design:
        """Return a design with the same points, in which level k belongs to point k. It reverses `distinct`.

        >>> design = paired({"rule": ["linear", "median", "linear"], "traitors": [0, 1, 2]})
        >>> design.merge_equal_levels().repeat_levels() == design
        True
        """
        if self.chosen is None:
            return self
        levels = dict(self.levels)
        for factor, given in self.levels.items():
            if len(given) != 1:
                levels[factor] = tuple(given[place] for place in self.chosen[factor])
        return replace(self, levels=levels, chosen=None)

    @cached_property
    def _paired_controls(self) -> NDArray[np.intp]:
        """The control point of each point, if the levels are paired. Control points are then among the points."""
        same = self.merge_equal_levels()
        places = same._find_level_indices_in_full_design(np.arange(self._size))
        others = [place for factor, place in places.items() if factor not in self.control]
        _, groups = np.unique(np.array([np.zeros(self._size), *others]), axis=1, return_inverse=True)

        untreated = np.all(
            [places[factor] == len(same.levels[factor]) - 1 for factor in self.control], axis=0
        )
        found = np.zeros(self._size, dtype=np.intp)
        found[groups[untreated]] = np.flatnonzero(untreated)
        return found[groups]

    def _find_controls_in_full_design(self, points: NDArray[np.intp]) -> NDArray[np.intp]:
        """Return the control point of each given point. Both are numbers in the full design."""
        if self.side_by_side:
            return self._paired_controls[points]
        last = {factor: np.full_like(points, len(self.levels[factor]) - 1) for factor in self.control}
        places = {**self._find_level_indices_in_full_design(points), **last}
        sizes = tuple(len(given) for given in self.levels.values())
        return np.asarray(np.ravel_multi_index(tuple(places.values()), sizes), dtype=np.intp)

    @property
    def _size(self) -> int:
        """Number of points before `where` excludes any."""
        if self.chosen is not None:
            return max(map(len, self.chosen.values()), default=1)
        sizes = [len(given) for given in self.levels.values()]
        return max(sizes, default=1) if self.side_by_side else prod(sizes)

    def _find_level_indices_in_full_design(self, points: NDArray[np.intp]) -> dict[str, NDArray[np.intp]]:
        if self.chosen is not None:
            return {factor: places[points] for factor, places in self.chosen.items()}
        sizes = tuple(len(given) for given in self.levels.values())
        if self.side_by_side:
            # a factor with one level has this level at every point
            columns = [points if size > 1 else np.zeros_like(points) for size in sizes]
        else:
            columns = list(np.unravel_index(points, sizes)) if sizes else []
        return dict(zip(self.levels, columns, strict=True))

    @cached_property
    def _kept(self) -> NDArray[np.intp] | None:
        """The points that `where` keeps and their control points, by their numbers in the full design.

        None if there is neither a condition nor a control.
        """
        if self.where is None and not self.control:
            return None
        if self._size > _MAX_POINTS_FOR_WHERE:
            raise InputError(
                f"the design has {self._size} points, but a condition or a control can apply to at most "
                f"{_MAX_POINTS_FOR_WHERE}",
                "split the sweep",
            )

        kept = (
            np.arange(self._size)
            if self.where is None
            else np.flatnonzero(self._evaluate_condition(self.where))
        )
        if self.control:
            treated = kept
            if not self.side_by_side:
                places = self._find_level_indices_in_full_design(kept)
                is_treated = [places[factor] < len(self.levels[factor]) - 1 for factor in self.control]
                treated = kept[np.all(is_treated, axis=0)]
            kept = np.union1d(treated, self._find_controls_in_full_design(treated))

        if not len(kept):
            raise InputError(
                f"where={quote_value(self.where)} excludes all {self._size} points",
                "change the condition or the levels",
            )
        return kept

    def _evaluate_condition(self, where: str) -> NDArray[np.bool_]:
        """Return whether an expression is true, for every point of the full design."""
        if self._size * len(where) > _MAX_WORK_FOR_WHERE:
            raise InputError(
                f"where has {len(where)} characters, which is too long for a design of {self._size} points",
                "shorten it, or split the sweep",
            )

        # compare labels: a design that is read from a manifest has only these, and must keep the same points
        levels = {factor: pd.Series(levels_to_cells(given)) for factor, given in self.levels.items()}
        for factor, former_labels in self.labels_in_where.items():
            levels[factor] = levels[factor].replace(dict(former_labels))
        expression = replace_network_synonyms(where, levels.get("network", ()))
        parts = np.array_split(np.arange(self._size), self._size // _MAX_POINTS_AT_ONCE + 1)
        try:
            judged = [
                evaluate_condition(expression, levels, self._find_level_indices_in_full_design(points))
                for points in parts
            ]
        except Exception as error:  # pandas raises exceptions of many types
            message = " ".join(str(error).split())
            raise InputError(
                f"where={quote_value(where)} cannot be evaluated ({type(error).__name__}: {message})",
                "write a comparison "
                f'of factors, such as "traitors <= `network.n` - 2"; the factors are {_quote_factors(self.levels)}',
            ) from None

        if not all(isinstance(answer, pd.Series) and pd.api.types.is_bool_dtype(answer) for answer in judged):
            raise InputError(
                f"where={quote_value(where)} must be true or false at each point",
                f"write a comparison, such as {_quote_factors(list(self.levels)[:1])} == ...",
            )
        return np.concatenate([answer.to_numpy(dtype=bool) for answer in judged])


def replace_network_synonyms(where: str, networks: Iterable[Any]) -> str:
    """Return a condition with the listed names of the networks in place of synonyms, such as 'small-world'."""
    names = {str(network).partition("(")[0] for network in networks}
    for synonym, name in topologies.synonyms.items():
        if name in names and synonym not in names:
            where = re.sub(rf"""(?<=['"]){synonym}(?=['"(])""", name, where)
    return where


def grid(
    factors: Mapping[str, Any], *, where: str | None = None, control: Mapping[str, Any] | None = None
) -> Design:
    """Return a design with every combination of the factors' levels. `where` can exclude points.

    `control` has one level for one or several of the factors. For each point, the design then has a control point with
    these levels, so that each run can be compared with the same run without a treatment. With several factors, no point
    has only a part of the treatment.

    >>> design = grid({"network": ["ring", "path"], "traitors": range(3)})
    >>> len(design), design.point(4)
    (6, {'network': 'path', 'traitors': 1})
    >>> len(grid({"network.n": [3, 4, 5], "traitors": range(3)}, where="traitors <= `network.n` - 2"))
    8

    Two lies with one or two traitors have two control points, one for each number of traitors:

    >>> lies = grid({"traitors": [1, 2], "conduct": ["bluff", "breach"]}, control={"conduct": "honest"})
    >>> [lies.point(number)["conduct"] for number in range(len(lies))], lies.find_control_points(range(6)).tolist()
    (['bluff', 'breach', 'honest', 'bluff', 'breach', 'honest'], [2, 2, 2, 5, 5, 5])

    Raises
    ------
    InputError
        If a factor has no levels, or has a level twice.
    """
    _check_where_is_text(where)
    read = {
        str(factor): _import_named_classes(str(factor), parse_levels(given, str(factor)))
        for factor, given in factors.items()
    }
    for factor, level in _read_control_levels(read, control or {}).items():
        others = (
            other
            for other in list_levels(read[factor])
            if not are_equivalent_levels(other.value, level.value)
        )
        read[factor] = join_levels([*others, level])
    named = select_factors_with_named_levels(factors)
    return Design(read, where=where, control=tuple(control or ()), named=named)


def _check_where_is_text(where: Any) -> None:
    if where is not None and not isinstance(where, str):
        raise InputError(
            f"where={quote_value(where)} must be a string with a comparison, such as 'traitors <= f'"
        )


def _read_control_levels(read: Mapping[str, tuple[Any, ...]], control: Mapping[str, Any]) -> dict[str, Level]:
    """Return the level of each factor of the control. Each of these factors must also have another level."""
    found = {}
    for factor, given in control.items():
        if factor not in read:
            raise InputError(
                f"control={quote_value(factor)} is not a factor; the factors are {_quote_factors(read)}"
            )
        (level, *more) = list_levels(_import_named_classes(factor, parse_levels(given, f"control {factor}")))
        if more:
            raise InputError(f"the control has {len(more) + 1} levels of {factor}", "give one level")
        if all(are_equivalent_levels(other, level.value) for other in read[factor]):
            raise InputError(
                f"{factor}={level_to_label(level.value)} is the control and the only level",
                f"add another level of {factor}",
            )
        found[factor] = adopt_label(level, read[factor])
    return found


def paired(
    factors: Mapping[str, Any], *, where: str | None = None, control: Mapping[str, Any] | None = None
) -> Design:
    """Return a design that pairs the factors' levels: one point has all first levels, one has all second levels, ...

    A factor with a single level has this level at every point. `where` can exclude points. `control` has one level for
    one or several of the factors, as in `grid`. The control points then come last.

    >>> design = paired({"network": "ring", "network.n": [10, 20], "traitors": [1, 2]})
    >>> [design.point(number) for number in range(len(design))]
    [{'network': 'ring', 'network.n': 10, 'traitors': 1}, {'network': 'ring', 'network.n': 20, 'traitors': 2}]
    >>> lies = paired({"traitors": [1, 2], "conduct": ["bluff", "breach"]}, control={"conduct": "honest"})
    >>> [lies.point(number)["conduct"] for number in range(len(lies))], lies.find_control_points(range(4)).tolist()
    (['bluff', 'breach', 'honest', 'honest'], [2, 3, 2, 3])

    Raises
    ------
    InputError
        If the factors have different numbers of levels, or a factor has no levels.
    """
    _check_where_is_text(where)
    read = {
        str(factor): _import_named_classes(str(factor), parse_levels(given, str(factor), distinct=False))
        for factor, given in factors.items()
    }

    sizes = {factor: len(given) for factor, given in read.items() if len(given) > 1}
    if len(set(sizes.values())) > 1:
        text = ", ".join(f"{factor} has {size}" for factor, size in sizes.items())
        raise InputError(
            f"paired factors must have the same number of levels: {text}", "use grid for every combination"
        )

    if control:
        read = _add_control_points(read, _read_control_levels(read, control))
    named = select_factors_with_named_levels(factors)
    return Design(read, side_by_side=True, where=where, control=tuple(control or ()), named=named)


def _add_control_points(
    read: Mapping[str, tuple[Any, ...]], control: Mapping[str, Level]
) -> dict[str, tuple[Any, ...]]:
    """Return paired levels with the control point of each point. The control points come last, each of them once."""
    size = max(map(len, read.values()))
    treated: list[tuple[Level, ...]] = []
    untreated: dict[tuple[str, ...], tuple[Level, ...]] = {}
    full_columns = [
        given if len(given) == size else [*given] * size for given in map(list_levels, read.values())
    ]
    for point in zip(*full_columns, strict=True):
        without = tuple(control.get(factor, level) for factor, level in zip(read, point, strict=True))
        name = [level_to_key(level.value) for level in without]
        untreated.setdefault(tuple(name), without)
        if name != [level_to_key(level.value) for level in point]:
            treated.append(point)

    columns = zip(*treated, *untreated.values(), strict=True)
    extended = dict(zip(read, map(join_levels, columns), strict=True))
    single = [factor for factor, given in read.items() if len(given) == 1]
    constant = {factor: read[factor] for factor in single if factor not in control}
    return extended | constant


def _import_named_classes(factor: str, given: tuple[Any, ...]) -> tuple[Any, ...]:
    """Import the classes in the user's own files that levels name, such as "mine.py:MyRule", and the guests."""
    if set(map(type, given)) <= PLAIN:
        return given
    text = repr(given)
    if ".py:" not in text and "negmas" not in text and not factor.endswith(".agent"):
        return given
    named: tuple[Any, ...] = import_classes_and_rename_levels(given)
    import_named_negmas_negotiators(factor, named)
    return named


def _quote_factors(factors: Iterable[str]) -> str:
    """Return factor names in the syntax of an expression. Names that are not Python identifiers get backquotes."""
    return ", ".join(factor if factor.isidentifier() else f"`{factor}`" for factor in factors)
