from pathlib import Path

import pytest
from accord.core.errors import InputError
from accord.models.networks.files import read
from accord.models.networks.network import Network


def graphml(folder: Path, content: str) -> Network:
    space = 'xmlns="http://graphml.graphdrawing.org/xmlns" xmlns:y="http://www.yworks.com/xml/graphml"'
    (folder / "a.graphml").write_text(f"<graphml {space}>\n{content}</graphml>")
    return read(str(folder / "a.graphml"))


def test_igraph_writes_names_in_the_attribute_name(tmp_path: Path) -> None:
    network = graphml(
        tmp_path,
        """<key id="v_name" for="node" attr.name="name" attr.type="string"/>
        <key id="v_age" for="node" attr.name="age" attr.type="double"/>
        <key id="e_weight" for="edge" attr.name="Weight" attr.type="double"/>
        <graph edgedefault="undirected">
        <node id="n0"><data key="v_name">Ann</data><data key="v_age">30</data></node>
        <node id="n1"><data key="v_name">Bob</data></node>
        <edge source="n0" target="n1"><data key="e_weight">2</data></edge></graph>""",
    )
    assert network.labels == ("Ann", "Bob")
    assert network.edge_list[2].tolist() == [2]
    assert network.attributes == {"age": (30, None)}


def test_yed_draws_names_and_groups(tmp_path: Path) -> None:
    node = '<node id="{}"><data key="d6">'
    node += "<y:ShapeNode><y:NodeLabel>{}<y:LabelModel/></y:NodeLabel></y:ShapeNode></data></node>"
    network = graphml(
        tmp_path,
        f"""<key for="node" id="d6" yfiles.type="nodegraphics"/><graph edgedefault="directed">{node.format("n0", "Ann")}
        <node id="n1" yfiles.foldertype="group"><graph edgedefault="directed">
        {node.format("n1::n0", "Bob")}</graph></node>
        <edge source="n0" target="n1::n0"/></graph>""",
    )
    assert (network.labels, network.m, network.directed) == (("Ann", "Bob"), 1, True)


def test_default_weights_and_mixed_directions(tmp_path: Path) -> None:
    network = graphml(
        tmp_path,
        """<key id="w" for="edge" attr.name="weight" attr.type="double"><default>2.5</default></key>
        <graph edgedefault="undirected"><node id="a"/><node id="b"/><node id="c"/>
        <edge source="a" target="b"/><edge source="b" target="c" directed="true"><data key="w">4</data></edge>
        </graph>""",
    )
    assert [each.tolist() for each in network.edge_list] == [[1, 0, 1], [0, 1, 2], [2.5, 2.5, 4]]


@pytest.mark.parametrize(
    ("content", "told"),
    [
        ("", "a.graphml: the file has no nodes"),
        ("<graph><node/></graph>", "a.graphml, line 2: the node has no id"),
        ('<node id="a"/>', "line 2: the node is in no graph"),
        ('<graph><node id="a"/>\n<edge source="a"/></graph>', "line 3: the edge has no target"),
        ("<graph><hyperedge/></graph>", "line 2: a hyperedge joins several nodes"),
    ],
)
def test_invalid_graphml_is_refused(tmp_path: Path, content: str, told: str) -> None:
    with pytest.raises(InputError, match=told):
        graphml(tmp_path, content)
