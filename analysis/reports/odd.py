"""ODD descriptions: a model and its runs, described in the form that journals for agent-based models ask for.

The protocol ODD (Overview, Design concepts, Details) defines seven elements [1]_. The texts come from the docstrings of
the model and of the chosen rules, networks and other objects. The parameters, seeds and versions come from the runs.

In the docstring of a model, the first paragraph is its purpose, and the next paragraphs describe its process. Below
them, paragraphs with a bold heading describe the design concepts::

    **Learning.** Sellers raise their prices after a sale.

References
----------
.. [1] V. Grimm et al., "The ODD protocol for describing agent-based and other simulation models: a second update to
       improve clarity, replication, and structural realism", Journal of Artificial Societies and Social Simulation 23
       (2020) 7, doi:10.18564/jasss.4259.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import chain
from pathlib import Path
from typing import Any, NamedTuple

import pandas as pd

from ...core.columns import Column
from ...core.errors import InputError
from ...core.fields import explained
from ...core.parameters import get_public_name
from ...core.shell import format_shell_command
from ...core.typed_text import format_as_typed
from ...experiments.designs.attack_levels import expand_attacks
from ...experiments.designs.level_forms import level_to_label
from ...experiments.designs.typed_levels import describe_typed_levels
from ...experiments.folders.links import check_destination
from ...experiments.frames.columns import factor_dtype
from ...experiments.plans.plan import Plan
from ...experiments.result import Result
from ...experiments.storage.manifest import get_stored_files
from ...experiments.storage.outputs import write_outputs
from ...experiments.storage.revisions import format_resume_advice
from ...experiments.stored_code.stored_files import StoredFiles
from ...experiments.user_code.loading import find_known_model, get_model_address
from ...experiments.user_code.provenance import read_package_versions
from ...models.agreement import AgreementModel
from ...models.declarations import Feature, parse_enum_members
from ..labels import heading, range_of
from ..runs.moves import are_all_conducts_changed, describe_moves
from ..runs.stored_fields import UNKNOWN
from ..statistics.excerpts import EXCERPT_ROWS
from .class_descriptions import describe_class
from .escaping import escape_markdown, format_code
from .methods import describe_design, describe_provenance
from .references import References, list_cited_works
from .sources import Settings, collect_settings, find_used_entries, has_effect, walk_used_parts
from .tables import format_markdown_row

__all__ = ["write_odd"]

_TEMPLATE = """# {title}: ODD description

This description follows the ODD protocol (Overview, Design concepts, Details) [{protocol}].

## 1. Purpose and patterns

{purpose}

{question}

The verdict on a run says which of these patterns the run shows:

{patterns}

## 2. Entities, state variables and scales

{entities}

{variables}

Time passes in discrete steps. The parameter `max_steps` limits their number.

## 3. Process overview and scheduling

{process}

## 4. Design concepts

{concepts}

**Stochasticity.** The seed and the number of the replicate determine all random numbers. The network, the initial
state, the placement of traitors, the channel, the conduct of traitors, the schedule and coin flips have separate
streams of random numbers.

**Observation.** Each run records its verdict, its number of steps, and the values in this table:

{outcomes}

## 5. Initialization

The parameters determine the initial state. Section 7 explains the rules, networks and other objects that they name.

{parameters}

## 6. Input data

{files}

## 7. Submodels

{submodels}

## Simulation experiments

{experiments}

## References

