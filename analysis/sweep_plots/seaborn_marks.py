"""Marks that seaborn draws, if the picture of a sweep gets options such as ``kind="box"`` or ``marker="s"``."""

import re
from collections.abc import Mapping
from typing import Any

import numpy as np
import pandas as pd
import seaborn as sns
from matplotlib.axes import Axes

from ...core.errors import InputError, quote_value
from ..runs.frames import number_groups
from .estimates import STEP, Estimates
from .factors import Factor
from .look import Look
from .marks import draw_rings

__all__ = ["can_draw_rings", "observations", "seaborn_marks"]


_DODGE = 0.3  # distance between the first and the last group at one level, with kind="point"


def observations(runs: pd.DataFrame, y: str, estimates: Estimates) -> pd.DataFrame:
    """Return the mean of each replicate at each point. Runs of one replicate are one observation."""
    factors = estimates.levels.columns.drop(STEP, errors="ignore")
    keys = [runs[name] for name in (*factors, "seed", "replicate")]
    means = estimates.values.groupby(keys, sort=False, dropna=False).mean()
    if STEP in estimates.levels.columns:
        # Curves have a column for each step, but seaborn needs a row for each.
        rows_by_step = means.melt(var_name=STEP, value_name=y, ignore_index=False)
        return rows_by_step.reset_index().astype({STEP: float})
    return means.set_axis([y], axis=1).reset_index()


def can_draw_rings(options: Mapping[str, Any]) -> bool:
    """Return whether seaborn draws the means as points, at places that accord knows."""
    moves_points = any(name in options for name in ("estimator", "dodge", "native_scale", "orient"))
    return options.get("kind", "line") in ("line", "point") and not moves_points


def _draw_rings_around_means(
    ax: Axes, frame: pd.DataFrame, numbers: pd.DataFrame, look: Look, kind: str
) -> None:
    """Draw a ring around each mean of a line plot or a point plot that has a run outside the proven bounds.

    `numbers` is the result of `_look_up_estimates`.
    """
    along, hue, shades = look.along, look.hue, look.shades
    if along is None or (along.is_numeric and kind == "line"):
        x = frame[STEP if along is None else along.name]
    else:  # the levels stand at 0, 1, 2, ...; `places` gives -1 for a level that is not shown
        x = pd.Series(along.places(frame), index=frame.index).replace(-1, np.nan)
    points = numbers.assign(x=x, group=0 if hue is None else hue.places(frame))
    # All observations of a point have the same numbers, so one row for each point is enough.
    points = points.dropna(subset=["x", "mean"]).drop_duplicates(["x", "group"]).sort_values("x")

    dodge = _DODGE if kind == "point" and len(shades) > 1 else 0
    for group, offset in enumerate(np.linspace(-dodge / 2, dodge / 2, len(shades))):
        members = points[points["group"] == group]
        draw_rings(
            ax, members["x"].to_numpy(dtype=float) + offset, members, shades[group], is_curve=along is None
        )


def _look_up_estimates(frame: pd.DataFrame, estimates: Estimates) -> pd.DataFrame:
    """Return a row for each observation, with the mean of its point and the interval from `low` to `high`."""
    factors = list(estimates.levels.columns)
    # Points and observations are numbered together, so that those with the same levels get the same id.
    all_levels = pd.concat([estimates.levels, frame[factors]], ignore_index=True)
    ids = number_groups(all_levels, factors).to_numpy()
    point_count = len(estimates.levels)
    point_ids, observation_ids = ids[:point_count], ids[point_count:]
    numbers_by_id = estimates.numbers.set_axis(point_ids)
    return numbers_by_id.reindex(observation_ids).set_axis(frame.index)


