"""Comparing: the runs, columns and means that differ between two results of the same model.

Runs are matched by their settings, replicate and seed, not by their numbers. Two sweeps can therefore have different
levels, or the same levels in another order.
"""

from collections.abc import Collection, Hashable, Mapping, Sequence
from itertools import product
from logging import getLogger
from pathlib import Path
from typing import TYPE_CHECKING, Any

import numpy as np
from numpy.typing import NDArray

from ...agents.errors import InputError
from ...agents.parameters import Parameters
from ...agents.shell import command
from ...models.mesa_model.values import is_same
from ...models.records import free_names
from ..designs.factors import part_of
from ..designs.levels import label
from ..executors.packet import RunStatus
from ..folders.manifest import common, files_of, with_former_defaults
from ..folders.questions import QUESTION, is_question, read_search_file, sweeps_in
from ..frames.outcomes import gaps_of, has_lists, has_status, outcome_values, with_failed_negotiations
from ..maintenance.verifying import check_question
from ..result import Result
from ..user_code.loading import known_model
from ..user_code.stored_files import renamed

if TYPE_CHECKING:
    import pandas as pd

__all__ = ["SUBFOLDER", "compare"]

Places = NDArray[np.integer[Any]]

SUBFOLDER = "subfolder"
"""The first column in the comparison of two questions. It names the sweep of each row."""

_NOT_COMPARED = ("run", "model", "results_folder", "control", "replicate", "seed", "seconds", "traceback")
"""Columns that identify a run, or that can differ between equal runs."""
_COLUMNS = (
    *("column", "runs", "differing", "run_a", "run_b", "a", "b", "largest"),
    *("mean_a", "mean_b", "difference", "low", "high"),
)
_COUNTS = tuple(f"{gap}_{side}" for gap in ("untested", "inconclusive", "unfinished") for side in "ab")
_ROUNDING = 1e-12  # smaller relative differences between replicates are rounding errors


def compare(first: Result | Path | str, second: Result | Path | str) -> "pd.DataFrame":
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
          is Student's t interval for paired values. There is no interval if there is only one replicate, or if all
          replicates have the same difference.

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
    import pandas as pd

    folders = [each.folder if isinstance(each, Result) else Path(each) for each in (first, second)]
    if any(map(is_question, folders)):
        return _compare_questions(folders)
    results = [each if isinstance(each, Result) else Result.open(each) for each in (first, second)]
    _check(results)
    runs = _shared_runs(results)
    known = {field: [_levels(each, field) for each in results] for field in _settings(results)}
    numbers = {field: _numbers(*each) for field, each in known.items()}
    # parameters with one level in each result, if these levels differ, and the seed
    apart = {
        field: [label(levels[0]) for levels, _ in known[field]]
        for field, (one, other) in numbers.items()
        if len({*one}) == len({*other}) == 1 and one[0] != other[0]
    }
    seeds = [each.manifest["plan"]["seed"] for each in results]
    constants = {**apart, **({"seed": seeds} if seeds[0] != seeds[1] else {})}

    # equal settings have the same number in both frames
    keys = pd.DataFrame(
        {field: np.concatenate(each) for field, each in numbers.items() if field not in apart}
    )
    joint = (
        keys.groupby([*keys]).ngroup().to_numpy() if len(keys.columns) else np.zeros(sum(map(len, runs)), int)
    )
    points = [joint[: len(runs[0])], joint[len(runs[0]) :]]
    pairs = _pairs(runs, points)
    point = points[0][pairs[0]]

    tables = [_missing(runs, points, pairs)]
    for name, values in constants.items():
        columns = [pd.Series([each] * len(frame)) for each, frame in zip(values, runs, strict=True)]
        tables.append(_exact(name, columns, runs, pairs, point))
    factors = dict.fromkeys(each for result in results for each in result.factors)
    for name in dict.fromkeys([*runs[0], *runs[1]]):
        if name in _NOT_COMPARED or name in factors:
            continue
        columns = [frame.get(name, pd.Series([None] * len(frame))) for frame in runs]
        if "seed" in constants:
            found = _means(runs, name, points, [np.arange(len(each)) for each in runs])
            differs = found["difference"].abs() > 0
            for one, other in zip(_COUNTS[::2], _COUNTS[1::2], strict=True):
                if one in found and other in found:  # equal means can be those of different numbers of runs
                    differs |= (found[one] - found[other]).abs() > 0
            tables.append(found[differs].assign(column=name, runs=0, differing=0))
            continue
        found = _exact(name, columns, runs, pairs, point)
        if len(found):
            found = found.join(_means(runs, name, points, pairs, paired=True))
        tables.append(found)

    shown = [each for each in factors if each.partition(".")[0] not in apart]
    levels = pd.concat([_with_defaults(each, shown) for each in results]).groupby(joint).first()
    table = pd.concat([each for each in tables if len(each)] or tables[:1])
    counts = [each for each in _COUNTS if each in table and table[each].any()]
    table = table.reindex(columns=[*_COLUMNS, *counts])
    table[counts] = table[counts].fillna(0).astype(int)
    levels = levels.rename(columns=free_names(shown, {*_COLUMNS, *_COUNTS, SUBFOLDER}, "_level"))
    return levels.join(table, how="inner").reset_index(drop=True)


