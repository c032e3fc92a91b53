from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.views import fitting, views
from accord.models.catalogue import models


def test_wealth_comes_first() -> None:
    playback = Playback(
        models["exchange"],
        Address("exchange", {"exchange": "coin", "endowment": "equal", "max_steps": "3"}, seed=1, step=99),
    )
    assert fitting(playback.model)[0] is views["holdings"]
    assert "the richest has" in views["holdings"](playback)["title"][0]["text"]
