"""The command that finds out which parameter of a model matters most."""

from typing import Annotated

import typer
from accord.commands import options
from accord.commands.outcome_lines import show_report
lazy from accord.analysis.questions.sensitivity import ResponseError
lazy from accord.analysis.questions.sensitivity import sensitivity as sensitivity_

__all__ = ["sensitivity"]


def sensitivity(
    model: options.ModelName,
    response: Annotated[
        str,
        typer.Option(
            metavar="COLUMN",
            help="The response: a numeric column of the results, such as steps, a property, such as agreement, "
            "or a value at a step, such as disagreement@4.",
        ),
    ],
    more: options.MoreSettings = None,
    settings: options.Settings = None,
    method: Annotated[
        str, typer.Option(help="sobol: variance decomposition; morris: quick screening; pawn: distributions.")
    ] = "sobol",
    samples: Annotated[
        int | None,
        typer.Option(metavar="N", help="Number of samples. Default: 512 for sobol and pawn, 20 for morris."),
    ] = None,
    replicates: Annotated[
        int | None,
        typer.Option(
            metavar="N",
            min=1,
            help="Number of runs at each point. Default: 10, or 1 with language models or persons.",
        ),
    ] = None,
    seed: options.SeedOption = 0,
    workers: options.Workers = 1,
    out: options.Out = None,
    overwrite: options.Overwrite = False,
    time_limit: options.TimeLimit = None,
) -> None:
    """Find out which parameter of a model matters most for a response.

    A range such as rule.epsilon=0.1..0.5 contains all numbers between its ends, and traitors=0..6 contains whole
    numbers. The command runs the model at sampled values, and writes the indices, a figure and a report to
    results/MODEL-METHOD, or to the folder given with --out. If it is interrupted, the same command continues.

    \b
    accord sensitivity averaging network=karate traitors=0..6 "rule=linear,w-msr" --response steps
    accord sensitivity mine.py:MyModel size=10..50 p=0.1..0.9 --response Gini --method morris
    """
    try:
        found = sensitivity_(
            model,
            options.levels_of(settings, more, "sobol") or {},  # ranges stay texts
            response,
            method=method,
            samples=samples,
            replicates=replicates,
            seed=seed or 0,
            workers=workers,
            out=out,
            overwrite=overwrite,
            time_limit=time_limit,
        )
    except ResponseError as error:
        typer.echo(f"accord: {error}", err=True)
        raise typer.Exit(1) from None
    typer.echo(f"results  {found.result.folder}")
    show_report(found.report)
