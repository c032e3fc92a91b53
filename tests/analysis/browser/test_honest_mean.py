"""The network of `averaging` shows where the honest mean was."""

from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import named
from accord.analysis.browser.views.network import network
from accord.models import Averaging


def test_the_last_picture_has_the_means_that_the_run_reports() -> None:
    playback = Playback(Averaging, named("stubborn-traitor").side.address.at(1000))
    (marks,) = (series for series in network(playback)["series"] if series.get("id") == "honest mean")
    start, now = marks["data"]
    outcome = playback.model.outcome()
    assert start["label"]["formatter"] == f"Honest mean at the start: {outcome['initial_mean']:.3g}"
    assert now["label"]["formatter"] == f"Honest mean now: {outcome['final_mean']:.3g}"
    assert start["value"][0] < now["value"][0]
