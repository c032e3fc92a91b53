"""Incentives: search for the lie that pays most for one party among honest ones, and find how many will tell it.

The search, the selection and the check are those of `attack`. They score a conduct and a node by the liar's gain minus
its gain without the lie, in its best role. Only the winner is checked. A last sweep has all numbers of traitors with
this conduct, at random nodes. `accord.analysis.subjects.incentives` defines its curve and its equilibria.
"""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

from ...agents.errors import InputError
from ...agents.parameters import owner_of
from ...experiments.designs.levels import label, levels
from ...experiments.result import Result
from ...experiments.user_code.loading import load_model
from ..measures.incentives import incentives as measure
from ..reports.catalogue_entries import models_with
from ..runs.verdicts import ATTACK
from ..subjects.incentives import MEASURED, by_role, estimate, temptations, with_pairs
from .incentives_answer import sentences
from .repeated_sweeps import claim, notes_once, resumable
from .stages import FINALISTS, Stages, check_sizes, warn_of_settings
from .strategies import Strategies, Strategy

__all__ = ["Incentives", "incentives"]


@dataclass(frozen=True)
class Incentives:
    """The answer to the question whether a lie pays. `print` shows it in words.

    Attributes
    ----------
    best : Series
        The `conduct`, `placement` and `role` of the best lie. Its `temptation` is the gain from the lie among honest
        parties, in new runs. It surely pays if `temptation_low`, the lower end of the 95 % interval, is positive.
    curve, equilibria : DataFrame
        The rows of the measure `incentives` for this conduct: by the number of other liars, and for the equilibria.
    strategies : DataFrame
        The columns of `best` for each lie that was tried, from the runs of the search.
    check, sweep : Result
        The runs of `best`, and those of `curve`.
    beyond : tuple of str
        Conducts with a wider range that may pay more.
    """

    best: "pd.Series[Any]"
    curve: pd.DataFrame
    equilibria: pd.DataFrame
    strategies: pd.DataFrame
    check: Result
    sweep: Result
    beyond: tuple[str, ...]

    def __str__(self) -> str:
        return sentences(self.best, self.strategies, self.curve, self.equilibria).replace("`", "")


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
    time_limit: float | None = None,
    progress: bool | None = None,
) -> Incentives:
    """Search for the most profitable lie of one party, and find the shares of parties that will tell it.

    Parameters
    ----------
    model
        A model with deals: its name, its class, or "file.py:Class".
    factors
        The parameters of the model, without `traitors`. Only `conduct` and `placement` can have several levels, among
        which the liar chooses. A conduct can have ranges, as in "bluff(share=0..0.5)". By default, all are searched.
    budget, checks, seed, workers, out, time_limit, progress
        As in `accord.attack`.
    replicates
        Number of runs with each lie of the search, and with each number of liars in the curve.

    Raises
    ------
    InputError
        If an argument is invalid, or if all runs of a stage fail. All finished runs are kept.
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
        points = _curve_points(space, strategy["conduct"], int(check.runs["nodes"].max()))
        sweep = stages.sweep(points, f"curve-{sizes}", replicates, stage=3)
    table, lies = measure.of(sweep), pd.DataFrame([*known, *tried]).drop(columns="strategy")
    is_measured = table["kind"] == MEASURED
    return Incentives(
        best=pd.Series(best).drop("strategy"),
        curve=table[is_measured].loc[:, :"share"].drop(columns=["kind", "share"]).astype({"others": int}),
        equilibria=table[~is_measured].filter(regex="^(kind|share|welfare|certainty)").reset_index(drop=True),
        strategies=lies,
        check=check,
        sweep=sweep,
        beyond=space.beyond(strategy),
    )


def _lies(model: Any, factors: Mapping[str, Any]) -> Strategies:
    """Return the conducts and the nodes among which one liar chooses."""
    if "traitor_gain" not in model.outcomes:
        known = ", ".join(models_with("conduct", "bluff"))
        raise InputError(f"{owner_of(model.Scenario)} has no traitors with gains; use one of {known}")
    if levels(factors.get("traitors", 1), "traitors") not in ([1], (1,), ["1"], ("1",)):
        raise InputError(
            f"traitors={factors['traitors']}: incentives tries all numbers of liars; remove this setting"
        )
    space = Strategies.of(model, {**factors, "traitors": 1})
    for name in sorted(space.levels.keys() - {"placement"}):
        raise InputError(
            f"{name} has {len(space.levels[name])} levels, but a liar cannot choose it; ask once for each level, or "
            "sweep them with traitors=0,1 and use the measure incentives"
        )
    scenario = model.Scenario(**space.settings, **space.defaults[0])
    if "placement" in factors or space.network is not None or scenario.network is not None:
        return space
    network = model(scenario, rng=0).network  # parties differ in their values, also without a network
    return replace(space, levels={}, nodes=np.arange(network.n), network=network)


def _scored(
    stages: Stages,
    strategies: Sequence[Strategy],
    name: str,
    replicates: int,
    stage: int = 0,
    role: str | None = None,
) -> tuple[list[dict[str, Any]], Result]:
    """Return the temptation of each strategy in the given role, or else in its best role, and the runs."""
    points = [{**strategies[0], "traitors": 0}, *({**strategy, "traitors": 1} for strategy in strategies)]
    result = stages.sweep(points, name, replicates, stage)
    pairs = with_pairs(result.runs)
    if not pairs["is_paired"].any():
        errors = result.runs["error"].dropna()
        raise InputError(f"no lie of {name} has finished runs; the first error is: {errors.iloc[0]}")
    pairs, lies = temptations(pairs, result.parties), []
    for point, strategy in enumerate(strategies, 1):
        own = pairs[pairs["run"] // result.replicates == point]
        roles = by_role(own) or {"": own}
        if role is not None:
            roles = {role: own[own["liar_role"] == role] if role else own}
        chosen = {**stages.space.settings, **strategy}
        lie = {"strategy": strategy, **{factor: label(chosen[factor]) for factor in ATTACK}}
        scores = [
            {**lie, "role": side, "runs": part["temptation"].count(), **estimate(part)}
            for side, part in roles.items()
        ]
        lies.append(_best_first(scores)[0])
    return lies, result


def _best_first(lies: Sequence[dict[str, Any]]) -> list[dict[str, Any]]:
    """Return the distinct lies, the most profitable first. Lies without a value come last."""
    distinct = {(lie["conduct"], lie["placement"], lie["role"]): lie for lie in lies}
    return sorted(distinct.values(), key=lambda lie: np.nan_to_num(-lie["temptation"], nan=np.inf))


def _curve_points(space: Strategies, conduct: Any, parties: int) -> list[Strategy]:
    """Return a conduct at random nodes with each number of traitors, until the model refuses one."""
    points = []
    with suppress(InputError):
        for traitors in range(parties + 1):
            point = {"conduct": conduct, "placement": "random", "traitors": traitors}
            space.model.Scenario(**{**space.settings, **point})
            points.append(point)
    return points
