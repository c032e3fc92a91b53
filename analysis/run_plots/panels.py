"""Panels for runs without a diagram of their own: the network or the space, and values over time."""

from collections.abc import Mapping, Sequence
from decimal import Decimal
from numbers import Real
from typing import Any

import numpy as np
from matplotlib.axes import Axes
from matplotlib.colors import ListedColormap
from matplotlib.ticker import MaxNLocator
lazy import mesa

from ...core.errors import InputError
from ...experiments.user_code.model_types import has_network
from ...models.mesa_bridge.held_values import ValueRecording
from ...models.mesa_bridge.versions import counts_time_in_steps
from ...models.mesa_model.reports import Reports
from ...models.mesa_model.values import values_to_column
from ...models.networks.network import Network
from ..labels import axis_label, heading
from ..runs.comparing import repeat_model
from ..styles.lettering import keep_in_legend
from ..styles.node_link import draw_links, name_nodes, node_size
from ..styles.style import BLUE, GREY, GROUND, ORANGE, VERMILION, colour_map, colour_of
from ..subjects.held_values import Trail, held, quantity
from ..subjects.mesa_model import agents_in, find_ground, scaled, space_of, traits
from ..subjects.opinions import shown_opinions, traitors_of
from ..subjects.palette import Palette, text_of
lazy from ...models.agreement import AgreementModel

__all__ = [
    "MAX_NODES",
    "draw_columns",
    "draw_network",
    "draw_reporters",
    "draw_space",
    "draw_values",
    "held_so_far",
    "read_curves",
]

MAX_NODES = 500  # largest network that is drawn
_COLOUR_COUNT = 7  # number of different colours
_MAX_ROWS = 40  # largest number of parties that have a row each


# Networks and spaces ----------------------------------------------------------------------------------


def draw_network(trail: Trail | None, ax: Axes, model: AgreementModel) -> None:
    """Draw the network of a run, with its parties at the present step."""
    assert has_network(model)
    positions = draw_links(model.network, ax)
    values = held(model)  # the number that each party holds now, such as its opinion
    size = node_size(model.network)

    has_value = np.zeros(len(positions), dtype=bool)
    if values is not None and trail is not None:
        node_values = values[: len(positions)]  # there can be further parties that are not in the network
        has_value = np.isfinite(node_values)
        x, y = positions[has_value].T
        dots = ax.scatter(x, y, s=size, c=node_values[has_value], cmap=colour_map(), zorder=2)
        dots.set_clim(trail.hull)  # the range of the whole run, so that equal opinions have equal colours
        if has_value.any():
            ax.figure.colorbar(dots, ax=ax, shrink=0.6)
    x, y = positions[~has_value].T
    ax.scatter(x, y, s=size, color=GREY, zorder=2)

    traitor_nodes = [node for node in traitors_of(model).tolist() if node < len(positions)]
    traitor_positions = positions[traitor_nodes]
    x, y = traitor_positions.T
    ax.scatter(x, y, s=size, color="none", edgecolors=VERMILION, linewidths=1.8, zorder=3)
    name_nodes(model.network, positions, ax)

    subject = "Network"
    if has_value.any():
        noun, _ = quantity(model)
        subject = f"{noun.capitalize()} on the network"
    title = f"{subject} at {model.step_noun} {model.counted_steps}"
    if len(traitor_positions):
        title += "\nRings mark traitors"
    ax.set_title(title)


