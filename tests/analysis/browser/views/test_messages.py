"""Messages in flight: one arrow for each message, with its progress and its round."""

import json
from typing import Any

import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import named
from accord.analysis.browser.views.messages import messages
from accord.models.catalogue import models


def _playback(model: str, step: int = 0, **settings: str) -> Playback:
    playback = Playback(models[model], Address(model, settings, seed=1, step=step))
    assert messages.fits(playback.model)
    return playback


def _arrows(chart: Any) -> dict[str, Any]:
    return {each["name"]: each["data"] for each in chart["series"][1:] if each["type"] == "lines"}


def _places(chart: Any) -> dict[str, Any]:
    return {row[2]: row[:2] for series in chart["series"] if "dimensions" in series for row in series["data"]}


def _draw_scene(name: str, step: int) -> Any:
    address = named(name).side.address
    return messages(Playback(models[address.model], address.at(step)))


def _read_labels(chart: Any) -> list[str]:
    return [label["name"] for label in chart["media"][0]["option"]["series"][0]["data"]]


def test_the_two_orders_of_a_sender_have_the_colours_of_the_decisions_that_follow() -> None:
    start = _draw_scene("two-faced-sender", 0)
    told = {name: {arrow["name"][:6] for arrow in arrows} for name, arrows in _arrows(start).items()}
    assert told["Says retreat (0)"] - told["Says attack (1)"] == {"0 to 3", "0 to 4"}
    assert told["Says attack (1)"] - told["Says retreat (0)"] == {"0 to 5", "0 to 6"}
    end = _draw_scene("two-faced-sender", 8)
    assert [lines["color"] for lines in start["series"][-2:]] == end["visualMap"]["inRange"]["color"][:2]
    labels = _read_labels(end)
    assert {"0: ★ sender", "3\ndecided 0", "6\ndecided 1"} <= set(labels)


def test_servers_show_their_leader_their_crashes_and_their_ledgers() -> None:
    labels = _read_labels(_draw_scene("one-crash-too-many", 17))
    assert {"0: ★ leader\nentries: 3", "4: crashed\nentries: 2", "5\nentries: 3"} <= set(labels)


def test_only_models_with_messages_have_this_view() -> None:
    having = {name for name, kind in models.items() if messages.fits(kind(rng=1))}
    assert having == {"disks", "generals", "registers", "servers", "treaty"}


def test_each_message_has_an_arrow_that_is_halfway_a_round_before_arrival() -> None:
    playback = _playback("generals", 1, protocol="ben-or", network="complete(n=5)")
    chart = messages(playback)
    assert json.loads(json.dumps(chart, allow_nan=False)) == chart == messages(playback)
    arrows, places = _arrows(chart), _places(chart)
    sent = [each for each in playback.model.simulation.pending() if each[3] >= 0 and each[2] != each[3]]  # type: ignore[attr-defined]
    assert sum(map(len, arrows.values())) == len(sent) == 20
    assert chart["title"][0]["text"] == "20 in flight, round 1"
    assert {entry["name"] for entry in chart["legend"]["data"]} == {"General", "Says retreat (0)"}
    for arrow in arrows["Says retreat (0)"]:
        sender, to = arrow["name"].partition(":")[0].split(" to ")
        (x, y), (far_x, far_y) = arrow["coords"]
        assert [x, y] == places[sender]
        assert far_x - x == pytest.approx(0.46 * (places[to][0] - x), abs=1)
        assert far_y - y == pytest.approx(0.46 * (places[to][1] - y), abs=1)
        assert arrow["label"]["formatter"] == "round 1"
        assert arrow["name"].endswith(", round 1, arrives at time 2")


def test_arrows_grow_over_time() -> None:
    settings = {"network": "complete(n=4)", "channel": "constant(delay=4)"}
    lengths = []
    for step in (0, 1, 2, 3):
        chart = messages(_playback("generals", step, **settings))
        places = _places(chart)
        for arrow in [each for data in _arrows(chart).values() for each in data]:
            sender, to = arrow["name"].partition(":")[0].split(" to ")
            if (sender, to) == ("0", "1"):
                whole = places[to][0] - places[sender][0]
                lengths.append((arrow["coords"][1][0] - arrow["coords"][0][0]) / whole)
    assert lengths == sorted(lengths)
    assert len(set(lengths)) > 2


def test_messages_of_clients_and_views_are_labelled() -> None:
    told = set()
    for step in range(12):
        for data in _arrows(messages(_playback("servers", step, protocol="pbft"))).values():
            told |= {row["label"]["formatter"] for row in data} | {row["name"].split(":")[0] for row in data}
    assert "view 0" in told
    assert any(each.startswith("client 0 to ") for each in told)


def test_only_some_of_many_messages_are_drawn() -> None:
    chart = messages(_playback("generals", 1, protocol="ben-or", network="complete(n=30)", f="0"))
    assert sum(map(len, _arrows(chart).values())) == 300
    assert chart["title"][0]["text"] == f"{30 * 29} in flight, 300 drawn, round 1"
    assert len(json.dumps(chart)) < 100_000


def test_the_caption_mentions_traitors_only_if_there_are_any() -> None:
    caption = "Colours show decisions. Messages in flight appear as arrows."
    assert messages.write_caption(models["generals"](rng=1)) == caption
    assert (
        messages.write_caption(models["generals"](traitors=1, rng=1))
        == f"{caption} Those of traitors are thick."
    )
