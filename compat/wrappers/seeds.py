"""Released functions that find shared seeds in a mapping from each run to its `model_seed`."""

from collections.abc import Mapping

from ...core.errors import SettingWarning
from ...core.user_line import warn_at_user_line
from ...experiments.designs import shared_seeds


def describe_shared_seeds(seeds: Mapping[int, int], replicates: int) -> str:
    """Return how many replicates of a setting share a seed; empty if none do."""
    runs = sorted(seeds)
    columns = {"run": runs, "model_seed": [int(seeds[run]) for run in runs]}
    return shared_seeds.describe_shared_seeds(columns, replicates)


def warn_of_shared_seeds(seeds: Mapping[int, int], replicates: int) -> None:
    """Warn once if the replicates of a setting gave Mesa the same seed."""
    if finding := describe_shared_seeds(seeds, replicates):
        warn_at_user_line(
            f"{finding}; give your constructor the parameter rng=None, call super().__init__(rng=rng) and set no "
            "other seed, or vary your own seed with replicates=1",
            SettingWarning,
        )