def _shared_runs(results: Sequence[Result]) -> list["pd.DataFrame"]:
    """Return the runs without the outcomes and properties that only one version of accord has."""
    runs, kind = [each.runs for each in results], known_model(results[0].model)
    if kind is None:
        return runs
    own = {*kind.outcomes, *(each.name + end for each in kind.properties for end in ("", "_step"))}
    later = sorted(own & (set(runs[0].columns) ^ set(runs[1].columns)))
    if not later:
        return runs
    getLogger(__name__).warning("only one result has %s, so these columns are not compared", ", ".join(later))

    def shared(names: str) -> str:
        return " ".join(each for each in names.split() if each not in later)

    return [
        each.drop(columns=later, errors="ignore").assign(
            vacuous=each["vacuous"].map(shared, na_action="ignore")
        )
        for each in runs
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
    firsts = [next(iter(each.values())) for each in results]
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
            each[name] for each, name in zip(results, names, strict=True) if name and len(each[name].runs)
        ]
        if len(pair) == 2:
            tables.append(compare(*pair).assign(**{SUBFOLDER: " | ".join(dict.fromkeys(names))}))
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
    filled = [each.dropna(axis=1, how="all") for each in (pd.DataFrame(rows), *tables) if len(each)]
    table = pd.concat(filled, ignore_index=True) if filled else pd.DataFrame()
    counted = [each for each in _COUNTS if each in table]
    factors = [each for each in table if each not in (SUBFOLDER, *_COLUMNS, *counted)]
    table = table.reindex(columns=[SUBFOLDER, *factors, *_COLUMNS, *counted])
    table[counted] = table[counted].fillna(0).astype(int)
    return table.astype({"run_a": "Int64", "run_b": "Int64"})


def _same_rounds(one: Collection[str], other: Collection[str]) -> list[tuple[str, str]]:
    """Return the pairs of sweeps that have the same place in two questions. A missing sweep has an empty name.

    The names of a fit's waves end with a checksum. It can differ between equal waves, because it includes paths.
    """
    pairs = [(name, name) for name in one if name in other]
    left = [name for name in other if name not in one]
    for name in (each for each in one if each not in other):
        stage = name.partition("-")[0]
        partner = next((each for each in left if each.partition("-")[0] == stage), "")
        left = [each for each in left if each != partner]
        pairs.append((name, partner))
    return sorted([*pairs, *(("", name) for name in left)], key=lambda pair: pair[0] or pair[1])


