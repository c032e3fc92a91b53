from math import atan2, degrees

from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.views import views
from accord.models.catalogue import models


def chart(step: int, **settings: str) -> tuple[Playback, dict]:
    playback = Playback(models["swarm"], Address("swarm", settings, seed=1, step=step))
    return playback, views["robots"](playback)


def test_robots_are_arrows_in_the_direction_of_their_motion() -> None:
    playback, drawn = chart(3, robots="9", traitors="2")
    _, honest, traitors = drawn["series"]
    assert (len(honest["data"]), len(traitors["data"])) == (7, 2)
    first = honest["data"][0]
    x, y = playback.model.velocities[2]
    assert first["value"] == [round(each, 4) for each in playback.model.positions[2].tolist()]
    assert first["symbol"] == "arrow"
    assert first["symbolRotate"] == round(degrees(atan2(y, x))) - 90
    assert (drawn["xAxis"][0]["min"], drawn["xAxis"][0]["max"]) == (-0.15, 5.15)


def test_the_axes_follow_a_flock_that_leaves_the_square() -> None:
    _, drawn = chart(200, robots="9", behaviour="cucker-smale")
    for axis, place in (("xAxis", 0), ("yAxis", 1)):
        values = [point["value"][place] for point in drawn["series"][1]["data"]]
        assert drawn[axis][0]["min"] <= min(values)
        assert max(values) <= drawn[axis][0]["max"]
        assert drawn[axis][0]["max"] - drawn[axis][0]["min"] > 5
