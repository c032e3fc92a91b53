"""The base class of data sets, and the definitions that they share."""

from abc import ABC, abstractmethod
from typing import ClassVar, NamedTuple

import numpy as np

from ....core.array_types import Indices, Values
from ....core.errors import InputError
from ....core.parameters import Parameters
from ...networks.network import Network

__all__ = ["DataSet", "Samples"]


class Samples(NamedTuple):
    """The samples of all parties.

    Parameters
    ----------
    features : (samples, coefficients)
        The features. The first column is 1.
    targets : (samples,)
    owners : (samples,)
        The node of the party that has each sample.
    """

    features: Values
    targets: Values
    owners: Indices

    @classmethod
    def of(
        cls, features: Values, targets: Values, network: Network, owners: Indices | None = None
    ) -> Samples:
        """Return samples with a first feature of 1.

        Without `owners`, the parties get the samples in turn: sample k belongs to node k modulo n.
        """
        if owners is None:
            owners = np.arange(len(targets), dtype=np.intp) % network.n
        return cls(np.column_stack([np.ones(len(targets)), features]), targets, owners)


class DataSet(Parameters, ABC):
    """Base of all data sets.

    Attributes
    ----------
    is_random : bool
        True if the samples depend on the seed.
    """

    is_random: ClassVar[bool] = False

    @property
    def has_same_features(self) -> bool:
        """Whether the features are the same in every run. The targets can still be random."""
        return not self.is_random

    def shape(self, parties: int) -> tuple[int, int]:
        """Return the numbers of samples and of coefficients if parameters determine them; zeros for the user's data."""
        return 0, 0

    @abstractmethod
    def samples(self, network: Network, rng: np.random.Generator) -> Samples:
        """Return the samples of the parties on the nodes of a network."""


def require_finite(values: Values, place: str) -> None:
    """Check that all numbers are finite, and small enough for sums of their squares.

    Raises
    ------
    InputError
        If a number is not. `place` is the start of the message.
    """
    wrong = ~(np.abs(values) <= _LARGEST)
    if wrong.any():
        raise InputError(
            f"{place} has {values[wrong][0]:g}", f"use finite numbers from -{_LARGEST:g} to {_LARGEST:g}"
        )


_LARGEST = 1e50
