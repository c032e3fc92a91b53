"""The figures of a fit show the numbers of their frames."""

from typing import Any

import numpy as np
import pandas as pd
from accord.analysis.questions.fitting.figures import check_figure, posterior_figure
from accord.analysis.questions.fitting.observed import read_observed
from accord.analysis.questions.ranges import ranges_of
from accord.models import Averaging

RANGES = ranges_of(Averaging, {"tolerance": "0.001..1..log", "traitors": "2..6", "rule": ["linear", "w-msr"]})
POSTERIOR = pd.DataFrame(
    {"tolerance": [0.01, 0.02, 0.02, 0.03], "traitors": [3, 3, 3, 5], "rule": ["w-msr"] * 3 + ["linear"]}
)
TABLE = pd.DataFrame(
    [("tolerance", 0.02, 0.01, 0.03), ("traitors", 3, 3, 5), ("rule", np.nan, np.nan, np.nan)],
    columns=["parameter", "median", "low", "high"],
)


def test_each_parameter_and_each_pair_has_a_panel() -> None:
    axes: Any = posterior_figure(POSTERIOR, RANGES, TABLE).axes
    tolerance, pair, traitors, _, _, rule = axes
    assert tolerance.get_xscale() == "log"
    np.testing.assert_allclose(tolerance.get_xlim(), (0.001, 1))
    assert list(tolerance.lines[0].get_xdata()) == [0.01, 0.02, 0.03]
    prior, posterior, _ = (each.get_data().values.tolist() for each in traitors.patches)
    assert (prior, posterior) == ([0.2] * 5, [0, 0.75, 0, 0.25, 0])
    assert pair.collections[0].get_array().sum(axis=1).tolist() == [0, 3, 0, 1, 0]
    assert [each.get_text() for each in rule.get_xticklabels()] == ["linear", "w-msr"]
    assert rule.patches[1].get_data().values.tolist() == [0.25, 0.75]


def test_a_setting_without_parameters_has_no_panel() -> None:
    assert not posterior_figure(pd.DataFrame(), {}, TABLE.head(0)).axes


def test_steps_have_a_panel_for_each_condition() -> None:
    data = pd.DataFrame({"traitors": [0, 0, 1], "range@1": [2, 4, 5], "range@4": 1, "value": [6, 8, 9]})
    observed = read_observed(data, Averaging)
    check = data.melt("traitors", var_name="statistic", value_name="observed")
    check = check.groupby(["traitors", "statistic"], as_index=False).mean().assign(predicted=2, low=1, high=4)
    axes: Any = check_figure(check, observed).axes
    assert [(ax.get_title(), ax.get_ylabel(), ax.get_xlabel()) for ax in axes] == [
        ("Traitors: 0", "Range", "Step"),
        ("Traitors: 1", "Range", "Step"),
        ("", "Value", "Traitors"),
    ]
    lines = [(each.get_label(), list(each.get_ydata())) for each in axes[2].lines]
    assert lines[:2] == [("Observed group", [6, 8]), ("Observed mean", [7, 9])]
    assert axes[2].collections[0].get_segments()[0][:, 1].tolist() == [1, 4]
