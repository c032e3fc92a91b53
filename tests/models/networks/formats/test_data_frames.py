import pandas as pd
import pytest
from accord.core.errors import InputError
from accord.models.networks import network
from accord.models.networks.topologies.given import Given


def test_a_named_index_is_a_column():
    frame = pd.DataFrame({"name": list("abc"), "friend1": list("bca"), "friend2": ["d", None, None]})
    assert network(frame.set_index("name")).m == 4


def test_two_modes():
    assert network(pd.DataFrame({"person": list("abc"), "club": list("xxx")})).n == 4
    assert network(pd.DataFrame([[1, 0], [1, 1], [0, 1]], index=list("abc"), columns=list("xy"))).n == 5


def test_a_short_list_is_no_matrix():
    assert network(pd.DataFrame({"a": [0, 1, 2], "b": [1, 0, 3], "c": [5, 7, 2]}), connected="any").n == 4
    assert network(pd.DataFrame([(1, 0, 5), (2, 3, 4)]), connected="any").n == 4
    # with zeros on the diagonal, the table is a matrix, as it is in a file
    assert network(pd.DataFrame({"a": [0, 1, 2], "b": [1, 0, 3], "c": [5, 7, 0]})).n == 3


def test_a_copy_keeps_the_columns():
    frame = pd.DataFrame({"t": [5, 6], "a": list("xy"), "b": list("yz"), "n": [2, 3]})
    copy = Given(frame, source="a", target="b", weight="n").but(connected="any")
    assert copy.canonical() == Given([("x", "y", 2), ("y", "z", 3)], connected="any").canonical()


def test_only_data_frames_have_columns():
    with pytest.raises(InputError, match="no data frame; leave out source"):
        Given([("a", "b")], source=1)


@pytest.mark.parametrize("as_frame", [False, True])
def test_a_short_list_with_weights_is_no_matrix(links, as_frame):
    assert links("a,b,weight,z|1,2,5,0|1,3,4,1|3,4,4,0", as_frame=as_frame)[0] == "1-2:5 1-3:4 3-4:4"


def test_a_row_of_units_counts_as_omitted_data():
    frame = pd.DataFrame({"source": [None, *"abc"], "target": [None, *"bca"], "weight": ["EUR", 2, 3, 4]})
    note = network(frame).notes[0]
    assert (note, note.kind) == ("1 further header row left out", "omitted-data")
