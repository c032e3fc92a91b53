"""Different strategies on one side of a market: for single traders by name, or for shares of the traders."""

from collections.abc import Mapping, Sequence
from math import fsum
from typing import Annotated, Any, ClassVar, Self

import numpy as np
from numpy.typing import NDArray
from pydantic import BeforeValidator, PlainSerializer, WithJsonSchema, model_validator

from ...agents.market.traders import Trader, traders
from ...core.by_party import ByParty
from ...core.errors import InputError, quote_value
from ...core.parameters import Parameters
from ...core.text_form import text_to_value, written

__all__ = ["BY_NAME", "BY_SHARE", "Mix", "OwnStrategies", "assign_strategies"]

_EQUAL = 9  # decimal places; three shares of 0.3333333333 are all traders


class OwnStrategies(ByParty):
    """The strategies of single traders. The names of the traders are the names of the parameters.

    >>> str(OwnStrategies(ann="zip"))
    '{ann: zip}'
    """

    _parameter: ClassVar[str] = "traders"
    _pairs: ClassVar[str] = "traders and their strategies"
    _example: ClassVar[str] = "zip"
    __pydantic_extra__: dict[str, Annotated[Trader, *traders.choice]]


class Mix(Parameters):
    """Strategies, and the share of the traders of each side that use them. The shares can leave a rest.

    >>> mix = Mix.given("{zip: 0.5, truthful: 0.25}")
    >>> mix.counts(8), mix.counts(11)
    ([4, 2, 2], [5, 3, 3])
    """

    strategies: tuple[Annotated[Trader, *traders.choice], ...] = ()
    shares: tuple[float, ...] = ()

    @model_validator(mode="after")
    def _are_shares(self) -> Self:
        if len(self.shares) != len(self.strategies) or len(set(self.strategies)) < len(self.strategies):
            raise InputError("each strategy needs exactly one share", "write {zip: 0.5, truthful: 0.5}")
        if min(self.shares, default=0) < 0 or self.rest < 0:
            raise InputError("use shares of at least 0 whose sum is at most 1", owners=[self])
        return self

    @classmethod
    def given(cls, choice: Any) -> Any:
        """Return the mix that a mapping, its text form, or the result of `canonical` describes."""
        shares = text_to_value(choice) if isinstance(choice, str) else choice
        if isinstance(shares, cls):
            return shares
        if not isinstance(shares, Mapping):
            raise InputError(
                f"{quote_value(shares)} must name strategies and their shares",
                "write {zip: 0.5, truthful: 0.5}",
            )
        if isinstance(shares.get("shares"), list):
            shares = {traders.choose(name): share for name, share in shares["shares"]}
        return cls(strategies=tuple(shares), shares=tuple(shares.values()))

    @property
    def rest(self) -> float:
        """The share of the traders that have none of the strategies."""
        return round(1 - fsum(self.shares), _EQUAL)

    def but(self, **changes: Any) -> Any:
        """Return a copy in which some strategies have other shares."""
        shares = dict(zip(self.strategies, self.shares, strict=True))
        return self.given(shares | {traders.choose(name): share for name, share in changes.items()})

    def counts(self, n: int) -> list[int]:
        """Return how many of n traders have each strategy, and at the end how many are left.

        The largest remainders are rounded up. Among equal remainders, the first one is rounded up.
        """
        exact = np.round(n * np.array([*self.shares, self.rest]), _EQUAL)
        whole = exact.astype(int)
        whole[np.argsort(np.round(whole - exact, _EQUAL), kind="stable")[: n - whole.sum()]] += 1
        return [int(count) for count in whole]

    def canonical(self) -> dict[str, Any]:
        """Return plain JSON values. The order of the strategies counts."""
        pairs = zip(self.strategies, self.shares, strict=True)
        return {"name": "mix", "shares": [[strategy.canonical(), share] for strategy, share in pairs]}

    def __str__(self) -> str:
        """Return the text form."""
        pairs = zip(self.strategies, self.shares, strict=True)
        return f"{{{', '.join(f'{written(str(strategy))}: {share}' for strategy, share in pairs)}}}"


def assign_strategies(
    sides: tuple[Trader, Trader],
    mix: Mix,
    mixed: tuple[bool, bool],
    own: OwnStrategies,
    buys: NDArray[np.bool_],
    names: Sequence[str],
    rng: np.random.Generator,
) -> tuple[list[Trader], NDArray[np.intp]]:
    """Return a list of strategies, and for each trader the index of its strategy in this list, (n,).

    Traders with their own strategies come first. `mixed` says whether the shares of `mix` apply to the other buyers,
    and to the other sellers. These traders are drawn at random. The rest has the strategy of its side.
    """
    strategies = [*sides, *mix.strategies, *own.by_name.values()]
    types = np.where(buys, 0, 1).astype(np.intp)

    ids = {names[node]: node for node in reversed(range(len(names)))} if own.by_name else {}
    for place, name in enumerate(own.by_name, 2 + len(mix.shares)):
        types[ids[name]] = place

    if mix.shares:
        for side in (0, 1):
            nodes = rng.permutation(np.flatnonzero(types == side))
            if mixed[side]:  # after the permutation, so that the sellers' draw does not depend on the buyers
                types[nodes] = np.repeat([*range(2, 2 + len(mix.shares)), side], mix.counts(len(nodes)))
    return strategies, types


BY_NAME = OwnStrategies.annotations()
"""Annotations of a field with the strategies of single traders."""

BY_SHARE = (
    BeforeValidator(Mix.given),
    PlainSerializer(Mix.canonical),
    WithJsonSchema({"type": "string", "title": "shares by strategy"}),
)
"""Annotations of a field with a mix of strategies."""
