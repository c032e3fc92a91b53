"""The rule that decides what an alternative does to the means of a sweep and to the differences between them.

1. The *smallest effect* is 0.05 for a share, and otherwise 5 % of the sweep's largest absolute mean.
2. A mean or a difference has *changed* if its paired change is that large, and significant at 1 % after Bonferroni's
   correction for all means and differences. The intervals are those of `against` and `versus`.
3. A difference is *present* if it is that large, and its 95 % interval excludes 0. This decides whether a changed
   difference reverses, vanishes, appears or only shifts.
4. A reversal needs no smallest effect, because a paper can rest on the sign of a small difference. It only has to
   exceed numerical errors. The mean of a column such as `traitor_change` is a difference, and can reverse too.
5. A lack of significance is no evidence of equality. Without a change, the verdict is therefore "holds" only if no mean
   has moved by the smallest effect.
"""

from collections.abc import Sequence
from enum import StrEnum
from typing import NamedTuple

import numpy as np
import pandas as pd
from numpy.typing import ArrayLike, NDArray

from ..statistics.endings import Outcome
from ..statistics.pairs import Pairs
from ..statistics.summary import summarise

__all__ = ["MIN_PAIRS", "Finding", "Verdict", "judge_alternative"]

MIN_PAIRS = 3
"""The smallest number of paired runs that can show a change."""

_SMALLEST_EFFECT = 0.05
_RISK = 0.01  # of a chance finding in one row of the table
_MAX_UNPAIRED_SHARE = 0.05
_ROUNDING = 1e-9


class Verdict(StrEnum):
    """What an alternative does, from the mildest verdict to the gravest."""

    HOLDS = "holds"
    UNCLEAR = "unclear"
    SHIFTS = "shifts"
    APPEARS = "appears"
    VANISHES = "vanishes"
    REVERSES = "reverses"


class Finding(NamedTuple):
    """The verdict on the mean at a `setting`, or on its difference from a `baseline` setting."""

    verdict: Verdict
    setting: int
    baseline: int | None
    before: float
    after: float
    after_low: float
    after_high: float
    lacks_values: bool = False
    """Whether the verdict is unclear because runs have no value, so that more replicates would not help."""


def judge_alternative(
    outcome: Outcome,
    replicates: Sequence[int],
    changed: Sequence[int],
    comparisons: Sequence[tuple[int, int]],
    *,
    resolution: float = 0.0,
    is_difference: bool = False,
    shifts: NDArray[np.float64] | None = None,
) -> Finding:
    """Return the gravest finding. A changed difference comes before a changed mean.

    Parameters
    ----------
    outcome
        Blocks of ``max(replicates)`` runs: one for each setting of the sweep, and then the same with the alternative.
    replicates
        The number of runs at each setting. The rest of its blocks is NaN.
    changed
        The settings to which the alternative applies.
    comparisons
        The baseline and the other setting of each difference.
    resolution
        The size below which values are numerical errors.
    is_difference
        Whether each value is already a difference between two runs.
    shifts
        What must be added to the differences if traitors have moved: a block for each comparison, and then the same
        with the alternative.
    """
    size = max(replicates)
    before, after = _split_halves(_estimate_blocks(outcome, size))
    is_share = outcome.is_share or outcome.padding is not None
    scale = 1.0 if is_share else before["mean"].abs().fillna(0).max()
    resolution = max(resolution, _ROUNDING, _ROUNDING * scale)
    smallest = max(_SMALLEST_EFFECT * scale * (1 - _ROUNDING), resolution)
    confidence = 1 - _RISK / (len(replicates) + len(comparisons))

    finding = _judge_differences(
        outcome, size, comparisons, shifts, smallest=smallest, resolution=resolution, confidence=confidence
    )
    if finding and finding.verdict == Verdict.REVERSES:
        return finding

    changes = _estimate_changes(outcome, size, confidence)
    is_reversed = _mark_reversals(before, after, changes, resolution)
    if is_difference and is_reversed.any():
        distances = (after["mean"] - before["mean"]).abs()
        setting = int(distances.where(is_reversed).argmax())
        return Finding(Verdict.REVERSES, setting, None, *_read_numbers(before, after, setting))
    if finding:
        return finding

    movement = (after - before)[["mean", "mean_upper"]].abs().max(axis=1).iloc[list(changed)].fillna(-1)
    has_changed = _find_signs(changes, smallest)[list(changed)] != 0
    has_value_before, has_value_after = outcome.values.notna().to_numpy().reshape(2, -1, size)
    unpaired_shares = (has_value_before != has_value_after).sum(axis=1) / np.array(replicates)
    has_pairs = (before["mean"].notna().to_numpy() & has_value_after.any(axis=1))[list(changed)].any()

    setting = changed[int(movement.argmax())]
    verdict = Verdict.UNCLEAR
    lacks_values = False
    if has_changed.any():
        verdict = Verdict.SHIFTS
        setting = changed[int(movement.where(has_changed).argmax())]
    elif unpaired_shares.max() > _MAX_UNPAIRED_SHARE:
        setting = int(unpaired_shares.argmax())
        lacks_values = True
    elif not has_pairs:
        lacks_values = True
    elif movement.max() < smallest:
        verdict = Verdict.HOLDS
    return Finding(verdict, setting, None, *_read_numbers(before, after, setting), lacks_values)


