"""Own statistics: numbers that a function of the user computes for each run."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from typing import Any, Self

import numpy as np
import pandas as pd

from ....core.errors import InputError, quote_value
from ....core.frame_types import AnyIndex
from ....experiments.result import Result
from ....experiments.sweeps import sweep
from ....models.agreement import AgreementModel
from ....models.catalogue.market import Market
from ....models.mesa_model import MesaModel
from ....models.records import Detail
from .settings import settings_of

__all__ = ["OwnStatistics"]


@dataclass(frozen=True)
class OwnStatistics:
    """A function of the user, the details of the runs that it gets, and the names of its statistics."""

    function: Callable[[Result], pd.DataFrame]
    record: tuple[str, ...]
    names: tuple[str, ...] = ()

    @classmethod
    def of(
        cls,
        model: type[AgreementModel],
        parameters: Mapping[str, Any],
        function: Callable[[Result], pd.DataFrame],
    ) -> Self:
        """Return the statistics of a function. Two runs in the middle of the ranges show their names.

        Raises InputError if `function` is no function, or does not return numbers for each run.
        """
        if not callable(function):
            raise InputError(
                f"statistics={quote_value(function)} must be a function that returns a DataFrame for a result",
                "to choose among the columns of the data, use `columns` or `ignore`",
            )

        # The runs record their steps, their parties, and the further frames that this model has, such as deals.
        frames = [Detail.TABLES] if issubclass(model, MesaModel) else model.frame_outcomes
        details = [detail for detail in Detail if detail in (Detail.STEPS, Detail.PARTIES, *frames)]
        statistics = cls(function, tuple(map(str, details)))
        trial = _run_trial(model, parameters, statistics.record)

        statistics = replace(statistics, names=tuple(statistics.values(trial).columns))
        # A market has many offers, so they are recorded only if the user's function has read them. A result keeps
        # each frame that was read as an attribute, which `vars` shows.
        if issubclass(model, Market) and "offers" not in vars(trial):
            without_offers = tuple(name for name in statistics.record if name != Detail.OFFERS)
            return replace(statistics, record=without_offers)
        return statistics

    def values(self, result: Result) -> pd.DataFrame:
        """Return the statistics of each run. They are NaN if the run failed, or if the function leaves it out."""
        table = self.function(result)
        runs = result.runs.set_index("run")
        if not _has_numbers_of_runs(table, runs.index):
            raise InputError(
                "`statistics` must return a DataFrame of numbers whose index has the numbers of the runs, such as "
                "result.steps.groupby('run')[['disagreement']].mean()"
            )

        values = table.astype(float).rename(columns=str).reindex(runs.index)
        values.loc[runs["status"] != "ok"] = np.nan
        return values.reindex(columns=list(self.names)) if self.names else values


def _run_trial(model: type[AgreementModel], parameters: Mapping[str, Any], record: tuple[str, ...]) -> Result:
    """Return two runs in which each free parameter is in the middle of its range."""
    try:
        (setting,) = settings_of(model, parameters, against=(), condition={})
        middle = np.full((1, len(setting.free)), 0.5)  # 0 and 1 stand for the ends of a range
        design = setting.design(model, middle, conditions=[{}])
        return sweep(model, design, replicates=2, record=record, progress=False)
    except InputError as error:
        # The parameters may be valid only with a condition from the data, such as the rule. But the data cannot be
        # read before the names of the statistics are known, so the trial uses the default parameters instead.
        try:
            return sweep(model, replicates=2, record=record, progress=False)
        except InputError:
            raise error from None


def _has_numbers_of_runs(table: object, runs: AnyIndex) -> bool:
    """Return whether a function has returned a table of numbers, with at most one row for each of these runs."""
    if not isinstance(table, pd.DataFrame) or not len(table.columns):
        return False
    is_by_run = table.index.is_unique and bool(table.index.isin(runs).all())
    return is_by_run and all(pd.api.types.is_numeric_dtype(dtype) for dtype in table.dtypes)
