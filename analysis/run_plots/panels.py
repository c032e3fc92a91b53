"""Panels for runs without a diagram of their own: the network or the space, and values over time."""

from numbers import Real
from typing import TYPE_CHECKING, Any

import numpy as np
from matplotlib.axes import Axes
from matplotlib.colors import ListedColormap
from matplotlib.ticker import MaxNLocator

from ...core.side_effects import guard_repeat
from ...experiments.user_code.model_types import has_network
from ...models.networks.network import Network
from ..labels import axis_label, heading
from ..styles.lettering import keep_in_legend
from ..styles.node_link import draw_links, name_nodes, node_size
from ..styles.style import BLUE, GREY, GROUND, ORANGE, VERMILION, colour_map, colour_of
from ..subjects.held_values import Trail, held, quantity
from ..subjects.mesa_model import agents_in, find_ground, scaled, space_of, traits
from ..subjects.opinions import traitors_of
from ..subjects.palette import Palette, text_of

if TYPE_CHECKING:
    import mesa

    from ...models.agreement import AgreementModel

__all__ = [
    "MAX_NODES",
    "draw_columns",
    "draw_network",
    "draw_reporters",
    "draw_space",
    "draw_values",
    "held_so_far",
    "read_reporters",
]

MAX_NODES = 500  # largest network that is drawn
_KINDS = 7  # number of different colours
_ROWS = 40  # largest number of parties that have a row each


# Places ---------------------------------------------------------------------------------------------


def draw_network(trail: Trail | None, ax: Axes, model: "AgreementModel") -> None:
    """Draw the network of a run, with its parties at the present step."""
    assert has_network(model)
    where = draw_links(model.network, ax)
    values = held(model)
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
    title = f"{what} at step {model.clock}"
    if len(rings):
        title += "\nRings mark traitors"
    ax.set_title(title)


def draw_space(ax: Axes, model: "mesa.Model") -> None:
    """Draw the space of a Mesa model, with its agents."""
    placed = agents_in(model)
    where = space_of(model)
    graph = getattr(where, "G", None)
    if graph is not None:
        order = {node: place for place, node in enumerate(graph)}
        spots = draw_links(Network.from_networkx(graph), ax)[[order[at] for _, at in placed]]
    else:
        spots = scaled(where, np.array([at for _, at in placed], dtype=float).reshape(-1, 2))
        ax.set_aspect("equal")

    values = traits(model, [agent for agent, _ in placed])
    size = float(np.clip(2400 / len(placed), 4, 70))
    palette = Palette().add_model(model).add_values(values)
    ground = find_ground(model)
    is_ground = np.array([type(agent) in ground for agent, _ in placed])

    if palette.is_numeric and not {*palette.kinds} <= {"0", "1", "0.0", "1.0"}:
        upwards = np.argsort(~is_ground, kind="stable")
        x, y = spots[upwards].T
        numbers = np.array(values, dtype=float)[upwards]
        drawn = ax.scatter(x, y, s=size, c=numbers, cmap=colour_map(), zorder=2)
        drawn.set_clim(palette.ends)
        ax.figure.colorbar(drawn, ax=ax, shrink=0.6)
        if np.isnan(numbers).any():
            ax.scatter(x[np.isnan(numbers)], y[np.isnan(numbers)], s=size, color=GROUND, zorder=1.5)
    else:
        texts = np.array([text_of(value) for value in values])
        pale = min((kind.__name__ for kind in ground), default=None)
        for place, kind in enumerate(palette.list_kinds(values)):
            is_of_kind = texts == kind
            if not is_of_kind.any() and place >= _KINDS:
                continue
            x, y = spots[is_of_kind].T
            area, layer = (size, 1.5) if is_ground[is_of_kind].any() else (max(size, 12), 2)
            ax.scatter(
                x, y, label=kind, s=area, color=GROUND if kind == pale else colour_of(place), zorder=layer
            )
        ax.legend(loc="upper center", bbox_to_anchor=(0.5, 0), ncols=3)
    ax.set_axis_off()


# Time -------------------------------------------------------------------------------------------------


