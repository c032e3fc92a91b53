"""Predictions: what a theory expects of each run.

The functions in `accord.analysis.theory` compute the theoretical results. A prediction applies these functions to
the settings of each run. Each prediction belongs to a theory, and applies only to models that declare this theory.
The parameters of a prediction have the names of scenario fields, or of columns in the frame of runs::

    @prediction(Theory.MARKET, otherwise=Forecast())
    def forecast(valuation, institution, trader):
        return Forecast(...)

    forecast.of(result.runs)  # one prediction for each run
"""

from collections.abc import Callable, Collection, Iterable
from functools import update_wrapper
from typing import Any

import numpy as np
from pandas import DataFrame, Series

from ...core.frame_types import AnySeries
from ...core.signatures import read_signature
from ...models.declarations import Theory
from .frames import number_groups, require_rows_and_columns
from .object_texts import merge_object_texts
from .scenarios import add_default_settings
from .setting_columns import find_model_class
from .stored_fields import UNKNOWN, read_field_values

__all__ = ["Prediction", "prediction"]


class Prediction[T]:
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

    def of(self, runs: DataFrame) -> AnySeries:
        """Return the prediction for each run. It is computed once for all runs with the same settings.

        Raises
        ------
        InputError
            If the frame has runs of several models, or lacks a column that the prediction reads. Columns of scenario
            fields and of parameters with a default may be missing. Their defaults are then used.
        """
        model_class = find_model_class(runs)
        if model_class is None or self.theory not in model_class.theory:
            return _build_series([self._otherwise] * len(runs), runs)

        fields = model_class.Scenario.model_fields
        optional = {*fields, *self._defaults}
        required = [name for name in self._parameter_names if name not in optional]
        require_rows_and_columns(runs, required, f"the prediction {self._compute.__name__}")

        # an argument can be spread over several columns: network="ring" and network.n=8 become network="ring(n=8)"
        runs = merge_object_texts(runs, self._parameter_names)
        runs = add_default_settings(runs, self._parameter_names)  # a default can depend on other settings

        # runs with the same arguments form a group, and its first run stands for all
        argument_columns = [name for name in self._parameter_names if name in runs.columns]
        group_of_run = number_groups(runs, argument_columns).to_numpy()
        _, first_rows = np.unique(group_of_run, return_index=True)
        distinct_runs = runs.iloc[first_rows]

        values_by_parameter = [
            self._read_argument(distinct_runs, name, fields) for name in self._parameter_names
        ]
        by_group = [self._predict_run(arguments) for arguments in zip(*values_by_parameter, strict=True)]
        return _build_series([by_group[group] for group in group_of_run], runs)

    def _read_argument(self, runs: DataFrame, name: str, fields: Collection[str]) -> Iterable[Any]:
        """Return one argument for each run: a field of the scenario, or else a column, or else the default."""
        if name in fields:
            return read_field_values(runs, name)
        if name in runs.columns:
            return runs[name]
        return [self._defaults.get(name)] * len(runs)

    def _predict_run(self, arguments: tuple[Any, ...]) -> Any:
        if any(argument is UNKNOWN for argument in arguments):
            return self._otherwise
        return self._compute(*arguments)


def _build_series(predicted: list[Any], runs: DataFrame) -> AnySeries:
    series = Series([None] * len(runs), index=runs.index, dtype=object)
    for position, value in enumerate(predicted):  # one at a time, because pandas would unpack tuples
        series.iat[position] = value
    return series


def prediction[T](theory: Theory, *, otherwise: Any) -> Callable[[Callable[..., T]], Prediction[T]]:
    """Turn the decorated function into a `Prediction`. The parameters are those of `Prediction`."""
    return lambda compute: Prediction(compute, theory, otherwise)
