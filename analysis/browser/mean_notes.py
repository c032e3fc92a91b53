"""The notes that a summary prints below its means. The charts of sweeps show them, too."""

from collections.abc import Collection

import pandas as pd

from ..reports.circumstances import describe_uncovered_runs
from ..runs.traitor_effects import explain_changes
from ..statistics.misleading_means import describe_misleading_means
from ..statistics.missing_values import describe_missing_values

__all__ = ["list_mean_notes"]


def list_mean_notes(runs: pd.DataFrame, name: str, features: Collection[str]) -> list[str]:
    """Return what a reader must know about the means of a result, in runs of a model with these features."""
    notes = [
        explain_changes(runs, [name]),
        *describe_misleading_means(runs, [name]),
        *describe_missing_values(runs, [name]),
        *describe_uncovered_runs(runs, features),
    ]
    return [note.replace("`", "") for note in notes if note]  # a page shows no Markdown
