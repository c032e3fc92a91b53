"""Node-link diagrams: nodes sit where the network says, and are named where there is room."""

import networkx as nx
import numpy as np
import pandas as pd
import pytest
from accord.analysis.styles.node_link import draw_links, ends_of_run, layout, name_nodes, node_size
from accord.core.errors import InputError
from accord.models.networks import network
from matplotlib.axes import Axes
from matplotlib.figure import Figure as Page


@pytest.fixture
def ax() -> Axes:
    return Page().add_subplot()


def test_links_run_between_the_nodes_places(ax: Axes) -> None:
    path = network("path(n=3)")
    where = draw_links(path, ax)
    assert where.shape == (3, 2)
    (lines,) = ax.collections
    assert [segment.tolist() for segment in lines.get_segments()] == [
        where[[0, 1]].tolist(),
        where[[1, 2]].tolist(),
    ]
    assert np.array_equal(draw_links(path, ax), where)


def test_a_network_in_the_plane_stays_where_it_is(ax: Axes) -> None:
    net = network("random-geometric(n=12, radius=0.6)", rng=1)
    assert draw_links(net, ax) is net.positions


def test_few_nodes_are_named_and_many_are_not(ax: Axes) -> None:
    families, club = network("florentine-families"), network("karate")
    name_nodes(families, draw_links(families, ax), ax)
    assert {text.get_text() for text in ax.texts} == set(families.node_labels)
    name_nodes(club, draw_links(club, ax), ax)
    assert len(ax.texts) == families.n
    assert node_size(families) > node_size(network("ring(n=500)"))


@pytest.mark.parametrize("name", ["karate", "watts-strogatz(n=250, k=4, p=0.1)"])
def test_layouts_fill_the_page_and_are_functions_of_the_links_alone(name: str) -> None:
    one, two = network(name, rng=1), network(name, rng=1)
    where = layout(one)
    assert where.min(axis=0).tolist() == [0, 0]
    assert where.max(axis=0).tolist() == [1, 1]
    assert layout(two) is where


def test_a_frame_of_several_runs_gives_the_ends_of_the_first() -> None:
    rows = [(run, step, party) for run in (4, 7) for step in (0, 1, 2) for party in (2, 0, 1)]
    parties = pd.DataFrame(rows, columns=["run", "step", "party"])
    path = network("path(n=3)")
    found, first, last = ends_of_run(parties, path, "a figure")
    assert found is path
    assert first.to_numpy().tolist() == [[4, 0, party] for party in range(3)]
    assert last.to_numpy().tolist() == [[4, 2, party] for party in range(3)]
    with pytest.raises(InputError, match="a figure draws one run at one step, but the frame has 9 rows"):
        ends_of_run(parties[["run", "party"]], path, "a figure")


def test_the_network_of_a_run_is_made_again() -> None:
    parties = pd.DataFrame({"party": range(12), "network": "random-geometric(n=12, radius=0.6)"})
    found, first, last = ends_of_run(parties.assign(model="averaging", seed=3, replicate=0), None, "a figure")
    assert found.n == 12
    assert first is last


def test_names_are_no_formulas(ax: Axes) -> None:
    money = network(nx.Graph([(r"$\foo$", "US$ and A$")]))
    name_nodes(money, layout(money), ax)
    ax.figure.draw_without_rendering()
    assert {text.get_text() for text in ax.texts} == {r"$\foo$", "US$ and A$"}
    assert not any(text.get_parse_math() for text in ax.texts)
