"""A ranking of accord's tactics against guests from NegMAS, and the results of the guests against a liar.

Each entry meets each guest in both seats. All entries get the same random domains. A domain is one observation for the
intervals, and differences are paired. docs/tournaments.md has the results.
"""

from collections.abc import Iterator
from functools import cache
from time import process_time

import numpy as np
from accord.analysis.statistics.intervals import mean_interval
from accord.models import Negotiation

DOMAINS = 16
SETTINGS = {
    "domain": "random(issues=3, levels=5, opposition=0.4, reservation=0.2)",
    "deadline": 99,
    "information": "utilities",
}
PORTS = ("GHardHeaded", "GAgentK", "GAgentSmith", "GNozomi", "GCUHKAgent", "GAgentLG", "GAgentX")
GUESTS = [f"negmas(agent={each})" for each in PORTS]
DEFAULT, STRONG = "time-dependent", "time-dependent(beta=0.05, trade_off=0.1)"
TACTICS = [STRONG, DEFAULT, "micro", "tit-for-tat", "stubborn"]


@cache
def advantages(first: str, second: str, liar: int | None = None) -> np.ndarray:
    """Return the advantage of each seat in each domain, (2, domains). `liar` is the seat that bluffs."""
    lie = {} if liar is None else {"traitors": 1, "conduct": "bluff", "placement": f"given(nodes=[{liar}])"}
    models = (
        Negotiation(**SETTINGS, **lie, tactic=first, rivals=second, rng=seed) for seed in range(DOMAINS)
    )
    rows = [model.run().outcome() for model in models]
    return np.array([[row[name] for row in rows] for name in ("advantage", "rival_advantage")])


def met(entry: str, rival: str, lies: bool = False) -> np.ndarray:
    """Return the advantages of an entry and its rival, as means over both seats, (2, domains)."""
    if lies:
        return (advantages(entry, rival, 1) + advantages(rival, entry, 0)[::-1]) / 2
    return (advantages(entry, rival) + advantages(rival, entry)[::-1]) / 2


def shown(values: np.ndarray) -> str:
    low, high = mean_interval(values)
    return f"{values.mean():.3f} ({low:.3f} to {high:.3f})"


def measure() -> Iterator[str]:
    start = process_time()
    scores = {each: np.mean([met(each, guest)[0] for guest in GUESTS], axis=0) for each in GUESTS + TACTICS}
    for entry in sorted(scores, key=lambda each: -scores[each].mean()):
        behind = "" if entry == STRONG else f"; minus the baseline {shown(scores[entry] - scores[STRONG])}"
        yield f"{entry}: {shown(scores[entry])}{behind}"
    for entry in [*GUESTS, STRONG]:
        honest, lied = met(entry, DEFAULT), met(entry, DEFAULT, lies=True)
        yield (
            f"{entry} against {DEFAULT}: {honest[0].mean():.3f}; change by a bluff {shown(lied[0] - honest[0])}; "
            f"change for the liar {shown(lied[1] - honest[1])}"
        )
    yield f"{process_time() - start:.0f} s of processor time"
