"""`accord.plot`: one call draws any run or result with matplotlib.

>>> import accord
>>> accord.plot(accord.models.Averaging(network="petersen", rng=1).run())
<Page size ...>

`run_plots` draws a model, and `sweep_plots` draws the result of a sweep.
"""

from collections.abc import Sequence
from typing import Any, Literal, cast, overload

import mesa
import pandas as pd
lazy from matplotlib.axes import Axes
lazy from matplotlib.figure import Figure
lazy from seaborn import FacetGrid

from ..core.calls import count_as_one_call
from ..core.errors import InputError, quote_value
from ..experiments.frames.interval_choice import use_interval
from ..experiments.result import Result
from .styles.pyplot_figures import add_to_pyplot
lazy from .run_plots.picture import picture, picture_on
lazy from .runs.renamed_columns import find_meant_column
lazy from .statistics.of_result import list_column_names
lazy from .styles.fitting import check_place
lazy from .sweep_plots.picture import draw

__all__ = ["plot"]


@overload
def plot(
    drawn: Result | mesa.Model | pd.DataFrame,
    *columns: str | Sequence[str],
    ax: Axes,
    width: float | None = None,
    **options: Any,
) -> Axes: ...
@overload
def plot(
    drawn: Result | pd.DataFrame,
    *columns: str | Sequence[str],
    figure: Literal[""] = "",
    ax: None = None,
    width: float | None = None,
    **options: Any,
) -> FacetGrid: ...
@overload
def plot(
    drawn: Result | mesa.Model,
    *columns: str | Sequence[str],
    ax: None = None,
    width: float | None = None,
    **options: Any,
) -> Figure: ...
@count_as_one_call
def plot(
    drawn: Any,
    *columns: str | Sequence[str],
    ax: Axes | None = None,
    width: float | None = None,
    **options: Any,
) -> Any:
    """Draw a run or the result of a sweep, using the fonts, sizes and colours that you have set in matplotlib.

    Without `ax`, the picture is a new figure of pyplot, and the current one, for ``plt.savefig`` and ``plt.show``.
    In a loop, close it with ``plt.close()``.

    Parameters
    ----------
    drawn
        The result of a sweep, its table ``result.tolerance()``, or an accord or Mesa model before, during or after
        its run.
    *columns
        For a result: the column to draw, such as "steps" or the name of a reporter, or a list of columns. By
        default, this is the result that `summary()` prints first.
    ax
        Your own Axes, for a picture with one panel.
    width
        Exact width of the figure in inches, such as 3.4.
    **options
        For a result: the options of `Result.plot`, such as ``x="traitors"``, ``by="rule"`` or
        ``figure="tolerance-map"``. For a model: ``panel=0`` or ``panel=1``.

    Returns
    -------
    matplotlib.figure.Figure, seaborn.FacetGrid or matplotlib.axes.Axes
        A Figure for a run or for a figure from the catalogue, and a FacetGrid for a column of a result or for
        the table of tolerance. The grid's `caption` has a text for a paper, which ``caption.latex()`` escapes. If you
        pass `ax`, it is returned instead.

    Raises
    ------
    InputError
        If the object cannot be drawn, or if a column does not exist. The message names a call that works.
    """
    picture = _draw_picture(drawn, columns, ax, width, options)
    return add_to_pyplot(picture) if ax is None else picture


def _draw_picture(
    drawn: Any,
    columns: Sequence[str | Sequence[str]],
    ax: Axes | None,
    width: float | None,
    options: dict[str, Any],
) -> Any:
    if isinstance(drawn, Result):
        if len(columns) > 1:
            raise InputError(
                "plot takes one column, or one list",
                'name factors as in plot("steps", x="traitors", by="rule")',
            )

        chosen = columns[0] if columns else options.pop("y", None)
        given_names = [] if chosen is None else list_column_names([chosen])
        by_step = str(options.get("x")) in ("step", "time", "mesa_time")
        names = [find_meant_column(drawn, name, by_step=by_step) for name in given_names]
        with use_interval(options.pop("interval", "auto")):
            return draw(drawn, names, ax=ax, width=width, **options)
    if isinstance(drawn, mesa.Model):
        panel = options.pop("panel", None)
        if columns or options:
            given = ", ".join([*map(quote_value, columns), *options])
            raise InputError(
                f"{given}: a single run has no columns to choose", "call plot() without arguments"
            )
        check_place(ax, width)
        return picture(drawn, width=width, panel=panel) if ax is None else picture_on(ax, drawn, panel)
    if isinstance(drawn, type) and issubclass(drawn, mesa.Model):
        raise InputError(
            f"{drawn.__name__} is a class", f"plot a model of it, as in accord.plot({drawn.__name__}())"
        )
    if isinstance(drawn, pd.DataFrame) and hasattr(type(drawn), "_draw"):  # the table of `Result.tolerance`
        if columns or options.keys() - {"shows_cautions"}:
            raise InputError(
                "the table of tolerance() has only one figure",
                "select its rows, and give only ax, width or shows_cautions",
            )
        return cast(Any, drawn)._draw(ax=ax, width=width, **options)
    given = "a DataFrame" if isinstance(drawn, pd.DataFrame) else quote_value(drawn)
    raise InputError(
        f"{given} cannot be drawn",
        "plot a model, such as accord.models.Averaging(rng=1), or the result of accord.sweep(...)",
    )
