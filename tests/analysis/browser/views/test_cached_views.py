"""The caches of views show neither another run nor an earlier state of a network."""

from pathlib import Path
from types import SimpleNamespace
from typing import Any

import networkx as nx
from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.views.disagreement import _theory
from accord.analysis.browser.views.space import space
from accord.experiments.user_code.loading import load_model
from accord.models import Averaging


def test_the_space_shows_links_and_nodes_that_a_model_adds() -> None:
    kind: Any = load_model("mesa.examples:VirusOnNetwork")
    playback: Any = Playback(kind, Address("VirusOnNetwork", seed=1))
    graph = playback.model.mesa_model.grid.G
    _, agents = space(playback)["series"]

    graph.add_edge(*next(nx.non_edges(graph)))
    links, unmoved = space(playback)["series"]
    assert len(links["data"]) == 5 * graph.number_of_edges()
    assert unmoved == agents

    graph.add_edge(0, len(graph))
    links, _ = space(playback)["series"]
    assert len(links["data"]) == 5 * graph.number_of_edges()


def test_the_prediction_follows_the_content_of_a_file(tmp_path: Path) -> None:
    file, predictions = tmp_path / "net.csv", []
    for graph in (nx.path_graph(6), nx.cycle_graph(6)):
        nx.write_edgelist(graph, file, delimiter=",", data=False)
        model = Averaging(network=str(file), rng=1)
        playback: Any = SimpleNamespace(model=model, trail=SimpleNamespace(first_values=model.opinions))
        predictions.append(repr(_theory(playback)))
    assert predictions[0] != predictions[1]
