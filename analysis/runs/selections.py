"""Selections of runs: those without traitors, and a few examples of a sweep."""

import pandas as pd

from .frames import require_rows_and_columns, select_finished_runs
from .scenarios import described
from .setting_columns import find_model_class, list_settings
from .sizes import number_networks
from .verdicts import ATTACK_FACTORS

__all__ = ["select_honest_runs", "select_typical_runs"]


def select_honest_runs(runs: pd.DataFrame) -> pd.DataFrame:
    """Return the runs without traitors, and remove repetitions of the same run.

    Without traitors, it does not matter where they sit (`placement`) or how they behave (`conduct`). Rows that differ
    only in these settings or their parameters are therefore repetitions.

    The frame must come from `described`, which adds columns for the settings that were not factors.
    """
    runs = runs[runs["traitors"] == 0]
    model_class = find_model_class(runs)
    if model_class is None or "replicate" not in runs.columns:
        return runs
    effective_settings = list_settings(model_class, runs.columns, but=ATTACK_FACTORS)
    seed_columns = [name for name in ("seed", "replicate") if name in runs.columns]
    return runs.drop_duplicates([*effective_settings, *seed_columns])


def select_typical_runs(runs: pd.DataFrame) -> pd.DataFrame:
    """Return examples of a sweep: the first replicate of the runs with no, the fewest and the most traitors.

    For example, a sweep over 0, 1, 2 and 3 traitors gives the runs with 0, 1 and 3. Each network has its own
    fewest and most traitors.
    """
    require_rows_and_columns(runs, ("replicate",), "picking examples")
    runs = described(select_finished_runs(runs))
    first_replicate: int = runs["replicate"].min()
    runs = runs[runs["replicate"] == first_replicate]
    if "traitors" not in runs.columns:
        return runs
    counts = runs["traitors"].astype(float)
    positive_counts = counts.where(counts > 0).groupby(number_networks(runs))
    is_extreme = (counts == positive_counts.transform("min")) | (counts == positive_counts.transform("max"))
    return runs[(counts == 0) | is_extreme]
