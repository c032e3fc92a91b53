"""Scenarios: the complete settings of runs.

A frame of runs has a column for each factor, and the column `model`, which names the model. `described` adds all other
parameters with their defaults. Objects, such as networks, are written as texts that accord can read. A row then
describes its run completely. `merged` only writes the values of columns such as "network.n" into these texts.
"""

import json
import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import lru_cache
from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray
from pydantic.fields import FieldInfo

from ...core.errors import InputError
from ...core.fields import entries
from ...core.parameters import Parameters, changed, name_of, spelled
from ...experiments.designs.factors import accepts, part_of
from ...experiments.designs.setting_warnings import SettingWarnings
from ...experiments.folders.manifest import files_in
from ...experiments.result import Result
from ...experiments.user_code.loading import known_model
from ...experiments.user_code.stored_files import NO_FILES, StoredFiles
from ...models.agreement import AgreementModel
from ...models.scenario import Scenario
from ...models.shares import SHARE, has_share
from .frames import finished, group_numbers, require
from .stored_levels import from_cells, levels_in

__all__ = [
    "UNKNOWN",
    "Row",
    "beside_runs",
    "complete",
    "described",
    "design_points",
    "finished_runs",
    "legible",
    "merged",
    "number_of_parties",
    "origin",
    "price_ranges",
    "recorded_model",
    "scenario_of",
    "setting_warnings",
    "settings",
    "some_scenarios",
    "spelled_out",
    "typical_runs",
    "values",
    "with_settings",
    "with_sizes",
    "without_traitors",
]

Row = Mapping[Any, Any]
"""A row of the frame of runs, as a mapping from columns to values."""

_ORIGIN = ("model", "run", "seed", "replicate", "results_folder")
_CHECKED = 1_000  # largest number of points that are searched for warnings and for price ranges
_PLAIN = {"str": str, "int64": int, "float64": float, "bool": bool}
_SIZE = re.compile(r"(?<=\()n=\d+(, )?|, n=\d+(?=[,)])")


def recorded_model(frame: pd.DataFrame) -> type[AgreementModel] | None:
    """Return the model class of the runs in a frame, from its column `model`.

    Returns
    -------
    type or None
        None if the frame has no column `model` or no rows. Also None for a user's own model that this process has not
        imported, because the analysis of results never imports user code.

    Raises
    ------
    InputError
        If the frame has runs of several models.
    """
    names = list(frame["model"].unique()) if "model" in frame.columns else []
    if len(names) > 1:
        raise InputError(
            f"the frame has runs of several models ({', '.join(map(str, names))}); select one model, "
            f"for example with runs[runs['model'] == {names[0]!r}]"
        )
    return known_model(str(names[0])) if len(names) else None


@contextmanager
def complete(frame: pd.DataFrame, asker: str) -> Iterator[None]:
    """Turn a KeyError for a missing column into an InputError that suggests a fix, if the frame's model is unknown."""
    try:
        yield
    except KeyError as error:
        if isinstance(error, InputError) or recorded_model(frame) is not None:
            raise
        name = frame["model"].iloc[0] if "model" in frame.columns else None
        way_out = (
            f"import {name} first, so that accord knows the defaults"
            if name
            else "keep the column `model`, which accord needs to add missing settings"
        )
        raise InputError(
            f"{asker} needs the column {error}, but the frame does not have it; {way_out}"
        ) from None


class _Unknown:
    """Placeholder for an object that accord does not know, such as a rule that was defined in a notebook."""


UNKNOWN = _Unknown()


def values(runs: pd.DataFrame, field: str) -> list[Any]:
    """Return the value of a scenario field for each run, converted from the text in the frame.

    If the frame has no column for the field, the value is the default. The value is `UNKNOWN` if accord does not know
    the object, or if the model is unknown or has no such field.
    """
    kind = recorded_model(runs)
    info = None if kind is None else kind.Scenario.model_fields.get(field)
    if info is None:
        return [UNKNOWN] * len(runs)
    given = (
        runs[field].tolist()
        if field in runs.columns
        else [info.get_default(call_default_factory=True)] * len(runs)
    )
    folders = runs["results_folder"].tolist() if "results_folder" in runs.columns else [None] * len(runs)
    cases = list(zip(given, folders, strict=True))
    found = {
        (text, folder): _value(info, field, {field: text, "results_folder": folder})
        for text, folder in dict.fromkeys(cases)
    }
    return [found[case] for case in cases]


