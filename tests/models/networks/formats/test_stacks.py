"""Square matrices below one another are refused, but two-mode tables of the same shape are read."""

import re
from io import StringIO

import numpy as np
import pandas as pd
import pytest
from accord import InputError
from accord.models.networks import network

ADVICE = np.array([[0, 1, 0, 0, 1], [0, 0, 1, 1, 1], [1, 1, 0, 1, 0], [0, 0, 1, 0, 1], [1, 0, 0, 1, 0]])
TRUST = np.array([[0, 2, 0, 2, 0], [1, 0, 3, 0, 0], [0, 2, 0, 1, 0], [4, 0, 0, 0, 2], [1, 0, 0, 3, 0]])
NAMES = ["Ann", "Bob", "Cy", "Dan", "Eve"]
IDS = [11, 12, 13, 14, 15]
REFUSAL = "2 square matrices of 5 nodes below one another"


def write_stack(matrices, names=NAMES, *, above=False, left=False, between="", separator=","):
    """With ``above="once"``, only the first matrix has a header."""
    text = ""
    for number, matrix in enumerate(matrices):
        has_header = above is True or (above == "once" and not number)
        frame = pd.DataFrame(matrix, names, names)
        text += between.format(number + 1)
        text += frame.to_csv(sep=separator, header=has_header, index=left, lineterminator="\n")
    return text


@pytest.fixture
def read(tmp_path):
    def read_text(text, **parameters):
        (tmp_path / "a.txt").write_text(text)
        return network(str(tmp_path / "a.txt"), connected="any", **parameters)

    return read_text


@pytest.mark.parametrize("between", ["", "\n", "Wave {}\n"])
@pytest.mark.parametrize(("above", "names"), [(False, NAMES), ("once", IDS), (True, NAMES), (True, IDS)])
@pytest.mark.parametrize(("left", "separator"), [(False, " "), (True, ",")])
def test_all_layouts_are_refused(read, between, above, names, left, separator):
    text = write_stack([ADVICE, TRUST], names, above=above, left=left, between=between, separator=separator)
    with pytest.raises(InputError, match=REFUSAL) as error:
        read(text)
    start, end = map(int, re.findall(r"such as lines (\d+) to (\d+)", str(error.value))[0])
    first = read("".join(text.splitlines(keepends=True)[start - 1 : end]))
    assert first.adjacency.toarray().tolist() == ADVICE.tolist()


@pytest.mark.parametrize("diagonal", ["", "NA", "-", "x", 1])
def test_a_constant_diagonal_shows_a_stack(read, diagonal):
    matrix = ADVICE.astype(object)
    np.fill_diagonal(matrix, diagonal)
    with pytest.raises(InputError, match="3 square matrices"):
        read(write_stack([matrix, matrix.T, matrix]))


@pytest.mark.parametrize(
    "text",
    [
        write_stack([np.maximum(ADVICE, ADVICE.T) + np.diag([1, 0, 1, 1, 0])] * 2),
        write_stack([TRUST + np.diag([1, 2, 3, 0, 5])] * 2, between="\n"),
        write_stack([TRUST + np.diag([1, 2, 3, 0, 5])] * 2, above="once", left=True),
    ],
    ids=["symmetry", "blank line", "names"],
)
def test_matrices_with_self_loops_need_other_signs(read, text):
    with pytest.raises(InputError, match=REFUSAL):
        read(text)


def test_a_workbook_can_have_matrices_of_different_sizes(tmp_path):
    with pd.ExcelWriter(tmp_path / "a.xlsx") as writer:
        pd.DataFrame(ADVICE[:4, :4], [*"abcd"], [*"abcd"]).to_excel(writer)
        pd.DataFrame(TRUST, NAMES, NAMES).to_excel(writer, startrow=7)
    with pytest.raises(InputError, match="2 square matrices of 4 or 5 nodes"):
        network(str(tmp_path / "a.xlsx"))


