"""The network view: colours, marks and tooltips of the parties in every model."""

import json
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.diagram import SIDE, is_drawable, places
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.views.network import network
from accord.analysis.styles.style import BLUE, GREY, ORANGE, PURPLE, VERMILION
from accord.experiments.user_code.loading import load_model
from accord.models.catalogue import models


def _chart(model: str, step: int = 0, **settings: str) -> Any:
    playback = Playback(models[model], Address(model, settings, seed=1, step=step))
    assert is_drawable(playback.model)
    return network(playback)


def _marks(chart: Any) -> dict[str, Any]:
    return {each["name"]: each for each in chart["series"][1:] if "name" in each}


def _value(row: Any) -> Any:
    return row["value"] if isinstance(row, dict) else row


def _told(chart: Any, label: str) -> dict[str, Any]:
    """Return the recorded values of a party by name."""
    for series in chart["series"][1:]:
        names = [each["name"] for each in series["dimensions"]]
        for row in map(_value, series["data"]):
            if row[2] == label:
                return dict(zip(names, row, strict=True))
    raise AssertionError(label)


@pytest.mark.parametrize("name", sorted(name for name, kind in models.items() if "network" in kind.has))
def test_every_model_with_a_network_has_a_reproducible_drawing(name: str) -> None:
    for step in (0, 3):
        chart = _chart(name, step)
        assert chart == _chart(name, step)
        assert len(json.dumps(chart, allow_nan=False)) < 50_000
        drawn = sum(len(series["data"]) for series in chart["series"] if "dimensions" in series)
        assert drawn == len(models[name](rng=1).agents)


def test_colours_cover_the_initial_honest_opinions_at_every_step() -> None:
    first = models["averaging"](rng=1, network="karate").opinions
    for step in (0, 5):
        scale = _chart("averaging", step)["visualMap"]
        assert scale["min"] == pytest.approx(first.min())
        assert scale["max"] == pytest.approx(first.max())
        assert scale["text"] == ["Opinions\n0.99", "0.02"]
    assert _told(_chart("averaging"), "3")["held"] == pytest.approx(first[3])


def test_a_traitor_has_the_colour_of_what_it_sends() -> None:
    settings = {"traitors": "1", "placement": "first", "conduct": "stubborn(value=3)"}
    for name in ("averaging", "dispatch"):
        told = _told(_chart(name, 1, **settings), "0")
        assert (told["held"], told["sends"]) == (3, "3")
    (traitor,) = _marks(_chart("averaging", 1, **settings))["Party, traitor"]["data"]
    assert traitor["itemStyle"] == {"color": PURPLE}  # outside the initial range
    assert float(_told(_chart("averaging", 1, **settings), "0")["opinion"]) < 2  # its own opinion


def test_each_decision_has_a_colour_and_parties_are_undecided_at_first() -> None:
    settings = {"network": "complete(n=4)", "protocol": "bracha"}
    chart = _chart("generals", **settings)
    assert chart["visualMap"]["categories"] == ["Undecided"]
    assert chart["visualMap"]["inRange"]["color"] == [GREY]
    assert {_value(row)[3] for row in _marks(chart)["General"]["data"]} == {"Undecided"}
    for share, order, colour in ((0, "Retreat (0)", BLUE), (1, "Attack (1)", ORANGE)):
        chart = _chart("generals", 9, initial=f"bits(p={share})", **settings)
        assert {_value(row)[3] for row in _marks(chart)["General"]["data"]} == {order}
        assert (chart["visualMap"]["categories"], chart["visualMap"]["inRange"]["color"]) == (
            [order],
            [colour],
        )
    assert _chart("treaty", 9)["visualMap"]["categories"][0].startswith("Deal ")


def test_a_deal_that_traitors_invented_has_a_colour(tmp_path: Path) -> None:
    parties = "".join(f"[parties.{name}]\nvalues.deal = [1]\n" for name in "abcd")
    (tmp_path / "one.toml").write_text(f"[issues]\ndeal = ['only']\n{parties}")
    settings = {"protocol": "bracha(echo=1, deliver=1)", "allow_below_bound": "true", "placement": "first"}
    settings |= {"domain": str(tmp_path / "one.toml"), "traitors": "1", "conduct": "corrupting"}
    assert "Invented deal" in _chart("treaty", 9, **settings)["visualMap"]["categories"]