def described(frame: pd.DataFrame) -> pd.DataFrame:
    """Return a frame of runs with a column for every field of the scenario.

    Fields that were not factors get their defaults. The values of a column such as "network.n" also become part of the
    texts in the column "network". If a row has an invalid scenario, its existing values do not change. If the model is
    unknown, the whole frame does not change.
    """
    kind = recorded_model(frame)
    if kind is None:
        return frame
    factors = settings(kind, frame.columns)
    points, rows = design_points(frame, factors)
    scenarios = [_scenario_or_none(kind, row) for row in rows]
    outcomes, complete = {}, {}
    for field, info in kind.Scenario.model_fields.items():
        is_counted = field == "traitors" and SHARE in factors and None not in scenarios
        if field in frame.columns and field not in factors and not is_counted:  # an outcome, such as `f`
            # failed runs lack it, so it is taken from another run with the same settings
            found = frame[field]
            outcomes[field] = found.where(found.notna(), found.groupby(points).transform("first"))
            continue
        complete[field] = [
            row.get(field, info.default)
            if scenario is None
            else _as_recorded(info, field, getattr(scenario, field), row)
            for row, scenario in zip(rows, scenarios, strict=True)
        ]

    def for_runs(names: list[str]) -> pd.DataFrame:
        levels = pd.DataFrame({each: complete[each] for each in names}, index=range(len(rows)))
        return levels.take(points).set_axis(frame.index)

    # pandas takes long for each single column, so unchanged ones stay, and one call adds all new ones
    new = [each for each in complete if each not in frame.columns]
    other = [each for each in complete if each not in new and not _has(frame, rows, each, complete[each])]
    there = {str(name): column for name, column in for_runs(other).items()} if other else {}
    known = frame.assign(**outcomes, **there)
    return pd.concat([known, for_runs(new)], axis=1) if new else known


def finished_runs(result: Result, needs: Iterable[str] = (), asker: str = "a figure") -> pd.DataFrame:
    """Return the finished runs with all their settings. Raise InputError if there are none, or a column is missing."""
    runs = described(finished(result.runs))
    require(runs, needs, asker)
    return runs


def _has(frame: pd.DataFrame, rows: list[dict[Any, Any]], field: str, levels: list[Any]) -> bool:
    """Return whether a column already has some levels at its design points, in the dtype that pandas gives them."""
    kind = _PLAIN.get(str(frame[field].dtype))
    return all(
        type(level) is kind and level == row.get(field) for row, level in zip(rows, levels, strict=True)
    )


def design_points(
    frame: pd.DataFrame, factors: Sequence[Any]
) -> tuple[NDArray[np.integer[Any]], list[dict[Any, Any]]]:
    """Return the number of each run's design point, and the levels of the factors at each point.

    All replicates of a point have the same scenario, which is therefore built only once. The column `results_folder`
    counts as a factor, because levels can name files.
    """
    if not factors:
        return np.zeros(len(frame), dtype=np.int64), [{}]
    columns = [*factors, *(each for each in ("results_folder",) if each in frame.columns)]
    points = group_numbers(frame, columns).to_numpy()
    first = np.unique(points, return_index=True)[1]
    cells = zip(*(map(_plain, frame[each].array[first].tolist()) for each in columns), strict=True)
    return points, [dict(zip(columns, row, strict=True)) for row in cells]


def _plain(cell: Any) -> Any:
    return None if cell is pd.NA else cell.item() if isinstance(cell, np.number | np.bool_) else cell


