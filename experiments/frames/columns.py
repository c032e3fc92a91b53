"""The columns of the result frames, with their pandas dtype, unit and meaning.

This file defines the columns that all sweeps share. The other columns come from the model. Its `outcomes`,
`step_outcomes`, `party_outcomes` and `frame_outcomes` are columns, and each of its `properties` has two columns: the
verdict, and the step that decided it. Each factor of the design also has a column.
"""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from typing import Any

from ...core.columns import Column, choose_unused_column_names
from ...core.parameters import Parameters
from ...models.agreement import USAGE, AgreementModel
from ...models.deals.base import DealingModel
from ...models.deals.party_gains import CHANGES, GROUP_CHANGES
from ...models.shares import SHARE, has_traitor_share
from ...models.verdict import AGREEMENT_VIOLATION_STEP, Property, Status
from ..designs.level_forms import convert_levels, level_to_label

__all__ = [
    "MODEL",
    "RESULTS_FOLDER",
    "VERDICT_PREFIX",
    "build_factor_column",
    "factor_dtype",
    "listed",
    "schema",
    "without_own_names",
]

# The arguments of `Column` are the dtype, the unit ("1" for none) and the meaning.
_RUN = Column.of_integer(
    "run number, from 0: first all replicates of the first combination of factor levels, then those of the second, and "
    "so on"
)
MODEL = Column.of_text("name of the model; for your own model, its file or module and its class")
"""The column `model`. If a factor or an outcome has this name, its column replaces this one."""

VERDICT_PREFIX = "held, violated or inconclusive: "
"""The words in the meaning of a property's column that precede the property's own meaning."""

_CONTROL = Column.of_integer(
    "number of the control run: the same run without the treatment; a control run has its own number here"
)
RESULTS_FOLDER = Column.of_text("folder of the results, with copies of the files of yours that the runs read")
"""The column `results_folder`, which a frame has only if its runs cannot be rebuilt from their cells alone."""
_FOLDER_WITH_ANSWERS = Column.of_text("folder of the results, with the recorded answers that repeat the run")

_LEADING_COLUMNS = {
    "replicate": Column.of_integer(
        "replicate number, from 0; replicate k uses the same random numbers at every setting, except in a sample"
    ),
    "seed": Column.of_integer(
        "seed of the sweep, or of the point in a sample; seed and replicate determine all random numbers of a run"
    ),
    "status": Column.of_text(
        "how the run ended: ok, failed, timeout, crashed, invalid (a language model gave no valid answer), refused "
        "(it refused to answer) or filtered (a content filter stopped its answer)"
    ),
}
_WITNESSES = Column.of_text(
    "for each violated property, the parties that show the violation, by their names, or by their node ids if they "
    "have no names; empty if no party does"
)
_COMMON_OUTCOMES = {
    "vacuous": Column.of_text(
        "properties that hold only because the run did not test them; empty if there are none"
    ),
    "steps": Column("Int64", "steps", "number of steps in the run"),
}
_FINAL_COLUMNS = {
    "seconds": Column(
        "float64", "s", "wall-clock time of the run, or mean time of the runs in its batch; not reproducible"
    ),
    "error": Column.of_text("error message in one line; missing if the run succeeded"),
    "traceback": Column.of_text("Python traceback of the error; missing if the run raised no exception"),
}
_PROPERTY_STEP = Column(
    "Int64", "steps", "step at which the property began to hold or was violated; missing if neither happened"
)
_TRAITORS = Column.of_parties("number of traitors that `traitor_share` stands for")
_STEP = Column("int64", "steps", "number of the step; 0 is the state before the first step")
# for each dtype that a model can declare, the one that the frame of runs uses, because it must hold missing values
_NULLABLE_DTYPES = {"int64": "Int64", "bool": "boolean", "string": "str", "object": "str"}
# the columns of the runs that no model computes
_SWEEP_COLUMN_NAMES = frozenset(("run", *_LEADING_COLUMNS, *_FINAL_COLUMNS))


def schema(
    model: type[AgreementModel],
    factors: Mapping[str, Iterable[Any]] | Iterable[str] = (),
    *,
    controlled: bool = False,
    speaking: bool = False,
) -> dict[str, dict[str, Column]]:
    """Return the columns of each frame, in the order in which the frame has them.

    All models have the frames "runs", "steps" and "parties". Some models have others. The levels of a factor, if they
    are known, determine the dtype of its column. With `controlled`, the frame of runs has the column `control`. With
    `speaking`, it has the columns for the answers of a language model or a person.

    Notes
    -----
    A failed run has no outcomes. Outcomes that are integers or booleans therefore have nullable pandas dtypes. The
    dtype `str` stands for the default string dtype of the installed pandas.
    """
    levels = dict(factors) if isinstance(factors, Mapping) else dict.fromkeys(factors, ())
    outcomes = without_own_names(model.outcomes, "runs")
    # a sweep over the share of traitors also shows their number
    if SHARE in levels and has_traitor_share(model.Scenario):
        outcomes = {"traitors": _TRAITORS, **outcomes}

    runs = {"run": _RUN, "model": MODEL}
    for factor, factor_levels in levels.items():
        runs[factor] = build_factor_column(model, factor, factor_levels)
    if controlled:
        runs["control"] = _CONTROL
    runs |= _LEADING_COLUMNS
    runs |= _build_property_columns(model)
    runs[model.witness_column] = _WITNESSES
    runs |= _COMMON_OUTCOMES
    runs |= {name: _make_nullable(column) for name, column in outcomes.items() if name not in levels}
    if speaking:
        runs |= USAGE  # the columns that count a run's answers
        runs["results_folder"] = _FOLDER_WITH_ANSWERS
    runs |= _FINAL_COLUMNS

    frames = {
        "runs": runs,
        "steps": {"run": _RUN, "step": _STEP, **without_own_names(model.step_outcomes, "steps")},
        "parties": {"run": _RUN, "step": _STEP, **without_own_names(model.party_outcomes, "parties")},
    }
    for frame, columns in model.frame_outcomes.items():
        frames[frame] = {"run": _RUN, **without_own_names(columns, frame)}
    return frames


