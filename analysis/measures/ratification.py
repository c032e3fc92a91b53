"""Ratification of treaties by a quorum if some countries lie or fail: ratified, conflicting, blocked and forced deals.

**Measures.** The table has one row for each number of parties, protocol, conduct, kind of proposer (honest or traitor)
and number of traitors. It has four shares of runs, with intervals: one deal was ratified; two conflicting
deals were ratified; a deal was blocked, although enough countries approved it; a deal was forced, although too few
countries approved it. It has the mean gains of an honest country and of a traitor, their gains if there are no
traitors, and the change of the traitors' gain, with intervals. It also has the theoretical probability of ratification.
Finally, it has the greatest number of traitors that cannot cause a conflict, and the greatest number that cannot block
a deal.
**Input columns.** `protocol`, `traitors`, `conduct`, `nodes`, `needed`, `approvals`, `deals`, `traitor_nodes`,
`honest_gain`, `honest_due`, `traitor_gain`, `traitor_due`, and the settings of the deals.
"""

from typing import Any

import numpy as np
from pandas import DataFrame, Series

from ...agents.conducts import conducts
from ...agents.messages.base import Faults
from ..drawing.labels import level_labels, number, plural
from ..runs.scenarios import with_sizes
from ..statistics.comparisons import significant
from ..statistics.endings import outcome_of
from ..statistics.summary import factors, row_name, summarise
from ..statistics.tallies import awaited, opposite, percentage, tally
from ..subjects.treaties import ratified, treaties
from ..theory.ratification import most_borne, most_safe
from . import measure

__all__ = ["ratification"]

_POINT = ("nodes", "protocol", "needed", "conduct", "proposer", "traitors")
_ROUNDING = 1e-9


def _answer(table: DataFrame) -> str:
    proposed = table[(table["proposer"] == "traitor") & (table["runs"] > 0)]
    lies = np.array(
        [conducts.choose(each).faults is Faults.BYZANTINE for each in proposed["conduct"]], dtype=bool
    )
    lying, failing = proposed[lies], proposed[~lies]
    sentences = []
    for part, when in (
        (lying[lying["traitors"] <= lying["safe"]], "in which any two quorums share an honest party"),
        (lying[lying["traitors"] > lying["safe"]], "in which two quorums may share only traitors"),
    ):
        if len(part):
            sentences.append(f"Lying proposers got two deals ratified in {tally(part, 'conflict')} {when}.")
    if len(failing):
        names = ", ".join(label.lower() for label in level_labels(failing["conduct"]).values())
        sentences.append(
            f"Proposers that did not lie but failed ({names}) got a deal ratified in {tally(failing, 'ratified')}."
        )
    known = table[table["theory"].notna() & table["ratified_low"].notna()]
    if len(known):
        sentences.append(
            f"The share of ratified treaties differs significantly from theory at {int((~known['within']).sum())} of "
            f"{plural(len(known), 'point')} (5 % level, Holm's correction)."
        )
    return (
        " ".join([*sentences, *_worst(table), *_gained(table)])
        or "The runs have no traitors, and theory makes no prediction."
    )


def _worst(table: DataFrame) -> list[str]:
    """Return sentences about the settings in which traitors blocked and forced the most deals of honest proposers."""
    honest = table[(table["proposer"] == "honest") & (table["traitors"] > 0) & (table["runs"] > 0)]
    sentences = []
    for column, deal in (
        ("blocked", "a deal that enough countries approved was blocked"),
        ("forced", "a deal that too few countries approved was ratified"),
    ):
        if len(honest) and honest[column].max() > 0:
            worst = honest.sort_values([column, "traitors"], ascending=[False, True], kind="stable").head(1)
            sentences.append(
                f"At worst, {deal} in {percentage(worst, column)} ({_setting(table, worst.iloc[0])})."
            )
    return sentences


def _gained(table: DataFrame) -> list[str]:
    """Return a sentence about the number of points at which traitors gained more than honest parties would."""
    known = table[table["traitor_change"].notna()]
    if known.empty:
        return []
    sure = known[known["traitor_change_sure"] & (known["traitor_change"] > 0)]
    text = (
        f"Traitors gained significantly more than without traitors at {len(sure)} of {plural(len(known), 'point')} "
        "(5 % level, Holm's correction)."
    )
    if sure.empty:
        return [text]
    best = sure.iloc[int(sure["traitor_change"].argmax())]
    gains = f"{number(best['traitor_gain'])} instead of {number(best['traitor_due'])}"
    return [text, f"The greatest advantage was a gain of {gains} ({_setting(table, best)})."]