def _portable(result: Result, settings: Any) -> Any:
    """Return recorded settings in which files are equal if their contents are, whatever their paths and line ends."""
    files = files_of(result.folder, result.manifest)
    names = {path: Path(path).name for path in files.checksums}
    return renamed(_content(files.with_unix_checksums(settings)), names)


def _check(results: Sequence[Result]) -> None:
    _check_model(results)
    for each in results:
        if each.runs.empty:
            raise InputError(
                f"{each.folder} has no finished runs; compute them with {command('accord', 'resume', each.folder)}"
            )


def _check_model(results: Sequence[Result]) -> None:
    one, other = (each.manifest["identity"]["model"] for each in results)
    if one != other:
        raise InputError(
            f"{results[0].folder} has runs of the model {one}, and {results[1].folder} has runs of {other}; compare "
            "results of the same model"
        )


def _settings(results: Sequence[Result]) -> list[str]:
    """Return the parameters that are factors, or whose recorded defaults differ."""
    fields = [_recorded_fields(each) for each in results]
    changed = [
        name
        for name in fields[0]
        if name in fields[1] and fields[0][name].get("default") != fields[1][name].get("default")
    ]
    return list(
        dict.fromkeys([*(each.partition(".")[0] for result in results for each in result.factors), *changed])
    )


def _recorded_fields(result: Result) -> Mapping[str, Any]:
    """Return the JSON schema of each parameter. Some scenarios of users have none."""
    fields: Mapping[str, Any] = result.manifest["plan"].get("scenario", {}).get("properties", {})
    return fields


