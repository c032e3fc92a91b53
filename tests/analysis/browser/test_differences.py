import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.differences import describe_change, describe_pinned
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import named
from accord.models import Averaging, Servers


def test_a_pinned_run_names_only_the_settings_that_differ() -> None:
    pinned = Playback(Averaging, Address("averaging", {"network": "petersen", "traitors": "2"}, seed=3))
    present = Playback(Averaging, Address("averaging", {"network": "petersen"}, seed=5))
    assert (
        describe_pinned(pinned, present)
        == "The pinned run has number of traitors = 2 (now 0); seed = 3 (now 5)."
    )
    assert "the same settings" in describe_pinned(pinned, Playback(Averaging, pinned.address))


@pytest.mark.parametrize(
    ("settings", "seed", "words", "typed"),
    [
        ({"protocol": "raft"}, 1, "protocol = Raft instead of PBFT", "protocol=raft"),
        ({"traitors": "0"}, 1, "number of faulty servers = 0 instead of 3", "traitors=0"),
        ({}, 42, "seed = 42 instead of 1", "seed=42"),
        ({"network": "star(n=7)"}, 2, "network = Star (n = 7); seed = 2", "network=star(n=7) seed=2"),
    ],
)
def test_a_change_of_a_scene_is_named(settings: dict[str, str], seed: int, words: str, typed: str) -> None:
    scene = named("one-crash-too-many")
    present = Playback(Servers, Address("servers", {**scene.side.run.settings, **settings}, seed))
    assert describe_change(scene, present) == (words, typed)
