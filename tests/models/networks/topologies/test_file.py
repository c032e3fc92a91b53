from pathlib import Path

import networkx as nx
import pytest
from accord.core.errors import InputError
from accord.experiments import sweep
from accord.models import Averaging
from accord.models.networks.topologies import topologies
from accord.models.networks.topologies.file import File


@pytest.fixture
def path(tmp_path: Path) -> str:
    file = tmp_path / "two parts.csv"
    file.write_text("source,target,weight\na,b,2\nc,d,1\nd,e,1\n")
    return str(file)


def test_text_and_mapping_give_it_back(path: str) -> None:
    file = File(path, weight=None, connected="giant")
    assert topologies.choose(str(file)) == file
    assert topologies.choose(path) == topologies.choose(Path(path)) == File(path)
    assert not file.is_random


def test_changed_data_never_pass_as_the_same(path: str) -> None:
    before = File(path).canonical()
    assert len(before["sha256"]) == 64
    assert topologies.choose(before).build is not None
    Path(path).write_text("source,target,weight\na,b,2\nc,d,1\nd,e,9\n")
    assert File(path).canonical() != before
    with pytest.raises(InputError, match=r"the file has changed, .* omit sha256"):
        topologies.choose(before)


def test_connected_as_asked_for(path: str) -> None:
    with pytest.raises(
        InputError, match=r"two parts.csv: the network has 2 components, and the largest one has 3 of 5 nodes"
    ):
        File(path).build()
    assert File(path, connected="any").build().n == 5
    giant = File(path, connected="giant").build()
    assert giant.labels == ("c", "d", "e")
    assert giant.notes[-1] == "used only the giant component: 3 of 5 nodes, 1 of 2 components"


def test_ids_that_are_left_over_stay_known(tmp_path: Path) -> None:
    (tmp_path / "a.txt").write_text("0 1\n2 3\n3 4\n")
    assert File(str(tmp_path / "a.txt"), connected="giant").build().labels == ("2", "3", "4")


def test_a_bad_path_fails_at_once() -> None:
    with pytest.raises(InputError, match=r"file: path is missing; give path="):
        topologies.choose("file")
    with pytest.raises(InputError, match=r"file: nowhere\.gml: there is no such file"):
        File("nowhere.gml")


def test_weights_are_read_or_left(tmp_path: Path) -> None:
    graph = nx.Graph()
    graph.add_weighted_edges_from([(0, 1, 4.0)])
    nx.write_gml(graph, tmp_path / "a.gml")
    file = File(str(tmp_path / "a.gml"))
    assert file.build().edge_list[2].tolist() == [4]
    assert file.but(weight=None).build().edge_weights is None


def test_directions_and_columns_as_asked_for(path: str) -> None:
    file = topologies.choose(f"file(path='{path}', directed=true, connected=any)")
    assert file.build().directed
    numbered = File(path, weight=3)
    assert numbered.weight == "3"
    assert topologies.choose(str(numbered)) == numbered


@pytest.mark.parametrize("form", ["{}", "failing(of={}, p=0.1)"])
def test_models_and_sweeps_print_the_notes_once(tmp_path, caplog, form):
    file = tmp_path / f"links{len(form)}.csv"
    file.write_text("source,target,closeness\nAnn,Bob,1\nBob,Cy,5\n")
    given, note = (
        form.format(file.as_posix()),
        f"notes on {file.name}: 3 nodes, 2 edges, columns not used: closeness",
    )
    for seed in (1, 2):
        Averaging(network=given, rng=seed)
    assert caplog.messages == [note]
    for level in ("WARNING", "INFO"):  # as in Python, and as in the shell
        caplog.clear()
        caplog.set_level(level, "accord")
        sweep("averaging", {"network": given, "max_steps": [1, 2]}, workers=1, progress=False)
        [message] = (message for message in caplog.messages if "closeness" in message)
        assert message == note or (level == "INFO" and f"notes on {message}" == note)
