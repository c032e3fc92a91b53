"""The weak spots that `attack` tries. A search among single nodes hardly ever hits a cut or the witnesses."""

from dataclasses import replace

from ...models.networks.network import Network
from ...models.networks.routes import is_complete
from ...models.placements._weak_spots import list_weak_spots
from .strategies import Strategies

__all__ = ["add_weak_spots"]


def add_weak_spots(space: Strategies) -> Strategies:
    """Return the strategies with the model's weak spots. The user must not have chosen the placements."""
    if not space.model.Scenario._get_standard_levels("placement"):
        return space

    names = list_weak_spots(space.model.Scenario)
    if space.network is not None:
        return replace(space, weak_spots=[name for name in names if _can_find_spot(name, space.network)])

    scenario = space.check(space.defaults[0])
    if getattr(scenario, "network", None) is None:  # everybody can deal with everybody
        return space
    levels = {**space.levels["placement"], **{name: name for name in names}}
    return replace(space, levels={**space.levels, "placement": levels}, weak_spots=names)


def _can_find_spot(placement: str, network: Network) -> bool:
    """Return whether a network has what a placement aims at."""
    if placement == "highest-degree":
        return bool(network.out_degrees.min() < network.out_degrees.max())
    return placement not in ("cut", "around") or not is_complete(network)
