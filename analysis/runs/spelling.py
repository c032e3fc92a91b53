"""Texts of objects that can be compared in a table or a legend.

The text of an object, such as a network, omits the parameters that have their defaults. Next to "harary(k=2)", a plain
"harary" would leave the reader guessing, so it is spelled out as "harary(k=3)".
"""

from collections.abc import Iterable
from typing import Any

import pandas as pd

from ...core.parameters import Parameters, get_public_name, list_changed_parameters, spelled
from ...models.agreement import AgreementModel
from .setting_columns import find_model_class
from .stored_fields import holds_objects, read_field

__all__ = ["find_changed_parameters", "spell_out_defaults", "spell_out_objects", "spell_out_texts"]


def spell_out_texts(kind: type[AgreementModel] | None, field: str, texts: Iterable[Any]) -> dict[Any, Any]:
    """Map the text of each object to a text that shows every parameter that varies among the objects.

    >>> from accord.models import Averaging
    >>> spell_out_texts(Averaging, "network", ["harary(k=2, n=12)", "harary(n=12)"])
    {'harary(k=2, n=12)': 'harary(k=2, n=12)', 'harary(n=12)': 'harary(k=3, n=12)'}
    """
    distinct_texts = dict.fromkeys(texts)
    declaration = None if kind is None else kind.Scenario.model_fields.get(field)
    if declaration is None or not holds_objects(declaration):
        return {text: text for text in distinct_texts}

    objects = {text: read_field(declaration, field, {field: text}) for text in distinct_texts}
    parameters_to_show = find_changed_parameters(objects.values())
    return {
        text: spelled(value, parameters_to_show) if isinstance(value, Parameters) else text
        for text, value in objects.items()
    }


def spell_out_objects(frame: pd.DataFrame) -> pd.DataFrame:
    """Return a frame in which the texts of objects show every parameter that varies among the objects of a column."""
    model_class = find_model_class(frame)
    if model_class is None:
        return frame

    changed_columns = {}
    for name, declaration in model_class.Scenario.model_fields.items():
        if name not in frame.columns or not holds_objects(declaration):
            continue
        full_texts = spell_out_texts(model_class, name, frame[name].unique())
        # pandas is slow at writing columns, so skip those in which `map` would change neither texts nor dtype
        keeps_texts = list(full_texts.keys()) == list(full_texts.values())
        keeps_dtype = frame[name].dtype.name == "str"
        if not (keeps_texts and keeps_dtype):
            changed_columns[name] = frame[name].map(full_texts)
    return frame.assign(**changed_columns)


def spell_out_defaults(value: object) -> str:
    """Return a value as text. An object gets all its parameters, as in "complete(n=10)", although 10 is the default."""
    if not isinstance(value, Parameters):
        return str(value)
    return spelled(value, {get_public_name(type(part)): type(part).model_fields for part in value.joined})


def find_changed_parameters(values: Iterable[Any]) -> dict[str, set[str]]:
    """Return the parameters that differ from their default in any object, as in ``{"harary": {"k", "n"}}``."""
    changed: dict[str, set[str]] = {}
    for value in values:
        if not isinstance(value, Parameters):  # the base class of networks, rules and all such objects
            continue
        for part in value.joined:  # "exponential + loss" has two parts
            name = get_public_name(type(part))
            changed.setdefault(name, set()).update(list_changed_parameters(part))
    return changed
