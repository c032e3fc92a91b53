import pytest
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import named
from accord.analysis.browser.views import views
from accord.analysis.run_plots.diagrams import diagrams
from accord.models.catalogue import models


def test_all_honest_parties_meet_at_the_place_of_the_traitor() -> None:
    playback = Playback(models["vectors"], named("stubborn-meeting-point").side.address.at(999))
    _, starts, honest, traitors, *_ = views["plane"](playback)["series"]
    assert [max(each["value"]) < 1 for each in starts["data"]] == [True] * 8
    assert (len(honest["data"]), len(traitors["data"])) == (8, 1)
    assert views["plane"](playback)["xAxis"][0]["min"] < 0.3  # the first opinions are between 0 and 1
    for each in honest["data"]:
        assert each["value"] == pytest.approx([2, 2], abs=0.01)


def test_a_far_traitor_does_not_squeeze_the_honest_opinions() -> None:
    model = models["vectors"](
        traitors=1, conduct="stubborn(value=1000)", max_steps=1, rule="median", rng=1
    ).run()
    (plot,) = diagrams["plane"].plots(model)
    assert plot.x.high < 2
    assert plot.title.endswith("1 traitor far outside")
