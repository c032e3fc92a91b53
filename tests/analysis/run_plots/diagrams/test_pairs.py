from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.views import fitting, views
from accord.models.catalogue import models


def test_the_pairs_come_first() -> None:
    playback = Playback(
        models["matching"],
        Address("matching", {"network": "path(n=4)", "matching": "leaving"}, seed=1, step=99),
    )
    assert fitting(playback.model)[0] is views["pairs"]
    assert "2 pairs" in views["pairs"](playback)["title"][0]["text"]


def test_before_the_first_deal_the_parties_show_their_demands() -> None:
    address = Address("matching", {"network": "path(n=3)", "matching": "leaving"}, seed=1, step=10)
    playback = Playback(models["matching"], address)
    labels = views["pairs"](playback)["media"][0]["option"]["series"][0]["data"]
    assert [float(label["name"].split("asks ")[1]) for label in labels] == playback.model.opinions.round(
        2
    ).tolist()
