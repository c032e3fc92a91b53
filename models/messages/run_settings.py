"""The settings in a frame of runs, as the cautions about outcomes need them."""

from collections.abc import Collection

lazy import pandas as pd

from ...core.frame_types import IntSeries, TextSeries
from ..scenario import Scenario

__all__ = ["number_settings", "read_parameter"]


def read_parameter(runs: pd.DataFrame, scenario_class: type[Scenario], name: str) -> TextSeries:
    """Return a parameter of each run as a string. Without a column, all runs have its default."""
    if name in runs.columns:
        return runs[name].astype(str)
    default = scenario_class.model_fields[name].get_default(call_default_factory=True)
    return pd.Series(str(default), index=runs.index)


def number_settings(runs: pd.DataFrame, scenario_class: type[Scenario], pooled: Collection[str]) -> IntSeries:
    """Return a number for each run, which it shares with the runs that differ only in the `pooled` parameters."""
    fields = scenario_class.model_fields.keys() - set(pooled)
    factors = [name for name in runs.columns if name.partition(".")[0] in fields]
    if not factors:
        return pd.Series(0, index=runs.index)
    return runs[factors].astype(str).groupby(factors, dropna=False).ngroup()
