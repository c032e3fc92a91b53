"""Commands that list and explain what users can choose by name."""

from typing import Annotated

import typer
from accord.analysis.reports.catalogue_entries import KINDS, load_catalogue
from accord.analysis.reports.explaining import catalogue as catalogue_of
from accord.analysis.reports.explaining import show as explained

__all__ = ["list_", "show"]


def _complete_any(incomplete: str) -> list[str]:
    return sorted({name for kind in KINDS for name in load_catalogue(kind) if name.startswith(incomplete)})


def list_(
    kind: Annotated[
        str | None,
        typer.Argument(
            help="The kind of entries to list, such as conduct or network; or all.",
            autocompletion=lambda incomplete: [k for k in (*KINDS, "all") if k.startswith(incomplete)],
        ),
    ] = None,
) -> None:
    """List the models, studies, networks, rules and other entries.

    Without a kind, the command lists the models and all kinds. If you name a kind, it lists the entries of this kind,
    with one sentence each. The lists of conducts and protocols also name the models that can use each entry. The kind
    all lists the names of all entries.

    \b
    accord list
    accord list conducts
    accord list all
    """
    for line in catalogue_of(kind).splitlines():
        typer.echo(line)


def show(
    name: Annotated[
        str,
        typer.Argument(
            help="A name that accord list shows, a name from the literature, or the path of your own network.",
            autocompletion=_complete_any,
        ),
    ],
) -> None:
    """Explain a model, a rule, a protocol or another entry, with its parameters and references.

    For each parameter, the command shows its type, bounds, default and meaning. For a model, it also lists the columns
    of the results, with their units. You can also give a name from the literature, such as boulware. If several entries
    have this name, the command lists them with one line each. If entries of different kinds have the same name, write
    KIND:NAME to choose one entry. For your own file, the command shows its size and how accord reads it. A file that
    does not contain a network needs KIND, as in domain:flat.toml, valuation:market.csv or case:units.toml. A model, a
    rule or another part that you wrote has the name FILE.py:CLASS.

    \b
    accord show averaging
    accord show w-msr
    accord show boulware
    accord show conduct:random
    accord show data/mine.gml
    """
    typer.echo(explained(name))
