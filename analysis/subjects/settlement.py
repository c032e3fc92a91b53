"""Settlements: the bound on the harm of lying traders, the defences, and the harm that traitors do without them."""

import re
from collections.abc import Mapping
from itertools import product, starmap
from math import nan
from typing import Any, NamedTuple

import numpy as np
from pandas import DataFrame

from ...agents.conducts import Conduct
from ...agents.opinions.rules import Rule
from ...core.frame_types import FloatSeries, TextSeries
from ...experiments.frames.controls import compute_lie_effect, do_controls_remove_lies, subtract_control_runs
from ...models.declarations import Theory
from ...models.market.valuations import Valuation
from ...models.settlement.price_search import ignored, tolerated
from ..theory.false_bids import greatest_imbalance
from . import prediction

__all__ = [
    "BY_NAME",
    "DEFENCES",
    "Defences",
    "harms",
    "imbalance_bound",
    "missing_defences",
    "named_defences",
    "with_lies",
]

DEFENCES = ("rule", "quorum", "proofs")
"""The settings that the column `defences` describes."""

# This matches a text such as "w-msr(f=3)", where f is the number of prices that the rule ignores on each side.
_W_MSR = re.compile(r"w-msr\(f=(?P<f>\d+)\)")


@prediction(Theory.FALSE_BIDS, otherwise=nan)
def imbalance_bound(valuation: Valuation, rule: Rule, proofs: bool, traitors: int, conduct: Conduct) -> float:
    """Return by how many units honest demand and supply can differ if the honest traders are connected.

    The result is NaN if nothing is guaranteed. Random values and costs must have the same numbers of units in all runs.
    """
    schedules = valuation.build(np.random.default_rng(0))
    liars = traitors if conduct.lies else 0
    if liars and not proofs:
        return nan
    # Unless the rule has its own f, it is configured for the greatest number of liars below a third of the traders.
    configured_rule = rule.facing(tolerated(schedules.n))
    ignored_prices = ignored(configured_rule)  # on each side
    return greatest_imbalance(schedules, liars, ignored_prices)


class Defences(NamedTuple):
    """A set of defences. `averaging` is "no", "trimmed" or "plain"."""

    averaging: str
    quorum: bool
    proofs: bool

    @classmethod
    def of(cls, row: Mapping[str, Any]) -> Defences:
        """Return the defences of a run. Traders do not average if w-msr ignores the prices of all others."""
        w_msr = _W_MSR.fullmatch(str(row["rule"]))
        averaging = "plain" if row["rule"] == "linear" else "trimmed"
        if w_msr and "nodes" in row:
            ignored_prices = int(w_msr["f"])
            other_traders = row["nodes"] - 1
            if ignored_prices >= other_traders:
                averaging = "no"
        return cls(averaging, bool(row["quorum"]), bool(row["proofs"]))

    @property
    def text(self) -> str:
        """The defences in words, for sentences and legends.

        >>> Defences("trimmed", quorum=True, proofs=False).text
        'trimmed averaging, no proofs'
        """
        missing = [f"no {name}" for name in ("quorum", "proofs") if not getattr(self, name)]
        return ", ".join([f"{self.averaging} averaging", *missing])

    @property
    def name(self) -> str:
        """The value in the column `defences`. With averaging, it says what is missing, or which defence is left."""
        if self.averaging == "no":
            return self.text
        is_used = {"trimming": self.averaging == "trimmed", "quorum": self.quorum, "proofs": self.proofs}
        used = [name for name in is_used if is_used[name]]
        missing = [name for name in is_used if not is_used[name]]
        if not missing:
            return "all defences"
        if len(missing) == 1:
            return f"no {missing[0]}"
        return f"only {used[0]}" if used else "no defences"


_ALL_DEFENCES = list(starmap(Defences, product(("no", "trimmed", "plain"), (True, False), (True, False))))
BY_NAME = {defences.name: defences for defences in _ALL_DEFENCES}
"""All sets of defences, by their values in the column `defences`."""


