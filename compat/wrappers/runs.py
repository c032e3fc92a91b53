"""Released functions that read rows of runs and the texts of objects. These rows need no column `model`."""

import re
from collections.abc import Iterable
from typing import Any

from pandas import DataFrame

from ...agents.opinions.rules import rules
from ...analysis.runs import rebuilding
from ...analysis.runs.setting_columns import Row
from ...analysis.subjects.opinions import trajectory
from ...core.catalogue import Catalogue
from ...core.errors import InputError
from ...core.fields import list_entry_names
from ...core.parameters import Parameters, get_public_name, spelled
from ...experiments.designs.factors import build_part
from ...models.agreement import AgreementModel
from ...models.catalogue import models

# the models of the first released commit, in the order in which they win a tie
_FIRST = "averaging matching exchange legislature negotiation dispatch market generals treaty registers servers disks"


def model_of(columns: Iterable[Any]) -> type[AgreementModel]:
    """Return the built-in model that has most of the columns."""
    named = {str(column).partition(".")[0] for column in columns}

    def likeness(kind: type[AgreementModel]) -> int:
        known = {*kind.Scenario.model_fields, *kind.outcomes, *(judged.name for judged in kind.properties)}
        return len(named & known)

    return max((models[name] for name in (*_FIRST.split(), *models)), key=likeness)


def _with_model(row: Row) -> Row:
    return {**row} if "model" in row else {**row, "model": get_public_name(model_of(row.keys()))}


def rebuild(row: Row, record: Iterable[str] = ()) -> Any:
    """Return the model of a run before its first step."""
    return rebuilding.rebuild_model(_with_model(row), record)


def table_of(row: Row) -> Any:
    """Repeat a negotiation, and return its first session."""
    return rebuild(row).run().tables[0]


def retold(row: Row, most: int | None = None) -> DataFrame:
    """Repeat a run, and return the opinions at every step. Traitors have stated no opinion at step 0."""
    frame = trajectory(_with_model(row), most)
    is_unstated = (frame["step"] == 0) & (frame["role"] == "traitor")
    frame = frame.assign(opinion=frame["opinion"].mask(is_unstated))
    return frame if "model" in row else frame.drop(columns="model")


def chosen(catalogue: Catalogue[Any], text: Any) -> Any:
    """Return the object that a text describes; None if the catalogue does not know it."""
    try:
        return catalogue.choose(text)
    except InputError:
        return None


def is_linear(rule: str) -> bool:
    """Return whether a text describes a linear rule."""
    return bool(getattr(chosen(rules, rule), "is_linear", False))


def spelled_out(levels: Iterable[Any]) -> dict[Any, str]:
    """Map each level to a text that shows every parameter that varies among the levels."""
    readings = {level: _readings(level) for level in levels}
    # several catalogues have a name such as "random", and the levels with parameters show which one is meant
    meant = {type(parts[0]) for parts in readings.values() if parts and parts[0].model_fields_set}
    objects = {
        level: max(parts, key=lambda part: type(part) in meant, default=None)
        for level, parts in readings.items()
    }
    varied: dict[str, set[str]] = {}
    for found in filter(None, objects.values()):
        for part in found.joined:
            varied.setdefault(get_public_name(type(part)), set()).update(part.model_fields_set)
    texts = {level: spelled(found, varied) if found else str(level) for level, found in objects.items()}
    return {level: re.sub(r"(?<![\w./-])(-?\d+)\.0(?![\w.])", r"\1", text) for level, text in texts.items()}


def _readings(level: Any) -> list[Parameters]:
    """Return the objects that a text can describe in the scenarios of the built-in models."""
    fields = (info for kind in models.values() for info in kind.Scenario.model_fields.values())
    parts = (build_part(info, level) for info in fields if isinstance(level, str) and list_entry_names(info))
    return [part for part in parts if isinstance(part, Parameters)]
