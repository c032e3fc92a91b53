"""Sweeps: run a model at every point of a design, with replicates, and write the results to a folder."""

import os
from collections.abc import Callable, Iterable, Mapping, Sized
from dataclasses import replace
from functools import wraps
from numbers import Integral
from pathlib import Path
from types import MappingProxyType
from typing import TYPE_CHECKING, Any, ParamSpec

from ..core.errors import InputError, UnknownNameError, quote_value
from ..models.mesa_model import MesaModel, add_open_parameters
from ..models.records import Detail
from .designs.design import Design
from .designs.levels import restore_level
from .designs.plan import Plan
from .designs.planning import build_plan
from .designs.precision import Precision
from .executors.packet import RunStatus
from .executors.running import run_plan
from .folders.manifest import get_stored_files, read_manifest_and_layout, recover_folder
from .folders.stored_cautions import read_plan_cautions
from .result import Result
from .user_code.class_loading import ClassLoader, CodeFiles, register_code
from .user_code.given_classes import describe_unlisted_code
from .user_code.loading import load_model
from .user_code.own_parts import import_trusted_parts

if TYPE_CHECKING:
    import pandas as pd

__all__ = ["resume", "sweep"]

_MESA_ARGUMENTS = {
    "model_cls": "the first argument",
    "parameters": "the second argument",
    "iterations": "replicates",
    "number_processes": "workers",
    "data_collection_period": "record",
    "display_progress": "progress",
    "rng": "seed",
}
"""The arguments of `mesa.batch_run`, and what they are called here."""

Given = ParamSpec("Given")


def _translate_mesa_argument(name: str, value: object, model: object) -> str:
    """Return what to write in place of an argument of `mesa.batch_run`."""
    argument = _MESA_ARGUMENTS[name]
    if name in ("model_cls", "parameters"):
        return argument
    if name == "data_collection_period":
        if value == -1:
            return "record=()"
        return "record=('steps',), which stores every step; there is no setting for other periods"
    if name == "number_processes" and value is None:
        return f"workers={os.cpu_count() or 1}"
    if name == "rng" and isinstance(value, Sized):
        if model is not None and issubclass(load_model(model), MesaModel):
            return f"seed={quote_value(value)}"
        return f"replicates={len(value)}"
    return f"{argument}={value if isinstance(value, Integral) else 1}"


def _explain_mesa_arguments(function: "Callable[Given, Result]") -> "Callable[Given, Result]":
    """Name the right argument if a user gives one of `mesa.batch_run`."""

    @wraps(function)
    def call(*given: Given.args, **named: Given.kwargs) -> Result:
        wrong = next((name for name in named if name in _MESA_ARGUMENTS), None)
        if wrong is not None:
            replacement = _translate_mesa_argument(
                wrong, named[wrong], given[0] if given else named.get("model")
            )
            raise InputError(f"{wrong} is an argument of mesa.batch_run; in accord.sweep, use {replacement}")
        return function(*given, **named)

    return call


