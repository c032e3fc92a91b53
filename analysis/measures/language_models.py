"""Results of a language model in negotiations: gains, bad deals, distances from solutions, and its words.

**Measures.** The table has one row for each language model, opponent, seat and other setting that varies. It uses the
runs in which one of two parties is a language model. Runs that ended with invalid answers are counted, but are not part
of any mean.
**Input columns.** The columns of a negotiation's outcome, and the frame `offers`.
"""

import re
from math import inf, isclose, nan

from pandas import DataFrame, Series

from ..drawing.labels import plural
from ..statistics.summary import factors, summarise, without_intervals
from ..statistics.tallies import awaited, percentage
from ..subjects.speakers import SEATS, spoken
from . import measure

__all__ = ["language_models"]

_NUMBER = re.compile(r"(?<![\w.])-?(?:\d{1,3}(?:,\d{3})+(?!\d)|\d+)(?:\.\d+)?")
_ROUNDING = 1e-9


def _answer(table: DataFrame) -> str:
    scripted = table["speaker"].str.contains(r"\(model=scripted[,)]")
    sentences = []
    if scripted.any():
        sentences.append(
            "**A scripted server gave the answers of the model `scripted`. Its numbers are not results of a language "
            "model.**"
        )
    for speaker, rows in table.groupby("speaker", sort=False):
        who = "the script" if scripted[rows.index].all() else str(speaker)
        runs, invalid = int(rows["runs"].sum()), int(rows["invalid"].sum())
        sentences.append(
            f"For {who}, {plural(runs, 'run')} finished, and {invalid} ended with invalid answers."
        )
        if not runs:
            continue
        agreed, below = (percentage(rows, each, of="") for each in ("agreed", "below_reservation"))
        sentences.append(
            f"Of the finished runs, {agreed} ended with a deal, and {below} with a deal below its reservation value."
        )
        if len(changes := rows["advantage"].dropna()):
            sentences.append(
                f"Its mean gain was higher than in the control runs in {(changes > _ROUNDING).sum()} of "
                f"{plural(len(changes), 'setting')}, and lower in {(changes < -_ROUNDING).sum()}."
            )
    return " ".join(sentences)


def _digest(table: DataFrame) -> DataFrame:
    """Return the table with only the interval of the advantage."""
    means = [each.removesuffix("_low") for each in table.columns if each.endswith("_low")]
    return without_intervals(table, *(each for each in means if each != "advantage"))


@measure(
    features=("deals",),
    needs=("tactic", "rivals", "deals", "ended", "utility", "frontier_distance", "nash_distance"),
    answer=_answer,
    digest=_digest,
)
def language_models(runs: DataFrame, offers: DataFrame) -> DataFrame:
    """Gains and deals of the party that a language model plays, by opponent, seat and other settings.

    `gain` is the party's utility minus that of no deal, and `advantage` is this gain minus the gain in the control run.
    `below_reservation` is the share of runs with a deal that is worse for this party than no deal. The distances are
    means over the deals. `texts_agree` looks at the party's offers whose text has a number in digits. It is the share
    of them in which at least one of these numbers is a value of the offer. `invalid` counts the runs that ended with
    invalid answers. They are among the failed runs.

    Returns
    -------
    DataFrame
        `speaker`, `opponent`, `seat` and the other settings that vary; `runs`, `failed` and `invalid`; and with
        intervals `agreed`, `below_reservation`, `gain`, `control_gain`, `advantage`, `frontier_distance`,
        `nash_distance` and `texts_agree`.
    """
    runs = spoken(runs)
    by = factors(runs, "speaker", "opponent", "seat", named=("tactic", "rivals", "tactics"))
    distances = ("frontier_distance", "nash_distance")
    table = summarise(
        runs,
        by,
        shares={
            "agreed": awaited(runs, runs["deals"] > 0),
            "below_reservation": awaited(runs, runs["gain"] < -_ROUNDING),
        },
        means={
            **{each: runs[each] for each in ("gain", "control_gain")},
            "advantage": runs["gain"] - runs["control_gain"],
            **{each: runs[each] for each in distances},
            "texts_agree": _agreeing(runs, offers),
        },
        ranges={"texts_agree": (0.0, 1.0), **dict.fromkeys(distances, (0.0, inf))},
    )
    invalid = runs.assign(invalid=runs["status"] == "invalid").groupby(by, sort=False, dropna=False)[
        "invalid"
    ]
    table.insert(len(by) + 2, "invalid", invalid.sum().to_numpy(dtype=int))
    return table


def _agreeing(runs: DataFrame, offers: DataFrame) -> "Series[float]":
    """Return for each run the share of the model's offers that agree with their texts; NaN without numbers in them."""
    party = dict(zip(runs["run"], map(SEATS.index, runs["seat"]), strict=True))
    own = offers[(offers["move"] == "offer") & (offers["party"] == offers["run"].map(party))]
    agrees = Series(list(map(_agrees, own["text"], own["outcome"])), index=own.index, dtype=float)
    return runs["run"].map(agrees.groupby(own["run"]).mean()).astype(float)


def _agrees(text: str, outcome: str) -> float:
    """Return 1 if a number in a text is a value of an outcome, and 0 if none is; NaN if either has no number.

    >>> [_agrees(text, "price=1200.0, days=3") for text in ("I pay $1,200.", "I pay 900.", "Take it.")]
    [1.0, 0.0, nan]
    """
    said, offered = (
        [float(each.replace(",", "")) for each in _NUMBER.findall(words)]
        for words in (text, re.sub(r"(^|, )[^=,]*=", " ", outcome))
    )
    return float(any(isclose(one, other) for one in said for other in offered)) if said and offered else nan
