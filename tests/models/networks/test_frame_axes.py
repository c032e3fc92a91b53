import numpy as np
import pandas as pd
import pytest
from accord.analysis.theory.influence import social_influence
from accord.analysis.theory.optimisation import gradient_descent_limit
from accord.core.errors import InputError, SettingWarning
from accord.models import Averaging
from accord.models.networks import Network, network
from accord.models.networks.convergence import spectral_rate
from accord.models.networks.schemes.trust import Trust

TRUST = [[0, 0.5, 0.5], [0.1, 0.9, 0], [0.3, 0.3, 0.4]]
INFLUENCE = np.array([6, 45, 5]) / 56  # solves s W = s
LINKS = [(1, 2), (2, 3), (3, 4), (4, 5), (1, 3), (1, 4), (2, 5), (1, 5)]


def tabulate_links(links):
    table = pd.DataFrame(links, columns=["who", "whom"])
    return pd.crosstab(table.who, table.whom)


def test_a_trust_frame_with_ids_from_zero_is_matched_by_label():
    frame = pd.DataFrame(TRUST)[[1, 2, 0]]
    with pytest.warns(SettingWarning, match="matched by label"):
        model = Averaging(weights=frame, initial=[0, 1, 0], rng=1)
    assert model.run().outcome()["value"] == pytest.approx(45 / 56, abs=1e-4)
    with pytest.warns(SettingWarning, match="matched by label"):
        assert social_influence(frame) == pytest.approx(INFLUENCE)
    assert social_influence(frame.rename_axis(index="id", columns="id")) == pytest.approx(INFLUENCE)


def test_ids_only_in_the_header_of_a_file_keep_their_positions():
    with pytest.warns(SettingWarning, match="matched by position"):
        trust = Trust(values=pd.DataFrame(TRUST, columns=[*"120"])).given
    assert (trust.entries.toarray().tolist(), trust.labels) == (TRUST, ("1", "2", "0"))


@pytest.mark.parametrize(
    "function",
    [
        social_influence,
        spectral_rate,
        lambda matrix: gradient_descent_limit(matrix, [0, 1, 5], 0.2),
        lambda matrix: Network.from_adjacency(matrix, directed=True).adjacency.toarray(),
    ],
)
def test_functions_of_a_matrix_follow_its_labels(function):
    frame = pd.DataFrame(TRUST, [*"abc"], [*"abc"])[[*"bca"]]
    assert function(frame) == pytest.approx(function(TRUST))


@pytest.mark.parametrize("read", [network, social_influence, lambda frame: Trust(values=frame)])
@pytest.mark.parametrize("first", [0, 1])
def test_a_square_cross_table_with_different_ids_is_refused(read, first):
    with pytest.raises(InputError, match=f"on one side only: {first}, {first + 4};"):
        read(tabulate_links(np.array(LINKS) - 1 + first))


def test_a_completed_cross_table_has_its_links():
    ids = range(1, 6)
    frame = tabulate_links(LINKS).reindex(index=ids, columns=ids, fill_value=0)
    sources, targets, _ = network(frame).edge_list
    assert set(zip(sources + 1, targets + 1, strict=True)) == set(LINKS)


@pytest.mark.parametrize(
    "frame",
    [
        tabulate_links(LINKS).rename_axis(index=None, columns=None),
        tabulate_links([(2, 1), (4, 1), (4, 2), (5, 1)]),
        tabulate_links([(0, 3), (2, 4), (3, 4), (4, 3)]),
    ],
)
def test_a_possible_cross_table_gets_a_warning(frame):
    with pytest.warns(SettingWarning, match="not read by label"):
        network(frame, connected="any")


def test_row_numbers_beside_ids_need_no_warning():
    assert network(pd.DataFrame([[0, 1, 2], [1, 0, 0], [2, 0, 0]], columns=[1, 2, 3])).m == 2
    assert network(pd.DataFrame([[0, 1, 0, 1, 1], [1, 0, 0, 1, 0], [0, 0, 1, 1, 0]])).n == 8


def test_two_modes_warn_only_if_their_ids_overlap():
    frame = tabulate_links([*LINKS, (5, 2)])
    with pytest.warns(SettingWarning, match="equal ids become different nodes"):
        assert network(frame).n == 9
    assert network(frame.rename(columns=lambda column: column + 100)).n == 9
