"""Notes on means that are correct, but invite a false conclusion."""

from collections.abc import Callable, Iterable, Sequence
from functools import cache, partial

import pandas as pd

from ...core.frame_types import BoolSeries
from ...experiments.frames.controls import mark_unrestricted_runs
from ...experiments.frames.declarations import find_result_rules
from ...experiments.frames.gain_changes import find_change
from ...experiments.frames.honest_means import is_honest_mean
from ...experiments.frames.outcomes import marks
from ...models.placements.random import Random
from ...models.records import has_traitors
from ...models.shares import SHARE
from ...models.society.class_gains import list_class_gains
from ..runs.setting_columns import find_model_class
from ..runs.stored_fields import read_field_values
from ..runs.stored_scenarios import sample_scenarios
from ..runs.traitor_effects import advise_on_missing_change
from .ending_notes import describe_misleading_times, describe_untested_runs

__all__ = [
    "CHANGING_PARTIES",
    "describe_composition_effect",
    "describe_each_misleading_mean",
    "describe_misleading_means",
]

CHANGING_PARTIES = (
    "The honest mean covers different parties at each number of traitors, so it can change without lies."
)
"""The composition effect, in the words for a paper."""


def describe_misleading_means(runs: pd.DataFrame, names: Iterable[str]) -> list[str]:
    """Return what a reader must know about the means of some results. No sentence is repeated."""
    return _describe_means(runs, list(names), partial(_can_composition_change, runs))


def describe_each_misleading_mean(runs: pd.DataFrame, names: Iterable[str]) -> dict[str, list[str]]:
    """Return the sentences of `describe_misleading_means` for each result by itself."""
    can_change = cache(partial(_can_composition_change, runs))
    return {name: _describe_means(runs, [name], can_change) for name in names}


def _describe_means(runs: pd.DataFrame, names: Sequence[str], can_change: Callable[[], bool]) -> list[str]:
    """Return the sentences. `can_change` is `_can_composition_change`, which is slow and rarely needed."""
    sentences = [describe_misleading_times(runs, name) for name in names]
    sentences += [describe_untested_runs(runs, name) for name in names]
    rules = find_result_rules(runs)
    sentences += [rules.describe_misleading_mean(runs, name) for name in names]
    sentences.append(_describe_composition(runs, names, can_change))
    sentences += [_describe_missing_change(runs, name) for name in names]
    return [sentence for sentence in dict.fromkeys(sentences) if sentence]


def _describe_missing_change(runs: pd.DataFrame, name: str) -> str:
    advice = advise_on_missing_change(runs, name)
    return f"To get the changes, {advice}." if advice else ""


def describe_composition_effect(runs: pd.DataFrame, names: Sequence[str]) -> str:
    """Return a sentence if further traitors change an honest gain or an honest mean merely by leaving it."""
    return _describe_composition(runs, names, partial(_can_composition_change, runs))


def _describe_composition(runs: pd.DataFrame, names: Sequence[str], can_change: Callable[[], bool]) -> str:
    has_gain = not {"honest_gain", *list_class_gains(runs)}.isdisjoint(names)
    honest_means = [name for name in names if is_honest_mean(runs, name)]
    if not (has_gain or honest_means) or not can_change():
        return ""

    subject = f"An honest result such as `{honest_means[0]}`" if honest_means else "The honest gain"
    finding = f"{subject} averages over different parties at each number of traitors"
    change = find_change(runs, "honest_gain")
    if change is None or not has_gain:  # no column compares the same parties
        return f"{finding}, so it can change even with `conduct=honest`."
    is_baseline = _mark_baselines(runs)
    if runs.loc[~is_baseline, change].notna().any():
        return f"{finding}; `honest_change` compares the same parties with and without traitors."
    if not is_baseline.any():
        return f"{finding}; add `traitors=0` to get `honest_change`, which compares the same parties."
    return f"{finding}; `honest_change` would compare the same parties, but needs comparable runs with `traitors=0`."


def _can_composition_change(runs: pd.DataFrame) -> bool:
    """Return whether the number of traitors varies, and they need not be a random sample of the parties."""
    is_varied = (runs.filter(["traitors", SHARE]).nunique() > 1).any()
    return bool(is_varied) and _has_chosen_traitors(runs[~_mark_baselines(runs)])


def _mark_baselines(runs: pd.DataFrame) -> BoolSeries:
    return marks(runs.filter(["traitors", SHARE]).iloc[:, 0] == 0)


def _has_chosen_traitors(runs: pd.DataFrame) -> bool:
    """Return whether some runs have traitors that are not known to be placed at random."""
    if not has_traitors(runs):
        return False
    if not mark_unrestricted_runs(runs).all():
        return True
    if "placement" in runs:
        return not runs["placement"].dropna().astype(str).eq("random").all()

    # a conduct for each node implies a placement, and a society can have its own default
    model_class = find_model_class(runs)
    scenarios = () if model_class is None else sample_scenarios(model_class, runs)
    placements = [vars(scenario).get("placement") for scenario in scenarios]
    if not placements:  # the runs use a class that this process does not know
        placements = read_field_values(runs.head(1), "placement")
    return any(type(placement) is not Random for placement in placements)
