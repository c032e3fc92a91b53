"""Incentives: what one more liar gains, and the shares of liars at which no party wants to change.

**Temptation.** T(k) is a party's gain as one of k + 1 liars, minus its gain if only the other k parties lie. Both runs
have the same random numbers.
**Equilibria.** Each of n parties lies with the probability p. A party then expects g(p) from its own lie, which is the
mean of T(k) for a binomial number k of the n - 1 others [1]_. A share p is stable if g falls through zero there, and a
tipping point if g rises. The share 0 is stable if g starts negative, and the share 1 if g ends positive. This assumes
that parties choose between honesty and one lie, before they know their places and the choices of others.
**Uncertainty.** The intervals of equilibria come from resamples of whole replicates [2]_.

References
----------
.. [1] J. Peña, L. Lehmann, G. Nöldeke, "Gains from switching and evolutionary stability in multi-player matrix games",
       arXiv:1310.0498.
.. [2] B. Wiedenbeck, B.-A. Cassell, M. P. Wellman, "Bootstrap statistics for empirical games", AAMAS 2014.
"""

from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray
from scipy.special import ndtr, stdtrit
from scipy.stats import binom

from ...agents.errors import InputError
from ..runs.frames import at_the_end
from ..runs.scenarios import described
from ..runs.verdicts import ATTACK
from ..statistics.endings import is_cut
from ..statistics.intervals import mean_interval
from ..statistics.summary import factors

__all__ = [
    "MEASURED",
    "SHARES",
    "by_role",
    "equilibria",
    "estimate",
    "expected",
    "game_settings",
    "temptations",
    "with_pairs",
]

Floats = NDArray[np.float64]

MEASURED = "one more liar"
"""In the table of the measure, the kind of the rows that are no equilibria."""

SHARES = np.linspace(0, 1, 1001)
"""The probabilities of a lie at which g is computed."""

_RESAMPLES = 1_000
_ROUNDING = 1e-6  # smaller changes of a gain, as a share of the run's greatest gain, are numerical errors


def game_settings(runs: pd.DataFrame) -> list[str]:
    """Return the conduct and the other settings that vary, apart from the number of traitors."""
    return factors(runs, "conduct", pooled=["traitors"])


def with_pairs(runs: pd.DataFrame) -> pd.DataFrame:
    """Return the runs for which another run has one traitor fewer. The column `control` has the number of that run.

    The columns `is_paired` and `is_cut` say whether both runs finished, and whether a limit cut one of them.
    """
    runs = described(runs).drop(columns="control", errors="ignore")
    runs = runs.assign(is_paired=runs["status"] == "ok", is_cut=is_cut(runs))
    same = [*game_settings(runs), "seed", "replicate", "traitors"]
    # without traitors, one run can serve all conducts and placements
    fewer = [name for name in same if name.partition(".")[0] not in ATTACK]
    earlier = runs.assign(traitors=runs["traitors"] + 1).sort_values(
        "is_paired", ascending=False, kind="stable"
    )
    parts = []
    for later, names in ((runs[runs["traitors"] == 1], fewer), (runs[runs["traitors"] > 1], same)):
        controls = earlier.drop_duplicates(names)[[*names, "run", "is_paired", "is_cut"]]
        parts.append(later.merge(controls, on=names, suffixes=("", "_before")))
    pairs = pd.concat(parts).sort_values("run", ignore_index=True).rename(columns={"run_before": "control"})
    if pairs.empty:
        raise InputError(
            "incentives need runs that differ only by one more traitor, with the same random numbers; sweep "
            "consecutive numbers, such as traitors=0..4"
        )
    pairs["is_paired"] &= pairs.pop("is_paired_before")
    pairs["is_cut"] |= pairs.pop("is_cut_before")
    return pairs


def temptations(pairs: pd.DataFrame, parties: pd.DataFrame) -> pd.DataFrame:
    """Add the `temptation` and the `liar_role` of the additional liar to the result of `with_pairs`.

    `total` and `total_before` are the gains of all parties in the two runs. Failed pairs have no values.

    Raises
    ------
    InputError
        If the traitors of a run are not those of its control run and one more.
    """
    gains, lies, roles = _accounts(parties)
    done = pairs[pairs["is_paired"]]
    after, before = (gains.reindex(done[name]).to_numpy() for name in ("run", "control"))
    lying, lied = (lies.reindex(done[name], fill_value=False).to_numpy() for name in ("run", "control"))
    is_new = lying & ~lied
    if (is_wrong := (lied & ~lying).any(axis=1) | (is_new.sum(axis=1) > 1)).any():
        run = done[is_wrong].iloc[0]
        raise InputError(
            f"placement={run.get('placement')} moves other traitors when it adds traitor {run['traitors']}, so the "
            "gain of one more liar is unknown; use placement=random"
        )
    change = np.where(is_new, after - before, 0).sum(
        axis=1
    )  # a party without sessions has no rows, and gains 0
    change[np.abs(change) <= _ROUNDING * np.abs(before).max(axis=1, initial=0)] = 0
    role = roles.reindex(done["run"]).to_numpy()[np.arange(len(done)), is_new.argmax(axis=1)]
    columns = {"temptation": change, "total": after.sum(axis=1), "total_before": before.sum(axis=1)}
    found = pd.DataFrame(columns, index=done.index).replace([np.inf, -np.inf], np.nan)
    found["liar_role"] = np.where(is_new.any(axis=1), role, "")
    return pairs.drop(columns=[*found], errors="ignore").join(found)


