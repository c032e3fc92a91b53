from io import StringIO

import numpy as np
import pandas as pd
import pytest
from accord import InputError
from accord.models.networks import network
from accord.models.networks.formats.matrix_gaps import fill_empty_nodes
from accord.models.networks.schemes.trust import Trust
from accord.models.networks.topologies.file import File
from accord.models.spreadsheets.sheet import Sheet

ARCS = [[0, 1, 0, 0, 1], [0, 0, 1, 1, 1], [1, 1, 0, 1, 0], [0, 0, 1, 0, 1], [1, 0, 0, 1, 0]]
TRUST = [[0, 0.3, 0.7], [0.4, 0, 0.6], [0.9, 0.1, 0]]


def write_matrix(folder, matrix, gap, form):
    cells = np.array(matrix, dtype=object)
    np.fill_diagonal(cells, gap)
    frame = pd.DataFrame(cells).infer_objects()
    if form == "frame":
        return frame
    path = str(folder / f"matrix.{form}")
    if form == "xlsx":
        frame.to_excel(path, header=False, index=False)
    else:
        frame.to_csv(path, header=False, index=False)
    return path


@pytest.mark.parametrize("form", ["csv", "xlsx", "frame"])
@pytest.mark.parametrize("gap", [np.nan, "NA", "-", "\N{EM DASH}"])
def test_a_diagonal_of_gaps_is_zero(tmp_path, gap, form):
    assert network(write_matrix(tmp_path, ARCS, gap, form)).adjacency.toarray().tolist() == ARCS
    given = write_matrix(tmp_path, TRUST, gap, form)
    trust = (Trust(values=given) if form == "frame" else Trust(path=given)).given
    assert (trust.entries.toarray().tolist(), trust.labels) == (TRUST, None)


@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        (",b,c,a|a,2,0,NA|b,NA,3,2|c,3,NA,0", "a-b:2 b-c:3"),
        (",V1,V2,V3|1,NA,2,0|2,2,NA,3|3,0,3,NA", "V1-V2:2 V2-V3:3"),
        ("a,-,2,,|b,2,-,3,4|c,,3,-,|d,,4,,-", "a-b:2 b-c:3 b-d:4"),
        ("0,2,0,0|2,NA,3,0|0,3,0,1|0,0,1,0", "0-1:2 1-2:3 2-3"),
        ("0,2,,|2,0,3,|,3,0,1|,,1,0", "0-1:2 1-2:3 2-3"),
        ("-,2,,|2,-,3,4|,3,-,|,4,,-", "0-1:2 1-2:3 1-3:4"),  # the first row resembles a title
        (",,,|2,,,|0,3,,|0,0,1,", "0-1:2 1-2:3 2-3"),
        (",2,0,0|,,3,0|,,,1|,,,", "0-1:2 1-2:3 2-3"),
        ("id,4,7,9,|4,,2,0,|7,2,,3,|9,0,3,,|,,,,", "4-7:2 7-9:3"),  # an empty margin is no node
    ],
)
def test_gaps_in_other_layouts(links, rows, expected):
    assert links(rows)[0] == expected


@pytest.mark.parametrize("diagonal", ["0", "", "NA"])
@pytest.mark.parametrize(
    ("rows", "cell"),
    [
        ("D,1,0,1|1,D,1,NA|0,1,D,1|1,0,1,D", "line 2: the entry in column 4"),
        ("D,NA,1,1|1,D,1,1|1,1,D,1|1,1,1,D", "line 1: the entry in column 2"),
        ("a,D,?,1,1|b,1,D,1,0|c,0,1,D,1|d,1,0,1,D", "line 1: the entry in column 3"),
        ("D,2,?,5|2,D,1,0|0,1,D,1|5,0,1,D", "line 1: the entry in column 3"),
        ("a,b,c,d|D,1,0,1|1,D,1,0|-,1,D,1|1,0,1,D", "line 4: the entry of a"),
        ("a,D,1,0,1|b,1,D,1,0|c,0,1,D,yes|d,1,0,1,D", "line 3: the entry in column 5"),
        ("x,1,0,1|1,x,1,0|0,1,x,1|1,0,1,x", "line 1: the entry in column 1"),
    ],
)
def test_other_text_is_refused_with_its_cell(links, diagonal, rows, cell):
    with pytest.raises(InputError, match=f"{cell} is not a number"):
        links(rows.replace("D", diagonal))


