"""The text around a run: question, answer, and one sentence about what happened."""

from collections.abc import Callable
from itertools import takewhile
from typing import Any

import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import named, scenes_of
from accord.analysis.browser.story import Answer, Changed, Happened, Question, happened
from accord.models.catalogue import models

from ...waiting import wait_until


def texts(every: list[Any]) -> str:
    return " ".join(str(getattr(each, "innerHTML", "")) for each in every)


def test_the_answer_appears_only_after_the_run(rendered: Callable[..., Any]) -> None:
    scene = named("bridge-person")
    told = scene, scene.side
    assert scene.side.happens not in texts(rendered(Answer(told, False))())
    assert f"{scene.side.happens} {scene.explains}" in texts(rendered(Answer(told, True))())


def test_a_scene_leads_to_its_counterpart_and_back(rendered: Callable[..., Any]) -> None:
    scene = named("bridge-person")
    paths = []
    for side in (scene.side, scene.counterpart):
        every = rendered(Answer((scene, side), True))()
        paths.append(next(each.attributes["href"] for each in every if getattr(each, "tag", "") == "a"))
    assert paths == ["/?scene=bridge-person&changed", "/?scene=bridge-person"]


def test_the_first_negotiation_links_to_a_scene_with_offers(rendered: Callable[..., Any]) -> None:
    scene = scenes_of("negotiation")[0]
    widgets = rendered(Answer((scene, scene.side), False))()
    unfolded = takewhile(lambda widget: getattr(widget, "tag", "") != "details", widgets)
    paths = [widget.attributes["href"] for widget in unfolded if getattr(widget, "tag", "") == "a"]
    assert paths == [scene.changed_path, "/?scene=two-bluffers"]


def test_a_counterpart_names_the_change(rendered: Callable[..., Any]) -> None:
    scene = named("one-stubborn-family")
    assert scene.question in texts(rendered(Question((scene, scene.side)))())
    assert "One change: let the families ignore extreme voices" in texts(
        rendered(Question((scene, scene.counterpart)))()
    )


def test_a_counterpart_states_only_its_own_rule(rendered: Callable[..., Any]) -> None:
    scene = named("true-and-false-price")
    box = texts(rendered(Question((scene, scene.counterpart), "Demand a proof."))())
    assert "Demand a proof." in box
    assert "neighbours vote" not in box


@pytest.mark.parametrize("rule", ["", "Demand a proof."])
@pytest.mark.parametrize("has_ended", [False, True])
def test_a_changed_run_asks_for_an_expectation_until_it_has_ended(
    rendered: Callable[..., Any], rule: str, has_ended: bool
) -> None:
    scene = named("bridge-person")
    playback = Playback(models["averaging"], Address("averaging", scene.side.run.settings, seed=7))
    changed = rendered(Changed(scene, playback, rule, has_ended))()
    counterpart = rendered(Question((scene, scene.counterpart), rule, has_ended))()
    for box in (changed, counterpart):
        assert ("What do you expect now?" in texts(box)) is not has_ended
    (title,) = (widget for widget in changed if getattr(widget, "tag", "") == "h2")
    assert title.children == ["Your change to the scene: seed = 7 instead of 1"]


@pytest.mark.parametrize(
    ("name", "step", "told"),
    [
        ("one-stubborn-family", 0, ""),
        (
            "one-stubborn-family",
            9,
            "So far, the 14 honest parties do not agree: their opinions range from 0.787 to 1.64. At the start, "
            "the mean honest opinion was 0.59, and at step 2, the first honest party left the range of the "
            "initial honest opinions.",
        ),
        ("last-messenger", 8, "At step 8, one general attacked alone."),
        (
            "crashed-coordinator",
            9,
            "In the end, none of the 4 honest generals has decided. The run is blocked: the undecided generals can no "
            "longer decide.",
        ),
    ],
)
def test_one_sentence_says_what_happened(
    rendered: Callable[..., Any], name: str, step: int, told: str
) -> None:
    address: Address = named(name).side.address.at(step)
    playback = Playback(models[address.model], address)
    spoken = texts(rendered(Happened(playback, 0, False))())
    assert spoken.split(". ", 1)[1].strip() == told
    assert texts(rendered(Happened(playback, 0, True))()).strip() == told  # no single steps while a run plays


@pytest.mark.parametrize(
    ("name", "settings", "seed", "event"),
    [
        ("chain", {"attack": "selfish", "share": "0.4", "confirmations": "3"}, 14, "disappeared"),
        ("chain", {"network": "ring(n=20)", "interval": "2", "confirmations": "3"}, 1, "disappeared"),
        ("locks", {"lock": "test-and-set", "threads": "4"}, 1, "every thread"),
        ("swarm", {"robots": "5", "sight": "9", "side": "18"}, 1, "reached their"),
        ("shards", {"nodes": "20", "shards": "2"}, 1, "processed"),
    ],
)
def test_a_sentence_keeps_the_step_of_its_event(
    name: str, settings: dict[str, str], seed: int, event: str
) -> None:
    address = Address(name, {**settings, "max_steps": "80"}, seed)
    stepped, whole = (models[name](address.scenario(models[name]), rng=seed) for _ in range(2))
    while event not in happened(stepped):
        assert stepped.running
        stepped.step()
    assert happened(stepped).startswith(f"At step {stepped.clock},")
    assert happened(whole.run()).removeprefix("The run stopped at the limit of 80 steps. ") == happened(
        stepped
    )


@pytest.mark.parametrize(
    ("name", "deals", "last"),
    [
        (
            "one-silent-country",
            "By step 2, there was no deal.",
            "At step 2, some honest parties had ratified no deal.",
        ),
        (
            "stubborn-pair",
            "By step 40, there was no deal.",
            "Share of possible gains realised 0 %, tenant gains 0, landlord gains 0. The session reached the deadline.",
        ),
        (
            "no-quorum",
            "By step 15, there were 90 deals: 90 not settled.",
            "At step 15, the servers had not committed all blocks in time.",
        ),
    ],
)
def test_the_deals_come_first(name: str, deals: str, last: str) -> None:
    address = named(name).side.address.at(40)
    told = happened(Playback(models[address.model], address).model)
    assert told.startswith(deals)
    assert told.endswith(last)


def test_people_who_exchange_coins_miss_no_price() -> None:
    model = models["exchange"](exchange="coin", max_steps=3, rng=1).run()
    deals = model.outcome()["exchanges"]
    assert happened(model) == f"At the limit of 3 steps, there were {deals} deals. Gain per party 0."


def test_tiles_are_compared_when_the_run_rests(rendered: Callable[..., Any]) -> None:
    playback = Playback(models["market"], named("broken-deals").side.address.at(20))
    playing, resting = (rendered(Happened(playback, 0, is_playing)) for is_playing in (True, False))
    wait_until(lambda: "without lies" in texts(resting()))
    assert 'title="efficiency">Allocative efficiency <b>31 %</b> without lies: 96 %' in texts(resting())
    assert "due to chance" in texts(resting())
    assert "Number of broken deals <b>79</b>" in texts(playing())
    assert "without lies" not in texts(playing())


def test_the_numbers_of_the_tiles_are_visible_once(rendered: Callable[..., Any]) -> None:
    playback = Playback(models["negotiation"], named("patience-pays").side.address.at(28))
    widgets = rendered(Happened(playback, 0, True))()
    spoken, *visible = (widget for widget in widgets if getattr(widget, "innerHTML", ""))
    assert "accord-spoken" in str(spoken.get_state())
    assert "Share of possible gains realised 100 %" in texts([spoken])
    assert texts(visible).count("100 %") == texts(visible).count("0.87") == 1
