"""The true, false and missing prices in the servers' ledgers, by mechanism, topology and number of traitors."""

from pandas import DataFrame

from ...core.frame_types import IntSeries
from ..labels import plural, share
from ..runs.frames import number_groups
from ..runs.scenarios import described
from ..statistics.summary import factors, summarise
from ..statistics.summary_tables import list_other_keys
from ..subjects.price_ledger import mechanism_names, topology_names
from . import measure

__all__ = ["ledger_entries"]

_SETTINGS = ("network", "placement", "traitors", "mechanism")
_SHARES = ("true_share", "false_share", "missing_share")


def _percent(value: float) -> str:
    """Return a percentage without its sign. It is 0 or 100 only if the share is exactly so."""
    return f"{100 * value:.0f}" if 0.01 <= value <= 0.99 else share(value, short=True).removesuffix(" %")


def _choose_count(traitors: IntSeries) -> int:
    """Return the positive number of traitors that is closest to a third of the greatest; 0 if there is none."""
    counts = sorted({*traitors} - {0}) or [0]
    return int(min(counts, key=lambda count: abs(3 * count - counts[-1])))


def _digest(table: DataFrame) -> DataFrame:
    """Return the true and false shares at one number of traitors, with a column for each topology."""
    topologies = topology_names(table)
    common_count = _choose_count(table["traitors"])
    mechanism = f"Mechanism ({plural(common_count, 'traitor')})"
    is_shown = table["traitors"] == common_count
    if not is_shown.groupby(topologies).any().all():  # each topology then has its own number, in its heading
        counts = table["traitors"].groupby(topologies).transform(_choose_count)
        mechanism = "Mechanism"
        is_shown = table["traitors"] == counts
        topologies += [f" ({plural(count, 'traitor')})" for count in counts]

    named = table.assign(**{mechanism: mechanism_names(table)}, topology=topologies)[is_shown]
    named["shares"] = [
        f"{_percent(true)}/{_percent(false)}" if true >= 0 else ""  # without a deal, there are no shares
        for true, false in zip(named["true_share"], named["false_share"], strict=True)
    ]
    if "cut" in named:  # opinions that are still converging would look like the result of a lie
        named["shares"] += [
            f" ({plural(cut, 'run')} hit the step limit)" if cut else "" for cut in named["cut"]
        ]
    rows = [mechanism, *list_other_keys(table, *_SETTINGS)]
    if named.duplicated([*rows, "topology"]).any():  # several shares give the same number of traitors
        rows.append("traitor_share")
    named["row"] = number_groups(named, rows)
    wide = named.pivot(index="row", columns="topology", values="shares")[named["topology"].unique()]
    shown: DataFrame = named.drop_duplicates("row").set_index("row")[rows].join(wide)
    return shown.reset_index(drop=True)


@measure(needs=(*_SETTINGS, *_SHARES), digest=_digest, is_printed=True)
def ledger_entries(runs: DataFrame) -> DataFrame:
    """True/false prices in % of the servers' ledger entries, by mechanism and topology.

    The entries are those of the honest servers that are not witnesses. Entries that are neither true nor false are
    missing. Of the tested numbers of traitors, only the one closest to a third of the greatest is shown. If some
    topology lacks this number, each one has its own. The complete table has all of them, with intervals.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `network`, `placement`, `traitors`, `mechanism` and the other
        settings that vary. `true_share`, `false_share` and `missing_share` are means with intervals.
    """
    runs = described(runs)
    return summarise(
        runs, factors(runs, *_SETTINGS), means=_SHARES, ranges=dict.fromkeys(_SHARES, (0.0, 1.0))
    )
