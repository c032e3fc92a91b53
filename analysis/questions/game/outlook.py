"""The sentences on the game in which each party chooses between honesty and one lie."""

import numpy as np
import pandas as pd

from ...subjects.certainty import RULE, UNDECIDED
from .equilibria import gain_text
from .one_lie import resting

__all__ = ["outlook"]


def outlook(equilibria: pd.DataFrame, replies: pd.DataFrame, choice: str) -> str:
    """Return the sentences on the results of `one_lie`. `choice` names the alternative to honesty."""
    has_roles = "role" in equilibria
    if equilibria.empty and has_roles:
        return "The share of liars by role is unknown."
    if equilibria.empty:
        return "The share of liars is unknown, because no replicate has runs with all numbers of liars."
    if equilibria["kind"][0] == "no effect":
        return "At random nodes, this lie changed the liar's gain in no run, with any number of other liars."
    if equilibria["kind"][0] == UNDECIDED:
        return f"The share of liars is undecided{_state_certainty(equilibria['certainty'][0])}. {RULE}"
    stable, tipping = resting(equilibria), equilibria[equilibria["kind"] == "tipping point"]
    text = f"If each party chooses only between honesty and {choice}, before it knows its place, "
    if stable.empty:
        return f"{text}no share of liars is stable."
    if has_roles:
        ends = (
            " and ".join(f"{_shares(rows)} in the role `{role}`" for role, rows in own.groupby("role"))
            for _, own in stable.groupby("equilibrium")
        )
        text += f"the share of liars is {', or '.join(ends)}."
    else:
        text += f"{_shares(stable)} lie."
        if len(tipping):
            text += f" The tipping point between them is {_shares(tipping)}."
    stable = stable.drop_duplicates("equilibrium")
    if stable["welfare"].notna().all():
        text += f" Together, the parties then gain {_shares(stable, 'welfare')} of what honest parties do."
    if np.isnan(equilibria["certainty"][0]):
        text += " No replicates differ, so they cannot show how certain this is."
    return text + _other_lies(replies, [*stable["equilibrium"]])


def _state_certainty(certainty: float) -> str:
    return (
        "" if np.isnan(certainty) else f": {int(100 * certainty)} % of the resamples have the same equilibria"
    )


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
