"""The command line: all commands, and what their errors look like.

Large packages are imported only when a command needs them. Help and tab completion are therefore fast.
"""

import logging
import sys
from collections.abc import Callable
from itertools import chain
from typing import Annotated, Any

import typer
from accord import __version__
from accord.commands.attack import attack, incentives
from accord.commands.caution_lines import show_warnings_briefly, take_unseen_cautions
from accord.commands.exploring import check, explore
from accord.commands.fit import fit
from accord.commands.folders import bundle, compare, merge, verify
from accord.commands.listing import list_, show
from accord.commands.memory import cause
from accord.commands.playing import play
from accord.commands.reports import odd, plot
from accord.commands.runs import RunError, replay, shrink
from accord.commands.sensitivity import sensitivity
from accord.commands.sweeps import resume, run, sweep
from accord.commands.threshold import threshold
from accord.commands.watching import watch
from accord.core.cautions import Caution
from accord.core.error_places import locate_error
from accord.core.errors import InputError
from accord.core.printing import escape_unknown_letters
from typer.core import TyperGroup
lazy from accord.analysis.reports.citation import format_citation

__all__ = ["main"]

EXIT_CODES = """Exit codes: 0 success; 1 some runs failed, crashed or reached the time limit (the results of all other
runs are saved), a bug stopped a figure or measure, accord verify found a faulty file, accord compare found a
difference, accord replay cannot repeat a run, accord explore or accord check did not prove a property, or accord
sensitivity cannot use the response of the runs; 2 invalid input (no run was started), or a file that cannot be read or
written; 3 a bug in accord (--debug shows the traceback); 130 stopped by Ctrl-C or SIGTERM."""

TASKS: dict[str, tuple[Callable[..., None], ...]] = {
    "Look around": (list_, show, watch, play),
    "Run experiments": (run, sweep, resume),
    "Read results": (plot, replay, odd),
    "Answer a question": (sensitivity, threshold, attack, incentives, fit),
    "Check a protocol": (explore, shrink, check),
    "Keep and share results": (verify, compare, merge, bundle),
}
"""The commands, in the groups that the help shows."""


class _Tasks(TyperGroup):
    """The commands of accord. The classes of the arguments are private in typer."""

    def format_commands(self, ctx: Any, formatter: Any) -> None:
        """List the commands by task, each with its first sentence. typer needs rich for this, which loads slowly."""
        width = max(map(len, self.commands))
        for task, functions in TASKS.items():
            names = [each.__name__.rstrip("_") for each in functions]
            with formatter.section(task):
                formatter.write_dl(
                    [(name.ljust(width), self.commands[name].get_short_help_str(200)) for name in names]
                )

    def invoke(self, ctx: Any) -> Any:
        """Run a command. If it has no such option, but accepts parameters of models, say how to write them."""
        try:
            return super().invoke(ctx)
        except Exception as error:
            wrong: Any = error
            if hasattr(wrong, "possibilities") and wrong.ctx:
                name = str(getattr(wrong, "option_name", "")).lstrip("-").replace("-", "_")
                if name and any("--set" in each.opts for each in wrong.ctx.command.params):
                    wrong.message = (
                        f"{wrong.message.rstrip('.')}; write a parameter of the model as {name}=VALUE."
                    )
            raise


app = typer.Typer(
    name="accord",
    cls=_Tasks,
    help="Agent-based models of negotiation, trade and agreement in which some parties lie.",
    epilog=EXIT_CODES,
    no_args_is_help=True,
    rich_markup_mode=None,
    pretty_exceptions_enable=False,
    context_settings={"help_option_names": ["-h", "--help"]},
)


@app.callback(invoke_without_command=True)
def accord(
    version: Annotated[
        bool, typer.Option("--version", help="Show the version and how to cite accord.")
    ] = False,
    debug: Annotated[bool, typer.Option("--debug", help="Show tracebacks of errors.")] = False,
) -> None:
    """Agent-based models of negotiation, trade and agreement in which some parties lie."""
    if version:
        typer.echo(f"accord {__version__}\nTo cite accord: {format_citation()}")
        raise typer.Exit


for _command in chain(*TASKS.values()):
    app.command(_command.__name__.rstrip("_"))(_command)

_commands = typer.main.get_command(app)  # built once, because `app()` would build all commands in each call


class _Log(logging.Handler):
    """Shows what a command has read, in one line for each file, and notes on the model."""

    def emit(self, record: logging.LogRecord) -> None:
        if hasattr(record, "caution"):  # the command shows it below the results
            return
        label = "note" if record.levelno > logging.INFO else "read"
        if isinstance(record.msg, Caution):
            label = "caution"
            if not take_unseen_cautions([record.msg]):
                return
        typer.echo(f"{label:<8} {record.getMessage()}", err=getattr(record, "stderr", False))


def main(arguments: list[str] | None = None) -> None:
    """Run the command line, and exit with one of `EXIT_CODES`."""
    escape_unknown_letters()
    arguments = sys.argv[1:] if arguments is None else arguments
    debug = "--debug" in arguments
    # the option --debug is accepted at any position
    arguments = [each for each in arguments if each != "--debug"]
    log = logging.getLogger("accord")
    log.handlers = [_Log()]
    log.setLevel(logging.INFO)
    try:
        with show_warnings_briefly():
            _commands(args=arguments, prog_name="accord")
    except SystemExit as end:
        if end.code == 130:  # typer converts a KeyboardInterrupt to this code
            stop = getattr(end.__context__, "__cause__", None)
            text = str(stop or "") or "stopped"
            typer.echo(f"accord: {text}", err=True)
        raise
    except Exception as error:
        if debug:
            raise
        text, code = _explain_error(error)
        typer.echo(f"accord: {text}", err=True)
        sys.exit(code)


def _explain_error(error: Exception) -> tuple[str, int]:
    """Return what the user reads about an error, and the exit code."""
    place = locate_error(error)
    if isinstance(error, InputError):
        return f"{error}{place}", 2
    if isinstance(error, RunError):
        return f"{error}{place}; --debug shows the traceback", 1
    if isinstance(error, MemoryError):
        reason = f" ({error})" if str(error) else ""
        return f"this machine has not enough memory{reason} for {cause(error)}", 2
    if isinstance(error, OSError):
        return f"{error.filename or 'output'}: {error.strerror or error}{place}", 2
    if place:
        return f"{type(error).__name__}: {error}{place}; --debug shows the traceback", 1
    return f"a bug: {type(error).__name__}: {error}; --debug shows the traceback", 3


if __name__ == "__main__":
    main()
