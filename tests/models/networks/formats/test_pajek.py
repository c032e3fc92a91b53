from pathlib import Path

import pytest
from accord.core.errors import InputError
from accord.models.networks.files import read
from accord.models.networks.network import Network

THREE = '*Vertices 3\n1 "Ada L" 0.1 0.2 ellipse\n2 Bob\n% a comment\n3 "Cy"\n'


def pajek(folder: Path, text: str, weight: str = "weight") -> Network:
    (folder / "a.net").write_text(text)
    return read(str(folder / "a.net"), weight=weight)


@pytest.mark.parametrize(
    ("links", "arcs"),
    [
        ("*Arcs\n1 2 2 c Blue\n3 2\n", [(0, 1, 2), (2, 1, 1)]),
        ("*Arcslist\n1 2 3\n2\n", [(0, 1, 1), (0, 2, 1)]),
        ("*Matrix\n0 1 0\n0 0 0.5\n0 0 0\n", [(0, 1, 1), (1, 2, 0.5)]),
        ("*Arcs\n1 2\n*Edges\n2 3\n", [(0, 1, 1), (1, 2, 1), (2, 1, 1)]),
        ('*Arcs :1 "advice"\n1 2 1\n*Edges :1\n2 3 4\n', [(0, 1, 1), (1, 2, 4), (2, 1, 4)]),
    ],
)
def test_directed_links(tmp_path: Path, links: str, arcs: list[tuple[int, int, float]]) -> None:
    network = pajek(tmp_path, THREE + links)
    assert (network.directed, network.labels) == (True, ("Ada L", "Bob", "Cy"))
    assert sorted(zip(*(each.tolist() for each in network.edge_list), strict=True)) == arcs


@pytest.mark.parametrize(
    "links",
    [
        "*Edges\n1 2\n2 3\n",
        "*Edgeslist\n2 1 3\n",
        "*Matrix\n0 1 0\n1 0 1\n0 1 0\n",
        "*Edges\n2: 1 2\n2: 2 3\n",
        '*Arcs :1 "unused"\n*Edges :2 "trust"\n1 2\n2 3\n',
    ],
)
def test_undirected_links(tmp_path: Path, links: str) -> None:
    network = pajek(tmp_path, THREE + links)
    assert (network.directed, network.edge_weights, network.degrees.tolist()) == (False, None, [1, 2, 1])


def test_vertices_without_lines_have_their_numbers_as_names(tmp_path: Path) -> None:
    assert pajek(tmp_path, "*Vertices 3\n*Edges\n1 2\n2 3\n").labels == ("1", "2", "3")


def test_two_modes(tmp_path: Path) -> None:
    network = pajek(tmp_path, "*Vertices 5 2\n*Matrix\n1 0 1\n0 1 1\n")
    assert [each.tolist() for each in network.edge_list[:2]] == [[0, 0, 1, 1], [2, 4, 3, 4]]
    assert network.notes == ("two modes with 2 and 3 nodes",)


def test_a_network_of_a_project_must_be_chosen(tmp_path: Path) -> None:
    text = (
        f"*Network one\n{THREE}*Edges\n1 2\n*Partition p\n*Vertices 3\n1\n2\n1\n*Network two\n*Vertices 2\n"
    )
    text += '*Arcs :3 "likes"\n1 2 5\n*Arcs :7 "avoids"\n2 1 4\n'
    with pytest.raises(InputError, match=r"3 networks \(one, two/likes, two/avoids\); .* weight=one\)"):
        pajek(tmp_path, text)
    network = pajek(tmp_path, text, "one")
    assert (network.n, network.m, network.notes) == (3, 1, ())
    for name in ("two/avoids", "3"):
        assert pajek(tmp_path, text, name).adjacency.toarray().tolist() == [[0, 0], [4, 0]]


@pytest.mark.parametrize(
    "before",
    [
        "% a comment\n*Network Club\n",
        '*Network "Club"\n*Description "Who met whom"\n',
        "*Description\nWho met whom\nin 2 places\n\n",
        "A title without a star\n/* 3 people */\n",
        "*Partition sex\n*Vertices 3\n1\n2\n1\n*Network Club\n",
    ],
)
def test_lines_before_the_vertices(tmp_path: Path, before: str) -> None:
    network = pajek(tmp_path, f"{before}{THREE}*Edges\n1 2\n2 3\n")
    assert (network.labels, network.m, network.notes) == (("Ada L", "Bob", "Cy"), 2, ())


def test_notes_name_what_is_not_used(tmp_path: Path) -> None:
    network = pajek(tmp_path, f"{THREE}*Edges\n1 2 1 [5-7]\n*Events\nTI 1\nAE 2 3\n")
    assert network.m == 1
    assert network.notes == ("section *events in line 8 not used", "time intervals not used")


@pytest.mark.parametrize(
    ("text", "told"),
    [
        ("0 1\n", "a.net: this is not a Pajek network"),
        (
            "*Vertices 3\n1\n2\n1\n",
            "a.net: this Pajek file has no links; use the file with the network",
        ),  # a partition
        ("*Edges\n1 2\n", "a.net, line 1: there are no vertices"),
        ("*Vertices\n", "line 1: the number of vertices is missing; write .Vertices 5"),
        ("*Vertices 999999999\n", "line 1: there are 999999999 vertices; use 1 to 10000000"),
        (THREE + "*Edges\n1 9\n", "line 7: '9' is not one of the 3 vertices; use a number from 1 to 3"),
        (THREE + "*Edges\n1 Bob\n", "line 7: 'Bob' is not one of the 3 vertices"),
        (THREE + "*Edges\n1 2 -4\n", "line 7: the weight is -4.0; use positive numbers"),
        (THREE + "*Edges\n1\n", "line 7: '1' is not a link"),
        (THREE + "*Matrix\n0 1\n", "line 7: the matrix must have 3 rows with 3 numbers"),
        (THREE + "*Matrix\n0 1 0\n*Matrix\n0 0 1\n", "line 9: this relation already has a matrix; number"),
        (THREE + "*Matrix\n0 1 x\n", "line 7: '0 1 x' is not a row of numbers"),
    ],
)
def test_invalid_pajek_files_are_refused(tmp_path: Path, text: str, told: str) -> None:
    with pytest.raises(InputError, match=told):
        pajek(tmp_path, text)
