"""Fit: which values of the parameters reproduce observed data, and which of several settings explains them best.

The method is Bayesian, with a synthetic likelihood. All values of a range are equally likely before the data are known.

1. A wave of runs covers the ranges (`waves.py`).
2. A smooth surface estimates the mean of each statistic between the simulated points (`surface.py`). The replicates
   show how much runs differ (`scatter.py`).
3. Together, they give the likelihood of the observed means for all values (`likelihood.py`), and thus the posterior and
   the probability of the setting (`posterior.py`).
4. Two more waves repeat this where the posterior is high.

`measurement.py` adds the error of measurement. A panel has the same steps, with `panel_waves.py` and
`panel_likelihood.py`.
"""

from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from itertools import compress
from numbers import Real
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
from scipy.special import softmax

from ....core.calls import count_as_one_call
from ....core.errors import InputError, quote_value
from ....core.parameters import get_public_name
from ....experiments.executors.progress import open_progress_bar
from ....experiments.frames.gain_changes import list_changes, refuse_changes
from ....experiments.plans.plan import check_integer, check_seed
from ....experiments.result import Result
from ....experiments.user_code.loading import load_model
from ..repeated_sweeps import claim, notes_once, overwritable, resumable
from ..response import needed_record, statistic_outcome, statistic_values
from ..tally import marks_of, tally_of
from .acceptance import Codes
from .diagnosis import FITS, UNBIASED, bias_of, check_of, p_value, table_of, warnings_of
from .fit_answer import Fit
from .observed import Observed, read_observed
from .own_statistics import OwnStatistics
from .panel import panel_values, read_panel
from .panel_waves import PanelWaves
from .reader import ReadingOptions, list_option_names, reading
from .settings import Setting, settings_of
from .surface import Floats
from .waves import LEAST_RUNS, Condition, Explored, Waves

__all__ = ["Fit", "fit"]

MOST_STATISTICS = 2_000
"""The time of a fit grows with the cube of the number of statistics."""

_DRAWS = 2000  # from the posterior of each setting


