"""Coverage on real runs: draw small samples from a large pool, and count the intervals that miss the pool's mean.

Each pool is a sweep over `traitors` and one other factor, so it has means, paired differences (`against`) and
differences of differences (`versus`). A sample draws whole replicates with replacement. The peer is the plain t
interval, which is a single point if all replicates are equal.

A wide interval rarely misses, but it also hides real effects. The power is therefore measured too: the share of the
samples whose interval lies on the correct side of 0, averaged over all differences of at least `SMALLEST_EFFECT`.
"""

from collections.abc import Iterator
from typing import Any, NamedTuple

import accord
import numpy as np
import pandas as pd
from accord.analysis.statistics.endings import Outcome, read_outcome
from accord.analysis.statistics.pairs import pair_with_baseline
from accord.analysis.statistics.summary import summarise
from accord.experiments.frames.outcomes import outcome_ends
from accord.experiments.plans.precision import Precision

POOL_SIZE = 500
SAMPLES = 4000
SIZES = (10, 30)
SMALLEST_EFFECT = 0.02
MAX_MISSES = {10: 0.14, 30: 0.10}  # in the worst setting, by number of replicates
FREQUENT_MISSES = 0.08
MAX_SHARE_WITH_FREQUENT_MISSES = 0.04
MIN_POWER = {"against": {10: 0.55, 30: 0.73}, "versus": {10: 0.60, 30: 0.80}}
WIDTH = 0.2  # the width that `until` asks for
MOST_REPLICATES = 120
ROUNDING = 1e-9


class Pool(NamedTuple):
    """A sweep over the number of traitors and the `levels` of another `factor`, and the `shares` that it measures."""

    model: str
    traitors: list[int]
    factor: str
    levels: list[str]
    constants: dict[str, Any]
    shares: tuple[str, ...]


MECHANISMS = ["quorum", "signed-quorum", "merkle", "averaging", "trimmed-averaging"]
ENTRIES = ("true_share", "false_share", "missing_share")
SURPLUS = ("efficiency", "network_efficiency")
DEALS = ("realised_efficiency", "efficiency", "deal_share", "zone")
LOSSES = ["loss(p=0.05)", "loss(p=0.3)"]
POOLS = (
    Pool("price-ledger", [0, 3, 12], "mechanism", MECHANISMS, {"pairs": 3}, ENTRIES),
    Pool(
        "price-ledger",
        [0, 3, 12],
        "mechanism",
        MECHANISMS,
        {"network": "barabasi-albert(n=36, m=2)", "pairs": 3},
        ENTRIES,
    ),
    Pool("market", [0, 4], "trader", ["zip", "zero-intelligence"], {"conduct": "breach"}, SURPLUS),
    Pool("market", [0, 1, 4], "network", ["complete(n=6)", "ring(n=12)"], {"conduct": "breach"}, SURPLUS),
    Pool(
        "negotiation",
        [0, 1],
        "domain",
        ["trade", "trade(value=95)"],
        {"conduct": "bluff", "network": "ring(n=6)"},
        DEALS,
    ),
    Pool(
        "averaging",
        [0, 3],
        "rule",
        ["w-msr(f=1)", "w-msr(f=2)"],
        {"network": "erdos-renyi(n=12, p=0.6)", "max_steps": 200},
        ("tolerated",),
    ),
    Pool("generals", [0, 1], "channel", LOSSES, {}, ("solved",)),
    Pool("servers", [0, 1], "channel", LOSSES, {}, ("all_answered", "unanswered")),
    Pool("negotiation", [0, 1], "conduct", ["bluff", "breach"], {}, DEALS),
)


def measure_real_runs() -> Iterator[str]:
    """Yield the comparison with the targets, and then the misses and widths by kind of interval and by result."""
    rng = np.random.default_rng(1)
    table = pd.DataFrame([row for pool in POOLS for row in resample_pool(pool, rng)])
    settings = sum(len(pool.traitors) * len(pool.levels) for pool in POOLS)
    yield f"{settings} settings with {POOL_SIZE} runs each"
    for size in SIZES:
        for line in compare_with_targets(table, size):
            yield f"{size} replicates, {line}"
    yield from map(str, table[table["misses"] > FREQUENT_MISSES].round(3).to_dict("records"))

    for columns in (["kind", "replicates"], ["model", "share"]):
        for key, part in table.groupby(columns, sort=False):
            yield (
                f"{key[0]}, {key[1]}: at most {part['misses'].max():.1%} misses, width {part['width'].mean():.2f}; "
                f"t interval {part['t_misses'].max():.1%}, width {part['t_width'].mean():.2f}"
            )


