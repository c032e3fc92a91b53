"""Incentives: search for the lie that pays most for one party among honest ones, and find how many will tell it.

The stages are those of `attack`. They score a conduct and a node by the liar's gain from its lie, in its best role.
Only the winner is checked. A last sweep has all numbers of traitors with this conduct, at random nodes.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

from ...core.errors import InputError
from ...core.parameters import owner_of
from ...core.printing import printable
from ...experiments.designs.levels import label
from ...experiments.result import Result
from ...experiments.user_code.loading import load_model
from ...models.deals.base import DealingModel
from ...models.market.scenario import MarketScenario
from ..labels import number, plural
from ..measures.incentives import incentives as measure
from ..reports.catalogue_entries import models_with
from ..runs.verdicts import ATTACK
from ..subjects.incentives import by_role, estimate, pairs_of, too_few
from .repeated_sweeps import claim, notes_once, overwritable, resumable
from .stages import FINALISTS, Stages, check_sizes, warn_of_settings
from .strategies import Strategies, Strategy

__all__ = ["Incentives", "incentives"]


@printable
@dataclass(frozen=True)
class Incentives:
    """The answer to the question whether a lie pays. `print` shows it, but never calls honesty an equilibrium.

    `best` has the `conduct`, `placement` and `role` of the best lie, and its `temptation` in the new runs `check`. The
    lie surely pays if `temptation_low` is positive, and `temptation_note` says if too few replicates differ for a
    reliable interval. `strategies` has the same columns for all lies of the search.
    `curve` and `equilibria` are the rows of the measure `incentives` for the runs `sweep`. `beyond` is as in `Attack`.
    `is_gang` says that the liars of the curve favour each other.
    """

    best: "pd.Series[Any]"
    curve: pd.DataFrame
    equilibria: pd.DataFrame
    strategies: pd.DataFrame
    check: Result
    sweep: Result
    beyond: tuple[str, ...]
    is_gang: bool

    def __str__(self) -> str:
        return self.answer

    @property
    def answer(self) -> str:
        """The answer in a few sentences."""
        best, first = self.best, self.curve.iloc[0]
        who = f"the role `{best['role']}`" if best["role"] else "a party"
        lie = f"`{best['conduct']}` for {who} at `placement={best['placement']}`"
        text = f"Among honest parties, a lie pays: {lie} gains {_gain(best)}."
        if np.isnan(best["temptation_low"]) and best["temptation_note"] and best["temptation"] > 0:
            text = f"Among honest parties, a lie paid in every run: {lie} gains {_gain(best)}."
        elif not best["temptation_low"] > 0:
            tried = plural(len(self.strategies.drop_duplicates([*ATTACK])), "lie")
            text = f"None of the {tried} tried surely paid; others may. The best, {lie}, gains {_gain(best)}."
        if note := best["temptation_note"]:
            text += f" Too few runs differ for a reliable interval: {note}."
        for role in self.curve.columns.str.extract("^temptation_of_(.*)_high$", expand=False).dropna():
            name = f"temptation_of_{role}"
            if first[f"{name}_high"] < 0:
                text += f" At a random node, the role `{role}` loses: {_gain(first, name)}."
        return f"{text} {_outlook(self.equilibria, 'joining the gang' if self.is_gang else 'this lie')}"


@overwritable
def incentives(
    model: Any,
    factors: Mapping[str, Any],
    *,
    budget: int = 100,
    replicates: int = 30,
    checks: int = 200,
    seed: int = 0,
    workers: int = 1,
    out: Path | str | None = None,
    overwrite: bool = False,
    time_limit: float | None = None,
    progress: bool | None = None,
) -> Incentives:
    """Search for the most profitable lie of one party, and find the shares of parties that will tell it.

    The arguments are those of `accord.attack`, for a model with deals. `factors` has no `traitors`, and only `conduct`
    and `placement` can have several levels. `replicates` also applies to each number of liars in the curve.
    """
    check_sizes(budget, replicates, checks, seed)
    space, folder = _lies(load_model(model), factors), None if out is None else Path(out)
    stages = Stages(space, seed, folder, workers, time_limit, record=("parties",))
    if folder is not None:
        claim(folder, {"question": "incentives"})
    warn_of_settings(space)
    with resumable("search", folder), notes_once():
        known, tried = _scored(stages, space.defaults, "catalogue", replicates)[0], []
        for name, strategies in stages.batches(budget, "incentives", progress):
            found = _scored(stages, strategies, name, replicates)[0]
            stages.optimiser.learn(lie["temptation"] for lie in found)
            tried += found
        sizes = f"{budget}-{replicates}-{checks}"  # with other sizes, other lies can win
        finalists = [lie["strategy"] for lies in (known, tried) for lie in _best_first(lies)[:FINALISTS]]
        winner = _best_first(_scored(stages, finalists, f"selection-{sizes}", checks, stage=1)[0])[0]
        strategy = winner["strategy"]
        (best,), check = _scored(stages, [strategy], f"check-{sizes}", checks, stage=2, role=winner["role"])
        lie = {"conduct": strategy["conduct"], "placement": "random"}
        points = [{**lie, "traitors": count} for count in range(int(check.runs["nodes"].max()) + 1)]
        sweep = stages.sweep(points, f"curve-{sizes}", replicates, stage=3)
    table, lies = measure.of(sweep), pd.DataFrame([*known, *tried]).drop(columns="strategy")
    is_measured = table["kind"] == "one more liar"
    curve = table[is_measured].filter(regex="^(others|runs|failed|cut|temptation)").astype({"others": int})
    equilibria = table[~is_measured].filter(regex="^(kind|share|welfare|certainty)").reset_index(drop=True)
    scenario = space.check(strategy)
    is_gang = isinstance(scenario, MarketScenario) and scenario.gang
    is_gang = is_gang and (scenario.remembers or not scenario.escrow)
    is_gang = is_gang and any(map(lie["conduct"].defines, ("honours", "accuses")))
    checked = pd.Series(best).drop("strategy")
    return Incentives(checked, curve, equilibria, lies, check, sweep, space.beyond(strategy), is_gang)


def _lies(model: Any, factors: Mapping[str, Any]) -> Strategies:
    """Return the conducts and the nodes among which one liar chooses."""
    if not issubclass(model, DealingModel):
        known = ", ".join(models_with("conduct", "bluff"))
        raise InputError(f"{owner_of(model.Scenario)} has no liars that make deals; use one of {known}")
    if str(traitors := factors.get("traitors", 1)) not in ("1", "[1]"):
        raise InputError(f"traitors={traitors}: incentives tries all numbers of liars; remove this setting")
    space = Strategies.of(model, {**factors, "traitors": 1})
    if several := sorted(space.levels.keys() - {"placement"}):
        raise InputError(f"{several[0]} has several levels, but a liar cannot choose it; ask once for each")
    scenario = space.check(space.defaults[0])
    if "placement" in factors or space.network is not None or scenario.network is not None:
        return space
    network = model(scenario, rng=0).network  # parties differ in their values, also without a network
    return replace(space, levels={}, nodes=np.arange(network.n), network=network)


def _scored(
    stages: Stages, strategies: list[Strategy], name: str, size: int, stage: int = 0, role: str | None = None
) -> tuple[list[dict[str, Any]], Result]:
    """Return the temptation of each strategy in the given role, or else in its best role, and the runs."""
    points = [{**strategies[0], "traitors": 0}, *({**strategy, "traitors": 1} for strategy in strategies)]
    result = stages.sweep(points, name, size, stage)
    pairs, lies = pairs_of(result.runs, result.parties), []
    if not pairs["is_paired"].any():
        raise InputError(f"all lies failed; the first error is: {result.runs['error'].dropna().iloc[0]}")
    for point, strategy in enumerate(strategies, 1):
        own = pairs[pairs["run"] // result.replicates == point]
        roles = by_role(own) or {"": own}
        if role is not None:
            roles = {role: own[own["liar_role"] == role] if role else own}
        chosen = {**stages.space.settings, **strategy}
        lie = {"strategy": strategy, **{factor: label(chosen[factor]) for factor in ATTACK}}
        by_side = [
            {**lie, "role": side, **estimate(part), "temptation_note": too_few(part)}
            for side, part in roles.items()
        ]
        lies.append(_best_first(by_side)[0])
    return lies, result


def _best_first(lies: Sequence[dict[str, Any]]) -> list[dict[str, Any]]:
    """Return the distinct lies, the most profitable first. Lies without a value come last."""
    distinct = {(lie["conduct"], lie["placement"], lie["role"]): lie for lie in lies}
    return sorted(distinct.values(), key=lambda lie: np.nan_to_num(-lie["temptation"], nan=np.inf))


def _outlook(equilibria: pd.DataFrame, choice: str) -> str:
    if equilibria.empty:
        return "The share of liars is unknown, because no replicate has runs with all numbers of liars."
    if equilibria["kind"][0] == "no effect":
        return "At random nodes, this lie changed the liar's gain in no run, with any number of other liars."
    stable, tipping = (equilibria[equilibria["kind"] == kind] for kind in ("stable", "tipping point"))
    text = f"If each party chooses between honesty and {choice} before it knows its place, {_shares(stable)} lie."
    if len(tipping):
        text += f" The tipping point between them is {_shares(tipping)}."
    if stable["welfare"].notna().all():
        text += f" Together, the parties then gain {_shares(stable, 'welfare')} of what honest parties do."
    if (certainty := equilibria["certainty"][0]) < 0.95:
        text += f" This pattern is uncertain: only {int(100 * certainty)} % of the resamples have it."
    return (
        f"{text} No replicates differ, so they cannot show how certain this is."
        if np.isnan(certainty)
        else text
    )


def _gain(row: "pd.Series[Any]", name: str = "temptation") -> str:
    mean, low, high = (number(float(f"{row[name + end]:.3g}")) for end in ("", "_low", "_high"))
    sign = "+" if row[name] > 0 else ""
    return f"{sign}{mean} ({low} to {high})" if low else f"{sign}{mean or 'no value'} (no interval)"


def _shares(rows: pd.DataFrame, name: str = "share") -> str:
    ends = 100 * rows[[name, f"{name}_low", f"{name}_high"]].to_numpy(dtype=float)
    spans = (f" ({low:z.0f} to {high:z.0f})" if high - low > 0.5 else "" for _, low, high in ends)
    return " or ".join(f"{mean:z.0f} %{span}" for mean, span in zip(ends[:, 0], spans, strict=True))
