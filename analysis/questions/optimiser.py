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
from ...core.whole_files import write_file_atomically
from ...experiments.folders.questions import read_search_file
from .strategies import Strategies, Strategy

__all__ = ["Optimiser"]

_MAX_REFUSALS = 1_000  # largest number of proposals in a row that the model refuses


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
        # the trials of the latest proposals, whose results `learn` will get
        self._pending_trials: list[Any] = []
        self._proposal_count = 0
        with self._silence_optuna():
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
        conduct_count = len(self._space.candidates)
        # each group has its own random numbers, so that a search can continue after any group
        seed = np.random.SeedSequence([self._seed, self._proposal_count]).generate_state(1)[0]
        # the sampler proposes at random until it has this many results
        random_trial_count = max(10, 2 * conduct_count)
        self._study.sampler = self._optuna.samplers.TPESampler(
            n_startup_trials=random_trial_count, seed=int(seed)
        )

        planned = self._space.starts[self._proposal_count : self._proposal_count + size]
        if file is not None and file.exists():
            planned = read_search_file(file)

        all_trials: list[Any] = []  # includes the trials whose strategies the model refuses
        with self._silence_optuna():
            for parameters in planned:
                self._study.enqueue_trial(parameters)
            proposals = [self._ask_until_accepted(all_trials) for _ in range(size)]
        self._pending_trials = [trial for trial, _ in proposals]
        self._proposal_count += size
        if file is not None:
            content = json.dumps([trial.params for trial in all_trials]).encode()
            file.parent.mkdir(parents=True, exist_ok=True)
            write_file_atomically(file, lambda draft: draft.write(content))
        return [strategy for _, strategy in proposals]

    def learn(self, damage: Iterable[float]) -> None:
        """Learn the damage that each of the strategies proposed last has done. NaN means that it is unknown."""
        with self._silence_optuna():
            for trial, value in zip(self._pending_trials, damage, strict=True):
                self._report_damage(trial, value)

    def _ask_until_accepted(self, all_trials: list[Any]) -> tuple[Any, Strategy]:
        """Return the next trial with a strategy that the model accepts. Append each new trial to `all_trials`."""
        for _ in range(_MAX_REFUSALS):
            trial = self._study.ask()
            all_trials.append(trial)
            try:
                strategy = self._space.suggest(trial)
                self._space.check(strategy)
            except InputError as error:  # some combinations of parameters are invalid
                last_refusal = error
                self._report_damage(trial, np.nan)
            else:
                return trial, strategy
        raise last_refusal

    def _report_damage(self, trial: Any, damage: float) -> None:
        if np.isnan(damage):
            # The trial is marked as pruned. Optuna ignores failed trials, so it could make the same proposal forever.
            self._study.tell(trial, state=self._optuna.trial.TrialState.PRUNED)
        else:
            self._study.tell(trial, damage)

    @contextmanager
    def _silence_optuna(self) -> Iterator[None]:
        """Silence Optuna's reports on single trials."""
        verbosity = self._optuna.logging.get_verbosity()
        self._optuna.logging.set_verbosity(self._optuna.logging.ERROR)
        try:
            yield
        finally:
            self._optuna.logging.set_verbosity(verbosity)
