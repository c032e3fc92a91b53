"""The frame of runs of a small sweep. Intervals and cautions read its columns, so they are those of a stored sweep.

The rows are in the order in which a page computes them: one run of each point, then a second one, and so on.
"""

from collections.abc import Collection, Mapping, Sequence
from typing import Any

import numpy as np
import pandas as pd
import pyarrow as pa

from ...experiments.folders.layout import Layout
from ...experiments.frames.bounds import declare_shares
from ...experiments.frames.derived import add_derived_columns, list_derived_quantities
from ...experiments.frames.gain_changes import add_gain_changes, find_baselines
from ...experiments.frames.honest_means import append_honest_means
from ...experiments.frames.outcomes import fill_idle_runs
from ...experiments.frames.truth_values import convert_truth_columns
from ...models.agreement import AgreementModel
from ...models.deals.party_gains import GAINS_COLUMN
from .sweep_results import NUMBER_TYPES

__all__ = ["append_traitor_effects", "tabulate_results"]


def tabulate_results(
    model_class: type[AgreementModel], layout: Layout, rows: Sequence[Mapping[str, Any]]
) -> pd.DataFrame:
    """Return the results of the first runs of a sweep, with their settings and the headlines that follow from them."""
    outcomes = model_class.outcomes
    runs = convert_truth_columns(pd.DataFrame(rows))
    runs = runs.astype({name: NUMBER_TYPES.get(column.dtype, "object") for name, column in outcomes.items()})
    runs = runs.assign(seconds=np.nan)  # in a stored frame, this column marks the end of the results
    runs = _append_settings(fill_idle_runs(runs, has_means=True), layout)

    derived = list_derived_quantities(layout.columns["runs"], model_class.headlines)
    headlines = {name: quantity for name, quantity in derived.items() if name in model_class.headlines}
    runs = add_derived_columns(runs, headlines).drop(columns="seconds")
    declare_shares(runs, outcomes)
    return runs


def _append_settings(runs: pd.DataFrame, layout: Layout) -> pd.DataFrame:
    """Return the runs with their model, their numbers and the levels of all factors."""
    replicates, points = np.divmod(np.arange(len(runs)), len(layout.design))
    settings = pa.table(layout.settings_of(points * layout.replicates + replicates)).to_pandas()
    settings["model"] = layout.model
    return runs.assign(**{name: settings[name] for name in settings if name not in runs})


def append_traitor_effects(
    runs: pd.DataFrame, hidden: Sequence[Mapping[str, Any]], varied: Collection[str], model: str
) -> pd.DataFrame:
    """Return the runs with the changes of their gains and their honest means, which follow from `hidden` values."""
    # In a model with deals, each run has the gains of its parties, encoded as one text.
    gain_texts = [values.get(GAINS_COLUMN) for values in hidden]
    if any(gain_texts):
        runs = add_gain_changes(runs, gain_texts, find_baselines(runs, gain_texts, varied, model))
    return append_honest_means(runs, pd.DataFrame(hidden))
