"""A society without a space and reporters is drawn as its network."""

import accord
import mesa
import pytest


class Notary(mesa.Agent):
    pass


def test_the_picture_has_the_present_links_the_classes_and_the_traitors() -> None:
    town = accord.Society(
        lambda node, data: Notary if node < 2 else mesa.Agent,
        network="path(n=5)",
        traitors=1,
        placement="given(nodes=[1])",
    )
    town.rewire(town.at[0], town.at[1], town.at[4])
    links, *marks = town.plot().axes[0].collections

    places = {mark.get_label(): mark.get_offsets().tolist() for mark in marks}
    assert places["Traitor"] == places["Notary"][1:]
    nodes = places["Notary"] + places["Agent"]
    ends = sorted(sorted(map(nodes.index, link.tolist())) for link in links.get_segments())
    assert ends == [[0, 4], [1, 2], [2, 3], [3, 4]]
    assert "image/png" in town._repr_html_()


def test_reporters_replace_the_network_once_they_have_numbers() -> None:
    town = accord.Society()
    town.datacollector = mesa.DataCollector({"trust": lambda model: 0.2})
    assert town.plot().axes[0].get_title() == "Network at step 0"
    town.datacollector.collect(town)
    assert [line.get_label() for line in town.plot().axes[0].lines] == ["trust"]


def test_a_large_society_says_why_it_has_no_picture() -> None:
    (text,) = accord.Society(network="ring(n=501)").plot().axes[0].texts
    assert "501 nodes, but a picture shows at most 500" in text.get_text()


@pytest.mark.parametrize("name", ["plot", "_repr_html_", "_repr_svg_", "__repr__"])
def test_a_mixin_keeps_its_own_display(name: str) -> None:
    mixin = type("Mixin", (), {name: lambda self: "mine"})
    town = type("Town", (accord.Society, mixin), {})()
    assert getattr(town, name)() == "mine"
    if name in ("_repr_svg_", "__repr__"):  # a notebook would prefer HTML
        assert town._repr_html_() is None
