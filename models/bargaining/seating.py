"""Seating: the network of a negotiation, the roles and tactics of its parties, and who meets whom."""

from collections.abc import Sequence
from dataclasses import replace
from functools import cached_property
from itertools import combinations
from typing import Any

import numpy as np

from ...agents.bargaining.profile import Profile
from ...agents.bargaining.tactics import Tactic
from ...core.by_party import PerParty
from ...core.errors import InputError
from ..networks.built import build, build_undirected_network
from ..networks.names import with_names
from ..networks.network import Network
from ..networks.routes import is_complete
from ..parties.ids_from_zero import are_numbered_alike, name_nodes_by_id
from ..seeds import UNUSED, Purpose, Seed
from .bargain import Bargain
from .domains import Domain
from .domains.trade import Trade
from .roles import Roles, assign_roles, names_of, seats_of
from .sealed_bids import with_weight
lazy from .scenario import NegotiationScenario

__all__ = ["Seating", "name_parties", "seat_parties"]


def name_parties(network: Network, domain: Domain, roles: Roles = None) -> Network:
    """Return the network with the names of the domain's parties, if all of them share one session without `roles`."""
    names = domain.party_names
    shared = roles is None and is_complete(network) and network.n == len(names)
    return with_names(network, names, f"domain={domain}") if shared else network


def seat_parties(network: Network, parties: int, domain: Domain) -> list[tuple[int, ...]]:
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
            f"{network.name}",
            f"use network='complete(n={parties})', a domain for two parties, or roles",
            changes=[("network", f"complete(n={parties})")],
        )
    if not network.m:
        raise InputError(
            f"network={network.name} has no link, so nobody can negotiate", "use a network with links"
        )

    lows, highs, _ = network.edge_list
    return list(zip(lows.tolist(), highs.tolist(), strict=True))


