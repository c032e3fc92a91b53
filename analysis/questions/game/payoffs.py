"""Payoffs: the table of a menu, and what one party gains by deviating from a mixture of strategies."""

from collections import Counter
from itertools import combinations_with_replacement, product
from math import comb, prod
from typing import Any

import numpy as np
import pandas as pd
from scipy.stats import t

from ....core.errors import InputError
from ....models.networks.built import count_nodes_and_edges
from ....models.scenario import Scenario
from ...labels import plural
from ...subjects.games import Floats, Game
from ..stages import Stage
from .menus import HONEST, Choice, Menu
from .players import PARTY, Players, Seating

__all__ = [
    "MOST_RUNS",
    "SITUATIONS",
    "Mixture",
    "PayoffTable",
    "check_population",
    "deviations",
    "mixture_of",
    "upper_bound",
]

MOST_RUNS, MOST_PROFILES = 20_000, 2_000
_ORDERS = 6  # a table has all seatings if its profiles have at most this many on average
SITUATIONS = 12

Mixture = dict[str, dict[Choice, float]]
"""For each role, the shares of the strategies in use."""


class PayoffTable:
    """The payoffs of the profiles that have been measured. A small game has each profile in all seatings."""

    def __init__(self, players: Players, replicates: int) -> None:
        self.players, self.replicates = players, replicates
        self._sizes = Counter(players.roles)
        self._gains: dict[Any, Floats] = {}  # by profile, with the shape (replicates, seats)
        self._honest = np.empty(0)

    def profiles(self, menu: Menu) -> int:
        """Return the number of profiles of a menu."""
        return prod(comb(len(menu[role]) + size - 1, size) for role, size in self._sizes.items())

    def _seatings(self, menu: Menu) -> int:
        every = prod(len(menu[role]) ** size for role, size in self._sizes.items())
        return int(every if every <= _ORDERS * self.profiles(menu) else self.profiles(menu))

    def runs(self, menu: Menu) -> int:
        """Return the number of runs for a menu. Welfare needs runs of honest parties, even if the menu has none."""
        return self.replicates * (
            self._seatings(menu) + any(HONEST not in choices for choices in menu.values())
        )

    def fits(self, menu: Menu) -> bool:
        """Return whether a menu is small enough."""
        return self.profiles(menu) <= MOST_PROFILES and self.runs(menu) <= MOST_RUNS

    def describe_size(self, menu: Menu) -> str:
        """Return the numbers of runs and profiles of a menu as a phrase."""
        return f"{self.runs(menu):,} runs for {plural(self.profiles(menu), 'profile')}"

    def check_size(self, menu: Menu) -> None:
        """Raise InputError if a menu is too large."""
        if not self.fits(menu):
            raise InputError(
                f"the game is too large: its payoff table needs {self.describe_size(menu)}, and the limits are "
                f"{MOST_RUNS:,} and {MOST_PROFILES:,}",
                "use fewer strategies, parties or replicates",
            )

    def game(self, menu: Menu) -> Game:
        """Return the game of a menu, after measuring its new profiles. Replicates with a failed run are left out."""
        parts = product(*(combinations_with_replacement(menu[role], self._sizes[role]) for role in menu))
        seatings = [sum(part, ()) for part in parts]
        profiles = [self._profile(seating)[0] for seating in seatings]
        if self._seatings(menu) > len(profiles):
            seatings = [*product(*(menu[role] for role in self.players.roles))]
        self._measure([seating for seating in seatings if self._profile(seating)[0] not in self._gains])
        gains = np.stack([self._gains[profile] for profile in profiles], axis=1)
        is_whole = np.isfinite(gains).all(axis=(1, 2))
        if not is_whole.any():
            reason = next(iter(self.players.errors), "a gain is missing")
            raise InputError(f"each replicate has a run without gains; the first error is: {reason}")
        names = [(role, choice.text) for role in menu for choice in menu[role]]
        plays = np.eye(len(names))[[[names.index(seat) for seat in profile] for profile in profiles]]
        counts, gains = plays.sum(axis=1).astype(int), gains[is_whole]
        means = np.einsum("rps,psm->rpm", gains, plays) / counts.clip(1)
        roles = [[*menu].index(role) for role, _ in names]
        return Game(roles, counts, means, gains.sum(axis=2), self._honest[is_whole])

    def _measure(self, seatings: list[Seating]) -> None:
        roles = self.players.roles
        gains = self.players.gains([[(HONEST,) * len(roles), *seatings]] * self.replicates, Stage.TABLE)
        honest, same = gains[:, :1], np.equal.outer(roles, roles)
        # The mean of the role replaces what a seat earns among honest parties, which removes the luck of the seat.
        gains = gains[:, 1:] - honest + honest @ (same / same.sum(axis=0))
        found: dict[Any, list[Floats]] = {}
        for place, (profile, order) in enumerate(map(self._profile, seatings)):
            found.setdefault(profile, []).append(gains[:, place, order])
        self._gains |= {profile: np.mean(rows, axis=0) for profile, rows in found.items()}
        self._honest = honest.sum(axis=(1, 2))
        if str(getattr(self.players.scenarios[0], "matching", "")).startswith("replacement"):
            self._honest[:] = np.nan  # the mean gains of nodes with many parties add up to no welfare

    def _profile(self, seating: Seating) -> tuple[tuple[tuple[str, str], ...], list[int]]:
        """Return the roles and strategies of a seating in sorted order, and the seats in this order."""
        plays = [(role, choice.text) for role, choice in zip(self.players.roles, seating, strict=True)]
        return tuple(sorted(plays)), sorted(range(len(plays)), key=plays.__getitem__)


