"""The text that `accord show` prints for a model, a rule, a study or another entry, or for a user's class.

It has a title, the docstring, and then the sections that apply, such as the parameters and the recorded columns. Each
`_list_...` function yields the lines of one section. Slow imports are inside the functions that need them.

>>> next(explain_entry("rule", "median"))
'median (rule)'
"""

import re
from collections.abc import Iterator
from inspect import cleandoc
from textwrap import wrap
from typing import TYPE_CHECKING, Any

from .catalogue_entries import MODEL_SPECIFIC_KINDS, list_accepting_models, load_catalogue

if TYPE_CHECKING:
    from ...models.agreement import AgreementModel
    from ...models.mesa_model import MesaModel

__all__ = ["explain_entry", "explain_own_class"]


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
        yield from _list_columns(entry)


def explain_own_class(name: str | type) -> Iterator[str]:
    """Yield the lines that explain a class of the user, such as "mine.py:MyRule" or "mine.py:MyModel"."""
    from ...experiments.user_code.loading import imported, load_model
    from ...models.mesa_model import MesaModel, adapted

    given = imported(name) if isinstance(name, str) else name
    is_model = adapted(given) is not None  # true for accord's models and for plain Mesa models
    entry: Any = load_model(given) if is_model else given
    if not is_model and isinstance(name, str):
        _remember_as_trusted(name, given)

    yield name if isinstance(name, str) else name.__name__
    yield ""
    yield cleandoc(given.__doc__ or "").partition("\n\nParameters\n")[0]
    yield from _list_parameters(entry)
    if isinstance(entry, type) and issubclass(entry, MesaModel):
        yield from _list_reporters(entry)
    elif is_model:
        yield from _list_columns(entry)


def _remember_as_trusted(address: str, user_class: object) -> None:
    """Import a class as a sweep would. accord then remembers that the user trusts this code."""
    from ...experiments.user_code.own_parts import (
        import_classes_and_rename_levels,
        import_named_negmas_negotiators,
        is_guest,
    )

    imported_name = import_classes_and_rename_levels(address)
    if is_guest(user_class):  # a negotiator from the library NegMAS
        import_named_negmas_negotiators("tactic.agent", [imported_name])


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
    del fields["answer"], fields["preview"]

    # `small` has the factors and the replicates that differ in the quick version of the study
    small = {**study.small.factors, "replicates": study.small.replicates or study.replicates}
    has_small_version = study.small.factors or study.small.replicates
    fields["small"] = small if has_small_version else None

    if study.design == "paired":
        fields |= _shorten_paired_design(study.factors, small)
    return fields


def _shorten_paired_design(factors: dict[str, Any], small: dict[str, Any]) -> dict[str, Any]:
    """Return shorter fields for a study that zips its lists of levels. They show each level once.

    >>> _shorten_paired_design({"a": [1, 1, 2], "b": [3, 4, 4]}, small={})
    {'factors': {'a': ['1', '2'], 'b': ['3', '4']}, 'design': '3 chosen combinations of these levels'}
    """
    varied = {factor: levels for factor, levels in factors.items() if isinstance(levels, list)}
    distinct = {factor: list(dict.fromkeys(map(str, levels))) for factor, levels in varied.items()}
    points = max(map(len, varied.values()), default=1)
    fields: dict[str, Any] = {
        "factors": factors | distinct,
        "design": f"{points} chosen combinations of these levels",
    }

    small_has_own_points = bool(varied) and all(factor in small for factor in varied)
    if small_has_own_points:  # the quick version replaces every list, so show only the number of its points
        any_factor = min(varied)  # all lists have the same length
        fields["small"] = {"replicates": small["replicates"], "points": len(small[any_factor])}
    return fields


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
    inputs = []
    for frame in frames:
        if columns.get(frame):
            inputs.append(f"{', '.join(columns[frame])} of the frame {frame}")
        else:
            inputs.append(f"the frame {frame}")
    yield ""
    yield f"Input columns: {'; '.join(inputs)}"


def _list_properties(entry: Any) -> Iterator[str]:
    """Yield the lines that list what a model checks in each run, such as agreement."""
    properties = getattr(entry, "properties", ())
    if properties:
        yield ""
        yield "Properties that the verdict judges"
    for judged in properties:
        yield f"  {judged.name} ({judged.kind.value}): {judged.meaning}"


def _list_reporters(model: "type[MesaModel]") -> Iterator[str]:
    """Yield the lines that list the reporters of a Mesa model. They are known only after a model was created."""
    try:
        collector = getattr(model(rng=0).mesa_model, "datacollector", None)
    except Exception as error:  # the constructor is code of the user
        yield ""
        yield f"The reporters are not known, because the model has no default settings: {error}"
        return

    sections = [
        ("Model reporters (columns of the frames runs and steps)", getattr(collector, "model_reporters", ())),
        ("Agent reporters (columns of the frame parties)", getattr(collector, "agent_reporters", ())),
    ]
    for agent_class, reporters in getattr(collector, "agenttype_reporters", {}).items():
        sections.append((f"Reporters of {agent_class.__name__} (columns of the frame parties)", reporters))

    for title, names in sections:
        if names:
            yield ""
            yield title
            yield from (f"  {name}" for name in names)


def _list_parameters(entry: Any) -> Iterator[str]:
    """Yield the lines that list the parameters of an entry."""
    from ...core.fields import explained  # imports pydantic, which tab completion does not need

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


def _list_columns(model: type["AgreementModel"]) -> Iterator[str]:
    """Yield the lines that list a model's columns with their units. Skip those that `_list_properties` lists."""
    # this module imports pandas and pyarrow, which other entries do not need
    from ...experiments.frames.columns import listed

    property_names = {judged.name for judged in model.properties}
    for frame, columns in listed(model).items():
        yield ""
        yield f"Columns of the frame {frame} (texts and plain numbers have no unit)"
        for name, column in columns.items():
            if name not in property_names:
                unit = "" if column.unit == "1" else f" ({column.unit})"
                yield f"  {name}{unit}: {column.meaning}"
