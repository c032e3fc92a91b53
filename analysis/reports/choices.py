"""The line with the conduct and the assumptions of a sweep, and its copy for readers who lack the user's class."""

from pathlib import Path

import numpy as np
import pandas as pd
import pyarrow as pa

from ...core.errors import escape_control_characters
from ...experiments.folders.layout import Layout
from ...experiments.folders.manifest import read_manifest_and_layout
from ...experiments.folders.manifest_keys import Manifest
from ...experiments.result import Result
from ..runs.setting_columns import find_model_class
from .assumptions import describe_assumptions, state_assumptions_for_paper
from .traitor_conducts import describe_conducts

__all__ = [
    "describe_choices",
    "find_choices",
    "find_paper_choices",
    "read_stored_choices",
    "serialise_choices",
]


def find_choices(result: Result, *, brief: bool = False) -> list[str]:
    """Return the line of a sweep. It comes from the folder if the model's class is not loaded."""
    if find_model_class(result.runs) is None:
        return read_stored_choices(result, brief=brief)
    return describe_choices(result.runs, brief=brief)


def describe_choices(runs: pd.DataFrame, *, brief: bool = False) -> list[str]:
    """Return the line with the conduct of any traitors and the assumptions; empty if there is nothing to state."""
    sentences = [*describe_conducts(runs, offers_attacks=brief), *describe_assumptions(runs, brief=brief)]
    return [" ".join(sentences)] if sentences else []


def find_paper_choices(result: Result) -> list[str]:
    """Return the line of a sweep without what a paper does not need: neutral values, and remarks on defaults."""
    if find_model_class(result.runs) is not None:
        return _describe_paper_choices(result.runs, result.manifest)
    is_stored = "paper" in result.manifest.get("choices", {})  # earlier versions lack this form
    return _read_stored_form(result, "paper" if is_stored else "brief")


def _describe_paper_choices(runs: pd.DataFrame, manifest: Manifest) -> list[str]:
    sentences = [*describe_conducts(runs, marks_defaults=False), *state_assumptions_for_paper(runs, manifest)]
    return [" ".join(sentences)] if sentences else []


def serialise_choices(folder: Path, layout: Layout) -> dict[str, list[str]]:
    """Return all forms of the line for a manifest. They describe all planned points, so the parts of a sweep agree."""
    first_runs = np.arange(0, layout.total, layout.replicates, dtype=np.int64)
    runs = pa.table(layout.settings_of(first_runs)).to_pandas()
    runs = runs.assign(model=layout.model, status="ok", results_folder=str(folder.resolve()))
    full = describe_choices(runs)
    if not full:
        return {}
    manifest, _ = read_manifest_and_layout(folder)
    return {
        "full": full,
        "brief": describe_choices(runs, brief=True),
        "paper": _describe_paper_choices(runs, manifest),
    }


def read_stored_choices(result: Result, *, brief: bool) -> list[str]:
    """Return the line that a folder has stored; empty for a folder of an earlier version."""
    return _read_stored_form(result, "brief" if brief else "full")


def _read_stored_form(result: Result, form: str) -> list[str]:
    lines = result.manifest.get("choices", {}).get(form, ())
    scope = "" if result._find_whole() is result else "In the whole sweep: "
    return [scope + escape_control_characters(str(line)) for line in lines]
