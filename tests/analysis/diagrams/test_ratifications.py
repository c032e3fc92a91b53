from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import named
from accord.analysis.diagrams.ratifications import ratifications
from accord.models import Treaty


def test_traitors_vote_for_two_deals_that_have_different_colours() -> None:
    plot = ratifications(Playback(Treaty, named("two-treaties").side.address.at(9)).model)
    first, second, _, traitors = plot.marks
    assert traitors.texts[::2] == ["8, 5"] * 2
    assert [each.xy[each.xy[:, 0] == 2, 1].tolist() for each in (first, second)] == [
        [2, 3, 4, 5],
        [6, 7, 8, 9],
    ]
    assert "2 different treaties" in plot.title
