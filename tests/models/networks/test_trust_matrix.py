import bz2

import numpy as np
import pandas as pd
import pytest
from accord.core.errors import InputError
from accord.models.networks.schemes.trust import Trust
from accord.models.networks.trust_matrix import TrustMatrix, read
from scipy.sparse import csr_array, eye_array


def test_a_weight_is_an_arc_to_the_party_that_gives_it() -> None:
    network = TrustMatrix([[0.5, 0.5], [0, 1]]).network
    assert (network.n, network.m) == (2, 1)
    assert network.in_neighbours(0).tolist() == [1]


def test_equal_matrices() -> None:
    dense = np.array([[0.5, 0.5], [0, 1]])
    assert TrustMatrix(dense) == TrustMatrix(csr_array(dense)) != TrustMatrix(np.eye(2))
    assert str(TrustMatrix(eye_array(2))) == "[[1.0, 0.0], [0.0, 1.0]]"
    assert str(TrustMatrix(eye_array(11))).startswith("matrix#")


def test_entries_must_be_numbers_that_a_computer_can_store() -> None:
    for entry in ("half", 10**400):
        with pytest.raises(InputError, match="needs one number for each pair of parties"):
            TrustMatrix([[entry]])


def test_a_bad_file_is_named(tmp_path) -> None:
    (tmp_path / "words.csv").write_text("a,b\nc,d\n")
    with pytest.raises(InputError, match=r"words\.csv: not a valid matrix of numbers"):
        read(str(tmp_path / "words.csv"))


def test_a_table_can_have_names_and_decimal_commas(tmp_path) -> None:
    file = tmp_path / "trust.csv"
    file.write_text(";Ann;Bob;Eve\nAnn;0,5;0,5;0\nBob;0,25;0,75;0\nEve;0;0;1\n")
    assert read(str(file)).entries.toarray().tolist() == [[0.5, 0.5, 0], [0.25, 0.75, 0], [0, 0, 1]]


@pytest.mark.parametrize(
    ("text", "rows"),
    [
        ("0,5;0,5\n0,25;0,75\n", [[0.5, 0.5], [0.25, 0.75]]),
        ("0,5 0,5\n1 0\n", [[0.5, 0.5], [1, 0]]),
        ("0.5, 0.5\n1, 0\n", [[0.5, 0.5], [1, 0]]),
        ("1,0\n0,1\n", [[1, 0], [0, 1]]),
    ],
)
def test_commas_separate_columns_or_decimals(tmp_path, text: str, rows: list[list[float]]) -> None:
    (tmp_path / "trust.csv").write_text(text)
    assert read(str(tmp_path / "trust.csv")).entries.toarray().tolist() == rows


def test_rows_can_be_rounded_to_two_digits() -> None:
    given = csr_array([[0.33, 0.33, 0.33], [0.17, 0.17, 0.67], [0, 0, 1]])
    matrix = TrustMatrix(given)
    assert matrix.entries.toarray()[0].tolist() == pytest.approx([1 / 3] * 3)
    assert matrix.network.notes == ("2 rounded rows scaled to the sum one",)
    assert TrustMatrix(matrix.canonical()) == matrix
    assert given[0, 0] == 0.33
    for row in ([0.5, 0.48], [0.5, 0.4], [0.333, 0.66]):
        with pytest.raises(InputError, match="each row must sum to one"):
            TrustMatrix([row, [0, 1]])


@pytest.mark.parametrize(
    ("text", "note"),
    [
        ("Trust,,\n,a,b\na,50%,50%\nb,100%,0%\n", "title left out: Trust"),
        (",a,b,Sum\na,.5,.5,1\nb,1,0,1\n", "column of totals left out: Sum"),
        ('"a" "b"\n"a" 0.5 0.5\n"b" 1 0\n', None),
        ("50%;50%\n100%;0%\n", None),
    ],
)
def test_a_file_follows_the_rules_for_all_tables(tmp_path, text: str, note: str | None) -> None:
    (tmp_path / "trust").write_bytes(bz2.compress(text.encode()))
    matrix = read(str(tmp_path / "trust"))
    assert matrix.entries.toarray().tolist() == [[0.5, 0.5], [1, 0]]
    assert matrix.network.notes == ((note,) if note else ())


def test_a_sheet_of_a_workbook(tmp_path) -> None:
    with pd.ExcelWriter(file := tmp_path / "trust.xlsx") as book:
        pd.DataFrame({"about": ["survey"]}).to_excel(book, sheet_name="about")
        pd.DataFrame([[0.5, 0.5], [1, 0]], index=[*"ab"], columns=[*"ab"]).to_excel(book, sheet_name="trust")
    assert Trust(path=str(file), sheet="trust").given.labels == ("a", "b")
    assert "sheet" not in Trust(path=str(file)).canonical()


def test_a_data_frame_can_have_the_names_in_a_column() -> None:
    given = Trust(values=pd.DataFrame({"who": [*"ab"], "a": [0.5, 1], "b": [0.5, 0]})).given
    assert (given.labels, given.entries.toarray().tolist()) == (("a", "b"), [[0.5, 0.5], [1, 0]])
