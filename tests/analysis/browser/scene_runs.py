"""Each scene is played once, and the tests over all scenes share this run."""

from functools import cache
from sys import maxsize

from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import named
from accord.models.catalogue import models


@cache
def play_scene(name: str) -> Playback:
    """Return the playback of a scene at its last step. Tests must not move it to another step."""
    address = named(name).side.address
    playback = Playback(models[address.model], address)
    playback.go(maxsize)
    return playback