@_explain_mesa_arguments
def sweep(
    model: object,
    factors: Mapping[str, Any] | Design = MappingProxyType({}),
    *,
    design: "str | Path | pd.DataFrame" = "grid",
    points: int | None = None,
    nested: Mapping[str, Mapping[str, Any]] | None = None,
    where: str | None = None,
    control: Mapping[str, Any] | None = None,
    replicates: int = 1,
    seed: int | Iterable[int] = 0,
    workers: int = 1,
    cluster: Any = None,
    out: Path | str | None = None,
    overwrite: bool | None = None,
    record: Iterable[str] = (Detail.STEPS,),
    time_limit: float | None = None,
    progress: bool | None = None,
    part: str | None = None,
    until: Mapping[str, float] | None = None,
    most: int | None = None,
    budget: Mapping[str, float] | None = None,
    **levels: Any,
) -> Result:
    """Run a model at every point of a design.

    If you give a folder as `out`, an interruption (Ctrl-C or a kill) loses only the runs in progress, and repeating the
    call computes just the missing ones. The results depend neither on interruptions nor on the number of workers. A run
    that fails, exceeds the time limit or crashes its process counts as finished, with the status "failed", "timeout" or
    "crashed". At the end, the logger "accord" reports the number of such runs, their settings and the first error.

    Runs that use a language model wait for its answers in threads, and every answer is recorded in the folder. Before
    they start, accord checks the server with a test request, and reports an estimate of the requests and tokens to the
    logger "accord". A run that ends for lack of a valid answer has the status "invalid", "refused" or "filtered".

    If you add levels or replicates to a stored sweep, only the new runs are computed, and the finished ones are
    renumbered to match the larger sweep.

    The logger "accord" reports the size of each network that you give, and how it was read.

    You can finish a sweep with a later version of accord, Python or a package, and `Result.computed_by` tells you which
    versions computed each run. If the runs use your own code, the call first repeats a few of them and compares
    checksums, raising InputError if a change to that code can affect their results.

    Parameters
    ----------
    model
        The name of a model, a class (also one of your own), or "file.py:Class".
    factors
        The levels of each factor: a list, a range, an array or a single value. A factor is a parameter of the model
        ("traitors"), or a parameter of one of its parts ("network.n"). If a level is itself a list, such as a matrix,
        put it in a list of levels.
    design
        The points of the sweep. "grid" runs every combination of levels, whereas "paired" runs the first levels of all
        factors together, then the second levels, and so on. A sample such as "random", "latin-hypercube" or "sobol"
        draws `points` points, and its factors can be ranges such as "0.1..0.9", or "1..1000..log" for a logarithmic
        scale. You can also list the points in a DataFrame or a CSV file, with one column per factor.
    points
        Number of points of a sample. The sample depends on `seed`.
    nested
        Factors that only some points of the grid have. The keys are conditions in the syntax of `where`, and the values
        are levels of factors: ``{"network == 'ring'": {"network.n": [8, 16]}}``. At all other points, these factors
        have their defaults.
    where
        A condition on the factors, such as "traitors <= `network.n` - 2", that selects the points to run. As in
        `DataFrame.query`, it can contain comparisons, `and`, `or`, `not`, `in`, arithmetic and string searches, and
        dotted names need backquotes. `accord.models.spreadsheets.conditions` describes the syntax.
    control
        The control level of one or more factors, such as ``{"conduct": "honest"}``. Each point is then also run once
        with these levels, regardless of `where`. The column `control` gives the number of each run's control, and
        `Result.changes` returns the differences. A run and its control share their random numbers and their traitors,
        unless the placement is `worst`; for this reason, a conduct given by name, role or column adds the factors
        `traitors` and `placement`.
    replicates
        Number of runs at each point. Replicate k uses the same random numbers at every point (common random numbers),
        except in a sample, where each point has its own.
    seed
        A non-negative integer. A Mesa model or a society also takes a list of different seeds, such as ``[3, 7]``.
        Each of them makes one replicate and reaches Mesa unchanged. A list cannot be combined with `until` or a sample.
    workers
        Number of parallel processes. With 1 and no time limit, all runs are computed in the current process, so a run
        that crashes it ends the sweep.
    cluster
        A Dask cluster that computes the runs: the address of its scheduler, such as "tcp://10.0.0.1:8786", a `Client`,
        or a cluster object, such as a `LocalCluster`. The results are the same as on one machine.
    out
        Folder for the results, which also receives copies of your input files, such as networks, and of your own
        model's code. With None, the folder is temporary and is deleted together with the result.
    overwrite
        What to do with a results folder that cannot be continued. By default, it is refused. With True, it is renamed
        to OUT.old-1, OUT.old-2 and so on, the logger "accord" reports the new name, and the sweep starts afresh.
        Nothing is ever deleted, and a folder that can be continued always is. If your model has its own parameter
        `overwrite` that `factors` does not list, this argument gives its levels instead.
    record
        Details to record in addition to one row for each run: "steps" (one row for each step), "parties" (one row for
        each party, at the first and the last step), "trajectories" (one row for each party and step). Only `Averaging`,
        `Exchange`, `Legislature`, `Matching`, `Negotiation` and `Vectors` record parties at several steps.
        `PriceLedger` does so only for trajectories. The other models record them at the last step.
        `Servers`, `Registers` and `Disks` also record "operations" (one row for
        each command of a client), and `Servers` also "leaders" (one row for each new leader). `Settlement` also records
        "evidence" (one row for each party that contradicted itself). Models with deals record "deals" (one row for each
        deal), `Negotiation` records "offers" (one row for each offer and answer, with its text), `Market` records
        "offers" (bids and asks) and "accusations", and Mesa models the "tables" of their DataCollector.
    time_limit
        Seconds after which a run is killed. This needs a worker process, even with ``workers=1``.
    progress
        Whether to show a progress bar. With None, it appears if standard error is a terminal. Elsewhere, as in the log
        of a cluster job, one line per minute reports the finished runs and the remaining time, and True adds the bar
        after the last of these lines. With False, nothing is shown.
    part
        Run only one of several parts of the sweep, such as "3/40", for example in a job array. Each part writes to its
        own folder inside `out`, and `accord.experiments.merge` combines them.
    until
        Add replicates at each point until the 95 % intervals of the means are narrow enough. Give the maximum width for
        each outcome, such as ``{"steps": 2, "agreement": 0.1}``. The first round has `replicates` runs per point, and
        each further round doubles their number. `accord.experiments.estimates` returns the means and intervals, which
        remain valid even though they are inspected after every round.
    most
        With `until`, the largest number of replicates at a point. Default: 1,000.
    budget
        Caps on the new "requests" to language models and on their "tokens", such as ``{"requests": 500}``. The call
        raises InputError when it reaches a cap, but the folder keeps all answers, so repeating it resumes the sweep.
    **levels
        Further factors, such as ``deadline=[10, 50]``. They follow those in `factors`.

    Returns
    -------
    Result

    Raises
    ------
    InputError
        If a name is unknown, if a level is invalid, or if the folder cannot be continued. All of this is checked before
        any run starts.
    StorageError
        If results cannot be written to the folder. Results that were written before remain there.

    Examples
    --------
    >>> result = sweep("averaging", {"network": ["petersen", "ring(n=8)"], "traitors": range(2)}, seed=1)
    >>> result.runs[["network", "traitors", "status", "agreement"]]
         network  traitors status agreement
    0   petersen         0     ok      held
    1   petersen         1     ok      held
    2  ring(n=8)         0     ok      held
    3  ring(n=8)         1     ok      held
    """
    if overwrite is not None and _is_overwrite_a_factor(model, factors, overwrite):
        levels["overwrite"] = overwrite
        overwrite = None
    if levels:
        if not isinstance(factors, Mapping) or levels.keys() & factors.keys():
            raise InputError(
                f"{', '.join(levels)}: give each factor once, in the dict `factors` or as an argument"
            )
        factors = {**factors, **levels}

    plan = build_plan(
        model, factors, replicates, seed, record,
        where=where, control=control, design=design, points=points, nested=nested, until=until, most=most,
    )  # fmt: skip
    return run_plan(
        plan,
        workers=workers,
        cluster=cluster,
        out=out,
        time_limit=time_limit,
        progress=progress,
        part=part,
        budget=budget,
        overwrite=False if overwrite is None else overwrite,
    )


