"""Node-link diagrams in the browser: each party has a name, a role, a position and a mark."""

from typing import Any

import accord
import numpy as np
import pytest
from accord.analysis.browser.diagram import SIDE, links, mark, parties, places, plane, size, symbols
from accord.analysis.styles.style import VERMILION
from accord.models.catalogue import models


def _model(name: str, **settings: Any) -> Any:
    return models[name](rng=1, **settings)


def test_parties_have_names_and_roles() -> None:
    market = parties(_model("market", traitors=1))
    assert {each.role.partition(",")[0] for each in market} == {"buyer", "seller"}
    assert sum(each.role.endswith(", traitor") for each in market) == 1
    servers = parties(_model("servers", clients=2, traitors=1))
    assert [each.label for each in servers] == ["0", "1", "2", "3", "4", "client 0", "client 1"]
    assert sorted(each.role for each in servers) == [*["client"] * 2, *["server"] * 4, "server, traitor"]


class Notary(accord.Server):
    def step(self) -> None:
        self.gain += 1


class Farmer(Notary):
    pass


class Forger(accord.Traitor):
    def step(self) -> None:
        self.gain += 9


class Village(accord.Society):
    def __init__(self, **settings: Any) -> None:
        super().__init__(lambda node, data: Notary if node < 2 else Farmer, **settings)

    def step(self) -> None:
        self.agents.do("step")


def test_the_traitors_of_a_society_keep_the_shapes_of_their_classes() -> None:
    factors = {"network": "ring(n=5)", "traitors": 2, "placement": "given(nodes=[1, 2])", "conduct": Forger}
    model = accord.sweep(Village, factors, max_steps=1, replicates=1, seed=1).replay(0)
    roles = [party.role for party in parties(model)]
    assert roles == ["notary", "notary, traitor", "farmer, traitor", "farmer", "farmer"]
    assert [symbols(roles)[role] for role in roles] == ["rect", "rect", "circle", "circle", "circle"]


def test_positions_fill_the_plane_and_keep_given_proportions() -> None:
    where = places(_model("averaging", network="karate"), 34)
    assert where.min(axis=0).tolist() == [0, 0]
    assert where.max(axis=0).tolist() == [SIDE, SIDE]
    model = _model("averaging", network="random-geometric(n=30, radius=0.6)")
    where, own = places(model, 30), model.network.positions
    scale = SIDE / np.ptp(own, axis=0).max()
    assert np.ptp(where, axis=0) == pytest.approx(scale * np.ptp(own, axis=0), abs=2)
    assert where.min() >= 0
    assert where.max() <= SIDE


def test_each_role_has_a_shape_and_traitors_come_last() -> None:
    shapes = symbols(["traitor", "seller, traitor", "seller", "buyer"])
    assert list(shapes)[:2] == ["buyer", "seller"]
    assert shapes["seller"] == shapes["seller, traitor"] != shapes["buyer"]
    assert shapes["traitor"] not in (shapes["buyer"], shapes["seller"])
    assert symbols(["traitor", "voter"]) == {"voter": "circle", "traitor": "circle"}
    assert mark(9, is_traitor=True)["borderColor"] == VERMILION != mark(9, is_traitor=False)["borderColor"]


def test_marks_are_smaller_for_more_parties() -> None:
    assert size(4) == 22
    assert 4 <= size(2000) < size(200) < 22
    assert mark(2000, is_traitor=False)["borderWidth"] == 0 < mark(2000, is_traitor=True)["borderWidth"]


def test_links_join_places() -> None:
    model = _model("averaging", network="path(n=2)")
    where = places(model, 2)
    assert links(model.network, where)["data"] == [2, *where[0].tolist(), *where[1].tolist()]
    assert plane()["xAxis"]["max"] > SIDE


def test_arcs_point_from_the_party_that_is_heard() -> None:
    model = _model("averaging", network="star(n=3, directed=true)")
    where, drawn = places(model, 3), links(model.network, places(model, 3))
    assert drawn["symbol"] == ["none", "arrow"]
    assert [arc["coords"][0] for arc in drawn["data"]] == [where[0].tolist()] * 2
