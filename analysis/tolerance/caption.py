"""The part of the tolerance figure's caption that says what was tried."""

from collections.abc import Collection

from ..labels import join_names
from ..plain_frames import label_factor
from ..runs.fault_thresholds import write_threshold_note
from .notes import Trials, write_notes
from .paper import define_success
from .words import name_factors_and_levels

__all__ = ["describe_method"]


def describe_method(trials: Trials, criterion: str | None) -> str:
    """Return when a run succeeds, which attacks and placements were tried, and what limits the conclusions."""
    model, result, rows = trials
    sentences = [define_success(model)] if criterion is None else []
    sentences += write_notes(model, result, rows, criterion, for_paper=True)
    attacks = dict.fromkeys(attack for row in rows for attack in row.attacks)
    if "conduct" in result.factors:
        sentences.append(f"Attacks: {_join_levels(trials, 'conduct', attacks)}.")
    if "placement" in result.factors:
        placements = label_factor(result, "placement", trials.runs["placement"]).unique()
        sentences.append(f"Placements: {_join_levels(trials, 'placement', placements)}.")
    sentences.append(write_threshold_note(result, result.runs))
    return " ".join(filter(None, sentences)).replace("`", "")


def _join_levels(trials: Trials, factor: str, levels: Collection[str]) -> str:
    _, words = name_factors_and_levels(trials.result, {factor: levels})[factor]
    return join_names([words[level] for level in levels] or ["none"])
