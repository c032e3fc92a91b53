"""Digests: the few columns and rows of a summary that a report shows as the main table of a measure.

A summary has the settings, then `runs`, and then the values. A value `x` can come with an interval (`x_low`, `x_high`),
an *upper end* that counts inconclusive runs as successes (`x_upper`), and *gaps*, which count the runs that lack it
(such as `x_missing`). A *level* is one value of a setting.
"""

import numpy as np
from pandas import DataFrame, concat

from ...core.errors import InputError
from ...core.text_form import parse_text_form
from ...experiments.frames.summary_names import ENDS
from ..labels import level_labels
from .excerpts import add_missing_levels
from .summary_tables import list_key_columns, spread_levels

__all__ = [
    "LONG",
    "build_digest",
    "drop_implied_settings",
    "select_levels",
    "select_settings",
    "split_into_parameters",
]

LONG = 40
"""A digest selects among the settings of a summary that has more rows than this."""

_FEW = 12  # rows on the first screen of a report


def build_digest(
    table: DataFrame, *values: str, across: str | None = None, keep: str | None = None
) -> DataFrame:
    """Return some values of a summary, with readable levels, and without the settings that all rows share.

    The columns in `values` keep their intervals, upper ends and gaps. The levels of the setting `across` become the
    columns. The digest then has only the first value, without intervals. The first setting and the setting `keep` stay
    even if all rows share them.

    Examples
    --------
    >>> table = DataFrame({"rule": "w-msr", "f": 1, "traitors": [0, 1], "runs": 9, "solved": [1.0, 0.5]})
    >>> build_digest(table, "solved", across="traitors")
        rule  traitors=0  traitors=1
    0  W-MSR         1.0         0.5
    """
    settings = [name for name in list_key_columns(table) if name != across]
    shared = [name for name in settings[1:] if name != keep and table[name].nunique(dropna=False) < 2]
    for name in list_key_columns(table):
        if all(isinstance(level, str) for level in table[name]):
            table = table.assign(**{name: table[name].map(level_labels(table[name]))})

    if across is not None:
        return spread_levels(table, across, values[0]).drop(columns=shared)
    columns = [f"{value}{end}" for value in values for end in ("", *ENDS)]
    return table.filter([*settings, *columns]).drop(columns=shared).reset_index(drop=True)


def split_into_parameters(table: DataFrame, setting: str) -> DataFrame:
    """Replace a setting by the parameters that vary, if its levels differ only in these.

    >>> table = DataFrame({"domain": ["pie(size=1, steps=5)", "pie(size=2, steps=5)"], "runs": 9})
    >>> [*split_into_parameters(table, "domain")]
    ['domain.size', 'runs']
    """
    if setting not in table.columns or table[setting].nunique() < 2:
        return table
    try:
        forms = [parse_text_form(str(level)) for level in table[setting]]
    except InputError:  # a level can be a path or a free text
        return table

    names, positional, named = zip(*forms, strict=True)
    parameters = DataFrame([*named], index=table.index).add_prefix(f"{setting}.")
    if len(set(names)) > 1 or any(positional) or parameters.isna().any(axis=None):
        return table

    texts = parameters.astype(str)
    varied = texts.loc[:, texts.nunique() > 1]
    rest = table.drop(columns=varied.columns, errors="ignore")
    place = list(rest.columns).index(setting)
    return concat([rest.iloc[:, :place], varied, rest.iloc[:, place + 1 :]], axis=1)


def drop_implied_settings(table: DataFrame, *settings: str) -> DataFrame:
    """Drop each of these settings if the remaining ones still tell all rows apart."""
    for setting in settings:
        others = [name for name in list_key_columns(table) if name != setting]
        if others and not table.duplicated(others).any():
            table = table.drop(columns=setting, errors="ignore")
    return table


def select_levels(table: DataFrame, setting: str, most: int) -> DataFrame:
    """Return the rows of at most `most` levels of a setting. They are evenly spread from the first to the last one."""
    levels = table[setting].drop_duplicates()
    places = np.linspace(0, len(levels) - 1, min(most, len(levels))).round().astype(int)
    return table.loc[table[setting].isin(levels.iloc[places])]


def select_settings(table: DataFrame) -> DataFrame:
    """Return about twelve rows of a long summary with evenly spread levels, and then a row for each other level."""
    counts = {name: table[name].nunique(dropna=False) for name in list_key_columns(table)}
    order = sorted(counts, key=counts.__getitem__)  # settings with many levels keep most of them

    # take one level at a time from the setting that has the most, until few rows remain
    some = table
    while len(table) > LONG and len(some) > _FEW and max(counts.values()) > 2:
        largest = max(order, key=counts.__getitem__)
        counts[largest] -= 1
        fewer = table
        for name, count in counts.items():
            fewer = fewer.loc[fewer[name].isin(select_levels(table, name, count)[name])]
        some = fewer if len(fewer) else some  # the design need not be a complete grid
    return add_missing_levels(table, some)
