import numpy as np
import pandas as pd
from accord.models.networks.formats.numbering import numbered, renumbered
from hypothesis import given
from hypothesis import strategies as st

NAMES = st.sampled_from(["a", "b", "", "ab", "é", "abcdefgh", "abcdefghi", "x" * 64, "x" * 63 + "y"])


def test_names_are_in_the_order_of_edges_or_of_numbers() -> None:
    ids, labels = numbered(pd.Series(["b", "c", "a", "b"]))  # b-a and c-b
    assert labels == ("b", "a", "c")
    assert ids.tolist() == [[0, 2], [1, 0]]
    ids, labels = numbered(pd.Series(["30", "7", "7", "100"]))
    assert labels == ("7", "30", "100")
    assert ids.tolist() == [[1, 0], [0, 2]]
    assert numbered(pd.Series(["017", "3"]))[1] == ("017", "3")


def by_dictionary(names: list[str]) -> tuple[list[list[int]], list[str]]:
    """The definition: nodes are in the order in which they first occur in the edges."""
    m = len(names) // 2
    ids: dict[str, int] = {}
    for edge in range(m):
        for name in (names[edge], names[m + edge]):
            ids.setdefault(name, len(ids))
    return [[ids[name] for name in part] for part in (names[:m], names[m:])], list(ids)


@given(st.lists(st.tuples(NAMES, NAMES), min_size=1))
def test_equal_names_are_found(edges: list[tuple[str, str]]) -> None:
    names = [edge[end] for end in (0, 1) for edge in edges]
    ids, labels = numbered(pd.Series(names, dtype=str))
    assert (ids.tolist(), list(labels)) == by_dictionary(names)


def test_blanks_around_names() -> None:
    names = pd.Series([" a", "b", "a ", "b"], dtype=str)
    assert numbered(names)[1] == (" a", "a ", "b")
    ids, labels = numbered(names, strip=True)
    assert (ids.tolist(), labels) == ([[0, 1], [0, 1]], ("a", "b"))


def test_whole_numbers_with_gaps() -> None:
    for far in (100, 10**15):
        ids, labels = renumbered(np.array([[30, 7], [7, far]]))
        assert (ids.tolist(), labels) == ([[1, 0], [0, 2]], ("7", "30", str(far)))
    assert renumbered(np.array([[0, 1], [1, 2]]))[1] is None
    assert renumbered(np.array([[0, 1], [1, 3]]))[1] == ("0", "1", "3")
