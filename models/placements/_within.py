"""The restriction of any placement to the parties that `corruptible` names.

A placement that ranks the nodes passes over the others. One that aims at a weak spot looks for a spot that the
corruptible parties can fill. Any other, such as a user's own, is asked for more nodes until enough are corruptible.
"""

from collections.abc import Collection, Sequence
from typing import Self

import numpy as np

from ...core.array_types import Indices
from ...core.errors import InputError
from ...core.parameters import is_of_accord
from ..networks.network import Network
from ._aimed import AimedPlacement
from ._base import NoRoomError, Placement
from ._corruptible import CORRUPTIBLE, EVERYBODY, Group, find_corruptible_nodes, format_group
from .first import First
from .given import Given
from .highest_degree import HighestDegree
from .last import Last
from .local import Local
from .random import Random
from .spare_witnesses import SpareWitnesses
from .witnesses import Witnesses
from .worst import Worst
lazy from ..scenario import Scenario

__all__ = ["Within", "remove_group", "restrict_placement"]


class Within(Placement):
    """A placement that chooses among the corruptible parties. Runs create it, so no setting has it as its value."""

    of: Placement
    corruptible: Group

    _roles: tuple[str, ...] = ()
    _classes: tuple[type, ...] | None = None

    def __str__(self) -> str:
        return str(self.of)

    def with_placement(self, placement: Placement) -> Self:
        """Return another placement with the same restriction."""
        return self.model_copy(update={"of": placement})

    def with_witnesses(self, nodes: Collection[int]) -> Self:
        return self.with_placement(self.of.with_witnesses(nodes))

    def with_sender(self, node: int) -> Self:
        return self.with_placement(self.of.with_sender(node))

    def with_classes(self, classes: Sequence[type]) -> Self:
        placement = self.with_placement(self.of.with_classes(classes))
        placement._classes = tuple(classes)
        return placement

    def with_roles(self, roles: Sequence[str]) -> Self:
        placement = self.with_placement(self.of.with_roles(roles))
        placement._roles = tuple(roles)
        return placement

    def with_aim(self, aim: Placement) -> Self:
        return self.with_placement(self.of.with_aim(aim))

    @property
    def tried(self) -> int:
        return self.of.tried

    @property
    def tries_weak_spots(self) -> bool:
        return self.of.tries_weak_spots

    @property
    def spares_sender(self) -> bool:
        return self.of.spares_sender

    def find_room(self, network: Network, traitors: int) -> Indices:
        """Return the corruptible nodes, ascending. Raise InputError if they are fewer than the traitors."""
        nodes = find_corruptible_nodes(self.corruptible, network, self._roles, self._classes)
        if traitors > len(nodes):
            raise InputError(
                f"traitors={traitors}, but {format_group(self.corruptible)} has only {len(nodes)} of the parties",
                f"use traitors={len(nodes)}",
                setting="traitors",
                changes=[("traitors", len(nodes))],
            )
        return nodes

    def candidates(self, network: Network, traitors: int, rng: np.random.Generator) -> Indices:
        """Return the candidates of `of` among the corruptible nodes."""
        if not traitors:
            return np.empty((1, 0), dtype=np.intp)
        return self._draw_within(self.of, self.find_room(network, traitors), network, traitors, rng)

    def _draw_within(
        self, placement: Placement, nodes: Indices, network: Network, traitors: int, rng: np.random.Generator
    ) -> Indices:
        if not is_of_accord(type(placement)):
            return self._ask_for_more(placement, nodes, network, traitors, rng)

        match placement:
            case Random():
                chosen = rng.permutation(nodes)
            case First():
                chosen = nodes[nodes >= placement.after]
            case Last():
                chosen = nodes[-traitors:]
            case Witnesses() if placement._nodes is not None:
                shuffled = rng.permutation(nodes)
                chosen = shuffled[np.argsort(~np.isin(shuffled, placement._nodes), kind="stable")]
            case HighestDegree():
                [ranked] = placement.candidates(network, network.n, rng)
                chosen = ranked[np.isin(ranked, nodes)]
            case Given():
                [chosen] = placement.candidates(network, traitors, rng)
                self._check_given_nodes(chosen, nodes, network)
            case AimedPlacement() | Local():
                others = np.setdiff1d(np.arange(network.n), nodes).tolist()
                [chosen] = placement.with_incorruptible(others).candidates(network, traitors, rng)
            case SpareWitnesses() if placement._witnesses is not None:
                remaining = nodes[~np.isin(nodes, placement._witnesses)]
                if len(remaining) < traitors:
                    raise self._describe_shortage(traitors)
                return self._draw_within(placement.of, remaining, network, traitors, rng)
            case Worst():
                draws = range(placement.draws)
                return np.concatenate(
                    [self._draw_within(placement.of, nodes, network, traitors, rng) for _ in draws]
                )
            case _:
                return self._ask_for_more(placement, nodes, network, traitors, rng)

        if len(chosen) < traitors:
            raise self._describe_shortage(traitors)
        return chosen[None, :traitors]

    def _ask_for_more(
        self, placement: Placement, nodes: Indices, network: Network, traitors: int, rng: np.random.Generator
    ) -> Indices:
        """Repeat the same draw with more traitors, until enough of them are on the nodes."""
        state = rng.bit_generator.state
        count = traitors
        while count <= network.n:
            rng.bit_generator.state = state
            try:
                drawn = placement.candidates(network, count, rng)
            except InputError as error:
                if count == traitors or isinstance(error, NoRoomError):
                    raise
                break
            kept = [row[np.isin(row, nodes)] for row in drawn]
            missing = traitors - min(map(len, kept))
            if missing <= 0:
                return np.array([row[:traitors] for row in kept], dtype=np.intp)
            count += missing
        raise self._describe_shortage(traitors)

    def _check_given_nodes(self, given: Indices, nodes: Indices, network: Network) -> None:
        outside = np.setdiff1d(given, nodes)
        if len(outside):
            raise InputError(
                f"node {network.node_labels[outside[0]]} is named as a traitor, but is not in "
                f"{format_group(self.corruptible)}",
                "name other nodes, or use corruptible=all",
                setting="corruptible",
            )

    def _describe_shortage(self, traitors: int) -> InputError:
        return InputError(
            f"traitors={traitors}, but placement={self.of} finds fewer nodes in {format_group(self.corruptible)}",
            "use fewer traitors, or placement=random",
            setting="placement",
            changes=[("placement", "random")],
        )


def restrict_placement(scenario: Scenario, placement: Placement) -> Placement:
    """Return a placement that chooses only among the corruptible parties of a scenario."""
    group = vars(scenario).get(CORRUPTIBLE)
    if group in (None, EVERYBODY) or group == placement.group or isinstance(placement, Within):
        return placement
    return Within(of=placement, corruptible=group)


def remove_group(placement: Placement) -> Placement:
    """Return a placement that has a `group`, with a draw from all nodes in the place of this group."""
    if isinstance(placement, Worst | SpareWitnesses):
        return placement.but(of=remove_group(placement.of))
    return Random()
