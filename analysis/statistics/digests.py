"""Digests: the few columns of a summary that a report shows as the main table of a measure."""

from pandas import DataFrame

from ...experiments.frames.summary_names import ENDS
from ..drawing.labels import level_labels
from .summary import keys, spread

__all__ = ["digest_of"]


def digest_of(
    table: DataFrame, *values: str, across: str | None = None, keep: str | None = None
) -> DataFrame:
    """Return some values of a summary, with readable levels, and without the settings that all rows share.

    Parameters
    ----------
    table
        A summary.
    values
        Its columns. They keep their intervals, upper ends and gaps.
    across
        A setting whose levels become the columns. The digest then has only the first value, without intervals.
    keep
        A setting that stays even if all rows share it. The first setting always stays.

    Examples
    --------
    >>> table = DataFrame({"rule": "w-msr", "f": 1, "traitors": [0, 1], "runs": 9, "solved": [1.0, 0.5]})
    >>> digest_of(table, "solved", across="traitors")
        rule  traitors=0  traitors=1
    0  W-MSR         1.0         0.5
    """
    settings = [name for name in keys(table) if name != across]
    shared = [name for name in settings[1:] if name != keep and table[name].nunique(dropna=False) < 2]
    for name in keys(table):
        if all(isinstance(level, str) for level in table[name]):
            table = table.assign(**{name: table[name].map(level_labels(table[name]))})
    if across is not None:
        return spread(table, across, values[0]).drop(columns=shared)
    columns = [f"{value}{end}" for value in values for end in ("", *ENDS)]
    return table.filter([*settings, *columns]).drop(columns=shared).reset_index(drop=True)
