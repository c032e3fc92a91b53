"""Neither levels nor means pile up, intervals stay possible, and programs can still edit the axes."""

import pickle

import accord
import mesa
import numpy as np
import pandas as pd
import pytest
from accord.analysis.sweep_plots.scales import choose_level_scale, choose_result_scale, set_scale
from matplotlib.figure import Figure


class Growth(mesa.Model):
    """A stock that is multiplied by `rate` in each step, with a count and a balance that vary between runs."""

    def __init__(self, rate=2.0, limit=None, rng=None):
        super().__init__(rng=rng)
        self.rate, self.stock = rate, 1.0
        noise = self.random.expovariate(1) ** 3 * 10
        reporters = {"stock": "stock", "noise": lambda _: noise, "balance": lambda _: noise - 1}
        self.datacollector = mesa.DataCollector(reporters)

    def step(self):
        self.stock *= self.rate
        self.datacollector.collect(self)


def measure_smallest_gap(levels):
    ax = Figure().add_subplot()
    set_scale(ax, "x", choose_level_scale(levels))
    places = ax.xaxis.get_transform().transform(np.array(levels, dtype=float))
    return np.diff(places).min() / np.ptp(places)


def list_lows(grid):
    return [low for (_, low), _ in grid.ax.collections[0].get_segments()]


@pytest.mark.parametrize(
    "levels",
    [
        [1, 10, 100, 1000],
        [0, 0.001, 0.01, 0.1, 1],
        [0, 1, 5, 50, 2000],
        [0.9, 0.99, 0.999],
        [0, 0.5, 0.9, 0.99, 0.999, 1],
        [0.001, 0.01, 0.5, 0.99, 0.999],
        [-100, -1, 0, 1, 100],
        [1, 100, 101, 102, 10000],
    ],
    ids=str,
)
def test_levels_that_span_decades_do_not_pile_up(levels):
    assert measure_smallest_gap(levels) > 0.06


@pytest.mark.parametrize(
    "levels",
    [[0, 3, 9, 18], [0, 0.05, 0.1, 0.2], [8, 16, 32, 64], range(1, 101), np.linspace(0, 1, 21), [1, 1000]],
    ids=lambda levels: str(len(levels)),
)
def test_ordinary_levels_keep_a_linear_axis(levels):
    assert choose_level_scale(list(levels)).name == "linear"


@pytest.mark.parametrize(
    ("means", "name"),
    [
        (2.0 ** np.arange(12), "symlog"),
        ([*0.3 ** np.arange(10), 0, 0], "symlog"),
        (np.arange(1000), "linear"),
        (np.arange(100) ** 2, "linear"),
        ([1e-15, 3e-16, 1e-14, 0.4, 0.7], "linear"),
        ([0, 0, np.nan], "linear"),
    ],
)
def test_only_orders_of_magnitude_get_a_logarithmic_axis(means, name):
    assert choose_result_scale(pd.Series(means, dtype=float)).name == name


@pytest.mark.parametrize("rate", [3.0, 0.2])
def test_growth_and_decay_over_time_are_straight_and_the_axis_can_be_edited(rate):
    grid = accord.sweep(Growth, rate=rate, max_steps=10).plot("stock", x="step")
    heights = grid.ax.transData.transform(grid.ax.lines[0].get_xydata())[:, 1]
    assert np.diff(heights) == pytest.approx(np.diff(heights)[0])
    assert "The vertical axis is logarithmic above" in grid.caption

    grid.ax.axhline(0)
    grid.ax.set_ylim(0, 1e6)
    grid.ax.ticklabel_format(style="plain")
    grid.figure.draw_without_rendering()
    labels = [label.get_text() for label in grid.ax.get_yticklabels()]
    assert (grid.ax.get_ylim(), labels[0], labels[-1]) == ((0, 1e6), "0", "1000000")


def test_levels_near_one_keep_their_coordinates_and_digits():
    rates = [0.9, 0.999, 0.99999, 1.0]
    grid = accord.sweep(Growth, rate=rates, max_steps=2).plot("stock")
    assert grid.ax.lines[0].get_xdata().tolist() == rates
    assert [label.get_text() for label in grid.ax.get_xticklabels()] == ["0.9", "0.999", "0.99999", "1"]
    assert "The horizontal axis is logarithmic in the distance from 1." in grid.caption
    assert pickle.loads(pickle.dumps(grid.figure)).axes[0].get_xscale() == "function"


def test_numbers_keep_their_distances_beside_none():
    ax = accord.sweep(Growth, limit=[None, 10, 2, 4], max_steps=1).plot("stock").ax
    assert [line.get_xdata().tolist() for line in ax.lines] == [[2, 4, 10], [12]]
    assert [label.get_text() for label in ax.get_xticklabels()] == ["2", "4", "10", "None"]


def test_intervals_end_at_zero_only_if_the_result_cannot_be_negative():
    result = accord.sweep(Growth, rate=[1.0, 2.0], max_steps=1, replicates=3, seed=2)
    table = result.summary("noise", "balance")
    assert list_lows(result.plot("noise")) == table["noise_low"].tolist() == [0, 0]
    assert (table["balance_low"] < 0).all()
    assert list_lows(result.plot("balance")) == table["balance_low"].tolist()


def test_the_interval_of_a_gain_can_be_negative_although_no_run_is():
    result = accord.sweep("market", traitors=[1], conduct="bluff(share=0.3)", periods=1, replicates=3, seed=5)
    (low,) = result.summary("traitor_gain")["traitor_gain_low"]
    assert low < 0 <= result.runs["traitor_gain"].min()
    assert list_lows(result.plot("traitor_gain")) == [low]


def test_factors_just_above_one_do_not_pile_up_beside_large_ones():
    assert "distance from 1" in choose_level_scale([1.02, 1.05, 1.1, 1.25, 1.5, 2, 4]).description
    assert choose_level_scale([1, 2, 3, 50, 100]).name == "log"
