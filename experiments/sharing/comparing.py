"""Comparing: the runs, columns and means that differ between two results of the same model.

Runs are matched by their settings, replicate and seed, not by their numbers. Two sweeps can therefore have different
levels, or the same levels in another order.
"""

from collections.abc import Collection, Mapping, Sequence
from logging import getLogger
from pathlib import Path
from typing import Any

import numpy as np
lazy import pandas as pd

from ...core.columns import choose_unused_column_names
from ...core.errors import InputError
from ...core.generator_states import STATE_COLUMNS
from ...models.society.class_gains import CLASSES_COLUMN, list_class_gains
from ..designs.level_forms import level_to_label
from ..folders.identities import common, get_seed_argument
from ..folders.questions import QUESTION, is_question, read_search_file, sweeps_in
from ..frames.gain_changes import list_changes
from ..frames.honest_means import list_honest_means
from ..frames.interval_choice import record_padding, use_interval, watch_padding
from ..frames.populations import describe_coverage
from ..maintenance.verifying import check_question
from ..result import Result
from ..storage.manifest import get_stored_files
from ..storage.revisions import format_resume_advice
from ..user_code.file_paths import renamed
from ..user_code.loading import find_known_model
from ..user_code.separators import unify_path
from .differences import exact_differences, mean_differences, missing_runs
from .run_pairs import (
    Places,
    compared_settings,
    distinct_levels,
    level_numbers,
    matching_places,
    with_defaults,
    without_paths,
)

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
"""The columns that every comparison has after its factors. `compare` describes them."""

_COUNTS = ("untested_a", "untested_b", "inconclusive_a", "inconclusive_b", "unfinished_a", "unfinished_b")
"""The optional columns that count the runs without a clear result, in the first (a) and the second (b) result."""


def compare(
    first: Result | Path | str, second: Result | Path | str, *, interval: str = "auto"
) -> pd.DataFrame:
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
    notes: set[str] = set()
    with use_interval(interval), watch_padding() as padding:
        table = _compare_results(first, second, notes)
    for note in sorted(notes):
        getLogger(__name__).warning(note)
    if padding.note:
        getLogger(__name__).warning(padding.note)
    return table


# Below, `results`, `runs`, `points` and `pairs` each have two entries: one for result a, and one for result b.
# A point is a combination of levels. `points` has the number of each run's point, and equal points have the same
# number in both results. `pairs` has row numbers: row `pairs[0][i]` of a matches row `pairs[1][i]` of b.


def _compare_results(
    first: Result | Path | str, second: Result | Path | str, notes: set[str]
) -> pd.DataFrame:
    """Return the table that `compare` describes, and add the sentences on whom its means cover to `notes`."""
    folders = [source.folder if isinstance(source, Result) else Path(source) for source in (first, second)]
    if any(map(is_question, folders)):  # a question is an attack, a fit or a threshold, and has many sweeps
        return _compare_questions(folders, notes)

    results = [source if isinstance(source, Result) else Result.open(source) for source in (first, second)]
    _check_model(results)
    _check_finished_runs(results)
    runs = _select_comparable_columns(results)

    numbers_by_parameter, swapped_levels = _number_levels(results)
    point_of_run = _number_points(runs, numbers_by_parameter)
    points = [point_of_run[: len(runs[0])], point_of_run[len(runs[0]) :]]

    differing_constants = dict(swapped_levels)
    seed_a, seed_b = (_read_seed(result) for result in results)
    if seed_a != seed_b:
        differing_constants["seed"] = [seed_a, seed_b]
    factors = dict.fromkeys(factor for result in results for factor in result.factors)
    differences = _tabulate_differences(runs, points, differing_constants, factors)
    for result in results:
        notes.update(describe_coverage(result, set(differences["column"])))

    # Put the levels of each point before its differences. The factor "network.n" belongs to the parameter "network".
    shown_factors = [factor for factor in factors if factor.partition(".")[0] not in swapped_levels]
    levels_by_run = pd.concat([with_defaults(result, shown_factors) for result in results])
    levels_by_point = levels_by_run.groupby(point_of_run).first()
    column_names = choose_unused_column_names(shown_factors, {*_COLUMNS, *_COUNTS, SUBFOLDER}, "_level")
    return levels_by_point.rename(columns=column_names).join(differences, how="inner").reset_index(drop=True)