def _setting(table: DataFrame, row: "Series[Any]") -> str:
    """Return the settings of a row in words, including all other factors that vary."""
    texts = [
        f"{row['needed']} of {row['nodes']} votes needed",
        f"{plural(int(row['traitors']), 'traitor')}, {level_labels(table['conduct'])[row['conduct']].lower()}",
    ]
    others = row_name(table, row, but=_POINT)
    texts += [others] if others else []
    return "; ".join(texts)


def _digest(table: DataFrame) -> DataFrame:
    """Return the rows with the smallest number of parties, and without the gains that `traitor_change` summarises."""
    rows = table["nodes"] == table["nodes"].min()
    left_out = ("honest_due", "traitor_gain", "traitor_due")
    digest: DataFrame = table.loc[rows, [each for each in table.columns if not each.startswith(left_out)]]
    return digest.reset_index(drop=True)


@measure(
    features=("messages", "deals"),
    needs=(
        "needed",
        "approvals",
        "deals",
        "traitor_nodes",
        "honest_gain",
        "honest_due",
        "traitor_gain",
        "traitor_due",
    ),
    answer=_answer,
    digest=_digest,
)
def ratification(runs: DataFrame) -> DataFrame:
    """Shares of treaties that were ratified, in conflict, blocked or forced, and the gains from them, by conduct.

    A deal is `blocked` if enough countries approved the draft, but no deal was ratified. It is `forced` if it was
    ratified although too few countries approved the draft. There is a `conflict` if two deals were ratified; both are
    then worth nothing. Gains are measured by true preferences. `traitor_change` is the gain of a traitor minus its gain
    if there are no traitors. `safe` is the greatest number of traitors that cannot cause a conflict. `live` is the
    greatest number of traitors that cannot block a deal. `within` is false if `ratified` differs significantly from
    `theory`, and `traitor_change_sure` is true if `traitor_change` is significant (5 % level, with Holm's correction
    for the number of rows). The report shows only the rows with the fewest countries.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `nodes` (number of countries), `protocol`, `needed` (votes that
        ratify a deal), `conduct`, `proposer` (honest or traitor), `traitors` and the other settings that vary. `runs`
        is the number of finished runs, and `failed` the number of all others. `ratified`, `conflict`, `blocked` and
        `forced` are shares of runs. `honest_gain` and `traitor_gain` are mean gains, and `honest_due` and `traitor_due`
        are the mean gains if there are no traitors. These eight and `traitor_change` have intervals. `theory` is the
        theoretical probability of ratification, or missing if it is unknown. `within` and `traitor_change_sure` are
        true or false. `safe` and `live` are numbers of traitors.
    """
    runs = treaties(runs)
    runs = with_sizes(
        runs.assign(
            theory=ratified.of(runs).astype(float),
            traitor_change=(runs["traitor_gain"] - runs["traitor_due"]).astype(float),
        )
    )
    by = factors(runs, *_POINT, named=["placement"])
    enough = runs["approvals"] >= runs["needed"]
    ratified_share = {"ratified": outcome_of(runs, "one_deal")}
    table = summarise(
        runs,
        by,
        shares={
            **ratified_share,
            "conflict": awaited(runs, runs["deals"] > 1),
            "blocked": opposite(awaited(runs, ~enough | (runs["deals"] > 0))),
            "forced": awaited(runs, ~enough & (runs["deals"] > 0)),
        },
        means=("honest_gain", "honest_due", "traitor_gain", "traitor_due", "traitor_change"),
    )
    table = table.merge(runs[[*by, "theory"]].drop_duplicates(by), on=by)
    differs = significant(
        lambda level: summarise(runs, by, shares=ratified_share, confidence=level),
        "ratified",
        table["theory"],
        table["theory"],
    )
    gained = significant(
        lambda level: summarise(runs, by, means=("traitor_change",), confidence=level),
        "traitor_change",
        -_ROUNDING,
        _ROUNDING,
    )
    limits = [
        (most_safe(n, q), most_borne(n, q)) for n, q in zip(table["nodes"], table["needed"], strict=True)
    ]
    return table.assign(
        within=~differs,
        traitor_change_sure=gained,
        safe=[safe for safe, _ in limits],
        live=[live for _, live in limits],
    )
