"""Content: the results that the picture of a sweep shows, and their estimates. Nothing is drawn yet."""

from collections.abc import Mapping, Sequence
from copy import copy
from math import inf
from typing import Any, NamedTuple

from ...core.errors import InputError, UnknownNameError
from ...experiments.frames.gain_changes import list_changes, list_group_changes
from ...experiments.frames.honest_means import list_honest_means
from ...experiments.frames.interval_choice import watch_padding
from ...experiments.frames.outcomes import issues
from ...experiments.frames.trade_names import add_needed_trade_names
from ...experiments.result import Result
from ...models.records import has_traitors
from ...models.shares import SHARE
from ...models.society.class_gains import list_class_gains
from ..runs.frames import require_rows_and_columns, select_finished_runs
from ..runs.headlines import find_headlines, find_stable_headlines
from ..runs.outcomes import list_numeric_outcomes, list_properties
from ..runs.quantities import quantities
from ..runs.reporter_names import find_clock_column, find_reporters, find_time_column
from ..runs.reporters import add_reporter_advice, add_reporter_means, find_honest_reporters
from ..runs.traitor_effects import drop_misleading_gains, order_reporter_means
from ..statistics.endings import read_outcome
from ..statistics.misleading_means import describe_composition_effect
from ..statistics.pairs import Pairs, pair_with_baseline
from ..statistics.worst_attacks import WorstEnd, find_worst_end
from ..vocabulary.baselines import find_treated_levels, select_described_runs, write_side_phrase
from ..vocabulary.setting_sentences import state_settings
from ..vocabulary.settings import name_setting
from ..vocabulary.title import Title
from .estimates import STEP, Estimates, by_setting, over_time
from .hints import refer_to_directions, refer_to_selection, refer_to_tolerance
from .roles import (
    Choice,
    Roles,
    assign_roles,
    check_factors,
    list_separated_factors,
    list_shown_factors,
    rename_step_factor,
    require_one_panel,
)
from .worst_attacks import keep_worst_means, name_attack, prefers_worst_case

__all__ = ["Picture", "list_step_columns", "plan_picture"]

_HIDDEN_CHANGES = "The traitors leave this mean unchanged, but they do change the gains of honest parties."


class Picture(NamedTuple):
    """What a picture shows, before anything is drawn."""

    result: Result  # without the runs of the baseline
    compared: Result  # with these runs
    roles: Roles
    estimates: dict[str, Estimates]  # by the name of the result
    worst_ends: dict[str, WorstEnd]  # of the results that show the worst attack
    baseline: str  # the setting to which differences refer; empty if the picture shows means
    comparison: str  # the sentence that names both sides of the differences; empty for means
    padding_note: str  # empty if no interval is padded
    fixed_settings: str  # sentences on what all runs share; can be empty
    hints: list[str]  # for the user, and not for the readers of the picture


