"""Predictions: what a theory expects of each run.

The functions in `accord.analysis.theory` compute the theoretical results. A prediction applies these functions to
the settings of each run. Each prediction belongs to a theory, and applies only to models that declare this theory.
The parameters of a prediction have the names of scenario fields, or of columns in the frame of runs::

    @prediction(Theory.MARKET, otherwise=Forecast())
    def forecast(valuation, institution, trader):
        return Forecast(...)

    forecast.of(result.runs)  # one prediction for each run
"""

from collections.abc import Callable
from functools import update_wrapper
from typing import Any, Generic, TypeVar

import numpy as np
from pandas import DataFrame, Series

from ...core.signatures import read_signature
from ...models.declarations import Theory
from .frames import group_numbers, require
from .object_texts import merge_object_texts
from .setting_columns import recorded_model
from .stored_scenarios import UNKNOWN, read_field_values

__all__ = ["Prediction", "prediction"]

T = TypeVar("T")


class Prediction(Generic[T]):
    """A prediction for the runs of all models that declare its theory.

    Runs of other models get the result `otherwise`. So do runs with objects that accord does not know, such as a tactic
    that was defined in a notebook.
    """

    def __init__(self, compute: Callable[..., T], theory: Theory, otherwise: Any) -> None:
        update_wrapper(self, compute)
        self._compute = compute
        self.theory = theory
        self._otherwise = otherwise
        parameters = read_signature(compute).parameters
        self._parameter_names = [*parameters]
        self._defaults = {
            name: parameter.default
            for name, parameter in parameters.items()
            if parameter.default is not parameter.empty
        }

    def __call__(self, *given: Any, **named: Any) -> T:
        """Return the prediction for one run."""
        return self._compute(*given, **named)

    def of(self, runs: DataFrame) -> "Series[Any]":
        """Return the prediction for each run. It is computed once for all runs with the same settings.

        Raises
        ------
        InputError
            If the frame has runs of several models, or lacks a column that the prediction reads. Columns of scenario
            fields and of parameters with a default may be missing. Their defaults are then used.
        """
        kind = recorded_model(runs)
        if kind is None or self.theory not in kind.theory:
            return _build_series([self._otherwise] * len(runs), runs)

        fields = kind.Scenario.model_fields
        optional = {*fields, *self._defaults}
        require(
            runs,
            [name for name in self._parameter_names if name not in optional],
            f"the prediction {self._name}",
        )

        runs = merge_object_texts(runs, self._parameter_names)

        # runs with the same arguments form a case, and its first run stands for all
        cases = group_numbers(
            runs, [name for name in self._parameter_names if name in runs.columns]
        ).to_numpy()
        first = np.unique(cases, return_index=True)[1]
        distinct_runs = runs.iloc[first]

        # an argument is a field of the scenario, or else a column of the runs, or else the parameter's default
        columns = [
            read_field_values(distinct_runs, name)
            if name in fields
            else distinct_runs.get(name, [self._defaults.get(name)] * len(distinct_runs))
            for name in self._parameter_names
        ]

        found = [
            self._otherwise if any(value is UNKNOWN for value in case) else self._compute(*case)
            for case in zip(*columns, strict=True)
        ]
        return _build_series([found[case] for case in cases], runs)

    @property
    def _name(self) -> str:
        return self._compute.__name__


def _build_series(predicted: list[Any], runs: DataFrame) -> "Series[Any]":
    series = Series([None] * len(runs), index=runs.index, dtype=object)
    for place, value in enumerate(predicted):  # one at a time, because pandas would unpack tuples
        series.iat[place] = value
    return series


def prediction(theory: Theory, *, otherwise: Any) -> Callable[[Callable[..., T]], Prediction[T]]:
    """Turn the decorated function into a `Prediction`. The parameters are those of `Prediction`."""
    return lambda compute: Prediction(compute, theory, otherwise)
