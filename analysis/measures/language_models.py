"""Results of a language model in negotiations: gains, bad deals, distances from solutions, and its words."""

from math import inf

from pandas import DataFrame, Series

from ...core.frame_types import FloatSeries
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

_ROUNDING = 1e-9  # a smaller loss is a rounding error


def _build_main_table(table: DataFrame) -> DataFrame:
    """Return the deals and gains. Bad deals and unusable answers get their columns only if some occurred."""
    # shorten "language-model(model=NAME, ...)" to "NAME, ..."
    speakers = table["speaker"].str.replace(r"^language-model\((?:model=)?(.*)\)$", r"\1", regex=True)
    # the name "scripted" stands for a script that answers in place of a language model
    speakers = speakers.str.replace(r"^scripted(?=,|$)", "script, no language model", regex=True)
    shown = drop_implied_settings(table.assign(speaker=speakers), "deadline")
    occurred = [name for name in ("below_reservation", "invalid", "refused", "filtered") if table[name].any()]
    return build_digest(
        drop_intervals(shown, "agreed", "gain", *occurred), "agreed", "gain", "advantage", *occurred
    )


@measure(
    features=("deals",),
    needs=("tactic", "rivals", "deals", "ended", "utility", "frontier_distance", "nash_distance"),
    digest=_build_main_table,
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
    # now there is one row for each party that a language model plays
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
            "texts_agree": _compute_text_agreement(runs, offers),
        },
        ranges={"texts_agree": (0.0, 1.0), **dict.fromkeys(distances, (0.0, inf))},
    )

    unanswered_counts = _count_unanswered_runs(runs, offers, by)
    for name in unanswered_counts.columns:
        counts = unanswered_counts[name].to_numpy(dtype=int)
        table.insert(len(by) + 2, name, counts)  # after the settings, `runs` and `failed`
    return table


def _count_unanswered_runs(runs: DataFrame, offers: DataFrame, by: list[str]) -> DataFrame:
    """Count the runs of each group in which the model's answer was invalid, refused or filtered, in three columns."""
    moves = _select_model_moves(runs, offers)
    has_ended_with = {}
    for ending in UNANSWERED:
        ended_rows = moves.index[moves["move"] == ending.value]
        has_ended_with[ending.value] = runs.index.isin(ended_rows)
    return runs[by].assign(**has_ended_with).groupby(by, sort=False, dropna=False).sum()


def _select_model_moves(runs: DataFrame, offers: DataFrame) -> DataFrame:
    """Return the moves of the language model in each row of `runs`, with the index of this row."""
    return runs[["run", "party"]].reset_index().merge(offers, on=["run", "party"]).set_index("index")


def _find_offered_shares(runs: DataFrame, offers: DataFrame) -> FloatSeries:
    """Return the share that a responder in an ultimatum game was offered; NaN for other rows."""
    first_offers = offers[offers["move"] == "offer"].drop_duplicates("run")
    first_outcomes = runs["run"].map(first_offers.set_index("run")["outcome"])
    domains = read_field_values(runs, "domain")
    shares = Series(
        map(_compute_second_share, domains, first_outcomes, strict=True), index=runs.index, dtype=float
    )
    is_ultimatum = runs["deadline"].astype(str) == "1"
    is_responder = runs["seat"] == SEATS[1]
    return shares.where(is_ultimatum & is_responder)


def _compute_second_share(domain: object, outcome: object) -> float | None:
    """Return the second party's share of a pie; None for other domains, and if there is no outcome.

    An outcome is a text such as "share=0.6", which has the first party's share.
    """
    if not (isinstance(domain, Pie) and isinstance(outcome, str)):
        return None
    first_share = float(outcome.removeprefix("share="))
    return round(domain.size - first_share, 9)


def _compute_text_agreement(runs: DataFrame, offers: DataFrame) -> FloatSeries:
    """Return for each row the share of the model's offers that agree with their texts; NaN if no text states one."""
    model_offers = _select_model_moves(runs, offers).query("move == 'offer'")
    domains = list(read_field_values(runs, "domain"))
    # A verdict is 1, 0, or NaN if the text proposes no number. A text may also name the second party's share of a pie.
    verdicts = [
        agrees(text, outcome, _compute_second_share(domains[row], outcome))
        for row, text, outcome in model_offers[["text", "outcome"]].itertuples()
    ]
    verdicts_by_row = Series(verdicts, index=model_offers.index, dtype=float)
    return verdicts_by_row.groupby(level=0).mean().reindex(runs.index)
