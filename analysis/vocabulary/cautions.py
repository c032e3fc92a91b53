"""The cautions of a sweep for a paper's reader: one plain sentence each, without code and without a fix.

Most cautions bring this sentence with them, as `plain`. The sentence about an idle conduct is written here, because it
needs the words for conducts, factors and levels.
"""

from collections.abc import Collection, Sequence

from ...agents.conducts import conducts
from ...core.cautions import Caution, CautionKind
from ...experiments.designs.idle_levels import find_idle_conduct
from ...experiments.expected_cautions import list_unexpected_cautions
from ...experiments.result import Result
from ..runs.cautions import format_caution
from ..runs.traitor_effects import find_pooled_gain
from .factors import name_factor
from .levels import name_levels_in_words
from .text_forms import write_text_form

__all__ = ["list_paper_cautions", "list_paper_findings"]

_MAX_NAMED_FACTORS = 2
_MAX_NAMED_LEVELS = 5


def list_paper_cautions(result: Result, names: Collection[str]) -> list[str]:
    """Return the findings of `list_paper_findings` as the lines of a figure."""
    return list(dict.fromkeys(map(format_caution, list_paper_findings(result, names))))


def list_paper_findings(result: Result, names: Collection[str]) -> list[str]:
    """Return what the cautions about the columns `names`, and those about the whole sweep, have found."""
    runs = result.runs
    gains = [find_pooled_gain(runs, name) for name in names]  # their cautions also concern the changes
    sentences = []
    for caution in list_unexpected_cautions(result):
        if caution.kind == CautionKind.OUTDATED_RUNS:  # it concerns later runs, and not those shown
            continue
        concerns_shown_column = not set(caution.results).isdisjoint([*names, *gains])
        if concerns_shown_column or not caution.results:
            sentences.append(_write_plain_sentence(result, caution))
    return list(dict.fromkeys(sentences))


def _write_plain_sentence(result: Result, caution: Caution) -> str:
    if caution.plain and caution.kind == CautionKind.MILD_CONDUCT:
        return _append_levels(caution.plain, result._find_whole(), caution)
    if caution.plain:
        return caution.plain
    if caution.value and find_idle_conduct(caution):
        whole = result._find_whole()
        return f"{_name_idle_conduct(whole, caution)} has no effect in {_name_idle_settings(whole, caution)}"
    return caution.short_text  # the caution of a user, or of an old folder


def _name_idle_conduct(whole: Result, caution: Caution) -> str:
    """Return the conduct that has no effect, or its parameter that has none."""
    name, _, parameter = caution.subject.partition(".")
    own_factors = [factor for factor in whole.factors if factor.partition(".")[0] == name]
    is_varied = any(len(whole.factors[factor]) > 1 for factor in own_factors)
    is_limited_by_scope = not set(own_factors).isdisjoint(caution.levels)
    needs_parameters = is_varied and not parameter and not is_limited_by_scope

    level = caution.value if needs_parameters else caution.value.partition("(")[0]
    conduct = f"the conduct “{write_text_form(level, list(conducts))}”"
    return f"the {parameter} of {conduct}" if parameter else conduct


def _name_idle_settings(whole: Result, caution: Caution) -> str:
    """Return the settings in which a conduct has no effect, with their levels if these are few."""
    if not caution.scope:
        return "these runs"
    return _append_levels("some settings", whole, caution)


def _append_levels(words: str, whole: Result, caution: Caution) -> str:
    """Return some words, followed by the levels that a caution concerns if these are few."""
    levels = caution.levels
    is_short = 0 < len(levels) <= _MAX_NAMED_FACTORS and sum(map(len, levels.values())) <= _MAX_NAMED_LEVELS
    if not is_short or any(factor not in whole.factors for factor in levels):
        return words
    clauses = [_name_levels(whole, factor, labels) for factor, labels in levels.items()]
    return f"{words} ({', '.join(clauses)})"


def _name_levels(result: Result, factor: str, labels: Sequence[str]) -> str:
    words = {str(level): name for level, name in name_levels_in_words(result, factor).items()}
    names = [words.get(label, label) for label in labels]
    return f"{name_factor(result.runs, factor).phrase}: {' or '.join(names)}"
