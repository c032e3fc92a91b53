"""Comparing: the runs, columns and means that differ between two results of the same model.

Runs are matched by their settings, replicate and seed, not by their numbers. Two sweeps can therefore have different
levels, or the same levels in another order.
"""

from collections.abc import Collection, Sequence
from logging import getLogger
from pathlib import Path
from typing import TYPE_CHECKING, Any

import numpy as np

from ...core.errors import InputError
from ...core.generator_states import STATE_COLUMNS
from ...core.shell import format_shell_command
from ...models.mesa_model.class_gains import CLASSES_COLUMN, list_class_gains
from ...models.records import choose_unused_column_names
from ..designs.levels import level_to_label
from ..folders.identities import common, get_seed_argument
from ..folders.manifest import get_stored_files
from ..folders.questions import QUESTION, is_question, read_search_file, sweeps_in
from ..folders.separators import unify_path
from ..frames.gain_changes import list_changes
from ..frames.honest_means import list_honest_means
from ..frames.interval_choice import record_padding, use_interval, watch_padding
from ..maintenance.verifying import check_question
from ..result import Result
from ..user_code.loading import find_known_model
from ..user_code.stored_files import renamed
from .differences import exact_differences, mean_differences, missing_runs
from .run_pairs import (
    compared_settings,
    distinct_levels,
    level_numbers,
    matching_places,
    with_defaults,
    without_paths,
)

if TYPE_CHECKING:
    import pandas as pd

__all__ = ["SUBFOLDER", "compare"]


SUBFOLDER = "subfolder"
"""The first column in the comparison of two questions. It names the sweep of each row."""

_NOT_COMPARED = (
    "run",
    "model",
    "results_folder",
    "control",
    "replicate",
    "seed",
    "origin_of_seed",
    "seconds",
    "traceback",
    *STATE_COLUMNS.values(),
)
"""Columns that identify a run, or that can differ between equal runs."""
_COLUMNS = (
    *("column", "runs", "differing", "run_a", "run_b", "a", "b", "largest"),
    *("mean_a", "mean_b", "difference", "low", "high"),
)
_COUNTS = tuple(f"{gap}_{side}" for gap in ("untested", "inconclusive", "unfinished") for side in "ab")


def compare(
    first: Result | Path | str, second: Result | Path | str, *, interval: str = "auto"
) -> "pd.DataFrame":
    """Return the differences between two results of the same model. The table is empty if they are equal.

    Two runs match if they have the same settings, replicate and seed. Parameters that are not factors have their
    defaults, and input files are equal if their contents are equal. If a parameter has a single level in each result,
    and these two levels differ, runs match without it. You can therefore compare the same runs with two rules.

    Values are compared exactly. Wall-clock times and tracebacks are left out. So are the columns that a model has
    only in the later of two versions of accord; a note names them.

    Parameters
    ----------
    first, second
        The two results, or their folders. To compare parts of results, use `Result.select`. Both can also be
        folders of an attack, a fit or a threshold. Their sweeps are then compared in pairs. The table begins with the
        column `subfolder`, and its rows with the name "search.json" are entries in which the questions differ.
    interval
        "t" for intervals without padding, as in `Result.summary`.

    Returns
    -------
    DataFrame
        One row for each setting, and each column of the runs that differs there:

        - The first columns are the factors by which runs match. If a later column has the name of a factor, the column
          of the factor ends in `_level`.
        - `column` is the name of the column that differs. It can also be a parameter or the seed. In rows with the name
          "run", one of the results lacks some runs.
        - `runs` is the number of runs that were compared, and `differing` the number of those that differ.
        - `run_a` and `run_b` are the numbers of the run that differs most. `a` and `b` are its values, and `largest` is
          their distance.
        - `mean_a` and `mean_b` are the means of matching runs. For verdicts and the status, they are the shares of runs
          with the values "held" and "ok". A pair of runs counts for a property only if both runs decided it.
        - `untested_a`, `inconclusive_a` and `unfinished_a` count the runs of the first result that did not decide a
          property or finish a duration. `untested_b` and so on are those of the second. A mean with unfinished
          durations is a lower bound. These columns exist only if they are not all 0.
        - `difference` is `mean_b` minus `mean_a`. `low` and `high` are the ends of its 95 % confidence interval, which
          is Student's t interval for paired values. That of a share can be padded, and a note then says so. There is
          no interval for a single replicate, or for equal differences without padding.

        If the seeds differ, no runs match. `runs` is then 0, the means are those of all runs, and the interval is that
        of Welch.

    Raises
    ------
    InputError
        If a folder has no results or no finished runs, or if the results are from different models.

    Examples
    --------
    >>> from accord import sweep
    >>> honest, lied_to = (sweep("averaging", {"network": "petersen", "traitors": n}, replicates=3) for n in (0, 1))
    >>> table = compare(honest, lied_to)
    >>> table.loc[table["column"] == "traitors", ["runs", "differing", "a", "b"]]
       runs  differing  a  b
    0     3          3  0  1
    >>> compare(honest, honest).empty
    True
    """
    with use_interval(interval), watch_padding() as padding:
        table = _compare_results(first, second)
    if padding.note:
        getLogger(__name__).warning(padding.note)
    return table


