"""The decisive parameters of the parts that a sweep compares, if their labels lack them."""

from collections.abc import Collection, Iterator

import pandas as pd

from ...core.parameters import Parameters
from ...experiments.result import Result
from ..runs.moves import was_conduct_replaced
from ..runs.setting_columns import find_model_class
from .clauses import list_placed_parameters, write_decisive_clause
from .factor_labels import factor_labels
from .fixed_values import build_stored_value
from .parts import read_parts
from .plain_values import read_calls

__all__ = ["list_decisive_conducts", "state_decisive_parameter"]


def list_decisive_conducts(result: Result, runs: pd.DataFrame, shown: Collection[str]) -> Iterator[str]:
    """Yield a clause for each compared conduct whose label lacks its decisive parameter."""
    if "conduct" not in shown or "conduct" not in result.factors or find_model_class(runs) is None:
        return
    levels_by_name: dict[str, list[str]] = {}
    for level in map(str, runs["conduct"].unique()):
        levels_by_name.setdefault(level.partition("(")[0], []).append(level)
    for name, levels in levels_by_name.items():
        is_defined = levels[0] in result._levels.get_names("conduct")
        if len(levels) == 1 and not is_defined and not was_conduct_replaced(runs, name):
            yield state_decisive_parameter(result, runs, "conduct", levels[0])


def state_decisive_parameter(result: Result, runs: pd.DataFrame, factor: str, text: str) -> str:
    """Return the clause for one of the compared parts, without what the labels or other factors show."""
    value = build_stored_value(runs, factor, text)
    if not isinstance(value, Parameters) or len(value.joined) != 1:
        return ""
    (part,) = read_parts([value], text, ())
    shown = [other.removeprefix(f"{factor}.") for other in result.factors if other.startswith(f"{factor}.")]
    named = result._levels.get_names(factor)
    for level, label in factor_labels(result, factor, keeps_typed=True).items():
        for name, parameters in read_calls(str(level) if level in named else label):
            if name == part.name:
                shown += parameters
            if name == part.name and level in named:  # its definition has the parameters of the template
                shown += list_placed_parameters(factor, part)
    return write_decisive_clause(part, shown)