class Seating:
    """The network of a negotiation, the roles of its nodes, and its sessions. Each part is built on its first use.

    A part raises an InputError if the network, the roles and the domain do not fit together.

    Parameters
    ----------
    scenario
        The parameters of the model `Negotiation`.
    seed
        The seed of a run. Without it, a random network and a random domain are examples, for checks and warnings.
    """

    def __init__(self, scenario: NegotiationScenario, seed: Seed | None = None) -> None:
        self._scenario = scenario
        self._seed = seed
        self._domain: Domain = scenario.domain
        self.stable_range: Any = None  # `find_stable_range` keeps its result here

    def _choose_stream(self, part: Any, purpose: Purpose) -> np.random.Generator:
        """Return the random stream for a part of the scenario, or an unused generator if the part is not random."""
        if not part.is_random:
            return UNUSED
        return np.random.default_rng(0) if self._seed is None else self._seed.stream(purpose)

    @cached_property
    def _domain_rng(self) -> np.random.Generator:
        return self._choose_stream(self._domain, Purpose.INITIAL)

    @cached_property
    def network(self) -> Network:
        """The network with the names of the parties."""
        scenario = self._scenario
        rng = self._choose_stream(scenario.network, Purpose.NETWORK)
        network = build_undirected_network(scenario.topology, rng)
        if network.attributes and scenario.roles is None and is_complete(network):
            # the parties of one session must keep the attributes of the nodes with their ids
            names = self._domain.party_names
            network = name_nodes_by_id(network, scenario.network, names, are_numbered_alike(network, names))
        return name_parties(network, self._domain, scenario.roles)

    @cached_property
    def roles(self) -> list[int] | None:
        """The role of each node, as the index of a party of the domain; None if the nodes have no roles."""
        return assign_roles(self._scenario.roles, self.network, self._domain)

    @cached_property
    def role_names(self) -> tuple[str, ...]:
        """The names of the domain's parties that can have their own tactics."""
        domain = self._domain
        return domain.party_names if self.roles is None else names_of(self._scenario.roles, domain)

    @property
    def node_roles(self) -> list[str]:
        """The name of the role of each node; empty if the nodes have no named roles."""
        names = self.role_names or self._domain.role_names
        if not names:
            return []
        if self.roles:
            return [names[role] for role in self.roles]

        # a capacity draws the seats
        has_fixed_seats = self.network.n == 2 and self._scenario.capacity is None
        return list(names[:2]) if has_fixed_seats else []

    @property
    def _has_own_limits(self) -> bool:
        """Whether each node has its own value or cost in the domain `trade`."""
        domain = self._domain
        if not isinstance(domain, Trade) or self.roles is None:
            return False
        return domain.reads_limits or self.network.n > 2

    @cached_property
    def whole(self) -> Bargain:
        """The bargain of all parties of the domain, or an example if it differs between nodes."""
        domain = self._domain
        if isinstance(domain, Trade) and (self._seed is None or self._has_own_limits):
            example: Bargain = build(domain.example(), np.random.default_rng(0))
            return example
        bargain: Bargain = build(domain, self._domain_rng)
        return bargain

    @cached_property
    def seats(self) -> list[tuple[int, ...]]:
        """The nodes in each session."""
        parties = len(self.whole.profiles)
        if self.roles is None:
            return seat_parties(self.network, parties, self._domain)
        if seats := seats_of(self.network, self.roles, parties):
            return seats
        raise InputError(
            f"network={self.network.name} has no link between different roles, so nobody can negotiate",
            "link nodes with different roles, or change roles",
        )

    @cached_property
    def bargains(self) -> list[Bargain]:
        """The bargain of each session. With roles, a node has the same profile in all its sessions."""
        domain, whole, roles = self._domain, self.whole, self.roles
        if roles is None and not domain.is_random:
            return [whole] * len(self.seats)
        if roles is None:
            return [whole, *(build(domain, self._domain_rng) for _ in self.seats[1:])]

        profiles = [whole.profiles[role] for role in roles]
        if isinstance(domain, Trade) and self._has_own_limits:
            whole = replace(whole, name=str(domain))
            profiles = domain.for_nodes(roles, self._domain_rng)

        # sessions with the same profiles share a bargain, so that its solutions are computed once
        by_profiles = {tuple(map(id, whole.profiles)): whole}
        keys = [tuple(id(profiles[node]) for node in nodes) for nodes in self.seats]
        for key, nodes in zip(keys, self.seats, strict=True):
            if key not in by_profiles:
                by_profiles[key] = replace(whole, profiles=[profiles[node] for node in nodes])
        return [by_profiles[key] for key in keys]

    @cached_property
    def meetings(self) -> list[list[Profile]]:
        """The profiles in each kind of session that some run can have. The largest kind is the first."""
        scenario, domain, profiles = self._scenario, self._domain, self.whole.profiles
        reads_limits = isinstance(domain, Trade) and domain.reads_limits
        can_have_roles = scenario.roles is not None or (domain.role_names and scenario.has_known_nodes)
        roles = self.roles if reads_limits or can_have_roles else None
        if roles is None:
            if reads_limits:
                domain.build()  # raises the error that asks for roles
            return [list(profiles)]

        if not scenario.network.is_random or len(set(roles)) == 1:  # one role leaves nobody to negotiate
            kinds = {tuple(roles[node] for node in nodes) for nodes in self.seats}
        else:
            kinds = set(combinations(sorted(set(roles)), 2))
            if len(profiles) == len(roles) == len(set(roles)):  # some runs can have one shared session
                kinds.add(tuple(sorted(roles)))
        return [[profiles[role] for role in kind] for kind in sorted(kinds, key=len, reverse=True)]

    def check_parties_with_tactics_exist(self) -> None:
        """Raise InputError unless the parties with their own tactics are in the network."""
        self._scenario.tactics.check([*self.network.node_labels, *self.role_names])

    def tactics(self, seats: Sequence[Sequence[int]]) -> list[list[Tactic]]:
        """Return the honest tactic of each party in some sessions, given their nodes."""
        scenario, names = self._scenario, self.network.node_labels
        given: object = scenario.tactic
        by_name: dict[str, Tactic] = given.by_name if isinstance(given, PerParty) else {}
        by_node: Sequence[Tactic] = given.by_node if isinstance(given, PerParty) else ()

        def choose_tactic(seat: int, node: int) -> Tactic:
            usual = scenario.rivals if seat else scenario.tactic
            if by_name:  # `name_parties` can sort the nodes, or name those without names
                usual = by_name.get(names[node], by_node[node])
            role = seat if self.roles is None else self.roles[node]
            own = scenario.tactics.of((names[node], *self.role_names[role : role + 1]), usual)
            return with_weight(own, scenario)

        return [[choose_tactic(seat, node) for seat, node in enumerate(nodes)] for nodes in seats]
