"""Advice on `against`: how to compare the runs with their control, or with a level of another factor.

A baseline is only suggested if some runs have a partner in it, so that the suggested call works.
"""

import json
from collections.abc import Mapping
from math import isfinite
from pathlib import Path
from typing import Any

from ...core.errors import InputError
from ...core.shell import format_shell_command
from ...experiments.designs.level_forms import level_to_label
from ...experiments.frames.gain_changes import list_changes
from ...experiments.result import Result
from ..statistics.pairs import Pairs, list_varied_factors, pair_with_baseline
from .escaping import format_code

__all__ = ["describe_compared_factors", "suggest_paired_command", "suggest_paired_summary"]

_PAIRED_EFFECTS = "For paired effects, use"


def suggest_paired_summary(result: Result, *names: str) -> list[str]:
    """Return a line with the call that subtracts the control runs from some results; empty without a control.

    The call leaves out changes of gains that have no values.
    """
    control = _find_control(result)
    if not control:
        return []
    empty_changes = [name for name in list_changes(result.runs) if not result.runs[name].count()]
    usable_names = [name for name in names if name not in empty_changes]
    if names and not usable_names:
        return []
    arguments = [*map(_format_literal, usable_names), _format_argument(result, control)]
    return [f"{_PAIRED_EFFECTS} result.summary({', '.join(arguments)})"]


def suggest_paired_command(result: Result) -> list[str]:
    """Return the same advice as `suggest_paired_summary` for the shell."""
    control = _find_control(result)
    if not control:
        return []
    return [f"{_PAIRED_EFFECTS} {_format_command(result.folder, control)}"]


def describe_compared_factors(result: Result, pairs: Pairs) -> str:
    """Return which factors an answer compares, and how to choose another; empty if no other factor varies."""
    if not pairs.shared:
        return ""
    compared = " and ".join(map(format_code, pairs.factors))
    others = " or ".join(map(format_code, pairs.shared))
    text = f"This answer compares the levels of {compared}, and not those of {others}."

    baseline = _find_other_baseline(result, pairs)
    if not baseline:
        return text
    call = format_code(f"result.report({_format_argument(result, baseline)})")
    command = format_code(_format_command("FOLDER", baseline))
    return f"{text} To compare another factor, name its baseline: {call} or {command}."


def _find_control(result: Result) -> dict[str, Any]:
    """Return the levels of the control runs; empty if a sweep or a selection has no pairs."""
    varied = list_varied_factors(result)
    # the level of a control run is the last one of its factor
    control = {factor: result.factors[factor][-1] for factor in result.design.control if factor in varied}
    return control if _has_pairs(result, control) else {}


def _find_other_baseline(result: Result, pairs: Pairs) -> dict[str, Any]:
    """Return the first level that can serve as a baseline, of a factor that the pairs do not compare."""
    if result.design.side_by_side:  # the factors change together, so none can be compared alone
        return {}
    for factor in pairs.shared:
        for level in result.factors[factor]:
            if _has_pairs(result, {factor: level}):
                return {factor: level}
    return {}


def _has_pairs(result: Result, baseline: Mapping[str, Any]) -> bool:
    try:
        pair_with_baseline(result, {factor: level_to_label(level) for factor, level in baseline.items()})
    except InputError:
        return False
    return True


def _format_argument(result: Result, baseline: Mapping[str, Any]) -> str:
    """Return the argument `against` in Python, with the user's names for the levels."""
    entries = []
    for factor, level in baseline.items():
        label = level_to_label(level)
        name = result._levels.get_names(factor).get(str(label), label)
        entries.append(f"{_format_literal(factor)}: {_format_literal(name)}")
    return f"against={{{', '.join(entries)}}}"


def _format_literal(value: object) -> str:
    if isinstance(value, float) and not isfinite(value):
        return f'float("{value}")'
    return json.dumps(value, ensure_ascii=False) if isinstance(value, str) else str(value)


def _format_command(folder: Path | str, baseline: Mapping[str, Any]) -> str:
    options = []
    for factor, level in baseline.items():
        text = str(level_to_label(level))
        if "," in text.partition("(")[0]:  # the command would read a list of levels
            text = _format_literal(text)
        options += ["--against", f"{factor}={text}"]
    return format_shell_command("accord", "plot", folder, *options)
