"""Completing the frame of runs with the values that follow from the stored columns."""

lazy import pandas as pd

from ..folders.layout import Layout
from ..folders.manifest_keys import Manifest
from ..frames.derived import add_derived_columns, list_derived_quantities
from ..frames.outcomes import fill_idle_runs
from ..frames.proven_zeros import LEDGER_MODEL, note_ledger_code
from ..frames.quantities import UNRESERVED
from ..frames.rivals import fill_played_rivals
from ..migration.derived_columns import restore_derived_columns
from ..storage.manifest import has_means
from ..storage.revisions import get_revision
from ..user_code.loading import find_known_model

__all__ = ["complete_runs_frame", "needs_legacy_witnesses_column"]


def complete_runs_frame(runs: pd.DataFrame, manifest: Manifest, layout: Layout) -> pd.DataFrame:
    """Return the stored frame of runs as users see it."""
    runs = fill_idle_runs(runs, has_means=has_means(manifest))
    runs = fill_played_rivals(runs, layout.replicates)

    model_class = find_known_model(layout.model)
    headlines = manifest["plan"].get("headlines", ()) if model_class is None else model_class.headlines
    reported = UNRESERVED.intersection(layout.columns.get("parties", ()))
    headlines = [name for name in headlines if name not in reported]
    runs = add_derived_columns(runs, list_derived_quantities(layout.columns["runs"], headlines))
    runs = restore_derived_columns(runs, get_revision(manifest))

    if needs_legacy_witnesses_column(layout) and "affected" in runs and "witnesses" not in runs:
        runs["witnesses"] = runs["affected"]
    if layout.model == LEDGER_MODEL:
        note_ledger_code(runs, manifest["identity"]["code"])
    return runs


def needs_legacy_witnesses_column(layout: Layout) -> bool:
    """Return whether the frame of runs repeats `affected` under its released name, which no factor or result needs."""
    columns = layout.columns["runs"]
    return "affected" in columns and "witnesses" not in (*columns, *layout.design.levels)
