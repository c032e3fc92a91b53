"""The lines of an earlier run are grey, and the axes contain both runs."""

from typing import Any

from accord.analysis.browser.address import Address
from accord.analysis.browser.earlier import with_earlier
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.views import views
from accord.analysis.styles.style import GREY
from accord.models.catalogue import models


def drawn(view: str, step: int, **settings: str) -> Any:
    return views[view](Playback(models["averaging"], Address("averaging", settings, seed=1, step=step)))


def test_the_earlier_lines_are_grey_and_keep_their_data() -> None:
    now, earlier = drawn("opinions", 3, rule="w-msr"), drawn("opinions", 9)
    both: Any = with_earlier(now, earlier)
    added = both["series"][len(now["series"]) :]
    assert len(added) == 34
    assert {each["color"] for each in added} == {GREY}
    assert {each["datasetIndex"] for each in added} == {1}
    assert both["dataset"] == [now["dataset"], earlier["dataset"]]
    assert "Earlier run" in both["legend"][0]["data"]


def test_the_axes_contain_both_runs() -> None:
    now, earlier = drawn("opinions", 3), drawn("opinions", 40)
    assert (now["xAxis"]["max"], earlier["xAxis"]["max"]) == (10, 50)
    assert with_earlier(now, earlier)["xAxis"]["max"] == 50


def test_theoretical_lines_are_not_repeated() -> None:
    now, earlier = drawn("disagreement", 3), drawn("disagreement", 9)
    measured = [each for each in earlier["series"] if each.get("name") == "Measured"]
    added = with_earlier(now, earlier)["series"][len(now["series"]) :]
    assert [each["data"] for each in added] == [each["data"] for each in measured]


def test_charts_with_different_axes_stay_alone() -> None:
    now, earlier = drawn("opinions", 3), drawn("opinions", 3, network="ring(n=200)")  # lines, and a heat map
    assert with_earlier(now, earlier) is now
    assert with_earlier(earlier, now) is earlier
