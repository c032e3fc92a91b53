"""Equal replicates: the sign that a setting is deterministic, so that its means need no confidence interval.

One result is not enough evidence, since a rare event can be absent from all replicates by chance. All results of the
runs are therefore compared.
"""

from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...experiments.frames.outcomes import has_lists
from ..runs.setting_columns import find_model_class, list_settings

__all__ = ["mark_equal_replicates"]

Integers = NDArray[np.integer[Any]]

_NOT_RESULTS = ("run", "replicate", "seed", "seconds")  # columns that differ between equal replicates


def mark_equal_replicates(
    runs: pd.DataFrame, groups: Integers, replicates: Integers, group_count: int
) -> NDArray[np.bool_]:
    """Return for each group of runs whether all its replicates have the same results. An empty group gives False.

    `groups` and `replicates` have a number for each run. The replicates are numbered through all groups: first those
    of group 0, then those of group 1, and so on. A replicate can have several runs.

    >>> runs = pd.DataFrame({"price": [4, 6, 7, 7]})
    >>> mark_equal_replicates(runs, groups=np.array([0, 0, 1, 1]), replicates=np.arange(4), group_count=2).tolist()
    [False, True]
    """
    # each group with runs counts as equal until a column shows a difference
    is_group_equal = np.bincount(groups, minlength=group_count) > 0
    rows = np.argsort(replicates, kind="stable")  # the positions of the runs to compare, sorted by replicate
    for name in _list_result_columns(runs):
        is_in_equal_group = is_group_equal[groups[rows]]
        rows = rows[is_in_equal_group]
        if not len(rows):
            break
        differing_groups = _find_differing_groups(runs[name].iloc[rows], groups[rows], replicates[rows])
        is_group_equal[differing_groups] = False
    return is_group_equal


def _list_result_columns(runs: pd.DataFrame) -> list[Any]:
    ignored = {*_NOT_RESULTS, *list_settings(find_model_class(runs), runs.columns)}
    is_float = {name: dtype.kind == "f" for name, dtype in runs.dtypes.items() if name not in ignored}
    # floats first: they differ in almost all random runs, which ends the comparison early
    return sorted(is_float, key=lambda name: not is_float[name])


def _find_differing_groups(values: pd.Series, groups: Integers, replicates: Integers) -> Integers:
    """Return the groups in which a replicate differs from the next one. The runs must be sorted by replicate."""
    hashable = values.map(str) if has_lists(values) else values
    hashes = pd.util.hash_array(hashable.to_numpy())

    # a replicate's fingerprint is the sum of its hashes, which does not depend on the order of its runs
    _, starts = np.unique(replicates, return_index=True)
    fingerprints = np.add.reduceat(hashes, starts)  # sums each slice from one start to the next
    group_of_replicate = groups[starts]

    differs_from_next = fingerprints[:-1] != fingerprints[1:]
    shares_group_with_next = group_of_replicate[:-1] == group_of_replicate[1:]
    return group_of_replicate[np.flatnonzero(differs_from_next & shares_group_with_next)]
