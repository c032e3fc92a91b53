"""Many runs: any result of a sweep against its factors, as seaborn's FacetGrid or on the user's Axes.

`draw` reads the user's arguments. `roles` then places the factors, `content` chooses the results and estimates their
means, `look` chooses the colours and scales, `drawing` fills the panels, and `captions` describes them.
"""

from collections.abc import Mapping, Sequence
from logging import getLogger
from typing import Any

lazy from matplotlib.axes import Axes
lazy from matplotlib.figure import Figure
lazy from seaborn import FacetGrid

from ...core.errors import InputError
from ...experiments.frames.outcomes import issues
from ...experiments.frames.trade_names import add_trade_names
from ...experiments.result import Result
from ..figures import figures
from ..runs.frames import number_groups
from ..runs.quantities import quantities
from ..runs.reporter_names import find_reporters
from ..statistics.by_factor import has_sampled_design
from ..statistics.of_result import list_column_names
from ..statistics.pairs import list_varied_factors
from ..statistics.result_cautions import list_result_captions
from ..statistics.worst_attacks import find_worst_end
from ..styles.fitting import add_cautions, check_place, wrap_titles
from ..styles.style import style
from ..vocabulary.cautions import list_paper_cautions
from ..vocabulary.settings import name_setting
from .content import list_step_columns, plan_picture
from .drawing import draw_picture
from .roles import Choice, assign_roles, choose_factors

__all__ = ["draw", "draw_for_report", "without_pooling"]

_LOG = getLogger(__name__)


def draw(
    result: Result,
    y: str | Sequence[str] = "",
    *,
    x: str = "",
    by: str = "",
    against: Mapping[str, Any] | None = None,
    figure: str = "",
    ax: Axes | None = None,
    width: float | None = None,
    shows_cautions: bool = True,
    **options: Any,
) -> FacetGrid | Figure | Axes:
    """Draw a result of a sweep against its factors. `accord.Result.plot` explains the parameters.

    Even without `shows_cautions`, the cautions about the drawn results appear. Hints go to the log.
    """
    check_place(ax, width)
    requested = [] if y is None else list_column_names([y])
    names = [name for name in requested if name]
    if len(names) > 1 and ax is not None:
        raise InputError("ax is one panel, but each result needs its own", "leave out ax, or name one result")
    has_options = any((x, by, against, options))
    if figure:
        if names or has_options:
            raise InputError(
                f"figure {figure} chooses its own columns", "give either figure or the other arguments"
            )
        return _draw_from_catalogue(result, figure, ax=ax, width=width, shows_cautions=shows_cautions)

    choice = choose_factors(x, by, options)
    # In place of a result, `y` can name a figure of the catalogue, or a factor for the horizontal axis.
    if not x and _may_name_figure_or_factor(result, names):
        name = names[0]
        is_factor = name in list_varied_factors(result)
        if figures.get(name) and not has_options:
            try:
                return _draw_from_catalogue(result, name, ax=ax, width=width, shows_cautions=shows_cautions)
            except InputError:
                # If the figure cannot be drawn and a factor has the same name, that factor is used below.
                if not is_factor:
                    raise
        if is_factor:
            choice = choice._replace(x=name)
            names = []  # `plan_picture` then chooses the results

    wraps = bool(options.get("col_wrap"))
    picture = plan_picture(result, names, choice, against, has_one_panel=ax is not None, wraps_columns=wraps)
    cautions = list_paper_cautions(result, picture.estimates) if shows_cautions else []
    cautions += list_result_captions(result, picture.estimates, against)
    drawn = draw_picture(picture, cautions, ax=ax, width=width, options=options)
    for hint in picture.hints:
        _LOG.warning(hint)
    return drawn


def draw_for_report(result: Result, y: str, x: str) -> Any:
    """Draw a grid without hints, fixed settings, padding and cautions about the sweep, which a report has elsewhere."""
    picture = plan_picture(result, [y], Choice(x), None, has_one_panel=False, wraps_columns=False)
    cautions = list_result_captions(result, picture.estimates)
    # the report adds the figure's note to its caption, and this note names the omitted runs
    estimates = {name: points._replace(omitted_runs="") for name, points in picture.estimates.items()}
    picture = picture._replace(estimates=estimates, fixed_settings="", padding_note="")
    return draw_picture(picture, cautions, ax=None, width=None, options={})


def _draw_from_catalogue(
    result: Result, name: str, *, ax: Axes | None, width: float | None, shows_cautions: bool
) -> Figure | Axes:
    drawn = figures[name](result, ax=ax, width=width)
    cautions = list_paper_cautions(result, figures[name].needs) if shows_cautions else []
    cautions += list_result_captions(result, figures[name].needs)
    with style():
        add_cautions(drawn, cautions)
    if cautions and ax is not None:
        wrap_titles(ax)
    return drawn


def _may_name_figure_or_factor(result: Result, names: Sequence[str]) -> bool:
    """Return whether the user has given a single name, which is not that of a result."""
    if len(names) != 1 or names[0] in quantities:
        return False
    # A result can be a column of the runs or of the steps, a reporter of the agents, or an issue of a negotiation.
    stored_names = {
        *add_trade_names(result.runs).columns,
        *list_step_columns(result),
        *find_reporters(result),
        *issues([*result.runs.columns]),
    }
    # The factors have columns too, but they are not results.
    result_names = stored_names - set(result.design.levels)
    return names[0] not in result_names


def without_pooling(result: Result, x: str = "", y: str = "") -> tuple[Result, str]:
    """Return the runs with the first level of each factor that a picture of `y` would average, and these levels."""
    runs = result.runs
    factors = [name for name in list_varied_factors(result) if runs[name].nunique(dropna=False) > 1]
    roles = assign_roles(result, Choice(x), factors, has_one_panel=False)
    averaged = roles.combined  # the factors that have no axis, colour or panel
    # If it is known whether high or low values of `y` are bad, a picture shows the worst attack, and not their mean.
    if y and find_worst_end(runs, y):
        averaged = [name for name in roles.combined if name not in roles.attacks]

    # `number_groups` gives each run the number of its combination of levels. The first run is in group 0.
    shown_groups = number_groups(runs, [name for name in factors if name not in averaged])
    is_nothing_averaged = shown_groups.equals(number_groups(runs, factors))
    if has_sampled_design(result) or is_nothing_averaged:
        return result, ""
    has_first_levels = number_groups(runs, averaged) == 0
    return result.only(runs["run"][has_first_levels]), name_setting(result, averaged, place=0)
