"""Results of a language model in negotiations: gains, bad deals, distances from solutions, and its words."""

from math import inf

from pandas import DataFrame, Series

from ...models.bargaining.domains.pie import Pie
from ...models.deals.deal import UNANSWERED
from ..runs.stored_fields import read_field_values
from ..statistics.digests import build_digest, drop_implied_settings
from ..statistics.summary import factors, summarise
from ..statistics.summary_tables import drop_intervals
from ..statistics.tallies import judge_awaited_event
from ..subjects.language import SEATS, agrees, spoken
from . import measure

__all__ = ["language_models"]

_ROUNDING = 1e-9


def _digest(table: DataFrame) -> DataFrame:
    """Return the deals and gains, and the counts of runs that the model ended. A script is marked as such."""
    speakers = table["speaker"].str.replace(r"^language-model\((?:model=)?(.*)\)$", r"\1", regex=True)
    speakers = speakers.str.replace(r"^scripted(?=,|$)", "script, no language model", regex=True)
    shown = drop_implied_settings(table.assign(speaker=speakers), "deadline")
    rare = [name for name in ("below_reservation", "invalid", "refused", "filtered") if table[name].any()]
    return build_digest(drop_intervals(shown, "agreed", "gain", *rare), "agreed", "gain", "advantage", *rare)


@measure(
    features=("deals",),
    needs=("tactic", "rivals", "deals", "ended", "utility", "frontier_distance", "nash_distance"),
    digest=_digest,
)
def language_models(runs: DataFrame, offers: DataFrame) -> DataFrame:
    """Deals and gains of a language model, and its advantage over the tactic that replaces it in the control run.

    `gain` is the party's utility minus that of no deal, and `advantage` is this gain minus the gain in the control run.
    `below_reservation` is the share of runs with a deal that is worse for this party than no deal. The distances in the
    complete table are means over the deals. `texts_agree` looks at the party's offers whose text proposes numbers in
    digits. It is the share of them in which all these numbers are values of the offer. `invalid`, `refused` and
    `filtered` count the runs that ended with such an answer of this party, not of its opponent. They are among the
    failed runs. For the responder of an ultimatum game, `offered` is its share in the offer, and `agreed` is the
    acceptance of this offer.

    Returns
    -------
    DataFrame
        `speaker`, `opponent`, `seat` and the other settings that vary; `offered`, if there is such a responder; `runs`,
        `failed`, `invalid`, `filtered` and `refused`; and with intervals `agreed`, `below_reservation`, `gain`,
        `control_gain`, `advantage`, `frontier_distance`, `nash_distance` and `texts_agree`. The measure uses runs with
        two parties. A run between two language models counts for both. Runs that ended with invalid, refused or
        filtered answers are not part of any mean.
    """
    runs = spoken(runs)
    by = factors(runs, "speaker", "opponent", "seat", named=("tactic", "rivals", "tactics"))
    offered = _find_offered_shares(runs, offers)
    if offered.notna().any():
        runs = runs.assign(offered=offered)
        by = [*by, "offered"]

    distances = ("frontier_distance", "nash_distance")
    table = summarise(
        runs,
        by,
        shares={
            "agreed": judge_awaited_event(runs, runs["deals"] > 0),
            "below_reservation": judge_awaited_event(runs, runs["gain"] < -_ROUNDING),
        },
        means={
            "gain": runs["gain"],
            "control_gain": runs["control_gain"],
            "advantage": runs["gain"] - runs["control_gain"],
            **{name: runs[name] for name in distances},
            "texts_agree": _agreeing(runs, offers),
        },
        ranges={"texts_agree": (0.0, 1.0), **dict.fromkeys(distances, (0.0, inf))},
    )

    moves = _moves(runs, offers)
    stops = {stop.value: runs.index.isin(moves.index[moves["move"] == stop.value]) for stop in UNANSWERED}
    counts = runs[by].assign(**stops).groupby(by, sort=False, dropna=False).sum()
    for name in stops:
        table.insert(len(by) + 2, name, counts[name].to_numpy(dtype=int))
    return table


def _moves(runs: DataFrame, offers: DataFrame) -> DataFrame:
    """Return the moves of the language model in each row of `runs`, with the index of this row."""
    return runs[["run", "party"]].reset_index().merge(offers, on=["run", "party"]).set_index("index")


def _find_offered_shares(runs: DataFrame, offers: DataFrame) -> "Series[float]":
    """Return the share that a responder in an ultimatum game was offered; NaN for other rows."""
    first = offers[offers["move"] == "offer"].drop_duplicates("run").set_index("run")["outcome"]
    rests = Series(
        map(_rest, read_field_values(runs, "domain"), runs["run"].map(first)), index=runs.index, dtype=float
    )
    return rests.where((runs["deadline"].astype(str) == "1") & (runs["seat"] == SEATS[1]))


def _rest(domain: object, outcome: object) -> float | None:
    """Return the second party's share in an outcome of a pie; None for other domains."""
    if not (isinstance(domain, Pie) and isinstance(outcome, str)):
        return None
    return round(domain.size - float(outcome.removeprefix("share=")), 9)


def _agreeing(runs: DataFrame, offers: DataFrame) -> "Series[float]":
    """Return for each row the share of the model's offers that agree with their texts; NaN if no text states one."""
    offered = _moves(runs, offers).query("move == 'offer'")
    domains = list(read_field_values(runs, "domain"))
    verdicts = [
        agrees(text, outcome, _rest(domains[row], outcome))
        for row, text, outcome in offered[["text", "outcome"]].itertuples()
    ]
    return Series(verdicts, index=offered.index, dtype=float).groupby(level=0).mean().reindex(runs.index)
