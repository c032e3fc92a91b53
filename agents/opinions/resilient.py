"""Resilient rules: they tolerate f traitors, because they ignore the most extreme opinions on each side."""

from typing import ClassVar, Self

from pydantic import Field

from .rules import Rule

__all__ = ["ResilientRule"]


class ResilientRule(Rule):
    """The common base of rules that ignore up to f opinions on each side."""

    ranks_opinions: ClassVar[bool] = True

    f: int | None = Field(
        None, ge=0, description="number of opinions ignored on each side; by default, the number of traitors"
    )

    def facing(self, traitors: int) -> Self:
        """Return the rule with `f` set to the number of traitors, unless `f` is given."""
        return self if self.f is not None else self.but(f=traitors)

    @property
    def trimmed_per_side(self) -> int:
        """The parameter `f`, or 0 until `facing` has set it."""
        return self.f or 0

    @property
    def numbers(self) -> tuple[float, ...]:
        """The number of opinions to ignore on each side."""
        return (self.trimmed_per_side,)
