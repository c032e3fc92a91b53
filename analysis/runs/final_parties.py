"""The parties at the end of each run. The frame `parties` can also have their initial state."""

import pandas as pd

from ...experiments.result import Result
from ...experiments.storage.manifest import has_means
from ...models.records import Detail
from .frames import select_last_steps
from .reporter_names import find_reporters

__all__ = ["has_trajectories", "select_final_parties"]


def has_trajectories(result: Result) -> bool:
    """Return whether the sweep was asked to record the parties at every step."""
    return Detail.TRAJECTORIES in result.manifest["plan"]["record"]


def select_final_parties(result: Result) -> pd.DataFrame:
    """Return the rows of the last step at which each run recorded its parties. A run without survivors has none."""
    last = select_last_steps(result.parties)
    return last[~last["run"].isin(_list_extinct_runs(result, last))].reset_index(drop=True)


def _list_extinct_runs(result: Result, last: pd.DataFrame) -> list[int]:
    """Return the runs of a Mesa model that had no agents left when it last collected data.

    Their latest rows are those of the initial agents. Unlike a run that collects data only at its start, such a run has
    no final means of the values that these agents reported.
    """
    runs = result.runs.set_index("run")
    of_runs = {name: column for name, column in find_reporters(result).items() if name in runs}
    columns = {name: column for name, column in of_runs.items() if column in last}
    if not columns or not has_means(result.manifest):
        return []

    without_means = runs[runs[[*columns]].isna().all(axis=1)]
    with_values = last.dropna(subset=[*columns.values()], how="all")
    is_early = with_values["step"] < with_values["run"].map(without_means["steps"].astype(float))
    early_runs: list[int] = with_values.loc[is_early, "run"].unique().tolist()
    return early_runs
