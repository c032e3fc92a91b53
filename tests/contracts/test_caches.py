"""A result does not depend on what the process has cached before.

Each test uses two inputs that a careless key would confuse, and checks that the second does not get the value of the
first.
"""

import os
from dataclasses import replace
from pathlib import Path
from typing import Any

import mesa
import networkx as nx
import numpy as np
import pandas as pd
import pytest
from accord import sweep
from accord.agents.bargaining.outcomes import Integer, Space
from accord.agents.bargaining.profile import Profile
from accord.agents.conducts.breach import Breach
from accord.analysis.measures.dispatch import _count_tolerated_traitors
from accord.analysis.runs.rebuilding import rebuild_model
from accord.experiments.plans.plan import Plan
from accord.models import Averaging, files
from accord.models.bargaining import files as bargain_files
from accord.models.bargaining.bargain import Bargain
from accord.models.bargaining.domains import domains
from accord.models.mesa_model.calls import _conduct
from accord.models.networks import stored
from accord.models.networks.built import build
from accord.models.networks.network import Network
from accord.models.networks.schemes.trust import Trust
from accord.models.networks.topologies import Topology, topologies
from accord.models.networks.topologies.given import Given
from accord.models.networks.trust_matrix import TrustMatrix
from accord.models.opinions.setup import build_fixed_network_and_weights
from accord.models.optimisation.data_sets import data_sets
from accord.models.parties.table_parts import notes_on

PATH = [(0, 1), (1, 2)]


def built(part: Any) -> Any:
    return build(part, np.random.default_rng(0), changing=True)


def write_at_fixed_time(file: Path, text: str) -> None:
    """Write a file with an old time of change, as unpacking an archive does."""
    file.parent.mkdir(exist_ok=True)
    file.write_text(text)
    os.utime(file, (1e9, 1e9))


