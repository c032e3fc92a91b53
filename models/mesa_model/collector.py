"""The DataCollector of a user's model, from which accord reads the results."""

from typing import Any

import mesa

from ...core.errors import InputError

__all__ = ["find_collector", "name_collector"]

_USUAL_NAME = "datacollector"


def find_collector(model: mesa.Model) -> Any:
    """Return the attribute `datacollector` of a model, or else its only DataCollector; None without one."""
    return getattr(model, name_collector(model), None)


def name_collector(model: mesa.Model) -> str:
    """Return the attribute that has the DataCollector of a model. Raise InputError if there are several."""
    if getattr(model, _USUAL_NAME, None) is not None:
        return _USUAL_NAME
    collectors = {name: value for name, value in vars(model).items() if isinstance(value, mesa.DataCollector)}
    if len({*map(id, collectors.values())}) > 1:  # several attributes may refer to the same collector
        raise InputError(
            f"{type(model).__name__} has several DataCollectors: {', '.join(collectors)}",
            "assign the one that accord reads to self.datacollector",
        )
    return next(iter(collectors), _USUAL_NAME)
