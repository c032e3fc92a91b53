"""One run: a picture with the one or two panels that tell most about its model."""

import re
from collections.abc import Callable
from dataclasses import replace
from functools import partial
from logging import getLogger
from textwrap import fill
from typing import Any, NamedTuple, TypeGuard

from matplotlib.axes import Axes
lazy import mesa

from ...core.errors import InputError, quote_value
from ...core.fields import list_entry_names
from ...core.side_effects import SideEffectError
from ...experiments.user_code.model_types import has_network
from ...models.agreement import AgreementModel
from ...models.declarations import Feature, features
from ...models.mesa_model.reports import Reports, read_reports
from ...models.networks.network import Network
from ...models.society.society import Society
from ...models.society.traitor_reports import list_conducts_that_acted
from ..labels import number, plural, shortened
from ..runs.comparing import OtherRunError
from ..runs.moves import write_move_sentence
from ..styles.fitting import fit, keep_width
from ..styles.lettering import formulas_in, keep_as_text
from ..styles.style import PAGE, Page, font_size, recolour, style, use_print_settings
from ..subjects.held_values import Trail
from ..subjects.mesa_model import agents_in, is_society, space_of
from ..subjects.model_types import has_mesa_model
from ..vocabulary.text_forms import write_text_form
from .diagrams import main_diagrams
from .diagrams.plots import Plot
from .panels import (
    MAX_NODES,
    draw_columns,
    draw_network,
    draw_reporters,
    draw_space,
    draw_values,
    held_so_far,
    read_curves,
)
from .rendering import draw_plot
from .sequences.chart import SequenceChart
from .sequences.sheet import Sheet
from .society import draw_society

__all__ = ["picture", "picture_on"]


Paint = Callable[[Axes, Any], None]
"""A function that draws one panel of a run at its present step."""

_STEP = re.compile(r"^Step$|\b[Ss]tep(?= \d)")
_MAX_PARTIES_AT_USUAL_SIZE = 10
_MAX_CONDUCT_LENGTH = 120  # letters with which the title describes a conduct, which is how traitors behave
_LETTERS_PER_INCH = 15  # in the title
_MIN_WIDTH_FOR_TWO_PANELS = 5  # in inches; in a narrower picture, one panel is above the other


class _Content(NamedTuple):
    """The functions that draw the panels of a picture, and the data that determine its size.

    `plots` is empty unless the model has a main diagram. `chart` is None unless the picture is a sequence chart.
    """

    panels: list[Paint]
    plots: list[Plot]
    chart: SequenceChart | None = None


