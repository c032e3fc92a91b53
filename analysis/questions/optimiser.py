"""Optimiser: proposes strategies of traitors, and learns from the damage that they do.

It is the tree-structured Parzen estimator of Optuna [1]_.

References
----------
.. [1] T. Akiba, S. Sano, T. Yanase, T. Ohta, M. Koyama, "Optuna: a next-generation hyperparameter optimization
       framework", KDD 2019, 2623-2631, doi:10.1145/3292500.3330701.
"""

import json
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import numpy as np

from ...core.errors import InputError, optional
from ...experiments.folders.questions import read_search_file
from ...experiments.folders.writing import write_file_atomically
from .strategies import Strategies, Strategy

__all__ = ["Optimiser"]

_REFUSED = 1_000  # largest number of proposals in a row that the model refuses


class Optimiser:
    """Proposes groups of strategies. A proposal depends only on the seed and on the results of earlier groups.

    Parameters
    ----------
    space
        All strategies.
    seed
        A non-negative integer.

    Raises
    ------
    InputError
        If Optuna is not installed.
    """

    def __init__(self, space: Strategies, seed: int) -> None:
        with optional("optuna", "a search for strategies needs Optuna", "search"):
            import optuna
        self._optuna = optuna
        self._space = space
        self._seed = seed
        self._trials: list[Any] = []
        self._proposed = 0
        with self._quiet():
            self._study = optuna.create_study(direction="maximize")

    def propose(self, size: int, file: Path | None = None) -> list[Strategy]:
        """Return the next strategies. The first ones are those of `Strategies.starts`.

        Parameters
        ----------
        size
            Number of strategies.
        file
            File for the proposals. If it exists, the strategies in this file are proposed again. A search can therefore
            continue with another version of Optuna, which might make other proposals.
        """
        names = list(self._space.candidates)
        # each group has its own random numbers, so that a search can continue after any group
        seed = np.random.SeedSequence([self._seed, self._proposed]).generate_state(1)[0]
        self._study.sampler = self._optuna.samplers.TPESampler(
            n_startup_trials=max(10, 2 * len(names)), seed=int(seed)
        )

        planned = self._space.starts[self._proposed : self._proposed + size]
        if file is not None and file.exists():
            # an option that an earlier version did not search keeps its default
            keys = [key for start in self._space.starts for key in start]
            unset = {key: False for key in keys if key.endswith(" is set")}
            planned = [unset | stored for stored in read_search_file(file)]

        tried: list[Any] = []
        with self._quiet():
            for parameters in planned:
                self._study.enqueue_trial(parameters)
            self._trials, strategies = map(list, zip(*(self._valid(tried) for _ in range(size)), strict=True))
        self._proposed += size
        if file is not None:
            content = json.dumps([trial.params for trial in tried]).encode()
            file.parent.mkdir(parents=True, exist_ok=True)
            write_file_atomically(file, lambda draft: draft.write(content))
        return strategies

    def learn(self, damage: Iterable[float]) -> None:
        """Learn the damage that each of the strategies proposed last has done. NaN means that it is unknown."""
        with self._quiet():
            for trial, value in zip(self._trials, damage, strict=True):
                self._tell(trial, value)

    def _valid(self, tried: list[Any]) -> tuple[Any, Strategy]:
        """Return the next trial with a strategy that the model accepts. Add all trials until then to `tried`."""
        for _ in range(_REFUSED):
            trial = self._study.ask()
            tried.append(trial)
            try:
                strategy = self._space.suggest(trial)
                self._space.check(strategy)
            except InputError as error:  # some combinations of parameters are invalid
                refused = error
                self._tell(trial, np.nan)
            else:
                return trial, strategy
        raise refused

    def _tell(self, trial: Any, damage: float) -> None:
        if np.isnan(damage):
            # a failed trial would teach the optimiser nothing, so that it could make the same proposal forever
            self._study.tell(trial, state=self._optuna.trial.TrialState.PRUNED)
        else:
            self._study.tell(trial, damage)

    @contextmanager
    def _quiet(self) -> Iterator[None]:
        """Silence Optuna's reports on single trials."""
        before = self._optuna.logging.get_verbosity()
        self._optuna.logging.set_verbosity(self._optuna.logging.ERROR)
        try:
            yield
        finally:
            self._optuna.logging.set_verbosity(before)