@pytest.fixture(autouse=True)
def _no_stored_networks(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(stored, "_folders", [])
    monkeypatch.setattr(stored, "_kept", {})


# Parts of scenarios -----------------------------------------------------------------------------


def test_a_network_does_not_get_the_note_on_the_directions_of_another() -> None:
    converted = Given(PATH, directed=True, undirected="either")
    lines = [
        Plan.of("averaging", {"network": [level]}, 1, 0, ()).inputs.describe_networks_files_and_tables()
        for level in (converted, PATH)
    ]
    assert lines == [
        ["given: 3 nodes, 2 edges, 2 directed edges treated as undirected"],
        ["given: 3 nodes, 2 edges"],
    ]


@pytest.mark.parametrize("prices", [(3, 4), (lambda: 3, lambda: 4)], ids=["numbers", "functions"])
def test_graphs_with_the_same_links_keep_the_attributes_of_their_links(prices: tuple[Any, Any]) -> None:
    for price in prices:
        graph = nx.Graph(PATH)
        graph.edges[0, 1]["price"] = price
        assert Averaging(network=graph, rng=0).network.to_networkx().edges[0, 1]["price"] == price


def test_networks_with_the_same_links_keep_their_delays() -> None:
    for delay in (1, 2):
        network = replace(Network.from_edges(3, [0, 1], [1, 2]), delays=np.full(4, delay))
        assert built(Given(network)).delays.tolist() == [delay] * 4


def test_a_class_that_is_defined_again_builds_its_own_network() -> None:
    def defined(nodes: int) -> Topology:
        class Mine(Topology):
            """A path."""

            def build(self, rng: np.random.Generator | None = None) -> Network:
                return Network.from_networkx(nx.path_graph(nodes))

        return Mine()

    assert [Averaging(network=defined(nodes), rng=0).network.n for nodes in (3, 4)] == [3, 4]
    delayed = [topologies.choose({"name": "delayed", "of": defined(nodes)}) for nodes in (3, 4)]
    assert [built(topology).n for topology in delayed] == [3, 4]


def test_the_order_of_a_mapping_counts() -> None:
    class Chain(Topology):
        """A path through some places."""

        places: dict[str, int]

        def build(self, rng: np.random.Generator | None = None) -> Network:
            return Network.from_networkx(nx.path_graph(self.places))

    for names in ("abc", "bac"):
        assert "".join(built(Chain(dict.fromkeys(names, 1))).labels) == names


def test_large_bargains_with_the_same_utilities_keep_their_names() -> None:
    space, utilities = Space([Integer("price", 1, 2000)]), np.arange(2000.0)
    for name in ("house", "boat"):
        bargain = Bargain(space, [Profile(utilities), Profile(utilities[::-1])], name)
        assert built(domains.choose(bargain)).name == name


def test_trust_matrices_with_the_same_entries_keep_their_labels() -> None:
    entries, shares = [[0.9, 0.1], [0.3, 0.7]], []
    for labels in (("a", "b"), ("b", "a")):
        weights = Trust(values=TrustMatrix(entries, labels=labels))
        _, matrix = build_fixed_network_and_weights(Given([("a", "b")]), weights)
        shares.append(matrix.toarray()[0, 0])
    assert shares == pytest.approx([0.9, 0.7])


def test_data_frames_with_the_same_samples_keep_their_notes() -> None:
    plain = pd.DataFrame({"size": ["1", "2", "4"], "target": ["3", "5", "6"]})
    annotated = pd.concat([plain, pd.DataFrame({"size": ["Source: a survey"]})], ignore_index=True)
    for frame in (annotated, plain):
        data = data_sets.choose(frame)
        assert bool(data.notes) == bool(notes_on(data)) == (frame is annotated)
        assert stored.find(f"table#{data.frame.digest[:8]}").notes == data.frame.notes


def test_agents_with_equal_conducts_do_not_share_a_state() -> None:
    model = mesa.Model(rng=1)
    for _ in range(2):
        agent: Any = mesa.Agent(model)
        agent.conduct = Breach()
        assert _conduct(agent) is agent.conduct


# Files ------------------------------------------------------------------------------------------


def test_a_relative_path_follows_the_working_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(files.checksums, "_SETTLED", 0)  # as if the files were old
    for last in "cd":
        write_at_fixed_time(tmp_path / last / "net.csv", f"a,b\nb,{last}\n")
    for last in "cd":
        monkeypatch.chdir(tmp_path / last)
        assert Averaging(network="net.csv", rng=0).network.labels[-1] == last


def test_a_network_is_read_again_although_size_and_time_are_the_same(tmp_path: Path) -> None:
    for last in "cd":
        write_at_fixed_time(tmp_path / "net.csv", f"a,b\nb,{last}\n")
        assert Averaging(network=str(tmp_path / "net.csv"), rng=0).network.labels[-1] == last


def test_a_bargain_is_read_again_although_size_and_time_are_the_same(tmp_path: Path) -> None:
    for name in ("house", "yacht"):
        text = f"""
            name = "{name}"
            issues.colour = ["red", "blue"]
            parties.ann.values.colour = {{red = 1, blue = 0}}
            parties.bob.values.colour = {{red = 0, blue = 1}}
        """
        write_at_fixed_time(tmp_path / "deal.toml", text)
        assert bargain_files.read(str(tmp_path / "deal.toml")).name == name


def test_a_coarse_clock_hides_no_change_of_a_file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    file = tmp_path / "net.csv"
    file.write_text("a,b\n")
    state, stat = file.stat(), Path.stat
    monkeypatch.setattr(Path, "stat", lambda path, **how: state if path == file else stat(path, **how))
    monkeypatch.setattr(files.checksums, "time", lambda: state.st_ctime + 1)
    before = files.digest(file), files.line_end_digests(file)
    file.write_text("a,c\n")
    assert files.digest(file) != before[0]
    assert files.line_end_digests(file) != before[1]


def test_the_tolerated_traitors_follow_the_content_of_a_file(tmp_path: Path) -> None:
    file = tmp_path / "net.csv"
    for graph, traitors in ((nx.complete_graph(5), 1), (nx.path_graph(5), 0)):
        nx.write_edgelist(graph, file, delimiter=",", data=False)
        assert min(_count_tolerated_traitors(str(file), 5), 1) == traitors


# Repeated runs ----------------------------------------------------------------------------------


def test_a_run_is_repeated_with_the_file_that_it_read(tmp_path: Path) -> None:
    file = tmp_path / "trust.csv"
    for nodes in (2, 4):
        np.savetxt(file, np.full((nodes, nodes), 1 / nodes), delimiter=",")
        factors = {"weights": [{"name": "trust", "path": str(file)}], "max_steps": 1}
        runs = sweep("averaging", factors, out=tmp_path / f"with {nodes}").runs
        assert rebuild_model(runs.iloc[0].to_dict()).network.n == nodes


def test_a_run_is_repeated_with_the_attributes_in_the_latest_folder(tmp_path: Path) -> None:
    for age in (30, 40):
        graph = nx.Graph(PATH)
        nx.set_node_attributes(graph, age, "age")
        runs = sweep("averaging", {"network": [graph], "max_steps": 1}, out=tmp_path / str(age)).runs
        assert rebuild_model(runs.iloc[0].to_dict()).network.attributes["age"] == (age,) * 3


def test_a_stored_network_is_read_again_after_its_file_was_replaced(tmp_path: Path) -> None:
    stored.search_in(tmp_path)
    for age in (30, 40):
        network = Network.from_edges(2, [0], [1], attributes={"age": (age, age)})
        ((name, content),) = stored.serialise_networks([network]).items()
        (tmp_path / name).write_bytes(content)
        assert stored.find(f"network#{network.digest[:8]}").attributes == network.attributes


def test_a_label_finds_the_network_with_its_name(tmp_path: Path) -> None:
    network = Network.from_edges(2, [0], [1], name="mine", attributes={"age": (30, 40)})
    ((name, content),) = stored.serialise_networks([network]).items()
    (tmp_path / name).write_bytes(content)
    stored.search_in(tmp_path)
    stored.remember_network(Network.from_edges(2, [0], [1], name="trust.csv"))
    found = stored.find(f"mine#{network.digest[:8]}")
    assert (found.name, found.attributes) == ("mine", network.attributes)
