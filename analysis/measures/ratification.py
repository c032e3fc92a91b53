"""Ratification of treaties by a quorum if countries lie or fail: ratified, conflicting, blocked and forced deals."""

from statistics import median_low

from pandas import DataFrame

from ..runs.sizes import separate_sizes
from ..statistics.comparisons import mark_significant_rows
from ..statistics.digests import (
    MAX_UNSHORTENED_ROWS,
    build_digest,
    drop_implied_settings,
    split_into_parameters,
)
from ..statistics.endings import read_outcome
from ..statistics.excerpts import add_missing_levels
from ..statistics.summary import factors, summarise
from ..statistics.summary_tables import drop_intervals
from ..statistics.tallies import judge_awaited_event, negate_share
from ..subjects.treaties import ratified, treaties
from ..theory.ratification import most_borne, most_safe
from . import measure

__all__ = ["ratification"]

_POINT = ("nodes", "protocol", "needed", "conduct", "proposer", "traitors")
_GAINS = ("honest_gain", "honest_due", "traitor_gain", "traitor_due")
_ROUNDING = 1e-9


def _digest(table: DataFrame) -> DataFrame:
    if len(table) > MAX_UNSHORTENED_ROWS:
        fewest = table[table["nodes"] == table["nodes"].min()]
        table = add_missing_levels(
            table, fewest[fewest["traitors"] == median_low(fewest["traitors"].unique())]
        )
    shown = split_into_parameters(
        split_into_parameters(drop_implied_settings(table, "protocol", "proposer"), "domain"), "protocol"
    )
    return build_digest(drop_intervals(shown), "ratified", "conflict", "blocked", "forced", keep="traitors")


@measure(
    features=("messages", "deals"),
    needs=("needed", "approvals", "deals", "traitor_nodes", *_GAINS),
    digest=_digest,
    check=lambda table: (table["traitors"] <= table["safe"]) & (table["conflict"] > 0),
)
def ratification(runs: DataFrame) -> DataFrame:
    """Shares of runs with one ratified deal, with two in conflict, and with a deal that liars blocked or forced.

    A deal is `blocked` if enough countries approved the draft, but no deal was ratified. It is `forced` if it was
    ratified although too few countries approved the draft. There is a `conflict` if two deals were ratified; both are
    then worth nothing. Gains are measured by true preferences. `traitor_change` is the gain of a traitor minus its gain
    if there are no traitors. `safe` is the greatest number of traitors that cannot cause a conflict. `live` is the
    greatest number of traitors that cannot block a deal. `within` is false if `ratified` differs significantly from
    `theory`, and `traitor_change_sure` is true if `traitor_change` is significant (5 % level, with Holm's correction
    for the number of rows). A long table begins with the fewest countries and the median number of traitors.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `nodes` (number of countries), `protocol`, `needed` (votes that
        ratify a deal), `conduct`, `proposer` (honest or traitor), `traitors` and the other settings that vary.
        `ratified`, `conflict`, `blocked` and `forced` are shares of runs. `honest_gain` and `traitor_gain` are mean
        gains, and `honest_due` and `traitor_due` are the mean gains if there are no traitors. These eight and
        `traitor_change` have intervals. `theory` is the theoretical probability of ratification, or missing if it is
        unknown. `within` and `traitor_change_sure` are true or false. `safe` and `live` are numbers of traitors.
    """
    runs = treaties(runs)
    runs = separate_sizes(
        runs.assign(
            theory=ratified.of(runs).astype(float),
            traitor_change=(runs["traitor_gain"] - runs["traitor_due"]).astype(float),
        )
    )
    by = factors(runs, *_POINT, named=["placement"])
    enough = runs["approvals"] >= runs["needed"]
    ratified_share = {"ratified": read_outcome(runs, "one_deal")}
    table = summarise(
        runs,
        by,
        shares={
            **ratified_share,
            "conflict": judge_awaited_event(runs, runs["deals"] > 1),
            "blocked": negate_share(judge_awaited_event(runs, ~enough | (runs["deals"] > 0))),
            "forced": judge_awaited_event(runs, ~enough & (runs["deals"] > 0)),
        },
        means=(*_GAINS, "traitor_change"),
    )
    table = table.merge(runs[[*by, "theory"]].drop_duplicates(by), on=by)

    def summarise_ratified(confidence: float) -> DataFrame:
        return summarise(runs, by, shares=ratified_share, confidence=confidence)

    def summarise_change(confidence: float) -> DataFrame:
        return summarise(runs, by, means=("traitor_change",), confidence=confidence)

    differs = mark_significant_rows(summarise_ratified, "ratified", table["theory"], table["theory"])
    gained = mark_significant_rows(summarise_change, "traitor_change", -_ROUNDING, _ROUNDING)
    sizes = list(zip(table["nodes"], table["needed"], strict=True))
    safe = [most_safe(n, q) for n, q in sizes]
    live = [most_borne(n, q) for n, q in sizes]
    return table.assign(within=~differs, traitor_change_sure=gained, safe=safe, live=live)
