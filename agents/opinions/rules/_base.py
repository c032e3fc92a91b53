"""The base class of opinion rules, and the definitions that they share."""

from abc import ABC, abstractmethod
from collections.abc import Callable
from enum import StrEnum
from functools import cache
from inspect import Parameter
from typing import Any, ClassVar, Self, TypeGuard

import numpy as np
from numpy.typing import ArrayLike, NDArray
from pydantic import Field

from ....core.array_types import Flags, Values
from ....core.errors import InputError
from ....core.parameters import Parameters, is_of_accord
from ....core.promises import makes_promise
from ....core.signatures import read_signature

__all__ = [
    "Contact",
    "Coordinates",
    "Rule",
    "keeps_call_of",
    "meetings_per_step",
    "speaking_traitors",
    "within",
]

# These describe one `__call__`, so a class that replaces it gets the defaults of `Rule` again.
_SHORTCUTS = ("takes_arrays", "is_linear", "conserves_average", "handles_isolation", "on_complete_network")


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
    weighted mean of what it hears. The weight of an opinion is half of the speaker's mass, as a share of the listener's
    new mass. Delayed opinions that arrive together are heard as one, their weighted mean."""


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

    A class that replaces `__call__` must repeat `takes_arrays`, `is_linear`,
    `conserves_average`, `handles_isolation`, `on_complete_network` and `for_one_party` if they still apply.

    Attributes
    ----------
    takes_arrays
        By default, accord calls the rule exactly once for each update of a party. True asks for arrays over parties and
        runs instead, which is much faster. The rule must then depend only on its arguments, because accord may repeat a
        party, try out opinions, and compute steps beyond the end of a run.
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
        True if `__call__` is also right for a party without neighbours, whose `heard` is empty. Without this promise,
        such a party keeps its opinion if the rule fails or returns no finite number. In `Averaging` and `Vectors`, a
        party that has never had a neighbour, such as a leader, then does not update at all.
    coordinates : Coordinates
        How the rule treats opinions that are vectors.
    uses_weights
        Whether the rule uses the weights of neighbours. If a party hears random neighbours, `__call__` ignores them,
        but they can determine how often it hears each neighbour.
    ranks_opinions
        Whether `for_one_party` needs the neighbours' opinions in ascending order.
    settles
        True if opinions that are at rest stay at rest, so that the first quiet step ends a run. Otherwise, the run of
        your own rule waits for `patience` quiet steps.
    """

    takes_arrays: ClassVar[bool] = False
    is_linear: ClassVar[bool] = False
    contact: ClassVar[Contact] = Contact.ALL
    conserves_average: ClassVar[bool | None] = False
    is_convex: ClassVar[bool] = False
    handles_isolation: ClassVar[bool] = False
    coordinates: ClassVar[Coordinates] = Coordinates.SEPARATELY
    uses_weights: ClassVar[bool] = True
    ranks_opinions: ClassVar[bool] = False
    settles: ClassVar[bool | None] = None

    def __init_subclass__(cls, **keywords: Any) -> None:
        super().__init_subclass__(**keywords)
        owner = _find_owner_of_call(cls)
        recent_classes = cls.__mro__[: cls.__mro__.index(owner) + 1]
        for name in _SHORTCUTS:
            is_repeated = any(name in vars(base) for base in recent_classes)
            if not is_repeated and getattr(cls, name) is not getattr(Rule, name):
                setattr(cls, name, getattr(Rule, name))

        if cls.contact is Contact.PUSH and cls.coordinates is Coordinates.TOGETHER:
            raise InputError(
                f"{cls.__name__}: each coordinate has its own mass under Contact.PUSH",
                "remove coordinates = Coordinates.TOGETHER, or use another contact",
            )

    @abstractmethod
    def __call__(self, own: Any, heard: Values, weights: Values, /, *args: Any, **more: Any) -> Any:
        """Return the next opinion of one party.

        Parameters
        ----------
        own
            The party's own opinion, as a number of numpy.
        heard : (d,)
            The opinion of each neighbour. NaN means that the neighbour sent nothing.
        weights : (d,)
            The weight of each neighbour. The party's own weight is one minus their sum. If a party hears random
            neighbours, all of them have the same weight as the party itself.
        first, previous, luck, node
            Only for rules that name these arguments; see the docstring of the package.

        Notes
        -----
        With `Coordinates.TOGETHER`, `own`, `first`, `previous` and the result are vectors. `heard` then has the shape
        (d, dimensions), and `weights` has the shape (d, 1).

        With `takes_arrays`, `own`, the further arguments and the result have any shape, such as one axis for parties
        and one for runs. `heard` has **a first axis for the neighbours** before this shape, and numpy can broadcast
        `weights` to it. Only built-in rules get further entries of NaN with the weight 0, so that parties with
        different numbers of neighbours can share an array.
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

    @property
    def trimmed_per_side(self) -> int:
        """Number of outliers on each side that cannot draw a party out of the range of the remaining opinions."""
        return 0

    def heeds_distance(self, distances: Values, nodes: ArrayLike) -> Flags:
        """Return whether opinions at these distances can move the parties at these nodes; by default, all can.

        A party that ignores two distances must also ignore all distances between them.
        """
        return np.ones(distances.shape, dtype=np.bool_)

    @property
    def surely_trimmed(self) -> int:
        """`trimmed_per_side`, or 0 if the user has replaced `__call__` since it was defined."""
        return self.trimmed_per_side if self._describes_call("trimmed_per_side") else 0

    def may_heed_distance(self, distances: Values, nodes: ArrayLike) -> Flags:
        """Return `heeds_distance`, or True for all if the user has replaced `__call__` since it was defined."""
        if self._describes_call("heeds_distance"):
            return self.heeds_distance(distances, nodes)
        return Rule.heeds_distance(self, distances, nodes)

    @classmethod
    def _describes_call(cls, name: str) -> bool:
        """Return whether a member describes `__call__`. It stays in a subclass, because ``super()`` may need it."""
        return is_of_accord(_find_owner_of_call(cls)) or makes_promise(cls, name, "__call__")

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
        return cls.for_one_party if "for_one_party" in vars(_find_owner_of_call(cls)) else None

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


def _find_owner_of_call(kind: type) -> type:
    return next(base for base in kind.__mro__ if "__call__" in vars(base))


def keeps_call_of[Kind: Rule](rule: object, kind: type[Kind]) -> TypeGuard[Kind]:
    """Return whether a rule is of this class, or of a subclass that has not replaced `__call__`."""
    return isinstance(rule, kind) and _find_owner_of_call(type(rule)) is kind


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
