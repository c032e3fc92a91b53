"""Commands that run studies and sweeps, and continue them."""

from collections.abc import Iterator
from contextlib import contextmanager, nullcontext
from logging import WARNING, getLogger
from pathlib import Path
from typing import Annotated

import typer
from accord.analysis.reports.catalogue_entries import load_catalogue
from accord.commands import options
from accord.commands.libraries import REPORT_MODULES, import_libraries
from accord.commands.outcome_lines import show_result, show_summary, study_of, write_report
from accord.core.calls import count_as_one_call
from accord.core.errors import InputError
from accord.core.shell import format_shell_command
from accord.models.files.safe_names import file_name
lazy from accord.experiments import Study, read_study
lazy from accord.experiments import resume as resume_
lazy from accord.experiments.executors.running import run_plan
lazy from accord.experiments.plans.dry import dry_run
lazy from accord.experiments.plans.planning import build_plan

__all__ = ["resume", "run", "sweep"]


@contextmanager
def _dry_if(is_dry: bool) -> Iterator[None]:
    """End the command after the ``with`` block if its sweep is a dry run."""
    with dry_run(typer.echo) if is_dry else nullcontext():
        yield
    if is_dry:
        raise typer.Exit


def run(
    study: Annotated[
        str,
        typer.Argument(
            help="Name of a study, or a TOML file that defines a study.",
            autocompletion=options.completing("study"),
        ),
    ],
    more: options.MoreSettings = None,
    settings: options.Settings = None,
    design: options.Design = None,
    points: options.Points = None,
    where: options.Where = None,
    control: options.Control = None,
    replicates: options.Replicates = None,
    until: options.Until = None,
    most: options.Most = None,
    seed: options.SeedOption = None,
    workers: options.Workers = 1,
    cluster: options.Cluster = None,
    out: options.Out = None,
    overwrite: options.Overwrite = False,
    time_limit: options.TimeLimit = None,
    part: options.PartOption = None,
    small: Annotated[
        bool, typer.Option("--small", help="Run the small version of the study, as a quick test.")
    ] = False,
    budget: options.Budget = None,
    dry_run: options.DryRun = False,
) -> None:
    """Run a study and write its report.

    Results, figures and the report are written to results/STUDY, or to the folder given with --out. If the study is
    interrupted, the same command continues it.

    \b
    accord run traitors --workers 2
    accord run traitors --set traitors=0..6 rule=w-msr --out results/more
    accord run traitors --cluster tcp://10.0.0.1:8786
    accord run my-study.toml
    """
    import_libraries(*REPORT_MODULES)
    if study in load_catalogue("model") and study not in load_catalogue("study"):
        raise InputError(
            f"{study} is a model, not a study",
            f"use {format_shell_command('accord', 'sweep', study)}, or see accord list studies",
        )
    chosen: Study = read_study(study) if study.endswith(".toml") else load_catalogue("study")[study]
    for kind, names in (("measure", chosen.measures), ("figure", chosen.figures)):
        for name in names:
            load_catalogue(kind)[name]  # raises an error for a misspelt name before any run starts
    if small:
        chosen = chosen.at_small_size()
    factors, nested = options.nested_levels_of(settings, more, design or chosen.design)
    changes = {
        "design": design,
        "points": points,
        "nested": nested,
        "replicates": replicates,
        "until": options.widths_of(until),
        "most": most,
        "seed": seed,
        "where": options.condition_of(where),
        "control": options.levels_of(control, None),
        "factors": factors,
    }
    chosen = chosen.but(**{name: value for name, value in changes.items() if value is not None})
    folder = out or Path("results") / chosen.name
    if study in load_catalogue("study") and not factors:
        # the user need not check how accord reads its own files
        getLogger("accord").setLevel(WARNING)
    with _dry_if(dry_run):
        result = chosen.run(
            workers=1 if cluster else workers,  # with a cluster, they only draw the figures
            cluster=cluster,
            out=folder,
            overwrite=overwrite,
            time_limit=time_limit,
            part=part,
            budget=options.budget_of(budget),
        )
    if part is None:
        write_report(result, chosen, folder, workers)
    show_result(result)