def setting_warnings(runs: pd.DataFrame) -> list[str]:
    """Return the sentences that warn of settings of the runs; empty if the model is unknown."""
    kind, warnings = recorded_model(runs), SettingWarnings()
    if kind is None:
        return []
    for scenario in some_scenarios(kind, runs):
        warnings.add(scenario)
    levels = {factor: runs[factor].unique() for factor in settings(kind, runs.columns)}
    return [*map(str, warnings.of_sweep(levels))]


def price_ranges(runs: pd.DataFrame) -> list[str]:
    """Return the distinct price ranges and tick sizes that the runs permit; empty if the model is unknown."""
    kind = recorded_model(runs)
    scenarios = () if kind is None else some_scenarios(kind, runs)
    return [*dict.fromkeys(clause for scenario in scenarios for clause in scenario.price_ranges())]


def some_scenarios(kind: type[AgreementModel], runs: pd.DataFrame) -> Iterator[Scenario]:
    """Yield the valid scenarios of the runs; of a large sweep, only a sample."""
    rows = design_points(runs, settings(kind, runs.columns))[1]
    for point in sorted(np.random.default_rng(0).permutation(len(rows))[:_CHECKED]):
        if (scenario := _scenario_or_none(kind, rows[point])) is not None:
            yield scenario


def with_settings(frame: pd.DataFrame, columns: Collection[str]) -> pd.DataFrame:
    """Return a frame of runs with those of the given columns that are missing, if they are settings of the model.

    These settings were not factors, so all runs have the default.

    >>> with_settings(pd.DataFrame({"model": ["averaging"], "traitors": 1}), ["rule", "steps"])
           model  traitors    rule
    0  averaging         1  linear
    """
    kind = recorded_model(frame)
    known = () if kind is None else kind.Scenario.model_fields
    missing = [each for each in columns if each not in frame.columns and each in known]
    return frame.join(described(frame)[missing]) if missing else frame


def merged(frame: pd.DataFrame, fields: Collection[str] | None = None) -> pd.DataFrame:
    """Return a frame of runs in which the texts of objects contain the values of columns such as "network.n".

    Other fields of the scenario do not get a column, unlike in `described`. With `fields`, only the texts of these
    fields change. If accord cannot read an object, its text does not change, and a missing column stays missing.

    >>> merged(pd.DataFrame({"model": "averaging", "network": "ring", "network.n": [8, 9]}))["network"].tolist()
    ['ring(n=8)', 'ring(n=9)']
    """
    kind = recorded_model(frame)
    columns = settings(kind, frame.columns)
    parts = dict.fromkeys(str(each).partition(".")[0] for each in columns if "." in str(each))
    for part in parts if fields is None else [each for each in parts if each in fields]:
        own = [each for each in columns if str(each).partition(".")[0] == part]
        points, rows = design_points(frame, own)
        texts = [_merged(kind, part, row) for row in rows]
        if part in own or None not in texts:
            column = pd.Series(texts, dtype=object).take(points).set_axis(frame.index)
            frame = frame.assign(**{part: column})
    return frame


def _merged(kind: Any, part: str, row: Row) -> Any:
    """Return the text of an object, from a row with the column of the object and the columns of its parameters."""
    info = kind.Scenario.model_fields[part]
    files = _files(row)

    def made_of(levels: dict[str, Any]) -> Any:
        found = part_of(info, kind.Scenario.undotted(files.located(levels, exact=False))[part])
        if not isinstance(found, Parameters):
            raise InputError(f"the levels describe no {part}")
        return found

    try:
        made = from_cells(made_of, row, [each for each in row if each != "results_folder"])
    except InputError:
        return row.get(part)
    return _as_in_row(str(made), row, files)


def _as_recorded(info: FieldInfo, field: str, value: Any, row: Row) -> Any:
    """Return a value as it is written in frames: objects as texts. Keep the row's text if it means the same object."""
    if not isinstance(value, Parameters):
        return value
    if isinstance(row.get(field), str) and _value(info, field, row) == value:
        return row[field]
    return _as_in_row(str(value), row, _files(row))


def _as_in_row(text: str, row: Row, files: StoredFiles) -> str:
    """Return the text of an object, with absolute paths of files only if the row has them too."""
    is_named = not any(files.is_named_in(str(each)) for each in row.values())
    return str(files.shown(text) if is_named else files.original_text(text))


