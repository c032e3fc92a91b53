"""The figure of a store's load: throughput and latency of each protocol."""

import pandas as pd
import pytest
from accord.analysis.figures.offered_load import offered_load
from accord.core.errors import InputError
from accord.experiments.result import Result
from matplotlib.axes import Axes
from matplotlib.figure import Figure

RUNS = pd.DataFrame(
    {
        "protocol": ["raft", "raft", "raft", "pbft"],
        "rate": [1.0, 1.0, 4.0, 4.0],
        "asked": 40,
        "answered": [40, 40, 30, 40],
        "throughput": [0.5, 1.5, 2.0, 3.0],
        "latency": [4.0, 6.0, 50.0, 9.0],
    }
).assign(model="servers")


def drawn(runs: pd.DataFrame) -> Axes:
    return offered_load(runs, ax=Figure(layout="constrained").add_subplot())


@pytest.mark.parametrize(
    ("quantity", "means"),
    [("throughput in commands per round", [[1, 2], [3]]), ("mean latency in rounds", [[5, 50], [9]])],
)
def test_each_protocol_has_a_line_of_means(quantity: str, means: list[list[float]]) -> None:
    ax = drawn(RUNS.assign(measured=quantity))
    lines = [line.get_ydata().tolist() for line in ax.lines if line.get_label() in ("Raft", "PBFT")]
    assert lines == means


def test_open_marks_are_loads_with_unanswered_commands() -> None:
    ax = drawn(RUNS)
    texts = [text.get_text() for text in ax.get_legend().get_texts()]
    assert texts == ["Raft", "PBFT", "Some commands unanswered"]
    marks = [line for line in ax.lines if line.get_markerfacecolor() == "white" and len(line.get_xdata())]
    assert [line.get_xdata().tolist() for line in marks] == [[4]]


def test_clients_need_a_rate(ledgers: Result) -> None:
    with pytest.raises(InputError, match=r"no run has a rate; .* rate=2"):
        offered_load.page(ledgers)
