"""Order of a flock against noise and the number of traitors."""

from pandas import DataFrame

from ..runs.scenarios import described
from ..statistics.digests import build_digest
from ..statistics.summary import factors, summarise
from . import measure

__all__ = ["flock_order"]


@measure(
    theory=("flocks",),
    needs=("noise", "traitors", "order", "groups"),
    digest=lambda table: build_digest(table, "order", across="noise"),
)
def flock_order(runs: DataFrame) -> DataFrame:
    """Order of the honest robots (1 if all have the same direction), by noise and number of traitors.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `noise`, `traitors` and the other settings that vary. `order` and
        `groups` (the number of groups at the end) are means with intervals. `order` is the length of the mean direction
        of the honest robots. It is almost 0 if directions are random, and missing if no robot moves.
    """
    runs = described(runs)
    return summarise(
        runs, factors(runs, "noise", "traitors"), means=["order", "groups"], ranges={"order": (0.0, 1.0)}
    )
