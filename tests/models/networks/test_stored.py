"""Networks from Python are stored in the folder of a sweep, so that its runs can be repeated by another process."""

import subprocess
import sys
from pathlib import Path

import networkx as nx
import numpy as np
import pytest
from accord.core.errors import InputError
from accord.experiments import Result, read_run, sweep, write_run
from accord.models import Generals
from accord.models.networks import stored
from accord.models.networks.network import Network
from accord.models.networks.topologies import topologies
from scipy.sparse import load_npz

TRADE = Network.from_edges(
    3,
    [0, 1],
    [1, 2],
    [0.1, 2.0],
    labels=("Ann", "Bjørn", "Cy"),
    name="Ann's trade, 2024",
    directed=True,
    positions=np.array([[0.0, 1.5], [2.0, 3.0], [4.0, 0.1]]),
    attributes={"age": (30, None, 50)},
)


@pytest.fixture(autouse=True)
def no_folders(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(stored, "_folders", [])


def test_a_network_is_found_by_its_text_form(tmp_path: Path) -> None:
    text = str(topologies.choose(TRADE))
    with pytest.raises(InputError, match="no open folder of results has a copy"):
        topologies.choose(text)
    ((name, content),) = stored.serialise_networks([TRADE]).items()
    (tmp_path / name).write_bytes(content)
    stored.search_in(tmp_path)
    found = topologies.choose(text).build()
    assert found == TRADE
    assert (found.name, found.attributes) == (TRADE.name, TRADE.attributes)
    assert np.array_equal(found.positions, TRADE.positions)
    assert load_npz(tmp_path / name).toarray().tolist() == [[0, 0.1, 0], [0, 0, 2], [0, 0, 0]]


def test_a_file_with_another_content_is_not_used(tmp_path: Path) -> None:
    ((name, _),) = stored.serialise_networks([TRADE]).items()
    (content,) = stored.serialise_networks([Network.from_edges(2, [0], [1])]).values()
    (tmp_path / name).write_bytes(content)
    stored.search_in(tmp_path)
    assert stored.find(f"trade#{TRADE.digest[:8]}") is None
    assert stored.find("trade#*") is None
    (tmp_path / f"{'0' * 64}.npz").write_bytes(content[:100])
    assert stored.find("trade#00000000") is None


@pytest.mark.heavy
def test_another_process_can_repeat_the_runs_of_a_sweep(tmp_path: Path) -> None:
    graphs = [nx.path_graph(4), nx.cycle_graph(4)]  # without names, and still two levels
    sweep("averaging", {"network": graphs}, out=tmp_path / "r", seed=1)
    plot = ["plot", "r", "--measure", "conservation", "--figure", "disagreement"]
    program = f"""
from accord.__main__ import main
from accord.analysis.reports import report, suggestions
report.find_suitable_entries = lambda result: dict(measure=(), figure=())  # as the fixture `no_suggestions` does
suggestions.find_suitable_entries = report.find_suitable_entries
for command in {[["resume", "r"], ["replay", "r", "1"], plot]}:
    try:
        main(command)
    except SystemExit as end:
        assert not end.code, command
"""
    subprocess.run([sys.executable, "-c", program], cwd=tmp_path, check=True, capture_output=True)
    assert "Not available" not in (tmp_path / "r" / "report.md").read_text()
    result = Result.open(tmp_path / "r")
    assert [result.replay(run).network.m for run in (0, 1)] == [3, 4]


def test_a_run_file_contains_the_network(tmp_path: Path) -> None:
    run = Generals(network=np.ones((4, 4)) - np.eye(4), rng=1).run()
    write_run(run, tmp_path / "run.json")
    assert read_run(tmp_path / "run.json").network == run.network
