"""Time from the global stabilisation time (GST) to the last decision, and safety of the runs.

**Measures.** The stabilisation time is the round from which message delays are bounded. The table has one row for each
protocol, number of traitors, conduct and stabilisation time. It has the share of safe runs and the share of runs in
which all honest parties decided, with intervals. It also has the time of the last decision in rounds, from the
start and from stabilisation, with intervals.
**Input columns.** `protocol`, `channel`, `traitors`, `conduct`, `covered`, `last_decision` and the columns of the
verdict.
"""

import re

import numpy as np
from pandas import DataFrame

from ..drawing.labels import level_labels, number, plural
from ..runs.quantities import quantities
from ..runs.scenarios import described, with_sizes
from ..runs.verdicts import JUDGED
from ..statistics.summary import factors, keys, spread, summarise
from ..statistics.tallies import duration, gap, safe, tally, terminated
from ..subjects.guarantees import guarantee_counts, guarantee_in_words
from ..subjects.messages import stability
from . import measure

__all__ = ["decision_time"]


def _answer(table: DataFrame) -> str:
    labels = level_labels(table["protocol"])
    text = guarantee_in_words(table)
    if table["broken"].any():
        text += " This must not happen, whatever the network does."
    stable = table[np.isfinite(table["stable_from"])]
    if stable["latest"].notna().any():
        phrases = [
            f"{labels[protocol]} {_latest(part)}" for protocol, part in stable.groupby("protocol", sort=False)
        ]
        text += f" Latest decision of any run, in rounds after stabilisation: {'; '.join(phrases)}."
    never = table[~np.isfinite(table["stable_from"])]
    if len(never):
        phrases = [
            f"{labels[protocol]} in {tally(part, 'decided')}"
            for protocol, part in never.groupby("protocol", sort=False)
        ]
        text += f" Decisions by all honest parties on networks that never stabilise: {'; '.join(phrases)}."
    return text


def _latest(table: DataFrame) -> str:
    """Return the time of the latest decision, and the number of runs in which some party had not decided."""
    waiting = int(gap(table, "after", "unfinished").sum())
    note = f" (some parties had not decided in {plural(waiting, 'run')})" if waiting else ""
    return f"{number(table['latest'].max()) or 'none'}{note}"


def _column_name(found: re.Match[str]) -> str:
    return f"mean, stable from {float(found[1]):g}"


def _digest(table: DataFrame) -> DataFrame:
    """Return the mean time after stabilisation, with a column for each stabilisation time, and the latest decision."""
    stable = table[np.isfinite(table["stable_from"])]
    if stable.empty:
        return table
    wide = spread(stable, "stable_from", "after")
    wide.columns = [re.sub(r"^stable_from=([^_]+)", _column_name, each) for each in wide.columns]
    by = [each for each in keys(table) if each != "stable_from"]
    return wide.assign(
        **{"latest of all": stable.groupby(by, sort=False, dropna=False)["latest"].max().to_numpy()}
    )


@measure(
    features=("messages",),
    needs=("protocol", "nodes", "covered", "last_decision", *JUDGED),
    answer=_answer,
    digest=_digest,
)
def decision_time(runs: DataFrame) -> DataFrame:
    """Time of the last decision by an honest party, in rounds after message delays became bounded.

    The time is negative if all honest parties had decided before delays became bounded. In the report, the column
    `mean, stable from 20` has the mean time of the runs in which delays are bounded from round 20. `latest of all` is
    the greatest time in any run.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `protocol`, `nodes`, `traitors`, `conduct`, `stable_from` and the
        other settings that vary. `stable_from` is the round from which message delays are bounded, or inf if they never
        are. `runs` is the number of finished runs, and `failed` the number of all others. `safe` is the share of safe
        runs, and `decided` the share of runs in which all honest parties decided. If the sender of a broadcast is a
        traitor, a run without decisions can be correct. `last_decision` and `after` are the mean times of the last
        decision, from the start and from stabilisation. They are lower bounds if some runs had not decided. Shares and
        means have intervals. `latest` is the greatest `after` of any run. `covered` is the number of runs within the
        proven bounds, and `broken` is the number of covered runs that violated safety or a guaranteed termination.
    """
    runs = with_sizes(described(runs))
    runs = runs.assign(stable_from=[each.since for each in stability.of(runs)])
    waits = runs["termination"] != "held"
    runs = runs.assign(after=quantities["after"].of(runs))
    by = factors(runs, "protocol", "nodes", "traitors", "conduct", "stable_from", named=["channel"])
    table = summarise(
        runs,
        by,
        shares={"safe": safe(runs), "decided": terminated(runs)},
        means={
            "last_decision": duration(runs["last_decision"].mask(waits), waits),
            "after": duration(runs["after"], waits & np.isfinite(runs["stable_from"]), least=None),
        },
    )
    latest = runs.groupby(by, sort=False, dropna=False)["after"].max().to_numpy()
    return table.assign(latest=latest, **guarantee_counts(runs, by))
