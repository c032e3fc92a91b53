"""The columns of the result frames, with their pandas dtype, unit and meaning.

This file defines the columns that all sweeps share. The other columns come from the model. Its `outcomes`,
`step_outcomes`, `party_outcomes` and `frame_outcomes` are columns, and each of its `properties` has two columns: the
verdict, and the step that decided it. Each factor of the design also has a column.
"""

from collections.abc import Iterable, Mapping
from typing import Any, TypeVar

from ...core.parameters import Parameters
from ...models.agreement import USAGE, AgreementModel
from ...models.deals.base import DealingModel
from ...models.deals.party_gains import CHANGES, GROUP_CHANGES
from ...models.records import Column, choose_unused_column_names
from ...models.shares import SHARE, has_traitor_share
from ..designs.levels import level_to_label

__all__ = ["MODEL", "RESULTS_FOLDER", "factor_dtype", "listed", "schema", "without_own_names"]

_RUN = Column(
    "int64",
    "1",
    "run number, from 0: first all replicates of the first combination of factor levels, then those of the second, and "
    "so on",
)
MODEL = Column("str", "1", "name of the model; for your own model, its file or module and its class")
"""The column `model`. If a factor or an outcome has this name, its column replaces this one."""

_CONTROL = Column(
    "int64",
    "1",
    "number of the control run: the same run without the treatment; a control run has its own number here",
)
RESULTS_FOLDER = Column(
    "str", "1", "folder of the results, with copies of the files of yours that the runs read"
)
"""The column `results_folder`, which a frame has only if its runs cannot be rebuilt from their cells alone."""
_WITH_ANSWERS = Column("str", "1", "folder of the results, with the recorded answers that repeat the run")

_BEFORE = {
    "replicate": Column(
        "int64",
        "1",
        "replicate number, from 0; replicate k uses the same random numbers at every setting, except in a sample",
    ),
    "seed": Column(
        "int64",
        "1",
        "seed of the sweep, or of the point in a sample; seed and replicate determine all random numbers of a run",
    ),
    "status": Column(
        "str",
        "1",
        "how the run ended: ok, failed, timeout, crashed, invalid (a language model gave no valid answer), refused "
        "(it refused to answer) or filtered (a content filter stopped its answer)",
    ),
}
_WITNESSES = Column(
    "str",
    "1",
    "for each violated property, the parties that show the violation, by their names, or by their node ids if they "
    "have no names; empty if no party does",
)
_RESULT = {
    "vacuous": Column(
        "str",
        "1",
        "properties that hold only because the run did not test them; empty if there are none",
    ),
    "steps": Column("Int64", "steps", "number of steps in the run"),
}
_AFTER = {
    "seconds": Column(
        "float64", "s", "wall-clock time of the run, or mean time of the runs in its batch; not reproducible"
    ),
    "error": Column("str", "1", "error message in one line; missing if the run succeeded"),
    "traceback": Column("str", "1", "Python traceback of the error; missing if the run raised no exception"),
}
_STEP_OF = Column(
    "Int64", "steps", "step at which the property began to hold or was violated; missing if neither happened"
)
_TRAITORS = Column("int64", "parties", "number of traitors that `traitor_share` stands for")
_STEP = Column("int64", "steps", "number of the step; 0 is the state before the first step")
_NULLABLE = {"int64": "Int64", "bool": "boolean", "string": "str", "object": "str"}
_OWN = frozenset(("run", *_BEFORE, *_AFTER))  # the columns of the runs that no model computes
_Value = TypeVar("_Value")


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
    if SHARE in levels and has_traitor_share(model.Scenario):
        outcomes = {"traitors": _TRAITORS, **outcomes}
    runs = {
        "run": _RUN,
        "model": MODEL,
        **{factor: _factor(model, factor, own_levels) for factor, own_levels in levels.items()},
        **({"control": _CONTROL} if controlled else {}),
        **_BEFORE,
        **_verdict(model),
        model.witness_column: _WITNESSES,
        **_RESULT,
        **{name: _nullable(column) for name, column in outcomes.items() if name not in levels},
        **({**USAGE, "results_folder": _WITH_ANSWERS} if speaking else {}),
        **_AFTER,
    }
    return {
        "runs": runs,
        "steps": {"run": _RUN, "step": _STEP, **without_own_names(model.step_outcomes, "steps")},
        "parties": {"run": _RUN, "step": _STEP, **without_own_names(model.party_outcomes, "parties")},
        **{
            frame: {"run": _RUN, **without_own_names(columns, frame)}
            for frame, columns in model.frame_outcomes.items()
        },
    }


def without_own_names(columns: Mapping[str, _Value], frame: str) -> Mapping[str, _Value]:
    """Return a model's columns of a frame. If the sweep itself fills a column, that of the model ends in `_reported`.

    >>> without_own_names({"error": 0.5, "gini": 0.2}, "runs")
    {'error_reported': 0.5, 'gini': 0.2}
    """
    own = _OWN if frame == "runs" else frozenset(("run",))
    if own.isdisjoint(columns):
        return columns
    return {
        column: columns[name]
        for name, column in choose_unused_column_names(columns, own, "_reported").items()
    }


def listed(model: type[AgreementModel]) -> dict[str, dict[str, Column]]:
    """Return the columns of each frame for a list. One entry describes the steps of all properties."""
    frames = schema(model)
    steps = {f"{judged.name}_step" for judged in model.properties}
    runs = {name: column for name, column in frames["runs"].items() if name not in steps}
    runs["<property>_step"] = _STEP_OF
    if issubclass(model, DealingModel) and model._compares_gains:  # they are derived when the runs are read
        runs |= CHANGES | GROUP_CHANGES
    return {**frames, "runs": runs}


def factor_dtype(levels: Iterable[Any]) -> str:
    """Return the dtype of a factor's column: numeric if all levels are numbers, bool if all are booleans, else text.

    The level None becomes the text "None". `groupby` then includes it as a group.

    >>> factor_dtype([1, 2]), factor_dtype([1, 0.5]), factor_dtype(["ring", 1]), factor_dtype([1, None])
    ('int64', 'float64', 'str', 'str')
    """
    kinds = {type(level_to_label(level)) for level in levels}
    for allowed, dtype in (({bool}, "bool"), ({int}, "int64"), ({int, float}, "float64")):
        if kinds and kinds <= allowed:
            return dtype
    return "str"


def _factor(model: type[AgreementModel], factor: str, levels: Iterable[Any]) -> Column:
    part, _, parameter = factor.partition(".")
    info = model.Scenario.model_fields.get(part)
    if parameter and info is not None:
        inner = type(info.default).model_fields if isinstance(info.default, Parameters) else {}
        info = inner.get(parameter)
    extra = None if info is None else info.json_schema_extra
    unit = str(extra.get("unit", "1")) if isinstance(extra, dict) else "1"
    meaning = (info and info.description) or (f"{parameter} of {part}" if parameter else "")
    return Column(factor_dtype(levels), unit, meaning)


def _verdict(model: type[AgreementModel]) -> dict[str, Column]:
    columns = {
        judged.name: Column("str", "1", f"held, violated or inconclusive: {judged.meaning}")
        for judged in model.properties
    }
    steps = {
        f"{judged.name}_step": Column(
            "Int64",
            "steps",
            f"step at which {judged.name} began to hold or was violated; missing if neither happened",
        )
        for judged in model.properties
    }
    return columns | steps


def _nullable(column: Column) -> Column:
    return Column(_NULLABLE.get(column.dtype, column.dtype), column.unit, column.meaning)
