"""Safety and speed of a store under each nemesis, which is a combination of party and network faults.

**Measures.** The table has one row for each protocol and nemesis. It has the share of safe runs and the share of runs
in which all commands were answered, with intervals. It also has the mean and longest latency, the share of unanswered
commands, the throughput and the number of leader terms, with intervals.
**Input columns.** `protocol`, `traitors`, `conduct`, `channel`, `covered`, `asked`, `answered`, `latency`,
`latency_max`, `throughput`, `reigns` and the columns of the verdict.
"""

from math import inf

from pandas import DataFrame

from ..drawing.labels import level_labels, plural, share
from ..runs.scenarios import described
from ..runs.verdicts import JUDGED
from ..statistics.summary import factors, row_name, summarise
from ..statistics.tallies import decided, hits, mean_in_words, safe, terminated
from ..subjects.guarantees import guarantee_counts, guarantee_in_words
from ..subjects.stores import nemeses
from . import measure

__all__ = ["nemesis"]

_NAMED = ("protocol", "nemesis")
_MEANS = ("latency", "latency_max", "unanswered", "throughput", "reigns")


def _answer(table: DataFrame) -> str:
    labels = level_labels(table["protocol"])
    text = guarantee_in_words(table)
    beyond = table[(table["covered"] < table["runs"]) & (table["safe"] < 1)]
    violations = decided(beyond, "safe") - hits(beyond, "safe")
    for place, row in enumerate(beyond.to_dict("records")):
        name = row_name(table, row, row["nemesis"], but=_NAMED)
        text += (
            f" {name}, outside the bounds of {labels[row['protocol']]}: safety was violated in "
            f"{violations.iloc[place]} of {plural(row['runs'], 'run')}."
        )
    timed = table[table["latency"].notna()]
    slowest = timed.loc[timed.groupby("protocol", sort=False)["latency"].idxmax()]
    phrases = [
        f"{row_name(table, row, labels[row['protocol']], but=_NAMED)} {mean_in_words(row, 'latency', 1)} "
        f"({row['nemesis'].lower()}{_unanswered(row['unanswered'])})"
        for row in slowest.to_dict("records")
    ]
    return f"{text} Highest mean latency, in rounds: {'; '.join(phrases) or 'no command got an answer'}."


def _unanswered(part: float) -> str:
    """Return a warning for a latency that omits some commands, because they got no answer."""
    return f"; {share(part)} of the commands got no answer" if part > 0 else ""


@measure(
    features=("store",),
    needs=(
        *("protocol", "covered", "asked", "answered", "latency", "latency_max", "throughput", "reigns"),
        *JUDGED,
    ),
    answer=_answer,
)
def nemesis(runs: DataFrame) -> DataFrame:
    """Safety, latency and throughput of a store under each nemesis.

    `answered` is the share of runs in which all commands were answered. `unanswered` is the share of commands that got
    no answer. Latencies omit these commands. They are in rounds, and the throughput is in commands per round. `reigns`
    is the number of leader terms or views. `covered` is the number of runs within the proven bounds. `broken` is the
    number of these runs that violated safety or a guaranteed termination.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `protocol`, `nemesis` and the other settings that vary. `runs` is
        the number of finished runs, and `failed` the number of all others. `safe` and `answered` are shares of runs.
        `latency`, `latency_max`, `unanswered`, `throughput` and `reigns` are means. All seven have intervals. `covered`
        and `broken` are numbers of runs.
    """
    runs = described(runs)
    runs = runs.assign(nemesis=nemeses(runs), unanswered=1 - runs["answered"] / runs["asked"])
    by = factors(runs, "protocol", "nemesis", named=("network", "traitors", "conduct", "channel"))
    table = summarise(
        runs,
        by,
        shares={"safe": safe(runs), "answered": terminated(runs)},
        means=_MEANS,
        ranges={**dict.fromkeys(_MEANS, (0, inf)), "unanswered": (0, 1)},
    )
    return table.assign(**guarantee_counts(runs, by))
