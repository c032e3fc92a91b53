"""Cost of a command in a ledger, by number of servers, compared with the formulas."""

from collections.abc import Sequence
from typing import Any

from matplotlib.axes import Axes
from matplotlib.figure import Figure as Page
from matplotlib.lines import Line2D
from pandas import DataFrame, concat

from ...experiments.result import Result
from ..labels import heading
from ..measures.command_cost import command_cost as measured
from ..runs.scenarios import require_finished_runs
from ..styles.levels import draw_points, label_log_axis, log_axis
from ..styles.style import GREY, colour_of
from ..subjects.messages import label_complete_network_theory
from ..vocabulary.results import name_result
from ..vocabulary.text_forms import level_labels
from . import Overview, figure

__all__ = ["command_cost"]

_MESSAGES, _DELAYS, _BYTES = "messages_per_command", "rounds_to_the_answer", "bytes_per_command"
_COLUMNS = {
    _MESSAGES: ("messages", "formula"),
    _DELAYS: ("delays", "formula_delays"),
    _BYTES: ("bytes", None),
}


def _cases(result: Result) -> DataFrame:
    """Return the runs without traitors three times, once for each kind of cost."""
    runs = require_finished_runs(result)
    runs = runs[runs["traitors"] == 0]
    return concat([runs.assign(cost=cost) for cost in _COLUMNS], ignore_index=True)


def _explain(page: Page, drawn: Sequence[Axes]) -> None:
    """Add a legend of the protocols and of the formula."""
    marks: dict[str, Any] = {
        label: mark for ax in drawn for mark, label in zip(*ax.get_legend_handles_labels(), strict=True)
    }
    formula_labels = [label for label in marks if label.startswith("Formula")]
    for label in formula_labels or ["Formula"]:
        marks.pop(label, None)  # the formula comes last, and in grey
        marks[label] = Line2D([], [], color=GREY, linestyle="--", linewidth=0.9)
    if len(drawn) == 1:
        drawn[0].legend(marks.values(), marks.keys())
    else:
        page.legend(marks.values(), marks.keys(), loc="outside lower center", ncols=len(marks))


@figure(
    features=("store",),
    needs=("protocol", "nodes", "asked", "answered", "latency", "messages", "bytes", "replicate"),
    cases=_cases,
    columns="cost",
    separates=("protocol", "nodes", "traitors"),
    # the cost of another command is the difference between runs with few and with many
    combines=("commands",),
    key=_explain,
    aspect=0.95,
    overview=Overview("messages", columns="network.n", rows="protocol"),
)
def command_cost(runs: DataFrame, *, ax: Axes) -> None:
    """Cost of each additional command in runs without traitors, by number of servers.

    The panels show three costs: the number of messages, the number of rounds until the client accepts the answer, and
    the size of the messages. Messages include requests and replies, but not messages of a party to itself. Marks show
    measured costs. Dashed lines show the formulas for the numbers of messages and rounds. The formulas are for one
    client that sends one command after another on a complete network, and do not include the election of a leader.

    Parameters
    ----------
    runs
        The columns that the measure `command-cost` reads. The figure shows the number of messages, unless the column
        `cost` names another cost.
    """
    cost = str(runs["cost"].iloc[0]) if "cost" in runs.columns else _MESSAGES
    measured_column, formula = _COLUMNS[cost]
    table = measured(runs)
    labels = level_labels(table["protocol"])
    formula_label = label_complete_network_theory("Formula", runs)
    for place, (protocol, label) in enumerate(labels.items()):
        part = table[table["protocol"] == protocol].sort_values("nodes")
        draw_points(ax, part["nodes"], part[measured_column], place, label, markersize=3.4)
        if formula is not None:
            look: dict[str, Any] = {"color": colour_of(place), "linewidth": 0.9, "zorder": 1}
            ax.plot(part["nodes"], part[formula], "--", label=formula_label, **look)
    log_axis(ax, table["nodes"].astype(int))
    if cost == _DELAYS:
        ax.set_ylim(0, 1.1 * table[measured_column].max())
    else:
        ax.set_yscale("log")
        label_log_axis(ax.yaxis, "{x:,g}")
    ax.set_xlabel(str(name_result(runs, "nodes")))
    if "cost" not in runs.columns:  # otherwise the panel's title names the cost
        ax.set_ylabel(heading(cost))
