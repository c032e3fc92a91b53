"""Number of rounds of randomised consensus, compared with the exact best and worst case."""

from pandas import DataFrame

from ..runs.configured_thresholds import read_configured_thresholds
from ..runs.frames import require_rows_and_columns
from ..runs.scenarios import described
from ..runs.selections import select_honest_runs
from ..runs.sizes import separate_sizes
from ..runs.verdicts import ATTACK_FACTORS, JUDGED
from ..statistics.comparisons import mark_significant_rows
from ..statistics.endings import judge_properties
from ..statistics.summary import factors, summarise
from ..statistics.summary_tables import list_key_columns, spread_levels
from ..statistics.tallies import build_duration, count_gaps, judge_safety, negate_share
from ..subjects.messages import rounds as predicted
from . import measure

__all__ = ["consensus_rounds"]


def _digest(table: DataFrame) -> DataFrame:
    """Return the mean for each scheduler, and the exact means. The largest groups of parties come first."""
    table = table.sort_values(["nodes", "f"], ascending=False, kind="stable")
    if table["protocol"].nunique() == 1:
        table = table.drop(columns="protocol")
    by = [name for name in list_key_columns(table) if name != "scheduler"]
    exact = table.drop_duplicates(by)[["best", "worst"]].add_suffix("_case").reset_index(drop=True)
    means = spread_levels(table, "scheduler", "rounds").rename(
        columns=lambda name: name.removeprefix("scheduler=")
    )
    return means.join(exact)


@measure(
    features=("messages",),
    needs=("protocol", "nodes", "rounds", "undecided", *JUDGED),
    digest=_digest,
    check=lambda table: table["best"].notna() & (~table["within"] | (table["unsafe"] > 0)),
)
def consensus_rounds(runs: DataFrame) -> DataFrame:
    """Mean number of rounds until the last party decided under each scheduler, and the exact means in theory.

    The runs have no traitors.
    `best_case` and `worst_case` are the exact means if the parties receive the most favourable messages, and if an
    adversary chooses them before the coins are tossed. The complete table has four exact means. For `best`, each party
    receives the messages that end the run soonest. For `chance`, each party receives n - f random messages in each
    phase. For `worst`, an adversary chooses these messages before the parties toss the coins of the round. For
    `worst_seeing_coins`, the adversary also sees each coin before its next choice. A measured mean excludes runs in
    which some party did not decide, and is then a lower bound. `within` is false if `rounds` differs significantly from
    the range between `best` and `worst_seeing_coins` (5 % level, with Holm's correction for the number of rows).

    Returns
    -------
    DataFrame
        The table has one row for each combination of `protocol`, `nodes`, `f`, `scheduler` and the other settings that
        vary. `f` is the number of faults that the protocol is set up to tolerate. `decided` is the share of runs in
        which all parties decided, and `unsafe` the share of runs that violated safety. `rounds` is a mean. All three
        have intervals. `best`, `chance`, `worst` and `worst_seeing_coins` are the exact means of Ben-Or's protocol over
        random inputs, or missing if they are unknown. `within` is true or false.
    """
    runs = select_honest_runs(described(runs))
    require_rows_and_columns(runs, ("f", "scheduler"), "measure consensus-rounds (runs without traitors)")
    runs = separate_sizes(runs.assign(f=read_configured_thresholds(runs)))
    by = factors(runs, "protocol", "nodes", "f", "scheduler", pooled=ATTACK_FACTORS)
    undecided = runs["undecided"].gt(0).fillna(False).astype(bool)
    means = {"rounds": build_duration(runs["rounds"].mask(undecided), undecided)}
    shares = {"decided": judge_properties(runs, "termination"), "unsafe": negate_share(judge_safety(runs))}
    table = summarise(runs, by, shares=shares, means=means)
    table = table.assign(**DataFrame(predicted.of(runs.drop_duplicates(by)).tolist()))

    def summary(confidence: float) -> DataFrame:
        return summarise(runs, by, means=means, confidence=confidence)

    # a lower bound can be too small
    least = table["best"].mask(count_gaps(table, "rounds", "unfinished") > 0, 0)
    differs = mark_significant_rows(summary, "rounds", least, table["worst_seeing_coins"])
    return table.assign(within=~differs)
