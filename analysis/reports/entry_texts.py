"""The text that `accord show` prints for a model, a rule, a study or another entry, or for a user's class.

It has a title, the docstring, and then the sections that apply, such as the parameters and the recorded columns. Each
`_list_...` function yields the lines of one section. Slow imports are inside the functions that need them.

>>> next(explain_entry("rule", "median"))
'median (rule)'
"""

import re
from collections.abc import Collection, Iterator
from inspect import cleandoc
from textwrap import wrap
from typing import Any

from .catalogue_entries import MODEL_SPECIFIC_KINDS, list_accepting_models, load_catalogue
lazy from ...core.fields import explained
lazy from ...experiments.designs.own_levels import import_classes_and_rename_levels
lazy from ...experiments.frames.columns import listed
lazy from ...experiments.frames.quantities import COMBINED
lazy from ...experiments.user_code.loading import imported, load_model
lazy from ...experiments.user_code.own_parts import import_named_negmas_negotiators, is_guest
lazy from ...models.agreement import AgreementModel
lazy from ...models.mesa_model import MesaModel, adapted

__all__ = ["define_headlines", "explain_entry", "explain_own_class"]

# A study with this design zips its lists of levels: a=[1, 1, 2] and b=[3, 4, 4] give (1, 3), (1, 4) and (2, 4).
_ZIPPED_DESIGN = "paired"


def explain_entry(kind: str, name: str) -> Iterator[str]:
    """Yield the lines that explain an entry: its docstring, its parameters and its properties."""
    entry = load_catalogue(kind)[name]
    yield f"{name} ({kind})"
    yield ""
    yield _read_description(kind, name)

    if kind == "study":
        yield from _list_study_fields(entry)
        return
    if kind == "measure":
        yield from _list_measure_inputs(entry)
        return

    if kind in MODEL_SPECIFIC_KINDS:
        yield ""
        yield f"Models: {', '.join(list_accepting_models(kind, name))}"
    yield from _list_parameters(entry)
    yield from _list_properties(entry)
    if kind == "model":
        yield from _list_headlines(entry)
        yield from _list_columns(entry)


def explain_own_class(name: str | type) -> Iterator[str]:
    """Yield the lines that explain a class of the user, such as "mine.py:MyRule" or "mine.py:MyModel".

    Naming a class here also approves it, so that results folders may import it later.
    """
    user_class = imported(name) if isinstance(name, str) else name
    is_model = adapted(user_class) is not None  # true for accord's models and for plain Mesa models
    entry: Any = load_model(user_class) if is_model else user_class  # wraps a plain Mesa model in `MesaModel`

    # If a results folder needs code that the user has never run, accord refuses to import it. It tells the user to
    # approve the class with `accord show`. A model is approved with the option `--model` instead.
    if not is_model and isinstance(name, str):
        _remember_as_trusted(name, user_class)

    yield name if isinstance(name, str) else name.__name__
    yield ""
    yield cleandoc(user_class.__doc__ or "").partition("\n\nParameters\n")[0]
    yield from _list_parameters(entry)
    if isinstance(entry, type) and issubclass(entry, MesaModel):
        yield from _list_reporters(entry)
    elif is_model:
        yield from _list_headlines(entry)
        yield from _list_columns(entry)


def _remember_as_trusted(address: str, user_class: object) -> None:
    """Import a class with the functions that sweeps use, because they record the code that they import as trusted."""
    # this call imports only classes in files, such as "mine.py:Rule"
    name_in_results = import_classes_and_rename_levels(address)
    is_negmas_negotiator = is_guest(user_class)  # NegMAS is another library for negotiations
    if is_negmas_negotiator:
        # Such a class can also be in a module, as in "package:Agent". A sweep would name it as the parameter `agent`
        # of its tactic, so it is imported as a level of that factor.
        import_named_negmas_negotiators(factor="tactic.agent", levels=[name_in_results])


def _read_description(kind: str, name: str) -> str:
    """Return the docstring of an entry's file, without the markup of bold text and of code."""
    entries = load_catalogue(kind)
    text = (entries.file(name).__doc__ or "").strip()
    if kind == "measure":  # the file has only a summary, and the function describes the table
        measure = entries[name]
        text += f"\n\n{cleandoc(measure.__doc__ or '')}"
        # built-in measures share two columns, which are explained here unless the docstring does so
        if measure.__module__.startswith("accord.") and "`failed`" not in text:
            text += (
                "\n\nThe column `runs` is the number of finished runs, and `failed` the number of all others."
            )

    text = re.sub(r"\*\*([^*\n]+\.)\*\*", r"\1", text)
    return re.sub(r"``([^`]+)``", r"\1", text)


def _list_study_fields(study: Any) -> Iterator[str]:
    """Yield the fields of a study as a table with two columns."""
    yield ""
    for field, value in _collect_study_fields(study).items():
        first, *others = _format_study_field(value)
        yield f"{field:<11} {first}"
        yield from (f"{'':<11} {line}" for line in others)


def _collect_study_fields(study: Any) -> dict[str, Any]:
    """Return the fields of a study (a predefined sweep) that are known before it runs."""
    fields = dict(study)
    del fields["answer"], fields["preview"], fields["expected_cautions"]
    fields["small"] = _describe_small_version(study)

    if study.design == _ZIPPED_DESIGN:
        zipped_factors = _find_zipped_factors(study)
        # zipped lists are long and repeat their levels, so show each level once
        distinct_levels = {
            name: list(dict.fromkeys(map(str, levels))) for name, levels in zipped_factors.items()
        }
        combination_count = max(map(len, zipped_factors.values()), default=1)
        fields["factors"] = study.factors | distinct_levels
        fields["design"] = f"{combination_count} chosen combinations of these levels"
    return fields


