"""The line with the conduct and the assumptions of a sweep, and its copy for readers who lack the user's class."""

from collections.abc import Sequence
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
import pyarrow as pa

from ...core.errors import escape_control_characters
from ...experiments.folders.layout import Layout
from ...experiments.result import Result
from ..runs.assumptions import read_stored_assumptions, serialise_assumptions
from ..runs.fault_thresholds import describe_fault_threshold
from ..runs.setting_columns import find_model_class
from ..vocabulary.default_limit import write_default_limit_clause
from .assumptions import describe_assumptions, write_assumptions
from .call_settings import describe_call_settings
from .traitor_conducts import describe_conducts, write_conducts

__all__ = ["describe_choices", "find_choices", "read_stored_choices", "serialise_choices"]


def find_choices(result: Result, *, brief: bool = False, shown_conducts: Sequence[str] = ()) -> list[str]:
    """Return the line of a sweep, with the settings of a society's calls and a Mesa model's limit of steps."""
    sentences = [*_find_declared_choices(result, brief, shown_conducts), *describe_call_settings(result)]
    if clause := write_default_limit_clause(result, result.runs):
        sentences.append(f"{clause.capitalize()} (`max_steps`).")
    return [" ".join(sentences)] if sentences else []


def _find_declared_choices(result: Result, brief: bool, shown_conducts: Sequence[str]) -> list[str]:
    """Return the line on the model's parameters. It comes from the folder if the model's class is not loaded."""
    if find_model_class(result.runs) is None:
        return read_stored_choices(result, brief=brief, shown_conducts=shown_conducts)
    return describe_choices(result.runs, brief=brief, shown_conducts=shown_conducts)


def describe_choices(
    runs: pd.DataFrame, *, brief: bool = False, shown_conducts: Sequence[str] = ()
) -> list[str]:
    """Return the line with the conduct of any traitors and the assumptions; empty if there is nothing to state."""
    sentences = [*describe_conducts(runs, shown_conducts), *describe_assumptions(runs, brief=brief)]
    return [" ".join(sentences)] if sentences else []


def serialise_choices(folder: Path, layout: Layout) -> dict[str, list[Any]]:
    """Return the assumptions for a manifest, and any remark on the fault threshold.

    They describe all planned points, so the parts of a sweep agree.
    """
    first_runs = np.arange(0, layout.total, layout.replicates, dtype=np.int64)
    runs = pa.table(layout.settings_of(first_runs)).to_pandas()
    runs = runs.assign(model=layout.model, status="ok", results_folder=str(folder.resolve()))
    model = find_model_class(runs)
    assumptions = serialise_assumptions(runs)
    if model is None or not assumptions:
        return {}
    return {"assumptions": assumptions, "threshold": [describe_fault_threshold(model, runs)]}


def read_stored_choices(result: Result, *, brief: bool, shown_conducts: Sequence[str] = ()) -> list[str]:
    """Return the line on the assumptions that a folder has stored; empty if its manifest has none."""
    assumptions = read_stored_assumptions(result, result.runs)
    sentences = [
        *write_conducts(assumptions, result.runs, shown_conducts),
        *write_assumptions(assumptions, brief=brief),
    ]
    scope = "" if result._find_whole() is result else "In the whole sweep: "
    return [scope + escape_control_characters(" ".join(sentences))] if sentences else []