def _read_seed(result: Result) -> Any:
    """Return the seed of a sweep as one cell of a table. A list of seeds becomes a text."""
    seed = get_seed_argument(result.manifest["plan"])
    return str(seed) if isinstance(seed, list) else seed


def _number_levels(
    results: Sequence[Result],
) -> tuple[dict[str, tuple[Places, Places]], dict[str, list[Any]]]:
    """Return the parameters by which runs match, and the parameters whose level was swapped.

    A level was swapped if each result has a single level of the parameter, and these two differ. The second dict has
    their two labels. For each other parameter, the first dict has the number of each run's level in a and in b.
    """
    # the user's classes that a sweep names as "mine.py:Class"
    class_names = {name for result in results for name in result.manifest.get("parts", {})}
    numbers_by_parameter: dict[str, tuple[Places, Places]] = {}
    swapped_levels: dict[str, list[Any]] = {}
    for parameter in compared_settings(results):
        distinct = [distinct_levels(result, parameter, class_names) for result in results]
        numbers_a, numbers_b = level_numbers(*distinct)
        have_single_levels = len(set(numbers_a)) == len(set(numbers_b)) == 1
        if have_single_levels and numbers_a[0] != numbers_b[0]:
            swapped_levels[parameter] = [level_to_label(levels[0]) for levels, _ in distinct]
        else:
            numbers_by_parameter[parameter] = numbers_a, numbers_b
    return numbers_by_parameter, swapped_levels


def _number_points(
    runs: Sequence[pd.DataFrame], numbers_by_parameter: Mapping[str, tuple[Places, Places]]
) -> Places:
    """Return the number of each run's point, for the runs of a and then those of b."""
    if not numbers_by_parameter:  # all runs belong to the same point
        return np.zeros(len(runs[0]) + len(runs[1]), int)
    numbers = pd.DataFrame({name: np.concatenate(pair) for name, pair in numbers_by_parameter.items()})
    point_of_run: Places = numbers.groupby(list(numbers.columns)).ngroup().to_numpy()
    return point_of_run


def _tabulate_differences(
    runs: Sequence[pd.DataFrame],
    points: Sequence[Places],
    differing_constants: Mapping[str, Sequence[Any]],
    factors: Collection[str],
) -> pd.DataFrame:
    """Return a row for each point and each column that differs there. The index is the number of the point.

    `differing_constants` has the two values of each parameter whose level was swapped, and the seeds if they differ.
    """
    pairs = matching_places(runs, points)
    point_of_pair = points[0][pairs[0]]
    missing = missing_runs(runs, points, pairs)

    tables = [missing]
    for name, values in differing_constants.items():
        columns = [pd.Series([value] * len(frame)) for value, frame in zip(values, runs, strict=True)]
        tables.append(exact_differences(name, columns, runs, pairs, point_of_pair))
    for name in dict.fromkeys([*runs[0].columns, *runs[1].columns]):
        if name in _NOT_COMPARED or name in factors:
            continue
        if "seed" in differing_constants:
            tables.append(_compare_unpaired_means(runs, name, points))
            continue
        columns = [frame.get(name, pd.Series([None] * len(frame))) for frame in runs]
        differences = exact_differences(name, columns, runs, pairs, point_of_pair)
        if len(differences):
            differences = differences.join(mean_differences(runs, name, points, pairs, paired=True))
        tables.append(differences)

    nonempty_tables = [table for table in tables if len(table)]
    combined = pd.concat(nonempty_tables or [missing])  # `concat` needs at least one table
    if "is_padded" in combined and combined["is_padded"].any():
        record_padding()  # `compare` then logs a note about the padded intervals
    nonzero_counts = [count for count in _COUNTS if count in combined and combined[count].any()]
    combined = combined.reindex(columns=[*_COLUMNS, *nonzero_counts])
    combined[nonzero_counts] = combined[nonzero_counts].fillna(0).astype(int)
    return combined


def _compare_unpaired_means(
    runs: Sequence[pd.DataFrame], name: str, points: Sequence[Places]
) -> pd.DataFrame:
    """Return a row for each point at which the means of a column differ, for results with different seeds."""
    all_rows = [np.arange(len(frame)) for frame in runs]
    means = mean_differences(runs, name, points, all_rows)
    differs = means["difference"].abs() > 0
    # A point with equal means still differs if the numbers of runs without a clear result do.
    for count_a, count_b in zip(_COUNTS[::2], _COUNTS[1::2], strict=True):
        if count_a in means and count_b in means:
            differs |= (means[count_a] - means[count_b]).abs() > 0
    return means[differs].assign(column=name, runs=0, differing=0)