def missing_defences(row: Mapping[str, Any]) -> str:
    """Return the name of a set of defences, which says what is missing, or which one is left.

    >>> missing_defences({"rule": "w-msr", "quorum": False, "proofs": True})
    'no quorum'
    >>> missing_defences({"rule": "linear", "quorum": False, "proofs": True})
    'only proofs'
    >>> missing_defences({"rule": "w-msr(f=21)", "quorum": True, "proofs": True, "nodes": 22})
    'no averaging'
    """
    return Defences.of(row).name


def named_defences(runs: DataFrame) -> TextSeries:
    """Return the name of the defences of each run."""
    # failed runs lack the number of traders, which other runs in the same market have
    nodes = runs["nodes"].astype(float)
    if "valuation" in runs.columns:
        nodes_in_market = nodes.groupby(runs["valuation"], observed=True).transform("first")
        nodes = nodes.fillna(nodes_in_market)
    settings = runs[list(DEFENCES)].assign(nodes=nodes)
    return settings.apply(missing_defences, axis=1)


def with_lies(runs: DataFrame) -> DataFrame:
    """Return the runs that are not control runs, with the column `defences`, which says what is missing.

    Three more columns describe the same traders without lies. `honest_before` is the mean gain of the honest traders,
    `surplus_before` the gain of all traders, and `trades_before` the number of traded units. They come from the control
    run, and are missing if it has the same lies. Without one, the gains are those that theory predicts, and
    `trades_before` is missing.
    """
    liar_count = runs["traitors"]
    honest_count = runs["nodes"] - liar_count
    if "control" in runs.columns:
        columns = ["surplus", "trades"]
        # a value minus its difference from the control run is the value of the control run
        totals = runs[columns].astype(float) - subtract_control_runs(runs, columns)
        if not do_controls_remove_lies(runs):
            totals[:] = nan
        honest_before = runs["honest_gain"].astype(float) - compute_lie_effect(runs, "honest")
        is_ordinary_run = runs["run"] != runs["control"]  # a control run is its own control
        runs = runs.assign(honest_before=honest_before).join(totals.add_suffix("_before"))[is_ordinary_run]
    else:
        # `honest_due` and `traitor_due` are the mean gains that theory predicts for the two groups
        traitor_surplus = (liar_count * runs["traitor_due"]).fillna(0.0)
        surplus = honest_count * runs["honest_due"] + traitor_surplus
        runs = runs.assign(honest_before=runs["honest_due"], surplus_before=surplus, trades_before=nan)
    return runs.assign(defences=named_defences(runs))


def harms(runs: DataFrame) -> dict[str, tuple[FloatSeries, FloatSeries]]:
    """Return the effects of lies as pairs of numerators and denominators, given the runs of `with_lies`.

    `gain` is the gain of the honest traders, and `welfare` that of all traders, both compared with the same traders
    without lies. `price_error` is the distance of the price from the nearest price at which supply meets demand,
    compared with the equilibrium price. `stolen` is the number of stolen units, compared with the number of units that
    are traded without lies. `imbalance` is the number of units by which honest demand and supply differ. `disagreement`
    is the difference between honest prices, compared with the equilibrium price. The last two are left out if the
    runs lack the column `imbalance`.
    """
    pairs = {
        "gain": (runs["honest_gain"], runs["honest_before"]),
        "welfare": (runs["surplus"], runs["surplus_before"]),
        "price_error": (runs["price_bias"].abs(), runs["equilibrium_price"]),
        "stolen": (runs["stolen"], runs["trades_before"]),
    }
    if "imbalance" in runs.columns:
        # the denominator is 1, but missing where the imbalance is missing
        pairs["imbalance"] = (runs["imbalance"], runs["imbalance"] * 0 + 1)
        pairs["disagreement"] = (runs["price_range"], runs["equilibrium_price"])
    return {
        name: (numerator.astype(float), denominator.astype(float))
        for name, (numerator, denominator) in pairs.items()
    }
