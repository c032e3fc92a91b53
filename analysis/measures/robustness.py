"""Number of traitors that W-MSR tolerates on a network, in theory and in the runs."""

from collections.abc import Sequence

import numpy as np
from pandas import DataFrame, Series

from ...agents.opinions.rules import keeps_call_of
from ...agents.opinions.rules.w_msr import WMSR
from ...core.errors import InputError
from ...models.networks.network import Network
from ..runs.frames import select_finished_runs
from ..runs.rebuilding import repeat_run
from ..runs.scenarios import described
from ..runs.setting_columns import Row
from ..runs.stored_fields import read_field_values
from ..statistics.endings import read_outcome
from ..statistics.summary import factors, summarise
from ..subjects.robustness import SAME_TO_ALL, is_covered, tolerated_with
from ..theory.robustness import r_robustness, tolerated_traitors
from . import measure
lazy from ...models.catalogue.averaging import Averaging

__all__ = ["robustness"]

_DRAWS = 3
_SECONDS = 2.0
_OTHER = -1  # marks runs with other rules


@measure(
    features=("opinions",),
    theory=("robustness",),
    needs=("seed", "replicate", "agreement", "validity"),
    check=lambda table: table["contradicts"],
)
def robustness(runs: DataFrame) -> DataFrame:
    """Largest numbers of traitors that W-MSR tolerates on each network, in theory and in the runs.

    `guaranteed` is the number of traitors that W-MSR provably tolerates. `bore` (headed Tolerated) is the largest
    tested number F such that every run with F or fewer traitors ended in agreement and stayed valid. `first_failure` is
    the smallest number of traitors with which a run ended in disagreement or became invalid. `beyond` is the number of
    runs with more traitors than `guaranteed`, or of all runs if `guaranteed` is unknown. `split` is the share of these
    runs that stayed valid but ended in disagreement. `unfinished` is the share of these runs in which opinions had
    neither agreed nor come to rest at the step limit. `contradicts` is true if a run failed with at most `guaranteed`
    traitors, on a network that is undirected, is the same in all runs and steps, and has no delays.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `network` and the other settings that vary. `r_robustness` and
        `guaranteed` are missing if they are unknown. For a random network, they are the minimum over at most three
        draws. `bore`, `first_failure`, `beyond`, `split` and `unfinished` describe the runs.

    Notes
    -----
    A run is valid if no honest opinion leaves the range of the initial honest opinions. Valid runs that end in
    disagreement are typical of networks that are not robust enough.

    Robustness is hard to compute, so the measure spends at most two seconds on each computation. If the time is too
    short, the values are missing, or `guaranteed` is only a lower bound.
    """
    runs = described(runs)
    known = [rule.f if keeps_call_of(rule, WMSR) else _OTHER for rule in read_field_values(runs, "rule")]
    runs = runs.assign(expected=Series(known, index=runs.index, dtype=object))
    runs = runs[(runs["expected"] != _OTHER) & (runs["traitors"] > 0)]
    if runs.empty:
        raise InputError(
            "measure robustness needs runs with traitors under the rule w-msr, but there are none",
            "sweep traitors=1 or more with rule=w-msr",
        )
    by = factors(runs, "network", pooled=["traitors"])
    table = summarise(runs, by)
    proven = {
        key: _proven(part.drop_duplicates("replicate")[:_DRAWS].to_dict("records"))
        for key, part in runs.groupby(["network", "conduct"], sort=False)
    }
    more = []
    for _, part in runs.groupby(by, sort=False, dropna=False):
        r, most, is_certain = proven[part["network"].iloc[0], part["conduct"].iloc[0]]
        row = _measure_tolerance(part, r, tolerated_with(part["expected"].iloc[0], most))
        more.append({**row, "contradicts": is_certain and row["first_failure"] <= row["guaranteed"]})
    return table.assign(**DataFrame(more))


def _proven(rows: Sequence[Row]) -> tuple[float, float, bool]:
    """Return the r-robustness, the proven number of traitors, and whether the proof covers every run.

    The numbers are the minimum over some draws, or NaN if they are unknown.
    """
    networks: list[Network] = []
    for row in rows:
        model: Averaging
        with repeat_run(row) as model:
            networks.append(model.network)
        if not model.scenario.network.is_random:
            break
    equivocating = not isinstance(model.scenario.conduct, SAME_TO_ALL)
    least = np.array([np.inf, np.inf])
    for network in networks:
        try:
            r = r_robustness(network, time_limit=_SECONDS)
            most = tolerated_traitors(network, equivocating=equivocating, time_limit=_SECONDS, r=r)
        except TimeoutError:
            return np.nan, np.nan, False
        least = np.minimum(least, (r, most))
    return float(least[0]), float(least[1]), is_covered(model)


def _measure_tolerance(runs: DataFrame, r: float, guaranteed: float) -> dict[str, float]:
    ended = select_finished_runs(runs)
    tolerated = read_outcome(runs, "tolerated").values[ended.index]
    failures, doubts = (ended.loc[marks, "traitors"] for marks in (tolerated == 0, tolerated != 1))
    first_failure = failures.min() if len(failures) else np.nan
    counts = ended["traitors"][ended["traitors"] < (doubts.min() if len(doubts) else np.inf)]
    beyond = ended[ended["traitors"] > (0 if np.isnan(guaranteed) else guaranteed)]
    split = (beyond["validity"] == "held") & (beyond["agreement"] == "violated")
    unfinished = beyond["agreement"] == "inconclusive"
    return {
        "r_robustness": r,
        "guaranteed": guaranteed,
        "bore": counts.max() if len(counts) else 0,
        "first_failure": first_failure,
        "beyond": len(beyond),
        "split": split.mean() if len(beyond) else np.nan,
        "unfinished": unfinished.mean() if len(beyond) else np.nan,
    }
