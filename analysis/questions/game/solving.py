"""Solve the game of a menu, by empirical game-theoretic analysis [1]_.

A sweep measures the payoff of each strategy in each profile, and the solver finds the equilibria of this table. A
search then looks for a better reply to each equilibrium. If it finds one, the menu grows, and the game is solved again.
At the end, new runs measure the regret of each equilibrium.

References
----------
.. [1] M. P. Wellman, K. Tuyls, A. Greenwald, "Empirical game-theoretic analysis: a survey", Journal of Artificial
       Intelligence Research 82 (2025) 1017-1076, doi:10.1613/jair.1.16146.
"""

from collections.abc import Iterator, Mapping
from logging import getLogger
from math import ceil
from typing import Any

import numpy as np
import pandas as pd

from ....core.errors import InputError
from ....core.user_line import warn_at_user_line
from ...labels import plural
from ...subjects.certainty import RULE, UNDECIDED, judge_kinds
from ...subjects.games import Equilibrium, Game
from ..stages import Stage
from .equilibria import Equilibria, describe_mixture, describe_payoff_coverage, gain_text
from .menus import Menu
from .payoffs import Mixture, PayoffTable, deviations, mixture_of, upper_bound
from .replies import Search, space_of

__all__ = ["Solving"]

_LOG = getLogger(__name__)
_REPLIES = ["against", "role", "reply", "gain", "gain_low", "gain_high", "added"]
_OF_STRATEGY = ["equilibrium", "role", "strategy", "share", "payoff", "payoff_se"]
_OF_EQUILIBRIUM = ["kind", "basin", "welfare", "welfare_se"]
_REGRETS = ["regret", "regret_high", "best_switch"]


class Solving:
    """The game of a menu before its first run. `lies` has the user's factors for the conducts of the search.

    Raises InputError if these factors have no effect.
    """

    def __init__(self, search: Search, lies: Mapping[str, Any]) -> None:
        self._search, self._menu = search, search.players.menu
        self._table, menu = PayoffTable(search.players, search.replicates), self._menu
        spaces = {role: space_of(search.players, menu[role], lies) for role in menu if search.budget}
        self._spaces = {role: space for role, space in spaces.items() if space}
        if lies and not self._spaces:
            raise InputError(
                f"{next(iter(lies))} has no effect, because it fits no search for a best reply",
                "remove it, or give a budget and a conduct with this parameter",
            )
        for caution in dict.fromkeys(
            caution for space in self._spaces.values() for caution in space.cautions
        ):
            warn_at_user_line(caution.to_warning())
        further = f"regrets and {search.budget} possible replies" if self._spaces else "regrets"
        _LOG.warning(
            "the payoff table needs %s; the %s need further runs", self._table.describe_size(menu), further
        )
        self._replies: list[dict[str, Any]] = []

    def equilibria(self) -> Equilibria:
        """Run the sweeps, and return the answer."""
        left, searched = self._search.budget, set[tuple[str, str]]()
        game = self._table.game(self._menu)
        found, basins = game.equilibria()
        while (waiting := self._waiting(found, searched)) and left:
            _, mixture, role = waiting[0]
            trials = min(ceil(left / len(waiting)), self._search.trials)
            searched.add((_text(mixture), role))
            left -= trials
            if self._grows(mixture, role, trials):
                game = self._table.game(self._menu)
                found, basins = game.equilibria()
        mixtures = [mixture_of(point.shares, self._menu) for point in found]
        rows, have_equal_checks, are_doubtful = [], [], []
        choosing = {role: choices for role, choices in self._menu.items() if len(choices) > 1}
        for place, (point, mixture, basin) in enumerate(zip(found, mixtures, basins, strict=True), 1):
            gains = deviations(self._search.players, mixture, choosing, self._search.checks, Stage.REGRETS)
            have_equal_checks.append(not (gains.std() > 1e-9 * gains.abs().max()).any())
            are_doubtful.append(_does_unused_strategy_pay(gains, mixture))
            whole = {"equilibrium": place, "basin": basin, "welfare": point.welfare}
            whole |= _regret(gains)
            errors, whole["welfare_se"] = game.errors(point)
            payoffs = np.column_stack([game.payoffs(point.shares), errors])[point.shares > 0]
            for row, (payoff, error) in zip(_rows(mixture), payoffs, strict=True):
                rows.append({**row, "payoff": payoff, "payoff_se": error, **whole})
        is_fixed = bool(found) and all(have_equal_checks)
        kinds = judge_kinds(game, found, have_equal_checks)
        kinds = [
            UNDECIDED if is_doubtful else kind for kind, is_doubtful in zip(kinds, are_doubtful, strict=True)
        ]
        rows = [row | {"kind": kinds[row["equilibrium"] - 1]} for row in rows]
        converged = round(float(basins.sum()), 9)
        unsearched = {place for place, _, _ in waiting}
        return Equilibria(
            equilibria=pd.DataFrame(rows, columns=[*_OF_STRATEGY, *_OF_EQUILIBRIUM, *_REGRETS]),
            payoffs=_payoffs(game, self._menu),
            replies=pd.DataFrame(self._replies, columns=_REPLIES),
            menu={role: [choice.name for choice in choices] for role, choices in self._menu.items()},
            converged=converged,
            cautions=(
                *_explain_undecided(kinds),
                *self._on_replies(mixtures, unsearched),
                *self._on_runs(game, converged, is_fixed),
            ),
            sweeps=self._search.players.sweeps,
        )

    def _waiting(
        self, found: list[Equilibrium], searched: set[tuple[str, str]]
    ) -> list[tuple[int, Mixture, str]]:
        """Return the remaining searches, each with the number of its equilibrium, the mixture and the role."""
        mixtures = (mixture_of(point.shares, self._menu) for point in found)
        return [
            (place, mixture, role)
            for place, mixture in enumerate(mixtures, 1)
            for role in self._spaces
            if (_text(mixture), role) not in searched
        ]

    def _grows(self, mixture: Mixture, role: str, trials: int) -> bool:
        """Search for a best reply, and add it to the menu if it surely pays. Return whether it was added."""
        reply, row = self._search.best_reply(self._spaces[role], mixture, role, trials)
        if reply is None:
            return False
        larger = {**self._menu, role: [*self._menu[role], reply]}
        is_added = bool(row["gain_low"] > 0) and reply not in self._menu[role] and self._table.fits(larger)
        self._replies.append({"against": _text(mixture), **row, "added": is_added})
        self._menu = larger if is_added else self._menu
        return is_added

    def _on_replies(self, mixtures: list[Mixture], unsearched: set[int]) -> Iterator[str]:
        if not self._spaces:
            yield "No best replies were searched, so a strategy outside the menu may pay."
            return
        tried = ", ".join(dict.fromkeys(name for space in self._spaces.values() for name in space.candidates))
        added = ", ".join(row["reply"] for row in self._replies if row["added"])
        yield f"The search for best replies varied {tried}, and added {added or 'nothing'}."
        equilibria = [*map(_text, mixtures)]
        for row in self._replies:
            if not row["added"] and row["gain"] > 0 and row["against"] in equilibria:
                yield (
                    f"In equilibrium {equilibria.index(row['against']) + 1}, one {row['role']} "
                    f"{'gains' if row['gain_low'] > 0 else 'may gain'} {gain_text(row, 'gain')} by {row['reply']}."
                )
        if unsearched:
            places = ", ".join(map(str, sorted(unsearched)))
            yield f"The search did not converge: the budget ended before it had examined equilibrium {places}."

    def _on_runs(self, game: Game, converged: float, is_fixed: bool) -> Iterator[str]:
        if converged < 1:
            yield (
                f"The replicator dynamics did not converge from {100 - 100 * converged:.3g} % of the starts, usually "
                "because the shares cycle. Each equilibrium above is still a Nash equilibrium of the payoff table."
            )
        if is_fixed:
            yield "All checks gave the same gains, so the bounds hold only if chance does not affect the payoffs."
        if lost := self._search.replicates - len(game.gains):
            yield f"The payoff table leaves out {plural(lost, 'replicate')} in which a gain is missing."
        if errors := self._search.players.errors:
            yield f"{plural(len(errors), 'run')} failed; the first error is: {errors[0]}"
        yield from describe_payoff_coverage(self._search.players.sweeps)


