"""Labels on networks hide neither nodes nor each other, in figures and in the browser."""

from itertools import combinations
from typing import Any

import networkx as nx
import numpy as np
import pytest
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.plots import plots_to_chart
from accord.analysis.browser.scenes import named
from accord.analysis.run_plots.diagrams.pairs import pairs
from accord.analysis.styles.label_places import Label, label_places
from accord.models import Matching
from accord.models.catalogue import models
from matplotlib.backends.backend_agg import FigureCanvasAgg

UNIT = (0, 0), (1, 1)


def overlapping(page: Any) -> list[tuple[str, str]]:
    """Return the pairs of texts in the panels of a figure that overprint."""
    renderer = FigureCanvasAgg(page).get_renderer()
    page.draw_without_rendering()
    texts = [text for ax in page.axes for text in ax.texts if text.get_visible() and text.get_text().strip()]
    # a box is higher than its letters
    boxes = [(text.get_text(), text.get_window_extent(renderer).expanded(1, 0.75)) for text in texts]
    return [(one, two) for (one, box), (two, other) in combinations(boxes, 2) if box.fully_overlaps(other)]


@pytest.mark.parametrize("seed", range(5))
def test_labels_stay_apart_and_inside_at_all_widths(seed: int) -> None:
    rng = np.random.default_rng(seed)
    points, extents = rng.random((40, 2)), rng.uniform((15, 10), (70, 25), (40, 2))
    labels = [Label(point, "text", 6 * (index < 20)) for index, point in enumerate(points)]
    places = label_places(labels, extents, [], UNIT, [(300, 300), (600, 300)])
    assert 10 < len(places) < 40
    halves = extents[list(places)] / 2
    for size in ((300, 300), (440, 300), (600, 300)):
        centres = (points * size)[list(places)] + list(places.values())
        assert ((centres >= halves - 0.1) & (centres <= size - halves + 0.1)).all()
        touch = (np.abs(centres[:, None] - centres) < halves[:, None] + halves - 0.2).all(axis=2)
        assert touch.sum() == len(places)  # each label touches only itself
        assert not (np.abs(centres[:, None] - points[:20] * size) < halves[:, None] + 4).all(axis=2).any()


def test_the_later_label_is_dropped_if_only_one_has_room() -> None:
    labels = [Label((0.5, 0.5), "first"), Label((0.5, 0.5), "second")]
    assert label_places(labels, [(40, 10)] * 2, [], UNIT, [(50, 20)]) == {0: [0, 0]}


@pytest.mark.parametrize(("text", "offset"), [("0.33", [0, 0]), ("price = 52", [0, 6])])
def test_only_a_short_text_stands_on_its_link(text: str, offset: list[int]) -> None:
    level = [[(0, 0.5), (1, 0.5)]]
    assert label_places([Label((0.5, 0.5), text)], [(30, 10)], level, UNIT, [(99, 99)]) == {0: offset}


def test_a_name_avoids_the_link_of_its_node() -> None:
    upwards = [[(0.5, 0.5), (0.5, 1)]]
    assert label_places([Label((0.5, 0.5), "name", 4)], [(30, 10)], upwards, UNIT, [(99, 99)]) == {
        0: [0, -10]
    }


@pytest.mark.parametrize("name", ["middle-takes-all", "medici-power"])
def test_a_scene_shows_what_each_party_asks_for(name: str) -> None:
    scene = named(name)
    model: Any = Playback(Matching, scene.side.address.at(scene.step)).model
    asked = {f"{model.label(node)}\nasks {round(share, 2):g}" for node, share in enumerate(model.opinions)}
    page = model.plot()
    assert not overlapping(page)
    assert asked <= {text.get_text() for text in page.axes[0].texts if text.get_visible()}
    for media in plots_to_chart([pairs(model)])["media"][:2]:
        assert asked <= {label["name"] for label in media["option"]["series"][0]["data"]}


def test_all_families_keep_their_names() -> None:
    model = Matching(network="florentine-families", matching="leaving", rng=1).run()
    page, names = model.plot(), set(model.network.node_labels)
    assert not overlapping(page)
    assert names < {text.get_text() for text in page.axes[0].texts if text.get_visible()}
    for media in plots_to_chart([pairs(model)])["media"][:2]:
        assert names < {label["name"] for label in media["option"]["series"][0]["data"]}


def test_nodes_on_a_straight_line_keep_their_names() -> None:
    line = nx.path_graph(5)
    nx.set_node_attributes(line, {node: (node, 0) for node in line}, "pos")
    page = models["averaging"](network=line, rng=1).plot()
    assert not overlapping(page)
    assert [text.get_visible() for text in page.axes[0].texts] == [True] * 5


@pytest.mark.parametrize("seed", range(5))
def test_a_name_is_nearest_to_its_own_node_at_all_sizes(seed: int) -> None:
    rng = np.random.default_rng(seed)
    points, radii, half = rng.random((36, 2)), rng.uniform(5, 16, 36), np.array([8, 6.5])
    labels = list(map(Label, points, ["name"] * 36, radii, strict=True))
    places = label_places(labels, [2 * half] * 36, [], UNIT, [(300, 160), (470, 290)])
    assert len(places) > 10
    for size in ((300, 160), (470, 160), (380, 220), (300, 290), (470, 290)):
        centres = (points * size)[list(places)] + list(places.values())
        gaps = np.maximum(np.abs(centres[:, None] - points * size) - half, 0)
        assert np.linalg.norm(gaps, axis=2).argmin(axis=1).tolist() == list(places)
