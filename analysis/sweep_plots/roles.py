"""Roles: which factors of a sweep go on the horizontal axis, into colours and into panels, and which are combined."""

from collections.abc import Mapping, Sequence
from copy import copy
from dataclasses import replace
from typing import Any, NamedTuple

import pandas as pd

from ...core.columns import choose_unused_column_names
from ...core.errors import InputError, UnknownNameError, quote_value
from ...experiments.result import Result
from ...models.shares import SHARE
from ..statistics.by_factor import has_sampled_design
from ..statistics.pairs import Pairs, list_varied_factors
from ..statistics.worst_attacks import list_attack_factors
from .estimates import STEP

__all__ = [
    "FACTOR_OPTIONS",
    "MAX_LEVELS",
    "Choice",
    "Roles",
    "assign_roles",
    "check_factors",
    "choose_factors",
    "list_separated_factors",
    "list_shown_factors",
    "rename_step_factor",
    "require_one_panel",
]

_MAX_COLOURS = 7  # largest number of levels that different colours can show
MAX_LEVELS = 24  # largest number of levels that have a panel each, or an entry in the legend
FACTOR_OPTIONS = ("hue", "col", "row")


class Choice(NamedTuple):
    """The factors that the user has chosen for the horizontal axis, the colours and the panels. Each can be empty."""

    x: str = ""
    by: str = ""
    col: str = ""
    row: str = ""


class Roles(NamedTuple):
    """The factors on the horizontal axis, in colours and in panels, and those whose levels are combined.

    `attacks` are those of the combined factors that have the standard attacks or placements.
    """

    x: str
    by: str
    panels: list[str]
    combined: list[str]
    is_sample: bool
    rows_first: bool
    attacks: Sequence[str] = ()


def choose_factors(x: str, by: str, options: Mapping[str, Any]) -> Choice:
    """Combine `x` and `by` with seaborn's options `hue`, `col` and `row`."""
    chosen = {option: options.get(option) for option in FACTOR_OPTIONS}
    for option, factor in chosen.items():
        if not isinstance(factor, str | None):
            raise InputError(
                f'{option}={quote_value(factor)} must be the name of one factor, such as "traitors"'
            )

    hue, col, row = (factor or "" for factor in chosen.values())
    if by and hue and by != hue:
        raise InputError(
            f"by={quote_value(by)} and hue={quote_value(hue)} both choose the colours", "give only one"
        )
    if row and options.get("col_wrap"):
        raise InputError("col_wrap fills several rows, so it cannot be combined with row", "give only one")
    return Choice(x, by or hue, col, row)


def rename_step_factor(result: Result, choice: Choice) -> tuple[Result, Choice]:
    """Give another name to a factor that is called `step`, because this name belongs to the steps of the runs."""
    if STEP not in list_varied_factors(result):
        return result, choice
    names = choose_unused_column_names([STEP], {*result.runs.columns}, "_level")
    levels = {names.get(factor, factor): values for factor, values in result.design.levels.items()}
    renamed = copy(result)
    vars(renamed).update(
        runs=result.runs.rename(columns=names), _design=replace(result.design, levels=levels)
    )
    by, col, row = (names.get(factor, factor) for factor in (choice.by, choice.col, choice.row))
    return renamed, Choice(choice.x, by, col, row)


def check_factors(result: Result, choice: Choice) -> None:
    """Raise InputError unless the factors that the user has chosen can be drawn together."""
    for option, factor in {"by": choice.by, "col": choice.col, "row": choice.row}.items():
        if factor and factor in (choice.x, STEP):
            raise InputError(
                f"{factor} belongs on the horizontal axis", f"choose another factor for {option}"
            )
    for factor in filter(None, choice):
        if factor not in (*list_varied_factors(result), STEP):
            raise UnknownNameError("factor with several levels", factor, [*list_varied_factors(result), STEP])

    if choice.col and choice.col == choice.row:
        raise InputError(f"col and row are both {choice.col}", "give only one")
    for factor in filter(None, (choice.col, choice.row)):
        if result.runs[factor].nunique() > MAX_LEVELS:
            raise InputError(
                f"{factor} has more than {MAX_LEVELS} levels, too many for panels", "use it as x or hue"
            )


def list_shown_factors(result: Result, shown: pd.DataFrame, choice: Choice, pairs: Pairs | None) -> list[str]:
    """Return the factors that the user has chosen, and those that vary among the `shown` runs."""
    varied = list_varied_factors(result)
    # a selection of runs can have fewer levels than its sweep
    constant = {name for name in varied if shown[name].nunique(dropna=False) <= 1}
    hidden = constant - set(choice)
    factors = [name for name in varied if name not in hidden]
    off_axis = {choice.by, choice.col, choice.row}
    if pairs is not None and off_axis.issuperset(factors):  # the only other level is on the axis
        compared = [name for name in varied if name not in (*off_axis, *pairs.shared)]
        return factors + compared[:1]
    return factors


