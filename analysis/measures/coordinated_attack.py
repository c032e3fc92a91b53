"""How often two generals attack together, and how often one attacks alone, compared with theory."""

from pandas import DataFrame, to_numeric

from ..runs.scenarios import described
from ..statistics.comparisons import mark_contradictions, mark_significant_rows
from ..statistics.digests import build_digest
from ..statistics.summary import factors, summarise
from ..statistics.tallies import judge_awaited_event
from ..subjects.two_generals import attack as predicted
from . import measure

__all__ = ["coordinated_attack"]

_SETTINGS = ("strategy", "rounds", "loss", "copies", "cut")


def _digest(table: DataFrame) -> DataFrame:
    """Return the shares and their probabilities. The settings that lose most messages come first."""
    table = table.sort_values(["loss", "copies"], ascending=[False, True], kind="stable")
    return build_digest(table, "together", "alone", "together_theory", "alone_theory")


@measure(
    theory=("coordination",),
    needs=("attackers", "depth"),
    digest=_digest,
    check=lambda table: (
        mark_contradictions(table, "together", "together_theory")
        | mark_contradictions(table, "alone", "alone_theory")
    ),
)
def coordinated_attack(runs: DataFrame) -> DataFrame:
    """Share of runs in which two generals attacked together, and share in which one attacked alone.

    `within` is false if one of the two shares differs significantly from theory (5 % level, with Holm's correction for
    the number of rows).

    Returns
    -------
    DataFrame
        The table has one row for each combination of `strategy`, `rounds`, `loss` (probability that a copy is lost),
        `copies` and `cut` (final rounds in which an adversary destroys all messages). `together` and `alone` are
        shares, and `depth` is the mean depth of the shared knowledge. All three have intervals. `together_theory` and
        `alone_theory` are the theoretical probabilities. `worst` is the probability that one general attacks alone if
        an adversary destroys the most harmful messages: 1 for a handshake, and 1/k for a random key and k rounds.
    """
    runs = described(runs)
    by = factors(runs, *_SETTINGS)
    attackers = to_numeric(runs["attackers"])

    def summary(confidence: float) -> DataFrame:
        shares = {
            "together": judge_awaited_event(runs, attackers == 2),
            "alone": judge_awaited_event(runs, attackers == 1),
        }
        return summarise(
            runs, by, shares=shares, means=["depth"], confidence=confidence, is_known_random=True
        )

    points = runs.drop_duplicates(by)
    theory = DataFrame(predicted.of(points).tolist(), columns=["together_theory", "alone_theory"])
    worst = DataFrame(predicted.of(points.assign(loss=0.0, cut=1)).tolist(), columns=["", "worst"])["worst"]
    table = summary(0.95).assign(**theory, worst=worst)
    differs = [
        mark_significant_rows(summary, name, theory[f"{name}_theory"], theory[f"{name}_theory"])
        for name in ("together", "alone")
    ]
    return table.assign(within=~(differs[0] | differs[1]))
