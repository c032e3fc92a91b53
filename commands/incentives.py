"""The command that searches for the most profitable lie."""

from pathlib import Path

from accord.commands import options
from accord.commands.attack import Budget, Checks, Replicates, TraitorModel
from accord.commands.reports import show_report
from accord.models.files.safe_names import file_name

__all__ = ["incentives"]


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
    time_limit: options.TimeLimit = None,
) -> None:
    """Search for the lie that pays most for one party, and find how many will tell it.

    The model must have deals. The command searches the conduct and the node of one liar among honest parties. It then
    runs this conduct with all numbers of liars. It writes a report to results/incentives-MODEL, or to the folder given
    with --out. If the search is interrupted, the same command continues it.

    \b
    accord incentives market institution=call-auction trader=truthful periods=1
    accord incentives dispatch 'conduct=misreport(factor=1..2)' --budget 20 --replicates 10 --checks 20
    """
    from accord.analysis.questions.incentives import incentives as search
    from accord.analysis.questions.incentives_report import write_incentives

    folder = out or Path("results") / file_name(f"incentives-{model.rpartition(':')[2].lower()}")
    found = search(
        model,
        options.with_own_parts(options.levels_of(settings, more) or {}),
        budget=budget,
        replicates=replicates,
        checks=checks,
        seed=seed or 0,
        workers=workers,
        out=folder,
        time_limit=time_limit,
    )
    show_report(write_incentives(found, folder))
