"""The proposer's share of a dollar in legislative bargaining, compared with the formulas."""

from math import nan

from pandas import DataFrame

from ...core.frame_types import IntSeries
from ..runs.scenarios import described
from ..runs.sizes import count_parties, separate_sizes
from ..statistics.digests import build_digest, drop_implied_settings
from ..statistics.summary import factors, summarise
from ..statistics.tallies import judge_awaited_event
from ..subjects.bargaining import proposer_share as predicted_share
from . import measure

__all__ = ["proposer_share"]

_ROUNDING = 1e-9


def _build_main_table(table: DataFrame) -> DataFrame:
    shown = drop_implied_settings(table.sort_values("nodes", ascending=False, kind="stable"), "needed")
    return build_digest(shown, "proposer_share", across="discount", keep="nodes")


@measure(
    features=("deals",),
    needs=("nodes", "needed", "round", "proposer_share", "partner_share", "coalition", "welfare"),
    digest=_build_main_table,
    # `exact_upper` counts inconclusive runs as exact, so these runs do not contradict the theory
    check=lambda table: table["theory"].notna() & (table.get("exact_upper", table["exact"]) < 1),
)
def proposer_share(runs: DataFrame) -> DataFrame:
    """Mean share of a dollar that the proposer keeps, by the choice of proposers, the quota and the discount factor.

    `at_once` is the share of runs in which the first proposal passed. `exact` is the share of runs in which the
    proposer's share equals the theoretical share, except for rounding. `partner_share` is the mean share of the members
    whose votes the proposer bought. `coalition` is the number of members with a positive share. `proposer_share`,
    `partner_share` and `coalition` describe the proposal that passed. Runs in which no proposal passed do not count for
    the shares of the dollar. They have no `coalition`, and their welfare is 0. The table begins with the greatest
    number of members.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `recognition` (the rule that chooses the proposer), `quota`,
        `discount`, `nodes` (number of members), `needed` (votes that pass a proposal) and the other settings that vary.
        `at_once` and `exact` are shares of runs. `proposer_share`, `partner_share`, `coalition` and `welfare` are
        means. All six have intervals. `theory` is the proposer's theoretical share, or missing if it is unknown. If
        members differ, it is the mean over the proposers, and `exact` compares each run with the theoretical share of
        its own proposer.
    """
    runs = described(runs)
    runs = runs.assign(nodes=count_parties(runs), needed=_count_needed_votes(runs))
    theory_for_proposer = predicted_share.of(runs).astype(float)
    # without a proposer, the theory returns the mean over all proposers
    mean_theory = predicted_share.of(runs.assign(proposer=nan)).astype(float)
    runs = separate_sizes(runs.assign(theory=mean_theory))

    by = factors(runs, "recognition", "quota", "discount", "nodes", "needed")
    is_exact = (runs["proposer_share"] - theory_for_proposer).abs() < _ROUNDING
    table = summarise(
        runs,
        by,
        shares={
            "at_once": (runs["round"] == 0).fillna(False),
            "exact": judge_awaited_event(runs, is_exact),  # inconclusive if the step limit came first
        },
        means=("proposer_share", "partner_share", "coalition", "welfare"),
    )
    return table.merge(runs[[*by, "theory"]].drop_duplicates(), on=by)


def _count_needed_votes(runs: DataFrame) -> IntSeries:
    """Return the number of votes that a proposal needs.

    Failed runs get this number from runs with the same network and quota. It is 0 if all of these failed.
    """
    needed = runs["needed"].fillna(runs.groupby(["network", "quota"])["needed"].transform("first"))
    return needed.fillna(0).astype(int)