def assign_roles(
    result: Result,
    choice: Choice,
    factors: Sequence[str],
    *,
    has_one_panel: bool,
    prefers_worst: bool = False,
) -> Roles:
    """Give a role to each factor for which the user has chosen none.

    If the picture has no room for all factors, the standard attacks and placements are the first to be combined.
    With `prefers_worst`, they are also combined if the picture would need panels that the user has not chosen.
    """
    roles = _place_factors(result, choice, factors, has_one_panel=has_one_panel)
    has_unchosen_panels = any(factor not in choice for factor in roles.panels)
    is_crowded = bool(roles.combined) or (prefers_worst and has_unchosen_panels)
    if not is_crowded or has_sampled_design(result):
        return roles

    attacks = list_attack_factors(result.runs, [factor for factor in factors if factor not in choice])
    others = [factor for factor in factors if factor not in attacks]
    without_attacks = _place_factors(result, choice, others, has_one_panel=has_one_panel)
    has_gained_nothing = without_attacks.combined == roles.combined  # these have too many levels for any role
    if has_gained_nothing and not prefers_worst:
        return roles
    return without_attacks._replace(combined=[*attacks, *without_attacks.combined], attacks=attacks)


def _place_factors(result: Result, choice: Choice, factors: Sequence[str], *, has_one_panel: bool) -> Roles:
    """Fill the axis, the colours and the panels in this order, and combine the remaining factors."""
    runs = result.runs
    is_sample = bool(factors) and has_sampled_design(result)
    unchosen = [factor for factor in factors if factor not in choice]
    x = choice.x or _choose_axis(runs, unchosen, is_sample=is_sample)
    others = [factor for factor in unchosen if factor != x]

    if is_sample:  # a level of a group must be shared by several points
        separable = _list_with_few_levels(runs, others, min(_MAX_COLOURS, len(result.design) // 2))
        for_colours = separable
    else:
        separable = _list_with_few_levels(runs, others, MAX_LEVELS)
        for_colours = _list_with_few_levels(runs, others, _MAX_COLOURS) + _list_numeric(runs, others)
        if has_one_panel:
            for_colours += separable
    by = choice.by or next(iter(for_colours), "")

    unplaced = (factor for factor in separable if factor != by)
    col = choice.col or next(unplaced, "")
    row = choice.row or next(unplaced, "")
    panels = list(filter(None, (col, row)))
    combined = [factor for factor in others if factor not in (by, *panels)]
    return Roles(x, by, panels, combined, is_sample and x != STEP, rows_first=bool(row) and not col)


def _choose_axis(runs: pd.DataFrame, factors: Sequence[str], *, is_sample: bool) -> str:
    """Return the first factor with numbers, or else the first one.

    A sample prefers numbers with many levels. A grid prefers more than two numbers of traitors, if the first factor
    with numbers can have colours instead.
    """
    numeric = _list_numeric(runs, factors)
    few = _list_with_few_levels(runs, numeric, _MAX_COLOURS)
    if is_sample:
        numeric.sort(key=lambda factor: factor in few)
    elif numeric and numeric[0] in few:
        traitors = [name for name in numeric if name in ("traitors", SHARE) and runs[name].nunique() > 2]
        numeric = [*traitors, *numeric]
    return next(iter([*numeric, *factors]), "model")


def _list_numeric(runs: pd.DataFrame, factors: Sequence[str]) -> list[str]:
    return [factor for factor in factors if runs[factor].dtype.kind in "iuf"]


def _list_with_few_levels(runs: pd.DataFrame, factors: Sequence[str], most: int) -> list[str]:
    return [factor for factor in factors if runs[factor].nunique(dropna=False) <= most]


def list_separated_factors(roles: Roles) -> list[str]:
    """Return the columns whose levels have separate points. Without a factor, the model is the only level."""
    placed = dict.fromkeys([roles.x, roles.by, *roles.panels])
    factors = [name for name in placed if name not in ("", STEP)]
    return factors or ["model"]


def require_one_panel(runs: pd.DataFrame, roles: Roles) -> None:
    """Raise InputError if a factor needs panels."""
    if not roles.panels:
        return
    name = roles.panels[0]
    level = runs[name].tolist()[0]
    chosen = f"{name}={level!r}" if name.isidentifier() else f"**{ ({name: level})!r}"
    raise InputError(
        f"ax is one panel, but each level of {name} needs its own",
        f"leave out ax, or choose one level first, as in result.select({chosen})",
    )
