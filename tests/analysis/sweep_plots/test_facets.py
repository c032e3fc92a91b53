"""Panels that the user chooses, and curves of the reporters of agents."""

import accord
import mesa
import pytest


class Rumour(accord.Society):
    def __init__(self, a=0, b=0, **settings):
        super().__init__(mesa.Agent, **settings)
        self.total = a + 10 * b
        self.datacollector = mesa.DataCollector({"total": "total"}, {"knows": "knows"})

    def step(self):
        self.agents.set("knows", self.random.random())
        self.datacollector.collect(self)


@pytest.fixture(scope="module")
def rumours():
    return accord.sweep(
        Rumour, a=[1, 2, 3], b=[0, 1], max_steps=3, replicates=2, record=["trajectories", "steps"]
    )


@pytest.mark.heavy_except("total-options0-shape0-last0")
@pytest.mark.parametrize(
    ("y", "options", "shape", "last"),
    [
        ("total", {"hue": "a"}, (1, 1), [1, 11]),
        ("total", {"col": "a"}, (1, 3), [1, 11]),
        ("total", {"row": "a", "row_order": [3, 2]}, (2, 1), [2, 12]),
        (["total", "knows"], {"row": "a"}, (3, 2), [3, 13]),
        ("total", {"row": "a", "col": "b"}, (3, 2), [3]),
    ],
)
def test_hue_col_and_row_place_the_factors(rumours, y, options, shape, last):
    axes = rumours.plot(y, **options).axes
    assert axes.shape == shape
    assert [*axes[-1, 0].lines[0].get_ydata()] == last


@pytest.mark.parametrize("options", [{}, {"kind": "line"}])
def test_bands_of_shares_end_at_zero_and_one(rumours, options):
    ax = rumours.select(a=1, b=0).plot("knows", x="step", **options).ax
    heights = ax.collections[0].get_paths()[0].vertices[:, 1]
    assert (heights.min(), heights.max()) == (0, 1)


def test_a_reporter_that_was_not_recorded_names_the_option():
    with pytest.raises(accord.InputError, match="trajectories"):
        accord.sweep(Rumour, max_steps=2).plot("knows", x="step")