{references}
"""

_UNKNOWN_CLASS_WARNING = (
    "*Check this table. accord cannot rebuild the settings that use your own classes, so it shows the general defaults "
    "for them. The runs may have used other values where a default depends on another parameter.*"
)

_ENTITIES = {
    Feature.NETWORK: "Each party is a node of a network.",
    Feature.OPINIONS: "Each party has an opinion, which is a number.",
    Feature.MESSAGES: "Parties send messages to each other.",
    Feature.STORE: "Some parties are servers, which store data. The others are clients, which write and read the data.",
    Feature.DEALS: "Parties make deals with each other.",
}


class _Subject(NamedTuple):
    """What a description is about: a model with its finished or planned runs."""

    model: type[AgreementModel]
    runs: pd.DataFrame
    files: StoredFiles  # the input files, which the text names without their absolute paths
    experiments: list[str]  # the lines of the section "Simulation experiments"
    question: str | None = None


def write_odd(
    source: type[AgreementModel] | Result, folder: Path | str, factors: Mapping[str, Any] | None = None
) -> Path:
    """Write the ODD description of a model, or of the runs of a sweep.

    Parameters
    ----------
    source
        The class of the model, or the result of the sweep.
    folder
        Folder for ``odd.md`` and ``references.bib``. It is created if necessary.
    factors
        For a model, the parameters that differ from their defaults, each with one or several levels.

    Returns
    -------
    Path
        Path of ``odd.md``.

    Raises
    ------
    InputError
        If the sweep has no finished runs, if its model is a user's own and is not loaded, or if a factor is invalid.
        Also if the folder is in a results folder with symbolic links, or is such a folder itself. Outside a
        results folder, also if one of the two files exists, and accord did not write it, or it was edited.
    """
    check_destination(Path(folder))  # symbolic links in a results folder could redirect the new files
    subject = _read_sweep(source) if isinstance(source, Result) else _plan_sweep(source, factors or {})

    references = References()
    text = _fill_template(subject, references)

    bibliography = references.format_bibtex() + "\n"
    write_outputs(Path(folder), {"odd.md": text.encode(), "references.bib": bibliography.encode()})
    return Path(folder) / "odd.md"


def _fill_template(subject: _Subject, references: References) -> str:
    """Return the description in Markdown. The works that it cites are added to `references`, in their order."""
    [odd_paper] = list_cited_works(__doc__)  # the reference at the top of this file
    # each parameter has its levels by their texts, as in {"traitors": {"0": 0, "2": 2}}
    parameters = collect_settings(subject.model, subject.runs)
    question = ""
    if subject.question:
        question = f"The runs answer this question: {escape_markdown(subject.question)}"
    passages = {
        "protocol": references.cite(odd_paper),
        "question": question,
        "experiments": "\n".join(subject.experiments),
        **_describe_model(subject.model, references),
        **_describe_settings(subject, parameters, references),
    }

    text = _TEMPLATE.format(**passages, references="\n".join(references.format_list()))
    text = subject.files.shown(text)  # replaces the absolute paths of input files by their names
    text = StoredFiles.named_in(chain(*parameters.values())).shown(text)  # and those in plain parameters
    return re.sub(r"\n{3,}", "\n\n", text)  # empty passages leave blank lines


def _read_sweep(result: Result) -> _Subject:
    """Return the subject for a sweep that has run."""
    result = result.without_absolute_paths()
    model = find_known_model(result.model)
    if model is None:
        raise InputError(
            f"{result.folder} has runs of your own model, which is not loaded",
            f"import it first, or use {format_shell_command('--model', result.model)} on the command line",
        )
    if result.runs.empty:
        resume = format_resume_advice(result.folder)
        raise InputError(f"{result.folder} has no finished runs", f"compute them with {resume}")

    question = (result.manifest.get("study") or {}).get("question")
    experiments = [*describe_design(result), "", *describe_provenance(result)]
    files = get_stored_files(result.folder, result.manifest)
    return _Subject(model, result.runs, files, experiments, question)


def _plan_sweep(model: type[AgreementModel], factors: Mapping[str, Any]) -> _Subject:
    """Return the subject for a model without runs. Its table of runs has only the settings."""
    plan = Plan.of(model, expand_attacks(model.Scenario, factors), replicates=1, seed=0, record=())
    files = StoredFiles(Path(), plan.inputs.hash_files())
    versions = ", ".join(f"{name} {version}" for name, version in read_package_versions().items())
    experiments = [
        "This is a description of the model without runs. `accord odd FOLDER` describes the runs in a folder of "
        "results, with their parameters and seeds.",
        "",
        f"Versions: {versions}.",
    ]
    return _Subject(model, _tabulate_points(plan), files, experiments)


def _tabulate_points(plan: Plan) -> pd.DataFrame:
    """Return a frame like that of a sweep's runs, with one row for each combination of levels."""
    design = plan.layout.design
    is_ambiguous = "network" in describe_typed_levels(plan.model, plan.design.levels)["ambiguous"]
    rows = []
    for number in range(len(design)):
        labels = {factor: level_to_label(level) for factor, level in design.point(number).items()}
        if is_ambiguous:  # no folder can say that "ring" stands for ring(n=20)
            labels["network"] = format_as_typed(plan.design.point(number)["network"])
        rows.append({"model": get_model_address(plan.model), **labels})
    return pd.DataFrame(rows)