def plan_picture(
    original: Result,
    given_names: Sequence[str],
    given_choice: Choice,
    against: Mapping[str, Any] | None,
    *,
    has_one_panel: bool,
    wraps_columns: bool,
) -> Picture:
    """Choose the results and the roles of the factors that the user has left open, and compute the estimates."""
    pairs = None if against is None else pair_with_baseline(original, against).drop_unpaired()
    result = add_reporter_means(original.without_absolute_paths(), given_names)
    baseline = "" if pairs is None else name_setting(result, pairs.factors, int(pairs.partners[0]))
    result, choice = rename_step_factor(result, given_choice)
    time_column = find_time_column(result, choice.x)
    if time_column is not None:
        choice = choice._replace(x=STEP)
    check_factors(result, choice)
    require_rows_and_columns(select_finished_runs(result.runs), (), "plot")

    shown = copy(result)
    if pairs is not None:
        vars(shown).update(runs=result.runs.iloc[pairs.treated])
    factors = list_shown_factors(result, shown.runs, choice, pairs)
    names = list(given_names)
    hints = []
    if not names:
        names, lacking_headlines = _choose_default_results(result, choice.x, against)
        if has_one_panel or wraps_columns:
            names = names[:1]
        hints.append(lacking_headlines)
    if any(_is_over_time(result, name, choice.x, choice.by, factors) for name in names):
        _require_steps(result, names)
        choice = choice._replace(x=STEP)

    prefers_worst = prefers_worst_case(shown.runs, names, factors, against)
    roles = assign_roles(shown, choice, factors, has_one_panel=has_one_panel, prefers_worst=prefers_worst)
    if has_one_panel:
        require_one_panel(shown.runs, roles)
    places = factors if roles.is_sample else list_separated_factors(roles)

    ends = {name: find_worst_end(result.runs, name) for name in names if roles.attacks}
    worst_ends = {name: end for name, end in ends.items() if end is not None}
    estimates = {}
    with watch_padding() as padding:
        for name in names:
            attacks = roles.attacks if name in worst_ends else ()
            estimates[name] = _estimate_means(
                result, name, places, attacks, pairs, time_column, is_over_time=roles.x == STEP
            )
    for name, end in worst_ends.items():
        estimates[name] = keep_worst_means(estimates[name], shown.runs, roles.attacks, end)
    for name in names:
        if roles.attacks and name not in worst_ends:
            estimates[name] = estimates[name]._replace(scope=f"mean over {name_attack(roles.attacks)}s")
        estimates[name] = _extend_note(estimates[name], _describe_infinite_means(estimates[name]))
    if not given_names and pairs is None and _hides_changes(result, estimates[names[0]]):
        estimates[names[0]] = _extend_note(estimates[names[0]], _HIDDEN_CHANGES)

    hints += [
        describe_composition_effect(result.runs, names).replace("`", ""),
        refer_to_selection(roles, shows_worst=len(worst_ends) == len(names)),
        refer_to_directions(shown, roles, names),
        refer_to_tolerance(shown, roles),
    ]
    baselines = [] if pairs is None else [_read_baseline_levels(original, pairs)]
    described = select_described_runs(result.runs, baselines)
    settings = state_settings(result, described, list_separated_factors(roles))
    return Picture(
        shown,
        result,
        roles,
        estimates,
        worst_ends,
        baseline,
        comparison="" if pairs is None else _state_comparison(original, pairs),
        padding_note=padding.note,
        fixed_settings=settings.write(),
        hints=[*filter(None, hints)],
    )


def _read_baseline_levels(result: Result, pairs: Pairs) -> dict[str, Any]:
    return {factor: result.runs[factor].iloc[pairs.partners[0]] for factor in pairs.factors}


def _state_comparison(result: Result, pairs: Pairs) -> str:
    baseline = _read_baseline_levels(result, pairs)
    treated = find_treated_levels(result.runs.iloc[pairs.treated], baseline)
    subject = f"Each run {write_side_phrase(result, treated)}".strip()
    return (
        f"{subject} is compared with its baseline, the same replicate {write_side_phrase(result, baseline)}."
    )


def _choose_default_results(
    result: Result, x: str, against: Mapping[str, Any] | None
) -> tuple[list[str], str]:
    """Return the first headline result that suits the horizontal axis, and the note about missing ones.

    If it belongs to one class of agents, the other classes follow, because one can profit from the loss of another.
    """
    names, note = find_headlines(result, against)
    note = note.replace("`", "")
    if x == STEP:
        return [_choose_default_curve(result)], note

    of_classes = [*list_class_gains(result.runs), *list_group_changes(result.runs, "honest_change")]
    if names[0] in of_classes:
        return [name for name in names if name in of_classes], note
    return [names[0]], note


def _extend_note(estimates: Estimates, sentence: str) -> Estimates:
    return estimates._replace(note=f"{estimates.note} {sentence}".strip())


def _describe_infinite_means(estimates: Estimates) -> str:
    """Return a sentence that counts the means for which no axis has a place; usually empty."""
    count = int(estimates.numbers["mean"].isin([inf, -inf]).sum())
    if count == 1:
        return "One mean is infinite, and has no mark."
    return f"{count:,} means are infinite, and have no mark." if count else ""


def _hides_changes(result: Result, estimates: Estimates) -> bool:
    """Return whether all means are equal although the traitors move money, so that the picture would show no harm."""
    shows_zero_traitors = estimates.levels.filter(["traitors", SHARE]).eq(0).any(axis=None)
    is_flat = estimates.numbers["mean"].round(9).nunique(dropna=False) == 1
    if not (shows_zero_traitors and is_flat) or "honest_change" not in list_changes(result.runs):
        return False
    return bool(result.runs["honest_change"].fillna(0).any())


