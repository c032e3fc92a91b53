"""What a reader must know about the runs of a variant: how they ended, and which cautions are new."""

from collections.abc import Iterator

import pandas as pd

from ...core.cautions import Caution, CautionKind
from ...experiments.frames.outcomes import is_cut, is_ok
from ...experiments.result import Result
from ..statistics.endings import mark_ends_without_agreement
from .changes import Variant
from .original import Original

__all__ = ["describe_unusual_endings", "list_new_cautions"]


def describe_unusual_endings(runs: pd.DataFrame, column: str) -> Iterator[str]:
    """Yield a clause for each kind of ending that can distort the means of a result."""
    if failed := (~is_ok(runs)).sum():
        yield f"{failed} of {len(runs)} runs failed, the first with {runs['error'].dropna().iloc[0]}"
    if cut := is_cut(runs).sum():
        yield f"{cut} of {len(runs)} runs hit a limit"
    if without_agreement := mark_ends_without_agreement(runs, column).sum():
        yield f"{without_agreement} of {len(runs)} runs ended without agreement"


def list_new_cautions(original: Original, variant: Variant, result: Result) -> list[str]:
    """Return the cautions of a variant's `result` that the sweep lacks, and all about the changed parameter.

    The model's own alternatives get none, because the user has not chosen them and cannot apply a fix.
    """
    if variant.is_declared:
        return []

    known = set(map(_identify_caution, original.result.cautions))
    cautions: list[str] = []
    for caution in result.cautions:
        is_counted = caution.kind in (CautionKind.FAILED_RUNS, CautionKind.CUT_RUNS)  # among the endings
        is_new = caution.subject == variant.parameter or _identify_caution(caution) not in known
        if is_new and not is_counted and not _calls_other_setting_idle(original, variant, caution):
            cautions.append(caution)
    return cautions


def _calls_other_setting_idle(original: Original, variant: Variant, caution: Caution) -> bool:
    """Return whether a caution says that a parameter that the variant leaves alone has no effect."""
    if caution.kind != CautionKind.IDLE_SETTING:
        return False
    parameter = caution.subject.partition(".")[0]  # a subject can be "rule.f"
    return parameter in original.model.Scenario.model_fields and parameter not in variant.parameter.split(".")


def _identify_caution(caution: Caution) -> tuple[str, str]:
    """Return what stays the same if a caution recurs with other numbers, or in other runs."""
    return caution.kind, caution.subject or caution.topic
