"""Marks that seaborn draws, if the picture of a sweep gets options such as ``kind="box"`` or ``marker="s"``."""

import re
from collections.abc import Mapping, Sequence
from typing import Any

import numpy as np
import pandas as pd
import seaborn as sns
from matplotlib.axes import Axes

from ...core.errors import InputError, quote_value
from ..runs.frames import number_groups
from .estimates import STEP, Estimates
from .marks import draw_rings
from .panels import Factor

__all__ = ["KINDS", "can_draw_rings", "observations", "seaborn_marks"]

KINDS = ("line", "scatter", "point", "bar", "box", "boxen", "violin", "strip", "swarm")
"""The values of the option `kind`."""

_DODGE = 0.3  # distance between the first and the last group at one level, with kind="point"


def observations(runs: pd.DataFrame, y: str, estimates: Estimates) -> pd.DataFrame:
    """Return the mean of each replicate at each point. Runs of one replicate are one observation."""
    factors = estimates.levels.columns.drop(STEP, errors="ignore")
    keys = [runs[name] for name in (*factors, "seed", "replicate")]
    means = estimates.values.groupby(keys, sort=False, dropna=False).mean()
    if STEP in estimates.levels.columns:
        return means.melt(var_name=STEP, value_name=y, ignore_index=False).reset_index().astype({STEP: float})
    return means.set_axis([y], axis=1).reset_index()


def can_draw_rings(options: Mapping[str, Any]) -> bool:
    """Return whether seaborn draws the means as points, at places that accord knows."""
    moves_points = {"estimator", "dodge", "native_scale", "orient"} & {*options}
    return options.get("kind", "line") in ("line", "point") and not moves_points


def _ring_means(
    ax: Axes,
    frame: pd.DataFrame,
    numbers: pd.DataFrame,
    along: Factor | None,
    hue: Factor | None,
    shades: Sequence[Any],
    kind: str,
) -> None:
    """Draw the rings of a line plot or a point plot. `numbers` has a row for each observation in the frame."""
    if along is None or (along.is_numeric and kind == "line"):
        x = frame[STEP if along is None else along.name]
    else:
        x = pd.Series(along.places(frame), index=frame.index).replace(-1, np.nan)
    points = numbers.assign(x=x, group=0 if hue is None else hue.places(frame))
    points = points.dropna(subset=["x", "mean"]).drop_duplicates(["x", "group"]).sort_values("x")

    dodge = _DODGE if kind == "point" and len(shades) > 1 else 0
    for place, offset in enumerate(np.linspace(-dodge / 2, dodge / 2, len(shades))):
        members = points[points["group"] == place]
        draw_rings(
            ax, members["x"].to_numpy(dtype=float) + offset, members, shades[place], is_curve=along is None
        )


def _find_numbers(frame: pd.DataFrame, estimates: Estimates) -> pd.DataFrame:
    """Return for each observation the numbers of its point, so that seaborn draws the intervals of a summary."""
    factors = list(estimates.levels.columns)
    points = number_groups(
        pd.concat([estimates.levels, frame[factors]], ignore_index=True), factors
    ).to_numpy()
    numbers = estimates.numbers.set_axis(points[: len(estimates.levels)])
    return numbers.reindex(points[len(estimates.levels) :]).set_axis(frame.index)


def _refuse_unknown_option(error: Exception, options: Mapping[str, Any], kind: str) -> None:
    """Raise InputError if an option caused an error. No signature lists them all, as seaborn passes them on."""
    match = re.search(r"(?:unexpected keyword|multiple values for) argument '(\w+)'", str(error))
    if match and match[1] in options:
        raise InputError(
            f"plot has no option {quote_value(match[1])}; use an option of seaborn.{kind}plot, or width for the size; "
            "change the axes afterwards, as in result.plot(...).set(xscale='log', title='Prices')"
        ) from None


def seaborn_marks(
    ax: Axes,
    frame: pd.DataFrame,
    y: str,
    along: Factor | None,
    hue: Factor | None,
    shades: Sequence[Any],
    estimates: Estimates,
    options: Mapping[str, Any],
) -> dict[str, Any]:
    """Draw observations with a function of seaborn, and return the mark of each group by its label."""
    numbers = _find_numbers(frame, estimates)
    intervals = numbers[["low", "high"]]

    def interval(values: Any) -> tuple[float, float]:
        low, high = intervals.loc[values.index[0]]
        mean = float(np.mean(values))  # it can exceed a bound by a rounding error
        return (min(float(low), mean), max(float(high), mean)) if np.isfinite(low) else (mean, mean)

    user_options = dict(options)
    kind = user_options.pop("kind", "line" if along is None or along.is_numeric else "point")
    look: dict[str, Any] = {"x": STEP if along is None else along.name, "y": y}
    if kind in ("line", "point", "bar"):
        look["errorbar"] = interval
    if kind == "line" and along is not None:
        look |= {"marker": "o", "err_style": "bars"}
    if kind == "point":
        look |= {"linestyle": "none", "dodge": _DODGE if len(shades) > 1 else False}
    if hue is not None:
        look |= {"hue": hue.name, "hue_order": hue.labels, "palette": list(shades)}
    else:
        look["color"] = shades[0]

    has_names = along is not None and not (along.is_numeric and kind in ("line", "scatter"))
    labelled = frame
    for factor in filter(None, (hue, along if has_names else None)):
        labelled = labelled.assign(
            **{factor.name: pd.Categorical.from_codes(factor.places(frame), pd.Index(factor.labels))}
        )
    if frame.empty:
        return {}

    is_log = "errorbar" in look and (bool(user_options.pop("log_scale", False)) or ax.get_yscale() == "log")
    if is_log:  # on such an axis, seaborn would take the mean of the logarithms
        ax.set_yscale("linear")
    try:
        getattr(sns, f"{kind}plot")(labelled, ax=ax, **(look | user_options))
    except (AttributeError, TypeError) as error:
        _refuse_unknown_option(error, user_options, kind)
        raise
    if can_draw_rings(options):
        _ring_means(ax, frame, numbers, along, hue, shades, kind)
    if is_log:
        ax.set_yscale("log")

    legend = ax.get_legend()
    if legend is None:
        return {}
    legend.remove()
    return {
        text.get_text(): mark for text, mark in zip(legend.get_texts(), legend.legend_handles, strict=True)
    }
