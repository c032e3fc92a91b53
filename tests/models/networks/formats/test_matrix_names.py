import pandas as pd
import pytest
from accord.core.errors import InputError
from accord.models.networks import network

PATH = ["0,1,0,0", "1,0,1,0", "0,1,0,1", "0,0,1,0"]


def matrix(above: str, left: str, order: tuple[int, ...] = (0, 1, 2, 3)) -> str:
    return "|".join([above, *(f"{left.split(',')[row]},{PATH[row]}" for row in order)])


@pytest.mark.parametrize(
    ("rows", "expected", "note"),
    [
        (matrix("id,Q1_1,Q1_2,Q1_3,Q1_4", "1,2,3,4", (2, 0, 3, 1)), "1-2 2-3 3-4", "by name (Q1_1 is 1)"),
        (matrix("id,friend1,friend2,friend3,friend4", "1,2,3,4", (2, 0, 3, 1)), "1-2 2-3 3-4", "by name"),
        (matrix(",V1,V2,V3,V4", "1,2,3,4"), "V1-V2 V2-V3 V3-V4", "by their order (1 is V1)"),
        (matrix(",V1,V2,V3,V4", "p,q,r,s"), "p-q q-r r-s", "by their order"),
        (matrix(",w,x,y,z", "p,q,r,s"), "w-x x-y y-z", "by their order"),
        (matrix(",w,x,y,z", "p,q,r,s", (1, 0, 2, 3)), "p-x q-w q-y r-x r-z s-y", "two modes"),
        ("|".join(["id1,id2,id3,id4", *PATH]), "id1-id2 id2-id3 id3-id4", ""),
    ],
)
def test_rows_are_matched_to_columns(links, rows, expected, note):
    found, notes = links(rows)
    assert found == expected
    assert note in notes


@pytest.mark.parametrize(
    ("rows", "message"),
    [
        (matrix("id,w,x,y,z", "11,12,13,14", (1, 0, 2, 3)), "no column has the name of the row '11'"),
        (matrix(",ann,bob,cy,dia", "ann,bob,cy,dya"), "other names: dia, dya"),
        (matrix(",X1,X2,X3,X4", "1,2,3,4", (0, 1, 3)), "other names: X3"),
    ],
)
def test_rows_without_a_column_are_refused(links, rows, message):
    with pytest.raises(InputError, match=message):
        links(rows)


def test_the_index_of_a_data_frame_is_matched():
    frame = pd.DataFrame([[0, 5, 0], [0, 0, 2], [5, 0, 0]], index=[3, 1, 2], columns=["X1", "X2", "X3"])
    found = network(frame)
    arcs = {(found.labels[a], found.labels[b], value) for a, b, value in zip(*found.edge_list, strict=True)}
    assert arcs == {("3", "2", 5), ("1", "3", 2), ("2", "1", 5)}
