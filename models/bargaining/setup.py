"""Setup: opens the sessions of a negotiation, and seats the parties in them."""

from collections.abc import Callable, Collection, Sequence
from functools import cached_property
from typing import Any

import numpy as np

from ...agents.bargaining.profile import Profile
from ...agents.bargaining.tactics import Tactic
from ...agents.bargaining.tactics.negmas import Negmas
from ...agents.by_party import PerParty
from ...agents.errors import InputError
from ..networks.built import build
from ..networks.names import with_names
from ..networks.network import Network
from ..networks.routes import is_complete
from ..seeds import Purpose, Seed
from .bargain import Bargain
from .domains import Domain
from .liars import lies
from .roles import Roles, bargains_of, names_of, played
from .session import Table

__all__ = ["Luck", "named", "opened", "seated", "sessions", "tactics_of"]


def named(network: Network, domain: Domain, roles: Roles = None) -> Network:
    """Return the network with the names of the domain's parties, if all of them share one session without `roles`."""
    names = domain.party_names
    shared = roles is None and is_complete(network) and network.n == len(names)
    return with_names(network, names, f"domain={domain}") if shared else network


def seated(network: Network, parties: int, domain: Domain) -> list[tuple[int, ...]]:
    """Return the nodes in each session: all nodes in one session, or the two ends of each link.

    Raises
    ------
    InputError
        If the domain, which is for the given number of parties, does not fit the network, or if there is no link.
    """
    if is_complete(network) and network.n == parties:
        return [tuple(range(network.n))]
    if parties != 2:
        raise InputError(
            f"domain={domain} is for {parties} parties and needs a complete network of {parties} nodes, not "
            f"{network.name}; use network='complete(n={parties})', a domain for two parties, or roles"
        )
    if not network.m:
        raise InputError(
            f"network={network.name} has no link, so nobody can negotiate; use a network with links"
        )
    lows, highs, _ = network.edge_list
    return list(zip(lows.tolist(), highs.tolist(), strict=True))


def sessions(
    scenario: Any, network: Network, rng: np.random.Generator
) -> tuple[list[tuple[int, ...]], list[Bargain]]:
    """Return the nodes and the bargain of each session. A random domain is drawn with `rng`.

    Raises
    ------
    InputError
        If the domain or the roles do not fit the network, or if there is no session.
    """
    domain, roles = scenario.domain, played(scenario.roles, network, scenario.domain)
    if roles is None:
        first = build(domain, rng)
        seats = seated(network, len(first.profiles), domain)
        return seats, [first, *(build(domain, rng) for _ in seats[1:])]
    seats = scenario.seats(network)
    return seats, bargains_of(domain, roles, seats, rng)


def tactics_of(scenario: Any, network: Network, seats: Sequence[Sequence[int]]) -> list[list[Tactic]]:
    """Return the honest tactic of each party in each session."""
    own, names, roles = scenario.tactics, network.node_labels, scenario.domain.party_names
    places = played(scenario.roles, network, scenario.domain)
    roles = roles if places is None else names_of(scenario.roles, scenario.domain)

    def known_as(seat: int, node: int) -> tuple[str, ...]:
        place = seat if places is None else places[node]
        return (names[node], *roles[place : place + 1])

    if isinstance(scenario.tactic, PerParty):
        # `named` can sort the nodes, or name those without names
        by_name, by_node = scenario.tactic.by_name, scenario.tactic.by_node
        return [
            [
                own.of(known_as(seat, node), by_name.get(names[node], by_node[node]))
                for seat, node in enumerate(nodes)
            ]
            for nodes in seats
        ]
    return [
        [
            own.of(known_as(seat, node), scenario.rivals if seat else scenario.tactic)
            for seat, node in enumerate(nodes)
        ]
        for nodes in seats
    ]


def opened(
    scenario: Any,
    seats: Sequence[Sequence[int]],
    bargains: Sequence[Bargain],
    tactics: Sequence[Sequence[Tactic]],
    traitors: Collection[int],
    luck: Callable[[], float],
) -> tuple[Table, ...]:
    """Open all sessions of a negotiation.

    Parameters
    ----------
    scenario
        The parameters of the model `Negotiation`.
    seats, bargains, tactics
        For each session, the nodes of its parties, its outcomes and preferences, and the parties' honest tactics.
    traitors
        The nodes of the traitors. They use false bids and claim false profiles.
    luck
        Function that returns a new uniform random number in [0, 1).
    """
    for guest in {each for using in tactics for each in using if isinstance(each, Negmas)}:
        guest.negotiator()  # a guest that cannot be loaded stops the run here
    claimed: Sequence[Sequence[Profile]] = [bargain.profiles for bargain in bargains]
    if traitors:
        tactics, claimed = lies(scenario.conduct, traitors, seats, tactics, claimed, scenario.domain)
    return tuple(
        Table(
            nodes,
            bargain,
            using,
            deadline=scenario.deadline,
            informed=scenario.information == "complete",
            shows_utilities=scenario.information != "private",
            luck=luck,
            break_off=scenario.break_off,
            discounting=scenario.discounting,
            claimed=profiles,
            rules=scenario.procedure.rules,
        )
        for nodes, bargain, using, profiles in zip(seats, bargains, tactics, claimed, strict=True)
    )


class Luck:
    """The random numbers that all sessions share. Unlike a generator, this object can be copied."""

    def __init__(self, seed: Seed) -> None:
        self._seed = seed
        self._left: list[float] = []

    @cached_property
    def _rng(self) -> np.random.Generator:
        return self._seed.stream(Purpose.COIN)

    def draw(self) -> float:
        """Return a uniform random number in [0, 1). Many numbers are drawn at once, because this is faster."""
        if not self._left:
            self._left = self._rng.random(50)[::-1].tolist()
        return self._left.pop()
