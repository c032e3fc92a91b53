"""Best replies: search for the conduct with which one party gains most against a mixture of strategies."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import reduce
from operator import add
from typing import Any
from zlib import crc32

import numpy as np

from ....core.errors import InputError
from ....core.parameters import get_public_name, is_of_accord
from ..stages import Stage, Stages
from ..strategies import Strategies
from .menus import Choice
from .payoffs import SITUATIONS, Mixture, deviations, upper_bound
from .players import Players

__all__ = ["Search", "space_of"]


def space_of(players: Players, choices: Sequence[Choice], lies: Mapping[str, Any]) -> Strategies | None:
    """Return the conducts among which a role's best reply is searched; None if there are none.

    `lies` has the user's factors for conducts. By default, the search varies the parameters of the conducts on the
    menu. The user's own classes need a range for this, because their parameters have no known bounds.
    """
    ranged_fields = {name.removeprefix("conduct.") for name in lies}
    conducts: Any = (choice.parts["conduct"] for choice in choices if "conduct" in choice.parts)
    # A conduct can join several ones, as in "bluff + breach". Each distinct combination of classes is searched once.
    combinations = dict.fromkeys(tuple(single.__class__ for single in conduct.joined) for conduct in conducts)

    # A combination of accord's classes is listed by its name, and one with a class of the user as an object.
    searched_conducts = []
    for classes in combinations:
        fields = {name for conduct_class in classes for name in conduct_class.model_fields}
        if not ranged_fields <= fields:  # the user varies a parameter that these classes lack
            continue
        if all(map(is_of_accord, classes)):
            searched_conducts.append(" + ".join(map(get_public_name, classes)))
        elif ranged_fields:
            searched_conducts.append(reduce(add, (conduct_class() for conduct_class in classes)))

    has_conducts = bool(searched_conducts) or "conduct" in lies
    if len(choices) < 2 or not has_conducts:
        return None

    one_traitor = {"traitors": 1, "placement": "random"}
    factors = {**players.stages.fixed_factors, "conduct": searched_conducts, **lies, **one_traitor}
    return Strategies.of(players.stages.space.model, factors)


@dataclass(frozen=True)
class Search:
    """The sizes of the searches for best replies, as in `accord.incentives`. `situations` limits `deviations`."""

    players: Players
    budget: int
    replicates: int
    checks: int
    situations: int = SITUATIONS

    @property
    def trials(self) -> int:
        """The number of conducts that one search tries."""
        return min(self.budget, max(20, self.budget // 5))

    def best_reply(
        self, space: Strategies, mixture: Mixture, role: str, trials: int
    ) -> tuple[Choice | None, dict[str, Any]]:
        """Try some conducts, and measure the best one on new seeds.

        Return it and a row with its gain and a 95 % interval, or None and an empty row if no conduct has a result.
        """
        players = self.players
        search = self._prepare_search(space, mixture, role)

        mean_gains: dict[Choice, float] = {}
        for _, strategies in search.batches(trials, "best reply", players.progress):
            choices = [Choice.of(conduct=strategy["conduct"]) for strategy in strategies]
            untried = [choice for choice in dict.fromkeys(choices) if choice not in mean_gains]
            accepted = self._select_accepted_choices(role, untried)
            if accepted:
                gains = deviations(
                    players, mixture, {role: accepted}, self.replicates, Stage.REPLIES, self.situations
                )
                mean_gains |= dict(zip(accepted, gains.mean(), strict=True))
            search.optimiser.learn(mean_gains.get(choice, np.nan) for choice in choices)

        scored = [choice for choice in mean_gains if np.isfinite(mean_gains[choice])]
        if not scored:
            return None, {}
        best = max(scored, key=mean_gains.__getitem__)
        gains = deviations(players, mixture, {role: [best]}, self.checks, Stage.REPLY_CHECKS, self.situations)
        # `gains` has a row for each replicate, and a single column for the best reply.
        # Each end of the 95 % interval may err in 2.5 % of all cases. `0 - x` avoids the negative zero of `-x`.
        limits = {"gain_low": 0 - upper_bound(-gains, 0.025), "gain_high": upper_bound(gains, 0.025)}
        return best, {"role": role, "reply": best.name, "gain": gains.mean().iloc[0], **limits}

    def _prepare_search(self, space: Strategies, mixture: Mixture, role: str) -> Stages:
        """Return the stages of one search. The checksum of its question gives it its own folder and its own seed."""
        stages = self.players.stages
        share_texts = [
            f"{choice.text} {share:.6f}"
            for role_mixture in mixture.values()
            for choice, share in role_mixture.items()
        ]
        question = str([role, *space.candidates, *share_texts, self.replicates])
        checksum = crc32(question.encode())
        folder = stages.folder / f"proposals/{checksum:08x}" if stages.folder else None
        return replace(stages, space=space, folder=folder, seed=stages.seed + checksum)

    def _select_accepted_choices(self, role: str, choices: Sequence[Choice]) -> list[Choice]:
        """Return the choices that give a valid scenario. Some conducts cannot belong to single parties."""
        accepted = []
        for choice in choices:
            with suppress(InputError):
                self.players.scenario(role, choice)
                accepted.append(choice)
        return accepted
