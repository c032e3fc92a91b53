import networkx as nx
import pytest
from accord.analysis.theory.influence import social_influence
from accord.core.errors import InputError
from accord.models import Averaging
from scipy.sparse import csr_array

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("trust", "known"),
    [
        ([[1 / 2, 1 / 2], [1 / 4, 3 / 4]], [1 / 3, 2 / 3]),
        ([[0, 0.5, 0.5], [1, 0, 0], [0, 1, 0]], [2 / 5, 2 / 5, 1 / 5]),
        ([[0, 1], [1, 0]], [1 / 2, 1 / 2]),
        ([[1, 0], [0.5, 0.5]], [1, 0]),  # the second party only listens
        ([[1]], [1]),
    ],
)
def test_known_influence(trust: list[list[float]], known: list[float]) -> None:
    assert social_influence(trust) == pytest.approx(known, abs=1e-14)
    assert social_influence(csr_array(trust)) == pytest.approx(known, abs=1e-14)


@pytest.mark.parametrize(
    ("trust", "told"),
    [
        ([[1, 0], [0, 1]], "2 groups of parties trust only their own members"),
        ([[1, 1], [0, 1]], "its rows must sum to one"),
        ([[1, 0]], "must be square"),
    ],
)
def test_no_influence(trust: list[list[float]], told: str) -> None:
    with pytest.raises(InputError, match=told):
        social_influence(trust)


def test_parties_agree_on_the_mean_weighted_by_influence() -> None:
    graph = nx.DiGraph([(0, 1), (1, 2), (2, 0), (0, 2), (2, 3), (3, 4)])
    model = Averaging(network=graph, tolerance=1e-10, rng=1)
    expected = social_influence(model.matrix) @ model.opinions
    assert model.run().outcome()["value"] == pytest.approx(expected, abs=1e-9)