def spelled_out(kind: type[AgreementModel] | None, field: str, texts: Iterable[Any]) -> dict[Any, Any]:
    """Map the text of each object to a text that shows every parameter that varies among the objects.

    >>> from accord.models import Averaging
    >>> spelled_out(Averaging, "network", ["harary(k=2, n=12)", "harary(n=12)"])
    {'harary(k=2, n=12)': 'harary(k=2, n=12)', 'harary(n=12)': 'harary(k=3, n=12)'}
    """
    given = dict.fromkeys(texts)
    info = None if kind is None else kind.Scenario.model_fields.get(field)
    if info is None or not entries(info):
        return {text: text for text in given}
    objects = {text: _value(info, field, {field: text}) for text in given}
    varied: dict[str, set[str]] = {}
    for each in objects.values():
        for part in each.joined if isinstance(each, Parameters) else ():
            varied.setdefault(name_of(type(part)), set()).update(changed(part))
    return {
        text: spelled(each, varied) if isinstance(each, Parameters) else text
        for text, each in objects.items()
    }


def legible(frame: pd.DataFrame) -> pd.DataFrame:
    """Return a frame in which the texts of objects show every parameter that varies among the objects of a column."""
    kind = recorded_model(frame)
    if kind is None:
        return frame
    columns = [
        each for each, info in kind.Scenario.model_fields.items() if each in frame.columns and entries(info)
    ]
    texts = {each: spelled_out(kind, each, frame[each].unique()) for each in columns}
    other = [each for each, to in texts.items() if frame[each].dtype.name != "str" or [*to] != [*to.values()]]
    return frame.assign(**{each: frame[each].map(texts[each]) for each in other})


def beside_runs(result: Result, frame: str, runs: pd.DataFrame | None = None) -> pd.DataFrame:
    """Return the frame of steps or parties, with the settings of its runs as additional columns.

    Parameters
    ----------
    result
        A sweep's result.
    frame
        "steps" or "parties".
    runs
        The rows of ``result.runs`` to include. The default is all finished runs.
    """
    runs = described(finished(result.runs) if runs is None else runs)
    recorded: pd.DataFrame = getattr(result.only(runs["run"]), frame)
    kept = [
        each
        for each in origin(runs.columns, recorded_model(runs))
        if each not in recorded.columns or each == "run"
    ]
    return recorded.merge(runs[kept], on="run", how="left")


def without_traitors(runs: pd.DataFrame) -> pd.DataFrame:
    """Return the runs without traitors, and remove repetitions of the same run. The frame must come from `described`.

    Without traitors, the columns `placement` and `conduct` have no effect. Rows that differ only in these columns are
    therefore repetitions.
    """
    runs = runs[runs["traitors"] == 0]
    kind = recorded_model(runs)
    if kind is None or "replicate" not in runs.columns:
        return runs
    same = [each for each in settings(kind, runs.columns) if each not in ("placement", "conduct")]
    return runs.drop_duplicates([*same, *(each for each in ("seed", "replicate") if each in runs.columns)])


def number_of_parties(runs: pd.DataFrame) -> "pd.Series[int]":
    """Return the number of parties of each run. The frame must come from `described`.

    Failed runs do not record this number. For these runs, it is taken from another run on the same network, or is 0 if
    all runs on this network failed.
    """
    # if runs failed, the dtype of this column is object, and pandas 2 would warn when missing values are filled
    nodes = runs["nodes"].astype("Int64")
    nodes = nodes.fillna(nodes.groupby(runs["network"]).transform("first"))
    return nodes.fillna(0).astype(int)


def with_sizes(runs: pd.DataFrame) -> pd.DataFrame:
    """Return the runs with their number of parties in the column `nodes`, and not in the texts of their networks.

    Networks of one kind then have the same text. The frame must come from `described`.

    >>> runs = pd.DataFrame({"network": ["harary(k=3, n=7)", "harary(k=3, n=9)", "ring(n=5)"], "nodes": [7, 9, 5]})
    >>> with_sizes(runs)["network"].tolist()
    ['harary(k=3)', 'harary(k=3)', 'ring']
    """
    texts = {text: _SIZE.sub("", str(text)).removesuffix("()") for text in runs["network"].unique()}
    return runs.assign(nodes=number_of_parties(runs), network=runs["network"].map(texts))