def held_so_far(model: "AgreementModel") -> Trail | None:
    """Repeat a run up to its present step, and return what its parties held. Return None if they held no numbers."""
    if held(model) is None or not quantity(model)[0]:
        return None
    with guard_repeat(type(model), model.scenario):
        trail = Trail()
        again = type(model)(model.scenario, rng=model.seed, record=())
        trail.note(again)
        while again.running and again.clock < model.clock:
            again.step()
            trail.note(again)
    return trail


def draw_values(trail: Trail, ax: Axes, model: "AgreementModel") -> None:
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
    elif trail.hull and len(_find_filled_bins(trail)) == 2:  # as in a vote
        both = np.array(trail.counts)[:, _find_filled_bins(trail)]
        shares = both / np.maximum(both.sum(axis=1, keepdims=True), 1)
        share_by_value = {f"{value:g}": share for value, share in zip(trail.hull, shares.T, strict=True)}
        _curves(ax, trail.steps, share_by_value)
        ax.lines[-1].set_color(ORANGE)  # red would mean a traitor
        ax.legend(title=title)
        title = "Share of parties"
    else:
        ends = (trail.steps[0] - 0.5, trail.steps[-1] + 0.5, trail.low, trail.low + trail.width * trail.BINS)
        counts = np.log1p(np.array(trail.counts).T)
        ax.imshow(counts, origin="lower", aspect="auto", extent=ends, cmap="Blues", interpolation="nearest")
        ax.set_title("Darker colours mean more parties")
    ax.set(xlabel="Step", ylabel=title)


def _find_filled_bins(trail: Trail) -> Any:
    """Return the bins of values in which a party has ever been."""
    return np.flatnonzero(np.sum(trail.counts, axis=0))


def _is_yes_or_no(values: Any) -> bool:
    return {*np.unique(values).tolist()} == {0, 1}


def _rows(trail: Trail, ax: Axes, model: "AgreementModel") -> None:
    """Draw a row for each party, which is filled at the steps at which its value is 1."""
    values = np.array(trail.values).T
    colours = ListedColormap(["#f7f7f7", BLUE])
    ax.pcolormesh(trail.steps, range(len(values)), values, shading="nearest", cmap=colours, rasterized=True)

    traitors = {*traitors_of(model).tolist()}
    rows = range(0, len(values), 1 + len(values) // 20)
    ax.set_yticks(rows, [f"traitor {party}" if party in traitors else f"{party}" for party in rows])
    ax.set(xlabel="Step" if trail.every == 1 else f"Step (one in {trail.every} is shown)", ylabel="Party")


def draw_columns(ax: Axes, model: "AgreementModel") -> None:
    """Draw the columns that a model records in each step."""
    recorded = dict(model.step_columns())
    steps = recorded.pop("step")
    _curves(ax, steps, {heading(name): values for name, values in recorded.items()})
    units = {model.step_outcomes[name].unit for name in recorded if name in model.step_outcomes}
    ax.set_ylabel(axis_label("Value", units.pop() if len(units) == 1 else "1"))


def draw_reporters(ax: Axes, model: "mesa.Model") -> None:
    """Draw the model reporters of a Mesa model."""
    _curves(ax, None, read_reporters(model))


def read_reporters(model: "mesa.Model") -> dict[str, Any]:
    """Return the values of the model reporters that have collected numbers."""
    recorded = getattr(getattr(model, "datacollector", None), "model_vars", {})
    # lists have no curve, and those of different lengths form no array
    single = {name: values for name, values in recorded.items() if all(map(_is_number, values))}
    return {name: np.array(values) for name, values in single.items() if len(values)}


def _is_number(value: Any) -> bool:
    return isinstance(value, Real | np.bool_) or (isinstance(value, np.ndarray) and value.ndim == 0)


def _curves(ax: Axes, steps: Any, recorded: dict[str, Any]) -> None:
    numeric = {name: values for name, values in recorded.items() if values.dtype.kind in "biuf"}
    numbers = {name: values for name, values in numeric.items() if len(values)}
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
