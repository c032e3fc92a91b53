"""Incentives: search for the lie that pays most for one party among honest ones, and find how many will tell it.

The stages are those of `attack`. They score a conduct and a node by the liar's gain from its lie, in its best role.
Only the winner is checked. A last sweep has all numbers of traitors with this conduct, at random nodes. The
package `game` then finds the equilibria, also those of a menu.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

from ...core.calls import count_as_one_call
from ...core.cautions import Caution
from ...core.errors import InputError, quote_value
from ...core.frame_copies import ReturnsFrameCopies
from ...core.frame_types import AnySeries
from ...core.parameters import get_name_for_errors
from ...core.printing import escape_unprintable_text
from ...experiments.designs.level_forms import level_to_label
from ...experiments.designs.levels import expand_levels
from ...experiments.designs.own_levels import import_classes_and_rename_levels
from ...experiments.frames.populations import describe_coverage
from ...experiments.plans.plan import check_integer
from ...experiments.result import Result
from ...experiments.user_code.loading import load_model
from ...experiments.user_code.model_types import has_network
from ...models.agreement import AgreementModel
from ...models.deals.base import DealingModel
from ...models.market.scenario import MarketScenario
from ...models.mesa_model import add_open_parameters
from ..labels import plural
from ..measures.incentives import incentives as measure
from ..reports.catalogue_entries import list_accepting_models
from ..runs.corruptible_groups import state_group_of_search
from ..runs.verdicts import ATTACK_FACTORS
from ..subjects.incentives import by_role, estimate, pairs_of, too_few
from .corruptible_nodes import draw_corruptible_nodes, read_group
from .game.equilibria import gain_text
from .game.menus import read_menu
from .game.one_lie import one_lie
from .game.outlook import outlook
from .game.payoffs import PayoffTable, check_population
from .game.players import Players
from .game.replies import Search
from .game.solving import Solving
from .repeated_sweeps import claim, notes_once, overwritable, resumable
from .stages import FINALISTS, Stage, Stages, check_sizes, warn_of_menu, warn_of_settings
from .strategies import Strategies, Strategy

__all__ = ["Incentives", "incentives"]


@escape_unprintable_text
@dataclass(frozen=True)
class Incentives(ReturnsFrameCopies):
    """The answer to the question whether a lie pays. `print` shows it, but never calls honesty an equilibrium.

    `best` has the `conduct`, `placement` and `role` of the best lie, and its `temptation` in the new runs `check`. The
    lie surely pays if `temptation_low` is positive, and `temptation_note` says if too few replicates differ for a
    reliable interval. `strategies` has the same columns for all lies of the search.
    `curve` has the rows of the measure `incentives` for the runs `sweep`. `beyond` is as in `Attack`. `is_gang` says
    that the liars of the curve favour each other.

    `equilibria` has the shares of liars if each party chooses between honesty and the best lie, with the columns of the
    same measure. If parties have roles, it has a row for each `equilibrium` and `role`. If they could be noise, the
    `kind` is "undecided". `replies` has the best other lie that a search found for each role in each stable
    equilibrium, with its `gain` there and a 95 % interval.
    `setting_cautions` has the cautions about the settings, of which the search warned before its first run.
    """

    best: AnySeries
    curve: pd.DataFrame
    equilibria: pd.DataFrame
    strategies: pd.DataFrame
    check: Result
    sweep: Result
    beyond: tuple[str, ...]
    is_gang: bool
    replies: pd.DataFrame = field(default_factory=pd.DataFrame)
    setting_cautions: tuple[Caution, ...] = ()

    def __str__(self) -> str:
        return self.answer

    @property
    def answer(self) -> str:
        """The answer in a few sentences."""
        best, first = self.best, self.curve.iloc[0]
        gain = gain_text(best, "temptation")
        who = f"the role `{best['role']}`" if best["role"] else "a party"
        lie = f"`{best['conduct']}` for {who} at `placement={best['placement']}`"
        text = f"Among honest parties, a lie pays: {lie} gains {gain}."
        if np.isnan(best["temptation_low"]) and best["temptation_note"] and best["temptation"] > 0:
            text = f"Among honest parties, a lie paid in every run: {lie} gains {gain}."
        elif not best["temptation_low"] > 0:
            tried = plural(len(self.strategies.drop_duplicates([*ATTACK_FACTORS])), "lie")
            text = f"None of the {tried} tried surely paid; others may. The best, {lie}, gains {gain}."
        if note := best["temptation_note"]:
            text += f" Too few runs differ for a reliable interval: {note}."
        for role in self.curve.columns.str.extract("^temptation_of_(.*)_high$", expand=False).dropna():
            name = f"temptation_of_{role}"
            if first[f"{name}_high"] < 0:
                text += f" At a random node, the role `{role}` loses: {gain_text(first, name)}."
        choice = f"joining the gang with `{best['conduct']}`" if self.is_gang else f"`{best['conduct']}`"
        notes = [*state_group_of_search(self.sweep.runs), *describe_coverage(self.sweep, ["traitor_gain"])]
        return " ".join([text, outlook(self.equilibria, self.replies, choice), *notes])


@count_as_one_call
@overwritable
def incentives(
    model: object,
    factors: Mapping[str, Any],
    *,
    menu: Mapping[str, Sequence[Any]] | Sequence[Any] | None = None,
    budget: int = 100,
    replicates: int = 30,
    checks: int = 200,
    seed: int = 0,
    workers: int = 1,
    out: Path | str | None = None,
    overwrite: bool = False,
    time_limit: float | None = None,
    progress: bool | None = None,
) -> Any:
    """Find out whether lying pays, and which strategies self-interested parties choose in equilibrium.

    Without a menu, the function searches for the most profitable lie of a single party among honest ones, which tests
    whether the rules are incentive compatible. It then finds the shares of parties that tell this lie in equilibrium.
    With a menu, it finds the equilibria among the strategies that you list.

    Parameters
    ----------
    model
        A model with deals, or a `Society`.
    factors
        The settings, with one level each and without `traitors`. The exception is `conduct`, which restricts the search
        and can have several levels or ranges, such as "bluff(share=0..0.5)". Without a menu, so can `placement`.
    menu
        A list of strategies for each role, such as ``{"buyer": ["honest", "bluff(share=0.3)"]}``, or one list for all
        roles. A strategy is a conduct, a tactic or a trader, given as a string, an object, your own class, or a dict
        such as ``{"tactic": "stubborn"}``. The strategy "honest" follows the settings, as does any role without a list.
        The key "party" pools all parties, whereas a party's name as the key gives that party its own menu.
    budget
        The number of conducts that the search tries. With a menu, it looks for best responses to the equilibria among
        the levels of `conduct`, or failing that, among the menu's conducts with other parameters. A budget of 0 keeps
        the menu fixed.
    replicates
        The number of replicates for each conduct of the search, each number of liars, and each profile of a menu. An
        equilibrium is undecided unless it recurs in 95 % of the resamples of five or more replicates, or the game is
        deterministic.
    checks
        The number of fresh replicates that measure the best lie, each best response and each regret.
    seed, workers, out, overwrite, time_limit, progress
        As for `accord.attack`. Repeating the call resumes the search in the folder `out`.

    Returns
    -------
    Incentives or Equilibria
        `Equilibria` if there is a menu.

    Raises
    ------
    InputError
        If an argument is invalid, or the payoff table of a menu would need more than 20,000 runs or 2,000 profiles.
    """
    if menu is not None:  # the budget is then only an upper bound
        check_integer("budget", budget, 0)
    check_sizes(budget if menu is None else 1, replicates, checks, seed)
    kind, factors = _with_deals(load_model(model), factors), import_classes_and_rename_levels(factors)
    folder = None if out is None else Path(out)
    if menu is not None:
        settings, conducts = _settings(factors)
        stages = Stages(Strategies(kind, settings), seed, folder, workers, time_limit, record=("parties",))
        choices = read_menu(menu, kind.Scenario)
        check_population(kind.Scenario(**settings), choices)
        players = Players(stages, choices, progress)
        PayoffTable(players, replicates).check_size(players.menu)
        warn_of_menu(kind, players.scenarios)
        solving = Solving(Search(players, budget, replicates, checks), conducts)
        if folder is not None:
            claim(folder, {"question": "incentives"}, overwrite=overwrite)
        with resumable("search", folder), notes_once():
            return solving.equilibria()
    space = _lies(kind, factors)
    stages = Stages(space, seed, folder, workers, time_limit, record=("parties",))
    if folder is not None:
        claim(folder, {"question": "incentives"}, overwrite=overwrite)
    setting_cautions = warn_of_settings(space)
    with resumable("search", folder), notes_once():
        known, tried = _score_strategies(stages, space.defaults, "catalogue", replicates)[0], []
        for name, strategies in stages.batches(budget, "incentives", progress):
            found = _score_strategies(stages, strategies, name, replicates)[0]
            stages.optimiser.learn(lie["temptation"] for lie in found)
            tried += found
        sizes = f"{budget}-{replicates}-{checks}"  # with other sizes, other lies can win
        finalists = [lie["strategy"] for lies in (known, tried) for lie in _best_first(lies)[:FINALISTS]]
        winner = _best_first(
            _score_strategies(stages, finalists, f"selection-{sizes}", checks, stage=Stage.SELECTION)[0]
        )[0]
        strategy = winner["strategy"]
        (best,), check = _score_strategies(
            stages, [strategy], f"check-{sizes}", checks, stage=Stage.CHECK, role=winner["role"]
        )
        lie = {"conduct": strategy["conduct"], "placement": "random"}
        points = [
            {**lie, "traitors": count} for count in range(_count_possible_liars(space, strategy, check) + 1)
        ]
        sweep = stages.sweep(points, f"curve-{sizes}", replicates, stage=Stage.CURVE)
        table, lies = measure.of(sweep), pd.DataFrame([*known, *tried]).drop(columns="strategy")
        is_measured = table["kind"] == "one more liar"
        pooled = table[~is_measured].filter(regex="^(kind|share|welfare|certainty)").reset_index(drop=True)
        equilibria, replies = one_lie(stages, lie["conduct"], pooled, (budget, replicates, checks), progress)
    curve = table[is_measured].filter(regex="^(others|runs|failed|cut|temptation)").astype({"others": int})
    scenario = space.check(strategy)
    is_gang = (
        isinstance(scenario, MarketScenario) and scenario.gang and (scenario.remembers or not scenario.escrow)
    )
    is_gang = is_gang and any(map(lie["conduct"].defines, ("honours", "accuses")))
    checked = pd.Series(best).drop("strategy")
    return Incentives(
        checked,
        curve,
        equilibria,
        lies,
        check,
        sweep,
        space.beyond(strategy),
        is_gang,
        replies,
        setting_cautions=setting_cautions,
    )


def _with_deals(model: type[AgreementModel], factors: Mapping[str, Any]) -> type[AgreementModel]:
    """Return the model that accepts these factors. Raise InputError if it has no deals."""
    if not isinstance(factors, Mapping):
        raise InputError(
            f"factors={quote_value(factors)} must be a dict of settings, such as {{'periods': 5}}"
        )
    if not issubclass(model, DealingModel):
        known = ", ".join(list_accepting_models("conduct", "bluff"))
        raise InputError(
            f"{get_name_for_errors(model.Scenario)} has no liars that make deals", f"use one of {known}"
        )
    return add_open_parameters(model, factors)


def _settings(factors: Mapping[str, Any]) -> tuple[dict[str, Any], dict[str, Any]]:
    """Return the settings of a menu's runs, and the factors with the conducts of the search."""
    lies = {name: given for name, given in factors.items() if name.partition(".")[0] == "conduct"}
    settings = {name: expand_levels(given, name) for name, given in factors.items() if name not in lies}
    for name, own in settings.items():
        if name.partition(".")[0] in ("traitors", "traitor_share", "placement"):
            raise InputError(
                f"{name} has no effect, because the parties choose from the menu", "remove this setting"
            )
        if len(own) > 1:
            raise InputError(f"{name} has several levels, but a game needs one", "ask once for each")
    return {name: own[0] for name, own in settings.items()}, lies


