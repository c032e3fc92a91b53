"""The figure of gains by share of liars: ratios of means, and a logarithmic scale for extreme values."""

from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord.analysis.figures.efficiency_liars import efficiency_liars
from matplotlib.axes import Axes
from matplotlib.figure import Figure


def runs(**columns: Any) -> pd.DataFrame:
    frame = {
        "conduct": ["breach"] * 4, "traitors": [0, 0, 2, 2], "nodes": 4, "honest_gain": [10.0, 10.0, 2.0, 4.0],
        "honest_due": [10.0, 10.0, 8.0, 12.0], "traitor_gain": 0.0, "traitor_due": 10.0,
    }  # fmt: skip
    return pd.DataFrame({**frame, **columns}).assign(model="market")


def drawn(frame: pd.DataFrame) -> Axes:
    return efficiency_liars(frame, ax=Figure(layout="constrained").add_subplot())


def marks(ax: Axes) -> list[tuple[float, float]]:
    (line,) = (each for each in ax.lines if each.get_label() == "Breach")
    return list(zip(*line.get_data(), strict=True))


def test_marks_are_shares_of_the_benchmark() -> None:
    ax = drawn(runs())
    assert np.allclose(marks(ax), [(0, 1), (0.5, 0.3)])
    assert ax.get_yscale() == "linear"
    labels = [text.get_text() for text in ax.get_legend().get_texts()]
    assert labels == ["Breach", "Benchmark"]


def test_the_axis_says_whose_gains_it_shows() -> None:
    assert drawn(runs()).get_ylabel() == "Gain of honest parties (share of benchmark)"
    assert drawn(runs(gain=1.0, due=2.0)).get_ylabel() == "Gain (share of benchmark)"


def test_differences_between_benchmarks_do_not_widen_the_interval() -> None:
    # gains are proportional to the benchmarks, so the ratio has no uncertainty
    ax = drawn(runs(honest_gain=[10.0, 10.0, 4.0, 6.0]))
    bars = [
        line.get_ydata() for line in ax.lines if len(line.get_xdata()) == 2 and line.get_marker() == "None"
    ]
    assert all(low == pytest.approx(high) for low, high in bars[:2])


def test_extreme_gains_have_a_logarithmic_scale() -> None:
    assert drawn(runs(honest_gain=[10.0, 10.0, 50.0, 60.0])).get_yscale() == "symlog"


def test_marks_of_conducts_are_at_the_true_shares() -> None:
    ax = drawn(pd.concat([runs(), runs(conduct="shill")], ignore_index=True))
    places = [line.get_xdata() for line in ax.lines if line.get_label() in ("Breach", "Shill")]
    assert places[0][0] == places[1][0] == 0
    assert places[0][1] == places[1][1] == 0.5
