"""Infinity on the command line, where `inf` can be a number or a word. In Python, its type says which is meant."""

from typing import Any

from accord.core.text_form import texts_in_quotes
from accord.experiments.designs.levels import INFINITIES

__all__ = ["convert_infinities"]


def convert_infinities(model: object, factor: str, typed: str, levels: list[Any]) -> list[Any]:
    """Return the levels with numbers in the place of `inf` and `-inf`, if a Mesa model takes the factor as it is.

    They stay words in quotes, among other words (as in ``state=sus,inf,rec``), and if the default is a text.
    """
    words = {level for level in levels if isinstance(level, str)}
    if model is None or not words or not words <= INFINITIES.keys() or texts_in_quotes(typed):
        return levels

    from accord.experiments.user_code.loading import load_model
    from accord.models.mesa_model import MesaModel, add_open_parameters

    model_class = add_open_parameters(load_model(model), [factor])
    field = model_class.Scenario.model_fields.get(factor)
    if not issubclass(model_class, MesaModel) or field is None:
        return levels
    if field.annotation not in (Any, Any | None, int | float) or isinstance(field.default, str):
        return levels
    return [INFINITIES[level] if isinstance(level, str) else level for level in levels]
