"""The vertex connectivity that a network needs to tolerate traitors that relay messages."""

from pandas import DataFrame, to_numeric

from ...core.errors import InputError
from ..runs.scenarios import described
from ..runs.verdicts import ADVERSE_FACTORS, JUDGED
from ..statistics.endings import read_outcome
from ..statistics.summary import factors, summarise
from ..statistics.summary_tables import list_other_keys
from ..subjects.guarantees import guarantee_counts
from ..subjects.messages import needed_connectivity, passed_from
from ..vocabulary.text_forms import level_labels
from . import measure

__all__ = ["connectivity"]


def _digest(table: DataFrame) -> DataFrame:
    """Return a row for each protocol and number of traitors, with the observed and the proven connectivity."""
    table = table.assign(protocol=table["protocol"].map(level_labels(table["protocol"])))
    grouped = table.groupby(_cases(table), sort=False, dropna=False)
    return grouped.agg(
        solved_from=("solved_from", "first"),
        needed=("needed", "max"),
        greatest_tested=("connectivity", "max"),
    ).reset_index()


def _cases(table: DataFrame) -> list[str]:
    """Return the settings that have their own threshold."""
    return [
        name for name in list_other_keys(table) if name.partition(".")[0] not in ("network", *ADVERSE_FACTORS)
    ]


@measure(
    features=("messages",),
    needs=("connectivity", *JUDGED),
    digest=_digest,
    check=lambda table: table["broken"] > 0,
)
def connectivity(runs: DataFrame) -> DataFrame:
    """Smallest tested connectivity from which every run was solved, and the connectivity that a proof needs.

    `solved_from` covers all networks, conducts, placements, inputs, channels and schedulers. It is missing if some run
    with the greatest tested connectivity was not solved. An inconclusive run is not solved. `needed` is the smallest
    connectivity with which the protocol provably tolerates the traitors that it is set up for. It is missing if
    there are more traitors than a fixed `f`.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `protocol`, `network`, `traitors` and the other settings that
        vary. `solved` is the share of solved runs, with its interval. A run is solved if agreement, validity, integrity
        and termination all held. `connectivity` is the vertex connectivity of the network; for a random network, it is
        the minimum over the runs. `needed` is the smallest sufficient connectivity in theory, whatever the traitors do.
        `covered` is the number of runs within the proven bounds, and `broken` is the number of these that violated a
        guarantee.
    """
    runs = described(runs)
    runs = runs[runs["relay"].astype(bool)] if "relay" in runs.columns else runs[:0]
    if runs.empty:
        raise InputError(
            "measure connectivity needs runs in which messages were relayed, but there are none",
            "sweep relay=True over networks that are not complete",
        )
    by = factors(runs, "protocol", "network", "traitors")
    table = summarise(runs, by, shares={"solved": read_outcome(runs, "solved")})
    needed = to_numeric(needed_connectivity.of(runs.assign(faulty=runs["traitors"].astype(int))))
    if not needed.hasnans:
        needed = needed.astype(int)
    groups = runs.assign(needed=needed).groupby(by, sort=False, dropna=False, observed=True)
    table = table.assign(
        connectivity=groups["connectivity"].min().to_numpy(), needed=groups["needed"].max().to_numpy()
    )
    solved_from = passed_from(table, _cases(table), "connectivity", 1 - table["solved"])
    counts = guarantee_counts(runs.assign(covered=runs.get("covered", False)), by)
    return table.assign(solved_from=solved_from, **counts)
