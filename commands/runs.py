"""Commands that repeat a single run, show it, and shorten its schedule."""

import sys
import warnings
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from logging import DEBUG, ERROR, NOTSET, WARNING, LogRecord, getLogger
from math import inf
from pathlib import Path
from time import monotonic
from typing import TYPE_CHECKING, Annotated, Any

import typer
from accord.agents.language.records import Usage
from accord.analysis.reports.catalogue_entries import load_catalogue
from accord.commands.options import Code, Model, check_writable, single_levels_of
from accord.core.errors import InputError, quote_value
from accord.core.shell import format_shell_command
from accord.core.text_form import has_address_colon

if TYPE_CHECKING:
    from accord.experiments import Result
    from accord.models import AgreementModel
    from accord.models.messages.trace import Schedule

__all__ = ["RunError", "recorded_run", "replay", "shrink"]


Run = Annotated[Path, typer.Argument(metavar="FOLDER|FILE.json", help="A results folder, or a run file.")]
Number = Annotated[int | None, typer.Argument(metavar="RUN", help="Number of the run in the folder.", min=0)]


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
        int | None,
        typer.Option(metavar="N", min=0, help="For a model: the random seed. Default: 0."),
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
    window = None
    if start is not None or end is not None:
        window = (start or 0.0, inf if end is None else end)
    if window is not None and window[0] > window[1]:
        raise InputError(
            f"--from {window[0]:g} must not be later than --to {window[1]:g}; exchange the two times"
        )
    if out is not None:
        check_writable(out)

    arguments = [*(settings or []), *(more or [])]
    has_settings = any("=" in argument for argument in arguments)
    is_new = has_settings or _names_model(where)
    if seed is not None and not is_new:
        raise InputError(f"--seed {seed} needs a model, and {where} has recorded runs; remove --seed")

    messages: list[LogMessage] = []
    finished: AgreementModel | None = None
    with Usage() as usage:
        try:
            if is_new:
                finished = _new_run(where, arguments, seed, model)
            else:
                finished, messages = _run_of(where, _run_number(arguments), model, code)
        finally:  # the answers also explain a run that fails
            if usage.answers:
                from accord.analysis.reports.dialogue import describe_dialogue

                typer.echo("\n".join([*describe_dialogue(usage, finished), ""]))

    skipped = getattr(getattr(finished, "script", None), "skipped", 0)
    if skipped:
        typer.echo(
            f"skipped  {skipped} choices of the schedule, because they were impossible when their turn came"
        )
    _show_run(finished, out, window)
    _tell(messages)
    if any(level >= ERROR for level, _ in messages):
        raise typer.Exit(1)


def _names_model(where: Path) -> bool:
    """Return whether an argument is the name or the address of a model, and no folder or file."""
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
    from accord.analysis.subjects.model_types import has_schedule
    from accord.experiments import write_run
    from accord.models.messages.trace import Schedule

    if out is None:
        out = where.with_suffix(".shrunk.json") if run is None else where / "shrunk" / f"{run}.json"
    if out.suffix != ".json":
        raise InputError(f"{out}: a run file must end in .json; use {out.with_suffix('.json')}")

    original, messages = _run_of(where, run, model, code)
    _tell(messages, WARNING)
    check_writable(out)
    before = len(Schedule.of(original))
    schedule, stopped = _shrunk(original, violated, time_limit)
    shrunk = schedule.replay(original)
    assert has_schedule(shrunk)
    lasting = shrunk.script is not None and shrunk.script.lasting

    line = f"shrunk   from {before} to {len(schedule)} events; {schedule.until} is still violated"
    if lasting:
        line += ", even after all events that must happen"
    if stopped:
        line += f"; stopped {stopped}; continue with: {format_shell_command('accord', 'shrink', out)}"
    typer.echo(line)
    typer.echo(f"run      {write_run(shrunk, out)}")
    _show_run(shrunk, out.with_suffix(".svg"))
    if stopped == _BY_CTRL_C:
        raise typer.Exit(130)


_BY_CTRL_C = "by Ctrl-C"


