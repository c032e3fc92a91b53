from pathlib import Path

import pytest
from accord.core.errors import InputError
from accord.models.networks.files import read
from accord.models.networks.network import Network

NODES = """<nodes><node id="0" label="Ann"/><node id="1" label="Bob">
<nodes><node id="2" label="Cy"/></nodes></node></nodes>"""


def gexf(folder: Path, content: str, space: str = "http://gexf.net/1.3") -> Network:
    (folder / "a.gexf").write_text(f'<gexf xmlns="{space}">\n<graph {content}</graph></gexf>')
    return read(str(folder / "a.gexf"))


@pytest.mark.parametrize("version", ["www.gexf.net/1.1draft", "www.gexf.net/1.2draft", "gexf.net/1.3"])
def test_all_versions(tmp_path: Path, version: str) -> None:
    edges = '<edges><edge source="0" target="1" weight="2.0"/><edge source="1" target="2"/></edges>'
    network = gexf(tmp_path, f'defaultedgetype="undirected">{NODES}{edges}', f"http://{version}")
    assert sorted(network.node_labels) == ["Ann", "Bob", "Cy"]
    assert sorted(network.edge_list[2].tolist()) == [1, 2]  # Gephi omits weights of 1


def test_version_1_0_has_other_names(tmp_path: Path) -> None:
    edges = """<edges><edge source="0" target="1" cardinal="2.5"/><edge source="1" target="2" type="sim"/></edges>"""
    network = gexf(tmp_path, f'edges="directed">{NODES}{edges}', "http://www.gephi.org/gexf")
    assert (network.directed, network.m) == (True, 3)
    assert sorted(network.edge_list[2].tolist()) == [1, 1, 2.5]


def test_weights_as_values_and_mixed_directions(tmp_path: Path) -> None:
    network = gexf(
        tmp_path,
        f"""defaultedgetype="mixed"><attributes class="edge">
        <attribute id="7" title="Weight" type="float"><default>3</default></attribute></attributes>{NODES}<edges>
        <edge source="0" target="1" type="directed"><attvalues><attvalue for="7" value="4.0"/></attvalues></edge>
        <edge source="1" target="2" type="undirected"/></edges>""",
    )
    assert (network.directed, network.m) == (True, 3)
    assert sorted(network.edge_list[2].tolist()) == [3, 3, 4]


def test_an_edge_without_an_end(tmp_path: Path) -> None:
    with pytest.raises(InputError, match=r"a.gexf, line 3: the edge has no target; add it"):
        gexf(tmp_path, f'>{NODES}<edges><edge source="0"/></edges>')


@pytest.mark.parametrize(
    "time",
    [
        'start="2001" end="2003"',
        'timestamps="&lt;[2001, 2003]&gt;"',
        '><spells><spell start="2001"/></spells',
        '><slices><slice start="2001"/></slices',
    ],
)
def test_times_are_noted(tmp_path: Path, time: str) -> None:
    network = gexf(tmp_path, f'>{NODES}<edges><edge source="0" target="1" {time}></edge></edges>')
    assert network.notes == ("time intervals not used",)
