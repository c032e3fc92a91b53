"""The base class of opinion rules, and the definitions that they share."""

from abc import ABC, abstractmethod
from collections.abc import Callable
from enum import StrEnum
from functools import cache
from inspect import Parameter
from typing import Any, ClassVar, Self

import numpy as np
from numpy.typing import ArrayLike, NDArray
from pydantic import Field

from ....core.array_types import Flags, Values
from ....core.parameters import Parameters
from ....core.promises import makes_promise
from ....core.signatures import read_signature

__all__ = ["Contact", "Coordinates", "Rule", "meetings_per_step", "speaking_traitors", "within"]


class Contact(StrEnum):
    """Which opinions a party hears, and when it updates its own."""

    ALL = "all"
    """All parties update at the same time. Each hears all its neighbours."""
    SAMPLE = "sample"
    """All parties update at the same time. Each hears random neighbours, possibly the same one several times."""
    ONE = "one"
    """Random parties update one after another. Each hears random neighbours, possibly the same one several times."""
    CHAIN = "chain"
    """Random parties update one after another. Each hears a random neighbour, and another neighbour of this one."""
    PAIR = "pair"
    """Random parties meet a random neighbour, one pair after another. Both hear each other, and both update."""
    BROADCAST = "broadcast"
    """Random parties speak one after another. All parties that hear the speaker update."""
    PUSH = "push"
    """All parties speak at the same time, each to itself and to one random party that hears it. A party moves to the
    weighted mean of what it hears. The weight of an opinion is half of the speaker's mass."""


class Coordinates(StrEnum):
    """How a rule treats opinions that are vectors."""

    SEPARATELY = "separately"
    """The rule is applied to each coordinate."""
    TOGETHER = "together"
    """The last axis of all opinions has the coordinates, so the rule works only for vectors."""
    NEVER = "never"
    """The rule works only for numbers, for example because it measures how far two opinions are apart."""


def meetings_per_step() -> Any:
    """Return the field `meetings` of a rule whose parties meet one after another."""
    return Field(
        None,
        ge=1,
        title="Number of meetings per step",
        description="number of meetings in each step; by default, the number of parties",
    )


