"""The settings that a note states: the networks, the traitors and the assumptions."""

import re

from ....experiments.result import Result
from ...labels import number
from ...vocabulary.factor_labels import factor_labels
from ..choices import find_paper_choices
from ..circumstances import describe_runs_outside_bounds
from ..escaping import format_code
from ..network_sizes import describe_networks
from ..part_texts import find_typed_networks
from .notes import remove_advice, split_sentences
from .proper_names import write_level_in_note

__all__ = ["state_choices", "state_circumstances"]

_PARAMETER = re.compile(r"(\w+)=")


def state_circumstances(result: Result) -> list[str]:
    """Return sentences on the sizes of compared networks, on runs outside proven bounds, and on the choices."""
    typed = _find_fuller_names(result)
    networks = describe_networks(
        result, format_name=lambda name: _write_network(typed.get(name, name)), names_each=bool(typed)
    )
    return [*networks, *remove_advice(describe_runs_outside_bounds(result)), *state_choices(result)]


def _find_fuller_names(result: Result) -> dict[str, str]:
    """Return the typed text of each compared network whose cells omit a typed parameter, by the text of these cells."""
    if len(result.factors.get("network", ())) < 2:
        return {}

    cells = factor_labels(result, "network")
    named = result._levels.get_names("network")
    fuller_names = {}
    for label, typed in find_typed_networks(result.manifest).items():
        if label in named or label not in cells:
            continue
        parameters = set(_PARAMETER.findall(typed))
        is_overridden = any(f"network.{parameter}" in result.factors for parameter in parameters)
        if not is_overridden and parameters.difference(_PARAMETER.findall(cells[label])):
            fuller_names[cells[label]] = number(typed)
    return fuller_names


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
