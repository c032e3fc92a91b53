"""The warnings of a sweep about what happened in its runs."""

from collections import Counter
from collections.abc import Mapping
from warnings import warn

from ...agents.party.lies import NO_LIE
from ...core.errors import NoEffectWarning, SettingWarning, shortened
from .design import Design

__all__ = ["warn_of_runs"]


def warn_of_runs(cautions: Mapping[int, tuple[str, ...]], design: Design, replicates: int) -> None:
    """Issue each caution of some runs once. A lack of lies counts only if all runs of a setting have it."""
    for sentence in sorted(
        {sentence for sentences in cautions.values() for sentence in sentences} - {NO_LIE}
    ):
        warn(sentence, SettingWarning, stacklevel=2)
    counts = Counter(run // replicates for run, sentences in cautions.items() if NO_LIE in sentences)
    idle = sorted(point for point, count in counts.items() if count == replicates)
    if idle and design.control and "conduct" in design.control:
        idle = [point for point, control in zip(idle, design.controls(idle), strict=True) if point != control]
    if idle:
        setting = ", ".join(f"{factor}={shortened(level)}" for factor, level in design.point(idle[0]).items())
        others = f" (the first of {len(idle)} such settings)" if len(idle) > 1 else ""
        warn(f"with {setting}{others}, {NO_LIE}", NoEffectWarning, stacklevel=2)
