"""One run: a picture with the one or two panels that tell most about its model."""

from collections.abc import Callable
from enum import Enum
from functools import partial
from numbers import Real
from typing import Any

import numpy as np
from matplotlib.axes import Axes
from matplotlib.colors import ListedColormap
from matplotlib.ticker import MaxNLocator

from ...agents.errors import InputError, quoted
from ...models.agreement import AgreementModel
from ...models.declarations import Feature, features
from ...models.networks.network import Network
from ..diagrams import main_diagrams
from ..diagrams.plots import Plot
from ..drawing.fitting import fit, keep_width
from ..drawing.lettering import formulas_in, keep_as_text, keep_in_legend
from ..drawing.node_link import draw_links, name_nodes, node_size
from ..drawing.style import BLUE, GREY, ORANGE, PAGE, VERMILION, Page, colour_map, colour_of, recolour, style
from ..labels import axis_label, heading, plural
from ..sequences.chart import SequenceChart
from ..sequences.sheet import Sheet
from ..subjects.held_values import Trail, held, quantity
from ..subjects.mesa_model import agents_in, scaled, space_of, traits
from ..subjects.opinions import traitors_of
from .plots import draw_plot

__all__ = ["picture", "picture_on"]

Paint = Callable[[Axes, Any], None]
"""A function that draws one panel of a run at its present step."""

_FEW = 10  # largest number of parties that fit a panel of the usual size
_NODES = 500  # largest network that is drawn
_SIDE_BY_SIDE = 5  # smallest width in inches at which two panels stand side by side
_KINDS = 7  # number of different colours
_ROWS = 40  # largest number of parties that have a row each


