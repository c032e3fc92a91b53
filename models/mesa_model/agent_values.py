"""The values of agent reporters at some times, with one row for each time and agent."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import chain, repeat
from operator import itemgetter
from typing import Any

import numpy as np
from numpy.typing import NDArray

from .dict_columns import split_dicts
from .source_data import FIRST_VALUE_POSITION, ID_POSITION, AgentGroup
from .values import values_to_column

__all__ = ["AgentValues", "gather_agent_values"]

_NUMERIC_KINDS = "biuf"  # numpy's codes for booleans, integers, unsigned integers and floats

type _Rows = Sequence[Sequence[Any]]


@dataclass
class AgentValues:
    """The step, the `unique_id` and the values of each row.

    `counters` has the values and the columns of each reporter that returns a `Counter`.
    """

    steps: list[int] = field(default_factory=list)
    agent_ids: list[Any] = field(default_factory=list)
    values: dict[str, list[Any]] = field(default_factory=dict)
    counters: dict[str, tuple[Sequence[Any], list[str]]] = field(default_factory=dict)

    def compute_means(self, without: Collection[int]) -> dict[str, float]:
        """Return the mean of each column with numbers, without the agents with the given `unique_id`."""
        is_counted = self._mark_counted_rows(without)
        means = {}
        for name, values in self.values.items():
            column = values_to_column(values)
            if column.dtype.kind in _NUMERIC_KINDS:
                numbers = column[is_counted].astype(np.float64)
                is_missing = np.isnan(numbers)
                with np.errstate(all="ignore"):
                    means[name] = float(np.where(is_missing, 0.0, numbers).sum() / np.sum(~is_missing))
        return means

    def compute_curve(self, name: str, without: Collection[int], length: int) -> NDArray[np.float64]:
        """Return the mean of a column at each step below `length`. Values that are not numbers count as missing."""
        if name not in self.values:
            return np.full(length, np.nan)
        numbers = _convert_to_numbers(self.values[name])
        is_counted = self._mark_counted_rows(without) & ~np.isnan(numbers)
        steps = np.array(self.steps, dtype=np.intp)[is_counted]
        with np.errstate(all="ignore"):
            return np.bincount(steps, numbers[is_counted], length) / np.bincount(steps, minlength=length)

    def _mark_counted_rows(self, without: Collection[int]) -> NDArray[np.bool_]:
        if not without:
            return np.ones(len(self.agent_ids), dtype=bool)
        return ~np.isin(self.agent_ids, [*without])

    def _add_rows(self, step: int, groups: Sequence[tuple[Sequence[str], _Rows]]) -> None:
        """Add the rows of one step. Each group has its reporters, and its rows."""
        ids_of_groups = [[*map(itemgetter(ID_POSITION), rows)] for _, rows in groups]
        agent_ids = [*dict.fromkeys(chain.from_iterable(ids_of_groups))]
        self.steps += repeat(step, len(agent_ids))
        self.agent_ids += agent_ids
        for name, column in self.values.items():
            parts = [
                (ids, map(itemgetter(FIRST_VALUE_POSITION + reporters.index(name)), rows))
                for ids, (reporters, rows) in zip(ids_of_groups, groups, strict=True)
                if name in reporters
            ]
            column += _order_values(agent_ids, parts)

    def _split_dicts(self, taken: Collection[str]) -> None:
        values_by_column: dict[str, list[Any]] = {}
        for name, values in self.values.items():
            split = split_dicts(name, values, {*taken, *values_by_column})
            values_by_column |= {name: values} if split is None else split.values
            if split is not None and split.is_counter:
                self.counters[name] = values, [*split.values]
        self.values = values_by_column


def gather_agent_values(
    selections: Sequence[tuple[AgentGroup, Mapping[int, float]]],
    taken: Collection[str],
    only: str | None = None,
) -> AgentValues:
    """Return the values of some groups. Each comes with the steps that are wanted, and with the time for each of them.

    An agent has one row in a step. If it is in several groups with the same reporter, the last group counts. With
    `only`, no other reporter is read.
    """
    groups_by_step: dict[int, list[tuple[Sequence[str], _Rows]]] = {}
    for group, time_of_step in selections:
        for step, time in time_of_step.items():
            rows = group.rows_by_time.get(time)
            if rows is not None:
                groups_by_step.setdefault(step, []).append((group.reporters, rows))

    reporters = [name for group, _ in selections for name in group.reporters]
    names = reporters if only is None else [only]
    gathered = AgentValues(values={name: [] for name in names})
    for step in sorted(groups_by_step):
        gathered._add_rows(step, groups_by_step[step])
    gathered._split_dicts(taken)
    return gathered


def _order_values(agent_ids: list[Any], parts: Sequence[tuple[list[Any], Iterable[Any]]]) -> Iterable[Any]:
    """Return a value for each of the agents, or None. Each part has some agents and their values."""
    if len(parts) == 1 and parts[0][0] == agent_ids:
        return parts[0][1]
    value_of_agent: dict[Any, Any] = {}
    for ids, values in parts:
        value_of_agent.update(zip(ids, values, strict=True))
    return map(value_of_agent.get, agent_ids)


def _convert_to_numbers(values: Sequence[Any]) -> NDArray[np.float64]:
    """Return reported values as floats, with NaN for those that are not numbers."""
    column = values_to_column(values)
    if column.dtype.kind not in _NUMERIC_KINDS:
        column = np.array([value if isinstance(value, int | float) else np.nan for value in column])
    return column.astype(np.float64)
