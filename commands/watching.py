"""The command that opens models and results in the browser."""

from pathlib import Path
from typing import Annotated

import typer
from accord.commands import options
from accord.commands.runs import recorded_run
from accord.core.errors import InputError
lazy from accord.agents.language.meter import Meter
lazy from accord.agents.language.speaker import find_language_model_parts
lazy from accord.analysis.browser.address import Address
lazy from accord.analysis.browser.server import serve
lazy from accord.analysis.browser.site import Site
lazy from accord.analysis.subjects.model_types import has_schedule
lazy from accord.core.parameters import get_public_name, has_own_code
lazy from accord.core.typed_text import format_parameter, format_with_tuples
lazy from accord.experiments.stored_code.class_loading import register_code
lazy from accord.models.catalogue import models

__all__ = ["watch"]


def watch(
    model: Annotated[
        str | None,
        typer.Argument(
            metavar="[MODEL|FILE.json|FOLDER]",
            help="Name of a model, FILE.py:CLASS for your own model, a run file, or a folder of results.",
            autocompletion=options.completing("model"),
        ),
    ] = None,
    more: options.MoreSettings = None,
    settings: options.Settings = None,
    seed: options.SeedOption = None,
    results: Annotated[Path | None, typer.Option(help="A results folder to show.")] = None,
    host: Annotated[
        str,
        typer.Option(
            help="Address on which the server listens. With localhost, only this machine can open the page."
        ),
    ] = "localhost",
    port: Annotated[
        int, typer.Option(help="Port of the server. 0 selects a free port.", min=0, max=65535)
    ] = 8765,
    name: Annotated[
        list[str] | None,
        typer.Option(
            metavar="NAME",
            help="Another host name in the address of the page, such as the name of a proxy. You can repeat this "
            "option. The names and addresses of this machine are always accepted.",
        ),
    ] = None,
    show: Annotated[bool, typer.Option("--open/--no-open", help="Open the page in a browser.")] = True,
    budget: options.Budget = None,
    code: options.Code = None,
) -> None:
    """Watch a model in the browser, or explore the results of a sweep.

    \b
    accord watch
    accord watch averaging "network=complete(n=10)" traitors=2 conduct=stubborn rule=w-msr
    accord watch negotiation tactic=person domain=flat
    accord watch mine.py:MyModel
    accord watch explored/minimum-termination.json
    accord watch results/traitors
    """
    if model is not None and model not in models and Path(model).is_dir():
        if results is not None:
            raise InputError(f"{model} is a folder, and --results names another one", "name only one of them")
        results, model = Path(model), None
    if results is not None:
        register_code(results, code)
    elif code:
        raise InputError(
            "--code names the classes of a results folder", "name the folder: accord watch FOLDER"
        )
    levels = options.single_levels_of(settings, more)
    chosen = {factor: format_with_tuples(level) for factor, level in levels.items()}
    run = recorded_run(model, chosen) if model is not None and model.endswith(".json") else None
    site = Site.of(None if run else model, results)
    site.allowance.meter = Meter(options.budget_of(budget))
    page = "/?results" if results else "/"
    if run is not None:
        recorded = Address.of(get_public_name(type(run)), run.scenario, run.seed.number, run.seed.replicate)
        assert has_schedule(run)
        site.schedules = {str(recorded): run.schedule}
        site.run_file = str(model)
        page = str(recorded.at(0))
    elif model is not None:
        known = model if model in site.models else list(site.models)[-1]
        address = Address(known, chosen, seed or 0)
        scenario = address.scenario(site.model(known))
        site.code.add_parts(" ".join(chosen.values()))
        site.own_parts = {known: {field: str(part) for field, part in scenario if has_own_code(part)}}
        named = Address.of(known, scenario, address.seed)
        site.allowance.named = named if find_language_model_parts(scenario) else None
        given = {key: format_parameter(scenario, key) for key in chosen if key in scenario.model_fields_set}
        requested = Address(known, {**named.settings, **given}, address.seed)
        page = requested.link if chosen or seed is not None else str(named)
    elif chosen:
        raise InputError(
            f"{', '.join(chosen)} cannot be set without a model", "name the model: accord watch MODEL"
        )
    if seed is not None and (model is None or run is not None):
        typer.echo(f"accord: --seed {seed} has no effect here; use it with the name of a model", err=True)
    serve(
        site,
        page,
        host=host,
        port=port,
        names=name or (),
        show=show,
        tell=lambda url: typer.echo(f"page     {url}  (Ctrl-C stops the server)"),
    )
