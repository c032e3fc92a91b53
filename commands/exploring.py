"""Commands that prove properties of small systems, and check histories of real ones."""

from pathlib import Path
from typing import Annotated

import typer
from accord.commands.options import check_writable, completing, items_of
from accord.models.files.safe_names import file_name
lazy from accord.analysis.styles.state_graph import check_format, save_states
lazy from accord.core.text_form import parse_text_form, text_to_value
lazy from accord.experiments import explore as explore_
lazy from accord.experiments.replays.run_file import format_run
lazy from accord.experiments.storage.outputs import write_outputs
lazy from accord.models.stores.jepsen_reader import read_history
lazy from accord.models.stores.linearizability import linearizable
lazy from accord.models.verdict import Status

__all__ = ["check", "explore"]


def explore(
    protocol: Annotated[
        str,
        typer.Argument(
            help="Name of a protocol or of a lock, with or without parameters.",
            autocompletion=completing("protocol"),
        ),
    ],
    n: Annotated[
        int | None,
        typer.Option(
            "--n",
            metavar="N",
            min=1,
            help="Number of parties. Default: as many as inputs, or 3. For locks: number of threads. Default: 2.",
        ),
    ] = None,
    inputs: Annotated[
        list[str] | None,
        typer.Option(
            metavar="VALUES",
            help='Inputs of the parties, such as "0,1,1", or all for every combination of 0 and 1. Default: all if the '
            "search is short, and otherwise 0 for party 0, and 1 for all others. A repeated option continues the list.",
        ),
    ] = None,
    crashes: Annotated[
        int, typer.Option(metavar="K", min=0, help="Maximum number of parties that crash.")
    ] = 0,
    traitors: Annotated[int, typer.Option(metavar="K", min=0, help="Number of parties that lie.")] = 0,
    conduct: Annotated[
        str, typer.Option(help="Behaviour of the traitors.", autocompletion=completing("conduct"))
    ] = "equivocating",
    placement: Annotated[
        str, typer.Option(help="Placement of the traitors.", autocompletion=completing("placement"))
    ] = "first",
    f: Annotated[
        int | None,
        typer.Option(
            "--f",
            metavar="K",
            min=0,
            help="Number of faulty parties for which the protocol is configured. Default: all that crash or lie.",
        ),
    ] = None,
    properties: Annotated[
        list[str] | None,
        typer.Option(
            "--property", metavar="NAME", help="Explore only this property. You can repeat this option."
        ),
    ] = None,
    max_states: Annotated[
        int, typer.Option(metavar="N", min=1, help="End the search after this number of states.")
    ] = 1_000_000,
    time_limit: Annotated[
        float | None, typer.Option(metavar="SECONDS", help="End the search after this time.")
    ] = None,
    out: Annotated[
        Path,
        typer.Option(
            metavar="FOLDER", help="Folder for the run files of counterexamples, PROTOCOL-PROPERTY.json."
        ),
    ] = Path("explored"),
    graph: Annotated[
        Path | None,
        typer.Option(metavar="FILE", help="Save the state graph to this .graphml, .svg, .pdf or .png file."),
    ] = None,
) -> None:
    """Visit every schedule of a small system, and prove its properties or find a shortest counterexample.

    A schedule is an order of events, with the results of coin flips. Events are starts, timers, crashes and arrivals of
    messages. The command writes a run file for each violated property, which accord replay reads. The exit code is 1
    unless all promised properties are proved.

    \b
    accord explore minimum --n 3 --crashes 1 --inputs "0,1,1"
    accord explore "ben-or(coin=zero)" --f 1 --inputs "0,1,1"
    accord explore "bracha(echo=2, amplify=2, deliver=2)" --n 4 --traitors 1 --property agreement
    accord explore ticket --n 3
    """
    if graph is not None:
        check_format(graph)
        check_writable(graph)
    chosen_inputs = None
    if inputs:
        chosen_inputs = "all" if "all" in inputs else [*map(text_to_value, items_of(inputs))]
    found = explore_(
        protocol,
        n,
        chosen_inputs,
        crashes=crashes,
        traitors=traitors,
        conduct=conduct,
        placement=placement,
        f=f,
        properties=properties,
        max_states=max_states,
        time_limit=time_limit,
    )
    typer.echo(str(found))

    protocol_name = parse_text_form(protocol)[0].rpartition(":")[2]
    runs = {name: answer.run for name, answer in found.items() if answer.run is not None}
    paths = {name: out / f"{file_name(f'{protocol_name}-{name}')}.json" for name in runs}
    if runs:
        write_outputs(out, {paths[name].name: format_run(run, paths[name]) for name, run in runs.items()})

    for name, answer in found.items():
        if name in paths:
            typer.echo(f"{'run':<14} {paths[name]}")
        if answer.operations or answer.repeated:
            typer.echo(f"{name} fails after these operations:")
        for operation in answer.operations:
            typer.echo(f"  {operation}")
        if answer.repeated:
            typer.echo("  and these, again and again:")
        for operation in answer.repeated:
            typer.echo(f"    {operation}")
    if graph is not None:
        typer.echo(f"{'graph':<14} {save_states(found.graph(), graph)}")
    if not found.is_totally_correct:
        raise typer.Exit(1)


def check(
    history: Annotated[Path, typer.Argument(metavar="FILE", help="A recorded history of a real system.")],
    initial: Annotated[
        str | None, typer.Option(metavar="VALUE", help="The initial value of every key. Default: null.")
    ] = None,
    keyed: Annotated[
        bool,
        typer.Option("--keyed", help="Each value is a list of a key and a value, as in jepsen.independent."),
    ] = False,
    budget: Annotated[
        int, typer.Option(metavar="N", min=1, help="Maximum number of partial orders to try for each key.")
    ] = 100_000,
) -> None:
    """Check whether the recorded history of a real system is linearizable.

    The file has the operations of Jepsen as JSON, EDN or a log: a list of events, or one event in each line. An event
    has the keys process, type (invoke, ok, fail or info), f (read, write or cas), value and, if there are several
    registers, key. If the history is not linearizable, the command shows a minimal set of operations that no order
    explains. The exit code is 1 unless the history is linearizable.

    \b
    accord check history.json
    accord check history.json --initial 0
    """
    operations = read_history(history, keyed=keyed)
    found = linearizable(operations, None if initial is None else text_to_value(initial), budget)
    typer.echo(f"operations     {len(operations):,}")
    reason = (
        "no operation read a value, so every order explains the history" if found.vacuous else found.reason
    )
    typer.echo(f"linearizable   {found.status}" + (f": {reason}" if reason else ""))
    if found.status is not Status.HELD:
        raise typer.Exit(1)