def _does_unused_strategy_pay(gains: pd.DataFrame, mixture: Mixture) -> bool:
    """Return whether the checks, which have new seeds, favour a strategy that the equilibrium does not use."""
    used = [(role, choice.name) for role, shares in mixture.items() for choice in shares]
    return bool(gains.drop(columns=used, errors="ignore").mean().gt(0).any())


def _explain_undecided(kinds: list[str]) -> list[str]:
    finding = "An undecided candidate could be noise, or an unused strategy did better in its checks."
    return [f"{finding} {RULE}"] if UNDECIDED in kinds else []


def _rows(mixture: Mixture) -> list[dict[str, Any]]:
    return [
        {"role": role, "strategy": choice.name, "share": share}
        for role, shares in mixture.items()
        for choice, share in shares.items()
    ]


def _text(mixture: Mixture) -> str:
    return describe_mixture(pd.DataFrame(_rows(mixture)))


def _regret(gains: pd.DataFrame) -> dict[str, Any]:
    """Return the columns on regret, given the gain of each switch in each replicate."""
    regret = max(gains.mean().max(skipna=False), 0.0)
    switch = ": ".join(gains.mean().idxmax()) if regret > 0 else ""  # type: ignore[arg-type]  # a role and a strategy
    return dict(zip(_REGRETS, (regret, max(upper_bound(gains, 0.05), regret), switch), strict=True))


def _payoffs(game: Game, menu: Menu) -> pd.DataFrame:
    names = pd.DataFrame(
        [(role, choice.name) for role in menu for choice in menu[role]], columns=["role", "strategy"]
    )
    profile, strategy = np.nonzero(game.counts)
    gains = pd.DataFrame(game.gains[:, profile, strategy])
    table = names.iloc[strategy].set_axis(pd.Index(profile, name="profile")).reset_index()
    return table.assign(players=game.counts[profile, strategy], payoff=gains.mean(), payoff_se=gains.sem())