def draw_space(ax: Axes, model: mesa.Model) -> None:
    """Draw the space of a Mesa model, with its agents."""
    agents_with_places = agents_in(model)
    space = space_of(model)
    graph = getattr(space, "G", None)  # in a network, the place of an agent is a node of this graph
    if graph is not None:
        index_by_node = {node: index for index, node in enumerate(graph)}
        node_positions = draw_links(Network.from_networkx(graph), ax)
        positions = node_positions[[index_by_node[node] for _, node in agents_with_places]]
    else:
        coordinates = np.array([place for _, place in agents_with_places], dtype=float).reshape(-1, 2)
        positions = scaled(space, coordinates)
        ax.set_aspect("equal")

    # An agent's colour shows its trait: its first reporter, its state, or else the name of its class.
    values = traits(model, [agent for agent, _ in agents_with_places])
    size = float(np.clip(2400 / len(agents_with_places), 4, 70))  # more agents get smaller dots
    palette = Palette().add_model(model).add_values(values)
    ground_classes = find_ground(model)  # agents that others stand on, such as grass
    is_ground = np.array([type(agent) in ground_classes for agent, _ in agents_with_places])

    # Numbers get a colour bar. Categories, which include 0 and 1 alone, get a legend. `kinds` has their texts.
    is_binary = set(palette.kinds) <= {"0", "1", "0.0", "1.0"}
    if palette.is_numeric and not is_binary:
        ground_first = np.argsort(~is_ground, kind="stable")
        x, y = positions[ground_first].T
        numbers = np.array(values, dtype=float)[ground_first]
        dots = ax.scatter(x, y, s=size, c=numbers, cmap=colour_map(), zorder=2)
        dots.set_clim(palette.ends)
        ax.figure.colorbar(dots, ax=ax, shrink=0.6)
        is_missing = np.isnan(numbers)
        if is_missing.any():
            ax.scatter(x[is_missing], y[is_missing], s=size, color=GROUND, zorder=1.5)
    else:
        texts = np.array([text_of(value) for value in values])
        ground_name = min((agent_class.__name__ for agent_class in ground_classes), default=None)
        for index, kind in enumerate(palette.list_kinds(values)):
            is_of_kind = texts == kind
            # a category without agents stays in the legend only if it has a colour of its own
            if not is_of_kind.any() and index >= _COLOUR_COUNT:
                continue
            x, y = positions[is_of_kind].T
            area, layer = (size, 1.5) if is_ground[is_of_kind].any() else (max(size, 12), 2)
            colour = GROUND if kind == ground_name else colour_of(index)
            ax.scatter(x, y, label=kind, s=area, color=colour, zorder=layer)
        ax.legend(loc="upper center", bbox_to_anchor=(0.5, 0), ncols=3)
    ax.set_axis_off()


# Time -------------------------------------------------------------------------------------------------


def held_so_far(model: AgreementModel) -> Trail | None:
    """Return what the parties have held up to the step of the results; None if they held no numbers.

    A run that has not recorded this is repeated.
    """
    values = held(model)
    noun, _ = quantity(model)
    if values is None or not noun:
        return None

    trail = Trail()
    recording = model._value_recording
    last_step = model.counted_steps

    def note_counted_step(run: AgreementModel) -> None:
        if run.clock <= last_step:
            trail.note(run)

    if model.clock == 0:
        trail.note(model)
    elif recording is None:
        repeat_model(model, note_counted_step, record=())
    elif recording.failure:
        raise InputError(f"the run has not recorded the {noun} for its picture: {recording.failure}")
    else:
        present = recording.sample(shown_opinions(model, values))
        values_by_step = {step: shown for step, shown in recording.list_values() if step <= last_step}
        values_by_step.setdefault(last_step, present)
        trail.every = recording.every
        for step, shown in values_by_step.items():
            trail.note_values(step, shown)
    return trail


def _label_steps(trail: Trail, model: AgreementModel) -> str:
    """Return the label of the horizontal axis, which says if steps are left out."""
    selection = "" if trail.every == 1 else f" (one in {trail.every} is shown)"
    return model.step_noun.capitalize() + selection


