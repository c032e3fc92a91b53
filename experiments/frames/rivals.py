"""The column `rivals` of negotiations. With a capacity and without roles, all parties play `tactic`."""

from collections.abc import Iterable, Mapping
from typing import Any

lazy import pandas as pd

__all__ = ["drop_replaced_runs", "fill_played_rivals", "list_played_levels"]


def fill_played_rivals(runs: pd.DataFrame, replicates: int) -> pd.DataFrame:
    """Return the frame of runs in which `rivals` is the tactic that played, and not a level that was replaced.

    Factors such as `rivals.beta` are empty in these runs.
    """
    factors = [name for name in runs.columns if name.partition(".")[0] == "rivals"]
    if not factors or not {"capacity", "first_role_gain"} <= {*runs.columns}:
        return runs
    points = runs["run"] // replicates  # failed runs have no gains, but belong to a point
    has_no_roles = (runs["status"] == "ok") & runs["first_role_gain"].isna()
    is_replaced = points.isin(points[has_no_roles]) & (runs["capacity"].astype(str) != "None")
    if "tactic" in runs:  # with an attribute, each party has its own tactic
        is_replaced &= ~runs["tactic"].astype(str).str.startswith("attribute(")
    tactics = [name for name in runs.columns if name.partition(".")[0] == "tactic"]
    levels = runs[["run", *tactics]][is_replaced]
    for name in factors:
        runs[name] = runs[name].mask(is_replaced)
    if "rivals" in factors:
        runs.loc[is_replaced, "rivals"] = [*map(_format_played_tactic, levels.to_dict("records"))]
    return runs


def list_played_levels(
    runs: pd.DataFrame, factors: Mapping[str, tuple[Any, ...]]
) -> dict[str, tuple[Any, ...]]:
    """Return the planned and the played levels of each factor whose column can differ from the design."""
    if "rivals" not in factors:
        return {}
    return {"rivals": tuple(dict.fromkeys([*factors["rivals"], *runs["rivals"]]))}


def drop_replaced_runs(runs: pd.DataFrame, factors: Iterable[str]) -> pd.DataFrame:
    """Return the runs without those in which one of the factors belongs to a tactic that did not play."""
    return runs.dropna(subset=[name for name in factors if name.startswith("rivals.")])


def _format_played_tactic(levels: Mapping[Any, Any]) -> str:
    """Return the text of `tactic` with factors such as `tactic.beta`. No object is made, so no user's code runs."""
    tactic = str(levels.get("tactic", "time-dependent"))
    settings = [f"{name.partition('.')[2]}={level}" for name, level in levels.items() if "." in name]
    if not settings:
        return tactic
    return f"{tactic[:-1] + ', ' if tactic.endswith(')') else tactic + '('}{', '.join(settings)})"
