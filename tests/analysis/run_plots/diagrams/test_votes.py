from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import named
from accord.analysis.browser.views import fitting, views
from accord.analysis.run_plots.diagrams.votes import votes
from accord.models import Treaty
from accord.models.catalogue import models


def test_traitors_vote_for_two_deals_that_have_different_colours() -> None:
    plot = votes(Playback(Treaty, named("two-treaties").side.address.at(9)).model)
    first, second, _, traitors = plot.marks
    assert traitors.texts[::2] == ["8, 5"] * 2
    assert [each.xy[each.xy[:, 0] == 2, 1].tolist() for each in (first, second)] == [
        [2, 3, 4, 5],
        [6, 7, 8, 9],
    ]
    assert "2 different treaties" in plot.title


def test_the_rows_name_the_traitors() -> None:
    playback = Playback(
        models["treaty"], Address("treaty", {"traitors": "1", "placement": "first"}, seed=1, step=99)
    )
    assert fitting(playback.model)[0] is views["votes"]
    assert "country 0 (traitor)" in views["votes"](playback)["yAxis"][0]["data"]
