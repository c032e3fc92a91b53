"""The harm of a run, by which the placement `worst` ranks its candidates."""

from collections.abc import Sequence
from typing import NamedTuple

from ...agents.opinions.rules import Rule
from ..verdict import Judgement, Status

__all__ = ["Harm", "measure_harm"]


class Harm(NamedTuple):
    """The number of violated properties, the final range of the honest opinions, and the shift of their mean."""

    violations: int
    final_range: float
    shift: float


def measure_harm(rule: Rule, judgements: Sequence[Judgement], final_range: float, shift: float) -> Harm:
    """Return the harm of a run, given its judgements on `judge.PROPERTIES`.

    One constant lie makes linear averaging agree wherever the traitor sits. The remaining range then only shows when
    the run stopped, so the shift decides.
    """
    statuses = [judgement.status for judgement in judgements]
    violations = statuses.count(Status.VIOLATED)
    agreement, *_ = statuses
    if rule.is_linear and agreement is Status.HELD:
        return Harm(violations, 0.0, abs(shift))
    return Harm(violations, final_range, 0.0)
