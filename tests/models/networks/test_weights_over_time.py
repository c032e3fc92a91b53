import json
from pathlib import Path

import networkx as nx
import pytest
from accord.core.errors import InputError
from accord.models.networks.files import read
from accord.models.networks.network import Network
from accord.models.networks.weights_over_time import NOTE

INTERVAL = 'start="{0}" end="{0}.5"'


def write_gexf(
    folder: Path,
    key: str = "weight",
    title: str = "Weight",
    *,
    time: str = INTERVAL,
    first: tuple[float, ...] = (50, 0, 70, 3),
    constant: str = "",
) -> str:
    """Write a file in which a-b and b-c have values over time, and c-d has the constant weight 4."""
    edges = ""
    for (source, target), values in {"ab": first, "bc": (2, 5)}.items():
        attvalues = "".join(
            f'<attvalue for="{key}" value="{value}" {time.format(day)}/>' for day, value in enumerate(values)
        )
        edges += f'\n<edge source="{source}" target="{target}" {constant}><attvalues>{attvalues}</attvalues></edge>'
    nodes = "".join(f'<node id="{name}" label="{name}"/>' for name in "abcd")
    file = folder / "contacts.gexf"
    file.write_text(
        '<gexf xmlns="http://www.gexf.net/1.2draft"><graph mode="dynamic" timeformat="double">'
        f'<attributes class="edge" mode="dynamic"><attribute id="{key}" title="{title}" type="float"/></attributes>'
        f'<nodes>{nodes}</nodes><edges>{edges}<edge source="c" target="d" weight="4"/></edges></graph></gexf>'
    )
    return str(file)


def list_weights(network: Network) -> list[float]:
    return network.edge_list[2].tolist()


@pytest.mark.parametrize("time", [INTERVAL, 'startopen="{0}"', 'timestamp="{0}"'])
@pytest.mark.parametrize(("key", "title"), [("weight", "Weight"), ("7", "weight"), ("weight", "Poids")])
@pytest.mark.parametrize("constant", ["", 'weight="9"'])
def test_weights_over_time_are_added(tmp_path: Path, time: str, key: str, title: str, constant: str) -> None:
    file = write_gexf(tmp_path, key, title, time=time, constant=constant)
    assert list_weights(read(file)) == list_weights(read(file, weight=title)) == [123, 7, 4]
    assert NOTE in read(file).notes


def test_delays_over_time_are_averaged(tmp_path: Path) -> None:
    assert list_weights(read(write_gexf(tmp_path)).with_lengths_as_weights()) == [41, 3.5, 4]


def test_only_the_chosen_attribute_repeats_edges(tmp_path: Path) -> None:
    file = write_gexf(tmp_path, "7", "minutes", constant='weight="9"')
    assert list_weights(read(file)) == [9, 9, 4]
    assert list_weights(read(file, weight="minutes")) == [123, 7, 1]
    assert read(file, weight=None).notes == ("time intervals not used",)


@pytest.mark.parametrize(("title", "expected"), [("weight", [123, 7, 4]), ("minutes", [123, 7, 1])])
@pytest.mark.parametrize("directed", [None, True])
def test_a_graph_of_networkx_and_its_json_have_the_weights_of_the_file(
    tmp_path: Path, title: str, expected: list[float], directed: bool | None
) -> None:
    graph = nx.read_gexf(write_gexf(tmp_path, "7", title))
    if directed:
        graph = nx.DiGraph(graph.edges(data=True))
    (tmp_path / "a.json").write_text(json.dumps(nx.node_link_data(graph)))
    for network in (Network.from_networkx(graph, weight=title), read(str(tmp_path / "a.json"), weight=title)):
        assert list_weights(network) == expected
        assert network.directed == bool(directed)
        assert NOTE in network.notes


def test_a_note_says_that_networkx_can_lose_values(tmp_path: Path) -> None:
    network = Network.from_networkx(nx.read_gexf(write_gexf(tmp_path)))
    assert list_weights(network) == [3, 5, 4]
    assert "nx.read_gexf keeps only the last of weights over time" in network.summary


@pytest.mark.parametrize(("values", "shown"), [((5, -2, 7), "-2"), ((0, 0), "0")])
def test_invalid_values_are_refused(tmp_path: Path, values: tuple[float, ...], shown: str) -> None:
    with pytest.raises(InputError, match=f"line 2: the weight is {shown}; use positive numbers"):
        read(write_gexf(tmp_path, first=values))
