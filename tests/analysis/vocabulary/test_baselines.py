"""Captions and notes name both sides of a difference, and claim nothing for all runs that holds on one side."""

import accord
import matplotlib.pyplot as plt
import pytest

from ...latex_texts import read_note

pytestmark = [pytest.mark.heavy, pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning")]

CHANNELS = {"Calm": "constant", "Stormy": "loss(p=0.15)"}
DEFINITIONS = (
    "“Calm” means that messages have a constant delay of 1 round; “Stormy” means that messages are lost"
)


def sweep_generals(**factors):
    return accord.sweep("generals", {"traitors": [0, 1], **factors}, replicates=3, seed=1, workers=1)


def read_caption(result, name, **options):
    grid = result.plot(name, **options)
    plt.close(grid.figure)
    return str(grid.caption)


@pytest.fixture(scope="module")
def weather():
    return sweep_generals(channel=accord.named(CHANNELS), conduct="silent")


def test_both_named_sides_are_named_and_defined(weather):
    against = {"channel": "Calm"}
    note = read_note(weather.latex("messages", against=against))
    assert "runs with the channel “Stormy” minus runs with the channel “Calm”." in note
    contrast = read_note(weather.latex("messages", against={"traitors": 0}, versus=against))
    assert "with the channel “Stormy”, minus the same difference in runs with the channel “Calm”." in contrast
    assert "including 1 traitor" in contrast
    caption = read_caption(weather, "messages", against=against)
    assert "“Stormy” is compared with its baseline, the same replicate with the channel “Calm”." in caption
    for text in (note, contrast, caption):
        assert DEFINITIONS in text
        assert text.count("are lost") == 1


def test_unnamed_sides_have_their_parameters_and_no_common_size():
    result = sweep_generals(network=["complete(n=4)", "wheel(n=7)"])
    against = {"network": "complete(n=4)"}
    for text in (
        read_note(result.latex("messages", against=against)),
        read_note(result.latex("messages", against={"traitors": 0}, versus=against)),
        read_caption(result, "messages", against=against),
    ):
        assert "on the wheel (n = 7)" in text
        assert "on the complete network (n = 4)" in text
        assert "There are 7" not in text


def test_the_attack_of_one_side_is_not_claimed_for_both():
    result = sweep_generals(traitors=1, conduct=["silent", "forging"])
    against = {"conduct": "silent"}
    note = read_note(result.latex("messages", against=against))
    for text in (note, read_caption(result, "messages", against=against)):
        assert "under the attack “Forging”" in text
        assert "forges" not in text


def test_a_caption_says_why_points_have_no_interval(weather):
    sentence = "Points without an interval had the same value in all replicates"
    assert sentence in read_caption(weather, "messages")
    assert sentence not in read_caption(weather.select(channel="Stormy"), "succeeded")
