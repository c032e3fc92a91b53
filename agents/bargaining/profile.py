"""One party's preferences in a negotiation: the utility of each outcome and of no deal.

The utilities are sorted only once. Tactics can then find outcomes with a given utility by binary search.
"""

import hashlib
from bisect import bisect_left, bisect_right
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import cached_property, wraps
from typing import Any, Concatenate, cast
from weakref import WeakKeyDictionary

import numpy as np
from numpy.typing import ArrayLike, NDArray

from ...core.errors import InputError, quote_value

__all__ = ["Profile", "once_a_pair"]


_MAX_QUICKSORT_SIZE = 10_000  # larger profiles often have ties, or are sorted already
_ROUNDING = 1e-12
_MAX_RAISED_PROFILES = 32  # number of raised profiles that a profile keeps


@dataclass(frozen=True, eq=False)
class Profile:
    """Utilities of all outcomes of a discrete space, the utility of no deal, and the discount factor.

    Parameters
    ----------
    utilities : (size,)
        One finite number for each outcome, in the order of outcome numbers. The array is read-only.
    reservation
        Utility of no deal. If it is above the utility of every outcome, there is no zone of agreement.
    discount
        Discount factor in (0, 1]. The utility of a deal is multiplied by this factor after each round.
    name
        The party's name; "" if it has no name.

    Raises
    ------
    InputError
        If there are no outcomes, a number is not finite, or the discount factor lies outside (0, 1].

    Examples
    --------
    >>> buyer = Profile([0.2, 1.0, 0.6, 0.4], reservation=0.25)
    >>> buyer.order, buyer.ranked
    (array([1, 2, 3, 0]), array([1. , 0.6, 0.4, 0.2]))
    >>> buyer.above([0.5, 0.9]), buyer.count(0.5), buyer.acceptable, float(buyer.at(0.5))
    (array([2, 1]), 2, array([1, 2, 3]), 0.625)
    """

    utilities: NDArray[np.float64]
    reservation: float = 0.0
    discount: float = 1.0
    name: str = ""
    _is_drawn = False  # whether lots have decided `order`

    def __post_init__(self) -> None:
        object.__setattr__(self, "utilities", _validate_utilities(self.utilities, self._label))
        if not np.isfinite(self.reservation):
            raise InputError(
                f"{self._label}: reservation={self.reservation} must be a finite number, such as 0"
            )
        object.__setattr__(self, "utilities", self._round_to_reservation())
        if not 0 < self.discount <= 1:
            raise InputError(
                f"{self._label}: discount={self.discount:g} must lie above 0 and be at most 1",
                "use a factor such as 0.9, or 1 for no discounting",
            )

    def _round_to_reservation(self) -> NDArray[np.float64]:
        """Return the utilities. Those that differ from the reservation value only by rounding are equal to it."""
        utilities = self.utilities
        distances = np.abs(utilities - self.reservation)
        near = distances <= _ROUNDING * np.abs(utilities).max()
        is_exact = not np.count_nonzero(distances[near])
        return utilities if is_exact else _make_read_only(np.where(near, self.reservation, utilities))

    @property
    def _label(self) -> str:
        return f"profile {quote_value(self.name)}" if self.name else "profile"

    def __len__(self) -> int:
        """Return the number of outcomes."""
        return len(self.utilities)

    def __reduce__(self) -> tuple[object, ...]:
        order = self.order if self._is_drawn else None
        return (_restored, (self.utilities, self.reservation, self.discount, self.name, order))

    @cached_property
    def order(self) -> NDArray[np.intp]:
        """Outcome numbers from best to worst, (size,). Ties are in the order of their numbers, or of their lots."""
        falling = -self.utilities
        if len(falling) <= _MAX_QUICKSORT_SIZE:  # without ties, the faster sort gives the same order
            order = falling.argsort()
            ranked = falling[order]
            if not np.count_nonzero(ranked[1:] == ranked[:-1]):
                return _make_read_only(order)
        return _make_read_only(falling.argsort(kind="stable"))

    @cached_property
    def has_ties(self) -> bool:
        """Whether two outcomes are equally good, up to rounding."""
        ranked = self.ranked
        return len(ranked) > 1 and bool(np.minimum.reduce(ranked[:-1] - ranked[1:]) <= self.rounding)

    @cached_property
    def levelled(self) -> NDArray[np.float64]:
        """The utilities, of which those that differ only by rounding are exactly equal, (size,)."""
        if not self.has_ties:
            return self.utilities

        is_lower = np.diff(self._falling, prepend=-np.inf) > self.rounding
        utilities = np.empty(len(self))
        utilities[self.order] = self.ranked[is_lower][is_lower.cumsum() - 1]
        return _make_read_only(utilities)

    def with_lots(self, lots: ArrayLike) -> Profile:
        """Return the same preferences, in whose `order` the lower lot comes first among equally good outcomes.

        >>> Profile([0.3, 0.1 + 0.2, 1.0, 0.3]).with_lots([2, 1, 3, 0]).order
        array([2, 3, 1, 0])
        """
        order = self.order.copy()
        is_equal = np.diff(self.levelled[order]) == 0
        places = np.flatnonzero(np.append(is_equal, False) | np.append(False, is_equal))
        tied = order[places]  # large domains can have few ties, so only these are sorted again
        order[places] = tied[np.lexsort((np.asarray(lots)[tied], -self.levelled[tied]))]
        return _restored(self.levelled, self.reservation, self.discount, self.name, order)

    @cached_property
    def ranked(self) -> NDArray[np.float64]:
        """Utilities from best to worst, (size,)."""
        return _make_read_only(self.utilities[self.order])

    @cached_property
    def _falling(self) -> NDArray[np.float64]:
        return _make_read_only(-self.ranked)  # the negated utilities ascend, as binary search requires

    @cached_property
    def _falling_floats(self) -> Sequence[float]:
        return self._falling.data

    def count(self, target: float) -> int:
        """Return the number of outcomes that are worth at least the target. `order` begins with these outcomes."""
        return int(self._falling.searchsorted(-target, side="right"))

    def above(self, targets: ArrayLike) -> NDArray[np.intp]:
        """Return, for each target, the outcome with the lowest utility that is not below the target.

        If all outcomes are worth less than the target, the result is the best outcome. Among outcomes with equal
        utilities, the function chooses the first one in `order`. The result has the shape of the targets.
        """
        if isinstance(targets, float):  # for the single target of a move, NumPy takes five times as long
            falling = self._falling_floats
            last = max(bisect_right(falling, -float(targets)), 1) - 1
            return cast("NDArray[np.intp]", self.order[bisect_left(falling, falling[last])])

        enough = self._falling.searchsorted(np.negative(targets), side="right")
        worth = self.ranked[np.maximum(enough, 1) - 1]
        nearest: NDArray[np.intp] = self.order[self._falling.searchsorted(-worth, side="left")]
        return nearest

    def between(self, low: float, high: float) -> NDArray[np.intp]:
        """Return the outcomes with utilities from `low` to `high`, from best to worst.

        The result is never empty. If no utility lies in this range, the function returns the outcomes with the lowest
        utility above the range. If all utilities are below the range, it returns the best outcome.
        """
        nearest = self.ranked[max(self.count(low), 1) - 1]
        start = self._falling.searchsorted(-max(high, nearest), side="left")
        return self.order[start : max(self.count(low), 1)]

    @cached_property
    def best(self) -> float:
        """The greatest utility."""
        return float(self.ranked[0])

    @cached_property
    def rounding(self) -> float:
        """The greatest difference of utilities that can be a rounding error.

        Utilities and aspirations are often multiples of 0.1. Rounding must not decide whether they are equal.
        """
        return _ROUNDING * float(max(abs(self.ranked[0]), abs(self.ranked[-1])))

    def at(self, shares: ArrayLike) -> NDArray[np.float64]:
        """Return the utility at each relative level, where 0 is the reservation value and 1 the best outcome."""
        return np.asarray(self.reservation + (self.best - self.reservation) * np.asarray(shares))

    @cached_property
    def acceptable(self) -> NDArray[np.intp]:
        """Outcomes worth at least the reservation value, from best to worst."""
        return self.order[: self.count(self.reservation)]

    def reserving(self, reservation: float) -> Profile:
        """Return the same preferences with another reservation value. The two profiles share the sorted utilities.

        >>> profile = Profile([0.2, 1.0, 0.6], reservation=0.5)
        >>> profile.reserving(0.7).acceptable, profile.acceptable
        (array([1]), array([1, 2]))
        """
        shared = {
            name: getattr(self, name) for name in ("utilities", "order", "ranked", "_falling", "_is_drawn")
        }
        other = object.__new__(Profile)  # without the checks and the copy of the utilities
        vars(other).update(shared, reservation=reservation, discount=self.discount, name=self.name)
        return other

    def raised(self, gain: float) -> Profile:
        """Return the same preferences with a reservation value that includes the gain of an outside option.

        >>> Profile([0.2, 1.0, 0.6], reservation=0.5).raised(0.25).reservation
        0.75
        """
        if not gain:
            return self

        known = self._raised
        if gain not in known:
            if len(known) >= _MAX_RAISED_PROFILES:
                known.clear()
            value = self.reservation + gain
            # a rounding error must not lift an offer of the best outcome above this outcome
            known[gain] = self.reserving(
                min(value, self.best) if value - self.rounding <= self.best else value
            )
        return known[gain]

    def shifted(self, amount: float) -> Profile:
        """Return the profile with a finite amount added to each utility. It needs no checks and no new sorting."""
        utilities = _make_read_only(self.utilities + amount)
        other = _restored(utilities, self.reservation, self.discount, self.name, self.order)
        vars(other)["utilities"] = other._round_to_reservation()
        return other

    @cached_property
    def _raised(self) -> dict[float, Profile]:
        """The latest results of `raised`. Many sessions ask for the same ones."""
        return {}

    @cached_property
    def digest(self) -> str:
        """SHA-256 of the profile's contents, in hexadecimal digits. Equal digests mean equal contents."""
        header = repr((self.name, float(self.reservation), float(self.discount))).encode()
        return hashlib.sha256(header + self.utilities.tobytes()).hexdigest()