def _compare_results(first: Result | Path | str, second: Result | Path | str) -> "pd.DataFrame":
    import pandas as pd

    folders = [source.folder if isinstance(source, Result) else Path(source) for source in (first, second)]
    if any(map(is_question, folders)):
        return _compare_questions(folders)
    results = [source if isinstance(source, Result) else Result.open(source) for source in (first, second)]
    _check(results)
    runs = _shared_runs(results)
    named = {name for result in results for name in result.manifest.get("parts", {})}
    known = {
        field: [distinct_levels(result, field, named) for result in results]
        for field in compared_settings(results)
    }
    numbers = {field: level_numbers(*levels) for field, levels in known.items()}
    # parameters with one level in each result, if these levels differ, and the seed
    apart = {
        field: [level_to_label(levels[0]) for levels, _ in known[field]]
        for field, (one, other) in numbers.items()
        if len({*one}) == len({*other}) == 1 and one[0] != other[0]
    }
    seeds = [get_seed_argument(result.manifest["plan"]) for result in results]
    seeds = [str(seed) if isinstance(seed, list) else seed for seed in seeds]
    constants = {**apart, **({"seed": seeds} if seeds[0] != seeds[1] else {})}

    # equal settings have the same number in both frames
    keys = pd.DataFrame(
        {field: np.concatenate(pair) for field, pair in numbers.items() if field not in apart}
    )
    joint = (
        keys.groupby([*keys]).ngroup().to_numpy() if len(keys.columns) else np.zeros(sum(map(len, runs)), int)
    )
    points = [joint[: len(runs[0])], joint[len(runs[0]) :]]
    pairs = matching_places(runs, points)
    point = points[0][pairs[0]]

    tables = [missing_runs(runs, points, pairs)]
    for name, values in constants.items():
        columns = [pd.Series([value] * len(frame)) for value, frame in zip(values, runs, strict=True)]
        tables.append(exact_differences(name, columns, runs, pairs, point))
    factors = dict.fromkeys(factor for result in results for factor in result.factors)
    for name in dict.fromkeys([*runs[0], *runs[1]]):
        if name in _NOT_COMPARED or name in factors:
            continue
        columns = [frame.get(name, pd.Series([None] * len(frame))) for frame in runs]
        if "seed" in constants:
            differences = mean_differences(runs, name, points, [np.arange(len(frame)) for frame in runs])
            differs = differences["difference"].abs() > 0
            for one, other in zip(_COUNTS[::2], _COUNTS[1::2], strict=True):
                if (
                    one in differences and other in differences
                ):  # equal means can be those of different numbers of runs
                    differs |= (differences[one] - differences[other]).abs() > 0
            tables.append(differences[differs].assign(column=name, runs=0, differing=0))
            continue
        differences = exact_differences(name, columns, runs, pairs, point)
        if len(differences):
            differences = differences.join(mean_differences(runs, name, points, pairs, paired=True))
        tables.append(differences)

    shown = [factor for factor in factors if factor.partition(".")[0] not in apart]
    levels = pd.concat([with_defaults(result, shown) for result in results]).groupby(joint).first()
    table = pd.concat([part for part in tables if len(part)] or tables[:1])
    if "is_padded" in table and table["is_padded"].any():
        record_padding()
    counts = [count for count in _COUNTS if count in table and table[count].any()]
    table = table.reindex(columns=[*_COLUMNS, *counts])
    table[counts] = table[counts].fillna(0).astype(int)
    levels = levels.rename(
        columns=choose_unused_column_names(shown, {*_COLUMNS, *_COUNTS, SUBFOLDER}, "_level")
    )
    return levels.join(table, how="inner").reset_index(drop=True)


def _shared_runs(results: Sequence[Result]) -> list["pd.DataFrame"]:
    """Return the runs without the outcomes and properties that only one version of accord has."""
    # derived columns would only repeat the differences of the stored ones
    runs = []
    for result in results:
        stored = result.columns["runs"].keys() - list_changes(result.runs)
        runs.append(result.runs.loc[:, result.runs.columns.isin([*stored])])
    kind = find_known_model(results[0].model)
    own: set[str] = set()
    if kind is not None:
        own = {*kind.outcomes, *(judged.name + end for judged in kind.properties for end in ("", "_step"))}
    for frame in runs:
        own.update(list_honest_means(frame))
        if class_gains := list_class_gains(frame):
            own |= {CLASSES_COLUMN, *class_gains}
    if "outcome_count" in own:  # a negotiation has a column for each numeric issue
        own |= {name for frame in runs for name in frame.columns if name.startswith("issue_")}
    later = sorted(own & (set(runs[0].columns) ^ set(runs[1].columns)))
    if not later:
        return runs
    getLogger(__name__).warning("only one result has %s, so these columns are not compared", ", ".join(later))

    def shared(names: str) -> str:
        return " ".join(name for name in names.split() if name not in later)

    return [
        frame.drop(columns=later, errors="ignore").assign(
            vacuous=frame["vacuous"].map(shared, na_action="ignore")
        )
        for frame in runs
    ]


