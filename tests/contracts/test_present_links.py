"""If links change, models, agents and pictures show the present ones."""

from typing import Any

import numpy as np
import pytest
from accord import Negotiator, sweep
from accord.analysis.browser import for_solara_viz
from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.views.network import network as chart
from accord.analysis.figures.opinion_network import opinion_network
from accord.analysis.styles.node_link import layout
from accord.core.errors import InputError
from accord.models import Averaging
from accord.models.catalogue import models
from matplotlib.collections import LineCollection

TURNS = "switching(of=path(n=6), parts=3)"
SECOND = [[], [2], [1], [], [5], [4]]  # the neighbours in step 2


def drawn_links(page: Any) -> int:
    (lines,) = (lines for lines in page.axes[0].collections if isinstance(lines, LineCollection))
    return len(lines.get_segments())


@pytest.mark.parametrize("name", [name for name in models if "network" in models[name].Scenario.model_fields])
def test_a_model_shows_the_present_links_or_refuses_changes(name: str) -> None:
    if name not in ("averaging", "vectors"):
        with pytest.raises(InputError):
            models[name](network=TURNS, rng=1)
        return
    model = models[name](network=TURNS, max_steps=2, rng=1)
    places = layout(model.network)
    model.run()
    assert [list(model.neighbours(node)) for node in range(6)] == SECOND
    assert [[other.node for other in party.neighbours] for party in model.agents] == SECOND
    assert np.array_equal(layout(model.network), places)
    edges = chart(Playback(models[name], Address(name, {"network": TURNS}, seed=1, step=3)))["series"][0]
    assert len(edges["data"]) == 5  # one link


def test_two_camps_have_no_links_between_them() -> None:
    class Listener(Negotiator):
        fixed_steps = True

        def step(self) -> None:
            assert [other.node for other in self.neighbours] == [*self.heard]

    settings = {"network": "adaptive(of=ring(n=14), p=1)", "initial": "halves", "max_steps": 40}
    model = Averaging(rule=Listener, **settings, rng=1).run()
    sources, targets, _ = model.network.edge_list
    assert (len(sources), np.ptp(model.opinions)) == (14, 1)
    assert np.array_equal(model.opinions[sources], model.opinions[targets])
    assert model.matrix[:7, 7:].sum() == 0


def test_pictures_have_the_links_of_the_last_step() -> None:
    model = Averaging(network=TURNS, max_steps=3, rng=1)
    shown = for_solara_viz(model)
    for _ in range(3):
        shown.step()
    assert [*shown.grid.G.edges] == [(2, 3)]
    assert drawn_links(model.plot().figure) == 1
    assert drawn_links(opinion_network.page(sweep("averaging", {"network": TURNS, "max_steps": 2}))) == 2


@pytest.mark.parametrize("change", ["failing", "delayed"])
def test_a_directed_network_with_changes_has_a_layout(change: str) -> None:
    network = f"{change}(of=erdos-renyi(n=8, p=0.5, directed=true))"
    assert layout(Averaging(network=network, weights="uniform", max_steps=2, rng=1).run().network).shape == (
        8,
        2,
    )


def test_the_network_of_a_run_starts_again_in_another_model() -> None:
    first = Averaging(network=TURNS, max_steps=2, rng=1).run()
    again = Averaging(network=first.network, max_steps=2, rng=1).run()
    assert np.array_equal(again.opinions, first.opinions)
    with pytest.raises(InputError, match="use a network with constant links"):
        models["ledgers"](network=first.network, rng=1)
