"""Commands that repeat a single run, show it, and shorten its schedule."""

import sys
import warnings
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from logging import DEBUG, ERROR, NOTSET, WARNING, LogRecord, getLogger
from math import inf
from pathlib import Path
from time import monotonic
from typing import Annotated, Any
lazy from shutil import get_terminal_size

import typer
from accord.agents.language.records import Usage
from accord.analysis.reports.catalogue_entries import load_catalogue
from accord.commands.options import Code, Model, check_writable, single_levels_of
from accord.core.errors import InputError, quote_value
from accord.core.shell import format_shell_command
from accord.core.text_form import has_address_colon
lazy from accord.analysis.reports.dialogue import describe_dialogue
lazy from accord.analysis.run_plots.diagrams.traced_run import read_trace
lazy from accord.analysis.run_plots.sequences.chart import MOST_IN_FILE, SequenceChart
lazy from accord.analysis.runs.comparing import repeat_model
lazy from accord.analysis.subjects.model_types import has_schedule
lazy from accord.core.misspelt_keys import reject_misspelt_keys_of_run
lazy from accord.experiments import Result, VersionWarning, read_run, write_run
lazy from accord.experiments.replays import replaying
lazy from accord.experiments.replays.run_file import format_run
lazy from accord.experiments.storage.outputs import check_outputs, draft_outputs, write_outputs
lazy from accord.experiments.storage.packet import one_line
lazy from accord.experiments.user_code.loading import forbid_sweeps, load_model
lazy from accord.models import AgreementModel, MessageModel
lazy from accord.models.mesa_model import add_open_parameters
lazy from accord.models.messages.shrinking import shrink as shrink_
lazy from accord.models.messages.trace import Schedule, require_scheduler

__all__ = ["RunError", "recorded_run", "replay", "shrink"]


Run = Annotated[Path, typer.Argument(metavar="FOLDER|FILE.json", help="A results folder, or a run file.")]
Number = Annotated[int | None, typer.Argument(metavar="RUN", help="Number of the run in the folder.", min=0)]

LogMessage = tuple[int, str]
"""A level of `logging` and a sentence, such as one that says whether a repeated run ended as recorded."""

_BY_CTRL_C = "by Ctrl-C"  # a reason why a search stopped early, as it is printed after "stopped"
_MAX_SHOWN_DEALS = 10  # number of deals that fit in a terminal


def replay(
    where: Annotated[
        Path,
        typer.Argument(
            metavar="FOLDER|FILE.json|MODEL",
            help="A results folder, a run file, or a model: its name, or FILE.py:CLASS for your own model.",
        ),
    ],
    more: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="RUN|FACTOR=LEVEL",
            help="For a folder: the number of the run. For a model: one level for each factor that you set, such as "
            "traitors=1.",
        ),
    ] = None,
    settings: Annotated[
        list[str] | None, typer.Option("--set", metavar="FACTOR=LEVEL", help="The same as FACTOR=LEVEL.")
    ] = None,
    seed: Annotated[
        int | None, typer.Option(metavar="N", min=0, help="For a model: the random seed. Default: 0.")
    ] = None,
    start: Annotated[
        float | None,
        typer.Option("--from", metavar="TIME", min=0, help="Show the messages from this time on, in rounds."),
    ] = None,
    end: Annotated[
        float | None,
        typer.Option("--to", metavar="TIME", min=0, help="Show the messages up to this time, in rounds."),
    ] = None,
    out: Annotated[
        Path | None,
        typer.Option(metavar="FILE", help="Write the chart of the run to this .svg, .pdf or .png file."),
    ] = None,
    model: Model = None,
    code: Code = None,
) -> None:
    """Show the verdict, deals, dialogue and messages of one run.

    The command repeats a run of a folder or of a run file exactly. It also runs a model once, with the settings that
    you give. A chart that is too long for a terminal leaves out lines. --from and --to show all lines of a part.

    For a recorded run, a line on standard error says whether the repeated run ended as recorded. If accord, Python or a
    package has changed since then, it also names the versions. If nothing has changed, but a run of a folder ends in
    another way, the exit code is 1.

    \b
    accord replay results/byzantine-threshold 17
    accord replay results/byzantine-threshold 17 --from 2 --to 4 --out run-17.svg
    accord replay results/byzantine-threshold/shrunk/17.json
    accord replay servers traitors=1 conduct=crash --seed 3
    """
    window = _read_window(start, end)
    if out is not None:
        check_writable(out)

    arguments = [*(settings or []), *(more or [])]
    has_settings = any("=" in argument for argument in arguments)
    is_new_run = has_settings or _is_model_name(where)
    if seed is not None and not is_new_run:
        raise InputError(f"--seed {seed} needs a model, and {where} has recorded runs", "remove --seed")

    log_messages: list[LogMessage] = []
    finished_run: AgreementModel | None = None
    with Usage() as usage:  # it collects the answers of language models
        try:
            if is_new_run:
                finished_run = _run_model(where, arguments, seed, model)
            else:
                finished_run, log_messages = _repeat_run(where, _read_run_number(arguments), model, code)
        finally:  # the answers also explain a run that fails
            if usage.answers:
                typer.echo("\n".join([*describe_dialogue(usage, finished_run), ""]))

    script = getattr(finished_run, "script", None)  # only a run that follows a recorded schedule has one
    skipped = getattr(script, "skipped", 0)
    if skipped:
        typer.echo(
            f"skipped  {skipped} choices of the schedule, because they were impossible when their turn came"
        )
    _show_run(finished_run, out, window)
    if out is not None:
        typer.echo(f"\nchart    {out}")
    _show_log_messages(log_messages)
    if any(level >= ERROR for level, _ in log_messages):
        raise typer.Exit(1)


