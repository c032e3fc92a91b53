"""Released functions that choose between gains and their changes."""

from collections.abc import Callable, Collection, Mapping, Sequence
from typing import Any

import pandas as pd

from ...analysis.runs.frames import number_groups
from ...experiments.frames.gain_changes import list_changes, list_traitor_factors
from ...experiments.result import Result


def has_stopped_baselines_early(result: Result) -> bool:
    """Return whether `until` gave some setting more replicates than its runs without traitors.

    The changes then rest on the first few replicates only, whereas the gains have the precision that was asked for.
    """
    if "until" not in result.manifest or not list_changes(result.runs):
        return False
    runs = result._find_whole().runs  # a selection need not contain its baselines
    traitor_factors = list_traitor_factors(result.factors)
    shared_factors = [factor for factor in result.factors if factor not in traitor_factors]
    keys = number_groups(runs, [*shared_factors, "seed", "replicate"])

    may_be_baseline = runs["traitor_nodes"].fillna("") == ""  # a failed run does not name its traitors
    runs_without_baseline = runs.loc[~keys.isin(keys[may_be_baseline]), "run"]
    return bool(runs_without_baseline.isin(result.runs["run"]).any())


def replace_gains(
    today: Callable[..., list[str]],
    names: Sequence[str],
    runs: pd.DataFrame,
    factors: Collection[str],
    against: Mapping[str, Any] | None = None,
) -> list[str]:
    """Call `replace_gains_by_changes` without the factors."""
    return today(names, runs, against)


def prefer_effects(
    today: Callable[..., list[str]], results: list[str], runs: pd.DataFrame, factors: Collection[str]
) -> list[str]:
    """Call `prefer_traitor_effects` without the factors."""
    return today(results, runs)
