"""Number of rounds of randomised consensus, compared with the exact best and worst case.

**Measures.** The measure uses runs without traitors. The table has the mean of the last round in which a party decided,
with its interval. For Ben-Or's protocol, it also has the exact mean under the best order of delivery, under a
random order, and under the strongest adversary. The exact means are averages over random inputs.
**Input columns.** `protocol`, `nodes`, `f`, `scheduler`, `initial`, `traitors`, `rounds`, `undecided` and the columns
of the verdict.
"""

from pandas import DataFrame

from ..drawing.labels import level_labels, number, plural
from ..runs.frames import require
from ..runs.scenarios import described, with_sizes, without_traitors
from ..runs.verdicts import ATTACK, JUDGED
from ..statistics.comparisons import significant
from ..statistics.summary import factors, row_name, summarise
from ..statistics.tallies import (
    duration,
    gap,
    hits,
    mean_in_words,
    opposite,
    safe,
    tally,
    terminated,
    undecided_in_words,
)
from ..subjects.messages import rounds as predicted
from . import measure

__all__ = ["consensus_rounds"]


def _answer(table: DataFrame) -> str:
    unsafe, undecided = int(hits(table, "unsafe").sum()), undecided_in_words(table, "unsafe")
    text = f"All parties decided in {tally(table, 'decided')}"
    text += f"; **{plural(unsafe, 'run')} violated safety**" if unsafe else ", and no run violated safety"
    text += f" ({undecided})." if undecided else "."
    known = table[table["worst"].notna() & table["rounds"].notna()]
    if known.empty:
        return text
    outside = known[~known["within"]]
    if outside.empty:
        every = f"all {len(known)} points" if len(known) > 1 else "the only point"
        text += (
            " The mean number of rounds was consistent with the exact best and worst case (for an adversary that sees "
            f"coins) at {every} (5 % level, Holm's correction)."
        )
    else:
        first = outside.iloc[0]
        text += (
            " **The mean number of rounds was inconsistent with the exact best and worst case** (for an adversary that "
            f"sees coins) at {len(outside)} of {plural(len(known), 'point')}, first at n={first['nodes']}, "
            f"f={first['f']}, scheduler {first['scheduler']} (5 % level, Holm's correction)."
        )
    most = known[known["rounds"] == known["rounds"].max()].iloc[0]
    same = known[(known["nodes"] == most["nodes"]) & (known["f"] == most["f"])]
    labels = level_labels(same["scheduler"])
    means = "; ".join(
        row_name(same, row, labels[row["scheduler"]].lower(), but=["scheduler"])
        + f" {mean_in_words(row, 'rounds')}"
        for row in same.to_dict("records")
    )
    return (
        f"{text} The mean was highest with n={most['nodes']}, f={most['f']}: {means}. The exact means are "
        f"{number(most['best'])} (best case), {number(most['chance'])} (random delivery) and {number(most['worst'])} "
        "(worst case, if the adversary does not see coins)."
    )


@measure(features=("messages",), needs=("protocol", "nodes", "rounds", "undecided", *JUDGED), answer=_answer)
def consensus_rounds(runs: DataFrame) -> DataFrame:
    """Mean number of rounds until the last party decided, without traitors, and the exact means in theory.

    The exact means differ in the messages that the parties receive. For `best`, each party receives the messages that
    end the run soonest. For `chance`, each party receives n - f random messages in each phase. For `worst`, an
    adversary chooses these messages before the parties toss the coins of the round. For `worst_seeing_coins`, the
    adversary also sees each coin before its next choice. The mean `rounds` excludes runs in which some party did not
    decide, and is then a lower bound. `within` is false if `rounds` differs significantly from the range between `best`
    and `worst_seeing_coins` (5 % level, with Holm's correction for the number of rows).

    Returns
    -------
    DataFrame
        The table has one row for each combination of `protocol`, `nodes`, `f`, `scheduler` and the other settings that
        vary. `f` is the number of faults that the protocol is set up to tolerate. `runs` is the number of finished
        runs, and `failed` the number of all others. `decided` is the share of runs in which all parties decided, and
        `unsafe` the share of runs that violated safety. `rounds` is a mean. All three have intervals. `best`, `chance`,
        `worst` and `worst_seeing_coins` are the exact means, or missing if they are unknown. `within` is
        true or false.
    """
    runs = without_traitors(described(runs))
    require(runs, ("f", "scheduler"), "measure consensus-rounds (runs without traitors)")
    runs = with_sizes(runs).assign(f=runs["f"].astype("Int64").fillna(0).astype(int))
    by = factors(runs, "protocol", "nodes", "f", "scheduler", pooled=ATTACK)
    undecided = runs["undecided"].gt(0).fillna(False).astype(bool)
    means = {"rounds": duration(runs["rounds"].mask(undecided), undecided)}
    table = summarise(
        runs,
        by,
        shares={"decided": terminated(runs), "unsafe": opposite(safe(runs))},
        means=means,
    )
    table = table.assign(**DataFrame(predicted.of(runs.drop_duplicates(by)).tolist()))
    differs = significant(
        lambda level: summarise(runs, by, means=means, confidence=level),
        "rounds",
        table["best"].mask(gap(table, "rounds", "unfinished") > 0, 0),  # a lower bound can be too small
        table["worst_seeing_coins"],
    )
    return table.assign(within=~differs)


rounds = consensus_rounds  # the name in earlier versions
