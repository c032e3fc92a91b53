from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.views import fitting, views
from accord.models.catalogue import models


def test_the_schedule_comes_first() -> None:
    playback = Playback(models["dispatch"], Address("dispatch", {}, seed=1, step=99))
    assert fitting(playback.model)[0] is views["schedule"]
    assert "the demand is met" in views["schedule"](playback)["title"][0]["text"]
