"""Warnings about a network that decides more in a market than who can deal with whom."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

import numpy as np

from ..networks.built import build, build_undirected_network
from ..networks.network import Network
from .institutions.call_auction import CallAuction
from .setup import seating_names

if TYPE_CHECKING:
    from .scenario import MarketScenario

__all__ = ["network_cautions"]


def network_cautions(scenario: MarketScenario) -> Iterator[str]:
    """Yield a sentence if the network of a `MarketScenario` changes its price rule, or needs roles."""
    if scenario.network is None:
        return
    auction = scenario.rules
    if isinstance(auction, CallAuction) and auction.price_rule is None and _has_usual_clearing(auction):
        yield (
            "a call auction with a network has no common price by default, not even on a complete network; choose its "
            "price_rule: call-auction(price_rule=competitive) is the rule of markets without a network, and "
            "call-auction(price_rule=pairs) keeps these results"
        )
    if scenario.roles is None and not scenario.network.is_random:
        topology = scenario.topology
        assert topology is not None  # there is a network
        yield from _random_seats(scenario, build_undirected_network(topology, np.random.default_rng(0)))


def _has_usual_clearing(auction: CallAuction) -> bool:
    return type(auction).trade is CallAuction.trade and type(auction).trades is CallAuction.trades


def _random_seats(scenario: MarketScenario, network: Network) -> Iterator[str]:
    degrees = network.degrees
    if network.m == network.n * (network.n - 1) // 2:
        return
    schedules = build(scenario.valuation, np.random.default_rng(0))
    if seating_names(network, schedules, scenario) and network.labels is not None:
        return
    fix = (
        "give the nodes an attribute with the values buyer and seller, in the network or in a table as parties=FILE, "
        "and name it in roles"
    )
    if min(schedules.buyers, schedules.sellers) == 1 and degrees.min() < degrees.max():
        side = "seller" if schedules.sellers == 1 else "buyer"
        yield (
            f"the only {side} gets a random node, with {degrees.min()} to {degrees.max()} neighbours, so chance "
            f"decides how many traders can deal with it; {fix}"
        )
    elif network.m == schedules.buyers * schedules.sellers and _has_two_sides(network):
        yield f"buyers and sellers get random nodes, and not one side of the network each; {fix}"


def _has_two_sides(network: Network) -> bool:
    """Return whether a network is complete and bipartite, and not merely the ring of four nodes."""
    is_near = np.isin(np.arange(network.n), network.neighbours(0))
    crosses = (is_near[network.rows] != is_near[network.indices]).all()
    return bool(network.n > 4 and crosses and network.m == is_near.sum() * (~is_near).sum())
