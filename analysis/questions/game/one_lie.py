"""The game in which each party chooses between honesty and one lie, and the sentences about it."""

from dataclasses import replace
from logging import getLogger
from typing import Any

import numpy as np
import pandas as pd

from ....core.errors import InputError
from ...subjects.incentives import shares_of_liars
from ..stages import Stages
from ..strategies import Strategies
from .equilibria import gain_text
from .menus import HONEST, Choice
from .payoffs import MOST_RUNS, PayoffTable, mixture_of
from .players import PARTY, Players
from .replies import Search

__all__ = ["one_lie", "outlook"]

_LOG = getLogger(__name__)


def one_lie(
    stages: Stages, lie: Any, pooled: pd.DataFrame, sizes: tuple[int, int, int], progress: bool | None
) -> tuple[pd.DataFrame, pd.DataFrame]:
    """Return the equilibria between honesty and a lie, and the best replies to them among the lies of the stages.

    `pooled` has the equilibria of the measure `incentives`, which are right if parties have no roles. `sizes` has the
    budget, the replicates and the checks. If a step is impossible, the results of the earlier ones remain.
    """
    found, replies = pooled.drop(columns="share_note", errors="ignore"), []
    has_roles, space = "share_note" in pooled, stages.space
    found = found[:0].assign(equilibrium=0, role="") if has_roles else found
    settings = {
        name: level for name, level in space.settings.items() if name not in ("traitors", "placement")
    }
    try:
        seated = replace(stages, space=Strategies(space.model, settings))
        players = Players(seated, {"*" if has_roles else PARTY: [HONEST, Choice.of(conduct=lie)]}, progress)
        search, menu = Search(players, *sizes), players.menu
        if has_roles:
            table = PayoffTable(
                players, min(search.replicates, max(MOST_RUNS // PayoffTable(players, 1).runs(menu), 2))
            )
            if not table.fits(menu):
                raise InputError("the payoff table is too large; use fewer parties")
            found = pd.DataFrame(
                shares_of_liars(table.game(menu)), columns=["equilibrium", *found.columns[:-2]]
            )
            found.insert(1, "role", np.resize([*menu], len(found)))
        others = Strategies(space.model, {**settings, "traitors": 1}, space.candidates)
        for place, rows in _resting(found).groupby("equilibrium"):
            mixture = mixture_of(np.column_stack([1 - rows["share"], rows["share"]]).ravel(), menu)
            best = (search.best_reply(others, mixture, role, search.trials)[1] for role in menu)
            replies += [{"equilibrium": place, **row} for row in best if row]
    except InputError as error:
        _LOG.warning("the %s are unknown: %s", "shares of liars" if found.empty else "best replies", error)
    return found, pd.DataFrame(replies)


def _resting(equilibria: pd.DataFrame) -> pd.DataFrame:
    """Return the stable equilibria, or else the neutral ones, with their numbers."""
    numbered = equilibria if "role" in equilibria else equilibria.assign(equilibrium=equilibria.index + 1)
    return numbered[numbered["kind"] == ("stable" if "stable" in {*numbered["kind"]} else "neutral")]


def outlook(equilibria: pd.DataFrame, replies: pd.DataFrame, choice: str) -> str:
    """Return the sentences on the results of `one_lie`. `choice` names the alternative to honesty."""
    if equilibria.empty:
        reason = (
            "by role is unknown"
            if "role" in equilibria
            else "is unknown, because no replicate has runs with all numbers of liars"
        )
        return f"The share of liars {reason}."
    if equilibria["kind"][0] == "no effect":
        return "At random nodes, this lie changed the liar's gain in no run, with any number of other liars."
    resting, tipping = _resting(equilibria), equilibria[equilibria["kind"] == "tipping point"]
    text = f"If each party chooses only between honesty and {choice}, before it knows its place, "
    if resting.empty:
        return f"{text}no share of liars is stable."
    if "role" in equilibria:
        ends = (
            " and ".join(f"{_shares(rows)} in the role `{role}`" for role, rows in own.groupby("role"))
            for _, own in resting.groupby("equilibrium")
        )
        text += f"the share of liars is {', or '.join(ends)}."
    else:
        text += f"{_shares(resting)} lie."
        text += f" The tipping point between them is {_shares(tipping)}." if len(tipping) else ""
    if (stable := resting.drop_duplicates("equilibrium"))["welfare"].notna().all():
        text += f" Together, the parties then gain {_shares(stable, 'welfare')} of what honest parties do."
    if (certainty := equilibria["certainty"][0]) < 0.95:
        text += f" This pattern is uncertain: only {int(100 * certainty)} % of the resamples have it."
    if np.isnan(certainty):
        text += " No replicates differ, so they cannot show how certain this is."
    return text + _other_lies(replies, [*stable["equilibrium"]])


def _other_lies(replies: pd.DataFrame, places: list[int]) -> str:
    """Return a sentence on each equilibrium that another lie beats, or one that says that none was found."""
    if replies.empty:
        return ""
    paying, text = replies[replies["gain_low"] > 0], ""
    for _, row in paying.loc[paying.groupby("equilibrium")["gain"].idxmax()].iterrows():
        result = "this result" if len(places) == 1 else f"result {places.index(row['equilibrium']) + 1}"
        text += f" Another lie beats {result}: one {row['role']} gains {gain_text(row, 'gain')} by `{row['reply']}`."
    if not text:
        return " A short search found no other lie that surely beats this result."
    return f"{text} To find equilibria among several strategies, give `accord.incentives` a menu."


def _shares(rows: pd.DataFrame, name: str = "share") -> str:
    ends = 100 * rows[[name, f"{name}_low", f"{name}_high"]].to_numpy(dtype=float)
    spans = (f" ({low:z.0f} to {high:z.0f})" if high - low > 0.5 else "" for _, low, high in ends)
    return " or ".join(f"{mean:z.0f} %{span}" for mean, span in zip(ends[:, 0], spans, strict=True))
