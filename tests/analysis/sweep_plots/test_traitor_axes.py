"""The axis of the traitors, and the intervals of several lines on it."""

from itertools import pairwise

import accord
import matplotlib.pyplot as plt
import mesa
import numpy as np
import pytest
from matplotlib.collections import LineCollection


class Noise(mesa.Model):
    def __init__(self, traitors=0, offset=0.0, rng=None):
        super().__init__(rng=rng)
        self.datacollector = mesa.DataCollector({"level": lambda model: 10 + offset + model.random.random()})

    def step(self):
        self.datacollector.collect(self)


@pytest.fixture(autouse=True)
def close_figures():
    yield
    plt.close("all")


def plot(**factors):
    result = accord.sweep(Noise, factors, max_steps=1, replicates=4, seed=1, workers=1)
    grid = result.plot("level", x="traitors")
    grid.figure.draw_without_rendering()
    return grid


def locate_bars(ax):
    """Return the data and the place on the page, in points, of the first bar of each group."""
    bars = [drawn for drawn in ax.collections if isinstance(drawn, LineCollection)]
    starts = [drawn.get_segments()[0][0] for drawn in bars]
    pixels = [drawn.get_transform().transform(start)[0] for drawn, start in zip(bars, starts, strict=True)]
    return [start[0] for start in starts], np.array(pixels) * 72 / ax.figure.dpi


@pytest.mark.parametrize(
    ("traitors", "scale"), [([0, 1, 3, 100], "linear"), ([2, 20, 200], "linear"), ([0, 1, 10, 101], "symlog")]
)
def test_only_more_than_two_orders_of_magnitude_get_a_logarithmic_axis(traitors, scale):
    grid = plot(traitors=traitors)
    assert grid.ax.get_xscale() == scale
    assert ("logarithmic" in grid.caption) == (scale != "linear")
    boxes = [label.get_window_extent() for label in grid.ax.get_xticklabels()]
    assert not any(one.overlaps(other) for one, other in pairwise(boxes))


@pytest.mark.parametrize(("offset", "distance"), [(0.01, 4.8), (9.0, 0)])
def test_intervals_move_apart_only_if_they_overlap(offset, distance):
    levels, places = locate_bars(plot(traitors=[1, 2, 4], offset=[0.0, offset]).ax)
    assert levels == [1, 1]
    assert places[1] - places[0] == pytest.approx(distance)


def test_no_line_moves_below_the_lowest_level():
    ax = plot(traitors=[0, 1, 2], offset=[0.0, 0.01, 0.02]).ax
    _, places = locate_bars(ax)
    assert places.min() == pytest.approx(ax.transData.transform((0, 10))[0] * 72 / ax.figure.dpi)


def test_a_line_without_intervals_can_move_beside_others():
    result = accord.sweep(
        Noise, traitors=[0, 1], offset=[0.0, 0.01, 0.02], max_steps=1, replicates=4, workers=1
    )
    result.runs = result.runs.assign(level=result.runs["level"].where(result.runs["offset"] < 0.02, 10.5))
    result.plot("level").figure.draw_without_rendering()


@pytest.mark.parametrize(
    ("offsets", "traitors", "is_on_axis"), [(4, 3, True), (3, 2, False), (8, 3, False), (7, 9, True)]
)
def test_the_traitors_are_on_the_axis_even_if_they_are_typed_last(offsets, traitors, is_on_axis):
    result = accord.sweep(Noise, offset=range(offsets), traitors=range(traitors), max_steps=1, workers=1)
    assert ("traitors" in result.plot("level").ax.get_xlabel().lower()) == is_on_axis
