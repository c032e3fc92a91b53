"""One matrix gives one network, with a title, with padded ids or as a graph."""

from io import StringIO

import networkx as nx
import numpy as np
import pandas as pd
import pytest
from accord import InputError
from accord.agents import SettingWarning
from accord.models import Averaging
from accord.models.networks import Network, network, trust_matrix
from accord.models.networks.topologies.given import Given

ARCS = np.array([[0, 2, 0, 2, 0], [1, 0, 3, 0, 0], [0, 2, 0, 1, 0], [4, 0, 0, 0, 2], [1, 0, 0, 3, 0]])
SYMMETRIC = np.array([[50.0, 2, 3], [2, 5, 4], [3, 4, 1]])
SHUFFLED = [2, 0, 1, 4, 3]
MISSING_ID = ",101,,103,104,105\n101,,2,0,2,0\n102,1,,3,0,0\n103,0,2,,1,0\n104,4,0,0,,2\n105,1,0,0,3,\n"


@pytest.fixture
def write(tmp_path):
    def write_file(text):
        (tmp_path / "matrix.csv").write_text(text)
        return str(tmp_path / "matrix.csv")

    return write_file


def read_frame(text, **options):
    return Given(network=pd.read_csv(StringIO(text), **options), connected="any").build()


def list_arcs(read):
    return nx.to_numpy_array(read.to_networkx(ids=True)).tolist()


@pytest.mark.parametrize("ids", [range(5), range(1, 6), [105, 17, 33, 240, 9]])
@pytest.mark.parametrize(
    "title", ["Friends,,,,,\n", ",,Friends,,,\n", "Friends of class 3\n", "Friends,,,,,\nWave,1,,,,\n,,,,,\n"]
)
def test_a_title_above_numeric_ids_is_no_node(title, ids, write):
    read = network(write(title + pd.DataFrame(ARCS, ids, ids).iloc[:, SHUFFLED].to_csv()))
    assert list(read.node_labels) == list(map(str, ids))
    assert list_arcs(read) == ARCS.tolist()


@pytest.mark.parametrize("ids", [["01", "02", "03", "04", "05"], ["007", "012", "100", "003", "050"]])
@pytest.mark.parametrize("index_col", [0, None])
@pytest.mark.parametrize("has_totals", [False, True])
def test_padded_ids_match(ids, index_col, has_totals):
    table = pd.DataFrame(ARCS, ids, ids).iloc[:, SHUFFLED]
    if has_totals:
        table = table.assign(Total=table.sum(axis=1))
    read = read_frame(table.to_csv(), index_col=index_col)
    assert list(read.node_labels) == ids
    assert list_arcs(read) == ARCS.tolist()


def test_padded_ids_match_in_a_trust_matrix_and_in_an_adjacency_matrix():
    frame = pd.read_csv(StringIO(",020,010\n010,0.2,0.8\n020,0.7,0.3\n"), index_col=0)
    entries, names = trust_matrix.of_frame(frame)
    assert (entries.tolist(), list(names)) == ([[0.8, 0.2], [0.3, 0.7]], ["010", "020"])
    assert list_arcs(Network.from_adjacency(frame, directed=True)) == [[0, 0.2], [0.3, 0]]


def test_the_diagonal_shows_whether_an_index_from_zero_has_padded_ids():
    ids = ["00", "01", "02", "03", "04"]
    table = pd.DataFrame(ARCS, ids, ids).iloc[:, SHUFFLED]
    with pytest.warns(SettingWarning, match="matched by label"):
        assert list_arcs(read_frame(table.to_csv(), index_col=0)) == ARCS.tolist()
    with pytest.warns(SettingWarning, match="matched by position"):
        read = read_frame(table.iloc[SHUFFLED].to_csv(index=False))
    assert list_arcs(read) == ARCS[SHUFFLED][:, SHUFFLED].tolist()


@pytest.mark.parametrize("weight", [1, 1e-7])
def test_a_lost_first_row_can_have_exponents(weight):
    text = StringIO()
    np.savetxt(text, weight * (ARCS + ARCS.T > 0), delimiter=",")
    with pytest.warns(SettingWarning, match="header=None"):
        read_frame(text.getvalue())


@pytest.mark.parametrize("text", [MISSING_ID, MISSING_ID.replace("\n102,", "\n,")])
def test_a_matrix_with_a_missing_id_is_refused(text, write):
    with pytest.raises(InputError, match=r"could be ids or weights; .* ids must be complete"):
        network(write(text))
    with pytest.raises(InputError, match="could be ids or weights"):
        read_frame(text)


def test_ids_that_are_read_as_weights_cause_a_warning(write):
    text = "0" + MISSING_ID.replace("101,,103", "101,102,103")
    with pytest.warns(SettingWarning, match="look like ids"):
        assert network(write(text)).n == 6
    with pytest.warns(SettingWarning, match="look like ids"):
        assert read_frame(text).n == 6


@pytest.mark.parametrize("first_row", [",4,,103,104,105", ",101,,101,104,105", ",101.5,,103,104,105"])
def test_small_repeated_or_fractional_weights_cause_no_warning(first_row, write):
    assert network(write(first_row + MISSING_ID[MISSING_ID.index("\n") :])).n == 6


def test_a_word_in_the_corner_marks_decimal_ids(write):
    text = ",1.5,0.3,2.2,1.1\n1.5,,2,0,2\n0.3,1,,3,0\n2.2,0,2,,1\n1.1,4,0,1,\n"
    assert network(write(text)).n == 5
    assert list(network(write("name" + text)).node_labels) == ["1.5", "0.3", "2.2", "1.1"]


@pytest.mark.parametrize("weights", ["trust", "uniform"])
@pytest.mark.parametrize("form", ["array", "frame", "file", "graph"])
def test_a_symmetric_matrix_keeps_its_diagonal(form, weights, write):
    """The influence of a party is proportional to the sum of its row: 55, 11 and 8."""
    frame = pd.DataFrame(SYMMETRIC, [*"abc"], [*"abc"])
    forms = {"array": SYMMETRIC, "frame": frame, "file": write(frame.to_csv()), "graph": nx.Graph(SYMMETRIC)}
    model = Averaging(network=forms[form], weights=weights, initial=[1, 0, 0], rng=1)
    assert model.run().outcome()["value"] == pytest.approx(55 / 74, abs=1e-4)


@pytest.mark.parametrize("directed", [False, True])
@pytest.mark.parametrize("matrix", [SYMMETRIC, pd.DataFrame(SYMMETRIC)])
def test_a_matrix_without_weights_keeps_its_diagonal_only_if_it_is_directed(matrix, directed):
    attributes = Given(network=matrix, weight=None, directed=directed).build().attributes
    assert (attributes is not None) == directed


def test_a_title_above_two_ids_is_no_node(write):
    assert list(network(write("Friends,,\n,11,12\n11,0,3\n12,3,0\n")).node_labels) == ["11", "12"]
