"""The settings that a note states: the networks, the traitors and the assumptions."""

from ....experiments.result import Result
from ...labels import number
from ..choices import find_paper_choices
from ..circumstances import describe_runs_outside_bounds
from ..escaping import format_code
from ..network_sizes import describe_networks
from .notes import remove_advice, split_sentences
from .proper_names import write_level_in_note

__all__ = ["state_choices", "state_circumstances"]


def state_circumstances(result: Result) -> list[str]:
    """Return sentences on the sizes of compared networks, on runs outside proven bounds, and on the choices."""
    networks = describe_networks(result, format_name=_write_network)
    return [*networks, *remove_advice(describe_runs_outside_bounds(result)), *state_choices(result)]


def _write_network(name: str) -> str:
    """Return a name as the cells show it. One with quotes or blanks stays code, so that it stands out in a sentence."""
    is_plain = " " not in name.partition("(")[0] and set(name).isdisjoint('`"')
    return write_level_in_note(name) if is_plain else format_code(name)


def state_choices(result: Result) -> list[str]:
    """Return sentences on the traitors and the assumptions, without neutral values and remarks on defaults.

    >>> from accord import sweep
    >>> state_choices(sweep("price-ledger", traitors=1, pairs=1))[0]
    'Traitors: `misreport(factor=1.5)`.'
    """
    lines = remove_advice(find_paper_choices(result))
    return [number(sentence) for line in lines for sentence in split_sentences(line)]  # 80 for 80.0
