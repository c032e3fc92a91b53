"""Notes on means that are correct, but invite a false conclusion."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Any

import pandas as pd

from ...core.cautions import Caution, CautionKind
from ...core.errors import InputError, escape_control_characters
from ...experiments.expected_cautions import read_expected_cautions
from ...experiments.frames.gain_changes import find_change
from ...experiments.frames.honest_means import list_honest_means
from ...experiments.frames.outcomes import is_ok, is_property, is_unfinished, marks
from ...experiments.frames.populations import list_gains
from ...experiments.result import Result
from ...models.messages.outcome_cautions import list_election_cautions
from ...models.placements.random import Random
from ...models.records import has_traitors
from ...models.shares import SHARE
from ...models.society.class_gains import list_class_gains
from ..runs.cautions import format_caution
from ..runs.frames import number_groups
from ..runs.reporters import add_reporter_means
from ..runs.setting_columns import find_model_class
from ..runs.stored_fields import read_field_values
from ..runs.stored_scenarios import sample_scenarios
from ..runs.traitor_effects import advise_on_missing_change
from .ending_notes import describe_misleading_times
from .endings import read_outcome
from .pairs import list_varied_factors, pair_with_baseline

__all__ = ["describe_misleading_mean", "describe_misleading_means", "list_mean_cautions"]

_MIN_GAP = 0.2  # between two settings' shares of runs with a value
_EVENTS = {"deals": "a deal", "trades": "a deal", "answered": "an answer", "decided": "a decision"}


def describe_misleading_means(runs: pd.DataFrame, names: Iterable[str]) -> list[str]:
    """Return what a reader must know about the means of some results. No sentence is repeated."""
    names = list(names)
    sentences = [describe_misleading_times(runs, name) for name in names]
    for name in names:
        event = _find_missing_event(runs, _mark_missing(runs, name))
        if event and is_unfinished(runs, name) is None:  # a duration has its own note
            sentences.append(f"The means of {name} omit runs without {event}.")
    sentences.append(_describe_composition_effect(runs, names))
    sentences += [_describe_missing_change(runs, name) for name in names]
    return [sentence for sentence in dict.fromkeys(sentences) if sentence]


def describe_misleading_mean(runs: pd.DataFrame, name: str) -> str:
    """Return what a reader must know about the means of a result; usually empty."""
    return " ".join(describe_misleading_means(runs, [name]))


def list_mean_cautions(
    result: Result, names: Collection[str], against: Mapping[str, Any] | None = None, *, has_fix: bool = False
) -> list[Caution]:
    """Return the lines about the means of the results `names`. They appear only where these means are shown."""
    cautions = _list_selection_cautions(add_reporter_means(result, names), names, against)
    if model := find_model_class(result.runs):
        cautions += list_election_cautions(result.runs, model.Scenario, names)
    shown = [one for one in cautions if one.kind not in read_expected_cautions(result)]
    texts = [escape_control_characters(one if has_fix else one.rpartition("; ")[0]) for one in shown]
    return [one.reword(format_caution(text)) for one, text in zip(shown, texts, strict=True)]


def _list_selection_cautions(
    result: Result, names: Iterable[str], against: Mapping[str, Any] | None
) -> list[Caution]:
    """Return cautions if the means or differences of some settings cover far fewer runs than those of others."""
    names_by_finding: dict[str, list[str]] = {}
    for name in names:
        runs, is_missing = result.runs, _mark_missing(result.runs, name)
        if not is_missing.any():
            continue
        event, counts = _find_missing_event(runs, is_missing) or "a value", ~is_missing & is_ok(runs)
        if against:  # a difference needs the values of both runs
            pairs = pair_with_baseline(result, against).drop_unpaired()
            runs, counts = (
                runs.iloc[pairs.treated],
                counts.iloc[pairs.treated] & counts.to_numpy()[pairs.partners],
            )
        groups = number_groups(runs, list_varied_factors(result) or ["model"])
        shares = (
            counts[is_ok(runs)].groupby(groups).agg(["mean", "size"]).query("mean > 0")
        )  # the rest show no mean
        least, most = shares["mean"].min(), shares["mean"].max()
        if round(most - least, 9) >= max(_MIN_GAP, 1.5 / shares["size"].min()):  # one run is no pattern
            finding = f"with {event} ({100 * least:.0f} to {100 * most:.0f} % per setting)"
            names_by_finding.setdefault(finding, []).append(name)
    return [
        Caution(
            f"the means of {' and '.join(affected)} cover only the {'pairs' if against else 'runs'} {finding}, so a "
            "trend can be due to selection; to compare the same runs, use against= with the level that has the fewest",
            CautionKind.UNFAIR_COMPARISON,
            results=affected,
        )
        for finding, affected in names_by_finding.items()
    ]


def _mark_missing(runs: pd.DataFrame, name: str) -> "pd.Series[bool]":
    """Mark the finished runs without a value. A gain does not count, as only a group without members has none."""
    try:
        outcome = read_outcome(runs, name)
    except InputError:  # such as a reporter of agents that an old folder has only over time
        return pd.Series(False, index=runs.index)
    has_gap = outcome.gaps.get("missing", False) | outcome.gaps.get("unfinished", False)
    return outcome.values.isna() & has_gap & (name not in list_gains(runs))


def _find_missing_event(runs: pd.DataFrame, is_missing: "pd.Series[bool]") -> str:
    """Return the event, such as "a deal", that exactly the marked runs lack; empty if there is none."""
    lacks = [(event, runs[count] == 0) for count, event in _EVENTS.items() if count in runs]
    if is_property(runs, "agreement"):
        lacks.append(("agreement", runs["agreement"] != "held"))
    fitting = (event for event, lack in lacks if (marks(lack) & is_ok(runs)).equals(is_missing))
    return next(fitting, "") if is_missing.any() else ""


def _describe_missing_change(runs: pd.DataFrame, name: str) -> str:
    advice = advise_on_missing_change(runs, name)
    return f"To get the changes, {advice}." if advice else ""


def _describe_composition_effect(runs: pd.DataFrame, names: Sequence[str]) -> str:
    """Return a sentence if further traitors change an honest gain or an honest mean merely by leaving it."""
    has_gain = any(name == "honest_gain" or name in list_class_gains(runs) for name in names)
    honest_means = [name for name in names if name in list_honest_means(runs)]
    counts = runs.filter(["traitors", SHARE])
    if not (has_gain or honest_means) or not (counts.nunique() > 1).any():
        return ""
    is_baseline = marks(counts.iloc[:, 0] == 0)
    if not _has_chosen_traitors(runs[~is_baseline]):
        return ""

    subject = f"An honest result such as `{honest_means[0]}`" if honest_means else "The honest gain"
    finding = f"{subject} averages over different parties at each number of traitors"
    change = find_change(runs, "honest_gain")
    if change is None or not has_gain:  # no column compares the same parties
        return f"{finding}, so it can change even with `conduct=honest`."
    if runs.loc[~is_baseline, change].notna().any():
        return f"{finding}; `honest_change` compares the same parties with and without traitors."
    if not is_baseline.any():
        return f"{finding}; add `traitors=0` to get `honest_change`, which compares the same parties."
    return f"{finding}; `honest_change` would compare the same parties, but needs comparable runs with `traitors=0`."


def _has_chosen_traitors(runs: pd.DataFrame) -> bool:
    """Return whether some runs have traitors that are not known to be placed at random."""
    if not has_traitors(runs):
        return False
    if "placement" in runs:
        return not runs["placement"].dropna().astype(str).eq("random").all()

    # a conduct for each node implies a placement, and a society can have its own default
    model_class = find_model_class(runs)
    scenarios = () if model_class is None else sample_scenarios(model_class, runs)
    placements = [vars(scenario).get("placement") for scenario in scenarios]
    if not placements:  # the runs use a class that this process does not know
        placements = read_field_values(runs.head(1), "placement")
    return any(type(placement) is not Random for placement in placements)