def without_own_names[Value](columns: Mapping[str, Value], frame: str) -> Mapping[str, Value]:
    """Return a model's columns of a frame. If the sweep itself fills a column, that of the model ends in `_reported`.

    >>> without_own_names({"error": 0.5, "gini": 0.2}, "runs")
    {'error_reported': 0.5, 'gini': 0.2}
    """
    reserved_names = _SWEEP_COLUMN_NAMES if frame == "runs" else frozenset(("run",))
    if reserved_names.isdisjoint(columns):
        return columns
    new_names = choose_unused_column_names(columns, reserved_names, "_reported")
    return {new_name: columns[old_name] for old_name, new_name in new_names.items()}


def listed(model: type[AgreementModel]) -> dict[str, dict[str, Column]]:
    """Return the columns of each frame for a list. One entry describes the steps of all properties."""
    frames = schema(model)
    # a printed list of the columns has one entry "<property>_step" in place of all these
    step_columns = {f"{judged.name}_step" for judged in model.properties if _has_shared_step_column(judged)}
    runs = {name: column for name, column in frames["runs"].items() if name not in step_columns}
    runs["<property>_step"] = _PROPERTY_STEP
    # the columns with changes of the parties' gains are not stored, but derived when the runs are read
    if issubclass(model, DealingModel) and model._compares_gains:
        runs |= CHANGES | GROUP_CHANGES
    return {**frames, "runs": runs}


def factor_dtype(levels: Iterable[Any]) -> str:
    """Return the dtype of a factor's column: numeric if all levels are numbers, bool if all are booleans, else text.

    The level None becomes the text "None". `groupby` then includes it as a group.

    >>> factor_dtype([1, 2]), factor_dtype([1, 0.5]), factor_dtype(["ring", 1]), factor_dtype([1, None])
    ('int64', 'float64', 'str', 'str')
    """
    types = {type(label) for label in convert_levels(level_to_label, [*levels])}
    if types == {bool}:
        return "bool"
    if types == {int}:
        return "int64"
    if types in ({float}, {int, float}):
        return "float64"
    return "str"


def build_factor_column(model: type[AgreementModel], factor: str, levels: Iterable[Any]) -> Column:
    """Return the column of a factor, with the unit and the description of its pydantic field if there is one.

    A factor such as "network.n" names a parameter of a component. Its field is looked up in the default component.
    """
    name, _, inner_name = factor.partition(".")
    field = model.Scenario.model_fields.get(name)
    if inner_name and field is not None:
        inner_fields = type(field.default).model_fields if isinstance(field.default, Parameters) else {}
        field = inner_fields.get(inner_name)

    unit = "1"
    meaning = f"{inner_name} of {name}" if inner_name else ""
    if field is not None:
        meaning = field.description or meaning
        if isinstance(field.json_schema_extra, dict):
            unit = str(field.json_schema_extra.get("unit", "1"))
    return Column(factor_dtype(levels), unit, meaning)


def _build_property_columns(model: type[AgreementModel]) -> dict[str, Column]:
    """Return the verdict of each property, such as agreement, and then the step that decided each verdict."""
    verdicts = {
        model_property.name: Column.of_text(VERDICT_PREFIX + model_property.meaning)
        for model_property in model.properties
    }
    steps = {
        name: Column("Int64", "steps", _describe_step(model_property, name))
        for model_property in model.properties
        for name in model_property.step_columns
    }
    return verdicts | steps


def _has_shared_step_column(judged: Property) -> bool:
    """Return whether one column has both the step at which a property began to hold and that of a violation."""
    return Status.VIOLATED in judged.step_columns[f"{judged.name}_step"]


def _describe_step(judged: Property, column: str) -> str:
    if column == AGREEMENT_VIOLATION_STEP:
        return "step at which agreement was violated; missing unless agreement was violated"
    if _has_shared_step_column(judged):
        return f"step at which {judged.name} began to hold or was violated; missing if neither happened"
    if judged.dates_violation:
        return f"step at which {judged.name} began to hold; missing unless {judged.name} held at a known step"
    if judged.times_success:
        return f"step at which {judged.name} was reached; missing unless {judged.name} held"
    return f"step at which the run ended with {judged.name}; missing unless {judged.name} held"


def _make_nullable(column: Column) -> Column:
    return replace(column, dtype=_NULLABLE_DTYPES.get(column.dtype, column.dtype))