def check_population(scenario: Scenario, menu: Menu) -> None:
    """Raise InputError if too many parties have a choice. This needs no model, which is slow to set up for so many."""
    parties = int(count_nodes_and_edges(getattr(scenario, "network", None))[0])
    covers_all = "*" in menu or PARTY in menu
    if covers_all and min(map(len, menu.values())) > 1 and parties >= MOST_PROFILES:
        raise InputError(
            f"the game is too large: {parties:,} parties with a choice have more than the limit of "
            f"{MOST_PROFILES:,} profiles",
            "use fewer parties",
        )


def mixture_of(shares: Floats, menu: Menu) -> Mixture:
    """Return the strategies in use, given the shares of all strategies in the order of the menu."""
    rest = iter(shares.tolist())
    return {
        role: {choice: share for choice in choices if (share := next(rest))} for role, choices in menu.items()
    }


def deviations(
    players: Players, mixture: Mixture, options: Menu, replicates: int, stage: Stage, most: int = SITUATIONS
) -> pd.DataFrame:
    """Return what one party gains by switching from a mixture to each option of its role, in each replicate.

    A *situation* is the party's seat together with the strategies of the others. A replicate averages over all
    situations, or draws a single one if their number exceeds `most`.
    """
    seatings: list[list[Seating]] = [[] for _ in range(replicates)]
    rng, cases = np.random.default_rng(players.stages.seed_of(stage)), {}
    for role, choices in options.items():
        tried, first = [*dict.fromkeys([*mixture[role], *choices])], len(seatings[0])
        for row in seatings:
            situations = _situations(players.roles, mixture, role, rng, most)
            row += [(*rest[:seat], choice, *rest[seat:]) for choice in tried for _, seat, rest in situations]
        weights, seats, _ = zip(*situations, strict=True)  # these are the same in all replicates
        places = np.arange(first, len(seatings[0])).reshape(len(tried), -1)
        cases[role] = tried, places, seats, weights
    gains, columns = players.gains(seatings, stage), dict[tuple[str, str], Floats]()
    for role, (tried, places, seats, weights) in cases.items():
        payoffs, shares = gains[:, places, seats] @ weights, [*mixture[role].values()]
        changes = payoffs - (payoffs[:, : len(shares)] @ shares)[:, None]
        changes[np.abs(changes) <= 1e-9 * np.abs(payoffs)] = 0  # rounding errors
        columns |= {(role, choice.name): changes[:, tried.index(choice)] for choice in options[role]}
    return pd.DataFrame(columns)


def _situations(
    roles: list[str], mixture: Mixture, role: str, rng: np.random.Generator, most: int
) -> list[tuple[float, int, Seating]]:
    """Return the weight, the deviating party's seat and the others' strategies in each situation of a replicate."""
    seats = [seat for seat, name in enumerate(roles) if name == role]
    others = [mixture[name] for seat, name in enumerate(roles) if seat != seats[0]]
    if len(seats) * prod(map(len, others)) > most:
        drawn = tuple([*shares][rng.choice(len(shares), p=[*shares.values()])] for shares in others)
        return [(1.0, seats[0], drawn)]  # each replicate puts this seat on a random node
    weights = {
        rest: prod(shares[choice] for shares, choice in zip(others, rest, strict=True))
        for rest in product(*others)
    }
    return [(weight / len(seats), seat, rest) for seat in seats for rest, weight in weights.items()]


def upper_bound(gains: pd.DataFrame, error: float) -> float:
    """Return a bound that the greatest mean of the columns exceeds with at most this probability (Bonferroni)."""
    varying = max(int((gains.std() > 0).sum()), 1)
    return float(
        (gains.mean() + t.ppf(1 - error / varying, gains.count() - 1) * gains.sem()).max(skipna=False)
    )
