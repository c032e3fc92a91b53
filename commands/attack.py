"""The commands that search strategies of traitors: the most harmful one, and the most profitable one."""

from pathlib import Path
from typing import Annotated, Any

import typer
from accord.commands import options
from accord.commands.outcome_lines import show_report
from accord.models.files.safe_names import file_name
lazy from accord.analysis.questions.attack import attack as attack_
lazy from accord.analysis.questions.attack_report import write_attack
lazy from accord.analysis.questions.incentives import incentives as search
lazy from accord.analysis.questions.incentives_report import write_incentives

__all__ = ["attack", "incentives"]

TraitorModel = Annotated[
    str,
    typer.Argument(
        help="Name of a model with traitors, or FILE.py:CLASS for your own model.",
        autocompletion=options.completing("model"),
    ),
]
Budget = Annotated[
    int,
    typer.Option(
        metavar="N", help="Number of strategies to try, in addition to each conduct with its defaults."
    ),
]
Replicates = Annotated[int, typer.Option(metavar="N", help="Number of runs with each strategy.")]
Checks = Annotated[
    int,
    typer.Option(
        metavar="N", help="Number of runs that re-evaluate the best strategies with fresh random numbers."
    ),
]


def attack(
    model: TraitorModel,
    more: options.MoreSettings = None,
    settings: options.Settings = None,
    response: Annotated[
        str | None,
        typer.Option(
            metavar="COLUMN",
            help="The result that the traitors want to change: a column of the runs with numbers or booleans, or a "
            "property, which they want to violate. In a market, the default is the smallest honest_change.",
        ),
    ] = None,
    smallest: Annotated[
        bool, typer.Option("--smallest", help="The traitors minimise the response instead of maximising it.")
    ] = False,
    budget: Budget = 100,
    replicates: Replicates = 5,
    checks: Checks = 50,
    seed: options.SeedOption = 0,
    workers: options.Workers = 1,
    out: options.Out = None,
    overwrite: options.Overwrite = False,
    time_limit: options.TimeLimit = None,
) -> None:
    """Search for the strategy of the traitors that does the most damage.

    A strategy is a conduct with its parameters, and the nodes of the traitors. If you give several levels of another
    parameter, the traitors also choose among them. The command compares the worst strategy with the conducts of the
    catalogue and with theory. It writes a report to results/attack-MODEL-COLUMN, or to the folder given with --out. If
    the search is interrupted, the same command continues it.

    \b
    accord attack averaging traitors=1 network=petersen --response final_mean
    accord attack generals traitors=1 "network=complete(n=5)" protocol=phase-king --response agreement
    accord attack servers traitors=1 "conduct=crash(at=0..100)" --response latency --workers 2
    """
    name = f"attack-{model.rpartition(':')[2].lower()}-{response or 'honest_gain'}"
    folder = out or Path("results") / file_name(name)
    found = attack_(
        model,
        options.with_own_parts(options.levels_of(settings, more, is_search=True) or {}),
        response,
        smallest=smallest,
        budget=budget,
        replicates=replicates,
        checks=checks,
        seed=seed or 0,
        workers=workers,
        out=folder,
        overwrite=overwrite,
        time_limit=time_limit,
    )
    report, worst = write_attack(found, folder)
    show_report(report)
    typer.echo(f"next     accord replay {worst}")


def incentives(
    model: TraitorModel,
    more: options.MoreSettings = None,
    settings: options.Settings = None,
    budget: Budget = 100,
    replicates: Replicates = 30,
    checks: Checks = 200,
    seed: options.SeedOption = 0,
    workers: options.Workers = 1,
    out: options.Out = None,
    overwrite: options.Overwrite = False,
    time_limit: options.TimeLimit = None,
) -> None:
    """Search for the lie that pays most for one party, and find how many lie in equilibrium.

    The model must have deals, or be a Society. The command searches the conduct and the node of one liar among honest
    parties. It then runs this conduct with all numbers of liars. It writes a report to results/incentives-MODEL, or to
    the folder given with --out. If the search is interrupted, the same command continues it.

    \b
    accord incentives market "valuation=private-values(buyers=3)" institution=first-price trader=truthful periods=1
    accord incentives dispatch "conduct=misreport(factor=1..2)" --budget 20 --replicates 10 --checks 20
    """
    folder = out or Path("results") / file_name(f"incentives-{model.rpartition(':')[2].lower()}")
    factors = options.with_own_parts(options.levels_of(settings, more, is_search=True) or {})
    sizes: dict[str, Any] = {"budget": budget, "replicates": replicates, "checks": checks, "seed": seed or 0}
    found = search(
        model, factors, **sizes, workers=workers, out=folder, overwrite=overwrite, time_limit=time_limit
    )
    show_report(write_incentives(found, folder))
