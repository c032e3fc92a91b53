"""The figure of rounds: means by scheduler, and exact means in theory."""

import numpy as np
import pandas as pd
import pytest
from accord.analysis.figures.consensus_rounds import consensus_rounds
from matplotlib.axes import Axes
from matplotlib.figure import Figure

RUNS = pd.DataFrame(
    {
        "protocol": "ben-or",
        "nodes": 5,
        "initial": "bits",
        "f": [1, 1, 2, 2, 2],
        "scheduler": ["random", "random", "random", "omniscient", "omniscient"],
        "rounds": [1, 3, 4, 8, 10],
    }
).assign(model="generals")


@pytest.fixture
def ax() -> Axes:
    return consensus_rounds(RUNS, ax=Figure(layout="constrained").add_subplot())


def test_marks_are_means(ax: Axes) -> None:
    marks = [line for line in ax.lines if line.get_marker() in "os" and len(line.get_xdata())]
    assert [line.get_ydata().tolist() for line in marks] == [[2, 4], [9]]
    assert [line.get_xdata().round().tolist() for line in marks] == [[1, 2], [2]]


def test_limits_and_labels_of_the_axes(ax: Axes) -> None:
    assert ax.get_xlim() == (0.6, 2.4)
    assert [ax.yaxis.get_major_formatter()(each, 0) for each in (1, 10, 100)] == ["1", "10", "100"]


def test_lines_are_exact_means(ax: Axes) -> None:
    lines = {
        line.get_linestyle(): line.get_ydata() for line in ax.lines if line.get_linestyle() in ("--", ":")
    }
    # 30 of 32 inputs are mixed, and need 2**4 + 1 rounds in the worst case with f = 2
    assert np.allclose(lines["--"][-1], (30 * 17 + 2) / 32)
    assert np.allclose(lines[":"], 1)


def test_protocols_without_exact_means_have_no_lines() -> None:
    ax = consensus_rounds(
        RUNS.assign(protocol="ben-or-byzantine"), ax=Figure(layout="constrained").add_subplot()
    )
    assert not [line for line in ax.lines if line.get_linestyle() in ("--", ":", "-.")]


def test_more_parties_than_the_worst_case_is_known_for_have_the_other_lines() -> None:
    ax = consensus_rounds(RUNS.assign(nodes=51), ax=Figure(layout="constrained").add_subplot())
    assert {line.get_linestyle() for line in ax.lines if line.get_linestyle() in ("--", ":", "-.")} == {
        ":",
        "-.",
    }


@pytest.mark.parametrize(("f", "limits"), [("traitors", (0.6, 1.4)), (None, (1.6, 2.4))])
def test_runs_without_a_number_are_drawn_at_their_f(f: str | None, limits: tuple[float, float]) -> None:
    ax = consensus_rounds(RUNS.assign(f=f, traitors=1), ax=Figure(layout="constrained").add_subplot())
    assert ax.get_xlim() == limits


def test_a_single_f_has_lines() -> None:
    ax = consensus_rounds(RUNS[:2], ax=Figure(layout="constrained").add_subplot())
    assert [len(line.get_xdata()) for line in ax.lines if line.get_linestyle() == "--"] == [3]
