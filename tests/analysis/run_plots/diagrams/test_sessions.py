from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.views import fitting, views
from accord.models.catalogue import models


def test_a_network_shows_its_sessions_first() -> None:
    playback = Playback(
        models["negotiation"],
        Address("negotiation", {"network": "star(n=4)", "capacity": "1", "deadline": "10"}, seed=1, step=99),
    )
    assert fitting(playback.model)[0] is views["sessions"]
    assert "1 deal in 3 sessions" in views["sessions"](playback)["title"][0]["text"]
