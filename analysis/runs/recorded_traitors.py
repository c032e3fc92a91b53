"""Find the nodes of the traitors that a run has recorded.

The column `traitor_nodes` has their names. If several nodes share a name, only the frame of parties tells them apart.
"""

import shlex
from collections import Counter
from collections.abc import Hashable, Sequence
from functools import cached_property
from itertools import compress

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...core.errors import SettingWarning, quote_value
from ...core.user_line import warn_at_user_line
from ...experiments.result import Result
from ...models.records import Detail
from .frames import select_last_steps

__all__ = ["RecordedTraitors", "has_recorded_parties"]


def has_recorded_parties(result: Result) -> bool:
    """Return whether a sweep has recorded the values that its parties had at the last step."""
    return not {Detail.PARTIES, Detail.TRAJECTORIES}.isdisjoint(result.manifest["identity"]["record"])


class RecordedTraitors:
    """The traitors of the runs of a result. It warns only once if it cannot tell them from their namesakes."""

    def __init__(self, result: Result) -> None:
        self._result = result
        # the first versions recorded node ids even if the nodes had names
        self._records_names = "names" in result.columns["runs"]["traitor_nodes"].meaning
        self._has_warned = False

    def mark_nodes(self, run: int, cell: str, labels: Sequence[str]) -> NDArray[np.bool_]:
        """Return whether each node is a traitor. The `cell` of `traitor_nodes` can also list clients without a node."""
        listed = Counter(shlex.split(cell))
        nodes = np.arange(len(labels))
        are_names = self._records_names and listed.keys() <= set(labels)
        if not are_names and all(word.isdecimal() for word in listed):
            return np.isin(nodes, [int(word) for word in listed])

        has_listed_name = np.array([label in listed for label in labels])
        marked_names = Counter(label for label in labels if label in listed)
        honest_namesakes = marked_names - listed
        if not honest_namesakes:
            return has_listed_name

        has_role = np.isin(nodes, self._parties_by_run.get(run, []))
        names_with_role = Counter(compress(labels, has_role))
        if names_with_role == marked_names & listed:
            return has_role
        self._warn_of_namesakes(next(iter(honest_namesakes)))
        return has_listed_name

    @cached_property
    def _parties_by_run(self) -> dict[Hashable, list[int]]:
        """The positions of the parties that the frame of parties marks as traitors at the last step."""
        if not has_recorded_parties(self._result):
            return {}
        last = select_last_steps(self._result.parties)
        marks = last.reindex(columns=["traitor", "role"])  # a model has one of these columns
        traitors = last[marks["traitor"].isin([True]) | marks["role"].isin(["traitor"])]
        parties: pd.Series = traitors.groupby("run")["party"].agg(list)
        return parties.to_dict()

    def _warn_of_namesakes(self, name: str) -> None:
        if self._has_warned:
            return
        self._has_warned = True
        fix = "give each node its own name"
        if not has_recorded_parties(self._result):
            fix += ', or sweep with record=["parties"]'
        warn_at_user_line(
            f"several nodes have the name {quote_value(name)}, and the table 'nodes' marks them all as traitors, "
            f"although some are honest; {fix}",
            SettingWarning,
        )
