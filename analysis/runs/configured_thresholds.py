"""The fault threshold `f` with which each run of a protocol took place, also where the user gave no number."""

from math import nan

import pandas as pd

from ...core.frame_types import IntSeries
from ...models.agreement import AgreementModel
from ...models.messages.scenario import MessageScenario
from .points import rebuild_run_scenario
from .setting_columns import Row, find_design_points, find_model_class, list_settings

__all__ = ["read_configured_thresholds"]


def read_configured_thresholds(runs: pd.DataFrame) -> IntSeries:
    """Return the `f` of each run. It is missing where it depends on a user's protocol that is not loaded.

    >>> runs = pd.DataFrame({"model": "generals", "f": [None, "traitors", 0], "traitors": 1, "nodes": 7})
    >>> read_configured_thresholds(runs.assign(network="complete(n=7)")).tolist()
    [2, 1, 0]
    """
    given = runs["f"] if "f" in runs.columns else pd.Series(nan, index=runs.index)
    thresholds = pd.to_numeric(given, errors="coerce").astype(float)
    is_open = thresholds.isna().to_numpy()
    model = find_model_class(runs)
    if model is not None and is_open.any():
        facts = runs.columns.intersection(["uncovered", *MessageScenario.size_columns])
        points = find_design_points(runs[is_open], [*list_settings(model, runs.columns), *facts])
        by_point = pd.Series([_derive_threshold(model, row) for row in points.rows], dtype=float)
        thresholds[is_open] = by_point.to_numpy()[points.point_of_run]
    return thresholds.astype("Int64")


def _derive_threshold(model: type[AgreementModel], run: Row) -> float:
    scenario, unknown = rebuild_run_scenario(model, run)
    if not isinstance(scenario, MessageScenario) or "f" in unknown:
        return nan
    sizes = [run.get(column) for column in scenario.size_columns]
    nodes, routes = (None if pd.isna(size) else int(size) for size in sizes)
    return nan if nodes is None else scenario.choose_f(nodes, routes)
