"""Print how the ranking in the study `mechanisms` depends on its assumptions, and on whether errors count by size."""

# ruff: noqa: T201

from collections.abc import Iterator
from itertools import pairwise
from typing import Any

import accord
from pandas import DataFrame
from scipy import stats

TOPOLOGIES = {
    "Circulant": {"network": "circulant(n=36, offsets=[1, 2])"},
    "Torus": {"network": "torus(rows=6, columns=6)"},
    "Watts-Strogatz": {"network": "watts-strogatz(n=36, k=4, p=0.2)"},
    "Barabási-Albert": {"network": "barabasi-albert(n=36, m=2)"},
    "Barabási-Albert, hubs lie": {
        "network": "barabasi-albert(n=36, m=2)",
        "placement": "highest-degree",
    },
}
CHANGES: dict[str, dict[str, Any]] = {
    "As in the figure": {},
    "No head start": {"head_start": False},
    "Tolerance of 10 %": {"relative_tolerance": 0.1},
    "Crash at the start": {"conduct": "crash(at=0)"},
    "Crash after one round": {"conduct": "crash(at=1)"},
}
LETTERS = {"merkle": "M", "signed-quorum": "S", "quorum": "Q", "trimmed-averaging": "T", "averaging": "A"}
WITHOUT_CRYPTOGRAPHY = ["quorum", "trimmed-averaging", "averaging"]


def rank_mechanisms(shares: DataFrame) -> str:
    """Return the columns in the order of their means, with ">" where a paired t-test separates two neighbours."""
    order = shares.mean().round(9).sort_values(ascending=False, kind="stable").index
    critical = stats.t.ppf(0.975, len(shares) - 1)

    ranking = LETTERS[order[0]]
    for better, worse in pairwise(order):
        difference = shares[better] - shares[worse]
        sign = ">" if difference.mean() > critical * difference.sem() else "≈"
        ranking += f" {sign} {LETTERS[worse]}"
    return ranking


def run_panel(topology: str, change: dict[str, Any]) -> DataFrame:
    """Return the study's runs with six traitors on one topology, after a change of its settings."""
    factors = {"mechanism": list(LETTERS), "witnesses": 13, "pairs": 3, "traitors": 6, **TOPOLOGIES[topology]}
    return accord.sweep("price-ledger", factors | change, replicates=30, seed=1, record=()).runs


def generate_rows(topology: str) -> Iterator[str]:
    """Yield the rows of the table of true shares for one topology, in Markdown."""
    for setting, change in CHANGES.items():
        runs = run_panel(topology, change)
        shares = runs.pivot(index="replicate", columns="mechanism", values="true_share")[list(LETTERS)]

        heading = "" if change else f"**{topology}**"
        means = " | ".join(f"{mean:.2f}" for mean in shares.mean())
        yield f"| {heading} | {setting} | {means} | {rank_mechanisms(shares)} |"


def format_errors(topology: str) -> str:
    """Return the row of the table of errors for one topology, in Markdown."""
    runs = run_panel(topology, {"mechanism": WITHOUT_CRYPTOGRAPHY})
    errors = runs.groupby("mechanism")["price_error"].mean()
    means = " | ".join(f"{errors[mechanism]:.1f}" for mechanism in WITHOUT_CRYPTOGRAPHY)
    return f"| {topology} | {means} |"


if __name__ == "__main__":
    print(f"| Topology | Setting | {' | '.join(LETTERS.values())} | Ranking |")
    print("|---|---|--:|--:|--:|--:|--:|---|")
    for name in TOPOLOGIES:
        print(*generate_rows(name), sep="\n")

    print("\n| Topology | Q | T | A |")
    print("|---|--:|--:|--:|")
    print(*map(format_errors, TOPOLOGIES), sep="\n")