def _shrunk(original: Any, violated: str | None, time_limit: float | None) -> tuple["Schedule", str]:
    """Return the shortest schedule found, and the reason why the search stopped early (empty if it did not)."""
    from accord.models.messages.shrinking import shrink as shrink_
    from accord.models.messages.trace import Schedule

    before = len(Schedule.of(original))
    end = monotonic() + (inf if time_limit is None else time_limit)
    best: Schedule | None = None
    is_terminal = sys.stderr is not None and sys.stderr.isatty()

    def watch(schedule: Schedule) -> None:
        nonlocal best
        best = schedule
        if is_terminal:
            typer.echo(f"\r{before} -> {len(schedule)} events  ", nl=False, err=True)
        if monotonic() >= end:
            raise TimeoutError

    try:
        return shrink_(original, violated, watch), ""
    except (KeyboardInterrupt, TimeoutError) as stop:
        if best is None:
            raise
        return best, "at the time limit" if isinstance(stop, TimeoutError) else _BY_CTRL_C
    finally:
        if is_terminal:
            typer.echo("", err=True)


def _run_number(arguments: list[str]) -> int | None:
    """Return the number of a run in a folder; None if none is given."""
    if not arguments:
        return None
    if len(arguments) > 1 or not arguments[0].isdecimal():
        raise InputError(
            f"{quote_value(' '.join(arguments))} is not the number of a run; give one number, such as 3"
        )
    return int(arguments[0])


def _new_run(where: Path, settings: list[str], seed: int | None, named: str | None) -> "AgreementModel":
    """Run a model once, and return it."""
    from accord.experiments.user_code.loading import load_model
    from accord.models import MessageModel
    from accord.models.mesa_model import add_open_parameters

    if where.suffix == ".json" or (where.is_dir() and str(where) not in load_catalogue("model")):
        raise InputError(f"the settings of the runs in {where} are recorded; remove {' '.join(settings)}")
    if named is not None:
        raise InputError(f"--model needs a folder of results, but {where} is a model; remove --model")
    levels = single_levels_of(settings, None)
    kind = add_open_parameters(load_model(str(where)), levels)
    scenario = kind.Scenario(**levels)
    if issubclass(kind, MessageModel):
        return kind(scenario, rng=seed or 0, traced=True).run()
    return kind(scenario, rng=seed or 0).run()


def recorded_run(file: str, settings: Mapping[str, str]) -> "AgreementModel":
    """Return the run of a run file."""
    if settings:
        raise InputError(f"the settings of the run in {file} are recorded; remove {', '.join(settings)}")
    model, messages = _run_of(Path(file), None, None)
    _tell(messages, WARNING)
    return model


class RunError(Exception):
    """A repeated run has failed. The message says whether it failed as recorded."""


LogMessage = tuple[int, str]
"""A sentence about a run and its record, with its level in a log."""


def _run_of(
    where: Path, run: int | None, named: str | None, code: list[Path] | None = None
) -> tuple["AgreementModel", list[LogMessage]]:
    """Repeat a run. Return its model, and the messages about the run and its record."""
    from accord.experiments import Result, read_run
    from accord.experiments.user_code.loading import forbid_sweeps, load_model

    with forbid_sweeps():
        model = None if named is None else load_model(named)
    if where.suffix == ".json":
        if run is not None:
            raise InputError(f"{where} contains one run; remove the run number {run}")
        with _collect_messages() as messages:
            return read_run(where, model, code=code), messages
    if where.is_file():
        raise InputError(f"{where} is neither a folder of results nor a run file; use {where.parent}")
    result = Result.open(where, code=code)
    if run is None:
        raise InputError(
            f"{where} contains {len(result.runs)} runs; add a run number, such as {_example(result)}"
        )
    with _collect_messages() as messages:
        return result.replay(run, model), messages


