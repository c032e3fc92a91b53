"""Lists of traders, such as the partners of each trader, in a form that compiled loops can read."""

from collections.abc import Sequence
from itertools import accumulate, chain
from typing import Any, NamedTuple

import numpy as np

__all__ = ["TraderLists", "get_list", "pack_lists"]


class TraderLists(NamedTuple):
    """A list of traders for each of n traders. That of trader i is ``members[starts[i] : ends[i]]``."""

    starts: Any
    ends: Any
    members: Any


def pack_lists(lists: Sequence[list[int]]) -> TraderLists:
    """Join lists in one array. The traders of a public market share their lists, which are then stored once.

    >>> sellers = [2]
    >>> pack_lists([sellers, sellers, [0, 1]])
    TraderLists(starts=array([0, 0, 1]), ends=array([1, 1, 3]), members=array([2, 0, 1]))
    """
    distinct = {id(members): members for members in lists}
    offsets = accumulate(map(len, distinct.values()), initial=0)
    start_by_id = dict(zip(distinct, offsets, strict=False))
    starts = np.array([start_by_id[id(members)] for members in lists], np.intp)
    ends = starts + np.fromiter(map(len, lists), np.intp)
    return TraderLists(starts, ends, np.fromiter(chain(*distinct.values()), np.intp))


def get_list(lists: TraderLists, trader: int) -> Any:
    """Return the list of one trader, as an array."""
    return lists.members[lists.starts[trader] : lists.ends[trader]]