def _describe_model(model: type[AgreementModel], references: References) -> dict[str, str]:
    """Return the texts of the sections 1 to 4, which describe the model with any parameters."""
    text, citations = describe_class(model, references)
    # each design concept begins with a bold heading
    introduction, *concepts = re.split(r"\n\n(?=\*\*[A-Z])", text)
    purpose, _, process = introduction.partition("\n\n")
    if citations:
        concepts = [f"**Basic principles.** The model builds on {citations}.", *concepts]
    placeholder = (
        f"*Not described. Add a paragraph about it to the docstring of the model `{get_public_name(model)}`.*"
    )

    features = parse_enum_members(Feature, model.has or ())
    entities = [sentence for feature, sentence in _ENTITIES.items() if feature in features]
    variables = {
        "State variable of a party": model.party_outcomes,
        "State variable of the model": model.step_outcomes,
    }
    variable_tables = [_format_columns(title, columns) for title, columns in variables.items() if columns]
    # ODD's patterns are the properties by which a run is judged, such as agreement
    patterns = [f"- {heading(judged.name)}: {judged.meaning}." for judged in model.properties]

    return {
        "title": heading(get_public_name(model)),
        "purpose": purpose or placeholder,
        "patterns": "\n".join(patterns),
        "entities": " ".join(["The agents are called parties.", *entities]),
        "variables": "\n\n".join(variable_tables),
        "process": process or placeholder,
        "concepts": "\n\n".join(concepts),
        "outcomes": _format_columns("Result of a run", model.outcomes),
    }


def _describe_settings(subject: _Subject, parameters: Settings, references: References) -> dict[str, str]:
    """Return the texts of the sections 5 to 7, which depend on the parameters."""
    fields = subject.model.Scenario.model_fields
    rows = (
        (f"`{name}`", _describe_levels(levels), fields[name].description or "")
        for name, levels in parameters.items()
    )
    table = _format_table(("Parameter", "Value", "Meaning"), rows)
    # a value is `UNKNOWN` if it needs a user's class that is not loaded
    if any(value is UNKNOWN for levels in parameters.values() for value in levels.values()):
        table += f"\n\n{_UNKNOWN_CLASS_WARNING}"
    if moves := describe_moves(subject.runs, format_code):
        table += f"\n\n{moves}"

    used = dict(parameters)
    if are_all_conducts_changed(subject.runs):
        used.pop("conduct", None)
    submodels = "\n\n".join(_describe_submodels(used, references))
    return {
        "parameters": table,
        "files": _describe_input_files(parameters),
        "submodels": submodels or "The parameters name no rules, networks or other objects.",
    }


def _describe_input_files(parameters: Settings) -> str:
    """Return a sentence with the `path` of each object that reads a file, including objects inside others."""
    values = [value for levels in parameters.values() for value in levels.values()]
    parts = [part for value in values for part in walk_used_parts(value)]
    files = [format_code(part.path) for part in parts if "path" in type(part).model_fields]  # type: ignore[attr-defined]
    if not files:
        return "No parameter names a file with input data."
    return f"The runs read these files before the first step: {', '.join(dict.fromkeys(files))}."


def _describe_levels(levels: Mapping[str, Any]) -> str:
    """Return the values of a parameter, or only their range if they are too many numbers to list."""
    if len(levels) > EXCERPT_ROWS and factor_dtype(levels.values()) in ("int64", "float64"):
        return range_of(levels.values())
    return ", ".join(map(format_code, levels))


def _describe_submodels(parameters: Settings, references: References) -> Iterator[str]:
    """Yield a description of each rule, network or other object that a parameter names."""
    for name, levels in parameters.items():
        for text, value in levels.items():
            if value is UNKNOWN and has_effect(name, parameters):
                yield f"*Not described: accord does not know {format_code(text)}, a value of `{name}`.*"

    for object_class, parameter_names in find_used_entries(parameters).items():
        description, citations = describe_class(object_class, references)
        yield f"### {get_public_name(object_class)}"
        used_for = " and ".join(f"`{name}`" for name in parameter_names)
        yield f"*Value of {used_for}.* {description}"
        yield "\n".join(
            f"- `{name}` ({type_and_default}): {meaning}"
            for name, type_and_default, meaning in explained(object_class.model_fields)
        )
        yield f"Sources: {citations}." if citations else ""


def _format_columns(title: str, columns: Mapping[str, Column]) -> str:
    """Return a table that explains recorded columns. The unit "1" of plain numbers is left out."""
    rows = (
        (f"`{name}`", "" if column.unit == "1" else column.unit, column.meaning)
        for name, column in columns.items()
    )
    return _format_table((title, "Unit", "Meaning"), rows)


def _format_table(headings: Sequence[str], rows: Iterable[Iterable[str]]) -> str:
    lines = [headings, [":---" for _ in headings], *rows]
    return "\n".join(map(format_markdown_row, lines))
