"""How far a single stubborn traitor shifts the honest opinions under linear averaging."""

import numpy as np
from pandas import DataFrame

from ...agents.conducts.stubborn import Stubborn
from ...core.errors import InputError
from ..runs.frames import select_finished_runs
from ..runs.scenarios import described
from ..runs.starts import Start, generate_starts
from ..runs.stored_fields import read_field_values
from ..statistics.summary import factors, summarise
from ..statistics.tallies import judge_awaited_event
from ..subjects.opinions import decay, rate, stubborn_value
from ..theory.spectral import steps_to
from . import measure

__all__ = ["capture"]

_CAPTURED = 0.99
_ROUNDING = 1e-9


@measure(
    features=("opinions",),
    theory=("spectrum",),
    needs=("seed", "replicate", "steps", "initial_mean", "final_mean"),
    check=lambda table: table["too_slow"] > 0,
)
def capture(runs: DataFrame) -> DataFrame:
    """How far a single stubborn traitor shifts the honest opinions under linear averaging.

    `way` is the shift of the mean honest opinion towards the traitor's opinion, as a share of the initial distance
    between the two. `captured` is the share of runs in which this shift is at least 99 %. `to_traitor` and
    `from_average` are the final distances of the mean honest opinion from the traitor's opinion and from its own
    initial value. `longest` is the greatest number of steps that a run needs in theory for a shift of 99 %.
    `too_slow` counts the runs that ended further from the traitor's opinion than theory allows after their steps.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `network` and the other settings that vary. `captured` is a share
        of runs. `way` (negative if the honest opinions moved away from the traitor's opinion, and missing if their mean
        equals it from the start), `to_traitor` and `from_average` (in units of opinion) are means. All four have
        intervals. `longest` follows from the spectral radius of the run's weight matrix without the traitor. It is
        infinite if the traitor cannot influence every party.
    """
    runs = described(runs)
    runs = runs[runs["traitors"] == 1]
    settings = zip(read_field_values(runs, "rule"), read_field_values(runs, "conduct"), strict=True)
    runs = runs[
        [getattr(rule, "is_linear", False) and isinstance(conduct, Stubborn) for rule, conduct in settings]
    ]
    if runs.empty:
        raise InputError(
            "measure capture needs runs of a linear rule with one stubborn traitor, but there are none",
            "sweep traitors=1 with rule=linear and conduct=stubborn",
        )
    ended = select_finished_runs(runs)
    theory = DataFrame(
        map(_predict_capture, generate_starts(ended), ended["steps"], strict=True),
        index=ended.index,
        columns=["value", "longest", "furthest"],
        dtype=float,
    )
    value = theory["value"]
    to_traitor = (ended["final_mean"] - value).abs()
    distance = (ended["initial_mean"] - value).abs()
    rounding = _ROUNDING * np.maximum(value.abs(), ended["initial_mean"].abs())
    way = (1 - to_traitor / distance).where(distance > rounding)
    by = factors(runs, "network")
    table = summarise(
        runs,
        by,
        shares={"captured": judge_awaited_event(runs, to_traitor <= (1 - _CAPTURED) * distance + rounding)},
        means={
            "way": way,
            "to_traitor": to_traitor,
            "from_average": (ended["final_mean"] - ended["initial_mean"]).abs(),
        },
    )
    theory["too_slow"] = (to_traitor > theory["furthest"] + rounding).astype(float)
    groups = theory.reindex(runs.index).groupby([runs[name] for name in by], sort=False, dropna=False)
    return table.assign(
        longest=groups["longest"].max().to_numpy(), too_slow=groups["too_slow"].sum().to_numpy()
    )


def _predict_capture(model: Start, steps: int) -> tuple[float | None, float, float]:
    """Return the traitor's opinion, the steps until capture, and the greatest distance from it after `steps`."""
    law = decay(model)
    furthest = law.initial * (law.rate**steps + _ROUNDING) if law and law.is_bound else np.inf
    return stubborn_value(model), steps_to(1 - _CAPTURED, rate(model.matrix, model.traitors)), furthest
