"""The attribute `grid`, in which Mesa's drawings look for the space of a model."""

from inspect import getattr_static
from typing import Any, Protocol

from ...core.notebook_errors import mark_as_refusal

__all__ = ["DefaultGrid", "MissingGraph", "find_own_space"]


class _GridOwner(Protocol):
    def _update_default_grid(self) -> object:
        """Return the present network as a space of Mesa; None if there is no network."""


class DefaultGrid:
    """The network as a space of Mesa, for drawings. It gives way to the model's own `grid` or `space`."""

    # Without `__set__`, an assignment replaces this attribute.
    def __get__(self, model: _GridOwner | None, owner: type) -> Any:
        for base in owner.__mro__:  # a mixin can follow accord's class among the bases
            own = vars(base).get("grid", self)
            if own is not self:
                return own.__get__(model, owner) if hasattr(own, "__get__") else own
        if model is None:
            return self

        grid = model._update_default_grid() if getattr(model, "space", None) is None else None
        if grid is None:
            raise AttributeError(f"{owner.__name__!r} object has no attribute 'grid'")
        return grid


class MissingGraph:
    """Says where the graph is if a user asks for `G`, as in Mesa's examples. It gives way to the model's own `G`."""

    def __get__(self, model: object, owner: type) -> object:
        for base in owner.__mro__:  # a mixin can follow accord's class among the bases
            own = vars(base).get("G", self)
            if own is not self:
                return own.__get__(model, owner) if hasattr(own, "__get__") else own

        has_network = hasattr(getattr(model, "network", None), "to_networkx")
        advice = "use model.network.to_networkx()" if has_network else "this model has no network"
        raise mark_as_refusal(AttributeError(f"{owner.__name__!r} object has no attribute 'G'; {advice}"))


def find_own_space(model: object) -> Any:
    """Return the `grid` or the `space` that the user gave a Mesa model; None if there is none."""
    candidates = getattr_static(model, "grid", None), getattr(type(model), "grid", None)
    is_default = all(isinstance(candidate, DefaultGrid) for candidate in candidates)
    grid = None if is_default else getattr(model, "grid", None)
    return getattr(model, "space", None) if grid is None else grid
