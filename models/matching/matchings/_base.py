"""The base class of matchings, and the definitions that they share."""

from abc import ABC, abstractmethod
from collections.abc import Callable
from typing import ClassVar, NamedTuple

import numpy as np

from ....core.array_types import Indices, Values
from ....core.parameters import Parameters
from ..links import Links

__all__ = ["Institution", "Play", "Signed", "Tell", "Theory"]


Tell = Callable[[Values], Values]
"""A function that takes the honest statements of the links' sources, (2m,), and returns their actual statements.

NaN is silence.
"""


class Signed(NamedTuple):
    """The deals that were signed in a round.

    Parameters
    ----------
    links
        Index of each deal's link, (k,). If one party proposed the deal, this party is the link's source.
    shares
        Shares of the link's source and target, (k, 2), which sum to the claimed value of the link.
    periods
        Period in which each deal was signed, (k,), from 0, ascending. A round can have several periods.
    """

    links: Indices
    shares: Values
    periods: Indices


class Theory(NamedTuple):
    """The theoretical results of an institution if no party lies.

    `dues` has the predicted gain of each party, (n,), or NaN without a prediction. `odd_cycle` has the nodes of an odd
    cycle that excludes all stable outcomes. It is empty if there is no such cycle, or if the institution does not need
    stable outcomes.
    """

    dues: Values
    odd_cycle: tuple[int, ...] = ()


class Play(ABC):
    """One run of an institution.

    Parameters
    ----------
    links
        The links, with the values of deals that the parties claim. Traitors can claim false values.

    Attributes
    ----------
    over : bool
        Whether the last round is over.
    moved : float
        Greatest change of a message or a gain in the latest round, in units of value.
    """

    def __init__(self, links: Links) -> None:
        self.links = links
        self.over = not links.m
        self.moved = 0.0

    @abstractmethod
    def round(self, tell: Tell) -> Signed:
        """Play one round, and return the deals that are signed in it."""

    @abstractmethod
    def book(self, signed: Signed, amounts: Values) -> None:
        """Record the true gains of both parties of each deal, (k, 2)."""

    @property
    @abstractmethod
    def asked(self) -> Values:
        """The share that each party asks for now, (n,)."""

    @property
    @abstractmethod
    def gains(self) -> Values:
        """The gain of each party, (n,)."""

    @abstractmethod
    def blocking(self, links: Links) -> tuple[int, ...]:
        """Return two neighbours who would both gain from a deal that they did not make; empty without such neighbours.

        `links` has the true values of deals.
        """

    @abstractmethod
    def unbalanced(self, links: Links) -> tuple[int, ...]:
        """Return two parties whose deal does not divide the surplus as theory predicts; empty without such a deal."""

    def date_imbalance(self) -> int | None:
        """Return the step of the deal that `unbalanced` names; None if all deals are signed in the last step."""
        return None


class Institution(Parameters, ABC):
    """Base of all institutions in which neighbours make deals.

    Attributes
    ----------
    same_to_all : bool
        True if an honest party makes the same statement to all neighbours. In this case, neighbours can detect a liar
        by comparing its statements.
    """

    same_to_all: ClassVar[bool]

    @abstractmethod
    def begin(self, links: Links, lots: np.random.Generator) -> Play:
        """Start a run of the institution. The generator `lots` decides which parties meet."""

    @abstractmethod
    def theory(self, links: Links) -> Theory:
        """Return the theoretical results if no party lies."""
