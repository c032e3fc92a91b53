"""Incentives: what one more liar gains, and the shares of liars at which no party wants to change.

The temptation T(k) is a party's gain as one of k + 1 liars, minus its gain if only the other k parties lie. If each of
n parties lies with the probability p, a party expects g(p) from its own lie: the mean of T(k) for a binomial number k
of the n - 1 others (Peña, Lehmann and Nöldeke, arXiv:1310.0498). A share p is stable if g falls through zero there, and
a tipping point if g rises. The share 0 is stable if g starts negative, and the share 1 if g ends positive.
"""

from typing import Any

import numpy as np
import pandas as pd
from scipy.stats import binom, norm, t

from ...core.errors import InputError
from ...core.frame_types import FloatSeries
from ..runs.scenarios import described
from ..runs.verdicts import ATTACK_FACTORS
from ..statistics.endings import is_cut
from ..statistics.intervals import mean_interval
from ..statistics.summary import factors
from .certainty import UNDECIDED, is_established, measure_certainty
from .games import Equilibrium, Floats, Game

__all__ = [
    "ORDER_OF_MOVES",
    "accounts",
    "average_over_liars",
    "by_role",
    "equilibria",
    "estimate",
    "has_roles",
    "pairs_of",
    "settings_of",
    "shares_of_liars",
    "too_few",
]

ORDER_OF_MOVES = frozenset({"first", "second"})
"""The sides of a negotiation that say only who opens."""
_DIFFERING = 5  # an interval needs this many replicates that differ from a repeated value
_ROUNDING = 1e-6  # smaller changes of a gain, as a share of the run's greatest gain, are numerical errors


def settings_of(runs: pd.DataFrame) -> list[str]:
    """Return the conduct and the other settings that vary, apart from the number of traitors."""
    return factors(runs, "conduct", pooled=["traitors"])


def pairs_of(runs: pd.DataFrame, parties: pd.DataFrame) -> pd.DataFrame:
    """Return the runs that have a `control` run with one traitor fewer, and with the same random numbers.

    Finished pairs (`is_paired`) have the `temptation` and the `liar_role` of the additional liar, and the gains of all
    parties in both runs (`total` and `total_before`). Welfare needs a positive `total_before`.
    """
    # a society's newcomers and observers need not be the same in both runs of a pair
    if "model_seed" in runs:
        parties = parties[parties["party"] < parties["run"].map(runs.set_index("run")["nodes"])]
    pairs = _pair_runs(runs)
    gains, lies, roles = accounts(parties)
    done = pairs[pairs["is_paired"]]
    after, before = (gains.reindex(done[name]).to_numpy() for name in ("run", "control"))
    lying, lied = (lies.reindex(done[name], fill_value=False).to_numpy() for name in ("run", "control"))
    is_new = lying & ~lied
    if (is_wrong := (lied & ~lying).any(axis=1) | (is_new.sum(axis=1) > 1)).any():
        placement = done["placement"][is_wrong].iloc[0]
        raise InputError(
            f"placement={placement} moves other traitors when it adds one", "use placement=random"
        )
    change = np.where(is_new, after - before, 0).sum(axis=1)  # a party without sessions has no rows
    change[np.abs(change) <= _ROUNDING * np.abs(before).max(axis=1, initial=0)] = 0
    role = roles.reindex(done["run"]).to_numpy()[np.arange(len(done)), is_new.argmax(axis=1)]
    columns = {"temptation": change, "total": after.sum(axis=1), "total_before": before.sum(axis=1)}
    found = pd.DataFrame(columns, index=done.index).replace([np.inf, -np.inf], np.nan)
    if "matching" in done:  # mean gains of nodes with different numbers of parties add up to no welfare
        found.loc[done["matching"].astype(str).str.match("replacement"), "total_before"] = 0.0
    found["liar_role"] = np.where(is_new.any(axis=1), role, "")
    return pairs.drop(columns=[*found], errors="ignore").join(found)