def _choose_arguments(kind: str, y: str, look: Look) -> dict[str, Any]:
    """Return the default arguments for seaborn's function of this kind: the columns, the markers and the colours."""
    arguments: dict[str, Any] = {"x": STEP if look.along is None else look.along.name, "y": y}
    if kind == "line" and look.along is not None:
        arguments |= {"marker": "o", "err_style": "bars"}
    if kind == "point":
        arguments |= {"linestyle": "none", "dodge": _DODGE if len(look.shades) > 1 else False}
    if look.hue is not None:
        arguments |= {"hue": look.hue.name, "hue_order": look.hue.labels, "palette": list(look.shades)}
    else:
        arguments["color"] = look.shades[0]
    return arguments


def _label_levels(frame: pd.DataFrame, along: Factor | None, hue: Factor | None, kind: str) -> pd.DataFrame:
    """Return the frame with labels in place of the levels of both factors. Levels on a numeric axis stay numbers."""
    factors = [] if hue is None else [hue]
    if along is not None:
        has_numeric_axis = along.is_numeric and kind in ("line", "scatter")
        if not has_numeric_axis:
            factors.append(along)

    labelled = frame
    for factor in factors:
        labels = pd.Categorical.from_codes(factor.places(frame), pd.Index(factor.labels))
        labelled = labelled.assign(**{factor.name: labels})
    return labelled


def _refuse_unknown_option(error: Exception, options: Mapping[str, Any], kind: str) -> None:
    """Raise InputError if the message of an error names one of the user's options as a wrong argument.

    The options cannot be checked in advance, because seaborn passes unknown ones on to matplotlib.
    """
    match = re.search(r"(?:unexpected keyword|multiple values for) argument '(\w+)'", str(error))
    if match and match[1] in options:
        raise InputError(
            f"plot has no option {quote_value(match[1])}",
            f"use an option of seaborn.{kind}plot, or width for the size; "
            "change the axes afterwards, as in result.plot(...).set(xscale='log', title='Prices')",
        ) from None


def seaborn_marks(ax: Axes, frame: pd.DataFrame, y: str, look: Look, estimates: Estimates) -> dict[str, Any]:
    """Draw observations with a function of seaborn, and return the mark of each group by its label."""
    numbers = _look_up_estimates(frame, estimates)
    intervals = numbers[["low", "high"]]

    def get_interval(values: Any) -> tuple[float, float]:
        """Return accord's interval for the observations of one point, so that seaborn does not compute its own."""
        low, high = intervals.loc[values.index[0]]
        mean = float(np.mean(values))  # it can exceed a bound by a rounding error
        if not np.isfinite(low):
            return mean, mean
        return min(float(low), mean), max(float(high), mean)

    user_options = dict(look.seaborn_options)
    default_kind = "line" if look.along is None or look.along.is_numeric else "point"
    kind = user_options.pop("kind", default_kind)
    arguments = _choose_arguments(kind, y, look)
    draws_means = kind in ("line", "point", "bar")
    if draws_means:
        arguments["errorbar"] = get_interval
    labelled = _label_levels(frame, look.along, look.hue, kind)
    if frame.empty:
        return {}

    # On a logarithmic axis, seaborn would take the mean of the logarithms. It therefore draws the means on a linear
    # axis, which becomes logarithmic afterwards.
    is_log = False
    if draws_means:
        asks_for_log = bool(user_options.pop("log_scale", False))
        is_log = asks_for_log or ax.get_yscale() == "log"
    if is_log:
        ax.set_yscale("linear")
    try:
        getattr(sns, f"{kind}plot")(labelled, ax=ax, **(arguments | user_options))
    except (AttributeError, TypeError) as error:
        _refuse_unknown_option(error, user_options, kind)
        raise
    if can_draw_rings(look.seaborn_options):
        _draw_rings_around_means(ax, frame, numbers, look, kind)
    if is_log:
        ax.set_yscale("log")

    legend = ax.get_legend()
    if legend is None:
        return {}
    legend.remove()
    return {
        text.get_text(): mark for text, mark in zip(legend.get_texts(), legend.legend_handles, strict=True)
    }
