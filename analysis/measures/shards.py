"""How the number of shards changes the throughput of a ledger, and the risk that a shard has too many liars."""

from pandas import DataFrame

from ..runs.scenarios import described
from ..statistics.comparisons import mark_contradictions, mark_significant_rows
from ..statistics.digests import build_digest
from ..statistics.summary import factors, summarise
from ..subjects.shards import division as predicted_values
from . import measure

__all__ = ["shards"]

_VALUES = ("throughput", "unsafe", "any_unsafe")


def _build_main_table(table: DataFrame) -> DataFrame:
    with_shards_first = table.set_index("shards").reset_index()
    return build_digest(with_shards_first, "any_unsafe", across="traitors")


@measure(
    theory=("shards",),
    needs=_VALUES,
    digest=_build_main_table,
    check=lambda table: mark_contradictions(table, "unsafe", "unsafe_theory"),
)
def shards(runs: DataFrame) -> DataFrame:
    """Share of epochs in which some shard has too many liars, by the numbers of shards and of liars (traitors).

    Returns
    -------
    DataFrame
        The table has one row for each combination of `nodes`, `shards`, `traitors` (number of liars) and the other
        settings that vary. `throughput` is the mean number of transactions that safe shards process in an epoch.
        `unsafe` is the share of shards with too many liars, and `any_unsafe` the share of epochs with such a shard. All
        three have intervals. Their theoretical values are `throughput_theory`, `unsafe_theory` and `any_unsafe_theory`.
        `within` is false if `unsafe` differs significantly from theory (5 % level, with Holm's correction for the
        number of rows).
    """
    runs = described(runs)
    by = factors(runs, "nodes", "shards", "traitors")

    def summarise_at(confidence: float) -> DataFrame:
        ranges = {"unsafe": (0.0, 1.0), "any_unsafe": (0.0, 1.0)}
        return summarise(runs, by, means=_VALUES, ranges=ranges, confidence=confidence)

    # the theory returns its three values in the order of `_VALUES`
    columns = [f"{name}_theory" for name in _VALUES]
    first_runs = runs.drop_duplicates(by)  # one for each row of the table
    theory = DataFrame(predicted_values.of(first_runs).tolist(), columns=columns)
    table = summarise_at(0.95).assign(**theory)

    expected = theory["unsafe_theory"]
    differs = mark_significant_rows(summarise_at, "unsafe", least=expected, greatest=expected)
    return table.assign(within=~differs)
