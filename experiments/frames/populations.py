"""Populations: the parties behind the means of a run, as far as the hidden columns show them.

No frame says how many buyers lied in a run, whether a society had *observers*, which are agents without a node, or
whether agents joined or left it. The notes on means need these facts.
"""

from collections.abc import Collection, Mapping
from sys import intern

import numpy as np
from numpy.typing import NDArray
lazy import pandas as pd

from ...core.frame_types import BoolSeries, FloatSeries, TextSeries
from ...models.deals.party_gains import (
    GAINS_COLUMN,
    NODE_GAINS_COLUMN,
    count_group_members,
    count_groups,
    read_header,
)
from ...models.records import OBSERVERS_COLUMN, TURNOVER_COLUMN
from ...models.society.class_gains import list_class_gains
from .gain_changes import list_changes
from .honest_means import is_honest_mean
from .outcomes import is_ok
from .regrouping import compute_shifts
lazy from ..result import Result

__all__ = ["Populations", "compute_pair_shifts", "describe_coverage", "has_turnover", "list_gains"]

_GAINS_OMIT_OBSERVERS = "Gains and changes cover only the agents on nodes, and omit those without a node."
_MEANS_INCLUDE_OBSERVERS = (
    "The honest mean of a reporter also covers agents without a node while they are in the model."
)
_CHANGES_COMPARE_FOUNDERS = (
    "A mean gain covers all agents, including those that joined or left, but a change in gain compares only the "
    "agents that both runs of a pair have from the start. Both also depend on how long the agents stay."
)


class Populations:
    """The populations of all runs of a sweep, given the runs' numbers and their hidden columns in the same order.

    The methods take a frame with any selection of these runs.
    """

    _node_gains: Mapping[int, str] = {}  # by run; old pickles lack it
    _runs_with_turnover: Collection[int] = ()

    def __init__(self, numbers: NDArray[np.int64], hidden: pd.DataFrame, replicates: int) -> None:
        self._replicates = replicates
        has_observers = hidden.filter([OBSERVERS_COLUMN]).notna().any(axis=1)
        self._runs_with_observers = numbers[has_observers.to_numpy()]
        has_turnover = hidden.filter([TURNOVER_COLUMN]).notna().any(axis=1)
        self._runs_with_turnover = frozenset(numbers[has_turnover.to_numpy()].tolist())

        texts = hidden.reindex(columns=[GAINS_COLUMN])[GAINS_COLUMN].set_axis(numbers).dropna()
        headers = [intern(read_header(text)) for text in texts.tolist()]  # many runs share one header
        self._header_by_run = pd.Series(headers, index=texts.index, dtype=object)
        if NODE_GAINS_COLUMN in hidden:
            cells = zip(numbers.tolist(), hidden[NODE_GAINS_COLUMN].tolist(), strict=True)
            self._node_gains = {run: text for run, text in cells if isinstance(text, str)}

    def regroup_controls(
        self, runs: pd.DataFrame, treated: NDArray[np.intp], partners: NDArray[np.intp]
    ) -> pd.DataFrame | None:
        """Return the shifts that give each honest control the groups of its partner; None without such controls."""
        if not self._node_gains:
            return None
        headers = dict(zip(self._header_by_run.index.tolist(), self._header_by_run.tolist(), strict=True))
        return compute_shifts(runs, (treated, partners), headers, self._node_gains, self._runs_with_turnover)

    def read_texts(self, runs: pd.DataFrame) -> tuple[TextSeries, TextSeries]:
        """Return the header of each run, and the gains of its nodes if it is an honest control; otherwise NaN."""
        return runs["run"].map(self._header_by_run), runs["run"].map(self._node_gains)

    def mark_turnover(self, runs: pd.DataFrame) -> BoolSeries:
        """Mark the runs in which an agent has joined or left."""
        return runs["run"].isin([*self._runs_with_turnover])

    def describe_coverage(self, runs: pd.DataFrame, names: Collection[str]) -> list[str]:
        """Return sentences on whom some results cover, if a run had observers, or if agents joined or left it."""
        sentences = []
        has_gains = any(name in names for name in list_gains(runs))
        if has_gains and self.mark_turnover(runs).any():
            sentences.append(_CHANGES_COMPARE_FOUNDERS)

        if runs["run"].isin(self._runs_with_observers).any():
            if has_gains:
                sentences.append(_GAINS_OMIT_OBSERVERS)
            if any(is_honest_mean(runs, name) for name in names):
                sentences.append(_MEANS_INCLUDE_OBSERVERS)
        return sentences

    def list_group_sizes(self, runs: pd.DataFrame) -> list[dict[str, int]]:
        """Return the sizes of the groups at the start, once for each composition; empty unless all are known."""
        sizes_by_header = count_groups(set(self._header_by_run))
        headers = runs["run"].map(self._header_by_run).dropna().unique()
        if not all(header in sizes_by_header for header in headers):
            return []
        distinct = dict.fromkeys(frozenset(sizes_by_header[header].items()) for header in headers)
        return [dict(sizes) for sizes in distinct]

    def can_size_vary(self, runs: pd.DataFrame, group: str, *, of_traitors: bool) -> bool:
        """Return whether the replicates of some setting can differ in the number of a group's honest members.

        A group is a role or a class. With `of_traitors`, its traitors are counted instead. If the numbers are unknown,
        they can differ whenever the parties or the traitors do.
        """
        finished = runs.loc[is_ok(runs), ["run", "traitor_nodes"]]
        settings = finished["run"] // self._replicates  # the replicates of a setting have consecutive numbers
        headers = finished["run"].map(self._header_by_run)

        counts = count_group_members(set(self._header_by_run), group)
        side = 1 if of_traitors else 0
        sizes = headers.map({header: pair[side] for header, pair in counts.items()})

        varies = finished.assign(header=headers, size=sizes).groupby(settings).nunique() > 1
        is_unknown = sizes.isna().groupby(settings).any()
        may_vary = is_unknown & (varies["header"] | varies["traitor_nodes"])
        return bool((varies["size"] | may_vary).any())


def describe_coverage(result: Result, names: Collection[str]) -> list[str]:
    """Return the sentences that say which agents some columns of a sweep cover; usually none."""
    populations = result._find_populations()
    return [] if populations is None else populations.describe_coverage(result.runs, names)


def has_turnover(result: Result) -> bool:
    """Return whether an agent has joined or left a society in one of the runs."""
    populations = result._find_populations()
    return populations is not None and bool(populations.mark_turnover(result.runs).any())


def compute_pair_shifts(
    result: Result, treated: NDArray[np.intp], partners: NDArray[np.intp]
) -> dict[str, FloatSeries]:
    """Return by column what must be added to some differences, so that both runs of a pair have the same groups."""
    populations = result._find_populations()
    shifts = None if populations is None else populations.regroup_controls(result.runs, treated, partners)
    return {} if shifts is None else {name: shifts[name] for name in shifts.columns}


def list_gains(runs: pd.DataFrame) -> list[str]:
    """Return the names of the mean gains and of their changes."""
    return ["honest_gain", "traitor_gain", *list_changes(runs), *list_class_gains(runs)]