def picture(model: mesa.Model, *, width: float | None = None, panel: int | None = None) -> Page:
    """Return a picture of a run at its present step. `accord.models.AgreementModel.plot` explains the parameters.

    Many models have a main picture. Other runs with messages have a sequence chart. The rest have up to
    two panels: where the parties are, and what they held over time. The model itself is not changed. A run with code
    of the user has recorded what the picture needs; other runs can be repeated.
    """
    run = getattr(model, "mesa_model", model)  # for a wrapped Mesa model, the panels draw the model inside
    panels, plots, chart = _choose_content(model, panel)
    with style():
        if chart is not None:
            page = chart.figure(width)
            recolour(page)
            if width is not None:
                keep_width(page)
            return page

        # Sizes are in inches. `PAGE` is the width of two columns of a journal, and a `Page` is a figure.
        page_width = width or (PAGE if len(panels) > 1 else 0.65 * PAGE)
        height = 0.42 * PAGE
        if width is None and plots:
            width_factor, height_factor = _choose_scale(model, plots)
            page_width = min(width_factor * page_width, PAGE)
            height *= height_factor
        page = Page(figsize=(page_width, height), layout="constrained")

        columns = len(panels) if page_width >= _MIN_WIDTH_FOR_TWO_PANELS else 1
        all_axes = []
        for place, paint in enumerate(panels, start=1):
            ax = page.add_subplot(len(panels) // columns, columns, place)
            all_axes.append(ax)
            paint(ax, run)

        title = _name_conducts(model)
        if title:
            page.suptitle(fill(title, int(_LETTERS_PER_INCH * page_width)), fontsize=font_size(8))
        recolour(page)  # apply the user's palette, if there is one
        keep_as_text(page)  # dollar signs begin no formula
        if width is not None:
            fit(page, all_axes, aspect=0.75)
    return page


def picture_on(ax: Axes, model: mesa.Model, panel: int | None = None) -> Axes:
    """Draw the only panel of a run's picture, or the one with the number `panel`, on the given Axes.

    Raises InputError if the picture has two panels and none is chosen, or if the Axes are too low for a sequence chart.
    """
    panels = _choose_content(model, panel).panels
    if len(panels) > 1:
        raise InputError(
            "ax is one panel, but the picture of this run has two",
            "add panel=0 for the parties, or panel=1 for the values over time",
        )
    use_print_settings(ax.figure.figure)
    # What the user has already drawn keeps its colours and its formulas.
    user_artists = ax.figure.findobj()
    user_formulas = formulas_in(ax.figure)
    with style():
        paint = panels[0]
        paint(ax, getattr(model, "mesa_model", model))
        recolour(ax.figure, but=user_artists)
        keep_as_text(ax.figure, but=user_formulas)
    return ax


def _name_conducts(model: mesa.Model) -> str:
    """Return a sentence with the conduct of each kind of traitors; empty without traitors."""
    if not isinstance(model, AgreementModel):
        return ""
    if is_society(model) and model.has_moves:
        conducts = list_conducts_that_acted(model.mesa_model)
        acting = shortened(", ".join(conducts) or "no conduct", _MAX_CONDUCT_LENGTH)
        return write_move_sentence(f"{acting} acted")
    built_in = [
        name for field in type(model.scenario).model_fields.values() for name in list_entry_names(field)
    ]
    sentences = []
    for kind in model.scenario.traitors_by_kind():
        conduct = write_text_form(number(kind.conduct), built_in)
        sentences.append(f"{kind.noun.capitalize()}s: {shortened(conduct, _MAX_CONDUCT_LENGTH)}.")
    return " ".join(sentences)


def _draw_diagram(plot: Plot, ax: Axes, model: mesa.Model) -> None:
    """Draw a finished plot. The parameter `model` is there because every `Paint` takes it."""
    draw_plot(ax, plot)


def _rename_steps(plot: Plot, noun: str) -> Plot:
    """Return a plot with the model's word for a step, such as "round". In the browser, titles keep "step"."""

    def rename(text: str) -> str:
        return _STEP.sub(lambda step: noun if step[0].islower() else noun.capitalize(), text)

    marks = [mark._replace(name=rename(mark.name), texts=[*map(rename, mark.texts)]) for mark in plot.marks]
    return plot._replace(title=rename(plot.title), x=plot.x._replace(name=rename(plot.x.name)), marks=marks)


def _choose_scale(model: mesa.Model, plots: list[Plot]) -> tuple[float, float]:
    """Return factors for the usual width and height of a figure. Networks and rows with many names need more room."""
    first = plots[0]
    if first.scale:
        return first.scale
    has_labelled_axes = first.x.name or first.y.names  # the plot of a network has none
    if not has_labelled_axes and has_network(model) and model.network.n > _MAX_PARTIES_AT_USUAL_SIZE:
        return 1.5, 1.8

    named_rows = sum(1 for name in first.y.names if name)
    width_factor = 1.0 if len(plots) > 1 else 1.15
    extra_rows = max(named_rows - _MAX_PARTIES_AT_USUAL_SIZE, 0)
    return width_factor, 1.2 + 0.035 * extra_rows


def _has_chart(model: mesa.Model) -> TypeGuard[AgreementModel]:
    """Return whether the picture is a sequence chart: the run has messages and has begun, and has no main diagram."""
    if not isinstance(model, AgreementModel) or Feature.MESSAGES not in features(model):
        return False
    return model.clock > 0 and not main_diagrams(model)


def _choose_content(model: mesa.Model, panel: int | None) -> _Content:
    """Return all panels of a run's picture, or the one with the given number."""
    try:
        content = _build_content(model)
    except (OtherRunError, SideEffectError) as error:  # the run cannot be repeated
        getLogger(__name__).warning("the picture shows only the recorded steps, because %s", error)
        content = _Content([draw_columns], plots=[])
    if panel is None:
        return content

    panels = content.panels
    if not isinstance(panel, int) or not -len(panels) <= panel < len(panels):
        raise InputError(
            f"panel={quote_value(panel)}: the picture of this run has {plural(len(panels), 'panel')}",
            f"use {' or '.join(f'panel={index}' for index in range(len(panels)))}",
        )
    return content._replace(panels=[panels[panel]])


def _build_content(model: mesa.Model) -> _Content:
    """Return all panels of a run's picture. This can repeat the run."""
    if _has_chart(model):
        chart = SequenceChart.of(model).cut()  # `cut` leaves out lines of a long chart
        chart = replace(chart, title=f"{_name_conducts(model)} {chart.title}".lstrip())
        return _Content([partial(_draw_chart, chart)], plots=[], chart=chart)

    diagrams = []
    plots = []
    if isinstance(model, AgreementModel):
        diagrams = main_diagrams(model)
        plots = [plot for diagram in diagrams for plot in diagram.plots(model)]
    del plots[1:-1]  # only two panels fit, so keep the first and the last plot
    if not plots:
        run = getattr(model, "mesa_model", model)
        if isinstance(run, AgreementModel):
            return _Content(_choose_panels(run), plots=[])
        reports = model.read_reports() if has_mesa_model(model) else read_reports(model)
        return _Content(_choose_mesa_panels(run, reports), plots=[])

    assert isinstance(model, AgreementModel)  # other models have no plots
    panels: list[Paint] = [partial(_draw_diagram, _rename_steps(plot, model.step_noun)) for plot in plots]
    if len(plots) == 1 and diagrams[0].with_history:
        panels.append(_choose_history_panel(held_so_far(model)))
    return _Content(panels, plots)


def _draw_chart(chart: SequenceChart, ax: Axes, model: mesa.Model) -> None:
    """Draw the sequence chart of a run. Its texts need a fixed height."""
    box = ax.get_window_extent()
    width, height = box.width / ax.figure.dpi, box.height / ax.figure.dpi
    sheet = Sheet(chart, width)
    if height < 0.9 * sheet.height:
        raise InputError(
            f"ax is {height:.1f} inches high, but the sequence chart of this run needs {sheet.height:.1f}",
            "make it higher, or give width in place of ax",
        )
    ax.set(xlim=(0, sheet.width), ylim=(-max(sheet.height, height), 0))
    ax.set_axis_off()
    sheet.paint(ax)


def _choose_panels(model: AgreementModel) -> list[Paint]:
    """Return the panels for a model of accord."""
    trail = held_so_far(model)
    network = getattr(model, "network", None)
    if isinstance(network, Network) and network.n <= MAX_NODES and not _is_complete(network):
        return [partial(draw_network, trail), _choose_history_panel(trail)]
    return [_choose_history_panel(trail)]


def _choose_history_panel(trail: Trail | None) -> Paint:
    """Return the panel that shows the run over time.

    A trail has the values that the parties held at each step. Without one, the panel shows the recorded columns.
    """
    return draw_columns if trail is None else partial(draw_values, trail)


def _is_complete(network: Network) -> bool:
    """Return whether all parties are always linked. A picture of such a network tells nothing."""
    if network.changes is not None:
        return False
    graph = network.to_networkx()
    neighbour_sets = (set(graph[node]) - {node} for node in graph)
    return all(len(neighbours) == network.n - 1 for neighbours in neighbour_sets)


def _choose_mesa_panels(model: mesa.Model, reports: Reports) -> list[Paint]:
    """Return the panels for a model that was written for Mesa."""
    has_reporters = any(data.model_values for data in reports.sources)
    has_agents_in_space = space_of(model) is not None and len(agents_in(model)) > 0
    panels: list[Paint] = [draw_space] if has_agents_in_space else []
    if isinstance(model, Society) and not has_agents_in_space and not read_curves(reports):
        return [draw_society]
    if has_reporters or not has_agents_in_space:  # a picture needs at least one panel
        panels.append(partial(draw_reporters, reports))
    return panels
