"""The outcomes of a sweep that have a share or a mean: the properties of the runs, and columns with numbers.

An *outcome* is something that a run records, unlike a factor, which the user sets. A *property*, such as agreement, is
an outcome with a verdict, such as "held" or "violated". This module also explains why outcomes can lack intervals: each
setting has only one run (*replicate*), or its replicates are all equal.
"""

from ...experiments.designs.shared_seeds import SEED_COLUMNS, describe_shared_seeds
from ...experiments.frames.outcomes import NO_OUTCOMES, is_property
from ...experiments.result import Result

__all__ = [
    "describe_equal_replicates",
    "describe_single_replicate",
    "has_shared_seeds",
    "list_numeric_outcomes",
    "list_properties",
]

_BOOKKEEPING_COLUMNS = {*NO_OUTCOMES, "seconds"}


def list_properties(result: Result) -> list[str]:
    """Return the names of the properties in the verdicts of the runs."""
    columns = result.columns["runs"]
    # a property has two columns, such as `agreement` and `agreement_step`, but a user's columns can look the same
    candidates = [name for name in columns if f"{name}_step" in columns]
    return [name for name in candidates if is_property(result.runs, name)]


def list_numeric_outcomes(result: Result) -> list[str]:
    """Return the outcomes that are numbers or truth values. The number of steps is the last one."""
    runs = result.runs
    verdict_steps = {f"{name}_step" for name in list_properties(result)}
    excluded = {*_BOOKKEEPING_COLUMNS, *result.factors, *verdict_steps, "steps"}
    stored_outcomes = result.columns["runs"].keys() - excluded
    outcomes = [name for name in runs.columns if name in stored_outcomes]
    numeric = [name for name in outcomes if runs[name].dtype.kind in "biuf"]  # bool, int, unsigned or float
    return [*numeric, "steps"]


def describe_single_replicate(result: Result) -> str:
    """Return a note if each setting has only one run, and otherwise an empty text."""
    # some designs repeat their settings without replicates: in blocks of runs, each with its own random numbers
    block_size = result.design.block
    has_several_blocks = 1 < block_size < len(result.design)
    if result.replicates > 1 or has_several_blocks:
        return ""
    if "model_seed" in result.factors or "listed_seeds" in result.manifest["plan"]:
        instead = " in place of the factor `model_seed`" if "model_seed" in result.factors else ""
        return (
            "Each setting has only one run, so there are no intervals. To get means with intervals, list several "
            f"seeds{instead}, as in `accord.sweep(..., seed=[3, 7])`."
        )
    return (
        "Each setting has only one run, with one random draw, so there are no intervals. To get means with intervals, "
        "use `--replicates 20` (in Python, `replicates=20`)."
    )


def has_shared_seeds(result: Result) -> bool:
    """Return whether replicates share their seed, so that they are not independent."""
    columns = result.runs.filter(SEED_COLUMNS).to_dict("list")
    return bool(describe_shared_seeds(columns, result.replicates))


def describe_equal_replicates(result: Result) -> str:
    """Return a note if independent replicates have the same outcomes at every setting; else an empty text."""
    if has_shared_seeds(result):
        return ""
    runs = result.runs
    if result.replicates < 2 or runs.empty or (runs["status"] != "ok").any():
        return ""

    columns = [*result.factors, *list_properties(result), *list_numeric_outcomes(result)]
    distinct_rows = runs[columns].astype(str).drop_duplicates()
    setting_count = len(result.design)
    has_replicates = len(runs) > setting_count
    replicates_differ = len(distinct_rows) > setting_count
    if not has_replicates or replicates_differ:
        return ""
    return (
        "All replicates have the same outcomes. If nothing in these runs is random, one replicate is enough."
    )
