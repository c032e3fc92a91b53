"""Validity: honest opinions stay within the range of the initial honest opinions."""

from pandas import DataFrame

from ...core.errors import InputError
from ..runs.frames import require_rows_and_columns
from ..runs.scenarios import described
from ..statistics.digests import build_digest
from ..statistics.endings import judge_properties
from ..statistics.summary import factors, summarise
from . import measure

__all__ = ["validity"]


@measure(
    features=("opinions",),
    needs=("validity",),
    digest=lambda table: build_digest(table, "valid", across="traitors"),
    check=lambda table: (table["rule"] == "w-msr") & (table.get("valid_upper", table["valid"]) < 1),
)
def validity(runs: DataFrame) -> DataFrame:
    """Share of runs with traitors in which all honest opinions stayed within their initial range.

    A run in which no honest opinion changed did not test this. In theory, the share is 1 if W-MSR knows the number of
    traitors.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `rule`, `network`, `traitors` and the other settings that vary.
        `valid` is the share, with its interval.
    """
    runs = described(runs)
    require_rows_and_columns(runs, ("traitors", "rule"), "measure validity")
    runs = runs[runs["traitors"] > 0]
    if runs.empty:
        raise InputError("measure validity needs runs with traitors, but there are none", "sweep traitors=1")
    by = factors(runs, "rule", "network", "traitors")
    return summarise(runs, by, shares={"valid": judge_properties(runs, "validity")})
