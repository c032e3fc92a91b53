"""Expected cautions: those that follow from the design of a study, such as cut runs in a study of stalling.

A study declares their kinds, each with a reason, and its results folder records them. Only the report and
`result.cautions` show such cautions.
"""

from collections.abc import Mapping
from typing import Final

from ..core.cautions import Caution, CautionKind
from ..core.errors import quote_value
lazy from .result import Result

__all__ = [
    "EXPECTED_CAUTIONS_KEY",
    "check_expected_cautions",
    "list_unexpected_cautions",
    "read_expected_cautions",
]

EXPECTED_CAUTIONS_KEY: Final = "study_expected_cautions"

# The other kinds, such as failed runs or an idle setting, are faults that the author should repair.
_KINDS_OF_DESIGN = (
    CautionKind.CUT_RUNS,
    CautionKind.DECISIVE_SETTING,
    CautionKind.MILD_CONDUCT,
    CautionKind.NO_TRAITORS,
    CautionKind.UNFAIR_COMPARISON,
    CautionKind.UNTESTED_VALIDITY,
)


def check_expected_cautions(reasons: dict[str, str]) -> dict[str, str]:
    """Return the reasons by kind. Raise ValueError if a study cannot expect a kind, or gives no reason for it."""
    for kind, reason in reasons.items():
        if kind not in _KINDS_OF_DESIGN:
            raise ValueError(
                f"a study cannot expect the kind {quote_value(kind)}; use one of {', '.join(_KINDS_OF_DESIGN)}"
            )
        if not reason.strip():
            raise ValueError(f"{kind} has no reason; say in a sentence why the study expects it")
    return reasons


def read_expected_cautions(result: Result) -> Mapping[str, str]:
    """Return the reason for each kind of caution that the study of a result expects. A plain sweep expects none."""
    reasons = result.manifest.get(EXPECTED_CAUTIONS_KEY) or {}
    return {kind: reasons[kind] for kind in _KINDS_OF_DESIGN if kind in reasons}


def list_unexpected_cautions(result: Result, *, saves_memory: bool = False) -> list[Caution]:
    """Return the cautions that are shown unasked. With `saves_memory`, the outcomes of the runs are not examined."""
    expected = read_expected_cautions(result)
    cautions = result._list_cautions(saves_memory=saves_memory)
    return [caution for caution in cautions if caution.kind not in expected]