def test_many_different_decisions_have_a_continuous_scale() -> None:
    settings = {"protocol": "approximate", "initial": "uniform", "network": "complete(n=10)"}
    first, last = _chart("generals", **settings), _chart("generals", 40, **settings)
    assert all(row["value"][3] is None for row in _marks(first)["General"]["data"])
    assert last["visualMap"]["type"] == "continuous"
    decided = [_value(row)[3] for row in _marks(last)["General"]["data"]]
    assert all(last["visualMap"]["min"] <= each <= last["visualMap"]["max"] for each in decided)


def test_only_traitors_have_a_ring() -> None:
    for name, honest, traitor in (
        ("averaging", "Party", "Party, traitor"),
        ("market", "Seller", "Seller, traitor"),
        ("servers", "Server", "Server, traitor"),
    ):
        marks = _marks(_chart(name, 1, traitors="1"))
        (node,) = marks[traitor]["data"]
        assert [ring["value"] for ring in marks["Traitor"]["data"]] == [_value(node)[:2]]
        red = [role for role, mark in marks.items() if mark["itemStyle"].get("borderColor") == VERMILION]
        assert red == ["Traitor"]
        assert marks[honest]["symbol"] == marks[traitor]["symbol"]


@pytest.mark.parametrize(
    ("name", "step", "settings", "legend"),
    [
        ("averaging", 0, {}, ["Party"]),
        ("averaging", 0, {"traitors": "1"}, ["Party", "Traitor", "Nothing sent"]),
        (
            "generals",
            0,
            {"protocol": "approximate", "initial": "uniform", "network": "complete(n=10)"},
            ["General", "Undecided"],
        ),
        ("market", 0, {}, ["Buyer", "Seller", "No kept deal"]),
        ("servers", 1, {"traitors": "1", "conduct": "crash(at=5)"}, ["Client", "Server", "Traitor"]),
        (
            "servers",
            9,
            {"traitors": "1", "conduct": "crash(at=5)"},
            ["Client", "Server", "Traitor", "Crashed"],
        ),
    ],
)
def test_the_legend_explains_grey_if_a_party_is_grey(
    name: str, step: int, settings: dict[str, str], legend: list[str]
) -> None:
    entries = _chart(name, step, **settings)["legend"]["data"]
    assert [entry["name"] for entry in entries] == legend
    assert entries[0]["itemStyle"]["color"] == "transparent"  # a role has a shape, but no colour


def test_roles_have_different_shapes_and_clients_surround_the_servers() -> None:
    marks = _marks(_chart("servers", clients="3"))
    assert marks["Server"]["symbol"] != marks["Client"]["symbol"]
    assert len(marks["Client"]["data"]) == 3
    assert max(abs(row[0] - SIDE / 2) for row in marks["Server"]["data"]) <= 0.3 * SIDE
    distances = [np.hypot(row[0] - SIDE / 2, row[1] - SIDE / 2) for row in marks["Client"]["data"]]
    assert np.allclose(distances, SIDE / 2, atol=1)


def test_parties_without_a_value_have_no_colour() -> None:
    for row in _marks(_chart("market"))["Buyer"]["data"]:
        assert row["visualMap"] is False
        assert row["value"][3] is None


def test_tooltips_show_the_state_in_every_session() -> None:
    told = _told(_chart("exchange", 2), "0")
    assert {"traitor", "gain", "wealth", "rate"} <= set(told)
    assert told["traitor"] == "no"
    assert told["caught"] == "none"
    assert told["neighbours"] == "49"
    several = _told(_chart("negotiation", 2, network="path(n=3)"), "1")
    assert several["table"] == "0; 1"


def test_few_parties_are_named() -> None:
    for layout in _chart("averaging", network="ring(n=12)")["media"]:
        assert [label["name"] for label in layout["option"]["series"][0]["data"]] == [*map(str, range(12))]
    assert "media" not in _chart("averaging", network="ring(n=60)")


def test_the_roles_of_a_negotiation_have_shapes() -> None:
    chart = _chart("negotiation", network="star(n=3)", domain="trade", roles="{0: seller, '*': buyer}")
    assert {role: mark["symbol"] for role, mark in _marks(chart).items()} == {
        "Buyer": "circle",
        "Seller": "rect",
    }


def test_networks_that_are_too_large_are_not_drawn() -> None:
    assert network.fits(models["averaging"](rng=1, network="ring(n=2000)"))
    assert not network.fits(models["averaging"](rng=1, network="ring(n=2001)"))


