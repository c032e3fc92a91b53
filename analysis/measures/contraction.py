"""Convergence rate of linear averaging, compared with the spectrum of the weight matrix."""

import numpy as np
from numpy.typing import NDArray
from pandas import DataFrame

from ...core.errors import InputError
from ..runs.frames import select_finished_runs
from ..runs.scenarios import described
from ..runs.selections import select_honest_runs
from ..runs.starts import Start, generate_starts
from ..runs.stored_fields import read_field_values
from ..runs.verdicts import ATTACK_FACTORS
from ..statistics.summary import factors, summarise
from ..subjects.opinions import decay
from ..subjects.opinions import rate as spectral_rate
from ..theory.modes import modal_disagreement
from ..theory.spectral import steps_to
from . import measure

__all__ = ["contraction"]

_TAIL = 10  # the long-run factor is computed from at most this number of steps at the end of a run
_ROUNDING = 1e-12  # relative to the initial disagreement; smaller values are rounding errors
_SOLVABLE = 500  # largest number of nodes for which all eigenvectors are computed


def _cases(runs: DataFrame) -> DataFrame:
    runs = select_honest_runs(described(runs))
    runs = runs[[getattr(rule, "is_linear", False) for rule in read_field_values(runs, "rule")]]
    if runs.empty:
        raise InputError(
            "measure contraction needs runs without traitors under a linear rule, but there are none",
            "sweep traitors=0 with rule=linear",
        )
    return runs


@measure(
    features=("opinions",),
    theory=("spectrum",),
    needs=("run", "seed", "replicate"),
    needs_steps=("run", "step", "disagreement"),
    cases=_cases,
    check=lambda table: table["too_slow"] > 0,
)
def contraction(runs: DataFrame, steps: DataFrame) -> DataFrame:
    """Factor by which disagreement shrinks per step in the long run, without traitors, compared with the spectral rate.

    `rate` is the spectral rate, and `measured` is the factor in the run. `allowed` is the greatest number of steps that
    the spectral rate allows for the same reduction of disagreement. `within_allowed` is the share of runs that needed
    at most this number of steps. `mismatch` is the greatest relative difference between the disagreement at any step
    and the value that the eigenvectors of a symmetric weight matrix predict. `too_slow` counts the runs that needed
    more steps although theory excludes this: the weights are symmetric, and links neither change nor have delays.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `network` and the other settings that vary. `within_allowed` is a
        share. `rate`, `measured`, `steps` and `allowed` are means. All five have intervals. `measured` can be smaller
        than `rate`, because components that vanish faster may still contribute to the disagreement. `mismatch` is
        missing if the weight matrix is not symmetric, or if the network has more than 500 nodes. The measure uses runs
        of linear rules. Their spectral rate follows from the eigenvalues of the run's weight matrix.
    """
    ended = select_finished_runs(runs)
    steps = steps[["run", "step", "disagreement"]].sort_values("step", kind="stable")
    disagreement = steps["disagreement"].to_numpy()
    histories = {run: disagreement[rows] for run, rows in steps.groupby("run").indices.items()}
    found = DataFrame(
        [
            (*_measure_contraction(model, histories.get(run)), bool((law := decay(model)) and law.is_bound))
            for run, model in zip(ended["run"], generate_starts(ended), strict=True)
        ],
        index=ended.index,
        columns=["rate", "measured", "steps", "allowed", "mismatch", "is_bound"],
    )
    by = factors(runs, "network", pooled=ATTACK_FACTORS)
    table = summarise(
        runs,
        by,
        shares={"within_allowed": found["steps"] <= found["allowed"]},
        means={name: found[name] for name in ("rate", "measured", "steps", "allowed")},
    )
    found["too_slow"] = (
        (found["steps"] > found["allowed"]).where(found["is_bound"].astype(bool)).astype(float)
    )
    groups = found.reindex(runs.index).groupby([runs[name] for name in by], sort=False, dropna=False)
    return table.assign(
        mismatch=groups["mismatch"].max().to_numpy(), too_slow=groups["too_slow"].sum().to_numpy()
    )


def _measure_contraction(model: Start, disagreement: NDArray[np.float64] | None) -> tuple[float, ...]:
    """Return the rate, the measured factor, the steps, the allowed steps and the mismatch of a run."""
    rate = spectral_rate(model.matrix)
    if disagreement is None:
        return rate, np.nan, np.nan, np.nan, np.nan
    above = disagreement > _ROUNDING * disagreement[0]
    disagreement = disagreement[: len(above) - np.argmax(above[::-1])]
    made = len(disagreement) - 1
    if made < 1 or not above.any():
        return rate, np.nan, made, made, np.nan
    tail = max(1, min(_TAIL, made // 2))
    measured = (disagreement[-1] / disagreement[-1 - tail]) ** (1 / tail)
    mismatch = np.nan
    if model.scenario.weights.is_symmetric and model.network.n <= _SOLVABLE:
        predicted = modal_disagreement(model.matrix, model.opinions, np.arange(made + 1))
        mismatch = float(np.abs(disagreement / predicted - 1).max())
    return rate, measured, made, steps_to(disagreement[-1] / disagreement[0], rate), mismatch
