"""The wider games of the study `bluffs`: several bluffs on one menu, tough honest tactics, and alternatives."""

from collections.abc import Iterator
from typing import Any

import accord
from accord.analysis.measures.incentives import incentives
from accord.experiments.studies.bluffs import bluffs

_BLUFFS = ["honest", *bluffs.factors["conduct"]]
_TOUGH = ["time-dependent(beta=0.05)", "time-dependent(beta=0.01)"]


def solve(deadline: int, tactics: int = 0, ring: int | None = None, seed: int = 1) -> Any:
    """Return the equilibria among honesty, the three bluffs, and this number of tough honest tactics.

    By default, there are two parties. On a `ring` of this size, each party can sign only one deal.
    """
    factors = {"domain": bluffs.factors["domain"], "tactic": bluffs.factors["tactic"], "deadline": deadline}
    sizes: dict[str, Any] = {
        "replicates": 1,
        "checks": 2,
    }  # one pair in both seatings gives the exact payoffs
    if ring is not None:
        factors |= {"network": f"ring(n={ring})", "capacity": 1}
        sizes = {"replicates": 20, "checks": 8}
    menu = [*_BLUFFS, *_TOUGH[:tactics]]
    return accord.incentives("negotiation", factors, menu=menu, budget=0, seed=seed, **sizes)


def temptations(deadline: int, seed: int = 1) -> Any:
    """Return what one bluffer gains among honest parties on the study's ring, if each party can sign only one deal."""
    factors = {**bluffs.factors, "deadline": deadline, "capacity": 1, "traitors": [0, 1]}
    table = incentives.of(accord.sweep("negotiation", factors, replicates=50, seed=seed, record=["parties"]))
    return table[["conduct", "temptation", "temptation_low", "temptation_high"]].round(1)


def measure(seed: int = 1) -> Iterator[str]:
    games = [(deadline, tactics, None) for tactics in range(3) for deadline in (6, 12, 24, 48, 100, 400)]
    for deadline, tactics, ring in [*games, (24, 0, 4), (24, 0, 5)]:
        place = f"a ring of {ring} with capacity=1" if ring else "two parties"
        yield f"{deadline} rounds, {place}:\n{solve(deadline, tactics, ring, seed)}"
    for deadline in (24, 100):
        yield f"{deadline} rounds, a ring of 10 with capacity=1:\n{temptations(deadline, seed)}"