def _read_window(start: float | None, end: float | None) -> tuple[float, float] | None:
    """Return the first and the last time that the chart shows; None if the user has set neither."""
    if start is None and end is None:
        return None
    first = start or 0.0
    last = inf if end is None else end
    if first > last:
        raise InputError(f"--from {first:g} must not be later than --to {last:g}", "exchange the two times")
    return first, last


def _is_model_name(where: Path) -> bool:
    """Return whether an argument is the name of a model or has the form FILE.py:CLASS, and is no folder or file."""
    return not where.exists() and (str(where) in load_catalogue("model") or has_address_colon(str(where)))


def shrink(
    where: Run,
    run: Number = None,
    violated: Annotated[
        str | None,
        typer.Option(
            metavar="PROPERTY",
            help="The property that the shorter schedule must still violate. Default: the first violated property.",
        ),
    ] = None,
    out: Annotated[
        Path | None,
        typer.Option(
            metavar="FILE.json",
            help="The run file to write. Default: FOLDER/shrunk/RUN.json, or FILE.shrunk.json if you name a run file.",
        ),
    ] = None,
    time_limit: Annotated[
        float | None,
        typer.Option(
            metavar="SECONDS",
            help="End the search after this time, and keep the shortest schedule found so far.",
            min=0,
        ),
    ] = None,
    model: Model = None,
    code: Code = None,
) -> None:
    """Shorten the schedule of a run that violates a property.

    The schedule lists the events of the run. In the shortened schedule, every event is necessary for the violation, but
    an even shorter schedule may exist. The command writes a run file, which accord replay reads, and a chart of the run
    as an SVG file in the same folder. If you press Ctrl-C, the command writes the shortest schedule found so far.

    \b
    accord shrink results/byzantine-threshold 17
    accord shrink results/byzantine-threshold 17 --violated validity --out split.json
    accord replay results/byzantine-threshold/shrunk/17.json
    """
    is_named = out is not None  # only a file that the user names may replace any other
    if out is None:
        out = where.with_suffix(".shrunk.json") if run is None else where / "shrunk" / f"{run}.json"
    if out.suffix != ".json":
        raise InputError(f"{out}: a run file must end in .json", f"use {out.with_suffix('.json')}")

    original, log_messages = _repeat_run(where, run, model, code)
    _show_log_messages(log_messages, min_level=WARNING)
    chart_file = out.with_suffix(".svg")
    check_writable(out)
    check_outputs(out.parent, [chart_file.name] if is_named else [out.name, chart_file.name])
    original_length = len(Schedule.of(original))
    schedule, stop_reason = _shrink_schedule(original, violated, time_limit)
    shrunk = schedule.replay(original)
    assert has_schedule(shrunk)
    # With `lasting`, the run goes on after the schedule, with all events that are guaranteed to happen.
    violates_liveness = shrunk.script is not None and shrunk.script.lasting

    property_name = schedule.until
    line = f"shrunk   from {original_length} to {len(schedule)} events; {property_name} is still violated"
    if violates_liveness:
        line += ", even after all events that must happen"
    if stop_reason:
        line += f"; stopped {stop_reason}; continue with: {format_shell_command('accord', 'shrink', out)}"
    typer.echo(line)
    if is_named:
        write_run(shrunk, out)
    else:
        write_outputs(out.parent, {out.name: format_run(shrunk, out)})
    typer.echo(f"run      {out}")
    with draft_outputs(out.parent) as draft:
        _show_run(shrunk, draft / chart_file.name)
    typer.echo(f"\nchart    {chart_file}")
    if stop_reason == _BY_CTRL_C:
        raise typer.Exit(130)  # the usual exit code after Ctrl-C


