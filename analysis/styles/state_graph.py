"""State graph: save the states that an exploration visited, as a GraphML file or as a figure."""

from collections import defaultdict
from pathlib import Path

import matplotlib as mpl
import networkx as nx
from matplotlib.collections import LineCollection
from matplotlib.figure import Figure

from ...core.errors import InputError
from ...core.files_in_use import retry_while_in_use
from ...core.graph_types import DiGraphOf
from .lettering import keep_as_text
from .style import BLACK, BLUE, GREEN, GREY, ORANGE, PAGE, VERMILION, Page, style

__all__ = ["check_format", "save_states"]

_FORMATS = (".graphml", ".svg", ".pdf", ".png")
_MAX_DRAWN_STATES = 2_000
_COLOURS = (BLUE, ORANGE, GREEN, BLACK)


def save_states(graph: DiGraphOf[int], path: Path | str) -> Path:
    """Save the graph of states. The suffix of the file selects the format.

    A figure shows one dot for each state. The states at the same distance from the initial state are in one column.
    States without decisions are grey, states with one decided value have a colour for this value, and states with
    several decided values are red crosses.

    Raises InputError if the suffix is unknown, or if a figure would have more than 2,000 states.
    """
    path = Path(path)
    check_format(path)
    if path.suffix != ".graphml" and len(graph) > _MAX_DRAWN_STATES:
        raise InputError(
            f"{path}: a figure of {len(graph):,} states is not readable",
            f"use {path.stem}.graphml, or at most {_MAX_DRAWN_STATES:,} states",
        )
    path.parent.mkdir(parents=True, exist_ok=True)
    if path.suffix == ".graphml":
        retry_while_in_use(nx.write_graphml, graph, path)
        return path
    with style(), mpl.rc_context({"svg.hashsalt": "accord"}):
        metadata = {"Date": None, "Creator": None} if path.suffix == ".svg" else None
        retry_while_in_use(_draw_graph(graph).savefig, path, bbox_inches="tight", metadata=metadata)
    return path


def check_format(path: Path) -> None:
    """Raise InputError if the suffix of a file is unknown."""
    if path.suffix not in _FORMATS:
        raise InputError(
            f"{path}: a state graph is saved as {', '.join(_FORMATS)}", f"use {path.stem}.graphml"
        )


def _is_single_value(decisions: str) -> bool:
    return bool(decisions) and " " not in decisions


def _draw_graph(graph: DiGraphOf[int]) -> Figure:
    """Return the figure of a graph.

    Each state has the attributes `step`, its distance from the initial state, and `decisions`, a text with the decided
    values, separated by blanks.
    """
    columns: dict[int, list[int]] = defaultdict(list)
    for state, step in nx.get_node_attributes(graph, "step").items():
        columns[step].append(state)
    # each column is centred at the height 0
    positions = {
        state: (step, row - (len(states) - 1) / 2)
        for step, states in columns.items()
        for row, state in enumerate(states)
    }

    figure = Page(figsize=(PAGE, 0.6 * PAGE))
    ax = figure.subplots()
    lines = [(positions[before], positions[after]) for before, after in graph.edges]
    ax.add_collection(LineCollection(lines, colors=GREY, linewidths=0.3, alpha=0.5))

    states_by_decisions: dict[str, list[int]] = defaultdict(list)
    for state, decisions in nx.get_node_attributes(graph, "decisions").items():
        states_by_decisions[decisions].append(state)
    single_values = sorted(decisions for decisions in states_by_decisions if _is_single_value(decisions))
    for decisions in sorted(states_by_decisions):
        x, y = zip(*(positions[state] for state in states_by_decisions[decisions]), strict=True)
        if " " in decisions:
            ax.scatter(x, y, s=22, marker="x", color=VERMILION, label=f"decided {decisions}", zorder=3)
        elif decisions:
            colour = _COLOURS[single_values.index(decisions) % len(_COLOURS)]
            ax.scatter(x, y, s=9, color=colour, label=f"decided {decisions}", zorder=2)
        else:
            ax.scatter(x, y, s=9, color=GREY, label="no decision", zorder=2)

    ax.set_xlabel("Smallest number of steps from the initial state")
    ax.set_yticks([])
    ax.spines["left"].set_visible(False)
    ax.legend(loc="upper left")
    keep_as_text(figure)
    return figure
