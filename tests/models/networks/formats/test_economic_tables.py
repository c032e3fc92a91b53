"""Matrices of loans and lists of trades give the same network as files and as data frames."""

import networkx as nx
import pandas as pd
import pytest
from accord import InputError
from accord.core.errors import SettingWarning
from accord.models.networks import network

LOANS = [[0, 5, 2, 2, 3], [4, 0, 1, 2, 2], [5, 4, 0, 3, 1], [2, 4, 3, 0, 5], [1, 2, 2, 4, 0]]


@pytest.mark.parametrize("size", [3, 5])
@pytest.mark.parametrize("names", [list("ABCDE"), [11, 12, 13, 14, 15]])
@pytest.mark.parametrize("index_col", [None, 0])
@pytest.mark.parametrize("has_left", [False, True])
def test_a_matrix_is_the_same_in_a_file_and_a_frame(tmp_path, size, names, index_col, has_left):
    path = tmp_path / "loans.csv"
    loans = pd.DataFrame(LOANS, index=names, columns=names).iloc[:size, :size]
    loans.to_csv(path, index=has_left)
    for found in (network(path), network(pd.read_csv(path, index_col=index_col))):
        assert list(found.labels) == list(map(str, loans))
        assert nx.to_numpy_array(found.to_networkx()).tolist() == loans.to_numpy().tolist()


@pytest.mark.parametrize("index_col", [None, 0])
def test_a_matrix_without_a_header(tmp_path, index_col):
    path = tmp_path / "loans.csv"
    pd.DataFrame(LOANS, index=list("ABCDE")).to_csv(path, header=False)
    assert network(pd.read_csv(path, header=None, index_col=index_col)).digest == network(path).digest
    with pytest.raises(InputError, match="header=None"):
        network(pd.read_csv(path, index_col=index_col))


@pytest.mark.parametrize("as_frame", [False, True])
@pytest.mark.parametrize(
    ("text", "arcs"),
    [
        ("Seller,acre_feet,Buyer|a,10,x|a,25,y|b,10,y", "ax ay by"),
        ("good,importer,tons,exporter|oil,a,10,x|oil,a,25,y|tea,b,10,y", "ax ay by"),
        ("lender_id,rate,borrower_id|1,7,4|2,7,4|3,9,5", "14 24 35"),
        ("buyer,seller|a,x|b,x|c,y", "ax bx cy"),
        ("seller,buyer|a,x|b,x|c,y", "ax bx cy"),
        ("buyer,seller,from,to|a,x,p,q|b,x,q,r", "pq qr"),
        ("i,j,exporter,importer|p,c,Peru,Cuba|c,m,Cuba,Mali", "CubaMali PeruCuba"),
        ("i,j,exporter,importer|a,b,yes,no|b,c,yes,yes", "ab bc"),
    ],
)
def test_links_lead_from_the_left_trader_to_the_right_one(tmp_path, text, arcs, as_frame):
    path = tmp_path / "trades.csv"
    path.write_text(text.replace("|", "\n"))
    found = network(pd.read_csv(path) if as_frame else path, directed=True, connected="any")
    rows, columns = nx.to_numpy_array(found.to_networkx()).nonzero()
    links = [found.labels[row] + found.labels[column] for row, column in zip(rows, columns, strict=True)]
    assert sorted(links) == arcs.split()


@pytest.mark.parametrize(
    "text",
    ["buyer,seller|seller,bank", "bank,buyer|buyer,seller", "buyer,seller,bank|0,1,2|3,0,4|5,6,0"],
)
def test_nodes_can_be_called_buyer_and_seller(tmp_path, text):
    path = tmp_path / "roles.csv"
    path.write_text(text.replace("|", "\n"))
    assert sorted(network(path).labels) == ["bank", "buyer", "seller"]


def test_a_matrix_whose_first_row_pandas_took_for_the_header_warns(tmp_path):
    path = tmp_path / "links.csv"
    path.write_text("0,1,1,1\n1,0,1,1\n1,0,0,1\n1,1,1,0\n")
    with pytest.warns(SettingWarning, match="header=None"):
        network(pd.read_csv(path))
    assert len(network(pd.read_csv(path, header=None)).to_networkx()) == 4


def test_an_index_with_one_column_is_refused(tmp_path):
    path = tmp_path / "links.csv"
    path.write_text(",0\n0,\n")
    with pytest.raises(InputError, match="only one column has nodes"):
        network(path)