def draw_values(trail: Trail, ax: Axes, model: AgreementModel) -> None:
    """Draw what each party held at each step, or for many parties how many held each value."""
    noun, unit = quantity(model)
    value_label = axis_label(noun[:1].upper() + noun[1:], unit)
    ax.xaxis.set_major_locator(MaxNLocator("auto", integer=True, steps=[1, 2, 5, 10], min_n_ticks=1))
    # A trail has `values` for each party if there are few parties, and otherwise histograms in `counts`.
    fits_in_rows = bool(trail.values) and len(trail.values[0]) <= _MAX_ROWS
    if fits_in_rows and _is_yes_or_no(np.array(trail.values)):
        _draw_rows(trail, ax, model)
        ax.set_title(f"{value_label}\nBlue is 1, and white is 0")
        return

    if trail.values:
        _draw_party_lines(trail, ax, model)
    elif trail.hull and len(_find_filled_bins(trail)) == 2:
        # There are only two values, as in a vote. They are those in `hull`: the smallest and the largest one.
        counts = np.array(trail.counts)[:, _find_filled_bins(trail)]
        shares = counts / np.maximum(counts.sum(axis=1, keepdims=True), 1)
        share_by_value = {f"{value:g}": share for value, share in zip(trail.hull, shares.T, strict=True)}
        _draw_curves(ax, {name: (trail.steps, shares) for name, shares in share_by_value.items()})
        ax.lines[-1].set_color(ORANGE)  # red would mean a traitor
        ax.legend(title=value_label)
        value_label = "Share of parties"
    else:
        _draw_histograms(trail, ax)
    ax.set(xlabel=model.step_noun.capitalize(), ylabel=value_label)
    if model._value_recording is not None:
        _state_gaps_of_recording(model._value_recording, trail, ax, model)


def _state_gaps_of_recording(
    recording: ValueRecording, trail: Trail, ax: Axes, model: AgreementModel
) -> None:
    """Say which steps and parties the run has left out, so that its recording stays small."""
    ax.set_xlabel(_label_steps(trail, model))
    values = held(model)
    if values is not None and len(sample := recording.sample(values)) < len(values):
        ax.set_title(f"{ax.get_title()}\nA sample of {len(sample):,} of the {len(values):,} parties".lstrip())


def _draw_party_lines(trail: Trail, ax: Axes, model: AgreementModel) -> None:
    """Draw the values of each party as a line, which is dashed and red for a traitor."""
    traitors = set(traitors_of(model).tolist())
    for party, line in enumerate(np.array(trail.values).T):
        colour, dashes, alpha = (VERMILION, "--", None) if party in traitors else (BLUE, "-", 0.5)
        ax.plot(trail.steps, line, linewidth=0.9, color=colour, linestyle=dashes, alpha=alpha)
    ax.set_title("One line for each party")
    if traitors:  # two empty lines give the legend its entries
        ax.plot([], [], color=BLUE, label="Honest party")
        ax.plot([], [], color=VERMILION, linestyle="--", label="Traitor")
        keep_in_legend(ax)
        ax.legend()


def _draw_histograms(trail: Trail, ax: Axes) -> None:
    """Draw the histogram of each step as a column of an image, with shades on a logarithmic scale."""
    highest = trail.low + trail.width * trail.BINS
    extent = (trail.steps[0] - 0.5, trail.steps[-1] + 0.5, trail.low, highest)
    shades = np.log1p(np.array(trail.counts).T)
    ax.imshow(shades, origin="lower", aspect="auto", extent=extent, cmap="Blues", interpolation="nearest")
    ax.set_title("Darker colours mean more parties")


def _find_filled_bins(trail: Trail) -> Any:
    """Return the bins of values in which a party has ever been."""
    return np.flatnonzero(np.sum(trail.counts, axis=0))


def _is_yes_or_no(values: Any) -> bool:
    return {*np.unique(values).tolist()} == {0, 1}