def _shrink_schedule(original: Any, violated: str | None, time_limit: float | None) -> tuple[Schedule, str]:
    """Return the shortest schedule found, and the reason why the search stopped early (empty if it did not)."""
    original_length = len(Schedule.of(original))
    deadline = monotonic() + (inf if time_limit is None else time_limit)
    best: Schedule | None = None
    is_terminal = sys.stderr is not None and sys.stderr.isatty()

    def note_progress(schedule: Schedule) -> None:
        """Remember and show the search's best schedule so far, and stop the search after the deadline."""
        nonlocal best
        best = schedule
        if is_terminal:
            typer.echo(f"\r{original_length} -> {len(schedule)} events  ", nl=False, err=True)
        if monotonic() >= deadline:
            raise TimeoutError

    try:
        return shrink_(original, violated, note_progress), ""
    except (KeyboardInterrupt, TimeoutError) as stop:
        if best is None:
            raise
        stop_reason = "at the time limit" if isinstance(stop, TimeoutError) else _BY_CTRL_C
        return best, stop_reason
    finally:
        if is_terminal:
            typer.echo("", err=True)


def _read_run_number(arguments: list[str]) -> int | None:
    """Return the number of a run in a folder; None if none is given."""
    if not arguments:
        return None
    if len(arguments) > 1 or not arguments[0].isdecimal():
        raise InputError(
            f"{quote_value(' '.join(arguments))} is not the number of a run", "give one number, such as 3"
        )
    return int(arguments[0])


def _run_model(
    where: Path, settings: list[str], seed: int | None, model_option: str | None
) -> AgreementModel:
    """Run the model that `where` names once, and return it. `model_option` is --model, which is refused here."""
    if where.suffix == ".json" or (where.is_dir() and str(where) not in load_catalogue("model")):
        raise InputError(f"the settings of the runs in {where} are recorded", f"remove {' '.join(settings)}")
    if model_option is not None:
        raise InputError(f"--model needs a folder of results, but {where} is a model", "remove --model")
    levels = single_levels_of(settings, None)
    # If a Mesa model takes any keyword argument, the user's settings become its parameters.
    model_class = add_open_parameters(load_model(str(where)), levels)
    reject_misspelt_keys_of_run(model_class.Scenario, levels)
    scenario = model_class.Scenario(**levels)
    if issubclass(model_class, MessageModel):  # the chart needs the trace of the messages
        return model_class(scenario, rng=seed or 0, traced=True).run()
    return model_class(scenario, rng=seed or 0).run()


def recorded_run(file: str, settings: Mapping[str, str]) -> AgreementModel:
    """Return the run of a run file."""
    if settings:
        raise InputError(f"the settings of the run in {file} are recorded", f"remove {', '.join(settings)}")
    model, log_messages = _repeat_run(Path(file), run=None, model_option=None)
    _show_log_messages(log_messages, min_level=WARNING)
    return model


class RunError(Exception):
    """A repeated run has failed. The message says whether it failed as recorded."""


def _repeat_run(
    where: Path, run: int | None, model_option: str | None, code: list[Path] | None = None
) -> tuple[AgreementModel, list[LogMessage]]:
    """Repeat the run in a run file, or the one with the number `run` in a folder.

    Return its model, and the log messages that say whether it ended as recorded. `model_option` is --model.
    """
    with forbid_sweeps():  # importing the user's file must not start a sweep
        model = None if model_option is None else load_model(model_option)
    if where.suffix == ".json":
        if run is not None:
            raise InputError(f"{where} contains one run", f"remove the run number {run}")
        with _collect_log_messages() as messages:
            return read_run(where, model, code=code), messages
    if where.is_file():
        raise InputError(f"{where} is neither a folder of results nor a run file", f"use {where.parent}")
    result = Result.open(where, code=code)
    if run is None:
        raise InputError(
            f"{where} contains {len(result.runs)} runs",
            f"add a run number, such as {_suggest_run_number(result)}",
        )
    with _collect_log_messages() as messages:
        return result.replay(run, model), messages