def _choose_default_curve(result: Result) -> str:
    """Return the first headline result that was recorded over time. The lead only describes the ends of the runs."""
    runs = result.runs
    headlines = find_stable_headlines(result).names
    declared = [order_reporter_means(runs, name)[0] for name in headlines]
    recorded = drop_misleading_gains(list_step_columns(result), runs)
    for name in declared:
        if name in recorded:
            return name
    excluded = (*list_honest_means(runs), find_clock_column(result))
    others = [name for name in recorded if name not in excluded]
    return [*others, *declared][0]


def _estimate_means(
    result: Result,
    name: str,
    places: Sequence[str],
    attacks: Sequence[str],
    pairs: Pairs | None,
    time_column: str | None,
    *,
    is_over_time: bool,
) -> Estimates:
    """Return the means of a result, or of its differences in some pairs. Each of the `attacks` has its own means."""
    separated = [*places, *attacks]
    if is_over_time:
        estimates = over_time(result, name, separated, pairs, time_column, attacks=attacks)
    elif pairs is None:
        estimates = by_setting(result.runs, name, separated)
    else:
        change = pairs.subtract_partners(read_outcome(result.runs, name))
        estimates = by_setting(
            result.runs.iloc[pairs.treated], name, separated, change, compared_runs=result.runs
        )
    if pairs is None:
        return estimates

    title = estimates.title
    is_change = name in list_changes(result.runs) and not has_traitors(result.runs[pairs.is_baseline])
    if not is_change:
        title = Title(f"Difference in {title.phrase}", title.unit)
    return estimates._replace(numbers=estimates.numbers.assign(is_bound=False), title=title, span=(0,))


def _is_over_time(result: Result, y: str, x: str, by: str, factors: Sequence[str]) -> bool:
    """Return whether the horizontal axis has the steps. Raise InputError if the result cannot be drawn like this."""
    is_final = _has_final_value(result, y)
    if not is_final and x not in ("", STEP):
        raise InputError(f"{y} is recorded only over time", f'use x="step" and by="{x}"')
    if is_final and not x and list(factors) == [by]:
        raise InputError(f"{by} is the only factor with several levels", f'use x="{by}"')
    has_steps = "steps" in result.manifest["plan"]["record"]
    has_curve = has_steps and y in list_step_columns(result)
    return x == STEP or not is_final or (has_curve and not factors)


def _has_final_value(result: Result, y: str) -> bool:
    """Return whether a result has one value for each run. Raise InputError if it has no values over time either."""
    recorded = list_step_columns(result)
    columns = add_needed_trade_names(result.runs, {y} - {*recorded}).columns
    is_stored = y in columns or y in issues([*columns])
    is_derived = y in quantities and y not in recorded
    is_final = is_stored or is_derived
    if is_final or y in recorded:
        return is_final
    combined = [name for name, quantity in quantities.items() if quantity.fits_columns(set(columns))]
    known = [
        *list_properties(result),
        *list_numeric_outcomes(result),
        *combined,
        *recorded,
        *find_reporters(result),
    ]
    raise add_reporter_advice(UnknownNameError("column of this result", y, known), result, y)


def _require_steps(result: Result, names: Sequence[str]) -> None:
    """Raise InputError unless all these results were recorded over time."""
    recorded = list_step_columns(result)
    unrecorded = [name for name in names if name not in recorded]
    only_final = [name for name in unrecorded if _has_final_value(result, name)]
    if not only_final:
        return
    y = only_final[0]
    column = result.columns["runs"].get(y)
    is_reporter = y in find_reporters(result) or (column is not None and column.meaning == y)
    advice = ""
    if is_reporter and "trajectories" not in result.manifest["plan"]["record"]:
        advice = '; to draw a reporter of agents over time, repeat the sweep with record=["trajectories"]'
    raise InputError(
        f"{y} is one number for each run",
        f"draw it against a factor, or a column over time ({', '.join(recorded) or 'none'}){advice}",
    )


def list_step_columns(result: Result) -> list[str]:
    """Return the columns of the frame of steps, and the reporters of agents, that can be drawn over time."""
    names = [*result.columns.get("steps", ())]
    if "trajectories" in result.manifest["plan"]["record"]:
        names += [*find_reporters(result), *find_honest_reporters(result)]
    return [name for name in dict.fromkeys(names) if name not in ("run", STEP)]