def _draw_rows(trail: Trail, ax: Axes, model: AgreementModel) -> None:
    """Draw a row for each party, which is filled at the steps at which its value is 1."""
    values = np.array(trail.values).T
    colours = ListedColormap(["#f7f7f7", BLUE])
    ax.pcolormesh(trail.steps, range(len(values)), values, shading="nearest", cmap=colours, rasterized=True)

    traitors = {*traitors_of(model).tolist()}
    labelled_rows = range(0, len(values), 1 + len(values) // 20)  # at most 20 labels
    labels = [f"traitor {party}" if party in traitors else f"{party}" for party in labelled_rows]
    ax.set_yticks(labelled_rows, labels)
    ax.set(xlabel=_label_steps(trail, model), ylabel="Party")


def draw_columns(ax: Axes, model: AgreementModel) -> None:
    """Draw the columns that a model records in each step."""
    recorded = dict(model.step_columns())
    steps = recorded.pop("step")
    titles = {name: column.title for name, column in model.step_outcomes.items()}
    _draw_curves(
        ax, {titles.get(name) or heading(name): (steps, values) for name, values in recorded.items()}
    )
    units = {model.step_outcomes[name].unit for name in recorded if name in model.step_outcomes}
    shared_unit = units.pop() if len(units) == 1 else "1"  # "1" is the unit of plain numbers
    ax.set(xlabel=model.step_noun.capitalize(), ylabel=axis_label("Value", shared_unit))


def draw_reporters(reports: Reports, ax: Axes, model: mesa.Model) -> None:
    """Draw the model reporters of a Mesa model, at the steps or times of their collection.

    If nobody knows these times, the axis counts the collections.
    """
    curves = read_curves(reports)
    if not all(_are_times_known(times, values) for times, values in curves.values()):
        _draw_curves(ax, {name: (range(len(values)), values) for name, (_, values) in curves.items()})
        ax.set_xlabel("Collection, counted from 0")
        return

    # Of several collections at one time, the last counts, as in the results of a sweep.
    for name, (times, values) in curves.items():
        last_index_by_time = {time: index for index, time in enumerate(times)}
        curves[name] = [*last_index_by_time], values[[*last_index_by_time.values()]]
    _draw_curves(ax, curves)
    are_steps = counts_time_in_steps(model) and all(
        time % 1 == 0 for times, _ in curves.values() for time in times
    )
    if not are_steps:
        ax.set_xlabel("Time")


def _are_times_known(times: Sequence[float], values: Sequence[Any]) -> bool:
    # A model with a loop of its own, which never calls `step`, collects all its data at the time 0.
    has_standing_clock = len(times) > 1 and not any(times)
    return len(times) == len(values) and all(map(_is_number, times)) and not has_standing_clock


def read_curves(reports: Reports) -> dict[str, tuple[Sequence[float], Any]]:
    """Return the times and the values of the model reporters that have collected numbers. None becomes NaN."""
    curves = {}
    for data in reports.sources:
        for name, values in data.model_values.items():
            present = [value for value in values if value is not None]
            if present and all(map(_is_number, present)):  # only single numbers have a curve
                curves[name] = data.times, values_to_column(values)
    return curves


def _is_number(value: Any) -> bool:
    return isinstance(value, Real | Decimal | np.bool_) or (isinstance(value, np.ndarray) and value.ndim == 0)


def _draw_curves(ax: Axes, recorded: Mapping[str, tuple[Any, Any]]) -> None:
    """Draw a curve for each pair of steps and values, if the values are a numeric array."""
    # "biuf" are NumPy's codes for booleans, signed and unsigned integers, and floats
    curves = {
        name: (x, values)
        for name, (x, values) in recorded.items()
        if values.dtype.kind in "biuf" and len(values)
    }
    for index, (name, (x, values)) in enumerate(curves.items()):
        dashes = ("-", "--", ":")[(index // _COLOUR_COUNT) % 3]  # the dashes change when the colours repeat
        marker = "o" if len(values) == 1 else ""  # a line through one point is invisible
        ax.plot(x, values, color=colour_of(index), linestyle=dashes, label=name, marker=marker)
    ax.xaxis.set_major_locator(MaxNLocator("auto", integer=True, steps=[1, 2, 5, 10], min_n_ticks=1))
    ax.set_xlabel("Step")
    if curves:
        keep_in_legend(ax)
        ax.legend(ncols=1 + len(curves) // _COLOUR_COUNT)
