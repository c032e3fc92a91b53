"""`result.robustness()`: its false alarms, its missed findings and its cost, on six sweeps with known answers.

A placebo splits replicates of one sweep at random, and treats one half as the runs of an alternative. A row is flagged
unless it holds or is unclear. At most 1 % of placebos may be flagged, and each finding must be with 9 of 10 seeds.
A seventh sweep has only placebos. Its 18 settings give chance many small differences to reverse.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

import accord
import numpy as np
import pandas as pd
from accord.analysis.robustness.original import Original
from accord.analysis.robustness.variants import build_variants
from accord.analysis.robustness.verdicts import judge_alternative
from accord.analysis.statistics.endings import read_outcome
from accord.experiments.executors.running import run_plan_quietly
from accord.experiments.result import Result

from ._timing import fastest

SEEDS = range(1, 11)
PLACEBOS = 300  # for each sweep
UNFLAGGED = ("holds", "unclear")


class Case(NamedTuple):
    """A sweep, and the alternative that must be flagged. Without one, every row must hold."""

    model: str
    column: str
    alternative: str | None
    replicates: int
    arguments: dict[str, Any]


CASES = (
    Case(
        "market",
        "traitor_gain",
        "shouts=1100",
        60,
        {"traitors": 8, "conduct": "bluff", "control": {"conduct": "honest"}},
    ),
    Case(
        "price-ledger",
        "true_share",
        "head_start=False",
        50,
        {"traitors": 2, "network": ["complete(n=20)", "watts-strogatz(n=20)"], "pairs": 3},
    ),
    Case(
        "negotiation",
        "deal_share",
        'domain="trade"',
        40,
        {"network": "ring(n=10)", "traitors": [0, 10], "conduct": "bluff"},
    ),
    Case(
        "servers",
        "served_share",
        'conduct="colluding"',
        40,
        {
            "protocol": "pbft",
            "network": "complete(n=7)",
            "traitors": [2, 3],
            "conduct": "equivocating",
            "commands": 3,
        },
    ),
    Case("price-ledger", "false_share", None, 20, {"mechanism": "merkle", "traitors": [0, 2, 6], "pairs": 3}),
    Case("generals", "succeeded", None, 20, {"network": "complete(n=7)", "traitors": [0, 1, 2]}),
)


WIDE_SWEEP = {"conduct": "bluff", "traitors": [1, 2, 4], "conduct.share": [0.1, 0.2, 0.3], "periods": [1, 2]}
"""The factors of a market with 18 settings and 45 differences."""


def measure() -> Iterator[str]:
    """Yield the findings, the placebos and the cost of each sweep."""
    for case in CASES:
        name = f"{case.column} in {case.model}"
        results = [
            accord.sweep(case.model, replicates=case.replicates, seed=seed, progress=False, **case.arguments)
            for seed in SEEDS
        ]
        tables = [result.robustness(case.column, progress=False) for result in results]
        verdicts = pd.concat(tables).set_index("alternative")["verdict"]
        if case.alternative is None:
            yield f"{name}: {(verdicts == 'holds').sum()} of {len(verdicts)} rows hold"
        else:
            found = (~verdicts.loc[[case.alternative]].isin(UNFLAGGED)).sum()
            yield f"{name}: {case.alternative} is flagged with {found} of {len(SEEDS)} seeds"

        yield f"{name}: {count_placebos(results, case.column)}"

        call, added = time_call_and_added_runs(results[0], case.column)
        yield f"{name}: the call takes {call:.2f} s, and its added runs alone {added:.2f} s"

    results = [accord.sweep("market", WIDE_SWEEP, replicates=20, seed=seed, progress=False) for seed in SEEDS]
    yield f"price in a market with 18 settings: {count_placebos(results, 'price')}"


def count_placebos(results: Sequence[Result], column: str) -> str:
    """Return a sentence with the numbers of flagged and unclear placebos."""
    verdicts = Counter(judge_placebos(results, column))
    flagged = PLACEBOS - sum(verdicts[verdict] for verdict in UNFLAGGED)
    return f"of {PLACEBOS} placebos, {flagged} are flagged and {verdicts['unclear']} unclear"


def judge_placebos(results: Sequence[Result], column: str) -> Iterator[str]:
    """Yield the verdicts on random halves, each as large as one sweep. The results differ only in their seeds."""
    size = results[0].replicates
    original = Original(results[0])
    runs = pd.concat([result.runs for result in results], ignore_index=True)
    rows = np.array([np.flatnonzero(runs["run"] // size == setting.point) for setting in original.settings])

    rng = np.random.default_rng(1)
    for _ in range(PLACEBOS):
        before, after = rng.choice(rows.shape[1], (2, size), replace=False)
        chosen = np.concatenate([rows[:, before], rows[:, after]]).ravel()
        outcome = read_outcome(runs.iloc[chosen].reset_index(drop=True), column)
        yield judge_alternative(
            outcome, [size] * len(rows), range(len(rows)), original.list_comparisons()
        ).verdict


def time_call_and_added_runs(result: Result, column: str) -> list[float]:
    """Return the processor seconds of the call, and those of sweeps with only the alternatives' runs."""
    original = Original(result)
    variants = build_variants(original, {})

    def run_variants() -> None:
        for variant in variants:
            plan = original.build_plan([*variant.levels.values()], [result.replicates] * len(variant.levels))
            run_plan_quietly(plan, workers=1, progress=False)

    return fastest(3, lambda: result.robustness(column, progress=False), run_variants)