def test_links_are_one_flat_list_of_whole_numbers() -> None:
    chart = _chart("averaging", network="path(n=3)")
    flat = chart["series"][0]["data"]
    assert len(flat) == 2 * 5
    assert flat[0] == flat[5] == 2
    at = {row[2]: row[:2] for row in chart["series"][1]["data"]}
    assert flat == [2, *at["0"], *at["1"], 2, *at["1"], *at["2"]]


def test_parties_outside_the_initial_range_have_a_colour_and_a_legend() -> None:
    settings = {"traitors": "3", "conduct": "drift(rate=0.5)", "network": "karate"}
    assert {"name": "Outside the initial range"} not in _chart("averaging", **settings)["legend"]["data"]
    later = _chart("averaging", 40, **settings)
    assert later["legend"]["data"][-1] == {"name": "Outside the initial range"}
    for row in _marks(later)["Party"]["data"]:
        inside = later["visualMap"]["min"] <= _value(row)[3] <= later["visualMap"]["max"]
        assert (row == _value(row)) == inside
        assert inside or (row["visualMap"] is False and row["itemStyle"] == {"color": PURPLE})


def test_the_scale_for_entries_of_servers_grows_in_jumps() -> None:
    chart = _chart("servers", 15)
    assert chart["visualMap"]["text"] == ["Entries of a\nserver, answers\nof a client\n10", "0"]
    told = _told(chart, "0")
    assert told["held"] == float(told["entries"]) > 0


def test_the_number_of_links_replaces_too_many_links() -> None:
    chart = _chart("averaging", network="complete(n=250)")
    assert chart["series"][0]["data"] == []
    assert chart["title"][0]["text"] == "31125 links, too many to draw"
    assert _chart("averaging")["title"][0]["text"] == ""


def test_the_colour_scale_names_the_quantity_and_its_unit() -> None:
    assert _chart("averaging")["visualMap"]["text"][0].startswith("Opinions\n")
    assert _chart("dispatch")["visualMap"]["text"][0].startswith("Prices\n(money/MWh)\n")


@pytest.mark.parametrize(("name", "kind"), [("generals", "ordinal"), ("averaging", "number")])
def test_decisions_are_texts_even_if_they_look_like_numbers(name: str, kind: str) -> None:
    option = network(Playback(models[name], Address(name, seed=1, step=2)))
    for series in _marks(option).values():
        assert {each["name"]: each.get("type") for each in series.get("dimensions", ())}["held"] == kind


@pytest.mark.parametrize(("n", "crowds"), [(400, []), (401, ["Party"])])
def test_many_honest_parties_are_a_crowd(n: int, crowds: list[str]) -> None:
    chart = _chart("averaging", network=f"grid(rows=1, columns={n})", traitors="2")
    assert [name for name, each in _marks(chart).items() if "crowd" in each] == crowds


def test_a_network_without_information_is_not_shown() -> None:
    assert not any(network.fits(models[name](rng=1)) for name in ("negotiation", "market", "legislature"))
    assert network.fits(models["legislature"](network="ring(n=5)", deadline=3, rng=1))
    assert network.fits(models["averaging"](network="complete(n=5)", rng=1))


def test_a_society_shows_its_present_links_and_its_traitors() -> None:
    kind = load_model(f"{Path(__file__).parents[2] / 'own_models/firms.py'}:Firms")
    playback = Playback(kind, Address("firms", {"traitors": "1", "placement": "last", "conduct": "bluff"}))
    start = places(playback.model, 5).tolist()
    for step in (2, 0, 1):
        playback.go(step)
        chart = network(playback)
        edges, honest, traitors, *_ = chart["series"]
        nodes = {(x, y): int(label) for x, y, label, *_ in honest["data"] + traitors["data"]}
        assert [[*place] for place in nodes] == start
        ends = np.reshape(edges["data"], (-1, 5))[:, 1:].reshape(-1, 2, 2).tolist()
        drawn = {(nodes[*one], nodes[*other]) for one, other in ends}
        assert drawn == {(0, step + 1), (1, 2), (2, 3), (3, 4)}
        assert (traitors["name"], [row[2] for row in traitors["data"]]) == ("Firm, traitor", ["4"])
        assert honest["data"][0][3] == ("pear" if step == 2 else "apple")
        assert chart["visualMap"]["categories"] == ["apple", "pear"]  # a word that dies out keeps its colour