def _describe_small_version(study: Any) -> dict[str, Any] | None:
    """Return the changed factors and the replicates of a study's small, quick version; None if it changes nothing."""
    changed_factors = study.small.factors
    if not (changed_factors or study.small.replicates):
        return None
    replicates = study.small.replicates or study.replicates

    zipped_factors = _find_zipped_factors(study)
    if zipped_factors and all(name in changed_factors for name in zipped_factors):
        # this version has its own combinations of levels, so show only their number
        any_factor = min(zipped_factors)  # all lists have the same length
        return {"replicates": replicates, "points": len(changed_factors[any_factor])}
    return {**changed_factors, "replicates": replicates}


def _find_zipped_factors(study: Any) -> dict[str, list[Any]]:
    """Return the factors whose lists of levels the study zips."""
    if study.design != _ZIPPED_DESIGN:
        return {}
    return {name: levels for name, levels in study.factors.items() if isinstance(levels, list)}


def _format_study_field(value: Any) -> list[str]:
    """Return a field of a study as lines, with one line for each factor."""
    if isinstance(value, dict) and value:
        return [f"{factor} = {', '.join(_format_study_field(levels))}" for factor, levels in value.items()]
    if isinstance(value, list | tuple | range):
        return [", ".join(map(str, value)) or "none"]
    return ["none" if value is None else str(value)]


def _list_measure_inputs(measure: Any) -> Iterator[str]:
    """Yield the lines that name the frames and columns that a measure reads."""
    columns = {"runs": measure.needs, "steps": measure.needs_steps, "parties": measure.needs_parties}
    frames = ["runs", measure.beside] if measure.beside else ["runs"]  # `beside` names a second frame
    inputs = [
        f"{', '.join(columns[frame])} of the frame {frame}" if columns.get(frame) else f"the frame {frame}"
        for frame in frames
    ]
    yield from ("", f"Input columns: {'; '.join(inputs)}")


def _list_properties(entry: Any) -> Iterator[str]:
    """Yield the lines that list what a model checks in each run, such as agreement."""
    properties = getattr(entry, "properties", ())
    lines = [f"{judged.name} ({judged.kind.value}): {judged.meaning}" for judged in properties]
    return _format_section("Properties that the verdict judges", lines)


def _format_section(title: str, lines: Collection[str]) -> Iterator[str]:
    """Yield a title with its indented lines; nothing if there are no lines."""
    if lines:
        yield from ("", title)
        yield from (f"  {line}" for line in lines)


def _list_reporters(model: type[MesaModel]) -> Iterator[str]:
    """Yield the lines that list the reporters of a Mesa model. They are known only after a model was created."""
    try:
        sources = model(rng=0).read_reports().sources
    except Exception as error:  # the constructor is code of the user
        yield ""
        yield f"The reporters are not known, because the model has no default settings: {error}"
        return

    model_columns = [column for data in sources for column in data.model_values]
    yield from _format_section("Model reporters (columns of the frames runs and steps)", model_columns)

    columns_by_type: dict[type | None, list[str]] = {None: []}
    for data in sources:
        for group in data.agent_groups:
            columns_by_type.setdefault(group.agent_type, []).extend(group.reporters)
    for agent_type, columns in columns_by_type.items():
        title = "Agent reporters" if agent_type is None else f"Reporters of {agent_type.__name__}"
        yield from _format_section(f"{title} (columns of the frame parties)", columns)


def _list_parameters(entry: Any) -> Iterator[str]:
    """Yield the lines that list the parameters of an entry."""
    # a model declares its parameters in its class `Scenario`; other entries declare them directly
    scenario_class: Any = getattr(entry, "Scenario", None)
    fields = getattr(scenario_class or entry, "model_fields", {})
    if fields:
        yield ""
        yield "Parameters"

    for field, type_and_default, meaning in explained(fields):
        yield f"  {field}: {type_and_default}"
        yield f"      {meaning}"
        choices = scenario_class.choices(field) if hasattr(scenario_class, "choices") else ()
        if choices:
            listed = f"one of {', '.join(choices)}"
            yield from (f"      {line}" for line in wrap(listed, 100, break_on_hyphens=False))


def define_headlines(model: type[AgreementModel]) -> dict[str, str]:
    """Return the meaning of each headline result that a model declares."""
    meanings = {name: quantity.meaning for name, quantity in COMBINED.items()}
    meanings |= {name: column.meaning for name, column in listed(model)["runs"].items()}
    meanings |= {judged.name: f"whether {judged.meaning}" for judged in model.properties}
    return {name: meanings[name] for name in model.headlines if name in meanings}


def _list_headlines(model: type[AgreementModel]) -> Iterator[str]:
    """Yield the lines that define the results that summaries and plots show by default."""
    lines = [f"{name}: {meaning}" for name, meaning in define_headlines(model).items()]
    return _format_section("Headline results (some sweeps add other columns, or lead with one)", lines)


def _list_columns(model: type[AgreementModel]) -> Iterator[str]:
    """Yield the lines that list a model's columns with their units. Skip those that `_list_properties` lists."""
    property_names = {judged.name for judged in model.properties}
    for frame, columns in listed(model).items():
        yield ""
        yield f"Columns of the frame {frame} (texts and plain numbers have no unit)"
        for name, column in columns.items():
            if name not in property_names:
                unit = "" if column.unit == "1" else f" ({column.unit})"
                yield f"  {name}{unit}: {column.meaning}"
