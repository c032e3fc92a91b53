"""The game in which each party chooses between honesty and one lie."""

from dataclasses import replace
from logging import getLogger
from typing import Any

import numpy as np
import pandas as pd

from ....core.errors import InputError
from ...subjects.incentives import shares_of_liars
from ..stages import Stages
from ..strategies import Strategies
from .menus import HONEST, Choice, Menu
from .payoffs import MOST_RUNS, PayoffTable, mixture_of
from .players import PARTY, Players
from .replies import Search

__all__ = ["one_lie", "resting"]

_LOG = getLogger(__name__)
_SITUATIONS = 4  # as in `deviations`, but lower, so that the search for other lies stays short
_COLUMNS = ("kind", "share", "share_low", "share_high", "welfare", "welfare_low", "welfare_high", "certainty")


def one_lie(
    stages: Stages, lie: Any, pooled: pd.DataFrame, sizes: tuple[int, int, int], progress: bool | None
) -> tuple[pd.DataFrame, pd.DataFrame]:
    """Return the equilibria between honesty and a lie, and the best replies to them among the lies of the stages.

    `pooled` has the equilibria of the measure `incentives`, which gives none if parties have roles. `sizes` has the
    budget, the replicates and the checks. If a step is impossible, the results of the earlier ones remain.
    """
    space = stages.space
    has_roles = "share_note" in pooled or space.settings.get("corruptible") not in (None, "all")
    found = pooled.drop(columns="share_note", errors="ignore")
    if has_roles:
        columns = found.columns if len(found.columns) else _COLUMNS
        found = found[:0].reindex(columns=["equilibrium", "role", *columns])
    settings = {
        name: level for name, level in space.settings.items() if name not in ("traitors", "placement")
    }
    replies = []
    try:
        seated = replace(stages, space=Strategies(space.model, settings))
        players = Players(seated, {"*" if has_roles else PARTY: [HONEST, Choice.of(conduct=lie)]}, progress)
        search, menu = Search(players, *sizes, situations=_SITUATIONS), players.menu
        if has_roles:
            found = _by_role(players, search.replicates).reindex(columns=found.columns)
        others = Strategies(space.model, {**settings, "traitors": 1}, space.candidates)
        for place, rows in resting(found).groupby("equilibrium"):
            shares = np.column_stack([1 - rows["share"], rows["share"]]).ravel()
            incorruptible = np.ones(len(menu) - len(rows))  # these roles come last, and have one strategy
            mixture = mixture_of(np.concatenate([shares, incorruptible]), menu)
            best = (
                search.best_reply(others, mixture, role, search.trials)[1] for role in _list_lying_roles(menu)
            )
            replies += [{"equilibrium": place, **row} for row in best if row]
    except InputError as error:
        _LOG.warning("the %s are unknown: %s", "shares of liars" if found.empty else "best replies", error)
    return found, pd.DataFrame(replies)


def _by_role(players: Players, replicates: int) -> pd.DataFrame:
    """Return a row for each equilibrium and role. A large payoff table gets fewer replicates."""
    affordable = MOST_RUNS // PayoffTable(players, 1).runs(players.menu)
    table = PayoffTable(players, min(replicates, max(affordable, 2)))
    if not table.fits(players.menu):
        raise InputError("the payoff table is too large", "use fewer parties")
    rows = pd.DataFrame(shares_of_liars(table.game(players.menu)))
    return rows.assign(role=np.resize(_list_lying_roles(players.menu), len(rows)))


def _list_lying_roles(menu: Menu) -> list[str]:
    return [role for role, choices in menu.items() if len(choices) > 1]


def resting(equilibria: pd.DataFrame) -> pd.DataFrame:
    """Return the stable equilibria, or else the neutral ones, with their numbers."""
    numbered = equilibria if "role" in equilibria else equilibria.assign(equilibrium=equilibria.index + 1)
    return numbered[numbered["kind"] == ("stable" if "stable" in {*numbered["kind"]} else "neutral")]
