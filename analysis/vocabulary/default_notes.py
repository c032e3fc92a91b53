"""The note of a caption on the defaults that change with a factor, whose effects readers would ascribe to it."""

from collections.abc import Sequence
from numbers import Integral

import pandas as pd

from ...core.parameters import Parameters
from ...experiments.result import Result
from ...models.shares import SHARE
from ..labels import join_names
from ..runs.assumptions import list_choices
from ..runs.dependent_defaults import FAULT_THRESHOLDS, DependentDefault, find_dependent_defaults
from ..runs.points import rebuild_points
from ..runs.setting_columns import find_model_class
from ..runs.spelling import spell_out_texts
from .factors import find_declaring_model, name_factor
from .level_defaults import state_default_parts, state_varied_threshold
from .levels import write_value
from .title import lower_first_word

__all__ = ["describe_defaults", "write_default_note"]


def write_default_note(result: Result, runs: pd.DataFrame, *, follows_settings: bool = False) -> str:
    """Return the sentences on the defaults that change with some factors in these runs; usually empty.

    If the note `follows_settings`, it omits the defaults whose rules these sentences already state.

    >>> from accord import sweep
    >>> result = sweep("price-ledger", network=["ring(n=9)", "ring(n=20)"])
    >>> write_default_note(result, result.runs)
    'Changing the network also changes the witnesses.'
    """
    model = find_model_class(runs)
    if model is None or runs.empty:
        return ""
    threshold = state_varied_threshold(result, runs)
    sentences = [threshold]
    assumptions = list_choices(runs) if follows_settings else []
    explained = {assumption.setting for assumption in assumptions if assumption.explanation.clause}
    unstated = []
    for default in find_dependent_defaults(model.reported_assumptions, rebuild_points(model, runs)):
        if default.name in explained:
            continue
        if sentence := state_default_parts(result, runs, default):
            sentences.append(sentence)
        elif default.name != "f" or not threshold:
            unstated.append(default)
    return " ".join(filter(None, [*sentences, describe_defaults(runs, unstated)]))


def describe_defaults(runs: pd.DataFrame, defaults: Sequence[DependentDefault]) -> str:
    """Return a sentence for each set of factors that changes some of these defaults."""
    phrases_by_factors: dict[tuple[str, ...], list[str]] = {}
    for default in defaults:
        counts_share = default.name == "traitors" and SHARE in default.factors  # this is no surprise
        if not _has_threshold_note(default) and not counts_share:
            phrases_by_factors.setdefault(default.factors, []).append(_name_default(runs, default))

    sentences = []
    for factors, phrases in phrases_by_factors.items():
        causes = " or the ".join(name_factor(runs, factor).phrase for factor in factors) or "settings"
        sentences.append(f"Changing the {causes} also changes {join_names(phrases)}.")
    return " ".join(sentences)


def _has_threshold_note(default: DependentDefault) -> bool:
    """Return whether a parameter follows only the traitors, and is a fault threshold or belongs to a protocol."""
    follows_traitors = set(default.factors) <= {"traitors", SHARE}
    return follows_traitors and (default.name in FAULT_THRESHOLDS or default.name.startswith("protocol."))


def _name_default(runs: pd.DataFrame, default: DependentDefault) -> str:
    """Return a phrase such as "the number of periods (5 or 1)"."""
    phrase = f"the {name_factor(runs, default.name).phrase}"
    if not default.values:
        return phrase
    # next to "bits(p=1)", a plain "bits" needs its parameter too
    texts = [str(value) for value in default.values if isinstance(value, str | Parameters)]
    spelled = spell_out_texts(find_declaring_model(runs), default.name, texts)
    values = [
        _write_default_value(runs, default.name, spelled.get(str(value), value)) for value in default.values
    ]
    return f"{phrase} ({join_names(values, 'or')})"


def _write_default_value(runs: pd.DataFrame, name: str, value: object) -> str:
    if value is None:
        return "none"
    if isinstance(value, Integral) and not isinstance(value, bool):
        return f"{value:,}"
    return lower_first_word(write_value(runs, name, value))
