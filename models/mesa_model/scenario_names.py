"""Misspelt names of the fields of a Mesa scenario. Each field is a parameter of the model, without a prefix."""

from collections.abc import Iterable

from ...core.errors import InputError
from ...core.hints import find_similar_names
from ..agreement import AgreementModel
from .constructor import inspect_constructor
from .model import MesaModel

__all__ = ["reject_misspelt_scenario_fields", "reject_scenario_prefix"]


def reject_scenario_prefix(model: type[AgreementModel], factor: str) -> None:
    """Raise InputError if a factor such as `scenario.rate` seems to mean a field of the Mesa scenario."""
    prefix, _, name = factor.partition(".")
    if prefix != "scenario":
        return
    if similar := find_similar_names(name, _list_scenario_fields(model)):
        raise InputError(
            f"{factor} does not exist; did you mean {similar[0]}? Fields of a Mesa scenario have no prefix"
        )


def reject_misspelt_scenario_fields(model: type[AgreementModel], factors: Iterable[str]) -> None:
    """Raise InputError if a factor adds a field that resembles another, as Mesa's own class `Scenario` would allow."""
    fields = _list_scenario_fields(model)
    for factor in factors:
        is_added = factor in getattr(model, "others", ()) and factor not in fields
        if is_added and (similar := find_similar_names(factor, fields)):
            raise InputError(
                f"{factor} does not exist; did you mean {similar[0]}? If it is a new field, first add it to the "
                "scenario in your constructor"
            )


def _list_scenario_fields(model: type[AgreementModel]) -> list[str]:
    if not issubclass(model, MesaModel):
        return []
    constructor = inspect_constructor(model.mesa_class)
    if constructor.scenario is None:
        return []
    declared = [name for name in constructor.settings if name not in constructor.own]
    default = constructor.default_scenario
    given = vars(default) if isinstance(default, constructor.scenario) else {}
    added = [name for name in given if name not in ("model", "rng") and not name.startswith("_")]
    return [*declared, *added]
