"""The answer of `incentives` in words. It never calls honesty an equilibrium, because a better lie can exist."""

from typing import Any

import numpy as np
import pandas as pd

from ..drawing.labels import number, plural
from ..reports.plain_text import code

__all__ = ["sentences"]


def sentences(
    best: "pd.Series[Any]", lies: pd.DataFrame, curve: pd.DataFrame, equilibria: pd.DataFrame
) -> str:
    """Return whether the best lie pays, which roles lose by it, and how many parties will tell it."""
    lie, role = code(best["conduct"]), best["role"]
    who = f"{f'the role {code(role)}' if role else 'a party'} at {code('placement=' + best['placement'])}"
    text = f"Among honest parties, {lie} pays for {who}: {_gain(best)}."
    if not best["temptation_low"] > 0:
        tried = plural(len(lies.drop_duplicates(["conduct", "placement"])), "lie")
        text = f"None of the {tried} tried surely paid; others may. The best one, {lie} for {who}, gives {_gain(best)}."
    first = curve.iloc[0]
    for column in curve.filter(regex="^temptation_of_.*_high$").columns:
        if first[column] < 0:
            name = column.removesuffix("_high")
            loser = code(name.removeprefix("temptation_of_"))
            text += f" At a random node, the role {loser} loses by it: {_gain(first, name)}."
    return f"{text} {_outlook(equilibria)}"


def _outlook(equilibria: pd.DataFrame) -> str:
    if equilibria.empty:
        return "The share of liars is unknown, because no replicate has runs with all numbers of liars."
    if equilibria["kind"][0] == "no effect":
        return "At random nodes, this lie had no effect on the liar's gain, with any number of other liars."
    stable, tipping = (equilibria[equilibria["kind"] == kind] for kind in ("stable", "tipping point"))
    text = f"If each party chooses between honesty and this lie before it knows its place, {_shares(stable)} lie."
    if len(tipping):
        text += f" The tipping point between them is {_shares(tipping)}."
    if stable["welfare"].notna().all():
        text += f" Together, the parties then gain {_shares(stable, 'welfare')} of what honest parties do."
    if (certainty := equilibria["certainty"][0]) < 0.95:
        text += f" This pattern is uncertain: only {int(100 * certainty)} % of the resamples have it."
    return f"{text} One replicate cannot show how certain this is." if np.isnan(certainty) else text


def _gain(row: "pd.Series[Any]", name: str = "temptation") -> str:
    mean, low, high = (number(float(f"{row[name + end]:.3g}")) for end in ("", "_low", "_high"))
    sign = "+" if row[name] > 0 else ""
    return f"{sign}{mean} ({low} to {high})" if low else f"{sign}{mean or 'no value'} (no interval)"


def _shares(rows: pd.DataFrame, name: str = "share") -> str:
    ends = 100 * rows[[name, f"{name}_low", f"{name}_high"]].to_numpy(dtype=float)
    return " or ".join(
        f"{mean:z.0f} % ({low:z.0f} to {high:z.0f})" if high - low > 0.5 else f"{mean:z.0f} %"
        for mean, low, high in ends
    )