@count_as_one_call
@overwritable
def fit(
    model: object,
    parameters: Mapping[str, Any],
    data: pd.DataFrame | Path | str | Sequence[pd.DataFrame | Path | str],
    *,
    against: Sequence[Mapping[str, Any]] = (),
    runs: int = 500,
    error: float | None = None,
    columns: Iterable[str] = (),
    ignore: Iterable[str] = (),
    sheet: str | int | None = None,
    where: str | None = None,
    keep: Iterable[str] = (),
    accepted: Codes = None,
    statistics: Callable[[Result], pd.DataFrame] | None = None,
    seed: int = 0,
    workers: int = 1,
    out: Path | str | None = None,
    overwrite: bool = False,
    time_limit: float | None = None,
    progress: bool | None = None,
) -> Fit:
    """Find the values of parameters that reproduce observed data.

    If you give a folder as `out`, it gets all runs. The same call then continues an interrupted fit, and repeats no
    run. If you correct the data or add a competing setting, the runs that are still useful are not repeated either.

    Parameters
    ----------
    model
        The name of a model, a class (also one that was written for Mesa), or "file.py:Class".
    parameters
        The value or the range of each parameter, as in `sensitivity`. At most six parameters can have a range, such as
        "0.1..0.5", "0.01..10..log" or "0..6".
    data
        A file or a DataFrame with the observed groups. Its columns are statistics, such as "final_mean"
        or "disagreement@4", and conditions, which have the names of parameters. Cells of statistics can be empty.
        Rows that share a group and a step count as their mean. In a list of files, each file has its own groups.
    against
        For each competing setting, its changes to `parameters`. If it changes a part, such as "trader", it drops the
        parameters of this part, such as "trader.spread".
    runs
        Largest number of runs for each setting and each combination of conditions; at least 100.
    error
        The standard deviation of the error of measurement of one observed value, in the unit of the data. By default,
        the fit estimates it for panels, and for statistics whose runs hardly differ by chance.
    columns
        The statistics and conditions to use, such as ["efficiency", "price=player.price"]. Groups and steps stay.
    ignore
        Columns of the data that are neither statistics nor conditions.
    sheet
        The name or the number of the sheet with the data, if the file is a workbook. For z-Tree, its table, and for
        oTree's wide export, an app.
    where
        A condition that chooses rows of the data, such as "lab == 'Bonn'".
    keep
        Kinds of rows to keep, which are otherwise left out: "demo" (demo sessions), "absent" (participants who never
        came), "open" (contracts without both parties) and "rejected" (offers that were not accepted).
    accepted
        The code that means yes in the column `accepted`, or a list of such codes. All other codes then mean no.
    statistics
        A function that computes your own statistics. It gets the `Result` of a sweep, and returns a DataFrame with a
        column for each statistic, and the numbers of the runs as its index.
    seed
        Seed of the samples and of the runs.
    workers, out, overwrite, time_limit, progress
        As in `accord.sweep`.

    Raises
    ------
    InputError
        If an argument or the data are invalid; no wave has started then. Also if no run has an observed statistic.

    Examples
    --------
    >>> data = pd.DataFrame({"disagreement@1": [0.52, 0.47, 0.55]})
    >>> fixed = {"network": "complete(n=10)", "rule": "deffuant", "rule.epsilon": 1, "max_steps": 1}
    >>> fit("averaging", {**fixed, "rule.mu": "0.05..0.5"}, data, runs=100).table["parameter"].tolist()
    ['rule.mu']
    """
    model_class = load_model(model)
    check_integer("runs", runs, LEAST_RUNS)
    check_integer("workers", workers, 1)
    check_seed(seed)
    _check_error(error)

    own_statistics = None if statistics is None else OwnStatistics.of(model_class, parameters, statistics)
    own = own_statistics.names if own_statistics else ()
    # The data can be read twice, which would exhaust an iterator.
    columns, keep, ignore = map(list_option_names, (columns, keep, ignore))
    options = ReadingOptions(columns=columns, sheet=sheet, where=where, keep=keep)
    with reading(data, sheet):
        # A panel has the answers of single persons. For any other data, `read_panel` returns None.
        panel = read_panel(data, model_class, parameters, ignore=ignore, own=own, **options)
        options["accepted"] = accepted
        observed = panel or read_observed(data, model_class, ignore=ignore, own=own, **options)
    if panel and accepted is not None:
        raise InputError(f"accepted={quote_value(accepted)} has no effect on a panel of opinions", "omit it")

    conditions = _group_by_conditions(observed)
    if observed.panel is None:
        _check_number_of_statistics(conditions)
    # The first setting has the `parameters`, and each further one has the changes of an entry of `against`.
    settings = settings_of(model_class, parameters, against, conditions[0].parameters)
    built_in = _list_built_in_statistics(observed, own)

    def measure_statistics(result: Result) -> pd.DataFrame:
        """Return the value of each statistic in each run."""
        if observed.panel is not None:
            return panel_values(result, observed.panel)
        # A fit cannot use a change, such as `honest_change`. For a user's model, only runs show which names these are.
        refuse_changes(built_in, list_changes(result.runs), "fit")
        values = statistic_values(result, built_in)
        return pd.concat([values, own_statistics.values(result)], axis=1) if own_statistics else values

    def tally_runs(result: Result) -> dict[str, Counter[str]]:
        """Return for each built-in statistic how many runs were ok, failed, were cut or lack a value."""
        if observed.panel is not None:
            return {}
        return {name: tally_of(marks_of(result.runs, statistic_outcome(result, name))) for name in built_in}

    # `record` names the details that the runs must store, such as their steps.
    if observed.panel is None:
        own_record = own_statistics.record if own_statistics else ()
        record = tuple(dict.fromkeys([*needed_record(built_in), *own_record]))
    else:
        record = ("trajectories",)
    folder = None if out is None else Path(out)
    waves_class = Waves if observed.panel is None else PanelWaves
    waves = waves_class(
        model=model_class,
        conditions=conditions,
        names=observed.statistics,
        record=record,
        measure=measure_statistics,
        runs=runs,
        seed=seed,
        folder=folder,
        workers=workers,
        time_limit=time_limit,
        count=tally_runs,
        error=error,
    )

    for setting in settings:
        waves.check(setting)
    if folder is not None:
        claim(folder, _describe_question(waves, parameters, settings[0]), overwrite=overwrite)

    explorations, run_count = _explore_settings(settings, waves, progress)
    comparison = _compare_settings(explorations, waves)
    first, *rivals = (_build_fit(exploration, waves, observed, comparison) for exploration in explorations)
    return replace(first, runs=run_count, rivals=tuple(rivals))


def _describe_question(waves: Waves, parameters: Mapping[str, Any], setting: Setting) -> dict[str, Any]:
    """Return the question as a folder records it."""
    ranges = {f"the parameter {name}": str(span) for name, span in setting.ranges.items()}
    model = get_public_name(waves.model)
    return {"model": model, "parameters": sorted(parameters), **ranges, "seed": int(waves.seed)}


def _check_error(error: float | None) -> None:
    """Raise InputError unless the error of measurement is None or a possible standard deviation."""
    is_number = isinstance(error, Real) and not isinstance(error, bool)
    if error is not None and not (is_number and 0 <= error < 1e100):
        raise InputError(
            f"error={quote_value(error)} must be a number of at least 0",
            "give the standard deviation of the error of measurement, such as 0.5, or omit it",
        )