class Rule(Parameters, ABC):
    """A rule that computes a party's next opinion from its own opinion and the opinions that it receives.

    Attributes
    ----------
    is_linear
        True if the update is ``own + sum(weights * (heard - own))``. The engine then multiplies all opinions by one
        sparse matrix, which is faster than collecting the opinions of each party's neighbours.
    contact : Contact
        Which opinions a party hears, and when it updates its own. By default, all parties hear all their neighbours.
    conserves_average
        Whether the rule conserves the mean of all opinions on links without delays. None: it does if the weights do.
        This is always the case for linear rules.
    is_convex
        True if a party always stays within the range of its own opinion and those that it hears, unless a weight is
        negative. `trimmed_per_side` and `heeds_distance` can narrow this range. With this promise, a run on changing
        links can end as soon as its result is certain. A subclass must repeat it.
    handles_isolation
        True if `__call__` is also right for a party without neighbours. `heard` is then empty, or has one NaN with the
        weight 0 if the rule gives no finite result otherwise. Without this promise, a party that has lost all its links
        makes only a move that it would also make beside a neighbour of its own opinion. This concerns only the contact
        "all". A subclass with its own `__call__` must repeat it.
    coordinates : Coordinates
        How the rule treats opinions that are vectors.
    uses_weights
        Whether the rule uses the weights of neighbours. If a party hears random neighbours, `__call__` ignores them,
        but they can determine how often it hears each neighbour.
    ranks_opinions
        Whether `for_one_party` needs the neighbours' opinions in ascending order.
    settles
        True if opinions that are at rest stay at rest, so that the first quiet step ends a run. Otherwise, the run of
        your own rule waits for `patience` quiet steps. A subclass with its own `__call__` must repeat it.
    """

    is_linear: ClassVar[bool] = False
    contact: ClassVar[Contact] = Contact.ALL
    conserves_average: ClassVar[bool | None] = False
    is_convex: ClassVar[bool] = False
    handles_isolation: ClassVar[bool] = False
    coordinates: ClassVar[Coordinates] = Coordinates.SEPARATELY
    uses_weights: ClassVar[bool] = True
    ranks_opinions: ClassVar[bool] = False
    settles: ClassVar[bool | None] = None

    @abstractmethod
    def __call__(self, own: Values, heard: Values, weights: Values, /, *args: Any, **more: Any) -> Values:
        """Return the next opinions.

        Parameters
        ----------
        own : (...)
            The parties' own opinions. The array can have any shape, such as one axis for parties and one for runs.
        heard : (d, ...)
            The opinions that the parties received. **The first axis has one entry for each neighbour.** NaN means that
            the neighbour sent nothing. Only built-in rules get further entries of NaN, so that parties with different
            numbers of neighbours can share an array.
        weights : (d, ...)
            The weight of each neighbour, in a shape that numpy can broadcast to that of `heard`; 0 for entries without
            a neighbour. A party's own weight is one minus the sum of its neighbours' weights. If a party hears random
            neighbours, all of them have the same weight as the party itself.
        first, previous, luck, node : (...)
            Only for rules that name these arguments; see the docstring of the package.

        Returns
        -------
        (...)
            The next opinions.
        """

    def facing(self, traitors: int) -> Self:
        """Return the rule with its parameters set for this number of traitors. Most rules ignore the number."""
        return self

    def check(self, n: int) -> None:
        """Raise an InputError if the parameters do not fit a network with n nodes. Most rules fit every network."""

    @classmethod
    def promises_convexity(cls) -> bool:
        """Return whether this very class sets `is_convex`. A subclass may add noise, for example."""
        return cls.is_convex and "is_convex" in vars(cls)

    @classmethod
    def promises_to_handle_isolation(cls) -> bool:
        """Return whether `handles_isolation` is set, and no subclass has replaced `__call__` since."""
        return makes_promise(cls, "handles_isolation", "__call__")

    @property
    def trimmed_per_side(self) -> int:
        """Number of outliers on each side that cannot draw a party out of the range of the remaining opinions."""
        return 0

    def heeds_distance(self, distances: Values, nodes: ArrayLike) -> Flags:
        """Return whether opinions at these distances can move the parties at these nodes; by default, all can.

        A party that ignores two distances must also ignore all distances between them.
        """
        return np.ones(distances.shape, dtype=np.bool_)

    def on_complete_network(self, opinions: Values) -> Values | None:
        """Return the next opinions of honest parties that all hear each other, (n,); None by default.

        The opinions are in ascending order. Override this method if there is a faster way than comparing all pairs of
        parties.
        """
        return None

    for_one_party: ClassVar[Callable[..., float] | None] = None
    """The rule for a single party, as a static method. Rules without it work as well, but are slower.

    numba compiles the method for long runs and large networks. It can only use numbers, loops and the functions of
    `math`. Its result must be that of `__call__`, to the last bit. It has these parameters, in this order:

    own
        The party's own opinion.
    heard, weights
        The opinions that the party received, and their weights. Neighbours that sent nothing are left out. With
        `ranks_opinions`, the opinions are in ascending order.
    count
        Number of these opinions. The arrays can be longer.
    silent
        Number of neighbours that sent nothing and have a weight.
    parameters
        The numbers that the property `numbers` returns.
    """

    @property
    def numbers(self) -> tuple[float, ...]:
        """The parameters of the rule that `for_one_party` needs."""
        return ()

    @classmethod
    def form_for_one_party(cls) -> Callable[..., float] | None:
        """Return `for_one_party`, or None if the rule has no such form.

        If a derived class changes `__call__` but not `for_one_party`, the two differ, so it has no such form.
        """
        own = next(vars(base) for base in cls.__mro__ if "__call__" in vars(base))
        return cls.for_one_party if "for_one_party" in own else None

    @property
    def partners(self) -> int:
        """Number of random neighbours that a party hears in an update, if it does not hear all of them."""
        return 2 if self.contact is Contact.CHAIN else 1

    @property
    def has_groups(self) -> bool:
        """Whether each party belongs to one random group in a step, and hears all its members.

        This is possible only with the contact "sample", on complete networks.
        """
        return False

    @classmethod
    @cache
    def needs(cls) -> frozenset[str]:
        """Return which of the arguments `first`, `previous`, `luck` and `node` the rule names.

        >>> from accord.agents.opinions.rules import rules
        >>> sorted(rules["friedkin-johnsen"].needs())
        ['first', 'node']
        """
        return frozenset(read_signature(cls.__call__).parameters) & {"first", "previous", "luck", "node"}

    @classmethod
    def requires(cls) -> frozenset[str]:
        """Return those arguments of `needs` that have no default.

        >>> from accord.agents.opinions.rules import rules
        >>> sorted(rules["friedkin-johnsen"].requires())
        ['first']
        """
        arguments = read_signature(cls.__call__).parameters
        return frozenset(name for name in cls.needs() if arguments[name].default is Parameter.empty)

    @classmethod
    def hears_only_neighbours(cls) -> bool:
        """Return whether the current opinions of all neighbours are enough, as in models with rules of their own."""
        return cls.contact is Contact.ALL and not cls.needs() and cls.coordinates is not Coordinates.TOGETHER

    @classmethod
    def is_random(cls) -> bool:
        """Return whether the next opinions depend on random numbers."""
        return cls.contact is not Contact.ALL or "luck" in cls.needs()


def within(epsilon: float) -> float:
    """Return the greatest difference that counts as at most epsilon.

    Opinions on a grid are often exactly epsilon apart. Rounding errors must not decide whether they count as close.

    >>> 0.9 - 0.7 <= 0.2, 0.9 - 0.7 <= within(0.2)
    (False, True)
    """
    return epsilon * (1 + 1e-12)


def speaking_traitors(f: int, heard: Values, weights: ArrayLike) -> NDArray[np.int64]:
    """Return how many of a party's neighbours can still lie if f are traitors, and some of them say nothing.

    >>> int(speaking_traitors(2, np.array([0.1, np.nan, 0.3, np.nan]), [0.2, 0.2, 0.2, 0]))
    1
    """
    silent = np.sum(np.isnan(heard) & (np.asarray(weights) != 0), axis=0)
    speaking: NDArray[np.int64] = np.maximum(f - silent, 0)
    return speaking