@contextmanager
def _collect_messages() -> Iterator[list[LogMessage]]:
    """Collect the messages about a run that the block repeats. If the run fails, show them and raise a RunError."""
    from accord.experiments import VersionWarning
    from accord.experiments.executors.block import one_line
    from accord.experiments.sharing import replaying

    usual = warnings.showwarning
    messages: list[LogMessage] = []

    def show(message: Warning | str, category: type[Warning], *where: Any) -> None:
        if issubclass(category, VersionWarning):
            messages.append((WARNING, str(message)))
        else:
            usual(message, category, *where)

    def keep(record: LogRecord) -> bool:
        messages.append((record.levelno, record.getMessage()))
        return False

    log = getLogger(replaying.__name__)
    log.addFilter(keep)
    log.setLevel(DEBUG)
    try:
        with warnings.catch_warnings():
            warnings.simplefilter("always", VersionWarning)
            warnings.showwarning = show  # type: ignore[assignment]  # it forwards all arguments
            yield messages
    except (Exception, SystemExit) as error:
        if not hasattr(error, "__notes__"):  # the run did not start
            raise
        _tell(messages, WARNING)
        raise RunError(f"{error.__notes__[-1]}: {one_line(error)}") from error
    finally:
        log.removeFilter(keep)
        log.setLevel(NOTSET)


def _tell(messages: Iterable[LogMessage], least: int = DEBUG) -> None:
    """Show messages with at least the given level on standard error."""
    for level, text in messages:
        if level >= least:
            typer.echo(f"accord: {text}", err=True)


def _example(result: "Result") -> str:
    """Return a run number as an example, if possible of a run that violates a property."""
    runs = result.runs
    names = set(map(str, runs))
    properties = [name for name in names if f"{name}_step" in names]
    violated = runs[(runs[properties] == "violated").any(axis=1)]
    number = next(iter(violated["run"] if len(violated) else runs["run"]), 0)
    return f"{number}, which violates a property" if len(violated) else str(number)


_DEALS = 10  # number of deals that fit in a terminal


def _show_run(model: "AgreementModel", out: Path | None, window: tuple[float, float] | None = None) -> None:
    """Show the verdict, the first deals and the chart of a run. Write the chart to a file if `out` is given.

    With a `window`, the chart shows only the events between these two times.
    """
    lines = [str(model.verdict) if model.properties else _outcome_lines(model)]
    if hasattr(model, "deal_text") and hasattr(model, "deals") and model.deals:  # a society has no list
        deals = [f"deal     {model.deal_text(deal)}" for deal in model.deals[:_DEALS]]
        more = len(model.deals) - len(deals)
        lines += ["", *deals, *([f"         and {more:,} more"] if more else [])]
    if out is not None or window is not None or hasattr(model, "simulation"):
        from shutil import get_terminal_size

        from accord.analysis.run_plots.sequences.chart import MOST_IN_FILE, SequenceChart
        from accord.core.side_effects import SideEffectError

        try:
            chart = SequenceChart.of(model)
        except SideEffectError as error:
            if out is not None:  # a script must not go on without its file
                raise
            typer.echo("\n".join([*lines, "", f"no chart: {error}"]))
            return
        if window is not None:
            chart = chart.between(*window)
        encoding = getattr(sys.stdout, "encoding", None) or "utf-8"
        columns = get_terminal_size((100, 24)).columns
        short = chart.cut() if window is None else chart.cut(MOST_IN_FILE)
        text = short.text(columns, encoding=encoding)
        if short != chart:
            text += "\n  lines are left out; accord replay shows all lines of a part with --from and --to"
        if max(map(len, text.splitlines())) > columns:
            way_out = "" if out is not None else "; use --out FILE.svg"
            text = f"the chart of {len(chart.parties)} parties is too wide for {columns} columns{way_out}"
        lines += ["", text]
        if out is not None:
            lines += ["", f"chart    {chart.save(out)}"]
    typer.echo("\n".join(lines))


def _outcome_lines(model: "AgreementModel") -> str:
    """Return the last values of a model that has no properties."""
    values = {"steps": model.clock, **model.outcome()}
    return "\n".join(f"{name:<{max(map(len, values))}}  {value}" for name, value in values.items())