@count_as_one_call
def sweep(
    model: options.ModelName,
    more: options.MoreSettings = None,
    settings: options.Settings = None,
    design: options.Design = None,
    points: options.Points = None,
    where: options.Where = None,
    control: options.Control = None,
    replicates: options.Replicates = 1,
    until: options.Until = None,
    most: options.Most = None,
    seed: options.SeedOption = 0,
    workers: options.Workers = 1,
    cluster: options.Cluster = None,
    out: options.Out = None,
    overwrite: options.Overwrite = False,
    record: Annotated[
        list[str] | None,
        typer.Option(
            metavar="FRAMES",
            help="Data to record in addition to the results of each run: steps, parties (at the first and the last "
            "step) or trajectories (parties at every step). Only averaging, exchange, legislature, matching, "
            "negotiation and vectors record parties at several steps, and price-ledger does so only for trajectories. "
            "The other models record them at the last step. Models with "
            "servers also record operations (one row for each command of a client) and leaders, and settlement "
            "records evidence (one row for each party that contradicted itself). Models with deals record "
            "deals (one row for each deal), negotiation records offers (one row for each offer and answer, with its "
            "text), market records offers (one row for each bid and ask) and accusations, "
            "and Mesa models record the tables of their DataCollector. Separate "
            "several names by commas, or repeat this option. With none, only the results are recorded. Default: steps.",
        ),
    ] = None,
    time_limit: options.TimeLimit = None,
    part: options.PartOption = None,
    budget: options.Budget = None,
    dry_run: options.DryRun = False,
) -> None:
    """Run a model with every combination of the given parameter values, or with the points of another design.

    \b
    accord sweep averaging --set "network=karate,ring" traitors=0..3 --replicates 20 --out results/first
    accord sweep averaging tolerance=0.001..0.1..log traitors=0..3 --design sobol --points 64
    accord sweep mine.py:MyModel --set "size=10,20" --workers 2
    """
    import_libraries()
    if model in load_catalogue("study") and model not in load_catalogue("model"):
        raise InputError(
            f"{model} is a study, not a model",
            f"use {format_shell_command('accord', 'run', model)}, or see accord list models",
        )
    folder = out or Path("results") / file_name(model.rpartition(":")[2].lower())
    details = [
        name for name in dict.fromkeys(options.items_of(record or ["steps"])) if name not in ("", "none")
    ]
    factors, nested = options.nested_levels_of(settings, more, design)
    with _dry_if(dry_run):
        plan = build_plan(
            model,
            factors or {},
            replicates=replicates or 1,
            seed=seed or 0,
            record=details,
            design=design or "grid",
            points=points,
            nested=nested,
            where=options.condition_of(where),
            control=options.levels_of(control, None),
            until=options.widths_of(until),
            most=most,
        )
        result = run_plan(
            plan,
            workers=workers,
            cluster=cluster,
            out=folder,
            overwrite=overwrite,
            time_limit=time_limit,
            progress=None,
            part=part,
            budget=options.budget_of(budget),
        )
    show_summary(result)
    show_result(result)


def resume(
    folder: Annotated[Path, typer.Argument(help="A results folder.")],
    workers: options.Workers = 1,
    cluster: options.Cluster = None,
    time_limit: options.TimeLimit = None,
    model: options.Model = None,
    code: options.Code = None,
    retry: Annotated[
        list[str] | None,
        typer.Option(
            metavar="STATUSES",
            help="Also repeat finished runs with these statuses: failed, crashed, timeout, invalid, refused or "
            "filtered, with commas. You can repeat this option.",
        ),
    ] = None,
    budget: options.Budget = None,
) -> None:
    """Compute the runs that are missing from a results folder.

    The folder contains all settings of the sweep. Existing runs are not repeated, even if another version of accord or
    of a package computed them. The file manifest.json lists the versions that computed each run. Runs in files that are
    damaged, missing or duplicated are repeated. A folder of another revision gets no runs, because today's version
    may compute them differently.

    \b
    accord resume results/traitors --workers 2
    accord resume results/traitors --retry "crashed,timeout" --time-limit 60
    """
    options.check_sweep(folder)
    import_libraries()
    result = resume_(
        folder,
        workers=1 if cluster else workers,
        cluster=cluster,
        time_limit=time_limit,
        model=model,
        code=code,
        retry=[*filter(None, options.items_of(retry))],
        budget=options.budget_of(budget),
    )
    study = study_of(result)
    if study is not None and not result.manifest.get("part"):
        write_report(result, study, folder, workers)
    show_result(result)
