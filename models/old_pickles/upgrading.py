"""Upgrade a model that version 0.10.0 has pickled."""

from typing import Any

from ...core.errors import InputError
from ...core.parameters import list_class_addresses
from ...core.user_line import warn_at_user_line
from ..agreement import AgreementModel
from .new_state import ADDITIONS
from .renamed import RENAMED

__all__ = ["upgrade_model"]

_ORIGIN = "this model was pickled by accord 0.10.0 or earlier"
_REPEAT = "repeat the run with type(model)(model.scenario, rng=model.seed)"


def upgrade_model(model: AgreementModel) -> None:
    """Give a model and its parts today's attributes. Warn if its remaining steps can differ from those of 0.10.0."""
    parts = [(part, address) for part in _list_parts(model) for address in list_class_addresses(type(part))]
    for part, address in parts:
        _rename_attributes(vars(part), RENAMED.get(address, {}))

    try:
        for part, address in parts:
            if address in ADDITIONS:
                ADDITIONS[address](part, model)
    except (AttributeError, InputError) as error:  # the pickle is even older, or an input file has gone
        problem = f"a part of its state cannot be restored ({error}); use that version, or {_REPEAT}"
        warn_at_user_line(f"{_ORIGIN}, and {problem}", UserWarning)
        return

    if model.running:
        doubt = "its remaining steps follow today's rules, which can differ"
        warn_at_user_line(f"{_ORIGIN}, and {doubt}; to check its results, {_REPEAT}", UserWarning)


def _list_parts(model: AgreementModel) -> list[Any]:
    """Return a model and the objects of accord inside it. A model inside another one upgrades itself."""
    parts = []
    seen = set()
    waiting: list[Any] = [model]
    while waiting:
        thing = waiting.pop()
        if id(thing) in seen or (isinstance(thing, AgreementModel) and thing is not model):
            continue
        seen.add(id(thing))
        if isinstance(thing, dict):
            waiting.extend(thing.values())
        elif isinstance(thing, list | tuple):
            waiting.extend(thing)
        elif list_class_addresses(type(thing)) and hasattr(thing, "__dict__"):
            parts.append(thing)
            waiting.extend(vars(thing).values())
    return parts


def _rename_attributes(attributes: dict[str, Any], new_names: dict[str, str]) -> None:
    for old, new in new_names.items():
        if old in attributes:
            attributes[new] = attributes.pop(old)