def _accounts(parties: pd.DataFrame) -> tuple[pd.DataFrame, pd.DataFrame, pd.DataFrame]:
    """Return the last gain, the lying and the role, with a row for each run and a column for each party.

    The role is empty in models without roles, and None in a run in which a party has several sides.
    """
    rows = at_the_end(parties)
    sides = (
        rows["buys"].map({True: "buyer", False: "seller"}) if "buys" in rows.columns else rows.get("side", "")
    )
    own = rows.assign(side=sides, is_lost=rows["gain"].isna()).groupby(["run", "party"])
    gains = own["gain"].sum().mask(own["is_lost"].any()).unstack(fill_value=0.0)
    is_mixed = (own["side"].nunique() > 1).groupby("run").transform("any")
    roles = own["side"].first().astype(object).mask(is_mixed, None).unstack()
    return gains.astype(float), own["traitor"].any().astype(bool).unstack(fill_value=False), roles


def by_role(pairs: pd.DataFrame) -> dict[str, pd.DataFrame]:
    """Return the pairs of one setting by the role of the additional liar; none if parties have no single role."""
    roles = pairs.loc[pairs["is_paired"], "liar_role"]
    names = [] if roles.isna().any() else sorted({*roles} - {""})
    return {role: pairs[pairs["liar_role"] == role] for role in names}


def estimate(pairs: pd.DataFrame, name: str = "temptation") -> dict[str, float]:
    """Return the mean temptation with Student's interval. Several equal values count as exact."""
    values = pairs.groupby(["seed", "replicate"])["temptation"].mean().dropna()
    low, high = mean_interval(values)
    if len(values) > 1 and np.isnan(low):
        low = high = values.mean()
    return {name: values.mean(), f"{name}_low": low, f"{name}_high": high}


def expected(values: Floats, shares: Floats = SHARES) -> Floats:
    """Return the mean of the values for 0, 1, 2 ... liars, if each party lies with each of some probabilities.

    >>> expected(np.array([0.0, 0.0, 8.0]), np.array([0.5, 1.0])).round(9).tolist()
    [2.0, 8.0]
    """
    return np.asarray(binom.pmf(np.arange(len(values)), len(values) - 1, shares[:, None]) @ values)


def equilibria(pairs: pd.DataFrame) -> list[dict[str, Any]]:
    """Return the `kind`, `share`, `welfare` and `certainty` of each equilibrium of one setting, with intervals.

    The list is empty unless the traitors are placed at random, and a replicate has all numbers of them.
    """
    pairs = pairs.dropna(subset=["temptation", "total", "total_before"])
    if {*pairs["placement"]} != {"random"} or pairs["nodes"].nunique() > 1:
        return []
    counts = range(1, int(pairs["nodes"].iloc[0]) + 1)
    means = pairs.groupby(["traitors", "seed", "replicate"])[["temptation", "total", "total_before"]].mean()
    whole = means.unstack(["seed", "replicate"]).reindex(counts).dropna(axis=1)
    if whole.empty:
        return []
    totals = np.vstack([whole["total_before"].to_numpy()[:1], whole["total"]])
    size = totals.shape[1]
    resamples = np.random.default_rng(0).multinomial(size, [1 / size] * size, _RESAMPLES)
    weights = np.vstack([np.ones(size), resamples]).T / size  # the first column is the sample itself
    found = [_rest_points(curve) for curve in expected(whole["temptation"].to_numpy() @ weights).T]
    kinds = [[kind for kind, _ in points] for points in found]
    alike = [draw for draw, pattern in enumerate(kinds) if pattern == kinds[0]]
    totals = totals @ weights[:, alike]
    certainty = (len(alike) - 1) / _RESAMPLES if size > 1 else np.nan
    rows = []
    for place, kind in enumerate(kinds[0]):
        shares = np.array([found[draw][place][1] for draw in alike])
        welfare = expected(totals, shares).diagonal() / np.where(totals[0] > 0, totals[0], np.nan)
        ends = _resampled("share", shares, size) | _resampled("welfare", welfare, size)
        rows.append({"kind": kind, **ends, "certainty": certainty})
    return rows


def _rest_points(curve: Floats) -> list[tuple[str, float]]:
    """Return the kind and the share of each equilibrium, given g at `SHARES`."""
    shares, gains = SHARES[curve != 0], curve[curve != 0]
    if not len(gains):
        return [("no effect", np.nan)]
    points = [("stable", 0.0)] if gains[0] < 0 else []
    for left in np.flatnonzero(np.diff(gains > 0)):
        part = gains[left] / (gains[left] - gains[left + 1])
        share = shares[left] + part * (shares[left + 1] - shares[left])
        points.append(("stable" if gains[left] > 0 else "tipping point", share))
    return [*points, ("stable", 1.0)] if gains[-1] > 0 else points


def _resampled(name: str, values: Floats, size: int) -> dict[str, float]:
    """Return the first value, and a 95 % interval from its resamples, which have `size` replicates."""
    low = high = np.nan
    if size > 1:  # plain percentiles would be too close together with few replicates
        tail = ndtr(stdtrit(size - 1, 0.025) * np.sqrt(size / (size - 1)))
        low, high = np.quantile(values, [tail, 1 - tail])
    return {name: values[0], f"{name}_low": low, f"{name}_high": high}