def _lies(model: type[AgreementModel], factors: Mapping[str, Any]) -> Strategies:
    """Return the conducts and the nodes among which one liar chooses."""
    if str(traitors := factors.get("traitors", 1)) not in ("1", "[1]"):
        raise InputError(f"traitors={traitors}: incentives tries all numbers of liars", "remove this setting")
    space = Strategies.of(model, {**factors, "traitors": 1})
    if several := sorted(space.levels.keys() - {"placement"}):
        raise InputError(f"{several[0]} has several levels, but a liar cannot choose it", "ask once for each")
    scenario = space.check(space.defaults[0])
    group = read_group(scenario)
    if group is not None and "placement" in space.settings:  # the curve has another placement
        return replace(space, settings={**space.settings, "corruptible": group})
    if "placement" in factors or space.network is not None:
        return space
    assert hasattr(scenario, "network")
    if scenario.network is not None:
        return space
    if group is not None:
        network, nodes = draw_corruptible_nodes(model, scenario)
        return replace(space, levels={}, nodes=nodes, network=network)
    run = model(scenario, rng=0)
    assert has_network(run)
    network = run.network  # parties differ in their values, also without a network
    return replace(space, levels={}, nodes=np.arange(network.n), network=network)


def _count_possible_liars(space: Strategies, strategy: Strategy, check: Result) -> int:
    """Return the number of parties that can lie."""
    if "corruptible" not in space.settings:
        return int(check.runs["nodes"].max())
    _, nodes = draw_corruptible_nodes(space.model, space.check(strategy))
    return len(nodes)


def _score_strategies(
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
        lie = {"strategy": strategy, **{factor: level_to_label(chosen[factor]) for factor in ATTACK_FACTORS}}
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
