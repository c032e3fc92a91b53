"""The warnings of a sweep about what happened in its runs."""

from collections import Counter, defaultdict
from collections.abc import Mapping
from logging import getLogger

from ...agents.party.lies import NO_LIE
from ...core.errors import NoEffectWarning, SettingWarning, shorten_text
from ...core.notes import Note
from ...core.user_line import warn_at_user_line
from .design import Design

__all__ = ["issue_run_cautions", "list_run_cautions"]


def issue_run_cautions(cautions: Mapping[int, tuple[str, ...]], design: Design, replicates: int) -> None:
    """Log the notes of some runs, and issue their warnings."""
    for caution in list_run_cautions(cautions, design, replicates):
        if isinstance(caution, str):
            getLogger(__name__).warning(caution)
        else:
            warn_at_user_line(caution)


def list_run_cautions(
    cautions: Mapping[int, tuple[str, ...]], design: Design, replicates: int
) -> list[str | SettingWarning]:
    """Return each caution of some runs once. A lack of lies counts only if all runs of a setting have it."""
    runs_by_sentence: defaultdict[str, set[int]] = defaultdict(set)
    for run, sentences in cautions.items():
        for sentence in sentences:
            runs_by_sentence[sentence].add(run)
    without_lies = runs_by_sentence.pop(NO_LIE, set())

    found: list[str | SettingWarning] = []
    for sentence, runs in sorted(runs_by_sentence.items()):
        message = sentence + _describe_runs(runs, design, replicates)
        found.append(message if isinstance(sentence, Note) else SettingWarning(message))

    counts = Counter(run // replicates for run in without_lies)
    idle = sorted(point for point, count in counts.items() if count == replicates)
    if idle and design.control and "conduct" in design.control:
        idle = [
            point
            for point, control in zip(idle, design.find_control_points(idle), strict=True)
            if point != control
        ]
    if idle:
        setting = ", ".join(
            f"{factor}={shorten_text(level)}" for factor, level in design.point(idle[0]).items()
        )
        others = f" (the first of {len(idle)} such settings)" if len(idle) > 1 else ""
        found.append(NoEffectWarning(f"with {setting}{others}, {NO_LIE}"))
    return found


def _describe_runs(runs: set[int], design: Design, replicates: int) -> str:
    """Return a remark with the number of some runs and the varied levels that they share; empty for all runs."""
    if len(runs) == len(design) * replicates:
        return ""

    distinct = design.merge_equal_levels()
    shared = []
    for factor, places in distinct.find_level_indices([run // replicates for run in runs]).items():
        levels = distinct.levels[factor]
        if len(levels) > 1 and len(set(places)) == 1:
            shared.append(f"{factor}={shorten_text(levels[places[0]])}")

    setting = f" with {', '.join(shared)}" if shared else ""
    if len(runs) == 1:
        return f" (seen in run {min(runs)}{setting})"
    return f" (seen in {len(runs):,} runs{setting}, first in run {min(runs)})"
