"""The answer for a menu of strategies."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

import numpy as np
import pandas as pd
lazy from matplotlib.figure import Figure

from ....core.frame_copies import ReturnsFrameCopies
from ....core.printing import escape_unprintable_text
from ....experiments.frames.populations import describe_coverage
from ....experiments.result import Result
from ...labels import number
from ...subjects.certainty import UNDECIDED
lazy from ...styles.pyplot_figures import add_to_pyplot
lazy from .figure import draw

__all__ = ["Equilibria", "describe_mixture", "describe_payoff_coverage", "gain_text"]


@escape_unprintable_text
@dataclass(frozen=True)
class Equilibria(ReturnsFrameCopies):
    """The equilibria of a menu of strategies. `print` describes them, and `plot` draws them.

    Attributes
    ----------
    equilibria : DataFrame
        A row for each `strategy` that an `equilibrium` uses, with its `role`, its `share` in this role and its expected
        `payoff`. The other columns describe the whole equilibrium. Its `kind` is "stable", "unstable" or "neutral"
        under the replicator dynamics, and its `basin` is the share of random starts from which they reach it. The kind
        is "undecided" if the runs are too few or too noisy to establish it. `welfare`
        is the gain of all parties, as a share of their gain if all are honest. `regret` is the most that one party
        gains, in new runs, by switching to a strategy on its menu, namely `best_switch`. `regret_high` is its 95 %
        upper bound. `payoff_se` and `welfare_se` are standard errors that take the shares as given.
    payoffs : DataFrame
        The payoff table. For each `profile`, it has the number of `players` of each `role` and `strategy` in use, and
        their mean `payoff` with its standard error `payoff_se`.
    replies : DataFrame
        The best `reply` that each search found for a `role` `against` a mixture, its `gain` in new runs with a 95 %
        interval, and whether it was `added` to the menu.
    menu : dict
        The strategies of each role, including the added ones.
    converged : float
        The share of random starts from which the replicator dynamics reached an equilibrium.
    cautions : tuple of str
        The sentences about the limits of this answer.
    sweeps : dict
        The `Result` of each sweep, by the name of its folder. The names for the payoff table begin with "table".
    """

    equilibria: pd.DataFrame
    payoffs: pd.DataFrame
    replies: pd.DataFrame
    menu: Mapping[str, list[str]]
    converged: float
    cautions: tuple[str, ...]
    sweeps: Mapping[str, Result]

    def __str__(self) -> str:
        return self.answer

    @property
    def answer(self) -> str:
        """The menu, a paragraph for each equilibrium, and the cautions."""
        lines = [f"Menu of the {role}: {', '.join(choices)}." for role, choices in self.menu.items()]
        shown_errors = []
        for place, rows in self.equilibria.groupby("equilibrium"):
            whole, payoffs = rows.iloc[0], rows.drop_duplicates("role")
            errors = list(map(_error, payoffs["payoff_se"], payoffs["payoff"], strict=True))
            shown_errors += errors
            gains = ", ".join(
                f"{_format_number(payoff)}{error} for one {role}"
                for payoff, error, role in zip(payoffs["payoff"], errors, payoffs["role"], strict=True)
            )
            if not np.isnan(whole["welfare"]):
                error = _error(100 * whole["welfare_se"], 100)
                shown_errors.append(error)
                gains += f"; welfare is {100 * whole['welfare']:z.0f}{error} % of that under honesty"
            regret, bound = (_format_number(whole[name]) or "unknown" for name in ("regret", "regret_high"))
            noun = "Candidate" if whole["kind"] == UNDECIDED else "Equilibrium"
            lines += [
                f"{noun} {place} is {whole['kind']}, and attracts {100 * whole['basin']:.0f} % of the starts.",
                f"  Shares: {describe_mixture(rows)}.",
                f"  Gain: {gains}.",
                f"  Regret: {regret} (at most {bound}).",
            ]
        if any(shown_errors):
            lines.append("± marks a standard error.")
        if self.equilibria.empty:
            lines.append("No equilibrium was found.")
        return "\n".join([*lines, *self.cautions])

    def plot(self) -> Figure:
        """Draw the shares of the strategies in each equilibrium, beside its welfare and its regret."""
        return add_to_pyplot(draw(self.equilibria, self.menu, describe_payoff_coverage(self.sweeps)))


def describe_payoff_coverage(sweeps: Mapping[str, Result]) -> list[str]:
    """Return a sentence if the payoffs and the welfare of some sweep omit agents without a node."""
    for result in sweeps.values():
        if sentences := describe_coverage(result, ["honest_gain"]):
            return sentences
    return []


def describe_mixture(rows: pd.DataFrame) -> str:
    """Return the shares of a mixture's strategies as a text. It names the roles if there are several."""
    shares = rows["share"].map(lambda share: f"{100 * share:.3g} % ") + rows["strategy"]
    texts = shares.groupby(rows["role"], sort=False).agg(", ".join)
    return "; ".join(texts.index + " " + texts if len(texts) > 1 else texts)


def gain_text(row: Any, name: str) -> str:
    """Return a gain with its sign and its interval. `row` also has the entries NAME_low and NAME_high."""
    mean, low, high = (_format_number(row[name + end]) for end in ("", "_low", "_high"))
    limits = f"{low} to {high}" if low and row[f"{name}_low"] < row[f"{name}_high"] else "no interval"
    sign = "+" if row[name] > 0 else ""
    return f"{sign}{mean or 'no value'} ({limits})"


def _error(error: float, scale: float) -> str:
    """Return a standard error as a text; empty if it is unknown or a rounding error."""
    return f" ± {number(float(f'{error:.2g}'))}" if error > 1e-9 * abs(scale) else ""


def _format_number(value: float) -> str:
    return number(float(f"{value:.3g}"))
