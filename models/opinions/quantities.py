"""The quantities of the opinion models: the final error, which follows from the stored mean and disagreement."""

import shlex
from typing import Any

import numpy as np
lazy from pandas import DataFrame

from ...core.columns import Quantity
from ...core.frame_types import FloatSeries

__all__ = ["QUANTITIES"]

_DEFAULT_TOLERANCE = 1e-6  # of the opinion models; runs have the column only if the user has set it


def _compute_final_error(runs: DataFrame) -> FloatSeries:
    """Return the root mean square distance of the final honest opinions from their initial mean."""
    has_means = {"initial_mean", "final_mean"} <= {*runs.columns}  # vectors store only the distance
    shift = runs["final_mean"] - runs["initial_mean"] if has_means else runs["shift"]

    placements = runs["traitor_nodes"]
    counts = {names: _count_names(names) for names in placements.dropna().unique()}
    honest = runs["nodes"].astype(float) - placements.map(counts).astype(float).fillna(0)
    spread = runs["final_disagreement"].astype(float) / honest**0.5

    error: Any = np.hypot(shift.astype(float), spread)
    tolerance = runs["tolerance"].astype(float) if "tolerance" in runs.columns else _DEFAULT_TOLERANCE
    rounded: FloatSeries = error.mask(error <= tolerance, 0.0)
    return rounded


def _count_names(names: str) -> int:
    """Return the number of parties in a list of names. `shlex` is slow, so it reads only the lists with quotes."""
    has_quotes = "'" in names or '"' in names
    return len(shlex.split(names) if has_quotes else names.split())


QUANTITIES = {
    "final_error": Quantity(
        "Distance from the honest mean",
        ("final_disagreement", "nodes", "traitor_nodes", "average"),
        _compute_final_error,
        is_share=False,
        is_distance=True,
        parameters=("tolerance",),
        meaning="root mean square distance of the final honest opinions from their initial mean; it is positive even "
        "if the traitors never lie, because this mean omits their opinions, so compare it with the honest control, "
        '`control={"conduct": "honest"}`',
        mean_title="Distance from the initial honest mean",
        yields_to_reporter=True,
        worse="higher",
        note="The distance is the root mean square over the final honest opinions.",
    ),
}
