"""Stages: the sweeps with which `attack` and `incentives` search strategies, select the best one, and check it.

Each stage has its own random numbers, because the best strategy of a stage was often only lucky.
"""

import sys
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import takewhile
from pathlib import Path
from traceback import walk_stack
from warnings import warn

import numpy as np

from ...agents.conducts.honest import Honest
from ...core.errors import InputError, SettingWarning
from ...core.parameters import name_of
from ...experiments.designs.design import paired
from ...experiments.designs.plan import check_integer, check_seed
from ...experiments.executors.progress import bar
from ...experiments.result import Result
from ...experiments.sweeps import sweep
from .optimiser import Optimiser
from .strategies import Strategies, Strategy

__all__ = ["FINALISTS", "Stages", "check_sizes", "warn_of_settings"]

_TOGETHER = 10  # strategies that are proposed at once, whatever the number of workers
FINALISTS = 3  # strategies of the search, and conducts with default parameters, that compete again
_APART = 1_000_000  # difference between the seeds of the stages, so that searches with seeds 0, 1, 2 ... share no runs
_START = 20.0  # seconds; shorter computations use one process, because others take time to start


@dataclass
class Stages:
    """The sweeps of a search, and the optimiser that proposes their strategies. `record` is that of a sweep."""

    space: Strategies
    seed: int
    folder: Path | None
    workers: int
    time_limit: float | None
    record: Sequence[str] = ()
    _seconds: float = np.inf  # for one run

    def __post_init__(self) -> None:
        self.optimiser = Optimiser(self.space, self.seed)

    def batches(
        self, budget: int, question: str, progress: bool | None
    ) -> Iterator[tuple[str, list[Strategy]]]:
        """Yield the name and the strategies of each sweep of the search. The optimiser must then learn their values."""
        with bar(f"{question} {name_of(self.space.model)}", budget, 0, progress) as show:
            for first in range(0, budget, _TOGETHER):
                size = min(_TOGETHER, budget - first)
                name = f"search/{first + 1:04}-{first + size:04}"
                file = None if self.folder is None else self.folder / f"{name}.json"
                yield name, self.optimiser.propose(size, file)
                show({"ok": first + size})

    def sweep(self, strategies: Sequence[Strategy], name: str, replicates: int, stage: int = 0) -> Result:
        """Simulate strategies, or read their runs from the folder with this name.

        Within a stage, all strategies get the same random numbers.
        """
        factors = {factor: [strategy[factor] for strategy in strategies] for factor in strategies[0]}
        is_short = self._seconds * len(strategies) * replicates < _START
        result = sweep(
            self.space.model,
            paired({**self.space.settings, **factors}),
            replicates=replicates,
            seed=self.seed + stage * _APART,
            out=None if self.folder is None else self.folder / name,
            workers=1 if is_short else self.workers,
            time_limit=self.time_limit,
            record=self.record,
            progress=False,
        )
        runs = result.runs
        self._seconds = float(runs["seconds"].mean())
        if not (runs["status"] == "ok").any():
            raise InputError(f"all {len(runs)} runs failed; the first error is: {runs['error'].iloc[0]}")
        return result


def check_sizes(budget: int, replicates: int, checks: int, seed: int) -> None:
    """Raise InputError if one of these arguments of a search is invalid."""
    check_integer("budget", budget, 1)
    check_integer("replicates", replicates, 1)
    check_integer("checks", checks, 2)
    check_seed(seed)


def warn_of_settings(space: Strategies) -> None:
    """Warn of settings. If the search chooses among conducts, it can pass over those that cannot act."""
    modules = (frame.f_globals.get("__name__", "") for frame, _ in walk_stack(sys._getframe()))
    inside = takewhile(lambda name: name.startswith(("accord.analysis.", "accord.experiments.")), modules)
    level = len(list(inside)) + 1  # of the line that called the search
    first, *others = (space.check(strategy).setting_warnings() for strategy in space.defaults)
    for warning in first:
        if all(str(warning) in map(str, other) for other in others):
            warn(warning, stacklevel=level)
    for sentence in space.check({**space.defaults[0], "conduct": Honest()}).cautions():
        if sentence not in map(str, first):
            warn(f"in the control runs, {sentence}", SettingWarning, stacklevel=level)