def compare_with_targets(table: pd.DataFrame, size: int) -> Iterator[str]:
    """Yield the misses and the power for one number of replicates, each with its target."""
    scores = table[table["replicates"] == size]
    yield (
        f"misses in the worst setting: {scores['misses'].max():.1%} (target: at most {MAX_MISSES[size]:.0%}); "
        f"t interval {scores['t_misses'].max():.1%}"
    )

    fixed = scores[scores["kind"] != "until"]  # its wider intervals would flatter the count
    misses_often = fixed[["misses", "t_misses"]] > FREQUENT_MISSES
    yield (
        f"intervals that miss over {FREQUENT_MISSES:.0%}: {misses_often['misses'].sum()} of {len(fixed)}, "
        f"or {misses_often['misses'].mean():.1%} (target: at most {MAX_SHARE_WITH_FREQUENT_MISSES:.0%}); "
        f"t interval {misses_often['t_misses'].mean():.1%}"
    )

    for kind, targets in MIN_POWER.items():
        effects = scores[scores["kind"] == kind].dropna(subset="power")
        yield (
            f"power of {kind} for {len(effects)} effects: {effects['power'].mean():.1%} "
            f"(target: at least {targets[size]:.0%}); t interval {effects['t_power'].mean():.1%}"
        )


def resample_pool(pool: Pool, rng: np.random.Generator) -> Iterator[dict[str, Any]]:
    """Yield the scores for each share, kind of interval, setting and number of replicates."""
    factors = {"traitors": pool.traitors, pool.factor: pool.levels, **pool.constants}
    result = accord.sweep(pool.model, factors, replicates=POOL_SIZE, seed=1, record=())
    against = pair_with_baseline(result, {"traitors": 0})
    versus = pair_with_baseline(result, {pool.factor: pool.levels[0]}).restrict_to(against.treated)

    for share in pool.shares:
        outcome = read_outcome(result.runs, share)
        change = against.subtract_partners(outcome)
        kinds = {
            "mean": outcome,
            "against": change,
            "versus": versus.subtract_partners(change),
            "until": outcome,
        }
        for kind, shown in kinds.items():
            known = result.runs.loc[shown.compute_range()[0].dropna().index]
            for setting, runs in known.groupby(["traitors", pool.factor]):
                for size in SIZES:
                    if kind == "until":
                        scores = resample_until(runs, share, size, rng)
                    else:
                        scores = resample_summary(shown, runs.index, size, rng)
                    yield {
                        "model": pool.model,
                        "share": share,
                        "kind": kind,
                        "setting": setting,
                        "replicates": size,
                        **scores,
                    }


def resample_summary(
    outcome: Outcome, index: pd.Index, size: int, rng: np.random.Generator
) -> dict[str, float]:
    """Score the intervals of summaries, for samples of the runs in an index. A range counts with its lower end."""
    pool = outcome.compute_range()[0].loc[index]
    drawn = rng.choice(index, SAMPLES * size)
    plain = Outcome(pool.loc[drawn].reset_index(drop=True), bounds=outcome.bounds)
    ours = plain._replace(is_share=outcome.is_share, padding=outcome.padding)

    samples = pd.DataFrame({"sample": np.arange(SAMPLES).repeat(size)})
    table = summarise(samples, ["sample"], outcomes={"ours": ours, "t": plain})
    scores = {}
    for prefix, name in (("", "ours"), ("t_", "t")):
        low, high = (table[f"{name}_{end}"].fillna(table[name]) for end in ("low", "high"))
        scores |= score_intervals(low, high, pool.mean(), prefix)
    return scores


def resample_until(runs: pd.DataFrame, share: str, first: int, rng: np.random.Generator) -> dict[str, float]:
    """Score the intervals at which `until` stops adding replicates."""
    pool = outcome_ends(runs, share)[0].reset_index(drop=True)
    drawn = rng.integers(len(pool), size=(SAMPLES // 4, MOST_REPLICATES))
    ours = pd.DataFrame({"result": pool})
    ours.attrs["shares"] = ["result"]
    plain = pd.DataFrame({"result": pool.astype(float)})

    scores = {}
    for prefix, frame in (("", ours), ("t_", plain)):
        low, high = add_replicates(frame, drawn, Precision({"result": WIDTH}, first, MOST_REPLICATES))
        scores |= score_intervals(low, high, pool.mean(), prefix)
    return scores


def add_replicates(pool: pd.DataFrame, drawn: Any, precision: Precision) -> Any:
    """Return the last limits of each row of `drawn`, whose replicates are added round by round."""
    limits = np.empty((2, len(drawn)))
    unfinished = np.arange(len(drawn))
    for size in precision.rounds:
        runs = pool.iloc[drawn[unfinished, :size].ravel()].reset_index(drop=True)
        points = np.arange(len(unfinished)).repeat(size)
        latest = precision.compute_intervals(runs, "result", points, len(unfinished))[0]
        limits[:, unfinished] = np.where(
            np.isnan(latest), runs["result"].to_numpy(dtype=float)[::size], latest
        )
        unfinished = unfinished[precision.wide(runs, points, len(unfinished))["result"]]
        if not len(unfinished):
            break
    return limits


def score_intervals(low: Any, high: Any, mean: float, prefix: str) -> dict[str, float]:
    """Return the share of the intervals that miss a mean, their width and, unless the mean is tiny, their power."""
    is_miss = (low > mean + ROUNDING) | (high < mean - ROUNDING)
    scores = {f"{prefix}misses": float(np.mean(is_miss)), f"{prefix}width": float(np.mean(high - low))}
    if abs(mean) >= SMALLEST_EFFECT:
        is_found = low > ROUNDING if mean > 0 else high < -ROUNDING
        scores[f"{prefix}power"] = float(np.mean(is_found))
    return scores
