"""The settings that a note states: the networks, the traitors and the assumptions."""

from ....experiments.result import Result
from ...labels import number
from ..choices import find_paper_choices
from ..circumstances import describe_runs_outside_bounds
from ..column_words import find_level_words
from ..network_sizes import describe_networks
from .notes import remove_advice, split_sentences
from .widths import MAX_LEVEL_LENGTH, allow_breaks

__all__ = ["state_choices", "state_circumstances"]


def state_circumstances(result: Result) -> list[str]:
    """Return sentences on the sizes of compared networks, on runs outside proven bounds, and on the choices."""
    words = find_level_words(result, "network") if "network" in result.factors else {}
    networks = describe_networks(
        result, format_name=lambda label: allow_breaks(words.get(label, label), MAX_LEVEL_LENGTH)
    )
    return [*networks, *remove_advice(describe_runs_outside_bounds(result)), *state_choices(result)]


def state_choices(result: Result) -> list[str]:
    """Return sentences on the traitors and the assumptions, without neutral values and remarks on defaults.

    >>> from accord import sweep
    >>> state_choices(sweep("price-ledger", traitors=1, pairs=1))[0]
    'Traitors: `misreport(factor=1.5)`.'
    """
    lines = remove_advice(find_paper_choices(result))
    return [number(sentence) for line in lines for sentence in split_sentences(line)]  # 80 for 80.0