@pytest.mark.parametrize(
    ("rows", "as_ids", "as_weights"),
    [
        (",4,7|4,,2|7,2,", "4-7:2", "0-1:4 0-2:7 1-2:2"),
        (",4,7|4,-,2|7,2,-", "4-7:2", "0-1:4 0-2:7 1-2:2"),
        (",9,4,7|9,,5,|4,5,,3|7,,3,", "4-7:3 4-9:5", "0-1:9 0-2:4 0-3:7 1-2:5 2-3:3"),
        (",1,2,3|1,,1,0|2,1,,1|3,0,1,", "1-2 2-3", "0-1 0-2:2 0-3:3 1-2 2-3"),
    ],
)
def test_the_first_cell_must_decide_between_ids_and_weights(links, rows, as_ids, as_weights):
    corner = "-" if "-" in rows else ""
    with pytest.raises(InputError, match=r"could be ids or weights; write 'name' in the first cell .* or 0"):
        links(corner + rows)
    assert links(f"name{rows}")[0] == as_ids
    assert links(f"0{rows}")[0] == as_weights


def test_a_title_does_not_decide_between_ids_and_weights(links):
    with pytest.raises(InputError, match="could be ids or weights; delete the title, and write 'name'"):
        links("Distances|,9,4,7|9,,5,|4,5,,3|7,,3,")


def test_a_data_frame_with_two_readings_is_read_again():
    text = ",9,4,7\n9,,5,\n4,5,,3\n7,,3,\n"
    with pytest.raises(InputError, match="index_col=0 if they are ids, or with header=None"):
        network(pd.read_csv(StringIO(text)))
    assert list(network(pd.read_csv(StringIO(text), index_col=0)).node_labels) == ["9", "4", "7"]
    assert network(pd.read_csv(StringIO(text), header=None)).n == 4


@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        (",2.5,1.5|2.5,,4|1.5,4,", "0-1:2.5 0-2:1.5 1-2:4"),  # ids are whole numbers
        (",3,3|3,,4|3,4,", "0-1:3 0-2:3 1-2:4"),  # and distinct
        (",4,7|4,0,2|7,2,0", "4-7:2"),  # the first cell is not part of the diagonal
        (",4,7|4,NA,2|7,2,NA", "4-7:2"),
        (",1,2,3,4|1,,1,0,0|2,1,,1,0|3,0,1,,1|4,0,0,1,", "1-2 2-3 3-4"),  # the weights are only 0 and 1
        (",1,2,3,4|1,,2.5,,|2,2.5,,1.5,|3,,1.5,,3.5|4,,,3.5,", "1-2:2.5 2-3:1.5 3-4:3.5"),
    ],
)
def test_the_only_reading_that_fits_needs_no_note(links, rows, expected):
    found, notes = links(rows)
    assert found == expected
    assert "first row" not in notes


@pytest.mark.parametrize("separator", [",", ";", "\t"])
@pytest.mark.parametrize(
    ("rows", "degrees"),
    [
        (",1,1,|1,,1,|1,1,,|,,,", [2, 2, 2, 0]),
        (",,,|,,1,1|,1,,1|,1,1,", [0, 2, 2, 2]),
        (",1,1,,|1,,,,|1,,,,|,,,,|,,,,", [2, 1, 1, 0, 0]),
        (",1,|1,,|,,", [1, 1, 0]),
        ("0,1,,1|1,0,,1|,,,|1,1,,0", [2, 2, 0, 2]),
        ("0,1,1,|1,0,1,|1,1,0,|1,,,", [2, 2, 2, 1]),  # nobody names the last node
        ("1,1,,|1,1,1,|,1,1,|,,,", [1, 2, 1, 0]),
        ("a,b,c,d|0,1,1,|1,0,1,|1,1,0,|,,,", [2, 2, 2, 0]),
        ("a,,1,1,|b,1,,1,|c,1,1,,|d,,,,", [2, 2, 2, 0]),
    ],
)
def test_an_empty_row_or_column_is_a_node(tmp_path, rows, degrees, separator):
    (tmp_path / "a.csv").write_text(rows.replace("|", "\n").replace(",", separator) + "\n")
    found = File(path=str(tmp_path / "a.csv"), connected="any").build()
    assert found.adjacency.toarray().sum(axis=1).tolist() == degrees


@pytest.mark.parametrize(
    "rows", ["0,1,1,|1,0,0,|1,0,0,|,,,", ",,,|,0,1,1|,1,0,0|,1,0,0", "0,1,1,,|1,0,0,,|1,0,0,,|,,,,|,,,,"]
)
def test_the_empty_margins_of_a_full_matrix_are_no_nodes(tmp_path, rows):
    (tmp_path / "a.csv").write_text(rows.replace("|", "\n") + "\n")
    assert network(tmp_path / "a.csv").adjacency.toarray().sum(axis=1).tolist() == [2, 1, 1]


def test_a_list_with_separators_at_the_ends_of_its_lines_is_no_matrix(tmp_path):
    (tmp_path / "a.csv").write_text("0,1,\n2,0,\n1,2,\n")
    sheet = Sheet.of(tmp_path / "a.csv")
    assert fill_empty_nodes(sheet) == sheet