def _compare_questions(folders: Sequence[Path]) -> "pd.DataFrame":
    """Return the differences between two questions, and between their sweeps."""
    import pandas as pd

    for folder, other in (folders, folders[::-1]):
        if not is_question(folder):
            Result.open(folder)  # it says so if the folder has no results at all
            raise InputError(
                f"{folder} has one sweep, and {other} has the many sweeps of a question; compare two questions, or "
                f"give one sweep, such as {other / next(iter(sweeps_in(other)), 'rounds/000')}"
            )
        check_question(folder)
    results = [{name: Result.open(folder / name) for name in sweeps_in(folder)} for folder in folders]
    firsts = [next(iter(sweeps.values())) for sweeps in results]
    _check_model(firsts)
    one, other = (
        _portable(first, read_search_file(folder / QUESTION))
        for folder, first in zip(folders, firsts, strict=True)
    )
    rows: list[dict[str, Any]] = [
        {
            "column": QUESTION,
            "runs": 0,
            "differing": 0,
            "a": f"{name}={one.get(name)}",
            "b": f"{name}={other.get(name)}",
        }
        for name in {**one, **other}
        if common(one.get(name), other.get(name)) != common(other.get(name), one.get(name))
    ]
    tables = []
    for names in _same_rounds(*results):
        pair = [
            sweeps[name]
            for sweeps, name in zip(results, names, strict=True)
            if name and len(sweeps[name].runs)
        ]
        if len(pair) == 2:
            tables.append(_compare_results(*pair).assign(**{SUBFOLDER: " | ".join(dict.fromkeys(names))}))
        elif pair:
            side = 0 if pair[0] is results[0].get(names[0]) else 1
            runs = pair[0].runs["run"]
            counts = {"runs": len(runs), "differing": len(runs), ("run_a", "run_b")[side]: runs.min()}
            rows.append({SUBFOLDER: names[side], "column": "run", **counts})
    if not tables and not rows:
        raise InputError(
            f"{folders[0]} has no finished runs; compute them with the call that made this folder"
        )
    # columns without values would change the types of the others
    filled = [part.dropna(axis=1, how="all") for part in (pd.DataFrame(rows), *tables) if len(part)]
    table = pd.concat(filled, ignore_index=True) if filled else pd.DataFrame()
    counted = [count for count in _COUNTS if count in table]
    factors = [name for name in table if name not in (SUBFOLDER, *_COLUMNS, *counted)]
    table = table.reindex(columns=[SUBFOLDER, *factors, *_COLUMNS, *counted])
    table[counted] = table[counted].fillna(0).astype(int)
    return table.astype({"run_a": "Int64", "run_b": "Int64"})


def _same_rounds(one: Collection[str], other: Collection[str]) -> list[tuple[str, str]]:
    """Return the pairs of sweeps that have the same place in two questions. A missing sweep has an empty name.

    The names of a fit's waves end with a checksum. It can differ between equal waves, because it includes paths.
    """
    pairs = [(name, name) for name in one if name in other]
    left = [name for name in other if name not in one]
    for name in one:
        if name in other:
            continue
        stage = name.partition("-")[0]
        partner = next((candidate for candidate in left if candidate.partition("-")[0] == stage), "")
        left = [candidate for candidate in left if candidate != partner]
        pairs.append((name, partner))
    return sorted([*pairs, *(("", name) for name in left)], key=lambda pair: pair[0] or pair[1])


def _portable(result: Result, settings: Any) -> Any:
    """Return recorded settings in which files are equal if their contents are, whatever their paths and line ends."""
    files = get_stored_files(result.folder, result.manifest)
    names = {path: Path(unify_path(path)).name for path in files.checksums}
    return renamed(without_paths(files.with_unix_checksums(settings)), names)


def _check(results: Sequence[Result]) -> None:
    _check_model(results)
    for result in results:
        if result.runs.empty:
            raise InputError(
                f"{result.folder} has no finished runs; "
                f"compute them with {format_shell_command('accord', 'resume', result.folder)}"
            )


def _check_model(results: Sequence[Result]) -> None:
    one, other = (result.manifest["identity"]["model"] for result in results)
    if one != other:
        raise InputError(
            f"{results[0].folder} has runs of the model {one}, and {results[1].folder} has runs of {other}; compare "
            "results of the same model"
        )