def _select_comparable_columns(results: Sequence[Result]) -> list[pd.DataFrame]:
    """Return the runs without derived columns, and without the model's columns that only one result has."""
    # derived columns would only repeat the differences of the stored ones
    runs = []
    for result in results:
        stored_columns = result.columns["runs"].keys() - list_changes(result.runs)
        runs.append(result.runs.loc[:, result.runs.columns.isin([*stored_columns])])

    # A later version of accord can have added columns to the model.
    model_columns = _collect_model_columns(results[0].model, runs)
    unshared_columns = set(runs[0].columns) ^ set(runs[1].columns)
    dropped = sorted(model_columns & unshared_columns)
    if not dropped:
        return runs
    getLogger(__name__).warning(
        "only one result has %s, so these columns are not compared", ", ".join(dropped)
    )

    # The column `vacuous` names the properties that a run did not test, with blanks between them.
    def remove_dropped_properties(names: str) -> str:
        return " ".join(name for name in names.split() if name not in dropped)

    comparable_runs = []
    for frame in runs:
        vacuous = frame["vacuous"].map(remove_dropped_properties, na_action="ignore")
        comparable_runs.append(frame.drop(columns=dropped, errors="ignore").assign(vacuous=vacuous))
    return comparable_runs


def _collect_model_columns(model: str, runs: Sequence[pd.DataFrame]) -> set[str]:
    """Return the names of the columns with a model's outcomes and properties."""
    columns: set[str] = set()
    model_class = find_known_model(model)
    if model_class is not None:
        columns.update(model_class.outcomes)
        for judged in model_class.properties:
            columns |= {judged.name, *judged.step_columns}
    for frame in runs:
        columns.update(list_honest_means(frame))
        if class_gains := list_class_gains(frame):
            columns |= {CLASSES_COLUMN, *class_gains}
    is_negotiation = "outcome_count" in columns
    if is_negotiation:  # it has a column for each numeric issue
        columns |= {name for frame in runs for name in frame.columns if name.startswith("issue_")}
    return columns


def _compare_questions(folders: Sequence[Path], notes: set[str]) -> pd.DataFrame:
    """Return the differences between two questions, and between their sweeps."""
    _check_question_folders(folders)
    sweeps_a, sweeps_b = (
        {name: Result.open(folder / name) for name in sweeps_in(folder)} for folder in folders
    )
    first_sweeps = [next(iter(sweeps.values())) for sweeps in (sweeps_a, sweeps_b)]
    _check_model(first_sweeps)
    question_a, question_b = (
        _read_portable_question(folder, sweep) for folder, sweep in zip(folders, first_sweeps, strict=True)
    )
    rows = _list_differing_entries(question_a, question_b)

    tables = []
    for name_a, name_b in _pair_sweep_names(sweeps_a, sweeps_b):
        a_has_runs = name_a in sweeps_a and len(sweeps_a[name_a].runs) > 0
        b_has_runs = name_b in sweeps_b and len(sweeps_b[name_b].runs) > 0
        if a_has_runs and b_has_runs:
            subfolder = name_a if name_a == name_b else f"{name_a} | {name_b}"
            table = _compare_results(sweeps_a[name_a], sweeps_b[name_b], notes)
            tables.append(table.assign(**{SUBFOLDER: subfolder}))
        elif a_has_runs:
            rows.append(_describe_unmatched_sweep(name_a, sweeps_a[name_a], "run_a"))
        elif b_has_runs:
            rows.append(_describe_unmatched_sweep(name_b, sweeps_b[name_b], "run_b"))
    if not tables and not rows:
        raise InputError(
            f"{folders[0]} has no finished runs", "compute them with the call that made this folder"
        )
    return _combine_question_tables(rows, tables)