def _list_built_in_statistics(observed: Observed, own_names: Sequence[str]) -> list[str]:
    """Return the observed statistics that the user's function does not compute. It must compute at least one."""
    built_in = [name for name in observed.statistics if name not in own_names]
    if own_names and len(built_in) == len(observed.statistics):
        raise InputError(
            "the data have none of the columns that `statistics` computes, "
            f"such as {quote_value(own_names[0])}",
            "use the same names in both",
        )
    return built_in


def _explore_settings(
    settings: Sequence[Setting], waves: Waves, progress: bool | None
) -> tuple[list[Explored], int]:
    """Run the waves of all settings under one progress bar. Return their results, and the number of runs."""
    planned_runs = waves.points * waves.runs_of_point * len(waves.conditions) * len(settings)
    run_counts: list[int] = []  # of each finished wave
    with (
        resumable("fit", waves.folder),
        notes_once(),
        open_progress_bar(f"fit {get_public_name(waves.model)}", planned_runs, 0, progress) as show_progress,
    ):

        def report_wave(run_count: int) -> None:
            run_counts.append(run_count)
            show_progress({"ok": sum(run_counts)})

        explorations = [waves.explore(setting, report_wave) for setting in settings]
    return explorations, sum(run_counts)


def _check_number_of_statistics(conditions: Sequence[Condition]) -> None:
    most = max(int(condition.known.sum()) for condition in conditions)
    if most > MOST_STATISTICS:
        raise InputError(
            f"the data have {most:,} statistics, and a fit can use at most {MOST_STATISTICS:,}; of a time series, "
            "keep only some steps, such as every tenth one"
        )


def _group_by_conditions(observed: Observed) -> list[Condition]:
    """Return the groups of each combination of conditions, in the order of the data."""
    frame = observed.frame
    columns = list(observed.conditions)
    values = frame[list(observed.statistics)].to_numpy(dtype=float)
    levels = [{name: frame[name].tolist()[row] for name in columns} for row in range(len(frame))]
    # Each row is a group. Groups without any observed value are left out.
    rows_by_levels: dict[str, list[int]] = {}
    for row in np.flatnonzero(np.isfinite(values).any(axis=1)):
        key = repr(levels[row])  # a dict cannot be a key itself
        rows_by_levels.setdefault(key, []).append(int(row))
    return [Condition(levels[group_rows[0]], values[group_rows]) for group_rows in rows_by_levels.values()]


def _compare_settings(explorations: Sequence[Explored], waves: Waves) -> pd.DataFrame:
    """Return the probability of each setting, and whether it fits."""
    p_values = np.array([p_value(explored) for explored in explorations])
    # This list has the statistic of each observed mean. `known` marks the statistics that a condition has.
    names = [name for condition in waves.conditions for name in compress(waves.names, condition.known)]
    biases = [bias_of(explored, names) for explored in explorations]
    p_biases = np.array([p_bias for p_bias, _ in biases])
    return pd.DataFrame(
        {
            "setting": [explored.setting.name for explored in explorations],
            "probability": softmax([explored.posterior.evidence for explored in explorations]),
            "fits": (p_values >= FITS) & (p_biases >= UNBIASED),
            "p_value": p_values,
            "p_bias": p_biases,
        }
    )


def _build_fit(explored: Explored, waves: Waves, observed: Observed, comparison: pd.DataFrame) -> Fit:
    """Return the fit of one setting."""
    setting = explored.setting
    rng = np.random.default_rng(waves.seed)
    draws = explored.posterior.draws(_DRAWS, rng)
    table = table_of(setting, draws)
    check = check_of(explored, waves.conditions, waves.names, draws, rng)
    return Fit(
        model=get_public_name(waves.model),
        setting=setting.name,
        ranges=setting.ranges,
        observed=observed,
        table=table,
        posterior=pd.DataFrame(setting.values(draws)),
        check=check,
        settings=comparison,
        warnings=warnings_of(explored, table, check, draws, comparison),
        best=_find_best_run(explored),
        runs=sum(wave.runs for wave in explored.waves),
        folder=waves.folder,
        error=explored.measurement.error,
        is_estimated=waves.error is None and explored.measurement.error is not None,
    )


def _find_best_run(explored: Explored) -> dict[str, Any]:
    """Return the first run of the simulated point with the greatest likelihood, for the first condition."""

    def log_likelihood(places: Floats) -> Any:
        nearest = explored.setting.nearest(places)
        return np.sum([likelihood.log(nearest) for likelihood in explored.likelihoods], axis=0)

    logs_by_wave = [log_likelihood(wave.places) for wave in explored.waves]
    best_wave = int(np.argmax([logs.max() for logs in logs_by_wave]))
    best_point = int(logs_by_wave[best_wave].argmax())
    wave = explored.waves[best_wave]
    _, _, replicates, _ = wave.values.shape
    folder = None if wave.folder is None else wave.folder.absolute()
    return {"folder": folder, "run": best_point * replicates}
