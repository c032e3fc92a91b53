"""Reputation in markets: the proven bounds, the names of the rules, and the gains that honest traders keep."""

from collections.abc import Sequence
from contextlib import suppress
from typing import Any

import numpy as np
from pandas import DataFrame, isna

from ...agents.reputation.rules import Reputation
from ...core.errors import InputError
from ...core.parameters import get_public_name
from ...experiments.frames.controls import honest_gains, subtract_control_runs
from ...models.declarations import Theory
from ...models.market.valuations import Valuation
from ..labels import plural
from ..runs.scenarios import described
from ..runs.stored_fields import UNKNOWN, read_field_values
from ..runs.verdicts import ATTACK_FACTORS
from ..statistics.intervals import compute_ratio_terms
from ..statistics.summary import factors, summarise
from ..statistics.summary_tables import list_key_columns
from ..theory.reputation import Bounds, bounds
from . import prediction

__all__ = [
    "kept_gains",
    "reputation_bounds",
    "rule_names",
    "settings_of",
    "table_of",
    "with_profits",
    "with_rules",
    "worst",
]


@prediction(Theory.MARKET, otherwise=Bounds())
def reputation_bounds(
    valuation: Valuation, reputation: Reputation, traitor_names: int | None = None, mishaps: int | None = None
) -> Bounds:
    """Return the bounds on the columns `banned_honest` and `cheated` of a run; NaN if the theory does not apply.

    Random values and costs must have the same numbers of units in all runs.
    """
    if isna(traitor_names) or isna(mishaps):  # a failed run, or one of an earlier version
        return Bounds()
    stages = valuation.build(np.random.default_rng(0)).stages
    units = max(len(trader) for stage in stages for trader in (*stage.values, *stage.costs))
    return bounds(reputation, int(traitor_names), int(mishaps), units)


def _rule_name(rule: Any, text: str, escrow: bool) -> str:
    kind = text if rule is UNKNOWN else get_public_name(type(rule))
    name = {"none": "No memory", "own": "Own experience"}.get(kind, text)
    if rule is not UNKNOWN and kind == "accusers":
        limit = ", no limit" if rule.quota is None else f", {plural(rule.quota, 'accusation')} each"
        name = f"Ban by {plural(rule.q, 'accuser')}{limit}"
        if not rule.record:
            name += ", no record"
        if rule.forget is not None:
            name += f", forgotten after {plural(rule.forget, 'period')}"
        if rule.deposit:
            name += f", {rule.deposit_wording}"
    return f"{name}, with escrow" if escrow else name


def rule_names(runs: DataFrame) -> list[str]:
    """Return the rule of each run in words, including escrow."""
    rules = zip(
        read_field_values(runs, "reputation"), runs["reputation"].astype(str), runs["escrow"], strict=True
    )
    return [_rule_name(*rule) for rule in rules]


def _market(valuation: Any, periods: int, conduct: Any) -> str:
    """Return a market in words. The price of a new name is a rule of the market, although it is part of the conduct."""
    parts = [plural(periods, "period")]
    if valuation is not UNKNOWN:
        with suppress(InputError):  # the file of a market can be lost
            sides = valuation.build(np.random.default_rng(0))
            parts = [plural(sides.buyers, "buyer"), plural(sides.sellers, "seller"), *parts]
            changes = "shocks" if sides.shocks else "fixed values"
            parts.append("new values in each period" if getattr(valuation, "redraw", False) else changes)
    if conduct is not UNKNOWN:
        for single in conduct.singles:
            wait = getattr(single, "rename", None)
            if wait is not None:
                parts.append(f"new names after {plural(wait, 'period')}" if wait else "free new names")
    return ", ".join(parts)


def with_rules(runs: DataFrame) -> DataFrame:
    """Return the runs with the columns `rule` and `market`, which describe them in words.

    If the runs have control runs without lies, these are left out, and `honest_due` is their honest gain.
    """
    runs = described(runs)
    if "control" in runs.columns:
        is_control = runs["run"] == runs["control"]
        is_without_lies = (runs["conduct"] == "honest") | (runs["traitors"] == 0)
        if is_without_lies[is_control].all():
            change = subtract_control_runs(runs, ["honest_gain"])["honest_gain"]
            before = runs["honest_gain"].astype(float) - change
            runs = runs.assign(honest_due=before)[~is_control]

    by = ["valuation", "periods", "conduct"]
    first = runs.drop_duplicates(by)
    markets = map(
        _market, read_field_values(first, "valuation"), first["periods"], read_field_values(first, "conduct")
    )
    known = dict(zip(first[by].itertuples(index=False), markets, strict=True))
    return runs.assign(
        rule=rule_names(runs), market=[known[setting] for setting in runs[by].itertuples(index=False)]
    )


def with_profits(runs: DataFrame) -> DataFrame:
    """Return the runs with `rule`, `profit` and `peace`, which the measure `deterrence` explains, without controls."""
    runs = described(runs)
    runs = runs.assign(rule=rule_names(runs), profit=runs["traitor_gain"] - honest_gains(runs))
    if "control" in runs.columns:
        before = runs["honest_gain"] - subtract_control_runs(runs, ["honest_gain"])["honest_gain"]
        runs = runs.assign(peace=before / runs["honest_due"])[runs["run"] != runs["control"]]
    return runs


def kept_gains(runs: DataFrame, by: Sequence[str], *counts: str) -> DataFrame:
    """Return `gain`, the ratio of the means of `honest_gain` and `honest_due`, some counts, and other gains."""
    part = runs["honest_gain"].astype(float)
    whole = runs["honest_due"].astype(float)
    gain = compute_ratio_terms(part, whole.where(part.notna()), [runs[name] for name in by])
    means = {"gain": gain, **{name: runs[name].astype(float) for name in counts}}
    means |= {name: runs[name].astype(float) for name in ("traitor_gain", "profit", "peace") if name in runs}
    return summarise(runs, by, means=means, ranges=dict.fromkeys(counts, (0, np.inf)))


def table_of(runs: DataFrame) -> DataFrame:
    """Return the gains and the bans for each market, rule, number of traitors and attack."""
    runs = with_rules(runs)
    named = ("reputation", "escrow", "valuation", "periods", "network", "roles")
    by = factors(runs, "market", "rule", "traitors", named=named)
    return kept_gains(runs, by, "banned_honest", "banned_traitors")


def settings_of(table: DataFrame) -> list[str]:
    """Return the columns of a table that neither the rule nor the traitors choose."""
    chosen = ("rule", "traitors", *ATTACK_FACTORS)
    return [name for name in list_key_columns(table) if name.partition(".")[0] not in chosen]


def worst(table: DataFrame) -> DataFrame:
    """Return the row of the most harmful attack at each point, in the order of the points."""
    known = table[table["gain"].notna()]
    points = known.groupby([*settings_of(table), "rule", "traitors"], sort=False, dropna=False, observed=True)
    return known.loc[points["gain"].idxmin()]