def _is_overwrite_a_factor(model: object, factors: Mapping[str, Any] | Design, overwrite: object) -> bool:
    """Return whether the argument `overwrite` is meant for the model, as it was before sweeps had this option."""
    if not isinstance(factors, Mapping) or "overwrite" in factors:
        return False
    model_class = load_model(model)
    if not isinstance(overwrite, bool):
        model_class = add_open_parameters(model_class, ["overwrite"])
    return "overwrite" in model_class.Scenario.model_fields


def resume(
    folder: Path | str,
    *,
    workers: int = 1,
    cluster: Any = None,
    time_limit: float | None = None,
    progress: bool | None = None,
    model: object = None,
    code: CodeFiles = None,
    retry: Iterable[str] = (),
    budget: Mapping[str, float] | None = None,
) -> Result:
    """Compute the runs that are missing from a results folder, using the settings in its manifest.

    Shards (files of finished runs) that are damaged, missing or duplicated are removed, and their runs are repeated. As
    in `sweep`, the versions of accord and of packages may have changed since the first runs.

    Parameters
    ----------
    folder
        The folder with the results.
    workers, cluster, time_limit, progress, budget
        As in `sweep`.
    model
        The model's class, or "file.py:Class". You need it only for a model that is not part of accord, and only if you
        have not run its code on this machine or its file has moved.
    code
        One or several Python files with the classes and functions that the sweep got as objects. You need them if these
        come from a script or a notebook, have changed, or have not run on this machine.
    retry
        Repeat the finished runs that have one of these statuses: "failed", "crashed", "timeout", "invalid", "refused"
        or "filtered". A repeated run reuses the recorded answers, including the invalid ones.

    Raises
    ------
    InputError
        If the folder does not contain a sweep, if the model cannot be found, if the code of your own model has changed,
        or if the folder names code that you have not run on this machine and you did not give `model`.
    """
    again = {retry} if isinstance(retry, str) else set(retry)
    known = [str(status) for status in RunStatus if status is not RunStatus.OK]
    unknown = again - set(known)
    if unknown:
        raise UnknownNameError("status to retry", min(unknown), known)

    recover_folder(Path(folder))
    manifest, layout = read_manifest_and_layout(Path(folder))
    recorded = manifest["plan"]
    import_trusted_parts(manifest.get("parts", {}), Path(folder))
    register_code(Path(folder), code)
    loader = ClassLoader(manifest, Path(folder))
    model_class = loader.load_model(model)

    files = get_stored_files(Path(folder), manifest)
    contents = manifest["identity"]["factors"]
    levels = {}
    for factor, stored in layout.design.levels.items():
        originals = tuple(map(restore_level, stored, contents[factor]))
        labels = files.replace_changed_files_by_copies(originals, exact=False)
        levels[factor] = tuple(
            loader.rebuild_level(model_class, factor, place, label, contents[factor][place])
            for place, label in enumerate(labels)
        )

    design = replace(layout.design, levels=levels)
    try:
        plan = Plan.of(model_class, design, layout.replicates, layout.seed, recorded["record"])
    except InputError as error:
        if advice := describe_unlisted_code(manifest):
            raise InputError(f"{error}; {advice}") from None
        raise
    # A stored level omits a typed size that equals the default. Sweeps with a wording were checked when they began.
    if "wording" in manifest:
        plan.points.cautions.accept_default_sizes()
    if "cautions" in manifest:
        plan.points.cautions.accept_defaults_of_parts(read_plan_cautions(manifest))

    until = Precision(**manifest["until"]) if "until" in manifest else None
    return run_plan(
        replace(plan, part=layout.part, until=until, listed_seeds=layout.listed_seeds),
        workers=workers,
        cluster=cluster,
        out=folder,
        time_limit=time_limit,
        progress=progress,
        retry=sorted(again),
        budget=budget,
    )