def _judge_differences(
    outcome: Outcome,
    size: int,
    comparisons: Sequence[tuple[int, int]],
    shifts: NDArray[np.float64] | None,
    *,
    smallest: float,
    resolution: float,
    confidence: float,
) -> Finding | None:
    """Return the gravest finding among the differences that have changed, if there are any."""
    if not comparisons:
        return None

    setting_count = len(outcome.values) // (2 * size)
    baselines, treated = np.concatenate([comparisons, np.add(comparisons, setting_count)]).T
    differences = _subtract_blocks(outcome, size, treated, baselines)
    if shifts is not None:
        least, greatest = differences.compute_range()
        possible = (least + shifts, greatest + shifts)
        differences = differences._replace(values=differences.values + shifts, possible=possible)
    changes = _estimate_changes(differences, size, confidence)
    is_significant = _find_signs(changes, resolution) != 0
    if not is_significant.any():
        return None

    before, after = _split_halves(_estimate_blocks(differences, size))
    is_reversed = _mark_reversals(before, after, changes, resolution)
    has_changed = _find_signs(changes, smallest) != 0
    signs_before = _find_signs(before, smallest)
    signs_after = _find_signs(after, smallest)

    findings = []
    for row in np.flatnonzero(is_reversed | has_changed).tolist():
        old, new, low, high = _read_numbers(before, after, row)
        if is_reversed[row]:
            verdict = Verdict.REVERSES
        else:
            verdict = _classify_change(old, new, signs_before[row], signs_after[row])
        baseline, setting = comparisons[row]
        findings.append(Finding(verdict, setting, baseline, old, new, low, high))
    return max(
        findings,
        key=lambda found: (list(Verdict).index(found.verdict), abs(found.after - found.before)),
        default=None,
    )


def _mark_reversals(
    before: pd.DataFrame, after: pd.DataFrame, changes: pd.DataFrame, resolution: float
) -> NDArray[np.bool_]:
    """Mark the estimates that have changed significantly, and whose intervals lie on opposite sides of 0."""
    is_significant = _find_signs(changes, resolution) != 0
    has_opposite_signs = _find_signs(before, resolution) * _find_signs(after, resolution) < 0
    return np.asarray(is_significant & has_opposite_signs)


def _classify_change(old: float, new: float, old_sign: int, new_sign: int) -> Verdict:
    """Return the verdict on a difference that has changed, but not reversed. Its sign is 0 where it is not present."""
    if old_sign and not new_sign and new / old < 0.5:
        return Verdict.VANISHES
    if new_sign and not old_sign and old / new < 0.5:
        return Verdict.APPEARS
    return Verdict.SHIFTS


def _estimate_changes(outcome: Outcome, size: int, confidence: float) -> pd.DataFrame:
    """Return the mean by which each block of the second half differs from its partner in the first half."""
    first, second = np.arange(len(outcome.values) // size).reshape(2, -1)
    return _estimate_blocks(_subtract_blocks(outcome, size, second, first), size, confidence)


def _find_signs(estimates: pd.DataFrame, smallest: float) -> NDArray[np.int64]:
    """Return the sign of each mean, or 0 if the mean is small or its interval includes 0."""
    is_positive = (estimates["mean_low"] > 0) & (estimates["mean"] >= smallest)
    is_negative = (estimates["mean_high"] < 0) & (estimates["mean_upper"] <= -smallest)
    return np.select([is_positive, is_negative], [1, -1], 0)


def _subtract_blocks(outcome: Outcome, size: int, treated: ArrayLike, baselines: ArrayLike) -> Outcome:
    """Return a block of paired differences for each treated block and its baseline."""
    runs = np.arange(len(outcome.values)).reshape(-1, size)
    partners = runs[np.asarray(baselines)].ravel()
    pairs = Pairs([], [], np.isin(runs.ravel(), partners), runs[np.asarray(treated)].ravel(), partners)
    return pairs.subtract_partners(outcome)


def _estimate_blocks(outcome: Outcome, size: int, confidence: float = 0.95) -> pd.DataFrame:
    """Return the mean of each block with its interval. With inconclusive runs, it ranges up to `mean_upper`."""
    blocks = pd.DataFrame({"block": np.arange(len(outcome.values)) // size}, index=outcome.values.index)
    table = summarise(
        blocks, ["block"], outcomes={"mean": outcome}, confidence=confidence, is_known_random=True
    )
    upper = table.get("mean_upper", table["mean"])

    # equal values have no t interval, but a deterministic change must count
    counts = outcome.compute_range().lower.notna().to_numpy().reshape(-1, size).sum(axis=1)
    low = table["mean_low"].fillna(table["mean"]).where(counts >= MIN_PAIRS)
    high = table["mean_high"].fillna(upper).where(counts >= MIN_PAIRS)
    return pd.DataFrame({"mean": table["mean"], "mean_upper": upper, "mean_low": low, "mean_high": high})


def _split_halves(estimates: pd.DataFrame) -> tuple[pd.DataFrame, pd.DataFrame]:
    middle = len(estimates) // 2
    return estimates.iloc[:middle], estimates.iloc[middle:].reset_index(drop=True)


def _read_numbers(before: pd.DataFrame, after: pd.DataFrame, row: int) -> tuple[float, float, float, float]:
    new = after.iloc[row]
    return before["mean"].iloc[row], new["mean"], new["mean_low"], new["mean_high"]
