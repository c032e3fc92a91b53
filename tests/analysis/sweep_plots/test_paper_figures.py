"""A figure shows what could mislead its reader, has no routine text, and fits a journal's column."""

import accord
import mesa
import numpy as np
import pytest
from accord.core.cautions import Caution
from accord.core.errors import SettingWarning
from accord.experiments.designs.design import Design
from accord.experiments.designs.run_cautions import merge_run_cautions
from matplotlib import pyplot as plt

RING = "Outside the proven bounds"


class Drift(mesa.Model):
    def __init__(self, push=0, rng=None):
        super().__init__(rng=rng)
        reporters = {"level": lambda model: 0.4998 - 0.0007 * push, "covered": lambda model: False}
        self.datacollector = mesa.DataCollector(reporters)

    def step(self):
        self.datacollector.collect(self)


@pytest.fixture(scope="module")
def drift():
    return accord.sweep(Drift, push=[0, 1], max_steps=2)


@pytest.fixture(scope="module")
def generals():
    """Bracha's broadcast needs n > 3f and a connectivity above 2f. A wheel has the connectivity 3."""
    return accord.sweep(
        "generals", network=["complete(n=7)", "wheel(n=7)"], traitors=[0, 2, 3], replicates=2, seed=1
    )


@pytest.fixture(scope="module")
def unequal():
    with pytest.warns(SettingWarning, match="100 nodes"):
        return accord.sweep(
            "price-ledger", network=["grid", "complete(n=9)"], traitors=[0, 2], replicates=2, seed=1
        )


def list_rings(ax):
    return [
        point
        for drawn in ax.collections
        if drawn.get_label() == "_ring"
        for point in drawn.get_offsets().tolist()
    ]


def list_entries(grid):
    return [text.get_text() for text in grid.legend.get_texts()]


@pytest.mark.heavy
def test_a_caution_about_the_sweep_is_short_and_bold(unequal, flaws):
    short = "Caution: the networks differ in size, so the results mix the effects of size and topology."
    figure = unequal.plot(width=3.25).figure
    assert figure.get_suptitle().replace("\n", " ") == short
    assert figure.texts[0].get_fontweight() == "bold"
    assert flaws(figure) == []
    assert unequal.plot(ax=plt.subplots()[1]).get_title("left").replace("\n", " ") == short
    assert rf"\textbf{{{short}}}" in unequal.latex()
    assert not unequal.plot(shows_cautions=False).figure.get_suptitle()


def test_a_figure_of_the_catalogue_has_the_cautions():
    with pytest.warns(SettingWarning, match="no effect"):
        result = accord.sweep("averaging", network="petersen", conduct="extreme")
    assert (
        result.plot(figure="disagreement").get_suptitle().startswith("Caution: no run has traitors, so their")
    )
    assert not result.plot(figure="disagreement", shows_cautions=False).get_suptitle()


@pytest.mark.heavy_except("options0-places0")
@pytest.mark.parametrize(
    ("options", "places"),
    [({}, [3, 2, 3]), ({"marker": "s"}, [3, 2, 3]), ({"kind": "point"}, [1.85, 1.15, 2.15])],
)
def test_rings_mark_the_points_outside_the_proven_bounds(generals, options, places):
    grid = generals.plot("messages", **options)
    x, y = zip(*list_rings(grid.ax), strict=True)
    assert x == pytest.approx(places)
    assert y == pytest.approx(generals.summary("messages").query("covered < 1")["messages"].tolist())
    assert list_entries(grid)[2:] == [RING]


@pytest.mark.heavy
def test_curves_have_rings_and_bars_have_a_count(generals):
    assert list_entries(generals.plot("messages", x="step")).count(RING) == 1
    caption = generals.plot("messages", kind="bar").caption
    note = "The fault threshold f is 2 on the complete network, and 1 on the wheel."
    assert caption.endswith(f"{RING}: 3 of 6 points. {note}")


def test_covered_runs_and_a_users_column_have_no_rings(generals, drift):
    assert generals.select(traitors=0).plot().legend is None
    assert not list_rings(drift.plot("level").ax)


@pytest.mark.heavy_except("own place")
@pytest.mark.parametrize("layout", ["constrained", "none", "tight afterwards", "own place"])
def test_own_axes_keep_their_range_and_all_texts(unequal, flaws, layout):
    figure = plt.figure(figsize=(3.25, 2.8), layout=layout if layout == "constrained" else None)
    ax = figure.add_axes((0.1, 0.1, 0.85, 0.85)) if layout == "own place" else figure.subplots()
    unequal.plot(ax=ax)
    if layout == "tight afterwards":
        figure.tight_layout()
    assert flaws(figure) == []
    assert figure.bbox.count_contains(ax.get_tightbbox().corners()) == 4
    assert ax.get_ylim() == pytest.approx((-0.05, 1.05))


def test_a_long_label_fits_a_column(generals, flaws):
    assert flaws(generals.plot(width=3.4, shows_cautions=False).figure) == []


@pytest.mark.parametrize("options", [{}, {"marker": "s"}, {"x": "step", "col": "push"}])
def test_a_tiny_change_does_not_fill_the_axis(drift, options):
    low, high = drift.plot("level", **options).axes.flat[0].get_ylim()
    assert 0.0007 / (high - low) < 0.03


def test_a_tiny_difference_to_a_baseline_fills_the_axis(drift):
    grid = drift.plot("level", against={"push": 0})
    low, high = grid.ax.get_ylim()
    assert 0.0007 / (high - low) > 0.8
    assert list_entries(grid) == ["Baseline: push = 0"]


def test_the_short_form_of_a_caution_keeps_its_number_of_runs():
    caution = Caution("the conduct did not act", fix="give traitors a turn", plain="nobody lied")
    (merged,) = merge_run_cautions(
        {caution: {1, 4}}, np.arange(20), Design({"traitors": (2,)}), replicates=20
    )
    assert merged.caption == "in 2 of 20 runs, the conduct did not act"
    assert merged.plain == "in 2 of 20 runs, nobody lied"
