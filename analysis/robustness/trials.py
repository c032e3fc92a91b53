"""Run a sweep with each alternative, after a check that the present code still gives the stored results."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Any, NamedTuple

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...core.errors import InputError, quote_value
from ...experiments.executors.running import check_options, run_plan_quietly
from ...experiments.folders.opened_files import OpenedFiles
from ...experiments.frames.gain_changes import list_changes
from ...experiments.frames.outcomes import NO_OUTCOMES
from ...experiments.plans.plan import Plan, check_integer
from ...experiments.replays.replaying import warn_of_changed_builders
from ...experiments.result import Result
from ...experiments.user_code.origins import list_names_without_full_checksum
from ...models.records import has_traitors
from ..runs.headlines import find_headlines
from ..runs.renamed_columns import find_meant_column
from ..runs.reporters import add_reporter_means
from ..runs.traitor_effects import advise_on_missing_change, find_pooled_gain, list_main_changes
from ..statistics.endings import MAX_CONVERGED_ERROR, Outcome, has_converged, read_outcome
from ..statistics.population_notes import describe_populations
from .call_variants import describe_call_variant
from .changes import Variant
from .moved_gains import compute_comparison_shifts, read_gain_blocks
from .original import Original
from .remarks import describe_unusual_endings, list_new_cautions
from .table import Trial, build_table
from .variants import build_variants
from .verdicts import MIN_PAIRS, Finding, Verdict, judge_alternative

__all__ = ["can_test_column", "suggest_columns", "try_alternatives"]

_MIN_REPLICATES = 20
_MAX_UNFINISHED_SHARE = 0.05


class _Values(NamedTuple):
    """A result of the runs, arranged so that partners have the same place."""

    ends: NDArray[np.float64]
    """The least and the greatest value of each run, which differ if it is inconclusive: (settings, replicates, 2)."""
    outcome: Outcome
    """The result as a summary reads it, which determines the kind of interval."""
    is_lower_bound: NDArray[np.bool_]
    """For each setting, whether so many durations had not ended that the mean is only a lower bound."""
    is_special: NDArray[np.bool_] = np.ones((0, 0), dtype=bool)
    """Whether each run belongs to the special case of the outcome, if it has one: (settings, replicates)."""
    gain_blocks: Sequence[pd.DataFrame] = ()
    """For each setting, what is needed to regroup the gains of its runs; empty for other results."""


def try_alternatives(
    result: Result,
    column: str,
    own: Mapping[str, Any],
    *,
    replicates: int | None,
    workers: int,
    progress: bool | None,
) -> pd.DataFrame:
    """Return the table of `Result.robustness`. All arguments are checked before the first run."""
    check_options(workers, time_limit=None, overwrite=None)
    original = Original(result)
    column = _choose_column(result, column)
    counts = _count_replicates(original, replicates)
    variants = build_variants(original, own)
    plans = [_plan_variant(original, variant, column, counts) for variant in variants]

    run = partial(run_plan_quietly, workers=workers, progress=progress)
    before = _repeat_original(original, column, counts, run)
    trials = [
        _judge_variant(original, variant, column, counts, before, run(plan))
        for variant, plan in zip(variants, plans, strict=True)
    ]
    return build_table(original, column, counts, trials)


def suggest_columns(result: Result, shown: Sequence[str]) -> list[str]:
    """Return the results that the reader of a summary can and should test, among those `shown`.

    The first result is the one that a plot draws. But a lie that only moves money leaves the efficiency at 1 under most
    assumptions, so the change of the honest parties, or of one of their classes, follows.
    """
    suggested = [shown[0]] if can_test_column(result, shown[0]) else []
    for name in list_main_changes(result.runs):
        if name in shown and name.startswith("honest_change") and can_test_column(result, name):
            return suggested if name in suggested else [*suggested, name]
    return suggested


def can_test_column(result: Result, column: str) -> bool:
    """Return whether `Result.robustness` accepts a result as its argument."""
    try:
        _choose_column(result, column)
    except InputError:
        return False
    return True


def _choose_column(result: Result, column: object) -> str:
    if not isinstance(column, str) or column in (*result.factors, *NO_OUTCOMES, "seconds"):
        example = find_headlines(result).names[0]
        raise InputError(
            f"{quote_value(column)} is not a result to test", f'name one, as in robustness("{example}")'
        )

    name = find_meant_column(result, column) if column else find_headlines(result).names[0]
    outcome = read_outcome(add_reporter_means(result, [name]).runs, name)
    if outcome.compute_range().lower.isna().all():
        advice = advise_on_missing_change(result.runs, name).replace("`", "") or "name another result"
        raise InputError(f"no run has a value of {name}", advice)
    return name


def _count_replicates(original: Original, asked: int | None) -> list[int]:
    """Return the number of replicates at each setting. The numbers differ after a sweep with `until`."""
    seeds = original.result._layout.listed_seeds
    if asked is None:
        least = min(len(seeds), _MIN_REPLICATES) if seeds else _MIN_REPLICATES
        return [max(int(setting.runs["replicate"].max()) + 1, least) for setting in original.settings]

    check_integer("replicates", asked, MIN_PAIRS)
    if seeds and asked > len(seeds):
        raise InputError(
            f"replicates={asked}, but the sweep lists {len(seeds)} seeds", "repeat it with more seeds"
        )
    return [int(asked)] * len(original.settings)


def _plan_variant(original: Original, variant: Variant, column: str, counts: Sequence[int]) -> Plan:
    plan = original.plan_with_baselines(column, variant.levels, counts)
    return replace(plan, call_defaults=tuple(variant.call_defaults.items()))


def _repeat_original(
    original: Original, column: str, counts: Sequence[int], run: Callable[[Plan], Result]
) -> _Values:
    """Return the values without an alternative. Raise InputError if a repeated run differs from the stored one.

    If no replicate is missing and the code is known to be the same, one replicate suffices as a check.
    """
    result = original.result
    settings = original.settings
    size = max(counts)
    stored = _read_values(result, column, [setting.point for setting in settings], size)
    is_stored = np.array([np.isin(range(size), setting.runs["replicate"]) for setting in settings])

    points = {position: setting.levels for position, setting in enumerate(settings)}
    plan = original.plan_with_baselines(column, points, [1] * len(points))
    warn_of_changed_builders(result.manifest, plan.points.builders.values())
    has_same_files = not OpenedFiles(result.folder, plan.read_values().code_files).describe_changes()
    can_reuse_runs = is_stored.sum() == sum(counts) and has_same_files and _has_same_code(result, plan)
    if not can_reuse_runs:
        plan = original.plan_with_baselines(column, points, counts)
    repetition = run(plan)
    repeated = _read_values(repetition, column, range(len(points)), size)

    is_equal = np.isclose(stored.ends, repeated.ends, rtol=1e-6, atol=1e-12, equal_nan=True).all(axis=2)
    differing = np.argwhere((is_stored & ~is_equal)[:, : plan.replicates])
    if len(differing):
        position, replicate = differing[0]
        number = settings[position].point * result.replicates + replicate
        errors = repetition.failed.set_index("run")["error"]
        if error := errors.get(position * repetition.replicates + replicate):
            raise InputError(
                f"run {number} now fails ({error})", "remove the cause, and call robustness again"
            )
        raise InputError(
            f"run {number} now gives another value of {column}, which would look like the effect of an assumption",
            "if the code has changed, repeat the sweep, and otherwise take all random numbers from the model's rng",
        )
    return stored if can_reuse_runs else repeated


def _has_same_code(result: Result, plan: Plan) -> bool:
    """Return whether checksums show that all stored runs come from the present code and packages."""
    now = plan.identity()
    if list_names_without_full_checksum(now):
        return False
    return all(
        session.get("code") == now["code"] and now["versions"].items() <= session["versions"].items()
        for session in result.manifest["sessions"]
    )


def _read_values(result: Result, column: str, points: Sequence[int], size: int) -> _Values:
    """Return the values of the first `size` replicates at some points; NaN where there is no finite value."""
    runs = add_reporter_means(result, [column]).runs
    try:
        outcome = read_outcome(runs, column)
    except InputError:  # an alternative can remove a column, such as the price of a negotiation
        outcome = Outcome(pd.Series(np.nan, index=runs.index))

    places = pd.MultiIndex.from_arrays([runs["run"] // result.replicates, runs["replicate"]])
    table = pd.DataFrame(np.column_stack(outcome.compute_range()), index=places, dtype=float)
    wanted = pd.MultiIndex.from_product([list(points), list(range(size))])
    ends = table.reindex(wanted).to_numpy()
    finite_ends = np.where(np.isfinite(ends), ends, np.nan).reshape(len(points), size, 2)

    is_unfinished = outcome.gaps.get("unfinished", pd.Series(False, index=runs.index))
    shares = is_unfinished.groupby(runs["run"] // result.replicates).mean().reindex(list(points))
    is_lower_bound = shares.to_numpy(dtype=float) > _MAX_UNFINISHED_SHARE

    is_special = np.ones(len(wanted), dtype=bool)
    if outcome.special_case:
        is_special = outcome.special_case.runs.set_axis(places).reindex(wanted, fill_value=True).to_numpy()
    gain_blocks = read_gain_blocks(result, column, points, size)
    return _Values(finite_ends, outcome, is_lower_bound, is_special.reshape(len(points), size), gain_blocks)


def _judge_variant(
    original: Original, variant: Variant, column: str, counts: Sequence[int], before: _Values, result: Result
) -> Trial:
    """Compare the `result` of a variant with the values before. Settings that it leaves alone keep their values."""
    changed = list(variant.levels)
    new = _read_values(result, column, range(len(changed)), max(counts))
    after = before.ends.copy()
    after[changed] = new.ends
    is_special = before.is_special.copy()
    is_special[changed] = new.is_special
    remarks = [*describe_call_variant(variant), *describe_unusual_endings(result.runs, column)]

    parameter = variant.parameter
    declared = original.model.reported_assumptions.alternatives
    # a change grows with the periods, as its gain does
    summed = find_pooled_gain(original.result.runs, column)
    if any(alternative.parameter == parameter and summed in alternative.sums for alternative in declared):
        for position, levels in variant.levels.items():
            former = getattr(original.settings[position].scenario, parameter)
            after[position] *= former / float(levels[parameter])
        remarks.append(f"{column} is rescaled to the sweep's number of {parameter}")

    comparisons = [pair for pair in original.list_comparisons() if variant.refusals.keys().isdisjoint(pair)]
    if unfair := _find_unfair_comparisons(original, variant, comparisons):
        comparisons = [pair for pair in comparisons if pair not in unfair]
        remarks.append("numbers of traitors with unequal thresholds are not compared")

    resolution = MAX_CONVERGED_ERROR if has_converged(original.result.runs, before.outcome) else 0.0
    outcome = _join_values(before, new._replace(ends=after, is_special=is_special))
    candidates = _order_settings(original, column, changed)
    is_difference = column in list_changes(original.result.runs)
    shifts = _compute_shifts_before_and_after(
        column, comparisons, before, dict(zip(changed, new.gain_blocks, strict=False))
    )
    finding = judge_alternative(
        outcome,
        counts,
        candidates,
        comparisons,
        resolution=resolution,
        is_difference=is_difference,
        shifts=shifts,
    )
    if _rests_on_lower_bounds(finding, variant, before, new):
        finding = finding._replace(verdict=Verdict.UNCLEAR, lacks_values=True)
        remarks.append("the means of unfinished durations are only lower bounds")

    # missing values and unfinished durations are equal too, but their verdict is unclear
    has_same_values = np.array_equal(before.ends[changed], new.ends, equal_nan=True)
    is_identical = has_same_values and finding.verdict == Verdict.HOLDS
    cautions = list_new_cautions(original, variant, result)
    return Trial(
        variant,
        finding,
        remarks,
        cautions,
        identical_runs=len(result.runs) if is_identical else 0,
        population_notes=describe_populations(result, [column]),
    )


def _compute_shifts_before_and_after(
    column: str,
    comparisons: Sequence[tuple[int, int]],
    before: _Values,
    new_blocks: Mapping[int, pd.DataFrame],
) -> NDArray[np.float64] | None:
    """Return the shifts of all differences before, and then of those with the alternative."""
    old_blocks = before.gain_blocks
    after = [new_blocks.get(position, block) for position, block in enumerate(old_blocks)]
    count = len(old_blocks)
    later_comparisons = [(baseline + count, treated + count) for baseline, treated in comparisons]
    return compute_comparison_shifts([*old_blocks, *after], column, [*comparisons, *later_comparisons])


def _order_settings(original: Original, column: str, positions: Sequence[int]) -> list[int]:
    """Return some settings in the order in which a finding prefers them if their means move equally far.

    Without traitors, a change of gains is 0 by definition, so these settings come last.
    """
    if column not in list_changes(original.result.runs):
        return list(positions)
    return sorted(positions, key=lambda position: not has_traitors(original.settings[position].runs))


def _find_unfair_comparisons(
    original: Original, variant: Variant, comparisons: Sequence[tuple[int, int]]
) -> set[tuple[int, int]]:
    """Return the comparisons that would blame the traitors for a threshold that the variant has changed."""
    read_threshold = original.model.reported_assumptions.read_threshold
    traitors = [setting.scenario.count_traitors_by_parameter() for setting in original.settings]
    before = [read_threshold(setting.scenario) for setting in original.settings]
    after = before.copy()
    for position, levels in variant.levels.items():
        after[position] = read_threshold(original.build_scenario(levels))

    unfair = set()
    for first, second in comparisons:
        has_changed = after[first] != before[first] or after[second] != before[second]
        if has_changed and after[first] != after[second] and traitors[first] != traitors[second]:
            unfair.add((first, second))
    return unfair


def _rests_on_lower_bounds(finding: Finding, variant: Variant, before: _Values, new: _Values) -> bool:
    """Return whether a finding compares durations that had not ended, which look equal if they hit the same limit."""
    changed = list(variant.levels)
    is_bound = before.is_lower_bound.copy()
    if variant.parameter == "max_steps":  # the effect of the former limit is what this variant measures
        is_bound[changed] = False
    is_bound[changed] |= new.is_lower_bound

    if finding.verdict == Verdict.HOLDS:
        return bool(is_bound[changed].any())
    return any(is_bound[setting] for setting in (finding.setting, finding.baseline) if setting is not None)


def _join_values(before: _Values, after: _Values) -> Outcome:
    """Return one outcome with the runs before and after."""
    ends = np.concatenate([before.ends, after.ends]).reshape(-1, 2)
    least = pd.Series(ends[:, 0])
    greatest = pd.Series(ends[:, 1])
    is_inconclusive = least < greatest

    joined = before.outcome._replace(
        values=least.mask(is_inconclusive),
        gaps={"inconclusive": is_inconclusive},
        possible=(least, greatest),
        unchanged=None,
    )

    if case := before.outcome.special_case:
        # an outcome whose runs all belong to the special case no longer shows the usual kind of interval
        usual = after.outcome if case.runs.all() else before.outcome
        joined = joined._replace(is_share=usual.is_share, bounds=usual.bounds, padding=usual.padding)
        is_special = pd.Series(np.concatenate([before.is_special, after.is_special]).ravel())
        return joined.add_special_case(case._replace(runs=is_special))

    # a user's count that happens to be 0 or 1 on one side is not a share
    is_yes_or_no = before.outcome.is_share and bool(least.dropna().isin([0, 1]).all())
    has_same_bounds = is_yes_or_no or before.outcome.bounds == after.outcome.bounds
    return joined._replace(is_share=is_yes_or_no, bounds=joined.bounds if has_same_bounds else (None, None))
