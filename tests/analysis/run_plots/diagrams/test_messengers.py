"""The ways of the messengers of two generals."""

from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import named
from accord.analysis.browser.views import views
from accord.analysis.run_plots.diagrams.messengers import rides
from accord.analysis.run_plots.picture import picture
from accord.analysis.styles.style import VERMILION
from accord.models.catalogue import models


def test_safe_messengers_go_back_and_forth() -> None:
    model = models["two-generals"](loss=0, rounds=3, rng=1).run()
    assert list(rides(model)) == [(1, 0, 1, True), (2, 1, 0, True), (3, 0, 1, True)]


def test_the_last_messenger_is_caught_and_one_general_attacks() -> None:
    playback = Playback(models["two-generals"], named("last-messenger").side.address.at(8))
    series = views["messengers"](playback)["series"]
    (arrived,) = (each["data"] for each in series if each["type"] == "lines")
    # general A sends the first message
    assert [[x for x, _ in each["coords"]] for each in arrived] == ([[0.25, 0.8], [0.8, 0.25]] * 4)[:7]
    (caught,) = (each["data"] for each in series if each["type"] == "line" and each["color"] == VERMILION)
    assert [x for x, _ in caught] == [0.8, 0.4975, None]
    texts = {point["name"] for each in series if "label" in each for point in each["data"]}
    assert {"A stays", "B attacks", "step 8"} <= texts


def test_the_figure_says_who_stays() -> None:
    (ax,) = picture(models["two-generals"](loss=1, rng=1).run()).axes
    assert "A stays" in [each.get_text() for each in ax.texts]
