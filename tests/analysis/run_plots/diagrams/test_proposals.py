from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.views import fitting, views
from accord.models.catalogue import models


def test_weighted_members_show_their_votes() -> None:
    playback = Playback(
        models["legislature"], Address("legislature", {"weights": "{ann: 2, bob: 1}"}, seed=1, step=99)
    )
    assert fitting(playback.model)[0] is views["proposals"]
    assert "ann (2 votes)" in views["proposals"](playback)["yAxis"][0]["data"]
