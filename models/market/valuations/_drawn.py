"""The base of the valuations that draw values and costs, once or in each period."""

from functools import cached_property
from typing import TYPE_CHECKING, Annotated, Any

from pydantic import Field

from . import Valuation

__all__ = ["Drawn", "Redraw"]

Redraw = Annotated[
    bool,
    Field(
        title="New valuations in each period",
        description="true: values and costs are drawn again in each period; false: once for each run",
    ),
]


class Drawn(Valuation):
    """Base of the random valuations. A subclass declares `redraw` as its last field."""

    if TYPE_CHECKING:
        redraw: bool = False

    @property
    def is_random(self) -> bool:
        return True

    @property
    def redraws(self) -> bool:
        return self.redraw

    @cached_property
    def _text(self) -> str:
        """The text form. To write it takes as long as a draw."""
        return str(self)

    def canonical(self) -> dict[str, Any]:
        """Leave out `redraw=false`, as in the identities of stored sweeps."""
        return {name: value for name, value in super().canonical().items() if name != "redraw" or value}
