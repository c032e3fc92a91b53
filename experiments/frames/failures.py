"""Failures: how many runs of a sweep failed, at which settings, and with which error.

Scripts, notebooks and commands all use these texts. As in summaries, a run has failed if its status is not "ok".
"""

from collections.abc import Mapping

lazy import pandas as pd

from ...core.error_places import place_in
from ...core.errors import escape_control_characters, shorten_text
from ...core.frame_types import AnySeries, BoolSeries
from ...models.placements._base import NoRoomError
from .outcomes import is_ok

__all__ = ["describe_failed_settings", "describe_first_error", "format_failed_share", "lacks_placement"]

_MAX_LISTED_SETTINGS = 5

Words = Mapping[str, Mapping[str, str]]
"""For each factor that a message names, the user's words for its levels."""


def format_failed_share(runs: pd.DataFrame) -> str:
    """Return words such as "1 of 4 runs" for the runs that failed."""
    return f"{(~is_ok(runs)).sum():,} of {len(runs):,} {'run' if len(runs) == 1 else 'runs'}"


def describe_failed_settings(runs: pd.DataFrame, words: Words, replicates: int) -> str:
    """Return how many runs failed, in all and at each setting. At least one run must have failed.

    >>> import pandas as pd
    >>> runs = pd.DataFrame({"run": range(4), "traitors": [0, 0, 3, 3], "status": ["ok", "ok", "ok", "failed"]})
    >>> describe_failed_settings(runs, {"traitors": {}}, replicates=2)
    '1 of 4 runs failed: 1 of 2 with traitors=3'
    """
    failed = runs[~is_ok(runs)]
    text = f"{format_failed_share(runs)} failed"

    statuses = failed["status"].value_counts().sort_index()
    if set(statuses.index) != {"failed"}:
        counts = ", ".join(f"{count:,} {status}" for status, count in statuses.items())
        text += f" (by status: {counts})"

    if words:
        text += _list_settings(runs, failed, words, replicates)
    return escape_control_characters(text)


def describe_first_error(runs: pd.DataFrame) -> str:
    """Return the number and the error of the first failed run, with the line of the user's code if it has one."""
    first = runs[~is_ok(runs)].iloc[0]
    error = first["error"] if isinstance(first["error"], str) else first["status"]
    return escape_control_characters(f"run {first['run']}: {error}{place_in(first['traceback'])}")


def lacks_placement(runs: pd.DataFrame) -> BoolSeries:
    """Return for each run whether it failed before its first step, because `local` found no room for the traitors."""
    errors = runs.reindex(columns=["error"])["error"].astype("string")  # a plain frame can lack this column
    return errors.str.startswith(f"{NoRoomError.__name__}: ", na=False).astype(bool)


def _list_settings(runs: pd.DataFrame, failed: pd.DataFrame, words: Words, replicates: int) -> str:
    """Return the first settings with failed runs. If there are more, say which levels all of them share."""
    points = runs["run"] // replicates
    if points.nunique() == 1:
        return f" with {_describe_setting(failed.iloc[0], words)}"

    failed_points = failed["run"] // replicates
    affected = failed_points.unique()
    listed = []
    for point in affected[:_MAX_LISTED_SETTINGS]:
        rows = failed[failed_points == point]
        setting = _describe_setting(rows.iloc[0], words)
        listed.append(f"{len(rows):,} of {(points == point).sum():,} with {setting}")
    if len(listed) == len(affected):
        return f": {'; '.join(listed)}"

    scope = f" at {len(affected):,} of {points.nunique():,} settings"
    shared = {factor: words[factor] for factor in words if failed[factor].nunique(dropna=False) == 1}
    if shared:
        scope += f", all with {_describe_setting(failed.iloc[0], shared)}"
    return f"{scope}, including {'; '.join(listed)}"


def _describe_setting(run: AnySeries, words: Words) -> str:
    """Return the levels of a run, such as "network=ring, traitors=2"."""
    is_missing = run.isna()
    levels = []
    for factor, names in words.items():
        level = None if is_missing[factor] else run[factor]
        levels.append(f"{factor}={shorten_text(names.get(str(level), level))}")
    return ", ".join(levels)
