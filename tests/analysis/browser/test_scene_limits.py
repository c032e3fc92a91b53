"""A changed scene gets the model's own limit, and a typed limit stays."""

import pytest
from accord.analysis.browser.allegiance import turn_node
from accord.analysis.browser.controls import changed
from accord.analysis.browser.held_settings import list_held_settings
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scene_limits import open_changed_run
from accord.analysis.browser.scenes import named, scenes
from accord.models import models

SCENE = named("one-crash-too-many")
WITH_LIMIT = [scene.name for scene in scenes().values() if "max_steps" in scene.side.run.settings]


def change(before: Playback, **edits: str) -> Playback:
    return open_changed_run(before, changed(before.scenario, edits), before.address.seed)


def open_scene() -> Playback:
    return Playback(models["servers"], SCENE.side.address)


@pytest.mark.parametrize("name", WITH_LIMIT)
def test_another_seed_gets_the_limit_of_the_model(name: str) -> None:
    address = named(name).side.address
    first = Playback(models[address.model], address)
    assert "max_steps" not in open_changed_run(first, first.scenario, 99).address.settings


def test_a_click_on_a_node_and_a_comparison_drop_the_limit() -> None:
    assert turn_node(open_scene(), 6).scenario.max_steps is None
    assert "max_steps" not in list_held_settings(open_scene(), {"traitors": "0,1"})


def test_the_two_runs_of_the_scene_keep_their_limit() -> None:
    raft = change(open_scene(), protocol="raft")
    assert change(raft, protocol="pbft").canonical == SCENE.side.address
    counterpart = change(open_scene(), traitors="2")
    assert counterpart.canonical == SCENE.counterpart.address
    assert change(counterpart, protocol="raft").scenario.max_steps is None


@pytest.mark.parametrize(("typed", "limit"), [("75", 75), ("90", 90)])
def test_a_typed_limit_stays_even_if_it_equals_that_of_the_scene(typed: str, limit: int) -> None:
    run = change(change(open_scene(), protocol="raft"), max_steps=typed)
    for protocol in ("pbft", "hotstuff"):
        run = change(run, protocol=protocol)
        assert run.scenario.max_steps == limit
        assert list_held_settings(run, {"traitors": "0,1"})["max_steps"] == typed


def test_a_limit_that_the_user_has_removed_does_not_return() -> None:
    run = change(change(open_scene(), max_steps="None"), protocol="raft")
    assert change(run, protocol="pbft").scenario.max_steps is None
