"""The state of rest, compared with high powers of the weight matrix."""

import numpy as np
import pytest
from accord.models.networks import state_of_rest
from accord.models.networks.state_of_rest import solve_state_of_rest
from scipy.sparse import csr_array


def draw_links(rng, *, is_signed, is_symmetric):
    n = rng.integers(2, 12)
    links = rng.uniform(-0.1 if is_signed else 0.1, 1, (n, n)) * (rng.random((n, n)) < rng.uniform(0.1, 0.4))
    np.fill_diagonal(links, 0)
    if is_symmetric:
        links = links + links.T
        links[0] *= rng.integers(2)  # a node that never moves
    return links / max(np.abs(links).sum(axis=1).max(), 1) * (rng.uniform(0.8, 2) if is_signed else 0.9)


@pytest.mark.parametrize(("is_signed", "is_symmetric"), [(False, False), (True, False), (True, True)])
@pytest.mark.parametrize("as_if_large", [False, True])
def test_the_solution_is_the_limit_of_the_steps(monkeypatch, is_signed, is_symmetric, as_if_large):
    if as_if_large:
        monkeypatch.setattr(state_of_rest, "_MAX_NODES_WITHOUT_ITERATION", 0)
    if as_if_large and is_symmetric:
        monkeypatch.setattr(state_of_rest, "_MAX_NODES_FOR_EIGENVALUES", 0)
    rng = np.random.default_rng(5)
    for _ in range(25):
        links = draw_links(rng, is_signed=is_signed, is_symmetric=is_symmetric)
        values = rng.random(len(links))
        with np.errstate(all="ignore"):
            limits = np.linalg.matrix_power(links + np.diag(1 - links.sum(axis=1)), 2**22) @ values
        solution = solve_state_of_rest(csr_array(links), values)
        if np.abs(limits).max() < 1e6:
            assert solution == pytest.approx(limits, abs=1e-7)
        else:
            assert solution is None


def test_only_a_periodic_group_has_no_rest():
    cycle = np.roll(np.eye(3), 1, axis=1)
    values = np.array([1.0, 2.0, 7.0])
    assert solve_state_of_rest(csr_array(cycle), values) is None

    cycle[1] = 0.5, 0, 0.5  # cycles of the lengths 2 and 3
    assert solve_state_of_rest(csr_array(cycle), values) == pytest.approx([2.6] * 3)
