"""A bargain: the possible outcomes of a negotiation, and the preferences of the parties."""

import hashlib
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from ...agents.bargaining.outcomes import Space
from ...agents.bargaining.profile import Profile
from ...core.errors import InputError, quote_value
from ..deals.ranges import range_text
from .saving import save

__all__ = ["NUMBERED", "Bargain"]

NUMBERED = "outcome"
"""The name of an issue whose values are only the numbers of the outcomes."""


@dataclass(frozen=True, eq=False)
class Bargain:
    """A discrete outcome space and the profiles of the parties.

    Parameters
    ----------
    space
        All possible outcomes.
    profiles
        The preferences of at least two parties. Each profile has the utility of every outcome.
    name
        Name of the bargain.
    notes
        Sentences about corrections to the input, such as rescaled weights.

    Raises
    ------
    InputError
        If there are fewer than two profiles, a profile does not have one utility for each outcome, or two profiles have
        the same name.

    Examples
    --------
    >>> from accord.agents.bargaining.outcomes import Integer
    >>> bargain = Bargain(Space([Integer("price", 0, 2)]), [Profile([2, 1, 0]), Profile([0, 1, 2], reservation=0.5)])
    >>> bargain
    <Bargain: 3 outcomes, 2 parties>
    >>> bargain.utilities[1], bargain.disagreement
    (array([1., 1.]), array([0. , 0.5]))
    """

    space: Space
    profiles: Sequence[Profile]
    name: str = ""
    notes: tuple[str, ...] = ()

    def __post_init__(self) -> None:
        object.__setattr__(self, "profiles", tuple(self.profiles))
        if len(self.profiles) < 2:
            raise InputError(
                f"the bargain has too few profiles ({len(self.profiles)})",
                "give at least two, one for each party",
            )
        for number, profile in enumerate(self.profiles):
            if len(profile) != self.space.size:
                raise InputError(
                    f"profile {profile.name or number} has {len(profile)} utilities, but the space has "
                    f"{self.space.size} outcomes",
                    "give one utility for each outcome",
                )
        names = [profile.name for profile in self.profiles if profile.name]
        if len(set(names)) < len(names):
            twice = next(name for name in names if names.count(name) > 1)
            raise InputError(
                f"two parties are called {quote_value(twice)}", "give each party a different name"
            )

    def __repr__(self) -> str:
        name = f" {self.name}" if self.name else ""
        return f"<Bargain{name}: {self.space.size:,} outcomes, {len(self.profiles)} parties>"

    @property
    def summary(self) -> str:
        """One line with the name of the bargain, its size and the parties."""
        issues = "1 issue" if len(self.space.issues) == 1 else f"{len(self.space.issues)} issues"
        parties = ", ".join(self.names)[:80] or f"{len(self.profiles)} parties"
        return ", ".join([f"{self.name}: {issues}", f"{self.space.size:,} outcomes", parties, *self.notes])

    def __reduce__(self) -> tuple[object, ...]:
        return (Bargain, (self.space, self.profiles, self.name, self.notes))

    @property
    def names(self) -> tuple[str, ...]:
        """Names of the parties; empty if a party has no name."""
        names = tuple(profile.name for profile in self.profiles)
        return names if all(names) else ()

    @cached_property
    def utilities(self) -> NDArray[np.float64]:
        """The utility of each outcome for each party, (outcomes, parties), read-only.

        The functions of `agents.bargaining.solutions` take this array.
        """
        table = np.stack([profile.utilities for profile in self.profiles], axis=1)
        table.flags.writeable = False
        return table

    @property
    def entries(self) -> int:
        """Number of entries of `utilities`: one for each outcome and party."""
        return self.space.size * len(self.profiles)

    @property
    def disagreement(self) -> NDArray[np.float64]:
        """The utility of no deal for each party, (parties,)."""
        return np.array([profile.reservation for profile in self.profiles])

    @property
    def is_about_price(self) -> bool:
        """Whether the only issue is a price: each party always prefers higher values, or always lower values."""
        return len(self.space.issues) == 1 and all(
            (steps >= 0).all() or (steps <= 0).all()
            for steps in (np.diff(profile.utilities) for profile in self.profiles)
        )

    @cached_property
    def ranges(self) -> dict[int, str]:
        """The range and the step of each numerical issue in words, by the index of the issue."""
        clauses = {}
        for axis, issue in enumerate(self.space.issues):
            if issue.name != NUMBERED and self.space.shape[axis] > 1:
                with suppress(InputError):  # the values are no numbers
                    values = np.sort(issue.quantities)
                    steps = np.diff(values)
                    clauses[axis] = range_text(issue.name, values[0], values[-1], steps.min(), steps.max())
        return clauses

    @cached_property
    def blocking_range(self) -> str:
        """The entry of `ranges` that permits no deal although two parties could share a gain; usually empty."""
        one, other, *more = (profile.utilities >= profile.reservation for profile in self.profiles)
        if more or np.count_nonzero(one & other):
            return ""
        gains = (self.utilities - self.disagreement).reshape(*self.space.shape, 2)
        total, rounding = gains.sum(axis=-1), 100 * max(profile.rounding for profile in self.profiles)
        for axis, clause in self.ranges.items():
            is_money = np.ptp(total, axis=axis).max() <= rounding < np.ptp(gains, axis=axis).max()
            if is_money and total.max() > rounding:
                return clause
        return ""

    def save(self, path: str | Path, rounds: int | None = None) -> tuple[Path, ...]:
        """Write the bargain to a file that `File` can read, and return the paths of all new files.

        Parameters
        ----------
        path
            Path of a TOML file (.toml), or of a domain file of Genius (.xml). For Genius, each party's profile becomes
            a file in the same folder. Its name consists of the domain's, and the number and the name of the party.
            The file at `path` is replaced. A profile replaces only an unedited file that accord wrote.
        rounds
            Number of rounds in the negotiation. Genius needs it if a party has a discount factor below 1.

        Raises
        ------
        InputError
            If the format cannot express the bargain, or a file cannot be written or must not be replaced.
        """
        return save(self.name, self.space, self.profiles, path, rounds)

    @cached_property
    def digest(self) -> str:
        """SHA-256 of the space and the profiles, in hexadecimal digits. The bargain's name does not affect it."""
        content = [*map(str, self.space.issues), *(profile.digest for profile in self.profiles)]
        return hashlib.sha256("\n".join(content).encode()).hexdigest()
