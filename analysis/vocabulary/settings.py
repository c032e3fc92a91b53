"""Settings within a sentence, such as "number of traitors = 2; no price ceiling"."""

import re
from collections.abc import Collection, Iterator, Sequence

from ...core.parameters import Parameters
from ...experiments.frames.outcomes import find_model_of_runs
from ...experiments.result import Result
from ..labels import number
from ..runs.points import rebuild_points
from .factor_labels import find_level_label
from .factors import name_factor
from .levels import name_levels_in_words, write_value
from .results import name_result
from .title import Title

__all__ = ["describe_fixed_settings", "describe_named_levels", "name_setting"]

_NUMBER = re.compile(r"-?[\d.]+")


def name_setting(result: Result, factors: Sequence[str], place: int) -> str:
    """Return the levels of some factors in the run at a place.

    >>> from accord import sweep
    >>> name_setting(sweep("market", {"tax": 1, "ceiling": None, "periods": 1}), ["tax", "ceiling"], 0)
    'tax per unit (monetary units) = 1; no price ceiling'
    """
    clauses = []
    for factor in factors:
        level = find_level_label(result.runs[factor].iloc[place], name_levels_in_words(result, factor))
        clauses.append(_write_clause(name_factor(result.runs, factor), level))
    return "; ".join(clauses)


def describe_fixed_settings(result: Result, shown: Collection[str] = ()) -> str:
    """Return a sentence with the model's size, the unvaried factors and the main defaults, unless they are `shown`."""
    runs = result.runs
    fixed = [factor for factor in result.factors if runs[factor].nunique(dropna=False) == 1]
    clauses = [name_setting(result, [factor], 0) for factor in fixed if factor not in shown]
    clauses += _list_defaults(result, shown)
    has_size = "nodes" in runs and "nodes" not in result.factors and runs["nodes"].dtype.kind in "iu"
    if has_size and runs["nodes"].nunique() == 1:
        clauses.insert(0, _write_clause(name_result(runs, "nodes"), f"{runs['nodes'].max():,}"))
    # a mapping, such as that of the roles, has no words
    readable = [clause for clause in dict.fromkeys(clauses) if "{" not in clause]
    return f"Fixed settings: {'; '.join(readable)}." if readable else ""


def describe_named_levels(result: Result, factors: Collection[str]) -> str:
    """Return a sentence on the built-in parts and the numbers to which the user has given names."""
    clauses = []
    for factor in filter(result._levels.get_names, factors):
        shown = {*result.runs[factor].astype(str)}
        for level, name in result._levels.get_names(factor).items():
            words = write_value(result.runs, factor, level)
            is_readable = _NUMBER.fullmatch(level) or (words != number(level) and "{" not in words)
            if level in shown and is_readable and words.lower() != name.lower():
                clauses.append(f"“{name}” stands for {words}")
    return f"{'; '.join(clauses)}." if clauses else ""


def _list_defaults(result: Result, shown: Collection[str]) -> Iterator[str]:
    """Yield the conduct, and the parts and numbers that the model declares as its assumptions, if they are not set."""
    runs = result.runs
    model = find_model_of_runs(runs)
    if model is None:
        return
    declared = model.reported_assumptions
    points = rebuild_points(model, runs)
    taken = {*result.factors, *shown, *(name for names in points.unknown.values() for name in names)}
    for name in ("conduct", *declared.list_choices()):
        if name in taken or name not in model.Scenario.model_fields:
            continue
        affected = points.list_affected_scenarios(declared, name)
        values = [getattr(scenario, name) for scenario in affected]
        if len(set(map(str, values))) != 1 or not declared.is_worth_stating(name, affected):
            continue
        value = values[0]
        is_neutral = value == 0 or str(value) == str(declared.neutral_values.get(name))
        if not is_neutral and (isinstance(value, Parameters) or type(value) in (int, float)):
            yield _write_clause(name_factor(runs, name), write_value(runs, name, value))


def _write_clause(title: Title, level: str) -> str:
    return f"no {title.phrase}" if level == "None" else f"{title._replace(words=title.phrase)} = {level}"
