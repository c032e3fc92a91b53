"""A changing network in a Mesa model of the user advances, or causes a warning."""

import mesa
import numpy as np
import pytest
from accord import sweep
from accord.core.errors import InputError, NoEffectWarning, SettingWarning
from accord.models.mesa_model.model import MesaModel
from accord.models.networks import network

TURNS = "switching(of=ring(n=7), parts=3)"


class Town(mesa.Model):
    def __init__(self, links=TURNS, habit="advance", rng=None):
        super().__init__(rng=rng)
        self.links, self.habit = network(links, rng=self.rng), habit
        self.graph, self.ends = self.links.to_networkx(), []

    def step(self):
        if self.habit in ("advance", "drop"):
            links = self.links.advanced(self.rng)
            self.links = links if self.habit == "advance" else self.links
        if self.habit != "graph":
            self.ends.append(sum(len(self.links.neighbours(node)) for node in range(7)))


@pytest.mark.parametrize(("links", "ends"), [(TURNS, [6, 4, 4, 6]), ("ring(n=7)", [14] * 4)])
def test_a_network_advances_without_a_warning(links: str, ends: list[int]) -> None:
    assert MesaModel.of(Town)(links=links, max_steps=4, rng=1).run().mesa_model.ends == ends
    town = Town(links, rng=1)
    for _ in ends:
        town.step()
    assert town.ends == ends


@pytest.mark.parametrize("habit", ["read", "drop"])
def test_a_model_that_reads_the_first_links_again_warns(habit: str) -> None:
    town = Town(habit=habit, rng=1)
    town.step()
    with pytest.warns(NoEffectWarning, match=r"self.links.advanced\(self.rng\)") as caught:
        town.step()
    assert caught[0].filename == __file__


@pytest.mark.parametrize("habit", ["read", "drop", "graph"])
def test_a_sweep_warns_once(habit: str) -> None:
    with pytest.warns(SettingWarning, match="does not advance the network") as caught:
        sweep(Town, {"habit": habit, "max_steps": 3}, replicates=2, workers=1)
    assert len(caught) == 1
    with pytest.warns(NoEffectWarning, match="does not advance the network"):
        MesaModel.of(Town)(habit=habit, max_steps=3, rng=1).run()


def test_adaptive_links_need_opinions_and_a_generator() -> None:
    links, rng = network("adaptive(of=ring(n=6), p=1)"), np.random.default_rng(1)
    for opinions in (None, [0, 1], ["yes"] * 6):
        with pytest.raises(InputError, match="one opinion for each of its 6 nodes"):
            links.advanced(rng, opinions)
    with pytest.raises(InputError, match="use the attribute rng"):
        links.advanced(1)
    for _ in range(3):
        links = links.advanced(rng, [0, 0, 1, 0, 1, 1])
    assert (links.clock, links.m, links.initial.clock, links != links.initial) == (3, 6, 0, True)
