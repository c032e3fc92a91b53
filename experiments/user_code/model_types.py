"""A check that tells a type checker that a model has a network, whichever class the user derived it from."""

from typing import TYPE_CHECKING, TypeGuard

lazy import numpy as np
lazy from numpy.typing import NDArray

lazy from ...models.agreement import AgreementModel
lazy from ...models.networks.network import Network

if TYPE_CHECKING:

    class NetworkModel(AgreementModel):
        """A model whose parties are the nodes of a network."""

        network: Network
        traitors: NDArray[np.intp]


__all__ = ["has_network"]

type _NetworkModel = NetworkModel  # unlike the class, this alias also exists at run time


def has_network(model: object) -> TypeGuard[_NetworkModel]:
    """Return whether a model has the attribute `network`."""
    return hasattr(model, "network")