def _check_question_folders(folders: Sequence[Path]) -> None:
    """Raise InputError unless both folders have intact questions."""
    folder_a, folder_b = folders
    for folder, other in ((folder_a, folder_b), (folder_b, folder_a)):
        if not is_question(folder):
            Result.open(folder)  # raises a more fitting error if the folder has no results at all
            raise InputError(
                f"{folder} has one sweep, and {other} has the many sweeps of a question",
                f"compare two questions, or "
                f"give one sweep, such as {other / next(iter(sweeps_in(other)), 'rounds/000')}",
            )
        check_question(folder)


def _read_portable_question(folder: Path, sweep: Result) -> Any:
    """Return the settings of a question, in which input files are equal whatever their folders and line ends.

    `sweep` is one of the question's sweeps. It has the copies of these files.
    """
    settings = read_search_file(folder / QUESTION)
    files = get_stored_files(sweep.folder, sweep.manifest)
    name_by_path = {path: Path(unify_path(path)).name for path in files.checksums}
    return renamed(without_paths(files.with_unix_checksums(settings)), name_by_path)


def _list_differing_entries(
    question_a: Mapping[str, Any], question_b: Mapping[str, Any]
) -> list[dict[str, Any]]:
    """Return a row for each entry in which the settings of two questions differ."""
    rows = []
    for name in {**question_a, **question_b}:
        a, b = question_a.get(name), question_b.get(name)
        # `common(a, b)` is a without the parameters that b lacks, if they have their defaults
        if common(a, b) != common(b, a):
            rows.append(
                {"column": QUESTION, "runs": 0, "differing": 0, "a": f"{name}={a}", "b": f"{name}={b}"}
            )
    return rows


def _pair_sweep_names(names_a: Collection[str], names_b: Collection[str]) -> list[tuple[str, str]]:
    """Return the names of the corresponding sweeps of two questions, in pairs. A missing sweep has an empty name.

    The sweeps of a fit have names that end with "-" and a checksum. The checksum can differ between equal sweeps,
    because it includes paths. Names without an equal partner are therefore paired by their text before the "-".
    """
    pairs = [(name, name) for name in names_a if name in names_b]
    unpaired_a = [name for name in names_a if name not in names_b]
    unpaired_b = [name for name in names_b if name not in names_a]
    for name_a in unpaired_a:
        stage = name_a.partition("-")[0]
        partner = next((name_b for name_b in unpaired_b if name_b.partition("-")[0] == stage), "")
        if partner:
            unpaired_b.remove(partner)
        pairs.append((name_a, partner))
    pairs += [("", name_b) for name_b in unpaired_b]
    return sorted(pairs, key=lambda pair: pair[0] or pair[1])


def _describe_unmatched_sweep(name: str, sweep: Result, run_column: str) -> dict[str, Any]:
    """Return the row for a sweep whose runs only one question has. `run_column` is "run_a" or "run_b"."""
    runs = sweep.runs["run"]
    count = len(runs)
    return {SUBFOLDER: name, "column": "run", "runs": count, "differing": count, run_column: runs.min()}


def _combine_question_tables(rows: list[dict[str, Any]], tables: Sequence[pd.DataFrame]) -> pd.DataFrame:
    """Return single rows and the comparisons of sweeps as one table, with the columns in their usual order."""
    # columns without values would change the types of the others
    nonempty_tables = [
        table.dropna(axis=1, how="all") for table in (pd.DataFrame(rows), *tables) if len(table)
    ]
    combined = pd.concat(nonempty_tables, ignore_index=True) if nonempty_tables else pd.DataFrame()
    counts = [count for count in _COUNTS if count in combined]
    factors = [name for name in combined if name not in (SUBFOLDER, *_COLUMNS, *counts)]
    combined = combined.reindex(columns=[SUBFOLDER, *factors, *_COLUMNS, *counts])
    combined[counts] = combined[counts].fillna(0).astype(int)
    return combined.astype({"run_a": "Int64", "run_b": "Int64"})


def _check_finished_runs(results: Sequence[Result]) -> None:
    for result in results:
        if result.runs.empty:
            raise InputError(
                f"{result.folder} has no finished runs",
                f"compute them with {format_resume_advice(result.folder)}",
            )


def _check_model(results: Sequence[Result]) -> None:
    one, other = (result.manifest["identity"]["model"] for result in results)
    if one != other:
        raise InputError(
            f"{results[0].folder} has runs of the model {one}, and {results[1].folder} has runs of {other}",
            "compare results of the same model",
        )
