"""Reputation in markets: the proven bounds, the names of the rules, and the gains that honest traders keep."""

from collections.abc import Sequence
from contextlib import suppress
from typing import Any

import numpy as np
from pandas import DataFrame, Series, isna

from ...agents.reputation.rules import Reputation
from ...core.errors import InputError
from ...core.parameters import get_public_name
from ...experiments.frames.controls import compute_lie_effect, do_controls_remove_lies, honest_gains
from ...models.declarations import Theory
from ...models.market.valuations import Valuation
from ..labels import plural
from ..runs.frames import number_groups
from ..runs.scenarios import described
from ..runs.stored_fields import UNKNOWN, read_field_values
from ..runs.verdicts import ATTACK_FACTORS
from ..statistics.intervals import compute_ratio_terms
from ..statistics.summary import factors, summarise
from ..statistics.summary_tables import list_other_keys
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
    if isna(traitor_names) or isna(mishaps):  # a failed run, or one that has not stored these columns
        return Bounds()
    # Each stage of a market has the values of each buyer's units, and the costs of each seller's units.
    stages = valuation.build(np.random.default_rng(0)).stages
    most_units = max(len(trader_units) for stage in stages for trader_units in (*stage.values, *stage.costs))
    return bounds(reputation, int(traitor_names), int(mishaps), most_units)


def _describe_rule(rule: Any, text: str, escrow: bool) -> str:
    """Return a rule in words. `text` is its recorded text, which stands in for a rule that accord does not know."""
    kind = text if rule is UNKNOWN else get_public_name(type(rule))
    name = {"none": "No memory", "own": "Own experience"}.get(kind, text)
    if rule is not UNKNOWN and kind == "accusers":
        # This rule bans a trader whom `q` others accuse. `quota` limits the accusations that each trader may make.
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
    return [_describe_rule(rule, text, escrow) for rule, text, escrow in rules]


def _describe_market(valuation: Any, periods: int, conduct: Any) -> str:
    """Return a market in words. The price of a new name is a rule of the market, although it is part of the conduct."""
    phrases = [plural(periods, "period")]
    if valuation is not UNKNOWN:
        with suppress(InputError):  # the file of a market can be lost
            schedules = valuation.build(np.random.default_rng(0))
            phrases = [plural(schedules.buyers, "buyer"), plural(schedules.sellers, "seller"), *phrases]
            if getattr(valuation, "redraw", False):
                phrases.append("new values in each period")
            else:
                phrases.append("shocks" if schedules.shocks else "fixed values")
    if conduct is not UNKNOWN:
        for single_conduct in conduct.singles:  # a conduct can combine several
            # `rename` is the number of periods that a traitor waits for a new name, or None if it takes none.
            wait = getattr(single_conduct, "rename", None)
            if wait is not None:
                phrases.append(f"new names after {plural(wait, 'period')}" if wait else "free new names")
    return ", ".join(phrases)


def with_rules(runs: DataFrame) -> DataFrame:
    """Return the runs with the columns `rule` and `market`, which describe them in words.

    If the runs have control runs without lies, these are left out, and `honest_due` is the gain of the same honest
    traders without the lies.
    """
    runs = described(runs)  # adds a column for every setting
    if "control" in runs.columns and do_controls_remove_lies(runs):
        gain_without_lies = runs["honest_gain"].astype(float) - compute_lie_effect(runs, "honest")
        is_ordinary_run = runs["run"] != runs["control"]  # a control run is its own control
        runs = runs.assign(honest_due=gain_without_lies)[is_ordinary_run]

    # Each different market is described only once.
    market_columns = ["valuation", "periods", "conduct"]
    distinct = runs.drop_duplicates(market_columns)
    valuations = read_field_values(distinct, "valuation")
    conducts = read_field_values(distinct, "conduct")
    descriptions = map(_describe_market, valuations, distinct["periods"], conducts, strict=True)
    distinct_settings = distinct[market_columns].itertuples(index=False)
    description_by_setting = dict(zip(distinct_settings, descriptions, strict=True))
    markets = [description_by_setting[setting] for setting in runs[market_columns].itertuples(index=False)]
    return runs.assign(rule=rule_names(runs), market=markets)


def with_profits(runs: DataFrame) -> DataFrame:
    """Return the runs with `rule`, `profit` and `peace`, which the measure `deterrence` explains, without controls."""
    runs = described(runs)
    # `honest_gains` is what the traitors would gain without their lies
    runs = runs.assign(rule=rule_names(runs), profit=runs["traitor_gain"] - honest_gains(runs))
    if "control" in runs.columns:
        # `peace` is the share of their theoretical gain that honest traders keep without the lies
        control_gain = runs["honest_gain"] - compute_lie_effect(runs, "honest")
        is_ordinary_run = runs["run"] != runs["control"]
        runs = runs.assign(peace=control_gain / runs["honest_due"])[is_ordinary_run]
    return runs


def kept_gains(runs: DataFrame, by: Sequence[str], *counts: str) -> DataFrame:
    """Return `gain`, the ratio of the means of `honest_gain` and `honest_due`, some counts, and other gains."""
    honest_gain = runs["honest_gain"].astype(float)
    honest_due = runs["honest_due"].astype(float)
    is_known = honest_gain.notna() & honest_due.notna()  # other runs count in neither mean
    groups = [runs[name] for name in by]
    # `gain` has one term for each run, such that the mean of the terms in a group is the ratio of the two means.
    gain = compute_ratio_terms(honest_gain.where(is_known), honest_due.where(is_known), groups)

    means = {"gain": gain, **{name: runs[name].astype(float) for name in counts}}
    means |= {name: runs[name].astype(float) for name in ("traitor_gain", "profit", "peace") if name in runs}
    count_ranges = dict.fromkeys(counts, (0, np.inf))  # a count is never negative
    return summarise(runs, by, means=means, ranges=count_ranges)


def table_of(runs: DataFrame) -> DataFrame:
    """Return the gains and the bans for each market, rule, number of traitors and attack."""
    runs = with_rules(runs)
    # The columns `market` and `rule` stand for these settings. `factors` adds one of them only if the other columns do
    # not tell its levels apart.
    described_settings = ("reputation", "escrow", "valuation", "periods", "network", "roles")
    by = factors(runs, "market", "rule", "traitors", named=described_settings)
    return kept_gains(runs, by, "banned_honest", "banned_traitors")


def settings_of(table: DataFrame) -> list[str]:
    """Return the columns of a table that neither the rule nor the traitors choose."""
    excluded = ("rule", "traitors", *ATTACK_FACTORS)
    # A column such as "conduct.p" belongs to the setting before the dot.
    return [name for name in list_other_keys(table) if name.partition(".")[0] not in excluded]


def worst(table: DataFrame) -> DataFrame:
    """Return the row of the most harmful attack at each point, in the order of the points.

    A point is left out if the gain under one of its attacks is unknown.
    """
    points = number_groups(table, [*settings_of(table), "rule", "traitors"])
    is_complete = table["gain"].notna().groupby(points).transform("all")
    gains = table.loc[is_complete, "gain"]
    worst_rows: Series = gains.groupby(points[is_complete], sort=False).idxmin()
    return table.loc[worst_rows]