@contextmanager
def _collect_log_messages() -> Iterator[list[LogMessage]]:
    """Collect the messages about a run that the block repeats. If the run fails, show them and raise a RunError."""
    show_other_warning = warnings.showwarning
    messages: list[LogMessage] = []

    def collect_warning(message: Warning | str, category: type[Warning], *location: Any) -> None:
        if issubclass(category, VersionWarning):
            messages.append((WARNING, str(message)))
        else:
            show_other_warning(message, category, *location)

    def collect_record(record: LogRecord) -> bool:
        messages.append((record.levelno, record.getMessage()))
        return False  # as a filter, this keeps the record out of the log

    log = getLogger(replaying.__name__)
    log.addFilter(collect_record)
    log.setLevel(DEBUG)
    try:
        with warnings.catch_warnings():
            warnings.simplefilter("always", VersionWarning)
            warnings.showwarning = collect_warning  # type: ignore[assignment]  # it forwards all arguments
            yield messages
    except (Exception, SystemExit) as error:
        # `replaying` adds a note such as "... failed as recorded" to the error of a run. Without it, no run started.
        if not hasattr(error, "__notes__"):
            raise
        _show_log_messages(messages, min_level=WARNING)
        raise RunError(f"{error.__notes__[-1]}: {one_line(error)}") from error
    finally:
        log.removeFilter(collect_record)
        log.setLevel(NOTSET)


def _show_log_messages(messages: Iterable[LogMessage], min_level: int = DEBUG) -> None:
    """Show messages with at least the given level on standard error."""
    for level, text in messages:
        if level >= min_level:
            typer.echo(f"accord: {text}", err=True)


def _suggest_run_number(result: Result) -> str:
    """Return a run number as an example, if possible of a run that violates a property."""
    runs = result.runs
    columns = set(map(str, runs.columns))
    # each property has a second column NAME_step
    properties = [name for name in columns if f"{name}_step" in columns]
    has_violation = (runs[properties] == "violated").any(axis=1)
    if has_violation.any():
        violating_numbers = runs.loc[has_violation, "run"]
        return f"{violating_numbers.iloc[0]}, which violates a property"
    return str(runs["run"].iloc[0]) if len(runs) else "0"


def _show_run(model: AgreementModel, out: Path | None, window: tuple[float, float] | None = None) -> None:
    """Show the verdict, the first deals and the chart of a run. Write the chart to a file if `out` is given.

    With a `window`, the chart shows only the events between these two times.
    """
    lines = [str(model.verdict) if model.properties else _format_outcome(model)]
    # Some models can describe a deal, but keep no list of their deals.
    if hasattr(model, "deal_text") and hasattr(model, "deals") and model.deals:
        deals = [f"deal     {model.deal_text(deal)}" for deal in model.deals[:_MAX_SHOWN_DEALS]]
        lines += ["", *deals]
        omitted = len(model.deals) - len(deals)
        if omitted:
            lines.append(f"         and {omitted:,} more")
    has_messages = hasattr(model, "simulation")
    if out is not None or window is not None or has_messages:
        lines += _render_chart(model, out, window)
    typer.echo("\n".join(lines))


def _render_chart(model: AgreementModel, out: Path | None, window: tuple[float, float] | None) -> list[str]:
    """Return the lines that show the sequence chart of a run, and write the chart to `out` if that is given."""
    run = require_scheduler(model)
    if window is not None and run.simulation.latest is not None and read_trace(run).omitted:
        run = repeat_model(run, traced=True)  # the part can be among the events that the run has not kept
    chart = SequenceChart.of(run)
    if window is not None:
        chart = chart.between(*window)

    encoding = getattr(sys.stdout, "encoding", None) or "utf-8"
    columns = get_terminal_size((100, 24)).columns
    # `cut` limits the number of lines. A part that the user asked for gets the higher limit of charts in files.
    short_chart = chart.cut() if window is None else chart.cut(MOST_IN_FILE)
    text = short_chart.text(columns, encoding=encoding)
    if short_chart != chart:
        text += "\n  lines are left out; accord replay shows all lines of a part with --from and --to"
    if max(map(len, text.splitlines())) > columns:
        advice = "" if out is not None else "; use --out FILE.svg"
        text = f"the chart of {len(chart.parties)} parties is too wide for {columns} columns{advice}"

    if out is not None:
        chart.save(out)
    return ["", text]


def _format_outcome(model: AgreementModel) -> str:
    """Return the last values of a model that has no properties."""
    values = {"steps": model.counted_steps, **model.outcome()}
    width = max(map(len, values))
    return "\n".join(f"{name:<{width}}  {value}" for name, value in values.items())
