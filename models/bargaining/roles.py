"""Roles: the party of the domain that each node plays.

A node with a role has the preferences of this party in all its sessions. Neighbours with different roles have a
session, in which the earlier role of the domain opens. Neighbours with the same role have no session. Without the
parameter `roles`, a column `role` assigns the roles, or else the names of the nodes do, if all of them are names of
roles. Otherwise, the nodes have no roles: the earlier node of each link plays the first party.
"""

from collections.abc import Mapping, Sequence
from typing import Annotated, Any

import numpy as np
from pydantic import BeforeValidator, PlainSerializer, WithJsonSchema

from ...core.by_party import FromAttribute, name_in
from ...core.cautions import Caution
from ...core.errors import InputError, UnknownNameError, quote_value
from ...core.parameters import Parameters
from ...core.text_form import text_to_value, written
from ..networks.attributes import values
from ..networks.built import build
from ..networks.network import Network
from ..networks.routes import is_complete
from ..parties.gaps import listed
from .domains import Domain

__all__ = [
    "GivenRoles",
    "RoleAttribute",
    "Roles",
    "assign_roles",
    "list_assignable_roles",
    "names_of",
    "seats_of",
    "unclear_roles",
]

_OTHERS = "*"
_FORMS = "write attribute(name=COLUMN), or {NAME: ROLE, '*': ROLE}"


class RoleAttribute(FromAttribute):
    """The roles in an attribute of the nodes."""

    attribute: str

    def of(self, network: Network) -> list[str]:
        """Return the role of each node, or raise InputError if a node has none."""
        return [str(role).strip() for role in values(network, self.attribute)]


class GivenRoles(Parameters):
    """The roles of nodes, by the names of the nodes. The name ``*`` stands for all other nodes."""

    parties: tuple[tuple[str, str], ...]

    def of(self, network: Network) -> list[str]:
        """Return the role of each node, or raise InputError if a node has none or does not exist."""
        given, labels = dict(self.parties), network.node_labels
        if unknown := sorted(given.keys() - {_OTHERS, *labels}):
            raise UnknownNameError("party in roles", unknown[0], labels)
        if _OTHERS not in given and (lacking := [label for label in labels if label not in given]):
            raise InputError(
                f"roles={self!s:.80} has no role for {listed(lacking, 5)}",
                "add '*': ROLE for all other nodes",
            )
        return [given[label if label in given else _OTHERS] for label in labels]

    def __str__(self) -> str:
        """Return the text form."""
        named = (
            f"{name if name.isdecimal() else written(name)}: {written(role)}" for name, role in self.parties
        )
        return f"{{{', '.join(named)}}}"


def _parse_roles(choice: Any) -> RoleAttribute | GivenRoles | None:
    """Return the roles that a text, a mapping or the result of `canonical` describes."""
    if isinstance(choice, str):
        if (name := name_in(choice)) != choice:
            return RoleAttribute(attribute=str(name))
        choice = text_to_value(choice)
    if choice is None or isinstance(choice, RoleAttribute | GivenRoles):
        return choice
    if isinstance(choice, Mapping):
        if choice.get("name") == "attribute" and "attribute" in choice:
            return RoleAttribute(attribute=choice["attribute"])
        pairs = choice["parties"] if isinstance(choice.get("parties"), list) else choice.items()
        if pairs and all(isinstance(role, str | int) for _, role in pairs):
            return GivenRoles(parties=tuple((str(name), str(role)) for name, role in pairs))
    raise InputError(f"{quote_value(choice)} does not give each node a role; {_FORMS}")


Roles = Annotated[
    RoleAttribute | GivenRoles | None,
    BeforeValidator(_parse_roles),
    PlainSerializer(lambda roles: None if roles is None else roles.canonical()),
    WithJsonSchema({"type": "string", "title": "roles by party"}),
]
"""The type of the parameter `roles`."""


def names_of(roles: Roles, domain: Domain) -> tuple[str, ...]:
    """Return the roles that nodes can have. The parameter `roles` can also name others, such as those of a pie."""
    return domain.role_names if roles is None else list_assignable_roles(domain)


def list_assignable_roles(domain: Domain) -> tuple[str, ...]:
    """Return the roles that the parameter `roles` can name."""
    return domain.role_names or build(domain, np.random.default_rng(0)).names


