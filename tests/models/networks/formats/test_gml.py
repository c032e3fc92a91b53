from pathlib import Path

import pytest
from accord.core.errors import InputError
from accord.models.networks.files import read


def gml(folder: Path, text: str) -> str:
    (folder / "a.gml").write_text(text)
    return str(folder / "a.gml")


def test_the_files_of_newman(tmp_path: Path) -> None:
    # with weights in `value`, and several edges between the same nodes
    nodes = "".join(f'  node\n  [\n    id {i}\n    label "{name}"\n  ]\n' for i, name in enumerate("abc"))
    edges = "".join(
        f"  edge\n  [\n    source {u}\n    target {v}\n    value {w}\n  ]\n"
        for u, v, w in ((0, 1, 5), (0, 1, 2), (2, 1, 1))
    )
    network = read(gml(tmp_path, f'Creator "Mark Newman"\ngraph\n[\n  directed 1\n{nodes}{edges}]\n'))
    assert (network.directed, network.labels) == (True, ("a", "b", "c"))
    assert [each.tolist() for each in network.edge_list] == [[0, 2], [1, 1], [7, 1]]
    assert network.notes == ("weights from `value`", "1 parallel edge merged")


def test_names_comments_entities_and_nested_lists(tmp_path: Path) -> None:
    text = """# written by hand [
    graph [ node [ id 1 label "Tom &amp; Jerry" graphics [ x 1 fill "#ff]" ] ] node [ id 2 name "Bob" ]
    edge [ source 1 target 2 label "]" ] ]"""
    network = read(gml(tmp_path, text))
    assert network.labels == ("Tom & Jerry", "Bob")
    assert network.notes == ()


def test_graphml_with_the_suffix_of_gml(tmp_path: Path) -> None:
    graph = '<graph><node id="a"/><node id="b"/><edge source="a" target="b"/></graph>'
    assert read(gml(tmp_path, f'<?xml version="1.0"?>\n<graphml>{graph}</graphml>')).labels == ("a", "b")


def test_equal_names_are_different_nodes(tmp_path: Path) -> None:
    network = read(
        gml(tmp_path, "graph [ node [ id 1 label A ] node [ id 2 label A ] edge [ source 1 target 2 ] ]")
    )
    assert (network.n, network.m) == (2, 1)


@pytest.mark.parametrize(
    ("text", "told"),
    [
        ("graph [ ]", "a.gml: the file has no nodes"),
        ("graph [ node [", "a.gml: the file ends inside 'node'; add the missing bracket"),
        ("graph [\n node [ id 1 ] ]\n ]", "a.gml, line 3: this bracket closes no list; remove it"),
        ("graph [\n node [ label x ] ]", r"a.gml, line 2: the node has no id; write node \[ id 1 \]"),
        ("graph [ node [ id 1 ]\n edge [ source 1 ] ]", "line 2: the edge needs a source and a target"),
        ("graph [ node [ id 1 ]\n\n edge [ source 1 target 2 ] ]", "line 3: the edge has the node '2'"),
        ("graph [ node [ id ] ]", "line 1: the key 'id' has no value"),
        ("graph [ [ ] ]", r"line 1: \[ has no key"),
        ("a [ " * 101, "line 1: more than 100 lists are nested"),
    ],
)
def test_invalid_gml_is_refused(tmp_path: Path, text: str, told: str) -> None:
    with pytest.raises(InputError, match=told):
        read(gml(tmp_path, text))


def test_lists_of_data_are_noted(tmp_path: Path) -> None:
    text = (
        "graph [ node [ id 1 ] node [ id 2 graphics [ x 1 ] ] edge [ source 1 target 2 data [ weight 5 ] ] ]"
    )
    assert read(gml(tmp_path, text)).notes == ("lists of data not used: data",)