def _restored(
    utilities: NDArray[np.float64],
    reservation: float,
    discount: float,
    name: str,
    order: NDArray[np.intp] | None = None,
) -> Profile:
    """Return an exact copy of a profile. The constructor could round the utilities of a result of `reserving`."""
    other = object.__new__(Profile)
    vars(other).update(
        utilities=_make_read_only(utilities), reservation=reservation, discount=discount, name=name
    )
    if order is not None:
        vars(other).update(order=_make_read_only(order), _is_drawn=True)
    return other


def _validate_utilities(utilities: ArrayLike, label: str) -> NDArray[np.float64]:
    """Return a read-only copy of the utilities, or raise an error if they are not valid."""
    array = np.array(utilities, dtype=np.float64)
    if array.ndim != 1 or not array.size:
        raise InputError(
            f"{label}: utilities have the shape {array.shape}",
            "give a list with one number for each outcome, and at least one number",
        )

    wrong = np.flatnonzero(~np.isfinite(array))
    if wrong.size:
        raise InputError(
            f"{label}: the utility of outcome {wrong[0]} is {array[wrong[0]]}; utilities must be finite numbers"
        )
    return _make_read_only(array)


def _make_read_only[T: np.generic](array: NDArray[T]) -> NDArray[T]:
    array.flags.writeable = False
    return array


def once_a_pair[**P, R](
    work: Callable[Concatenate[Profile, Profile, P], R],
) -> Callable[Concatenate[Profile, Profile, P], R]:
    """Return a function of two profiles and perhaps of further numbers that caches its results.

    The cache drops a result when one of its two profiles is deleted. A result must not refer to these profiles, because
    they would then never be deleted.
    """
    known: WeakKeyDictionary[Profile, WeakKeyDictionary[Profile, dict[Any, R]]] = WeakKeyDictionary()

    @wraps(work)
    def call_with_cache(one: Profile, other: Profile, /, *more: P.args, **named: P.kwargs) -> R:
        found = known.setdefault(one, WeakKeyDictionary()).setdefault(other, {})
        if more not in found:
            found[more] = work(one, other, *more, **named)
        return found[more]

    return call_with_cache