def _pair_runs(runs: pd.DataFrame) -> pd.DataFrame:
    runs = described(runs).assign(is_paired=runs["status"] == "ok", is_cut=is_cut(runs))
    same = [*settings_of(runs), "seed", "replicate", "traitors"]
    # without traitors, one run can serve all conducts and placements
    fewer = [name for name in same if name.partition(".")[0] not in ATTACK_FACTORS]
    earlier, parts = runs.assign(traitors=runs["traitors"] + 1), []
    for later, names in ((runs[runs["traitors"] == 1], fewer), (runs[runs["traitors"] > 1], same)):
        controls = earlier.drop_duplicates(names)[[*names, "run", "is_paired", "is_cut"]]
        parts.append(later.merge(controls, on=names, suffixes=("", "_before")))
    pairs = pd.concat(parts).sort_values("run", ignore_index=True)
    if pairs.empty:
        raise InputError("incentives need runs that differ only by one traitor", "sweep traitors=0..4")
    pairs["is_paired"] &= pairs["is_paired_before"]
    pairs["is_cut"] |= pairs["is_cut_before"]
    return pairs.assign(control=pairs["run_before"])


def accounts(parties: pd.DataFrame) -> tuple[pd.DataFrame, pd.DataFrame, pd.DataFrame]:
    """Return the last gain, the lying and the role, by run and party. A run with changing sides has no roles."""
    # an agent that has left a society has its gain in an earlier step
    rows = parties[parties["step"] == parties.groupby(["run", "party"])["step"].transform("max")]
    sides = rows.get("side", rows.get("role", ""))
    sides = rows["buys"].map({True: "buyer", False: "seller"}) if "buys" in rows else sides
    own = rows.assign(side=sides, is_lost=rows["gain"].isna()).groupby(["run", "party"])
    gains = own["gain"].sum().mask(own["is_lost"].any()).unstack(fill_value=0)
    is_mixed = (own["side"].nunique() > 1).groupby("run").transform("any")
    roles = own["side"].first().astype(object).mask(is_mixed, None).unstack()
    return gains.astype(float), own["traitor"].any().astype(bool).unstack(fill_value=False), roles


def by_role(pairs: pd.DataFrame) -> dict[str, pd.DataFrame]:
    """Return the pairs of one setting by the role of the additional liar; none if parties have no single role."""
    roles = pairs.loc[pairs["is_paired"], "liar_role"]
    names = [] if roles.isna().any() else sorted({*roles} - {""})
    return {role: pairs[pairs["liar_role"] == role] for role in names}


def has_roles(pairs: pd.DataFrame) -> bool:
    """Return whether the liars of one setting have different roles. The order of moves is no role."""
    return len(by_role(pairs).keys() - ORDER_OF_MOVES) > 1


def estimate(pairs: pd.DataFrame, name: str = "temptation") -> dict[str, float]:
    """Return the mean temptation with Student's interval. Equal values have none, because further runs could differ."""
    values = _by_replicate(pairs)
    low, high = mean_interval(values)
    return {name: values.mean(), f"{name}_low": low, f"{name}_high": high}


def too_few(pairs: pd.DataFrame) -> str:
    """Return a note if too few replicates differ for a reliable interval of the temptation, or else an empty text."""
    values = _by_replicate(pairs)
    equal = max(values.map("{:z.9g}".format).value_counts(), default=0)
    if equal < 2 or len(values) - equal >= _DIFFERING:
        return ""
    return f"{'all' if equal == len(values) else f'{equal} of'} {len(values)} replicates are equal"


def _by_replicate(pairs: pd.DataFrame) -> FloatSeries:
    return pairs.groupby(["seed", "replicate"])["temptation"].mean().dropna()


def average_over_liars(values: Floats, shares: Floats) -> Floats:
    """Return the mean of the values for 0, 1, 2 ... liars, if each party lies with each of some probabilities."""
    return np.asarray(binom.pmf(np.arange(len(values)), len(values) - 1, shares[:, None]) @ values)


