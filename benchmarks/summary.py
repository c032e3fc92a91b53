"""The summary of 100,000 runs, compared with pandas' `groupby`. Both sides read the runs from their files."""

from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory

import accord
import pandas as pd

from ._timing import fastest

FACTORS = {
    "rule": ["linear", "w-msr"],
    "traitors": [0, 1],
    "conduct": ["stubborn", "extreme", "drift", "silent"],
}
RUNS = 100_000


def _by_pandas(folder: str) -> pd.DataFrame:
    runs = pd.concat(map(pd.read_parquet, sorted(Path(folder).glob("runs-*.parquet"))))
    runs["tolerated"] = (runs["agreement"] == "held") & (runs["validity"] == "held")
    return runs.groupby([*FACTORS])[["tolerated", "steps"]].agg(["mean", "std"])


def measure() -> Iterator[str]:
    with TemporaryDirectory() as folder:
        factors = {**FACTORS, "network": "complete(n=5)", "max_steps": 20}
        accord.sweep("averaging", factors, replicates=RUNS // 16, record=(), out=folder, progress=False)
        own, plain = fastest(5, lambda: accord.Result.open(folder).summary(), lambda: _by_pandas(folder))
    yield f"summary of {RUNS:,} runs: {own:.2f} s; pandas: {plain:.2f} s; {own / plain:.2f} times as long (target: 2)"
