"""The factors of a sweep that change which parties are traitors, and so which parties an honest mean covers."""

import pandas as pd

from ...experiments.frames.gain_changes import list_traitor_factors
from ...models.records import has_traitors, list_entry_names
from .frames import number_groups
from .setting_columns import find_model_class, get_field_name, list_settings

__all__ = ["list_factors_that_move_traitors"]

_REPLICATE = ("seed", "replicate")


def list_factors_that_move_traitors(runs: pd.DataFrame) -> list[str]:
    """Return the factors whose levels make other parties traitors.

    The number and the placement of the traitors always do. A conduct does if it names its parties, or if the placement
    is the worst one for it. A table or a network does if its attributes mark the traitors.

    >>> from accord import sweep
    >>> runs = sweep("negotiation", traitors=[0, 1], conduct=["breach", "bluff"], deadline=[5, 6]).runs
    >>> list_factors_that_move_traitors(runs)
    ['traitors']
    """
    if not has_traitors(runs):
        return []
    of_traitors = list_traitor_factors(list(runs.columns))
    conducts = [name for name in of_traitors if get_field_name(name) == "conduct"]
    moving = [name for name in of_traitors if name not in conducts]
    if "attribute" in list_entry_names(runs, "placement"):
        moving += [name for name in ("parties", "network") if name in runs.columns]
    if conducts and _do_traitors_differ_between(runs, conducts):
        moving += conducts
    return [name for name in moving if number_groups(runs, [name]).any()]


def _do_traitors_differ_between(runs: pd.DataFrame, factors: list[str]) -> bool:
    """Return whether two runs that differ only in these factors have different traitors."""
    settings = list_settings(find_model_class(runs), runs.columns) or _list_leading_columns(runs)
    present = [name for name in (*settings, *_REPLICATE) if name in runs.columns]
    shared = [name for name in present if name not in factors]
    return bool(runs["traitor_nodes"].groupby(number_groups(runs, shared)).nunique().max() > 1)


def _list_leading_columns(runs: pd.DataFrame) -> list[str]:
    """Return the factors of a model whose class is not loaded. They stand before the column `replicate`."""
    if "replicate" not in runs.columns:
        return []
    return [name for name in runs.loc[:, :"replicate"].columns if name != "run"]