@pytest.mark.parametrize("join", [np.vstack, np.stack])
def test_arrays_are_refused_with_a_choice(tmp_path, join):
    array = join([ADVICE, TRUST])
    np.save(tmp_path / "a.npy", array)
    for given in (array, str(tmp_path / "a.npy")):
        with pytest.raises(InputError, match=r"2 \w+ matrices of 5 nodes") as error:
            network(given)
        (choice,) = re.findall(r"array\[.*?\]", str(error.value))
        assert eval(choice).tolist() == ADVICE.tolist()


@pytest.mark.parametrize("names", [None, NAMES, IDS])
@pytest.mark.parametrize("options", [{}, {"ignore_index": True}, {"keys": ["advice", "trust"]}])
def test_data_frames_are_refused_with_a_choice(names, options):
    frame = pd.concat([pd.DataFrame(matrix, names, names) for matrix in (TRUST, ADVICE)], **options)
    with pytest.raises(InputError, match=REFUSAL) as error:
        network(frame)
    (choice,) = re.findall("as in (frame.*?);", str(error.value))
    assert network(eval(choice)).adjacency.toarray().tolist() == TRUST.tolist()


def test_pandas_can_take_the_first_row_for_a_header():
    path = StringIO(write_stack([ADVICE, TRUST]))
    with pytest.raises(InputError, match=REFUSAL) as error:
        network(pd.read_csv(path))
    path.seek(0)
    (choice,) = re.findall("as in (pd.*?);", str(error.value))
    assert network(eval(choice)).adjacency.toarray().tolist() == ADVICE.tolist()


@pytest.mark.parametrize("labels", [[1, 2], ["advice", "trust"]])
def test_a_column_of_labels_chooses_a_matrix(read, labels):
    frames = [pd.DataFrame(matrix, NAMES, NAMES) for matrix in (TRUST, ADVICE)]
    frame = pd.concat(frames, keys=labels, names=["wave", "name"])
    for load, given in ((read, frame.to_csv()), (network, frame), (network, frame.reset_index())):
        with pytest.raises(InputError, match=REFUSAL) as error:
            load(given)
        (where,) = re.findall('where="(.*?)"', str(error.value))
        assert load(given, where=where).adjacency.toarray().tolist() == TRUST.tolist()


def test_a_condition_on_the_entries_chooses_no_matrix(read):
    with pytest.raises(InputError, match=REFUSAL):
        read(write_stack([ADVICE, ADVICE.T]), where="weight > 0")


def test_two_modes_have_links_on_the_diagonals(read):
    table = np.vstack([ADVICE, ADVICE[::-1]])
    assert (
        "two modes with 10 and 5 nodes" in read(pd.DataFrame(table).to_csv(header=False, index=False)).notes
    )
    assert "two modes with 10 and 5 nodes" in network(pd.DataFrame(table, columns=[*"abcde"])).notes


def test_names_for_all_rows_show_two_modes(read):
    table = pd.DataFrame(np.vstack([ADVICE, ADVICE.T]))
    with pytest.raises(InputError, match="a different name for each row and each column"):
        network(table)
    named = table.rename(index="person{}".format, columns="club{}".format)
    assert network(named).n == read(named.to_csv()).n == 15


def test_an_edge_list_in_groups_is_no_stack(read):
    assert read("1 2 1\n2 1 1\n2 3 1\n\n1 3 1\n3 1 1\n3 2 1\n").m == 3


def test_a_stack_has_far_fewer_self_loops_than_links_in_a_row():
    table = np.vstack([np.triu(np.ones((10, 10), dtype=int), 1)] * 2)  # 4.5 links in a row
    table[0, 0] = 1
    with pytest.raises(InputError, match="2 square matrices of 10 nodes"):
        network(pd.DataFrame(table, columns=[*"abcdefghij"]))
    table[1, 1] = 1
    assert network(pd.DataFrame(table, columns=[*"abcdefghij"]), connected="any").n == 30