def equilibria(pairs: pd.DataFrame) -> list[dict[str, Any]]:
    """Return the equilibria of one setting, from the replicates with all numbers of traitors at random nodes."""
    pairs = pairs.dropna(subset=["temptation", "total", "total_before"])
    if {*pairs["placement"]} != {"random"} or pairs["nodes"].nunique() > 1:
        return []
    means = pairs.groupby(["traitors", "seed", "replicate"])[["temptation", "total", "total_before"]].mean()
    counts = range(1, int(pairs["nodes"].max()) + 1)
    whole = pd.DataFrame(means.unstack(["seed", "replicate"])).reindex(counts).dropna(axis=1)
    if whole.empty:
        return []
    liars, temptations = np.arange(len(counts) + 1), whole["temptation"].to_numpy().T
    totals = np.vstack([whole["total_before"].to_numpy()[:1], whole["total"]]).T
    gains = np.zeros((*totals.shape, 2))
    gains[:, 1:, 1] = temptations  # only the difference between the two strategies matters
    has_same_seats = len(pairs.filter(["traitors", "traitor_nodes"]).drop_duplicates()) == len(counts)
    profiles = np.column_stack([liars[::-1], liars])
    game = Game([0, 0], profiles, gains, totals, totals[:, 0], has_same_seats=has_same_seats)
    return [{name: row[name] for name in row if name != "equilibrium"} for row in shares_of_liars(game)]


def shares_of_liars(game: Game) -> list[dict[str, Any]]:
    """Return a row for each equilibrium and role of a game whose roles choose between honesty and a lie.

    The `certainty` is the share of resamples with the same pattern of equilibria, and only these resamples determine
    the 95 % limits. Unstable equilibria are left out, unless they are tipping points. If the pattern could be noise,
    each role has a single row of the kind "undecided", without a share.
    """
    samples = [
        [point for point in points if point.kind != "unstable" or (point.shares % 1).any()]
        for points in game.resampled()
    ]
    if not game.matters:
        samples[0] = [_make_placeholder(game, "no effect")]
    # equilibria of several roles have no natural order, so their strategies identify them
    if game.roles.any():
        patterns = [[f"{point.kind} {(point.shares > 0).tolist()}" for point in points] for points in samples]
    else:
        patterns = [[point.kind for point in points] for points in samples]
    alike = [points for points, pattern in zip(samples, patterns, strict=True) if pattern == patterns[0]]
    certainty = measure_certainty(game, [pattern == patterns[0] for pattern in patterns[1:]])
    if not is_established(game, certainty):
        alike = [[_make_placeholder(game, UNDECIDED)]]
    rows = []
    for place, versions in enumerate(zip(*alike, strict=True), 1):
        whole = {"equilibrium": place, "kind": versions[0].kind.replace("unstable", "tipping point")}
        welfare = _with_limits("welfare", [point.welfare for point in versions], len(game.gains))
        for lie in np.flatnonzero(np.diff(game.roles) == 0) + 1:
            share = _with_limits("share", [point.shares[lie] for point in versions], len(game.gains))
            rows.append({**whole, **share, **welfare, "certainty": certainty})
    return rows


def _make_placeholder(game: Game, kind: str) -> Equilibrium:
    return Equilibrium(kind, np.full(len(game.roles), np.nan), np.nan)


def _with_limits(name: str, values: list[float], replicates: int) -> dict[str, float]:
    """Return an estimate with its 95 % limits, given the estimate and its values in the resamples."""
    # plain percentiles would be too close together with few replicates
    tail = 0.0
    if replicates > 1:
        tail = norm.cdf(t.ppf(0.025, replicates - 1) * np.sqrt(replicates / (replicates - 1)))
    low, high = np.quantile(values, [tail, 1 - tail])
    if high - low <= _ROUNDING:  # resamples of equal values say nothing about further runs
        low = high = np.nan
    return {name: values[0], f"{name}_low": low, f"{name}_high": high}
