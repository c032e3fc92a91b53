"""A fitted figure keeps its width, and its texts neither overprint nor cover data."""

from collections.abc import Callable
from typing import Any
from unittest.mock import Mock

import pytest
from accord.analysis.styles.fitting import check_place, fit
from accord.analysis.styles.style import Page, style
from accord.core.errors import InputError


@pytest.mark.heavy_except("ticks2")
@pytest.mark.parametrize(
    "ticks",
    [
        [f"a long name {each}" for each in range(4)],
        [f"Unbreakablename{each}" for each in range(9)],
        [f"{each / 7:.4f}" for each in range(20)],
    ],
)
def test_long_texts_get_room(ticks: list[str], flaws: Callable[[Any], list[str]]) -> None:
    with style():
        page = Page(figsize=(3.4, 2), layout="constrained")
        ax = page.add_subplot(
            title="A title that is much too long " * 3, ylabel="A long label of the axis " * 3
        )
        for place in range(5):
            ax.errorbar(range(len(ticks)), range(len(ticks)), 1, label=f"The group with the number {place}")
        ax.set_xticks(range(len(ticks)), ticks)
        legend = ax.legend(ncols=5)
        fit(page, [ax], 0.75)
    assert flaws(page) == []
    assert page.get_figwidth() == 3.4
    assert ax.bbox.height / ax.bbox.width == pytest.approx(0.75, abs=0.08)
    assert ax.get_legend() is legend
    shown = [each.get_text().replace("\n", " ") for each in ax.get_xticklabels()]
    assert shown == ticks or (ticks[0] == "0.0000" and {*shown} < {*ticks}), "only numbers are left out"


@pytest.mark.parametrize(
    ("ax", "width", "told"),
    [
        (None, "3.4in", "must be a number of inches"),
        (None, 86, "must be a number of inches"),
        (None, float("nan"), "must be a number of inches"),
        (Page().subplots(1, 2), None, "must be one Axes"),
        (Page().add_subplot(), 3.4, "cannot change the figure of ax"),
    ],
)
def test_wrong_places_are_refused(ax: Any, width: Any, told: str) -> None:
    with pytest.raises(InputError, match=told):
        check_place(ax, width)


def test_a_single_name_that_is_wider_than_its_panel_is_broken():
    with style():
        page = Page(figsize=(3, 2), layout="constrained")
        ax = page.subplots()
        ax.set_xticks([0.5], ["the only level has a long name that is a good deal wider than its panel"])
        fit(page, [ax], 0.7)
    assert "\n" in ax.get_xticklabels()[0].get_text()


@pytest.mark.parametrize(("repeats", "layouts"), [(1, 2), (9, 4)])
def test_the_layout_is_repeated_only_if_texts_have_changed(
    repeats: int, layouts: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    with style():
        page = Page(figsize=(3.4, 2), layout="constrained")
        ax = page.add_subplot(ylabel="A label " * repeats)
        ax.plot([0, 1], label="A line")
        if repeats > 1:  # this legend must move below the panel
            ax.legend()
        execute = Mock(wraps=page.get_layout_engine().execute)
        monkeypatch.setattr(page.get_layout_engine(), "execute", execute)
        fit(page, [ax], 0.75)
    assert execute.call_count == layouts