def picture(model: Any, *, width: float | None = None, panel: int | None = None) -> Page:
    """Return a picture of a run at its present step. `accord.models.AgreementModel.plot` explains the parameters.

    Many models have a main picture. Other runs with messages have a sequence chart. The rest have up to
    two panels: where the parties are, and what they held over time. The model itself is not changed; for values over
    time, the run is repeated.
    """
    run, (panels, plots) = getattr(model, "mesa_model", model), _chosen(model, panel)
    with style():
        if _has_chart(model):
            page = SequenceChart.of(model).cut().figure(width)
            recolour(page)
            if width is not None:
                keep_width(page)
            return page
        inches = width or (PAGE if len(panels) > 1 else 0.65 * PAGE)
        height = 0.42 * PAGE
        if width is None and plots:
            wider, higher = _scale(model, plots)
            inches, height = wider * inches, higher * height
        page = Page(figsize=(inches, height), layout="constrained")
        across = len(panels) if inches >= _SIDE_BY_SIDE else 1
        grid = []
        for place, paint in enumerate(panels, start=1):
            grid.append(page.add_subplot(len(panels) // across, across, place))
            paint(grid[-1], run)
        recolour(page)
        keep_as_text(page)
        if width is not None:
            fit(page, grid, 0.75)
    return page


def picture_on(ax: Axes, model: Any, panel: int | None = None) -> Axes:
    """Draw the only panel of a run's picture, or the one with the number `panel`, on the given Axes.

    Raises InputError if the picture has two panels and none is chosen, or if the Axes are too low for a sequence chart.
    """
    panels, _ = _chosen(model, panel)
    if len(panels) > 1:
        raise InputError(
            "ax is one panel, but the picture of this run has two; add panel=0 for the parties, or panel=1 for the "
            "values over time"
        )
    earlier, formulas = ax.figure.findobj(), formulas_in(ax.figure)
    with style():
        panels[0](ax, model if _has_chart(model) else getattr(model, "mesa_model", model))
        recolour(ax.figure, but=earlier)
        keep_as_text(ax.figure, but=formulas)
    return ax


def _paint(plot: Plot, ax: Axes, model: Any) -> None:
    draw_plot(ax, plot)


def _scale(model: Any, plots: list[Plot]) -> tuple[float, float]:
    """Return factors for the usual size of a figure. Networks and rows with many names need more room."""
    first = plots[0]
    if first.scale:
        return first.scale
    if not (first.x.name or first.y.names) and model.network.n > _FEW:
        return 1.5, 1.8
    return 1.0 if len(plots) > 1 else 1.15, 1.2 + 0.035 * max(sum(map(bool, first.y.names)) - _FEW, 0)


def _has_chart(model: Any) -> bool:
    has_messages = isinstance(model, AgreementModel) and Feature.MESSAGES in features(model)
    return has_messages and model.clock > 0 and not main_diagrams(model)


def _chosen(model: Any, panel: int | None) -> tuple[list[Paint], list[Plot]]:
    """Return all panels of a run's picture, or the one with the given number. Also return the picture's plots."""
    run = getattr(model, "mesa_model", model)
    diagrams = main_diagrams(model) if isinstance(model, AgreementModel) else []
    plots = [plot for diagram in diagrams for plot in diagram.plots(model)]
    del plots[1:-1]  # two panels fit
    if _has_chart(model):
        panels: list[Paint] = [_chart]
    elif plots:
        panels = [partial(_paint, plot) for plot in plots]
        if len(plots) == 1 and diagrams[0].with_history:
            panels.append(_history(_trail(model)))
    else:
        panels = _panels(run) if isinstance(run, AgreementModel) else _mesa_panels(run)
    if panel is None:
        return panels, plots
    if not isinstance(panel, int) or not -len(panels) <= panel < len(panels):
        raise InputError(
            f"panel={quoted(panel)}: the picture of this run has {plural(len(panels), 'panel')}; use "
            f"{' or '.join(f'panel={each}' for each in range(len(panels)))}"
        )
    return [panels[panel]], plots


def _chart(ax: Axes, model: Any) -> None:
    """Draw the sequence chart of a run. Its texts need a fixed height."""
    box = ax.get_window_extent()
    width, height = box.width / ax.figure.dpi, box.height / ax.figure.dpi
    sheet = Sheet(SequenceChart.of(model).cut(), width)
    if height < 0.9 * sheet.height:
        raise InputError(
            f"ax is {height:.1f} inches high, but the sequence chart of this run needs {sheet.height:.1f}; make it "
            "higher, or give width in place of ax"
        )
    ax.set(xlim=(0, sheet.width), ylim=(-max(sheet.height, height), 0))
    ax.set_axis_off()
    sheet.paint(ax)


def _panels(model: AgreementModel) -> list[Paint]:
    """Return the panels for a model of accord."""
    trail, network = _trail(model), getattr(model, "network", None)
    if isinstance(network, Network) and network.n <= _NODES and not _is_complete(network):
        return [partial(_network, trail), _history(trail)]
    return [_history(trail)]


def _history(trail: Trail | None) -> Paint:
    return _columns if trail is None else partial(_values, trail)


def _is_complete(network: Network) -> bool:
    """Return whether all parties are linked. A picture of such a network tells nothing."""
    graph = network.to_networkx()
    return all(len({*graph[node]} - {node}) == network.n - 1 for node in graph)


def _mesa_panels(model: Any) -> list[Paint]:
    """Return the panels for a model that was written for Mesa."""
    has_data = bool(getattr(getattr(model, "datacollector", None), "model_vars", {}))
    panels: list[Paint] = [_space] if space_of(model) is not None and len(agents_in(model)) else []
    return [*panels, *([_reporters] if has_data or not panels else [])]


# Places ---------------------------------------------------------------------------------------------


def _network(trail: Trail | None, ax: Axes, model: Any) -> None:
    where, values = draw_links(model.network, ax), held(model)
    size = node_size(model.network)
    known = np.zeros(len(where), dtype=bool)
    if values is not None and trail is not None:
        known = np.isfinite(values[: len(where)])
        x, y = where[known].T
        drawn = ax.scatter(x, y, s=size, c=values[: len(where)][known], cmap=colour_map(), zorder=2)
        drawn.set_clim(trail.hull)  # of the whole run, so that equal opinions have equal colours
        if known.any():
            ax.figure.colorbar(drawn, ax=ax, shrink=0.6)
    ax.scatter(where[~known][:, 0], where[~known][:, 1], s=size, color=GREY, zorder=2)
    rings = where[[node for node in traitors_of(model).tolist() if node < len(where)]]
    ax.scatter(rings[:, 0], rings[:, 1], s=size, color="none", edgecolors=VERMILION, linewidths=1.8, zorder=3)
    name_nodes(model.network, where, ax)
    what = f"{quantity(model)[0].capitalize()} on the network" if known.any() else "Network"
    ax.set_title(f"{what} at step {model.clock}" + "\nRings mark traitors" * bool(len(rings)))


def _space(ax: Axes, model: Any) -> None:
    placed, where = agents_in(model), space_of(model)
    graph = getattr(where, "G", None)
    if graph is not None:
        order = {node: place for place, node in enumerate(graph)}
        spots = draw_links(Network.from_networkx(graph), ax)[[order[at] for _, at in placed]]
    else:
        spots = scaled(where, np.array([at for _, at in placed], dtype=float).reshape(-1, 2))
        ax.set_aspect("equal")
    values = traits(model, [agent for agent, _ in placed])
    size = float(np.clip(2400 / len(placed), 4, 70))
    are_numbers = all(isinstance(each, Real) and not isinstance(each, bool | Enum) for each in values)
    if are_numbers and not {*values} <= {0, 1}:
        x, y = spots.T
        drawn = ax.scatter(x, y, s=size, c=np.array(values, dtype=float), cmap=colour_map(), zorder=2)
        ax.figure.colorbar(drawn, ax=ax, shrink=0.6)
    else:
        texts = [getattr(each, "name", str(each)) for each in values]
        kinds, everywhere = sorted(set(texts)), len(np.unique(spots, axis=0))
        for place, kind in enumerate(kinds):
            own = spots[[text == kind for text in texts]]
            # agents in every cell, such as patches of grass, must not hide the others
            is_ground = len(kinds) > 1 and len(np.unique(own, axis=0)) == everywhere
            area, colour, layer = (size, "0.85", 1.5) if is_ground else (max(size, 12), colour_of(place), 2)
            ax.scatter(own[:, 0], own[:, 1], label=kind, s=area, color=colour, zorder=layer)
        ax.legend(loc="upper center", bbox_to_anchor=(0.5, 0), ncols=3)
    ax.set_axis_off()


# Time -------------------------------------------------------------------------------------------------


def _trail(model: Any) -> Trail | None:
    """Repeat a run up to its present step, and return what its parties held. Return None if they held no numbers."""
    if held(model) is None or not quantity(model)[0]:
        return None
    trail, again = Trail(), type(model)(model.scenario, rng=model.seed, record=())
    trail.note(again)
    while again.running and again.clock < model.clock:
        again.step()
        trail.note(again)
    return trail


def _values(trail: Trail, ax: Axes, model: Any) -> None:
    """Draw what each party held at each step, or for many parties how many held each value."""
    noun, unit = quantity(model)
    title = axis_label(noun[:1].upper() + noun[1:], unit)
    ax.xaxis.set_major_locator(MaxNLocator("auto", integer=True, steps=[1, 2, 5, 10], min_n_ticks=1))
    if trail.values and len(trail.values[0]) <= _ROWS and _is_yes_or_no(np.array(trail.values)):
        _rows(trail, ax, model)
        ax.set_title(f"{title}\nBlue is 1, and white is 0")
        return
    if trail.values:
        traitors = set(traitors_of(model).tolist())
        for party, line in enumerate(np.array(trail.values).T):
            colour, dashes, alpha = (VERMILION, "--", None) if party in traitors else (BLUE, "-", 0.5)
            ax.plot(trail.steps, line, linewidth=0.9, color=colour, linestyle=dashes, alpha=alpha)
        ax.set_title("One line for each party")
        if traitors:
            ax.plot([], [], color=BLUE, label="Honest party")
            ax.plot([], [], color=VERMILION, linestyle="--", label="Traitor")
            keep_in_legend(ax)
            ax.legend()
    elif trail.hull and len(filled := np.flatnonzero(np.sum(trail.counts, axis=0))) == 2:  # as in a vote
        both = np.array(trail.counts)[:, filled]
        shares = both / np.maximum(both.sum(axis=1, keepdims=True), 1)
        _curves(
            ax, trail.steps, {f"{value:g}": share for value, share in zip(trail.hull, shares.T, strict=True)}
        )
        ax.lines[-1].set_color(ORANGE)  # red would mean a traitor
        ax.legend(title=title)
        title = "Share of parties"
    else:
        ends = (trail.steps[0] - 0.5, trail.steps[-1] + 0.5, trail.low, trail.low + trail.width * trail.BINS)
        counts = np.log1p(np.array(trail.counts).T)
        ax.imshow(counts, origin="lower", aspect="auto", extent=ends, cmap="Blues", interpolation="nearest")
        ax.set_title("Darker colours mean more parties")
    ax.set(xlabel="Step", ylabel=title)


def _is_yes_or_no(values: Any) -> bool:
    return {*np.unique(values).tolist()} == {0, 1}


def _rows(trail: Trail, ax: Axes, model: Any) -> None:
    """Draw a row for each party, which is filled at the steps at which its value is 1."""
    values, colours = np.array(trail.values).T, ListedColormap(["#f7f7f7", BLUE])
    ax.pcolormesh(trail.steps, range(len(values)), values, shading="nearest", cmap=colours, rasterized=True)
    traitors, rows = {*traitors_of(model).tolist()}, range(0, len(values), 1 + len(values) // 20)
    ax.set_yticks(rows, [f"traitor {each}" if each in traitors else f"{each}" for each in rows])
    ax.set(xlabel="Step" if trail.every == 1 else f"Step (one in {trail.every} is shown)", ylabel="Party")


def _columns(ax: Axes, model: Any) -> None:
    """Draw the columns that a model records in each step."""
    recorded = dict(model.step_columns())
    steps = recorded.pop("step")
    _curves(ax, steps, {heading(name): values for name, values in recorded.items()})
    units = {model.step_outcomes[name].unit for name in recorded if name in model.step_outcomes}
    ax.set_ylabel(axis_label("Value", units.pop() if len(units) == 1 else "1"))


def _reporters(ax: Axes, model: Any) -> None:
    """Draw the model reporters of a Mesa model."""
    recorded = getattr(getattr(model, "datacollector", None), "model_vars", {})
    # lists have no curve, and those of different lengths form no array
    single = {name: values for name, values in recorded.items() if all(map(_is_number, values))}
    _curves(ax, None, {name: np.array(values) for name, values in single.items()})


def _is_number(value: Any) -> bool:
    return isinstance(value, Real | np.bool_) or (isinstance(value, np.ndarray) and value.ndim == 0)


def _curves(ax: Axes, steps: Any, recorded: dict[str, Any]) -> None:
    numbers = {name: each for name, each in recorded.items() if each.dtype.kind in "biuf" and len(each)}
    for place, (name, values) in enumerate(numbers.items()):
        along = np.arange(len(values)) if steps is None else steps
        dashes = ("-", "--", ":")[place // _KINDS % 3]
        marker = "o" if len(values) == 1 else ""  # a line through one point is invisible
        ax.plot(along, values, color=colour_of(place), linestyle=dashes, label=name, marker=marker)
    ax.xaxis.set_major_locator(MaxNLocator("auto", integer=True, steps=[1, 2, 5, 10], min_n_ticks=1))
    ax.set_xlabel("Step")
    if numbers:
        keep_in_legend(ax)
        ax.legend(ncols=1 + len(numbers) // _KINDS)
