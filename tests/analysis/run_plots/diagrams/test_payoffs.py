from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.views import fitting, views
from accord.models.catalogue import models


def test_the_members_come_first() -> None:
    playback = Playback(models["coalition"], Address("coalition", {}, seed=1, step=99))
    assert fitting(playback.model)[0] is views["payoffs"]
    assert "3 members" in views["payoffs"](playback)["title"][0]["text"]