def typical_runs(runs: pd.DataFrame) -> pd.DataFrame:
    """Return the first replicate of the runs with at most three numbers of traitors, as examples of a sweep.

    The numbers of traitors are 0, the smallest number above 0, and the largest number.
    """
    require(runs, ("replicate",), "picking examples")
    runs = described(finished(runs))
    runs = runs[runs["replicate"] == runs["replicate"].min()]
    if "traitors" not in runs.columns:
        return runs
    counts = sorted({*runs["traitors"]} - {0})
    return runs[runs["traitors"].isin([0, *counts[:1], *counts[-1:]])]


def settings(kind: type[AgreementModel] | None, columns: Iterable[Any], but: Iterable[str] = ()) -> list[Any]:
    """Return those columns that contain settings of the model, except fields in `but`.

    The result is empty if the model is unknown. An outcome can have the name of a field, such as `f` in `Servers`. Its
    column follows `replicate`, while the columns of factors precede it.
    """
    if kind is None:
        return []
    columns, fields = list(columns), set(kind.Scenario.model_fields) - set(but)
    after = columns[columns.index("replicate") :] if "replicate" in columns else []
    outcomes = {each for each in after if each in kind.outcomes}
    if SHARE in columns and has_share(kind.Scenario):
        if SHARE in after:  # a reporter of the user can have this name
            outcomes.add(SHARE)
        elif "traitors" in after:
            outcomes.add("traitors")
    return [each for each in columns if str(each).partition(".")[0] in fields and each not in outcomes]


def origin(columns: Iterable[Any], kind: type[AgreementModel] | None) -> list[Any]:
    """Return those columns that identify a run or are needed to repeat it."""
    columns = list(columns)
    return [*settings(kind, columns), *(each for each in _ORIGIN if each in columns)]


def _files(row: Row) -> StoredFiles:
    """Return the user's files that the run of a row read."""
    folder = row.get("results_folder")
    return files_in(folder) if isinstance(folder, str) else NO_FILES


def scenario_of(kind: Any, row: Row, *, exact: bool = True) -> Any:
    """Return the scenario of a row of the frame of runs, for a model class.

    If a file that the run read has changed since, the scenario reads the copy in the results folder. If there is no
    copy, `exact` decides whether to raise an InputError or to read the changed file.
    """
    files = _files(row)

    def made_of(levels: dict[str, Any]) -> Any:
        given = json.dumps(files.located(levels, exact=exact), default=str)
        # the label of a network or table from Python can stand for another object after the next folder is opened
        make = _made.__wrapped__ if "#" in given else _made
        return make(kind, given, tuple(files.checksums.values()))

    # the parameters of rivals that did not play are empty
    empty = [name for name in row if str(name).startswith("rivals.") and np.all(pd.isna(row[name]))]
    return from_cells(made_of, row, [name for name in settings(kind, row) if name not in empty])


@lru_cache(maxsize=4096)  # all replicates of a design point have the same scenario
def _made(kind: Any, given: str, _checksums: tuple[str, ...]) -> Any:
    """Return a scenario. It can depend on the content of its files, as the network of a trust matrix does."""
    return kind.Scenario(**json.loads(given))


def _value(info: FieldInfo, field: str, row: Row) -> Any:
    """Return the value of a field in a row; an object if the cell describes one."""
    if isinstance(row[field], Parameters):
        return row[field]
    levels = _files(row).located(levels_in(row, field), exact=False)
    part = part_of(
        info, next((each for each in levels if len(levels) == 1 or accepts(info, each)), levels[0])
    )
    return UNKNOWN if isinstance(part, str) and entries(info) else part


def _scenario_or_none(kind: type[AgreementModel], row: Row) -> Any:
    try:
        return scenario_of(kind, row, exact=False)
    except InputError:
        return None
