"""The charts of a run and of a pinned run have the same axes."""

import pytest
from accord.analysis.browser import Address, Playback
from accord.analysis.browser.axes import share_axes
from accord.analysis.browser.views import views
from accord.models import Averaging

LIAR = {"traitors": "1", "conduct": "stubborn(value=7)"}


def draw_view(view, step, **settings):
    address = Address("averaging", {"network": "ring(n=8)", **settings}, seed=1, step=step)
    return views[view](Playback(Averaging, address))


@pytest.mark.parametrize("view", ["opinions", "disagreement", "records"])
def test_both_charts_get_the_same_axes(view):
    calm, attacked = draw_view(view, 3), draw_view(view, 12, **LIAR)
    first, second, are_shared = share_axes(calm, attacked)
    assert are_shared
    assert (first["xAxis"], first["yAxis"]) == (second["xAxis"], second["yAxis"])
    assert first["series"] == calm["series"]


def test_the_axis_contains_the_lines_of_both_runs():
    first, _, _ = share_axes(draw_view("opinions", 3), draw_view("opinions", 3, **LIAR))
    assert (first["yAxis"]["min"], first["yAxis"]["max"]) == (0, 10)


def test_lines_and_a_heat_map_cannot_share_their_axes():
    lines, heat_map = draw_view("opinions", 3), draw_view("opinions", 3, network="ring(n=60)")
    assert share_axes(lines, heat_map) == (lines, heat_map, False)