def _levels(result: Result, field: str) -> tuple[list[Any], Places]:
    """Return the distinct levels of a parameter, and the place of each run's level in this list."""
    names = [each for each in result.factors if each.partition(".")[0] == field]
    factors = {name: result.manifest["identity"]["factors"][name] for name in names}
    recorded = files_of(result.folder, result.manifest).with_unix_checksums(factors)
    if not names:
        return [_default(result, field)], np.zeros(len(result.runs), dtype=np.intp)
    # `result.design` has each level once, but paired levels are recorded with their repetitions
    places = result._layout.design.places(result.runs["run"].to_numpy() // result.replicates)
    combinations, place = np.unique([places[each] for each in names], axis=1, return_inverse=True)
    levels: dict[Hashable, tuple[int, Any]] = {}
    numbers = []
    for combination in combinations.T:
        given = {name: recorded[name][each] for name, each in zip(names, combination, strict=True)}
        level = given.pop(field) if field in given else _default(result, field)
        if given:  # "network.n" is a part of the network
            level = dict(level) if isinstance(level, Mapping) else {"name": level}
            level |= {name.partition(".")[2]: each for name, each in given.items()}
        numbers.append(levels.setdefault(_key(level), (len(levels), level))[0])
    return [level for _, level in levels.values()], np.array(numbers, dtype=np.intp)[place.ravel()]


def _default(result: Result, field: str) -> Any:
    """Return the recorded default of a parameter in the form that an identity has."""
    default = _recorded_fields(result).get(field, {}).get("default")
    kind = known_model(result.model)
    if kind is not None and field in kind.Scenario.model_fields:
        default = part_of(kind.Scenario.model_fields[field], default)
    return default.canonical() if isinstance(default, Parameters) else default


def _with_defaults(result: Result, factors: Sequence[str]) -> "pd.DataFrame":
    """Return the levels of the runs. Parameters that are not factors of this result have their defaults."""
    runs = result.runs
    missing = [each for each in factors if each not in runs]
    defaults = {each: None if "." in each else label(_default(result, each)) for each in missing}
    return runs.assign(**defaults)[[*factors]]


def _numbers(one: tuple[list[Any], Places], other: tuple[list[Any], Places]) -> tuple[Places, Places]:
    """Return a number for each run's level in two results. Equal levels have equal numbers."""
    known, levels = ([_content(each) for each in given] for given, _ in (one, other))
    numbers = list(range(len(known), len(known) + len(levels)))
    # `common` omits the same parameters in all levels of one form, so a dict can find the equal ones
    for ours, theirs in product(_by_form(known), _by_form(levels)):
        first = {_key(common(known[place], levels[theirs[0]])): place for place in reversed(ours)}
        for place in theirs:
            same = first.get(_key(common(levels[place], known[ours[0]])), numbers[place])
            numbers[place] = min(numbers[place], same)
    exact = {_key(level): place for place, level in reversed([*enumerate(known)])}
    for place, level in enumerate(levels):  # `common` also matches a derived value with its former default
        if _key(level) in exact and with_former_defaults(known[numbers[place]]) == with_former_defaults(
            level
        ):
            numbers[place] = exact[_key(level)]
    return one[1], np.array(numbers)[other[1]]


def _by_form(levels: Sequence[Any]) -> list[list[int]]:
    """Return the places of levels, in groups that have the same parameters and lists of the same lengths."""
    groups: dict[Hashable, list[int]] = {}
    for place, level in enumerate(levels):
        groups.setdefault(_key(level, values=False), []).append(place)
    return list(groups.values())


def _key(level: Any, *, values: bool = True) -> Hashable:
    """Return a level as a key of a dict. Without `values`, the key has only the form of the level."""
    if isinstance(level, Mapping):
        return frozenset((name, _key(each, values=values)) for name, each in level.items())
    if isinstance(level, list):
        return tuple(_key(each, values=values) for each in level)
    return level if values else None


def _content(level: Any) -> Any:
    """Return a level without the paths of files whose checksum it has."""
    if isinstance(level, Mapping):
        paths = ("path", "profiles", "prompts") if level.get("sha256") else ()
        return {name: _content(each) for name, each in level.items() if name not in paths}
    return [_content(each) for each in level] if isinstance(level, list) else level


def _pairs(runs: Sequence["pd.DataFrame"], points: Sequence[Places]) -> list[Places]:
    """Return the places of the runs that match, for each frame."""
    import pandas as pd

    keys = []
    for frame, point in zip(runs, points, strict=True):
        key = pd.DataFrame({"point": point, "replicate": frame["replicate"].to_numpy()})
        again = key.groupby(["point", "replicate"]).cumcount()  # a design can have the same point twice
        keys.append(key.assign(again=again, place=np.arange(len(key))))
    matching = keys[0].merge(keys[1], on=["point", "replicate", "again"])
    return [matching["place_x"].to_numpy(), matching["place_y"].to_numpy()]


def _missing(
    runs: Sequence["pd.DataFrame"], points: Sequence[Places], pairs: Sequence[Places]
) -> "pd.DataFrame":
    """Return a row for each setting at which one result lacks runs that the other one has."""
    import pandas as pd

    alone = []
    for name, frame, point, place in zip(("run_a", "run_b"), runs, points, pairs, strict=True):
        left = np.delete(np.arange(len(frame)), place)
        alone.append(pd.DataFrame({"point": point[left], name: frame["run"].to_numpy()[left]}, dtype="Int64"))
    groups = pd.concat(alone).groupby("point")
    table = groups[["run_a", "run_b"]].first().assign(column="run", differing=groups.size())
    matched = pd.Series(points[0][pairs[0]]).value_counts()
    table["runs"] = table["differing"] + matched.reindex(table.index, fill_value=0)
    return table


def _exact(
    name: str,
    columns: Sequence["pd.Series[Any]"],
    runs: Sequence["pd.DataFrame"],
    pairs: Sequence[Places],
    point: Places,
) -> "pd.DataFrame":
    """Return a row for each setting at which values of matching runs differ. `point` is the setting of each pair."""
    import pandas as pd

    one, other = (each.iloc[place].reset_index(drop=True) for each, place in zip(columns, pairs, strict=True))
    numeric = [pd.api.types.is_numeric_dtype(each) for each in (one, other)]
    if numeric[0] != numeric[1]:
        one, other = one.astype(object), other.astype(object)
    if has_lists(one) or has_lists(other):
        equal = pd.Series([*map(is_same, one, other)], dtype=bool)
    else:
        equal = (one == other).fillna(False).astype(bool) | (one.isna() & other.isna())
    if equal.all():
        return pd.DataFrame()
    gaps = (other.astype(float) - one.astype(float)).abs() if all(numeric) else pd.Series(np.nan, one.index)
    where = np.flatnonzero(~equal)
    # the first run of each setting is then the one with the largest difference
    where = where[np.lexsort((-gaps.fillna(0).to_numpy()[where], point[where]))]
    points, place, counts = np.unique(point[where], return_index=True, return_counts=True)
    chosen = where[place]
    compared = np.bincount(point, minlength=1 + max(points, default=0))[points]
    table = pd.DataFrame({"column": name, "runs": compared, "differing": counts}, index=points)
    for run, frame, pair in zip(("run_a", "run_b"), runs, pairs, strict=True):
        table[run] = pd.array(frame["run"].to_numpy()[pair][chosen], "Int64")
    table["a"], table["b"] = (each.iloc[chosen].astype(object).to_numpy() for each in (one, other))
    return table.assign(largest=gaps.iloc[chosen].to_numpy())


def _quantity(runs: "pd.DataFrame", name: str) -> NDArray[np.float64]:
    """Return a column as numbers. For verdicts and the status, they are 1 for success and 0 for failure."""
    try:
        column = (
            has_status(runs[name], RunStatus.OK)
            if name == "status"
            else outcome_values(with_failed_negotiations(runs), name)
        )
    except InputError:  # the column has texts, or only the other result has it
        return np.full(len(runs), np.nan)
    return column.to_numpy(dtype=float, na_value=np.nan)


def _means(
    runs: Sequence["pd.DataFrame"],
    name: str,
    points: Sequence[Places],
    places: Sequence[Places],
    *,
    paired: bool = False,
) -> "pd.DataFrame":
    """Return the means of a column at each setting, their difference and its confidence interval.

    `places` selects the runs of each frame. Missing values are ignored. Runs without a clear result are counted.
    """
    import pandas as pd
    from scipy.stats import t

    values = [_quantity(frame, name)[place] for frame, place in zip(runs, places, strict=True)]
    points = [point[place] for point, place in zip(points, places, strict=True)]
    if paired:
        frame = pd.DataFrame({"mean_a": values[0], "mean_b": values[1], "difference": values[1] - values[0]})
        known = frame.notna().all(axis=1)
        groups = frame[known].groupby(points[0][known])
        table, error, freedom = groups.mean(), groups["difference"].sem(), groups.size() - 1
    else:
        one, other = (
            pd.Series(each).groupby(point).agg(["mean", "sem", "count"])
            for each, point in zip(values, points, strict=True)
        )
        difference = other["mean"] - one["mean"]
        table = pd.DataFrame({"mean_a": one["mean"], "mean_b": other["mean"], "difference": difference})
        squares = one["sem"] ** 2, other["sem"] ** 2
        error = (squares[0] + squares[1]) ** 0.5
        # the formula of Welch and Satterthwaite
        freedom = error**4 / (squares[0] ** 2 / (one["count"] - 1) + squares[1] ** 2 / (other["count"] - 1))
    error = error.where(error > _ROUNDING * table["difference"].abs())
    ends = np.asarray(t.interval(0.95, freedom, table["difference"], error))
    is_share = not any(pd.api.types.is_numeric_dtype(each[name]) for each in runs if name in each)
    table["low"], table["high"] = np.clip(ends, -1, 1) if is_share else ends
    counts = {
        f"{gap}_{side}": pd.Series(marks.to_numpy()[place]).groupby(point).sum()
        for side, frame, point, place in zip("ab", runs, points, places, strict=True)
        for gap, marks in gaps_of(frame, name).items()
    }
    return table.join(pd.DataFrame(counts), how="outer") if counts else table