def assign_roles(roles: Roles, network: Network, domain: Domain) -> list[int] | None:
    """Return the role of each node, as the index of a party of the domain; None if the nodes have no roles.

    Raises
    ------
    InputError
        If a node has no role, or a role is not a party of the domain.

    Examples
    --------
    >>> from accord.models.bargaining.domains.trade import Trade
    >>> from accord.models.networks import network
    >>> assign_roles(None, network([("seller", "buyer")]), Trade()), assign_roles(None, network("path(n=2)"), Trade())
    ([1, 0], None)
    """
    place = {name: number for number, name in enumerate(names_of(roles, domain))}
    if roles is None:
        are_roles = network.n <= len(place) and all(label in place for label in network.node_labels)
        return [place[label] for label in network.node_labels] if are_roles else None

    if not place:
        raise InputError(
            f"roles={roles!s:.80} needs a domain whose parties have names, but those of domain={domain} have none",
            "use domain=trade or a domain file, or omit roles",
            changes=[("domain", "trade")],
        )

    found = [_match_role(role, [*place]) for role in roles.of(network)]
    for label, role in zip(network.node_labels, found, strict=True):
        if role not in place:
            raise InputError(
                f"roles={roles!s:.80} gives {label} the role {quote_value(role)}, but domain={domain} has no such "
                f"party",
                f"use one of {listed(list(place), 10)}",
            )
    return [place[role] for role in found]


def _match_role(role: str, names: Sequence[str]) -> str:
    """Return the domain's spelling of a role, if exactly one of its names differs at most in letter case."""
    matches = [name for name in names if name.casefold() == role.casefold()]
    return matches[0] if len(matches) == 1 else role


def seats_of(network: Network, roles: Sequence[int], parties: int) -> list[tuple[int, ...]]:
    """Return the nodes in each session, in the order of their roles.

    All nodes share one session if the network is complete, and has one node for each of the domain's `parties`.
    """
    if network.n == parties == len(set(roles)) and is_complete(network):
        return [tuple(sorted(range(parties), key=roles.__getitem__))]
    lows, highs, _ = network.edge_list
    return [
        (one, other) if roles[one] < roles[other] else (other, one)
        for one, other in zip(lows.tolist(), highs.tolist(), strict=True)
        if roles[one] != roles[other]
    ]


def unclear_roles(network: Network, domain: Domain) -> Caution | None:
    """Return who plays what, if the nodes have no roles although their names or attributes suggest some."""
    names, labels = domain.role_names, network.node_labels
    if len(names) != 2:
        return None

    suggested = [_match_role(label, names) for label in labels]
    alike = [label for label, role in zip(labels, suggested, strict=True) if role in names]
    if alike and suggested != [*names]:
        own = _match_role(alike[0], names)
        others = names[1 - names.index(own)]
        roles = f"{{{written(alike[0])}: {written(own)}, '*': {written(others)}}}"
        reason = f"only some of them ({listed(alike)}) are roles of the domain"
        if len(alike) == len(labels):
            reason = f"the domain spells its roles {' and '.join(names)}"
        return Caution.idle(
            "roles",
            "the names of the nodes have no effect on their roles",
            reason=f"{reason}; {_describe_sessions(network, names, suggested)}",
            fix=f'use roles="{roles}", or roles=attribute(name=COLUMN)',
            plain="the parties do not play the roles that their names suggest",
        )

    for column, cells in (network.attributes or {}).items():
        suggested = [_match_role(str(cell), names) for cell in cells]
        if {*suggested} == {*names} and suggested != [*names]:
            return Caution.idle(
                "roles",
                f"the column {quote_value(column)} has no effect on the roles; "
                f"{_describe_sessions(network, names, suggested)}",
                fix=f"use roles=attribute(name={written(column)})",
                caption=f"the column {quote_value(column)} has no effect on the roles",
                plain="the parties do not play the roles that the data give them",
            )
    return None


def _describe_sessions(network: Network, names: Sequence[str], suggested: Sequence[str]) -> str:
    """Return who plays which of two roles in a few sessions, beginning with those that defy the suggested roles."""

    def rank_link(link: tuple[int, int]) -> tuple[bool, bool]:
        first, second = suggested[link[0]], suggested[link[1]]
        is_swapped = first == names[1] or second == names[0]
        return not is_swapped, not {first, second} & {*names}

    lows, highs, _ = network.edge_list
    links = sorted(zip(lows.tolist(), highs.tolist(), strict=True), key=rank_link)
    labels = network.node_labels
    sessions = [
        f"{labels[low]} plays {names[0]} and {labels[high]} plays {names[1]}" for low, high in links[:3]
    ]
    more = "; ..." if len(links) > 3 else ""
    return f"by the order of the nodes, {'; '.join(sessions)}{more}"
